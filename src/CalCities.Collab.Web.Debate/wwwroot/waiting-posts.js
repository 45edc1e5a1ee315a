// The posts of one writing box that wait in its queue of presses until the hub has answered them.
import { storageKeys } from './drafts.js';
import { queueAt } from './press-queue.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./press-queue.js').Press} Press */

/**
 * Where a waiting post is shown.
 *   inBox      It was just pressed, and its text is still in the box. At most one post is in this state.
 *   setAside   It has to wait longer, so it is listed above the box, and the writer can start the next one.
 *   typedOver  It is listed above the box because the writer replaced its text. She may have meant to cancel it, so it is not sent
 *              again unless she asks for that.
 * @typedef {'inBox' | 'setAside' | 'typedOver'} PostState
 */

/**
 * @typedef {object} WaitingPost
 * @property {PostState} state
 * @property {Draft} draft The draft as it was when the writer pressed Post.
 * @property {string} [audience] The readers that the page named then.
 */

/**
 * Converts a press that an earlier release stored to the current format. In the old format, only a post above the box had a `draft`.
 * @param {Press} press
 * @param {Draft} draftInBox
 */
function upgrade(press, draftInBox) {
    const old = press.command;
    if (old.state) return;

    if (old.draft) {
        press.refusal = old.refusal;
        press.command = { state: old.isReplaced ? 'typedOver' : 'setAside', draft: old.draft, audience: old.audience };
    } else {
        const draft = { ...draftInBox, key: old.key ?? draftInBox.key, revision: old.revision, text: old.text };
        press.command = { state: 'inBox', draft, audience: old.audience };
    }
}

/** @param {Press} press */
const isInBox = press => press.command.state === 'inBox';

export class WaitingPosts {
    /** @param {string} queueName Such as "member:thread". @param {Draft} draftInBox */
    constructor(queueName, draftInBox) {
        this.queue = queueAt(queueName);
        for (const press of this.queue.waiting) upgrade(press, draftInBox);
    }

    get isEmpty() { return this.queue.waiting.length === 0; }

    /** @returns {WaitingPost | undefined} */
    get postInBox() { return this.queue.waiting.find(isInBox)?.command; }

    /** The drafts that are listed above the box, each with its refusal if it has one. */
    get postsAboveBox() {
        const presses = this.queue.waiting.filter(press => !isInBox(press));
        return presses.map(press => ({ draft: press.command.draft, refusal: press.refusal }));
    }

    /** True if an edit of a post in this discussion is queued. An edit is stored under "<this queue's key>/<post id>". */
    get hasUnsentEdit() { return storageKeys(`${this.queue.key}/`).length > 0; }

    /** True if this draft is the post in the box, and hasn't changed since the press. @param {Draft} draft */
    isQueuedUnchanged(draft) { return this.postInBox?.draft.revision === draft.revision; }

    /** Has posts and the discussion's buttons, such as Agree, sent in the order in which they were pressed. @param {string} stream */
    shareOrderWithButtonsOf(stream) {
        const buttonQueue = queueAt(stream);
        this.queue.pairedQueue = buttonQueue;
        buttonQueue.pairedQueue = this.queue;
    }

    stopSharingOrder() {
        const buttonQueue = this.queue.pairedQueue;
        if (buttonQueue?.pairedQueue === this.queue) buttonQueue.pairedQueue = null;
    }

    /** Queues a draft as the post in the box. @param {Draft} draft @param {string | undefined} audience @param {boolean} isEdit */
    add(draft, audience, isEdit) {
        this.dropPostInBox();

        // The queue remembers the current page with each press, to lead the writer back there if she leaves before it is sent.
        // An edit is never sent after its page was left, so it names no page.
        const command = { state: 'inBox', draft, audience };
        const press = isEdit ? { command, name: 'Your edit', page: '' } : { command, name: 'Your post' };
        this.queue.add(press);
    }

    /** @param {WaitingPost} post @param {PostState} state */
    setState(post, state) {
        post.state = state;
        this.queue.save();
    }

    dropPostInBox() {
        this.queue.remove(this.queue.waiting.filter(isInBox));
    }

    /** Removes a post from above the box, and returns its draft. Returns null if the post is being sent. @param {string | null} key */
    remove(key) {
        const { queue } = this;
        const press = queue.waiting.find(one => one.command.draft.key === key);
        const isBeingSent = queue.isSending && press === queue.waiting[0];
        if (!press || isBeingSent) return null;

        queue.remove([press]);
        return /** @type {Draft} */ (press.command.draft);
    }

    /** Sends the refused post that blocks the queue again, to the readers that the page names now. @param {string | undefined} audience */
    sendRefusedAgain(audience) {
        /** @type {WaitingPost} */
        const post = this.queue.waiting[0].command;
        post.state = 'setAside';
        post.audience = audience;
        this.queue.unblock();
    }
}
