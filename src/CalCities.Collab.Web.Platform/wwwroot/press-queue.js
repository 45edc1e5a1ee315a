// The queue of presses: posts, ballots, agreements, answers and a roll's entries. A press is stored at once, with its command's id, and
// sent in its turn until the hub has answered it. So it outlasts a lost connection or a closed tab, and is recorded once.
import { connection } from './circuit.js';
import { storedDraft, tabKeys, unansweredPrefix } from './drafts.js';

/**
 * @typedef {object} Press
 * @property {any} command The command to send. If a sender sets the command's `refusal`, the queue waits until the person
 *   decides what to do.
 * @property {number} at When it was pressed.
 * @property {string} [name] What messages call it, such as "Your post".
 * @property {string} [page] The URL of the page that can send the press, for a person who has left that page.
 * @property {string} [subject] What the press sets, such as one poll's answer. A press supersedes earlier presses on the same
 *   subject, and its command lists their ids as `earlier`.
 * @property {any} [source] Data that the queuing script needs in order to show the press as waiting. The data isn't sent.
 */

/**
 * @callback Send
 * @param {Press[]} presses The waiting presses, oldest first.
 * @returns {Promise<number>} How many presses, counted from the oldest, the hub recorded or refused.
 */

/** How long a queue waits before it resends an unanswered press. All durations here are in milliseconds. */
export const resendEvery = 5000;

/** Someone who calls a roll goes on to the next name at once, and must soon see that an entry is stuck. */
const resendRollEvery = 1000;

/** A page tries to reconnect for this long. Later, the person would not expect her press to be sent. */
const giveUpAfter = 30 * 60_000;

/** The most superseded presses that a command lists. PressKnowledge.MaxEarlier on the server has the same value. */
const maxEarlier = 16;

/** A queue's key in the browser's storage is this prefix, which has the member's id, and then the queue's place. */
const keyPrefix = `${unansweredPrefix}${document.documentElement.dataset.member} `;

/** Makes a command's id. */
export function newId() {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    return Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * True once a press is too old to send. Math.abs covers a device whose clock was set back.
 * @param {Press} press
 */
export const isLate = press => Math.abs(Date.now() - press.at) > giveUpAfter;

/** The presses for one place, such as a meeting's ballot or a writing box. The window gets the event "presses" at each change. */
export class PressQueue {
    /** The sender, which is null until one connects. @type {Send | null} */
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

        // An earlier release stored a single press instead of a list, and flat() below accepts both.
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

    /** The ids of the presses that a new press on this subject supersedes. @param {string} subject */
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

    /** Stores the presses again, after one of them was changed in place. */
    save() {
        this.store(this.waiting);
    }

    /** Replaces the waiting presses, both here and in the browser's storage. @param {Press[]} presses */
    store(presses) {
        this.waiting = presses;

        // If the storage is full, the presses last only as long as the page. The stored list is then removed, since it is out of date.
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

    /** The presses that may be sent now: all that were made no later than the paired queue's oldest press. */
    pressesInTurn() {
        const oldestOfPaired = this.pairedQueue?.next;
        if (!oldestOfPaired) return this.waiting;

        const firstLater = this.waiting.findIndex(press => press.at > oldestOfPaired.at);
        return firstLater < 0 ? this.waiting : this.waiting.slice(0, firstLater);
    }

    async deliver() {
        const { send } = this;
        const firstBeforeSend = this.next;
        const batch = this.pressesInTurn();
        if (!firstBeforeSend || !send || this.isSending || !batch.length) return;

        clearTimeout(this.retryTimer);
        this.isSending = true;
        const answeredCount = await send(batch).catch(() => 0);
        this.isSending = false;

        // Presses may have been added, replaced or held during the call, so the queue is read again.
        const answered = batch.slice(0, answeredCount);
        this.waiting = this.waiting.filter(press => !answered.includes(press));
        this.isStalled = this.next === firstBeforeSend;
        this.save();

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

// The queues that an earlier page left in this tab's storage are restored.
for (const key of tabKeys()) {
    if (key.startsWith(keyPrefix)) queueAt(key.slice(keyPrefix.length));
}
