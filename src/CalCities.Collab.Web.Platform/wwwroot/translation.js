// A browser that translates a page puts <font> elements in the place of its text nodes. Blazor goes on changing those nodes, unseen.
// So each replaced node is kept in a holder. When Blazor changes one, its element gets its own text back, and is translated again.

/** By element: the holders of its replaced texts, and a marker where each stood. @type {WeakMap<Node, Map<Node, Comment>>} */
const replaced = new WeakMap();
/** @type {WeakMap<Node, Node>} */
const parentOfHolder = new WeakMap();

/** @param {Node} node */
const isTranslated = node => node.nodeName === 'FONT';

/** @param {Node} parent */
function restore(parent) {
    const holders = replaced.get(parent);
    if (!holders) return;
    replaced.delete(parent);
    for (const [holder, marker] of holders) marker.replaceWith(...holder.childNodes);
    for (const child of [...parent.childNodes].filter(isTranslated)) child.remove();
}

const ofBlazor = new MutationObserver(changes => {
    for (const { target } of changes) {
        const parent = parentOfHolder.get(target) ?? parentOfHolder.get(target.parentNode ?? target);
        if (parent) restore(parent);
    }
    ofBlazor.takeRecords();
});

/** @param {Text} text @param {MutationRecord} removal */
function hold(text, { target: parent, previousSibling, nextSibling }) {
    const [holder, marker] = [document.createDocumentFragment(), document.createComment('')];
    const after = previousSibling?.parentNode === parent ? previousSibling.nextSibling : previousSibling ? null : parent.firstChild;
    parent.insertBefore(marker, nextSibling?.parentNode === parent ? nextSibling : after);
    holder.append(text);
    parentOfHolder.set(holder, parent);
    replaced.set(parent, (replaced.get(parent) ?? new Map()).set(holder, marker));
    ofBlazor.observe(holder, { childList: true, characterData: true, subtree: true });
}

new MutationObserver(changes => {
    const translated = new Set(changes.filter(change => [...change.addedNodes].some(isTranslated)).map(change => change.target));
    for (const change of translated.size ? changes : []) {
        if (!translated.has(change.target)) continue;
        for (const node of change.removedNodes) if (node instanceof Text && !node.parentNode) hold(node, change);
    }
}).observe(document.body, { childList: true, subtree: true });
