// Keeps a list whose rows come as shared HTML. The hub renders a row once for all readers, and sends it through a named "feed" by calling
// patchRows.FEED(patch) (CircuitChannel.cs). A <row-feed feed="FEED"> element right after a list connects that feed to the list.
// Every row has its number in data-row. A row that holds a form or a live part is drawn by Blazor into the same list, and replaces
// the shared row with the same number.
import { parse, update } from './patch.js';

/**
 * @typedef {object} HtmlPatch
 * @property {Record<string, string>} parts The HTML of each new or changed row, by the id of its element.
 * @property {[number, number][]} order The numbers of all rows to show, as ranges.
 * @property {string} [announcement] What a screen reader should say.
 */

/** @param {Element} row */
const numberOf = row => Number(row.getAttribute('data-row'));

/** @param {Node} one @param {Node} other */
const precedes = (one, other) => !!(one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING);

/** @param {[number, number]} range The first and the last number. */
const numbersIn = ([first, last]) => Array.from({ length: last - first + 1 }, (_, step) => first + step);

/** An update from the hub leaves these attributes as the browser has set them. */
const browserOwnedAttributes = ['open', 'aria-busy'];

class Rows {
  /** The rows that came as HTML, by their number. @type {Map<number, Element>} */
  sharedRows = new Map();

  /** The numbers of the rows to show, in their order. @type {number[]} */
  rowNumbers = [];

  /** @type {Element | null} */
  list = null;

  /**
   * The rows that arrange() has positioned. Blazor inserts a row without regard to the shared rows, so each new row is positioned
   * once. A row loses the focus when it is moved, so after that it moves only if it is out of order.
   * @type {WeakSet<Element>}
   */
  placed = new WeakSet();

  /** @param {HtmlPatch} patch */
  apply({ parts, order, announcement }) {
    this.rowNumbers = order.flatMap(numbersIn);
    for (const html of Object.values(parts)) this.addOrUpdate(parse(html));

    const wanted = new Set(this.rowNumbers);
    for (const number of this.sharedRows.keys()) {
      if (!wanted.has(number)) this.drop(number);
    }

    this.arrange();
    if (announcement) this.announce(announcement);
  }

  /** @param {Element} row */
  addOrUpdate(row) {
    const shown = this.sharedRows.get(numberOf(row));
    if (shown) update(shown, row, browserOwnedAttributes);
    else this.sharedRows.set(numberOf(row), row);
  }

  /** @param {number} number */
  drop(number) {
    this.sharedRows.get(number)?.remove();
    this.sharedRows.delete(number);
  }

  /** @param {string} words */
  announce(words) {
    // The element after the list is its row-feed, which is a live region.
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

    const isShared = (/** @type {Element} */ row) => this.sharedRows.get(numberOf(row)) === row;
    const blazorRows = [...list.children].filter(row => !isShared(row));
    const drawnByBlazor = new Map(blazorRows.map(row => [numberOf(row), row]));

    /** @type {Element | null} */
    let next = null;
    for (const number of [...this.rowNumbers].reverse()) {
      if (drawnByBlazor.has(number)) this.sharedRows.get(number)?.remove();
      const row = drawnByBlazor.get(number) ?? this.sharedRows.get(number);
      if (!row) continue;

      const wasPlaced = row.parentNode === list && this.placed.has(row);
      const isInPlace = wasPlaced && (!next || precedes(row, next));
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

// The proxy supplies patchRows with a function for every feed's name. Blazor first checks with `in` that the function exists.
const patchRows = new Proxy({}, {
  has: () => true,
  get: (_, feed) => (/** @type {HtmlPatch} */ patch) => rowsOf(String(feed)).apply(patch),
});
Object.assign(window, { patchRows });

// A row-feed comes right after its list, and fills the list before the browser paints. The row-feed is also the list's live region.
customElements.define('row-feed', class extends HTMLElement {
  listObserver = new MutationObserver(() => rowsOf(this.feed).arrange());

  get feed() { return this.getAttribute('feed') ?? ''; }

  connectedCallback() {
    // A prerendered page has no feed, since Blazor draws all its rows.
    if (!this.feed) return;

    const rows = rowsOf(this.feed);
    rows.list = /** @type {Element} */ (this.previousElementSibling);
    rows.arrange();
    this.listObserver.observe(rows.list, { childList: true });
  }

  disconnectedCallback() {
    this.listObserver.disconnect();
    feeds.delete(this.feed);
  }
});
