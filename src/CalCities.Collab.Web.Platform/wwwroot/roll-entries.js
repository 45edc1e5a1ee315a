// A roll's entries in the queue of presses.
import { call } from './circuit.js';
import { queueAt } from './press-queue.js';

// A circuit takes 32 KB at once.
const mostAtOnce = 40;

/**
 * @param {import('./circuit.js').Owner} owner The component on the server that takes the entries.
 * @param {string} topic
 * @param {() => void} changed Called whenever `waiting` or `isStalled` may have changed.
 */
export function entryQueue(owner, topic, changed) {
    const queue = Object.assign(queueAt(`roll-call ${topic}`), { retryAfter: 1000 });
    const disconnect = queue.connect(entries => call(owner, 'Enter', entries.slice(0, mostAtOnce)));
    addEventListener('presses', changed);
    return {
        get waiting() { return queue.waiting.map(press => press.command); },
        get isStalled() { return queue.isStalled; },
        /** @param {object} entry @param {string} [subject] */
        add: (entry, subject) => queue.add(entry, 'An entry on the roll', { subject }),
        stop() { disconnect(); removeEventListener('presses', changed); },
    };
}
