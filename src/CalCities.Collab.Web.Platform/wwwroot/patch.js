// Changes what a page shows into what the hub sent, in place. So the focus, a selection, typed text and what is unfolded stay.

/** What tells an element from its siblings. A button never turns into one that does something else. */
const keys = ['id', 'data-local', 'data-part'];

/** @param {Element} element */
export const actionOf = element => element.getAttribute('data-key') ?? element.getAttribute('data-press');

/** @param {Node} one @param {Node} other */
function isAlike(one, other) {
  if (!(one instanceof Element && other instanceof Element)) return one.nodeName === other.nodeName;
  return one.nodeName === other.nodeName && actionOf(one) === actionOf(other)
    && keys.every(key => one.getAttribute(key) === other.getAttribute(key));
}

/** @param {string} html One element. */
export function parse(html) {
  return /** @type {HTMLElement} */ (Object.assign(document.createElement('template'), { innerHTML: html }).content.firstElementChild);
}

/** @param {Node} shown @param {Node} sent @param {string[]} kept The attributes that the browser decides. */
export function update(shown, sent, kept) {
  if (!(shown instanceof Element && sent instanceof Element)) {
    if (shown.nodeValue !== sent.nodeValue) shown.nodeValue = sent.nodeValue;
    return;
  }
  for (const name of new Set([...shown.getAttributeNames(), ...sent.getAttributeNames()])) {
    const value = sent.getAttribute(name);
    if (kept.includes(name) || (name === 'aria-expanded' && shown.hasAttribute('data-local'))) continue;
    if (shown.getAttribute(name) === value) continue;
    if (value === null) shown.removeAttribute(name);
    else shown.setAttribute(name, value);
  }
  if (shown.localName !== 'count-down') updateChildren(shown, [...sent.childNodes], kept);
}

/** @param {Element} shown @param {Node[]} wanted @param {string[]} kept */
function updateChildren(shown, wanted, kept) {
  const before = [...shown.childNodes];
  for (const [place, child] of wanted.entries()) {
    /** @param {Node} node */
    const isWantedLater = node => node instanceof Element && wanted.some((later, at) => at > place && isAlike(node, later));
    while (before.length && !isAlike(before[0], child) && !isWantedLater(before[0])) before.shift()?.remove();
    if (before.length && isAlike(before[0], child)) update(/** @type {Node} */ (before.shift()), child, kept);
    else shown.insertBefore(child, before[0] ?? null);
  }
  for (const gone of before) gone.remove();
}
