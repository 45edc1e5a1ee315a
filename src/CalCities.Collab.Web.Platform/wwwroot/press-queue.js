// The queue of presses: posts, ballots, agreements, answers and a roll's entries. A press is stored at once, with its command's id, and
// sent in its turn until the hub has answered it. So it outlasts a lost connection or a closed tab, and is recorded once.
import { connection } from './circuit.js';
import { storedDraft, tabKeys, unansweredPrefix } from './drafts.js';

/**
 * @typedef {object} Press
 * @property {any} command What is sent to the hub.
 * @property {number} at When it was pressed.
 * @property {string} [name] What messages call it, such as "Your post".
 * @property {string} [page] The URL of the page that can send the press, for a person who has left that page.
 * @property {string} [subject] What the press sets, such as one poll's answer. On the hub, it overrides earlier ones on that.
 * @property {any} [source] Data that the queuing script needs in order to show the press as waiting. The data isn't sent.
 * @property {string} [refusal] Set by `block`: why the hub refused the press.
 */

/**
 * @callback Send
 * @param {Press[]} presses The waiting presses, oldest first.
 * @returns {Promise<number>} How many presses, counted from the oldest, are answered and can leave the queue.
 */

/** How long a queue waits before it resends an unanswered press. */
export const resendEveryMs = 5000;

/** Someone who calls a roll goes on to the next name at once, and must soon see that an entry is stuck. */
const resendRollEveryMs = 1000;

/** A page tries to reconnect for this long. Later, the person would not expect her press to be sent. */
const giveUpAfterMs = 30 * 60_000;

/** The most replaced presses that a command lists. PressKnowledge.MaxEarlier on the server has the same value. */
const maxReplacedIds = 16;

/** A queue's key in the browser's storage is this prefix, which has the member's id, and then the queue's place. */
const keyPrefix = `${unansweredPrefix}${document.documentElement.dataset.member} `;

/** Makes a command's id. */
export function newId() {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    return Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('');
}

/** Senders use this to drop a press that is too old. Math.abs covers a device whose clock was set back. @param {Press} press */
export const isExpired = press => Math.abs(Date.now() - press.at) > giveUpAfterMs;

/** The presses for one place, such as a meeting's ballot or a writing box. The window gets the event "presses" at each change. */
export class PressQueue {
    /** The function that sends presses. Null until one connects. @type {Send | null} */
    send = null;
    isSending = false;

    /** True if the last try got no answer, so that the queue waits to try again. */
    isStalled = false;

    /**
     * A queue with which this one takes turns, so that the presses of both arrive in the order in which they were made. A discussion's
     * posts and its stances are paired.
     * @type {PressQueue | null}
     */
    pairedQueue = null;

    retryAfterMs = resendEveryMs;
    retryTimer = 0;

    /** @param {string} place */
    constructor(place) {
        this.key = keyPrefix + place;
        this.storage = storedDraft(this.key);

        // An earlier release stored a single press instead of a list.
        const stored = this.storage.read() ?? [];

        /** The unanswered presses, oldest first. @type {Press[]} */
        this.waiting = Array.isArray(stored) ? stored : [stored];

        /** The last command on each subject. It is remembered after the hub has answered it. */
        this.lastCommandBySubject = new Map(this.waiting.map(press => [press.subject, press.command]));

        connection.onReconnect.add(() => this.deliver());
    }

    get hasSender() { return this.send !== null; }

    /** True while a refused press is first in the queue. Nothing is sent until that press is unblocked or removed. */
    get isBlocked() { return !!this.waiting[0]?.refusal; }

    /**
     * @param {Omit<Press, 'at'>} pressed
     * @param {{ replacesWaiting?: boolean }} options
     */
    add(pressed, { replacesWaiting = false } = {}) {
        const press = { at: Date.now(), page: location.pathname + location.search, ...pressed };
        if (press.subject) {
            press.command = { ...press.command, earlier: this.idsPressedOn(press.subject) };
            this.lastCommandBySubject.set(press.subject, press.command);
        }

        this.waiting = replacesWaiting ? [press] : [...this.waiting, press];
        this.save();
        this.deliver();
    }

    /**
     * The ids of this page's last few commands on a subject. A new command lists them as `earlier`, so that the hub ignores
     * an older command that arrives late.
     * @param {string} subject
     */
    idsPressedOn(subject) {
        const last = this.lastCommandBySubject.get(subject);
        if (!last) return [];
        return [...last.earlier, last.id].slice(-maxReplacedIds);
    }

    /** @param {Press[]} presses */
    remove(presses) {
        this.waiting = this.waiting.filter(press => !presses.includes(press));
        if (!this.waiting.length) this.isStalled = false;
        this.save();
    }

    clear() {
        this.remove(this.waiting);
    }

    /** Keeps the first press, which the hub has refused, until the person decides what to do with it. @param {string} refusal */
    block(refusal) {
        this.waiting[0].refusal = refusal;
        this.save();
    }

    /** Sends the refused press again, as if it had just been made. */
    unblock() {
        const [refused] = this.waiting;
        refused.refusal = undefined;
        refused.at = Date.now();
        this.save();
        this.deliver();
    }

    /** Starts sending, and returns a function that stops it. @param {Send} send */
    connect(send) {
        this.send = send;
        this.deliver();
        return () => {
            if (this.send === send) this.send = null;
        };
    }

    /** Writes the waiting presses to the browser's storage, and tells the page that they have changed. */
    save() {
        // If the storage is full, the presses last only as long as the page. The stored list is then removed, since it is out of date.
        const isStored = this.waiting.length > 0 && this.storage.write(this.waiting);
        if (!isStored) this.storage.remove();
        dispatchEvent(new Event('presses'));

        // It may be the paired queue's turn now. A stalled queue waits for its own timer.
        const paired = this.pairedQueue;
        if (paired && !paired.isStalled) paired.deliver();
    }

    /** The presses that may be sent now. A press must wait while the paired queue has an older one to send. */
    pressesInTurn() {
        if (this.isBlocked) return [];

        const paired = this.pairedQueue;
        if (!paired?.waiting.length || paired.isBlocked) return this.waiting;

        const oldestOfPaired = paired.waiting[0];
        const firstLaterIndex = this.waiting.findIndex(press => press.at > oldestOfPaired.at);
        return firstLaterIndex < 0 ? this.waiting : this.waiting.slice(0, firstLaterIndex);
    }

    /** Sends the presses whose turn it is, and goes on until none is left. */
    async deliver() {
        const { send } = this;
        const batch = this.pressesInTurn();
        if (!send || this.isSending || !batch.length) return;

        clearTimeout(this.retryTimer);
        this.isSending = true;
        const answeredCount = await send(batch).catch(() => 0);
        this.isSending = false;

        // During the call, the oldest press may have been replaced by a new ballot, or blocked. Then there is nothing to retry.
        const isOldestStillToSend = this.waiting.includes(batch[0]) && !this.isBlocked;
        this.isStalled = answeredCount === 0 && isOldestStillToSend;
        this.remove(batch.slice(0, answeredCount));

        // A sender that connected during the call, such as a new circuit, gets its first try at once.
        const hasNewSender = this.send !== send;
        if (this.isStalled && !hasNewSender) this.retryTimer = setTimeout(() => this.deliver(), this.retryAfterMs);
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
    queue.retryAfterMs = resendRollEveryMs;
    return queue;
}

// The queues that an earlier page left in this tab's storage are restored.
for (const key of tabKeys()) {
    if (key.startsWith(keyPrefix)) queueAt(key.slice(keyPrefix.length));
}
