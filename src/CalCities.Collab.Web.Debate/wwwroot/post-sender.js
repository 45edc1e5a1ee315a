// Queues a writing box's posts, and sends them to its Composer on the server. A post stays in the box until the hub answers. In a
// discussion, a post that has to wait is set aside above the box, so that the writer can start the next one.
import { call, connection } from './circuit.js';
import { handOver } from './draft-saver.js';
import { isLate, newId, queueAt } from './press-queue.js';

/** @typedef {import('./writing-box.js').Draft} Draft */

/**
 * A press of Post, as it waits in the queue. It is either still in the box, where it has `pressed`, or set aside, where it has `draft`.
 * @typedef {object} QueuedPost
 * @property {string} key The draft's key, from which the hub makes the ids of the post and its command.
 * @property {number} revision The draft's revision at the press. The revision changes whenever the draft does.
 * @property {string} text
 * @property {string} [audience] The readers that the page named when Post was pressed.
 * @property {Draft} [pressed] The draft at the time of the press, kept in case the writer types over the text.
 * @property {Draft} [draft] The post's own draft, once the post is set aside. A post without a draft is still in the box.
 * @property {boolean} [isReplaced] True if the writer typed over the post before the hub answered.
 * @property {string} [refusal] Why the hub refused the post. A refused post blocks the queue.
 */

/**
 * The hub's answer to a press of Post (PostAnswer.cs).
 * @typedef {object} PostAnswer
 * @property {string} key The key that the draft has from now on.
 * @property {string | null} refusal Null if the post was recorded.
 * @property {boolean} [isUnsure] True if the hub can't tell yet whether the post was recorded.
 * @property {boolean} [isQuestion] True if the refusal is only a warning. The draft keeps it as `asked`, and the next press confirms it.
 */

// A sender tells the queue how many presses were answered.
const leavesQueue = 1;
const staysInQueue = 0;

export const newKey = () => newId().slice(0, 20);

/** @param {QueuedPost} post */
const isSetAside = post => !!post.draft;

/** The hub tidies white space and control characters, so texts are compared without them. @param {string | null} text */
export const lettersOf = text => text?.normalize().replace(/[\s\p{C}]/gu, '');

/** True if a text is a correction of the one that was sent, and not the next post. @param {string} text @param {string} sent */
function keepsMostOf(text, sent) {
    const wordsNow = new Set(text.split(/\s+/));
    const sentWords = sent.trim().split(/\s+/);
    const keptCount = sentWords.filter(word => wordsNow.has(word)).length;
    return keptCount * 2 > sentWords.length;
}

export class PostSender {
    disconnect = () => { };

    /** @param {import('./writing-box.js').WritingBox} box */
    constructor(box) {
        this.box = box;
        this.queue = queueAt(box.settings.place);

        // A stance and the post that it marks must arrive in order, so the posts' queue and the buttons' queue wait for each other.
        const stream = box.root.closest('[data-stream]')?.getAttribute('data-stream') ?? '';
        this.buttonQueue = box.settings.isEdit ? null : queueAt(stream);
        if (this.buttonQueue) {
            this.queue.pairedQueue = this.buttonQueue;
            this.buttonQueue.pairedQueue = this.queue;
        }
    }

    get hasWaitingPosts() { return this.queue.waiting.length > 0; }

    /** The waiting post whose text is still in the box. @returns {QueuedPost | undefined} */
    get postInBox() { return this.queue.waiting.find(press => !isSetAside(press.command))?.command; }

    /** True if what the box holds now is waiting to be sent. */
    get isDraftQueued() { return this.postInBox?.revision === this.box.draft.revision; }

    get postsSetAside() { return this.queue.waiting.map(press => press.command).filter(isSetAside); }

    connect() {
        this.disconnect = this.queue.connect(presses => this.send(presses[0]));
    }

    stop() {
        this.disconnect();
        if (this.buttonQueue?.pairedQueue === this.queue) this.buttonQueue.pairedQueue = null;
    }

