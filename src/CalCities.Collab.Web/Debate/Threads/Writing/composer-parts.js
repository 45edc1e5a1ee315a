// What a writing box shows above its text: what it replies to, and the posts that wait for a connection.
import { setText } from './presses.js';

const maxPreview = 60;

/** @param {HTMLElement} part @param {import('./composer.js').Citation | null} citation */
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

/** @param {HTMLElement} list @param {{ key: string, text: string }[]} posts */
export function showWaiting(list, posts) {
    const keys = posts.map(post => post.key).join();
    if ((list.dataset.keys ?? '') === keys) return;
    list.dataset.keys = keys;
    list.hidden = !posts.length;
    list.replaceChildren(...posts.map(({ key, text }) => {
        const letters = [...text.trim()], words = letters.length > maxPreview ? `${letters.slice(0, maxPreview).join('')} …` : text.trim();
        const item = document.createElement('li');
        const note = Object.assign(document.createElement('span'), { textContent: `Not posted yet: “${words}”` });
        const button = Object.assign(document.createElement('button'), { className: 'plain', textContent: 'Take back', value: key });
        button.dataset.local = 'takeBack';
        item.append(note, button);
        return item;
    }));
}
