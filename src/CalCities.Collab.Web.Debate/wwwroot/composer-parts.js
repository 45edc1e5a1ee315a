// What a writing box shows around its text: what it replies to, its files, its length, and the posts that wait.
import { create, setText } from './notes.js';

const maxPreview = 120;

/** @param {HTMLElement} part @param {import('./post-draft.js').Citation | null} citation */
export function showCitation(part, citation) {
    const find = (/** @type {string} */ selector) => /** @type {Element} */ (part.querySelector(selector));
    const isRemoved = document.getElementById(`post-${citation?.post}`)?.querySelector('.removed');
    const replying = citation?.replyTo === citation?.post ? 'Replying to' : 'Your reply quotes';
    part.toggleAttribute('hidden', !citation);
    if (!citation) return;
    setText(find('[data-part="verb"]'), citation.replyTo ? replying : 'Quoting');
    setText(find('b'), citation.by);
    setText(find('p'), isRemoved ? '(no longer shown)' : citation.words ?? '');
    find('button').setAttribute('aria-label', citation.replyTo ? 'Cancel the reply' : "Don't quote");
}

/**
 * Counts the characters once a text is near its limit.
 * @param {HTMLElement} counter
 * @param {HTMLElement} textarea
 * @param {number} length
 * @param {number} limit
 */
export function showLength(counter, textarea, length, limit) {
    const isTooLong = length > limit;
    const isNearLimit = length > limit * 0.8;
    const used = isNearLimit ? `${length.toLocaleString('en-US')} of ${limit.toLocaleString('en-US')}` : '';
    setText(counter, isTooLong ? `${(length - limit).toLocaleString('en-US')} characters too long` : used);
    counter.classList.toggle('over', isTooLong);

    // The attribute is set only when it changes, because shell.js moves the focus to a field each time that it is marked.
    if (textarea.getAttribute('aria-invalid') !== `${isTooLong}`) textarea.setAttribute('aria-invalid', `${isTooLong}`);
}

/** @param {string} label @param {string} action @param {string} value */
function createButton(label, action, value) {
    const button = create('button', { className: 'plain', textContent: label, value });
    button.dataset.local = action;
    return button;
}

/**
 * Draws a list again only when its rows have changed, so that its buttons keep the focus.
 * @template T
 * @param {HTMLElement} list
 * @param {T[]} rows
 * @param {(row: T) => Node[]} partsOf
 */
function showList(list, rows, partsOf) {
    const shown = JSON.stringify(rows);
    if ((list.dataset.shown ?? '[]') === shown) return;
    list.dataset.shown = shown;
    list.hidden = !rows.length;
    list.replaceChildren();
    for (const row of rows) list.appendChild(create('li', {})).append(...partsOf(row));
}

/** @param {HTMLElement} list @param {import('./post-draft.js').AttachedFile[]} files */
export const showFiles = (list, files) => showList(list, files, ({ hash, name, about }) => {
    const remove = createButton('Remove', 'detach', hash);
    remove.append(create('span', { className: 'vh', textContent: ` ${name}` }));
    return [create('b', { textContent: name }), create('span', { className: 'muted', textContent: about }), remove];
});

/** @param {HTMLElement} list @param {{ draft: import('./post-draft.js').Draft, refusal?: string }[]} posts */
export function showWaiting(list, posts) {
    const rows = posts.map(({ draft: { key, text, files = [] }, refusal }) => (
        { key, refusal, words: [...text.trim()].slice(0, maxPreview).join(''), files: files.length }));
    showList(list, rows, ({ key, refusal, words, files }) => {
        const withFiles = files ? `, with ${files === 1 ? 'a file' : `${files} files`}` : '';
        const note = create('span', { textContent: `Not posted yet${withFiles}: ${words}` });
        const takeBack = createButton('Take back', 'takeBack', key);
        if (!refusal) return [note, takeBack];
        const why = create('p', { className: 'refusal', role: 'alert', textContent: refusal });
        return [note, why, createButton('Post again', 'postAgain', key), takeBack];
    });
}