    /** Queues the box's draft, replacing an earlier press for the same draft. */
    enqueue() {
        const { box } = this;
        const { key, revision, text } = box.draft;
        const command = { key, revision, text, audience: box.audience(), pressed: box.draft };
        this.dropPostInBox();

        // A press's `page` is where to go to send it later. An edit doesn't survive a reload, so it has none.
        if (box.settings.isEdit) this.queue.add({ command, name: 'Your edit', page: '' });
        else this.queue.add({ command, name: 'Your post' });

        // On "posting" the page scrolls to its end, where a new post appears. Someone who replies stays where she is reading.
        const isReply = !!box.draft.citation?.replyTo;
        if (!isReply) box.root.dispatchEvent(new Event('posting', { bubbles: true }));

        // A queue has no next press while a refused post blocks it.
        const isBehindRefusedPost = !this.queue.next;
        if (connection.isDown || isBehindRefusedPost) this.setAsideIfWaiting();
    }

    dropPostInBox() {
        this.queue.store(this.queue.waiting.filter(press => isSetAside(press.command)));
    }

    /** Moves the waiting post out of the box. Only the box in the dock, below a discussion's posts, can set posts aside. */
    setAsideIfWaiting() {
        const { box, postInBox } = this;
        if (!postInBox || !this.isDraftQueued || !box.isInDock) return;

        postInBox.draft = box.draft;
        this.queue.save();
        box.startNextPost();
    }

    /** A post that is typed over before the hub has answered may yet be refused, so it is set aside. @param {string} newText */
    setAsideIfReplaced(newText) {
        const { box, postInBox } = this;
        const pressed = postInBox?.pressed;
        if (!postInBox || !pressed) return;

        const isCorrection = keepsMostOf(newText, postInBox.text);
        if (isCorrection || !box.isInDock) return;

        // The writer may have meant to cancel the post, so the post is sent again only when she asks for that.
        postInBox.isReplaced = true;
        postInBox.draft = pressed;
        postInBox.pressed = undefined;

        const filesAddedSince = box.draft.files.filter(file => !pressed.files.some(sent => sent.hash === file.hash));
        box.draft = { ...box.draft, key: newKey(), files: filesAddedSince, asked: undefined };
        this.queue.save();
    }

    /** Takes a post that was set aside out of the queue, and back into the box. @param {string | null} key */
    takeBack(key) {
        const { box, queue } = this;
        const press = queue.waiting.find(one => one.command.key === key);
        const isOnItsWay = queue.isSending && press === queue.waiting[0];
        if (!press || isOnItsWay) {
            box.say('It is being sent right now. Try again.');
            return;
        }

        queue.store(queue.waiting.filter(one => one !== press));
        box.appendDraft(press.command.draft);
        box.focus();
        queue.deliver();
    }

    /** Sends the refused post that blocks the queue again. */
    postAgain() {
        const { box, queue } = this;
        const [refused, ...others] = queue.waiting;
        if (!refused?.command.refusal) return;

        const command = { ...refused.command, refusal: undefined, isReplaced: false, audience: box.audience() };
        queue.store([{ ...refused, at: Date.now(), command }, ...others]);
        box.focus();
        queue.deliver();
    }

