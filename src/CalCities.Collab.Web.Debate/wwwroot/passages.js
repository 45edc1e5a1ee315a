// On a bill's text: offers to discuss the selected words. The link names their place; the hub reads the words from its own text.
const offer = document.getElementById('discuss-selection');
const paragraphs = [...document.querySelectorAll('[data-start]')];
let hiding;

/** How many characters of a paragraph stand before a point of the page. */
function countBefore(paragraph, node, offset) {
    const part = new Range();
    part.selectNodeContents(paragraph);
    const side = part.comparePoint(node, offset);
    if (side < 0) return 0;
    if (side === 0) part.setEnd(node, offset);
    return part.toString().length;
}

/** Null while no words of the text are selected. */
function selectedPlace() {
    const selection = getSelection();
    if (selection.isCollapsed) return null;
    // Firefox splits a selection at everything that can't be selected.
    const range = selection.getRangeAt(0).cloneRange(), last = selection.getRangeAt(selection.rangeCount - 1);
    range.setEnd(last.endContainer, last.endOffset);
    const parts = paragraphs.filter(paragraph => range.intersectsNode(paragraph)).map(paragraph => {
        const from = countBefore(paragraph, range.startContainer, range.startOffset);
        const to = countBefore(paragraph, range.endContainer, range.endOffset);
        return { at: Number(paragraph.dataset.start), from, to, words: paragraph.textContent.slice(from, to) };
    }).filter(part => part.words.trim());
    if (!parts.length) return null;
    const start = parts[0].at + parts[0].from;
    return { start, length: parts.at(-1).at + parts.at(-1).to - start };
}

document.addEventListener('selectionchange', () => {
    const place = selectedPlace();
    clearTimeout(hiding);
    if (place) {
        offer.search = new URLSearchParams(place);
        offer.hidden = false;
    } else {
        // A tap on the offer ends the selection just before it counts as a click.
        hiding = setTimeout(() => { offer.hidden = true; }, 400);
    }
});
offer.addEventListener('mousedown', event => event.preventDefault());

// Whoever selects with the keyboard presses Enter; the offer itself is the page's last link.
document.addEventListener('keydown', event => {
    if (event.key === 'Enter' && !event.target.closest('a, button, summary, input') && selectedPlace()) offer.click();
});
