// The posts of one writing box that wait in its queue of presses until the hub has answered them.
// A discussion's box for new posts has one queue, and the editor of each post has another.
import { storageKeys } from './drafts.js';
import { queueAt } from './press-queue.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./press-queue.js').Press} Press */

/**
 * Where a waiting post is shown.
 *   inBox      It was just pressed, and its text is still in the box. At most one post is in this state.
 *   setAside   It is listed above the box, so that the writer can start the next one. It is sent when its turn comes.
 *   typedOver  It is listed above the box because the writer replaced its text. She may have meant to cancel it, so it is not sent
 *              again unless she asks for that.
 * @typedef {'inBox' | 'setAside' | 'typedOver'} PostState
 */

/**
 * @typedef {object} WaitingPost
 * @property {PostState} state
 * @property {Draft} draft The draft as it was when the writer pressed Post.
 * @property {string} [audience] The group and readers that the page showed then. The hub refuses the post if they have changed.
 */

/** In this queue, a press holds a waiting post. @param {Press} press @returns {WaitingPost} */
export const postOf = press => press.command;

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
const isInBox = press => postOf(press).state === 'inBox';

export class WaitingPosts {
    /** @param {string} queueName Such as "member:thread". @param {Draft} draftInBox */
    constructor(queueName, draftInBox) {
        this.queue = queueAt(queueName);
        for (const press of this.queue.waiting) upgrade(press, draftInBox);
    }

    get hasNoPosts() { return this.queue.waiting.length === 0; }

    /** A refused post above the box holds up the posts behind it. */
    get hasRefusedPost() { return this.queue.isBlocked; }

    /** @returns {WaitingPost | undefined} */
    get postInBox() { return this.queue.waiting.find(isInBox)?.command; }

    /** The drafts that are listed above the box, each with its refusal if it has one. */
    get postsAboveBox() {
        const presses = this.queue.waiting.filter(press => !isInBox(press));
        return presses.map(press => ({ draft: postOf(press).draft, refusal: press.refusal }));
    }

    /** True if the editor of any post in this discussion has a queue stored. Its key is "<this key>/<post id>". */
    get hasUnsentEdit() { return storageKeys(`${this.queue.key}/`).length > 0; }

    /** True if this draft is the post in the box, and hasn't changed since the press. @param {Draft} draft */
    isQueuedUnchanged(draft) { return this.postInBox?.draft.revision === draft.revision; }

    /** Keeps posts in order with the discussion's other presses, such as Agree or a stance. @param {string} stream */
    shareOrderWithButtonsOf(stream) {
        const buttonQueue = queueAt(stream);
        this.queue.pairedQueue = buttonQueue;
        buttonQueue.pairedQueue = this.queue;
    }

    stopSharingOrder() {
        const buttonQueue = this.queue.pairedQueue;
        if (buttonQueue?.pairedQueue !== this.queue) return;

        // A press may have been waiting behind a post.
        buttonQueue.pairedQueue = null;
        buttonQueue.deliver();
    }

    /** Queues a draft as the post in the box. @param {Draft} draft @param {string | undefined} audience @param {boolean} isEdit */
    add(draft, audience, isEdit) {
        this.dropPostInBox();

        // A writer who leaves before her post is sent gets a link back to its page. An edit gets none, because a reloaded page
        // doesn't send it: the post may have been edited elsewhere meanwhile.
        const page = isEdit ? '' : location.pathname + location.search;
        const name = isEdit ? 'Your edit' : 'Your post';
        this.queue.add({ command: { state: 'inBox', draft, audience }, name, page });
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
        const press = queue.waiting.find(one => postOf(one).draft.key === key);
        const isBeingSent = queue.isSending && press === queue.waiting[0];
        if (!press || isBeingSent) return null;

        queue.remove([press]);
        return postOf(press).draft;
    }

    /** Sends the refused post that blocks the queue again, to the readers that the page names now. @param {string | undefined} audience */
    sendRefusedAgain(audience) {
        const post = postOf(this.queue.waiting[0]);

        // post-sender.js also refuses a post that she typed over. She has now asked for it, so it must not be refused for that again.
        post.state = 'setAside';
        post.audience = audience;
        this.queue.unblock();
    }
}
