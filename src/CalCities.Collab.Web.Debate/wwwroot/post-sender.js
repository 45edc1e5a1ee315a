// Sends a writing box's waiting posts to its Composer on the server, one at a time, and acts on each answer.
// Each draft has a random key, and the hub records at most one post for a key. So a post can safely be sent again.
// A waiting post is either still in the box ('inBox'), or is listed above the box: because it has to wait ('setAside'), or because the
// writer replaced its text ('typedOver').
import { call } from './circuit.js';
import { callWithDraft } from './draft-saver.js';
import { isSameText, isReply, newKey, postBeginsWith, withWarning, withoutFiles } from './post-draft.js';
import { isExpired } from './press-queue.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./press-queue.js').Press} Press */
/** @typedef {import('./waiting-posts.js').WaitingPost} WaitingPost */

/**
 * The hub's answer to a press of Post (PostAnswer.cs).
 * @typedef {object} PostAnswer
 * @property {'Posted' | 'Refused' | 'Warned' | 'Unknown'} result "Warned" is a refusal that the next press overrides.
 * @property {string} refusal Why it was not posted.
 * @property {string} key The key for the draft from now on. It is a new one if the old one has made a post.
 */

/** @type {PostAnswer} */
const noAnswer = { result: 'Unknown', refusal: '', key: '' };

export class PostSender {
    /** @param {import('./writing-box.js').WritingBox} box */
    constructor(box) {
        this.box = box;

        /** The verb for messages, as in "Not posted yet". */
        this.postedOrSaved = box.settings.isEdit ? 'saved' : 'posted';
    }

    /** Starts sending, and returns a function that stops it. */
    connect() {
        return this.box.waiting.queue.connect(async presses => {
            const canLeaveQueue = await this.send(presses[0]);
            const answeredCount = canLeaveQueue ? 1 : 0;
            return answeredCount;
        });
    }

    /** Returns true if the post can leave the queue. @param {Press} press */
    async send(press) {
        const { box } = this;

        /** @type {WaitingPost} */
        const post = press.command;
        box.readFields();
        const isStillWanted = this.isStillWanted(press);
        const request = isStillWanted ? callWithDraft(box.composer, post.draft, 'Post', post.audience) : this.askIfPosted(post.draft);

        /** @type {PostAnswer} */
        const answer = await request.catch(() => noAnswer);

        // The writer may have typed during the call, which can change the post's state.
        box.readFields();
        if (answer.result === 'Unknown') {
            this.showUnreachable(isStillWanted);
            return false;
        }

        if (post.state === 'inBox') {
            if (answer.result === 'Posted') this.removeFromBox(post.draft, answer.key);
            else this.showRefusalInBox(answer);
            return true;
        }

        if (answer.result === 'Posted') return true;
        this.blockQueue(post, answer);
        return false;
    }

    /** False if the press is very old, or the writer has changed its text since. It must then not post anything. @param {Press} press */
    isStillWanted(press) {
        const { state } = press.command;
        if (isExpired(press) || state === 'typedOver') return false;
        return state === 'setAside' || this.box.waiting.isQueuedUnchanged(this.box.draft.current);
    }

    /** Finds out whether an earlier try arrived, without sending the draft again. @param {Draft} draft @returns {Promise<PostAnswer>} */
    async askIfPosted(draft) {
        const { isStillSending, postedText } = await call(this.box.composer, 'LookUpPost', draft.key);
        if (isStillSending) return noAnswer;

        const notPosted = `This text was not ${this.postedOrSaved}.`;
        const advice = `Check it, then press ${this.box.view.postButtonLabel} again.`;
        if (postedText === null) return { result: 'Refused', refusal: `${notPosted} ${advice}`, key: draft.key };
        if (isSameText(postedText, draft.text)) return { result: 'Posted', refusal: '', key: newKey() };
        return { result: 'Refused', refusal: `${notPosted} An earlier version was. ${advice}`, key: newKey() };
    }

    /** @param {boolean} isStillWanted */
    showUnreachable(isStillWanted) {
        const { box } = this;
        box.moveWaitingPostAboveBox();
        if (!box.view.root.isConnected || !box.waiting.postInBox) return;

        const advice = isStillWanted
            ? 'Keep this page open, and your text goes out when it is back'
            : `Press ${box.view.postButtonLabel} to send this text`;
        box.view.say(`Not ${this.postedOrSaved} yet: the hub can’t be reached. ${advice}.`);
    }

    /** A refused post above the box stays there, and later posts wait behind it. @param {WaitingPost} post @param {PostAnswer} answer */
    blockQueue(post, answer) {
        const warning = answer.result === 'Warned' ? answer.refusal : undefined;
        post.draft = withWarning({ ...post.draft, key: answer.key }, warning);
        this.box.waiting.queue.block(answer.refusal);

        // If another post was pressed meanwhile, it now has to wait too.
        this.box.moveWaitingPostAboveBox();
    }

    /** The text stays in the box. @param {PostAnswer} answer */
    showRefusalInBox(answer) {
        const { draft, view } = this.box;
        if (answer.result === 'Warned') draft.setWarning(answer.refusal);
        if (answer.key !== draft.current.key) draft.change({ key: answer.key });
        view.say(answer.refusal);
    }

    /** What the writer has typed or attached since her press stays, as her next draft. @param {Draft} posted @param {string} nextKey */
    removeFromBox(posted, nextKey) {
        const { box } = this;
        const inBox = box.draft.current;
        const newFiles = withoutFiles(inBox.files, posted.files);
        if (inBox.text === posted.text) {
            box.empty(nextKey);
            if (newFiles.length) box.draft.change({ files: newFiles });
            if (!box.settings.isEdit) box.view.fire('posted', { post: posted.key, isReply: isReply(posted) });
        } else {
            box.draft.change({ key: nextKey, files: newFiles });
        }

        const wasChangedAfterPress = inBox.revision !== posted.revision;
        const note = `Your text is ${this.postedOrSaved} as you submitted it, without your later changes.`;
        box.view.say(wasChangedAfterPress ? note : '');
    }

    /** Another tab or device may have posted the box's draft. If text was added here, the box keeps it as a new draft. */
    async emptyBoxIfPostedElsewhere() {
        const { box } = this;
        if (box.waiting.postInBox) return;

        const { key } = box.draft.current;
        const lookup = await call(box.composer, 'LookUpPost', key).catch(() => null);
        if (!lookup?.postedText) return;

        // During the call, the writer may have started another draft or pressed Post.
        if (key !== box.draft.current.key || box.waiting.postInBox) return;

        const { text, textAtPageLoad } = box.view;
        const wasChangedHere = text !== textAtPageLoad;
        const isAllPosted = postBeginsWith(lookup.postedText, text);
        if (wasChangedHere && !isAllPosted) box.draft.change({ key: newKey() });
        else box.empty(newKey());
    }
}
