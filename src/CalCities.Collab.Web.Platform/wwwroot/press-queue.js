// The queue of presses: posts, ballots, agreements, answers and a roll's entries. A press is stored at once, with its command's id, and
// sent in its turn until the hub has answered it. So it outlasts a lost connection or a closed tab, and is recorded once.
import { connection } from './circuit.js';
import { storedDraft, tabKeys, unansweredPrefix } from './drafts.js';

/**
 * @typedef {object} Press
 * @property {any} command What is sent. A sender can set its `refusal`. It then holds the queue until the person decides.
 * @property {number} at When it was pressed.
 * @property {string} [name] What messages call it, such as "Your post".
 * @property {string} [page] The address that sends it when it is opened, if the person has left.
 * @property {string} [subject] The thing that it sets, such as one poll's answer. It supersedes earlier presses on that, whose
 *   ids its command lists as `earlier`.
 * @property {any} [source] What the script that queued it needs to show it as waiting. It isn't sent.
 */

/**
 * @callback Send
 * @param {Press[]} presses Those that wait, oldest first.
 * @returns {Promise<number>} How many of the first ones the hub recorded or refused.
 */

export const resendEvery = 5000;

/** Someone who calls a roll goes on to the next name at once, and must soon see that an entry is stuck. */
const resendRollEvery = 1000;

/** A page tries to reconnect for this long. Later, the person would not expect her press to be sent. */
const resendFor = 30 * 60_000;

/** PressKnowledge.MaxEarlier has the same value. */
const maxEarlier = 16;

const keyPrefix = `${unansweredPrefix}${document.documentElement.dataset.member} `;

/** Makes a command's id. */
export function newId() {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    return Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('');
}

/** True once a press should be given up. The device's clock may also have been set back. @param {Press} press */
export const isLate = press => Math.abs(Date.now() - press.at) > resendFor;

/** The presses for one place, such as a meeting's ballot or a writing box. The window gets the event "presses" at each change. */
export class PressQueue {
    /** @type {Send | null} */
    send = null;
    isSending = false;

    /** True if the last try got no answer, so that the same press is still next. */
    isStalled = false;

    /**
     * A queue with which this one takes turns, so that the presses of both arrive in the order in which they were made. A discussion's
     * posts and its stances are paired.
     * @type {PressQueue | null}
     */
    pairedQueue = null;

    retryAfter = resendEvery;
    retryTimer = 0;

    /** @param {string} place */
    constructor(place) {
        this.key = keyPrefix + place;

        // An earlier release stored a single press, and no list.
        const stored = storedDraft(this.key).read() ?? [];
        /** @type {Press[]} */
        this.waiting = [stored].flat();

        /** The last command for each subject, answered or not. */
        this.latest = new Map(this.waiting.map(press => [press.subject, press.command]));

        connection.onReconnect.add(() => this.deliver());
    }

    /** The press to send now. There is none while a refused press holds the queue. */
    get next() {
        const [first] = this.waiting;
        return first?.command.refusal ? undefined : first;
    }

    /**
     * @param {Omit<Press, 'at'>} pressed
     * @param {{ replacesWaiting?: boolean }} options
     */
    add(pressed, { replacesWaiting = false } = {}) {
        const press = { at: Date.now(), page: location.pathname + location.search, ...pressed };
        if (press.subject) {
            press.command = { ...press.command, earlier: this.earlierIds(press.subject) };
            this.latest.set(press.subject, press.command);
        }

        this.store(replacesWaiting ? [press] : [...this.waiting, press]);
        this.deliver();
    }

    /** @param {string} subject */
    earlierIds(subject) {
        const last = this.latest.get(subject);
        return last ? [...last.earlier, last.id].slice(-maxEarlier) : [];
    }

    /** Starts sending, and returns a function that stops it. @param {Send} send */
    connect(send) {
        this.send = send;
        this.deliver();
        return () => {
            if (this.send === send) this.send = null;
        };
    }

    /** @param {Press[]} presses */
    store(presses) {
        this.waiting = presses;

        // If the storage is full, the presses last as long as the page. Older ones must not be sent in their place.
        const stored = storedDraft(this.key);
        const isStored = presses.length > 0 && stored.write(presses);
        if (!isStored) stored.remove();

        dispatchEvent(new Event('presses'));
        this.wakePairedQueue();
    }

    /** A change in this queue may let the paired one send. A stalled queue has its own timer. */
    wakePairedQueue() {
        const paired = this.pairedQueue;
        if (paired && !paired.isStalled) paired.deliver();
    }

    /** The presses that may be sent now: those made no later than the paired queue's oldest. */
    pressesInTurn() {
        const oldestOfPaired = this.pairedQueue?.next;
        if (!oldestOfPaired) return this.waiting;

        const firstLater = this.waiting.findIndex(press => press.at > oldestOfPaired.at);
        return firstLater < 0 ? this.waiting : this.waiting.slice(0, firstLater);
    }

    async deliver() {
        const { next, send } = this;
        const batch = this.pressesInTurn();
        if (!next || !send || this.isSending || !batch.length) return;

        clearTimeout(this.retryTimer);
        this.isSending = true;
        const answeredCount = await send(batch).catch(() => 0);
        this.isSending = false;

        // Presses may have been added, replaced or held during the call, so the queue is read again.
        const answered = batch.slice(0, answeredCount);
        this.waiting = this.waiting.filter(press => !answered.includes(press));
        this.isStalled = this.next === next;
        this.store(this.waiting);

        const hasSameSender = this.send === send;
        if (this.isStalled && hasSameSender) this.retryTimer = setTimeout(() => this.deliver(), this.retryAfter);
        else this.deliver();
    }
}

/** All queues of this page, by their place. @type {Map<string, PressQueue>} */
export const queues = new Map();

/** @param {string} place */
export function queueAt(place) {
    const queue = queues.get(place) ?? new PressQueue(place);
    queues.set(place, queue);
    return queue;
}

/** A roll's entries have their own queue, so that the clerk's own ballot doesn't replace them. @param {string} stream */
export function rollQueueAt(stream) {
    const queue = queueAt(`roll-call ${stream}`);
    queue.retryAfter = resendRollEvery;
    return queue;
}

for (const key of tabKeys()) {
    if (key.startsWith(keyPrefix)) queueAt(key.slice(keyPrefix.length));
}
