// Tells the person about presses that can't be sent, because she has left the page or the component that sends them is gone.
import { create, notify } from './notes.js';
import { queues } from './press-queue.js';

/** @typedef {import('./press-queue.js').PressQueue} PressQueue */

/** The queues that had no sender at the last check. @type {Set<PressQueue>} */
const stranded = new Set();

/** The message that is shown for a queue. @type {Map<PressQueue, HTMLElement>} */
const messages = new Map();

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
            messages.get(queue)?.remove();
            messages.delete(queue);
            stranded.delete(queue);
        } else if (!stranded.has(queue)) {
            stranded.add(queue);
        } else if (!messages.has(queue)) {
            messages.set(queue, showMessage(queue));
        }
    }
}

addEventListener('presses', () => {
    if (stranded.size) reportStranded();
});
