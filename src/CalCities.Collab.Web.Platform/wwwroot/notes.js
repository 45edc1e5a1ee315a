// Messages that a script shows above the page, and the two helpers that write to the page.

/** Creates an element with these properties. @param {string} tag @param {object} properties */
export const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

/**
 * Changes an element's text only if it differs, because a screen reader would read the same words again.
 * @param {Element} element
 * @param {string} words
 */
export function setText(element, words) {
    if (element.textContent !== words) element.textContent = words;
}

function findOrCreateNoteList() {
    const list = document.getElementById('notes');
    if (list) return list;

    const newList = create('div', { id: 'notes', className: 'connection col' });
    return document.body.appendChild(newList);
}

/**
 * Shows a message above the page until one of its buttons is pressed.
 * @param {string} sentence
 * @param {Record<string, () => void>} buttons What each button does, by its label.
 */
export function notify(sentence, buttons = { Dismiss: () => { } }) {
    const note = create('div', { className: 'row', role: 'alert' });
    findOrCreateNoteList().append(note);
    note.append(create('p', { textContent: sentence, style: 'flex: 100%; margin: 0' }));
    for (const [label, action] of Object.entries(buttons)) {
        const button = create('button', { className: 'btn quiet', textContent: label });
        button.addEventListener('click', () => {
            note.remove();
            action();
        });
        note.append(button);
    }
    return note;
}
