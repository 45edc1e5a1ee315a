// Keeps a list whose rows come as shared HTML (CircuitChannel.cs). Every row has its number in data-row. A row that holds a form or a live
// part is drawn by Blazor into the same list, and then stands in for the one that was sent.
import { parse, update } from './patch.js';

/** @typedef {{ parts: Record<string, string>, order: [number, number][], announcement?: string }} HtmlPatch */

/** @param {Element} row */
const numberOf = row => Number(row.getAttribute('data-row'));

/** @param {Node} one @param {Node} other */
const precedes = (one, other) => !!(one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING);

class Rows {
  /** @type {Map<number, Element>} */
  sent = new Map();
  /** @type {number[]} */
  order = [];
  /** @type {Element | null} */
  list = null;
  /** Moving a row takes the focus from it, so one that stands in its place stays. @type {WeakSet<Element>} */
  placed = new WeakSet();

  /** @param {HtmlPatch} patch */
  apply({ parts, order, announcement }) {
    this.order = order.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, step) => first + step));
    for (const row of Object.values(parts).map(parse)) {
      const shown = this.sent.get(numberOf(row));
      if (shown) update(shown, row, ['open', 'aria-busy']);
      else this.sent.set(numberOf(row), row);
    }
    const wanted = new Set(this.order);
    for (const number of this.sent.keys()) if (!wanted.has(number)) this.drop(number);
    this.arrange();
    // The same words again would not be a change, and so not be spoken.
    const status = this.list?.nextElementSibling;
    if (announcement && status) status.textContent = status.textContent === announcement ? `${announcement}\u00a0` : announcement;
  }

  /** @param {number} number */
  drop(number) {
    this.sent.get(number)?.remove();
    this.sent.delete(number);
  }

  arrange() {
    if (!this.list) return;
    const drawn = new Map([...this.list.children].filter(row => this.sent.get(numberOf(row)) !== row).map(row => [numberOf(row), row]));
    /** @type {Element | null} */
    let next = null;
    for (const number of [...this.order].reverse()) {
      if (drawn.has(number)) this.sent.get(number)?.remove();
      const row = drawn.get(number) ?? this.sent.get(number);
      if (!row) continue;
      if (row.parentNode !== this.list || !this.placed.has(row) || (next && !precedes(row, next))) this.list.insertBefore(row, next);
      this.placed.add(row);
      next = row;
    }
    document.dispatchEvent(new Event('rowschanged'));
  }
}

/** The first rows come just before their list. @type {Map<string, Rows>} */
const feeds = new Map();

/** @param {string} feed */
function rowsOf(feed) {
  const rows = feeds.get(feed) ?? new Rows();
  feeds.set(feed, rows);
  return rows;
}

// The hub calls patchRows.FEED(patch), where FEED is any list's name.
const patchRows = new Proxy({}, {
  has: () => true,
  get: (_, feed) => (/** @type {HtmlPatch} */ patch) => rowsOf(String(feed)).apply(patch),
});
Object.assign(window, { patchRows });

// It stands right after its list, so the rows are there before anything is painted. It is the list's live region too.
customElements.define('row-feed', class extends HTMLElement {
  watching = new MutationObserver(() => rowsOf(this.feed).arrange());

  get feed() { return this.getAttribute('feed') ?? ''; }

  connectedCallback() {
    if (!this.feed) return;   // a first look
    const rows = rowsOf(this.feed);
    rows.list = /** @type {Element} */ (this.previousElementSibling);
    rows.arrange();
    this.watching.observe(rows.list, { childList: true });
  }

  disconnectedCallback() {
    this.watching.disconnect();
    feeds.delete(this.feed);
  }
});
