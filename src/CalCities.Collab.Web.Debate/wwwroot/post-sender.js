// Queues a writing box's posts, and sends them to its Composer on the server. A post stays in the box until the hub answers. In a
// discussion, one that has to wait is set aside above the box, so that she can write the next.
import { call, connection } from './circuit.js';
import { handOver } from './draft-saver.js';
import { isLate, newId, queueAt } from './press-queue.js';

/** @typedef {import('./writing-box.js').Draft} Draft */

/**
 * A press of Post, as it waits in the queue.
 * @typedef {object} QueuedPost
 * @property {string} key
 * @property {number} revision
 * @property {string} text
 * @property {string} [audience] Where its writer saw it going.
 * @property {Draft} [pressed] The draft at the time of the press, while its text is still in the box.
 * @property {Draft} [draft] Its own draft, once it is set aside. A post without one is still in the box.
 * @property {boolean} [isReplaced] She typed over it before the hub answered.
 * @property {string} [refusal]
 */

/** @typedef {{ key: string, refusal: string | null, isUnsure?: boolean, isQuestion?: boolean }} PostAnswer PostAnswer.cs */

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

        // A stance and the post that it marks must arrive in their order, so the two queues wait for each other.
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

    /** Queues the box's draft, in place of an earlier press for it. */
    enqueue() {
        const { box } = this;
        const { key, revision, text } = box.draft;
        const command = { key, revision, text, audience: box.audience(), pressed: box.draft };
        this.dropPostInBox();

        // A reload discards an edit, so its press names no page that she could reopen to send it.
        if (box.settings.isEdit) this.queue.add({ command, name: 'Your edit', page: '' });
        else this.queue.add({ command, name: 'Your post' });

        if (!box.draft.citation?.replyTo) box.root.dispatchEvent(new Event('posting', { bubbles: true }));
        const isBehindRefusedPost = !this.queue.next;
        if (connection.isDown || isBehindRefusedPost) this.setAside();
    }

    dropPostInBox() {
        this.queue.store(this.queue.waiting.filter(press => isSetAside(press.command)));
    }

    setAside() {
        const { box, postInBox } = this;
        if (!postInBox || !this.isDraftQueued || !box.isInDock) return;

        postInBox.draft = box.draft;
        this.queue.store(this.queue.waiting);
        box.startNextPost();
    }

    /** A post that is typed over before the hub has answered may yet be refused, so it is set aside. @param {string} newText */
    setAsideIfReplaced(newText) {
        const { box, postInBox } = this;
        const pressed = postInBox?.pressed;
        if (!postInBox || !pressed || keepsMostOf(newText, postInBox.text) || !box.isInDock) return;

        // She may have meant to stop it, so it goes out again only when she says so.
        postInBox.isReplaced = true;
        postInBox.draft = pressed;
        postInBox.pressed = undefined;

        const files = box.draft.files.filter(file => !pressed.files.some(sent => sent.hash === file.hash));
        box.draft = { ...box.draft, key: newKey(), files, asked: undefined };
        this.queue.store(this.queue.waiting);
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

    /** Releases the refused post that holds the queue. */
    postAgain() {
        const { box, queue } = this;
        const [held, ...others] = queue.waiting;
        if (!held?.command.refusal) return;

        const command = { ...held.command, refusal: undefined, isReplaced: false, audience: box.audience() };
        queue.store([{ ...held, at: Date.now(), command }, ...others]);
        box.focus();
        queue.deliver();
    }

    /**
     * Sends the first post of the queue, unless it is too old or its text has changed since the press.
     * @param {import('./press-queue.js').Press} press
     * @returns {Promise<number>} 1 if the post leaves the queue, and 0 if it stays.
     */
    async send(press) {
        const { box } = this;
        box.readFields();

        /** @type {QueuedPost} */
        const post = press.command;
        const draft = post.draft ?? box.draft;
        const isCurrent = post.revision === draft.revision && !isLate(press) && !post.isReplaced;
        const asking = isCurrent ? handOver(box.owner, draft, 'Post', post.audience) : this.askIfPosted(post);

        /** @type {PostAnswer | null} */
        const answer = await asking.catch(() => null);
        box.readFields();
        if (!answer || answer.isUnsure) {
            this.showUnreachable(isCurrent);
            return 0;
        }

        // The post may have been set aside during the call.
        if (post.draft) return this.answerPostSetAside(post, post.draft, answer);
        this.answerPostInBox(post, draft, answer);
        return 1;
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
        const posted = await call(box.owner, 'TextPostedUnder', key);
        if (posted === null) return { key, refusal: null, isUnsure: true };

        const nextKey = posted ? newKey() : key;
        if (lettersOf(posted) === lettersOf(post.text)) return { key: nextKey, refusal: null };

        const earlier = posted ? ' An earlier version was.' : '';
        return { key: nextKey, refusal: `This text was not ${box.doneWord}.${earlier} Check it, then press ${box.buttonLabel} again.` };
    }

    /** @param {boolean} willResend */
    showUnreachable(willResend) {
        const { box } = this;
        this.setAside();
        if (!box.root.isConnected || !this.postInBox) return;

        const next = willResend
            ? 'Keep this page open, and your text goes out when it is back'
            : `Press ${box.buttonLabel} to send this text`;
        box.say(`Not ${box.doneWord} yet: the hub can’t be reached. ${next}.`);
    }

    /**
     * A refused post stays above the box, and holds the queue until she decides.
     * @param {QueuedPost} post
     * @param {Draft} draft
     * @param {PostAnswer} answer
     */
    answerPostSetAside(post, draft, answer) {
        if (!answer.refusal) return 1;

        post.key = answer.key;
        post.refusal = answer.refusal;
        post.draft = { ...draft, key: answer.key, asked: answer.isQuestion ? answer.refusal : undefined };

        // A later post that is still in the box now has to wait too.
        this.setAside();
        return 0;
    }

    /** @param {QueuedPost} post @param {Draft} sent @param {PostAnswer} answer */
    answerPostInBox(post, sent, answer) {
        const { box } = this;
        const { refusal, key } = answer;
        if (refusal && answer.isQuestion) box.draft = { ...box.draft, asked: refusal };

        const hasChanged = box.draft.revision !== post.revision;
        const note = hasChanged ? `Your text is ${box.doneWord} as you submitted it, without your later changes.` : '';

        // A file that was attached while the post was on its way stays for the next one.
        const files = refusal ? box.draft.files : box.draft.files.filter(file => !sent.files.includes(file));
        if (!refusal && box.draft.text === post.text) box.clear(key);
        if (key !== box.draft.key || files.length) box.change({ key, files });
        box.say(refusal ?? note);
    }
}
