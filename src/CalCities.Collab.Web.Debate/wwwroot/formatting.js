// The writing box's buttons for bold, lists and links. They type what a person could type, so Undo takes it back.

/**
 * @param {HTMLTextAreaElement} box
 * @param {number} start
 * @param {number} end
 * @param {string} before
 * @param {string} selected Stays selected, so that typing replaces it.
 * @param {string} after
 */
function replace(box, start, end, before, selected, after) {
    const text = before + selected + after;
    box.focus({ preventScroll: true });
    box.setSelectionRange(start, end);
    // Only execCommand adds to the browser's undo history.
    if (!document.execCommand('insertText', false, text)) {
        box.setRangeText(text, start, end, 'end');
        box.dispatchEvent(new InputEvent('input', { bubbles: true }));
    }
    box.setSelectionRange(start + before.length, start + before.length + selected.length);
}

/**
 * @param {HTMLTextAreaElement} box
 * @param {string} kind "bold", "list" or "link"
 */
export function format(box, kind) {
    // A double click also selects the space after a word, and marks beside a space have no effect.
    const chosen = box.value.slice(box.selectionStart, box.selectionEnd), words = chosen.trim();
    const start = box.selectionStart + (words ? chosen.indexOf(words) : 0), end = start + words.length;
    if (kind === 'bold') return bold(box, start, end, words);
    if (kind === 'list') return list(box, start, end);
    // A second press finds the first one's placeholder selected.
    if (words === 'https://' || words === 'link text') return box.focus({ preventScroll: true });
    if (/^https?:\/\/\S+$/.test(words)) return replace(box, start, end, '[', 'link text', `](${words})`);
    replace(box, start, end, `[${words || 'link text'}](`, 'https://', ')');
}

/**
 * @param {HTMLTextAreaElement} box
 * @param {number} start
 * @param {number} end
 * @param {string} words
 */
function bold(box, start, end, words) {
    const isBold = box.value.slice(0, start).endsWith('**') && box.value.startsWith('**', end);
    if (isBold) replace(box, start - 2, end + 2, '', words, '');
    else replace(box, start, end, '**', words.replace(/\s*\n\s*/g, gap => `**${gap}**`) || 'bold text', '**');
}

/**
 * @param {HTMLTextAreaElement} box
 * @param {number} start
 * @param {number} end
 */
function list(box, start, end) {
    const first = start === 0 ? 0 : box.value.lastIndexOf('\n', start - 1) + 1, last = `${box.value}\n`.indexOf('\n', end);
    const lines = box.value.slice(first, last).split('\n'), isList = lines.every(line => line.startsWith('- '));
    replace(box, first, last, lines.map(line => isList ? line.slice(2) : `- ${line.replace(/^- /, '')}`).join('\n'), '', '');
}
