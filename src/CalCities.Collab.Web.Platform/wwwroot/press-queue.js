// The queue of presses: posts, ballots, agreements, answers and a roll's entries. A press is stored at once, with its command's id, and
// sent in its turn until the hub has answered it. So it outlasts a lost connection or a closed tab, and is recorded once.
import { line } from './circuit.js';
import { storedDraft, tabKeys, unansweredPrefix } from './drafts.js';

/**
 * @typedef {object} Press
 * @property {any} command What is sent. With a `refusal`, it stays and holds the queue until the person decides.
 * @property {number} at
 * @property {string} [name] For messages, such as "Your post".
 * @property {string} [page] Opening this sends it, if the person has left.
 * @property {string} [subject] What it chooses for. Its command then lists the ids of the `earlier` presses on that.
 */

/**
 * @callback Send
 * @param {any[]} commands Those that wait, oldest first.
 * @param {boolean} isLate Whether the oldest should be given up.
 * @returns {Promise<number>} How many of them were answered, with yes or no.
 */

export const resendEvery = 5000;

/** As long as a page tries to reconnect. Later, the person would not expect it to be sent. */
export const resendFor = 30 * 60_000;

/** As in PressKnowledge. */
const maxEarlier = 16;

const prefix = `${unansweredPrefix}${document.documentElement.dataset.member} `;

/** A command's id. */
export const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

/** The presses for one place, such as a meeting's ballot or a writing box. The window gets the event "presses" at each change. */
class PressQueue {
    /** @type {Send | null} */
    send = null;
    isSending = false;
    /** Whether the last try got no answer. */
    isStalled = false;
    /** Another queue whose earlier presses go first, such as a stance before the post that it marks. @type {PressQueue | null} */
    waitsFor = null;
    retryAfter = resendEvery;
    timer = 0;

    /** @param {string} place */
    constructor(place) {
        this.key = prefix + place;
        /** @type {Press[]} */
        this.waiting = [storedDraft(this.key).read() ?? []].flat();
        /** The last command for each subject, answered or not. */
        this.latest = new Map(this.waiting.map(press => [press.subject, press.command]));
        line.onReconnect.add(() => this.deliver());
    }

    /** The press to send now, unless the queue is held. */
    get next() { return this.waiting[0]?.command.refusal ? undefined : this.waiting[0]; }

    /**
     * With `lastOnly` it replaces those that wait.
     * @param {object} command
     * @param {string} name
     * @param {{ lastOnly?: boolean, page?: string, subject?: string }} options
     */
    add(command, name, { lastOnly = false, page = location.pathname + location.search, subject } = {}) {
        if (subject) {
            const before = this.latest.get(subject);
            command = { ...command, earlier: before ? [...before.earlier, before.id].slice(-maxEarlier) : [] };
            this.latest.set(subject, command);
        }
        const press = { command, at: Date.now(), name, page, subject };
        this.store(lastOnly ? [press] : [...this.waiting, press]);
        this.deliver();
    }

    /** Starts sending. @param {Send} send @returns A function that stops it. */
    connect(send) {
        this.send = send;
        this.deliver();
        return () => { if (this.send === send) this.send = null; };
    }

    /** @param {Press[]} presses */
    store(presses) {
        this.waiting = presses;
        const stored = storedDraft(this.key);
        // If the storage is full, they last as long as the page. Older ones must not be sent in their place.
        if (!presses.length || !stored.write(presses)) stored.remove();
        dispatchEvent(new Event('presses'));
        if (!this.waitsFor?.isStalled) this.waitsFor?.deliver();
    }

    async deliver() {
        const { next, send, waiting: sent } = this;
        if (!next || !send || this.isSending || (this.waitsFor?.next?.at ?? Infinity) < next.at) return;
        clearTimeout(this.timer);
        this.isSending = true;
        const count = await send(sent.map(press => press.command), Math.abs(Date.now() - next.at) > resendFor).catch(() => 0);
        const answered = sent.slice(0, count), left = this.waiting.filter(press => !answered.includes(press));
        [this.isSending, this.isStalled] = [false, left[0] === next && !next.command.refusal];
        this.store(left);
        if (this.isStalled && this.send === send) this.timer = setTimeout(() => this.deliver(), this.retryAfter);
        else this.deliver();
    }
}

/** @type {Map<string, PressQueue>} */
export const queues = new Map();

/** @param {string} place */
export function queueAt(place) {
    const queue = queues.get(place) ?? new PressQueue(place);
    queues.set(place, queue);
    return queue;
}

for (const key of tabKeys()) if (key.startsWith(prefix)) queueAt(key.slice(prefix.length));
