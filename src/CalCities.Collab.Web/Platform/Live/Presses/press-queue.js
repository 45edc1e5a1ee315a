// The queue of presses: posts, ballots, agreements, answers and a roll's entries. A press is stored at once, with its command's id, and
// sent in its turn until the hub has answered it. So it outlasts a lost connection or a reload, and is recorded once.
import { line } from './circuit.js';
import { storedDraft, tabDraft, tabKeys, unansweredPrefix } from './drafts.js';

/** @typedef {{ command: any, at: number, name?: string, page?: string }} Press */

/**
 * @callback Send
 * @param {any[]} commands Those that wait, oldest first.
 * @param {'fresh' | 'again' | 'late'} attempt Of the oldest: right after its press, at a later try, or when it should be given up.
 * @returns {Promise<number>} How many of them were answered, with yes or no.
 */

export const resendEvery = 5000;

/** As long as a page tries to reconnect. Later, the person would not expect it to be sent. */
export const resendFor = 30 * 60_000;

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
    /** Otherwise the device has a copy, which another tab sends. */
    endsWithTab = false;
    /** Another queue whose earlier presses go first, such as a stance before the post that it marks. @type {PressQueue | null} */
    waitsFor = null;
    retryAfter = resendEvery;
    untried = new WeakSet();
    timer = 0;

    /** @param {string} place */
    constructor(place) {
        this.key = prefix + place;
        // Earlier releases stored a roll's entries as bare commands.
        /** @type {Press[]} */
        this.waiting = [storedDraft(this.key).read() ?? []].flat().map(one => one.command ? one : { command: one, at: Date.now() });
        line.onReconnect.add(() => this.deliver());
    }

    /**
     * With `lastOnly` it replaces those that wait. Opening its `page` sends it, if the person has left.
     * @param {unknown} command
     * @param {string} name For messages, such as "Your post".
     */
    add(command, name, { lastOnly = false, page = location.pathname + location.search } = {}) {
        const press = { command, at: Date.now(), name, page };
        this.untried.add(press);
        this.store(lastOnly ? [press] : [...this.waiting, press]);
        this.deliver();
    }

    /** Starts sending, once the place's component is live. @param {Send} send @returns A function that stops it. */
    connect(send) {
        this.send = send;
        this.deliver();
        return () => { if (this.send === send) this.send = null; };
    }

    /**
     * Before the page is live, tries another way with a press that waits alone. If that doesn't record it, it waits as before.
     * @param {(command: any) => Promise<boolean>} record
     */
    async deliverEarly(record) {
        const all = [...queues.values()].flatMap(queue => queue.waiting), [press] = this.waiting;
        if (all.length !== 1 || !this.untried.has(press) || this.send || this.isSending) return;
        this.isSending = true;
        const isRecorded = await record(press.command).catch(() => false);
        this.isSending = false;
        if (isRecorded) this.store(this.waiting.filter(other => other !== press));
        this.deliver();
    }

    /** @param {Press[]} presses */
    store(presses) {
        this.waiting = presses;
        const stored = this.endsWithTab ? tabDraft(this.key) : storedDraft(this.key);
        // If the storage is full, they last as long as the page. Older ones must not be sent in their place.
        if (!presses.length || !stored.write(presses.length === 1 ? presses[0] : presses)) stored.remove();
        dispatchEvent(new Event('presses'));
        if (!this.waitsFor?.isStalled) this.waitsFor?.deliver();
    }

    async deliver() {
        if (!this.waiting.length || !this.send || this.isSending) return;
        if ((this.waitsFor?.waiting[0]?.at ?? Infinity) < this.waiting[0].at) return;
        clearTimeout(this.timer);
        const sent = this.waiting, age = Math.abs(Date.now() - sent[0].at);
        const isFresh = this.untried.delete(sent[0]) && age < resendEvery, retry = age > resendFor ? 'late' : 'again';
        this.isSending = true;
        const count = await this.send(sent.map(press => press.command), isFresh ? 'fresh' : retry).catch(() => 0);
        const answered = sent.slice(0, count), left = this.waiting.filter(press => !answered.includes(press));
        [this.isSending, this.isStalled] = [false, left[0] === sent[0]];
        this.store(left);
        if (this.isStalled) this.timer = setTimeout(() => this.deliver(), this.retryAfter);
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
