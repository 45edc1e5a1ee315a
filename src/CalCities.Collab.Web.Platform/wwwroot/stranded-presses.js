// Tells the person about presses that can't be sent, because she has left their page or their part of it has gone.
import { create, notify } from './notes.js';
import { queues } from './press-queue.js';

/** @typedef {import('./press-queue.js').PressQueue} PressQueue */

/** The queues that had no sender at the last check, each with its message once that is shown. @type {Map<object, HTMLElement | null>} */
const stranded = new Map();

/** @param {PressQueue} queue */
function isStranded(queue) {
    const isPageLoading = !!document.getElementById('first-look');
    return queue.waiting.length > 0 && !queue.send && !queue.isSending && !isPageLoading;
}

/** @param {PressQueue} queue */
function showMessage(queue) {
    const [{ name = 'A press', page }, ...others] = queue.waiting;
    const what = others.length ? `${name} and ${others.length} more are` : `${name} is`;
    const note = notify(`${what} not confirmed yet.`, { 'Stop trying': () => queue.store([]) });
    if (!page) return note;

    const link = create('a', { href: page, target: '_top', className: 'btn', textContent: 'Open its page to send it' });
    note.firstChild?.after(link);
    return note;
}

/** A queue is reported at the second check that finds it stranded, since its sender may be just about to connect. */
export function reportStranded() {
    for (const queue of queues.values()) {
        if (!isStranded(queue)) {
            stranded.get(queue)?.remove();
            stranded.delete(queue);
        } else if (!stranded.has(queue)) {
            stranded.set(queue, null);
        } else if (!stranded.get(queue)) {
            stranded.set(queue, showMessage(queue));
        }
    }
}

addEventListener('presses', () => {
    if (stranded.size) reportStranded();
});
