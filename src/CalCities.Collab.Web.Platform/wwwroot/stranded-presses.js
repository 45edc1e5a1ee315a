// Tells the person about presses that can't be sent, because she has left the page or the component that sends them is gone.
import { create, notify } from './notes.js';
import { queues } from './press-queue.js';

/** @typedef {import('./press-queue.js').PressQueue} PressQueue */

/** The queues that had no sender at the last check. @type {Set<PressQueue>} */
const strandedAtLastCheck = new Set();

/** The message that is shown for a queue. @type {Map<PressQueue, HTMLElement>} */
const messages = new Map();

/** @param {PressQueue} queue */
function isStranded(queue) {
    // The first look is the prerendered page, which is removed once the circuit has drawn the live one.
    const isPageLoading = !!document.getElementById('first-look');
    return queue.waiting.length > 0 && !queue.hasSender && !queue.isSending && !isPageLoading;
}

/** @param {PressQueue} queue */
function showMessage(queue) {
    const [oldest, ...others] = queue.waiting;
    const { name = 'A press', page } = oldest;
    const subjectAndVerb = others.length ? `${name} and ${others.length} more are` : `${name} is`;
    const clearQueue = () => queue.clear();
    const note = notify(`${subjectAndVerb} not confirmed yet.`, { 'Stop trying': clearQueue });
    if (!page) return note;

    const link = create('a', { href: page, target: '_top', className: 'btn', textContent: 'Open its page to send it' });
    const sentence = note.firstChild;
    sentence?.after(link);
    return note;
}

/** A queue is reported at the second check that finds it stranded, since its sender may be just about to connect. */
export function reportStranded() {
    for (const queue of queues.values()) {
        if (!isStranded(queue)) {
            messages.get(queue)?.remove();
            messages.delete(queue);
            strandedAtLastCheck.delete(queue);
        } else if (!strandedAtLastCheck.has(queue)) {
            strandedAtLastCheck.add(queue);
        } else if (!messages.has(queue)) {
            messages.set(queue, showMessage(queue));
        }
    }
}

// The event "presses" means that a queue has changed, so a message may have to be added or removed.
addEventListener('presses', () => {
    if (strandedAtLastCheck.size) reportStranded();
});
