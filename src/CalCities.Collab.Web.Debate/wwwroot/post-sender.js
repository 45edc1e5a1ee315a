// Sends a writing box's waiting posts to its Composer on the server, one at a time, and acts on each answer.
// waiting-posts.js explains what it means for a post to be "in the box" or "set aside".
import { call } from './circuit.js';
import { callWithDraft } from './draft-saver.js';
import { isPostedAs, newKey } from './post-draft.js';
import { isLate } from './press-queue.js';
import { isSetAside } from './waiting-posts.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./waiting-posts.js').QueuedPost} QueuedPost */

/**
 * The hub's answer to a press of Post (PostAnswer.cs).
 * @typedef {object} PostAnswer
 * @property {string} key The key that the draft has from now on. The hub records at most one post for each key.
 * @property {string | null} refusal Null if the post was recorded.
 * @property {boolean} [isUnsure] True if the hub can't tell yet whether the post was recorded.
 * @property {boolean} [isWarning] True if the refusal is only a warning, which the next press confirms.
 */

/** The warning for a draft to remember, if the answer is one. @param {PostAnswer} answer */
const warningIn = answer => (answer.isWarning && answer.refusal) || undefined;

export class PostSender {
    /** @param {import('./writing-box.js').WritingBox} box */
    constructor(box) {
        this.box = box;
        this.buttonLabel = box.view.postButton.textContent;

        /** The verb for messages, as in "Not posted yet". */
        this.postedOrSaved = box.settings.isEdit ? 'saved' : 'posted';
    }

    /** Starts sending, and returns a function that stops it. */
    connect() {
        return this.box.waiting.queue.connect(async presses => {
            const isFinished = await this.send(presses[0]);
            const answeredCount = isFinished ? 1 : 0;
            return answeredCount;
        });
    }

    /** Returns true if the post can leave the queue. @param {import('./press-queue.js').Press} press */
    async send(press) {
        const { box } = this;
        box.syncDraftFromFields();

        /** @type {QueuedPost} */
        const post = press.command;
        const draft = isSetAside(post) ? post.draft : box.draft;

        // A press is stale if it is very old, or the writer has changed the text since. It must then not post anything.
        const hasTextChanged = post.revision !== draft.revision || !!post.isReplaced;
        const isStale = isLate(press) || hasTextChanged;
        const request = isStale ? this.askIfPosted(post) : callWithDraft(box.composer, draft, 'Post', post.audience);

        /** @type {PostAnswer | null} */
        const answer = await request.catch(() => null);
        box.syncDraftFromFields();
        if (!answer || answer.isUnsure) {
            this.showUnreachable(isStale);
            return false;
        }

        // Check again: the post may have been set aside during the call.
        if (isSetAside(post)) {
            if (!answer.refusal) return true;
            this.markRefused(post, answer.refusal, answer);
            return false;
        }

        if (answer.refusal) this.showRefusalInBox(answer.refusal, answer);
        else this.finishPostInBox(post, post.pressed ?? draft, answer.key);
        return true;
    }

    /**
     * Finds out whether an earlier try of a stale press arrived.
     * @param {QueuedPost} post
     * @returns {Promise<PostAnswer>}
     */
    async askIfPosted(post) {
        // A press that an earlier release stored may have no key of its own.
        const key = post.key ?? this.box.draft.key;

        // The hub answers with the text that was posted, with '' if none was, or with null if it can't tell yet.
        const postedText = await call(this.box.composer, 'TextPostedUnder', key);
        if (postedText === null) return { key, refusal: null, isUnsure: true };

        // A key that has made a post is used up.
        const nextKey = postedText ? newKey() : key;
        if (isPostedAs(postedText, post.text)) return { key: nextKey, refusal: null };

        const earlier = postedText ? ' An earlier version was.' : '';
        const refusal = `This text was not ${this.postedOrSaved}.${earlier} Check it, then press ${this.buttonLabel} again.`;
        return { key: nextKey, refusal };
    }

    /** @param {boolean} isStale */
    showUnreachable(isStale) {
        const { box } = this;
        box.setAsideIfWaiting();
        if (!box.view.root.isConnected || !box.waiting.postInBox) return;

        const advice = isStale
            ? `Press ${this.buttonLabel} to send this text`
            : 'Keep this page open, and your text goes out when it is back';
        box.view.say(`Not ${this.postedOrSaved} yet: the hub can’t be reached. ${advice}.`);
    }

    /**
     * A refused post stays first in the queue, so that later posts wait until the writer deals with it.
     * @param {QueuedPost & { draft: Draft }} post @param {string} refusal @param {PostAnswer} answer
     */
    markRefused(post, refusal, answer) {
        post.key = answer.key;
        post.refusal = refusal;
        post.draft = { ...post.draft, key: answer.key, asked: warningIn(answer) };

        // A later post that is still in the box now has to wait too.
        this.box.setAsideIfWaiting();
    }

    /** The text stays in the box. @param {string} refusal @param {PostAnswer} answer */
    showRefusalInBox(refusal, answer) {
        const { box } = this;
        if (answer.isWarning) box.draft = { ...box.draft, asked: refusal };
        if (answer.key !== box.draft.key) box.reviseDraft({ key: answer.key });
        box.view.say(refusal);
    }

    /** Empties the box, unless the writer has typed on. @param {QueuedPost} post @param {Draft} sent @param {string} nextKey */
    finishPostInBox(post, sent, nextKey) {
        const { box } = this;
        const hasChanged = box.draft.revision !== post.revision;

        // A file that was attached while the post was on its way stays for the next one.
        const sentHashes = sent.files.map(file => file.hash);
        const filesAddedSince = box.draft.files.filter(file => !sentHashes.includes(file.hash));
        const hasTypedOn = box.draft.text !== post.text;
        if (hasTypedOn) {
            box.reviseDraft({ key: nextKey, files: filesAddedSince });
        } else {
            box.clearAfterPost(nextKey);
            if (filesAddedSince.length) box.reviseDraft({ files: filesAddedSince });
        }

        const note = `Your text is ${this.postedOrSaved} as you submitted it, without your later changes.`;
        box.view.say(hasChanged ? note : '');
    }
}