    /**
     * Sends the first post of the queue, unless it is too old or its text has changed since the press.
     * @param {import('./press-queue.js').Press} press
     * @returns {Promise<number>} leavesQueue or staysInQueue
     */
    async send(press) {
        const { box } = this;
        box.readFields();

        /** @type {QueuedPost} */
        const post = press.command;

        // A post that is set aside has its own draft. Otherwise the box's draft is sent.
        const draft = post.draft ?? box.draft;
        const isCurrent = post.revision === draft.revision && !isLate(press) && !post.isReplaced;

        // handOver sends the draft to the server, and calls the Composer's method Post with it.
        const pendingAnswer = isCurrent ? handOver(box.owner, draft, 'Post', post.audience) : this.askIfPosted(post);

        /** @type {PostAnswer | null} */
        const answer = await pendingAnswer.catch(() => null);
        box.readFields();
        if (!answer || answer.isUnsure) {
            this.showUnreachable(isCurrent);
            return staysInQueue;
        }

        // The post may have been set aside during the call.
        if (post.draft) return this.applyAnswerToPostSetAside(post, post.draft, answer);

        if (answer.refusal) this.showRefusalInBox(answer.refusal, answer);
        else this.finishPostInBox(post, draft, answer.key);
        return leavesQueue;
    }

    /**
     * A stale press isn't sent again, but an earlier try of it may have arrived.
     * @param {QueuedPost} post
     * @returns {Promise<PostAnswer>}
     */
    async askIfPosted(post) {
        const { box } = this;
        const key = post.key ?? box.draft.key;

        // The hub answers with the text that was posted, with '' if none was, or with null if it can't tell yet.
        const postedText = await call(box.owner, 'TextPostedUnder', key);
        if (postedText === null) return { key, refusal: null, isUnsure: true };

        // A key that has made a post is used up.
        const nextKey = postedText ? newKey() : key;
        if (lettersOf(postedText) === lettersOf(post.text)) return { key: nextKey, refusal: null };

        const earlier = postedText ? ' An earlier version was.' : '';
        return { key: nextKey, refusal: `This text was not ${box.doneWord}.${earlier} Check it, then press ${box.buttonLabel} again.` };
    }

    /** @param {boolean} willResend */
    showUnreachable(willResend) {
        const { box } = this;
        this.setAsideIfWaiting();
        if (!box.root.isConnected || !this.postInBox) return;

        const advice = willResend
            ? 'Keep this page open, and your text goes out when it is back'
            : `Press ${box.buttonLabel} to send this text`;
        box.say(`Not ${box.doneWord} yet: the hub can’t be reached. ${advice}.`);
    }

    /**
     * A refused post stays above the box, and blocks the queue until the writer sends it again or takes it back.
     * @param {QueuedPost} post
     * @param {Draft} draft
     * @param {PostAnswer} answer
     * @returns {number} leavesQueue or staysInQueue
     */
    applyAnswerToPostSetAside(post, draft, answer) {
        if (!answer.refusal) return leavesQueue;

        post.key = answer.key;
        post.refusal = answer.refusal;
        post.draft = { ...draft, key: answer.key, asked: answer.isQuestion ? answer.refusal : undefined };

        // A later post that is still in the box now has to wait too.
        this.setAsideIfWaiting();
        return staysInQueue;
    }

    /** The text stays in the box. @param {string} refusal @param {PostAnswer} answer */
    showRefusalInBox(refusal, { key, isQuestion }) {
        const { box } = this;
        if (isQuestion) box.draft = { ...box.draft, asked: refusal };
        this.keepInDraft(key, box.draft.files);
        box.say(refusal);
    }

    /** Empties the box, unless she has typed on. @param {QueuedPost} post @param {Draft} sent @param {string} nextKey */
    finishPostInBox(post, sent, nextKey) {
        const { box } = this;
        const hasChanged = box.draft.revision !== post.revision;

        // A file that was attached while the post was on its way stays for the next one.
        const filesAddedSince = box.draft.files.filter(file => !sent.files.includes(file));
        if (box.draft.text === post.text) box.clear(nextKey);
        this.keepInDraft(nextKey, filesAddedSince);
        box.say(hasChanged ? `Your text is ${box.doneWord} as you submitted it, without your later changes.` : '');
    }

    /** Gives the box's draft this key and these files. @param {string} key @param {Draft['files']} files */
    keepInDraft(key, files) {
        const hasNewKey = key !== this.box.draft.key;
        if (hasNewKey || files.length) this.box.change({ key, files });
    }
}
