// Pasting into any box for long text. The clipboard's plain text joins struck words with live ones, so its HTML is read instead
// wherever the plain text would lose something. A box says what it takes with data-paste:
//   "markdown"  struck words stay struck, and lists and tables are kept
//   "text"      struck words are left out, and lists and tables are kept
//   nothing     struck words are left out; for boxes that read lines or cells
import { sayAlso } from './limits.js';
import { readHtml } from './pasted-html.js';

/** Chromium's editor takes the square of the number of lines. A longer paste goes around it, and can't be undone. */
const maxUndoableLines = 300;

const maxNamed = 5, maxNameLength = 40;

/**
 * @param {HTMLTextAreaElement} box
 * @param {string} text
 */
function insert(box, text) {
    // Only execCommand adds to the browser's undo history.
    if (text.split('\n').length <= maxUndoableLines && document.execCommand('insertText', false, text)) return;
    const kept = box.textLength - (box.selectionEnd - box.selectionStart);
    const fitting = box.maxLength < 0 ? text : text.slice(0, Math.max(0, box.maxLength - kept));
    box.setRangeText(fitting, box.selectionStart, box.selectionEnd, 'end');
    box.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertFromPaste' }));
    box.dispatchEvent(new Event('change', { bubbles: true }));
}

/** @param {string[]} struck */
function leftOut(struck) {
    const named = struck.slice(0, maxNamed).map(words => `“${words.length > maxNameLength ? `${words.slice(0, maxNameLength)}…` : words}”`);
    const more = struck.length > maxNamed ? ` and ${struck.length - maxNamed} more` : '';
    return `Struck words were left out: ${named.join(', ')}${more}. Check the text.`;
}

addEventListener('paste', event => {
    const box = event.target, html = event.clipboardData?.getData('text/html');
    if (!(box instanceof HTMLTextAreaElement) || box.readOnly || !html || event.defaultPrevented) return;
    const pasted = readHtml(html, box.dataset.paste);
    if (!pasted) return;
    event.preventDefault();
    // The box's limits are checked as for any paste.
    const asked = new InputEvent('beforeinput', { bubbles: true, cancelable: true, inputType: 'insertFromPaste', data: pasted.text });
    if (!box.dispatchEvent(asked)) return;
    if (pasted.text) insert(box, pasted.text);
    if (pasted.leftOut.length) sayAlso(box, leftOut(pasted.leftOut));
});
