// The posts of one writing box that wait in its queue of presses.
//
// A post that was just pressed is "in the box": its text stays there until the hub answers, and there is at most one such post.
// In a discussion, a post that has to wait longer is "set aside": it takes its draft along and is listed above the box, so that the
// writer can start the next one. A refused post that is set aside blocks the queue until she sends it again or takes it back.
import { storageKeys } from './drafts.js';
import { queueAt } from './press-queue.js';

/** @typedef {import('./post-draft.js').Draft} Draft */

/**
 * @typedef {object} QueuedPost
 * @property {string} key The draft's key at the press.
 * @property {number} revision The draft's revision at the press.
 * @property {string} text The draft's text at the press.
 * @property {string} [audience] The readers that the page named at the press.
 * @property {Draft} [draft] The post's own draft. Only a post that is set aside has one.
 * @property {Draft} [pressed] A copy of the box's draft at the press, which setAsideReplaced needs. Only the post in the box has one.
 * @property {boolean} [isReplaced] True if the writer replaced the text before the hub answered. post-sender.js won't resend it then.
 * @property {string} [refusal] Why the hub refused the post.
 */

/** @param {QueuedPost} post @returns {post is QueuedPost & { draft: Draft }} */
export const isSetAside = post => !!post.draft;

export class WaitingPosts {
    /** @param {string} place The box's name among the queues. */
    constructor(place) {
        this.queue = queueAt(place);
    }

    /** @returns {QueuedPost[]} */
    get posts() { return this.queue.waiting.map(press => press.command); }

    get isEmpty() { return this.posts.length === 0; }

    get postInBox() { return this.posts.find(post => !isSetAside(post)); }

    get postsSetAside() { return this.posts.filter(isSetAside); }

    get isBlocked() { return !!this.posts[0]?.refusal; }

    /** True if an edit of a post in this discussion is queued. Its queue's key is this one's, a slash and the post's id. */
    get hasUnsentEdit() { return storageKeys(`${this.queue.key}/`).length > 0; }

    /** True if this draft is the post in the box, and hasn't changed since the press. @param {Draft} draft */
    isQueuedUnchanged(draft) { return this.postInBox?.revision === draft.revision; }

    /** Links this queue with that of a stream's buttons, so that both are sent in the order pressed. @param {string} stream */
    pairWith(stream) {
        const buttonQueue = queueAt(stream);
        this.queue.pairedQueue = buttonQueue;
        buttonQueue.pairedQueue = this.queue;
    }

    unpair() {
        const buttonQueue = this.queue.pairedQueue;
        if (buttonQueue?.pairedQueue === this.queue) buttonQueue.pairedQueue = null;
    }

    /** Queues a draft as the post in the box. @param {Draft} draft @param {string | undefined} audience @param {boolean} isEdit */
    add(draft, audience, isEdit) {
        const { key, revision, text } = draft;
        const command = { key, revision, text, audience, pressed: draft };
        this.dropPostInBox();

        // The queue remembers the current page with each press, to lead the writer back there if she leaves before it is sent.
        // An edit is never sent after its page was left, so it names no page.
        const press = isEdit ? { command, name: 'Your edit', page: '' } : { command, name: 'Your post' };
        this.queue.add(press);
    }

    /** @param {QueuedPost} post @param {Draft} draft */
    setAside(post, draft) {
        post.draft = draft;
        post.pressed = undefined;
        this.queue.save();
    }

    /**
     * Sets aside a post whose text the writer has replaced. She may have meant to cancel it, so it is marked as replaced.
     * @param {QueuedPost} post
     * @param {Draft} draft
     */
    setAsideReplaced(post, draft) {
        post.isReplaced = true;
        this.setAside(post, draft);
    }

    dropPostInBox() {
        this.queue.store(this.queue.waiting.filter(press => isSetAside(press.command)));
    }

    dropAll() {
        this.queue.store([]);
    }

    /** Removes a post that is set aside, and returns its draft. Returns null if the post is being sent. @param {string | null} key */
    remove(key) {
        const { queue } = this;
        const press = queue.waiting.find(one => one.command.key === key);
        const isOnItsWay = queue.isSending && press === queue.waiting[0];
        if (!press || isOnItsWay) return null;

        queue.store(queue.waiting.filter(one => one !== press));
        return /** @type {Draft} */ (press.command.draft);
    }

    /** Makes the refused post at the head of the queue a new press. @param {string | undefined} audience */
    unblock(audience) {
        const [refused, ...others] = this.queue.waiting;
        const command = { ...refused.command, refusal: undefined, isReplaced: false, audience };
        this.queue.store([{ ...refused, at: Date.now(), command }, ...others]);
    }
}
