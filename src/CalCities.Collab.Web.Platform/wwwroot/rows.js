// Keeps a list whose rows come as shared HTML (CircuitChannel.cs). Every row has its number in data-row. A row that holds a form or a live
// part is drawn by Blazor into the same list, and then stands in for the one that was sent.
import { parse, update } from './patch.js';

/** @typedef {{ parts: Record<string, string>, order: [number, number][], announcement?: string }} HtmlPatch */

/** @param {Element} row */
const numberOf = row => Number(row.getAttribute('data-row'));

/** @param {Node} one @param {Node} other */
const precedes = (one, other) => !!(one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING);

/** @param {[number, number]} range The first and the last number. */
const numbersIn = ([first, last]) => Array.from({ length: last - first + 1 }, (_, step) => first + step);

class Rows {
  /** The rows that came as HTML, by their number. @type {Map<number, Element>} */
  sent = new Map();

  /** The numbers of the rows to show, in their order. @type {number[]} */
  order = [];

  /** @type {Element | null} */
  list = null;

  /** The rows that were put in their place. Moving a row takes the focus from it, so these stay if they can. @type {WeakSet<Element>} */
  placed = new WeakSet();

  /** @param {HtmlPatch} patch */
  apply({ parts, order, announcement }) {
    this.order = order.flatMap(numbersIn);
    for (const html of Object.values(parts)) this.take(parse(html));

    const wanted = new Set(this.order);
    for (const number of this.sent.keys()) {
      if (!wanted.has(number)) this.drop(number);
    }

    this.arrange();
    if (announcement) this.announce(announcement);
  }

  /** @param {Element} row */
  take(row) {
    const shown = this.sent.get(numberOf(row));
    if (shown) update(shown, row, ['open', 'aria-busy']);
    else this.sent.set(numberOf(row), row);
  }

  /** @param {number} number */
  drop(number) {
    this.sent.get(number)?.remove();
    this.sent.delete(number);
  }

  /** @param {string} words */
  announce(words) {
    const status = this.list?.nextElementSibling;
    if (!status) return;

    // A screen reader speaks only a change, so the same words get a space at their end.
    const isRepeat = status.textContent === words;
    status.textContent = isRepeat ? `${words}\u00a0` : words;
  }

  /** Puts the rows in their order, from the last to the first. */
  arrange() {
    const { list } = this;
    if (!list) return;

    const blazorRows = [...list.children].filter(row => this.sent.get(numberOf(row)) !== row);
    const drawnByBlazor = new Map(blazorRows.map(row => [numberOf(row), row]));

    /** @type {Element | null} */
    let next = null;
    for (const number of [...this.order].reverse()) {
      if (drawnByBlazor.has(number)) this.sent.get(number)?.remove();
      const row = drawnByBlazor.get(number) ?? this.sent.get(number);
      if (!row) continue;

      const isInPlace = row.parentNode === list && this.placed.has(row) && (!next || precedes(row, next));
      if (!isInPlace) list.insertBefore(row, next);
      this.placed.add(row);
      next = row;
    }
    document.dispatchEvent(new Event('rowschanged'));
  }
}

/** Each list's rows, by the name of its feed. The first rows arrive just before their list does. @type {Map<string, Rows>} */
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

// A row-feed stands right after its list, so the rows are there before anything is painted. It is the list's live region too.
customElements.define('row-feed', class extends HTMLElement {
  watching = new MutationObserver(() => rowsOf(this.feed).arrange());

  get feed() { return this.getAttribute('feed') ?? ''; }

  connectedCallback() {
    // A prerendered page has no feed, since Blazor draws all its rows.
    if (!this.feed) return;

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
