// The writing box: what happens when the writer types, attaches, replies or presses Post. It works before the page is live.
//   box-draft.js       holds the draft
//   box-view.js        reads and writes the box's elements
//   box-events.js      calls this class for typing, keys and clicks
//   draft-saver.js     saves the draft on the hub
//   waiting-posts.js   keeps the posts that wait for the hub, either in the box or listed above it
//   post-sender.js     sends those posts, and acts on the hub's answers
//
// After a press of Post, the text stays in the box until the hub answers. If the hub can't be reached, the post moves to a list above
// the box ('setAside'). It also moves there if the writer types a new text over it ('typedOver'). A refused post in that list blocks
// those behind it.
import { BoxDraft } from './box-draft.js';
import { listenTo } from './box-events.js';
import { BoxView } from './box-view.js';
import { call, connection } from './circuit.js';
import { DraftSaver, callWithDraft } from './draft-saver.js';
import { suggestNames } from './mentions.js';
import { blankDraft, findProblem, isCorrectionOf, isReply, joinDrafts, newKey, wasEverChanged, withoutFiles } from './post-draft.js';
import { PostSender } from './post-sender.js';
import { WaitingPosts } from './waiting-posts.js';

/** @typedef {import('./post-draft.js').Draft} Draft */

/**
 * @typedef {object} BoxSettings BoxSettings.cs describes each of these.
 * @property {string} place
 * @property {boolean} isEdit
 * @property {number} maxPostLength
 * @property {number} maxDraftLength
 * @property {number} maxFiles
 * @property {Omit<Draft, 'text'>} saved
 */

const signalTypingEveryMs = 2000;

export class WritingBox {
    /** Its component on the server. Null until the page is live. @type {import('./circuit.js').Owner | null} */
    composer = null;

    listening = new AbortController();
    stopSending = () => { };
    typingSignaledAt = -Infinity;

    /** The id of the animation frame in which the fields will be read, or 0 if none is requested. */
    pendingFrame = 0;

    /** @param {HTMLElement} root @param {Draft} [prerenderedDraft] The draft of this box in the prerendered page. */
    constructor(root, prerenderedDraft) {
        /** @type {BoxSettings} */
        this.settings = JSON.parse(root.dataset.settings ?? '');
        this.view = new BoxView(root);
        this.draft = new BoxDraft(this.view, this.settings, prerenderedDraft);
        this.waiting = new WaitingPosts(this.settings.place, this.draft.current);
        this.sender = new PostSender(this);
        this.saver = new DraftSaver(this, this.settings.saved.revision);
        this.mentionList = this.createMentionList();
        this.draft.onChange = () => this.onDraftChanged();

        this.readFields();
        this.draw();
        listenTo(this, this.listening.signal);
        if (this.settings.isEdit) this.startEdit();
        else this.startNewPost();
    }

    /** The list of names that is suggested after an @. */
    createMentionList() {
        return suggestNames({
            box: this.view.textarea,
            list: this.view.find('[role="listbox"]'),
            liveRegion: this.view.liveRegion,
            pickedPeople: this.draft.pickedPeople,
            owner: () => this.composer,
            onPicked: () => this.readFields(),
            warn: (/** @type {string} */ sentence) => this.view.say(sentence),
        });
    }

    startNewPost() {
        // New posts and the discussion's stance buttons are sent in the order in which they were pressed.
        this.waiting.shareOrderWithButtonsOf(this.view.stream);
        if (this.waiting.hasUnsentEdit) {
            this.view.say('Your edit of an earlier post may not have been saved. Press Edit on that post: your text is kept there.');
        }
    }

    startEdit() {
        // The focus waits until rows.js has put the row in place.
        queueMicrotask(() => this.view.focus());
        if (wasEverChanged(this.draft.current)) this.view.say('Your unsaved edit is restored. Press Save, or Cancel to discard it.');

        // An edit is not sent after a reload, since the post may have been edited elsewhere.
        if (!this.waiting.isEmpty) this.waiting.queue.clear();
    }

    /** @param {import('./circuit.js').Owner} composer */
    connect(composer) {
        this.composer = composer;
        this.stopSending = this.sender.connect();
        connection.onReconnect.add(this.saver.saveSoon);
        this.saver.saveSoon();
        this.mentionList.scheduleSuggestions();

        const hasUnsentDraft = wasEverChanged(this.draft.current) && this.waiting.isEmpty;
        if (!hasUnsentDraft) return;

        // She may have typed before the page was live, when others couldn't be told.
        if (!this.saver.isSaved) this.signalTyping();
        this.sender.emptyBoxIfPostedElsewhere();
    }

    stop() {
        this.composer = null;
        this.readFields();
        this.stopSending();
        this.waiting.stopSharingOrder();
        connection.onReconnect.delete(this.saver.saveSoon);
        this.listening.abort();
    }

    draw() {
        this.view.draw(this.draft.current, this.waiting, this.settings.maxPostLength);
    }

    readFieldsInNextFrame() {
        this.pendingFrame ||= requestAnimationFrame(() => this.readFields());
    }

    /** Takes what was typed or checked into the draft. Typing is read once a frame, so whatever uses the draft calls this first. */
    readFields() {
        cancelAnimationFrame(this.pendingFrame);
        this.pendingFrame = 0;
        const { text, stance } = this.view;
        if (text === this.draft.current.text && stance === this.draft.current.stance) return;

        this.setAsideIfTypedOver(text);

        // Typing clears the message, unless the text is still too long or its post is still waiting.
        const isWithinLimit = text.length <= this.settings.maxPostLength;
        if (isWithinLimit && !this.waiting.postInBox) this.view.say('');
        this.draft.change({ text, stance });
        this.mentionList.scheduleSuggestions();
        if (performance.now() - this.typingSignaledAt > signalTypingEveryMs) this.signalTyping();
    }

    onDraftChanged() {
        // Changing the draft of a waiting post stops that post from being sent. If it is on its way already, it is posted without the
        // change, and post-sender.js says so.
        const mustPressAgain = !!this.waiting.postInBox && !this.waiting.queue.isSending;
        if (mustPressAgain) this.view.say(`Press ${this.view.postButtonLabel} again to send it with your changes.`);
        this.draw();
        this.saver.saveSoon();
    }

    signalTyping() {
        this.typingSignaledAt = performance.now();
        call(this.composer, 'OnTyping').catch(() => { });
    }

    /** A file that is attached twice is listed once. @param {import('./post-draft.js').AttachedFile} file */
    attach(file) {
        this.readFields();
        const others = withoutFiles(this.draft.current.files, [file]);
        this.draft.change({ files: [...others, file] });
    }

    /** @param {string} hash */
    detach(hash) {
        this.readFields();
        const files = this.draft.current.files.filter(file => file.hash !== hash);
        this.draft.change({ files });
    }

    /** Makes the draft a reply to a post, or has it quote one. @param {import('./post-draft.js').Citation} citation */
    cite(citation) {
        this.readFields();

        // The citation is for the next post, so an unchanged post that waits in the box makes way.
        this.moveWaitingPostAboveBox();

        // A reply is still a reply after a quote is added.
        const replyTo = citation.replyTo ?? this.draft.current.citation?.replyTo;
        this.draft.change({ citation: { ...citation, replyTo } });
        this.view.focus();
    }

    removeCitation() {
        this.draft.change({ citation: null });
        this.view.focus();
    }

    preview() {
        this.readFields();
        const request = callWithDraft(this.composer, this.draft.current, 'Preview');
        request.catch(() => this.view.say('The preview needs a connection. Your text is kept.'));
    }

    /** Queues the draft. If it is queued already, it is sent again now. */
    post() {
        this.readFields();
        const draft = this.draft.current;
        if (this.waiting.isQueuedUnchanged(draft)) {
            this.waiting.queue.deliver();
            return;
        }

        const uploadProblem = this.view.isUploading ? 'A file is still being attached. When it is listed, press Post again.' : '';
        const problem = findProblem(draft, this.settings) || uploadProblem;
        this.view.say(problem);
        if (problem) return;

        this.draft.storeInBrowser();
        this.waiting.add(draft, this.view.audience, this.settings.isEdit);

        // On "posting" the page scrolls to its end, where a new post appears. Someone who replies stays where she is reading.
        if (!isReply(draft)) this.view.fire('posting');
        if (connection.isDown || this.waiting.queue.isBlocked) this.moveWaitingPostAboveBox();
    }

    /** Empties the box for the next post. A post that she has changed since her press stays, as it will be pressed again. */
    moveWaitingPostAboveBox() {
        const post = this.waiting.postInBox;
        if (!post || !this.view.hasListOfWaitingPosts) return;
        if (!this.waiting.isQueuedUnchanged(this.draft.current)) return;

        this.waiting.setState(post, 'setAside');
        this.draft.replaceWith(blankDraft(newKey()));
        this.view.setOpen(this.view.hasFocus);
        this.view.announce('Your post waits above the writing box.');
    }

    /**
     * If the writer replaces a waiting post's text with something new, the post is listed above the box, so that its text isn't lost
     * should the hub refuse it. A mere correction of the text leaves it in the box.
     * @param {string} newText
     */
    setAsideIfTypedOver(newText) {
        const post = this.waiting.postInBox;
        if (!post || !this.view.hasListOfWaitingPosts || isCorrectionOf(newText, post.draft.text)) return;

        this.waiting.setState(post, 'typedOver');

        // What is in the box becomes a post of its own, without the other post's key, files and warning.
        this.draft.setWarning(undefined);
        const files = withoutFiles(this.draft.current.files, post.draft.files);
        this.draft.change({ key: newKey(), files });
    }

    /** Takes a post from above the box back into it, below any text that is there. @param {string | null} key */
    takeBack(key) {
        const takenDraft = this.waiting.remove(key);
        if (!takenDraft) {
            this.view.say('It is being sent right now. Try again.');
            return;
        }

        this.readFields();
        this.moveWaitingPostAboveBox();
        this.draft.replaceWith(joinDrafts(this.draft.current, takenDraft));
        this.view.say('');
        this.view.focus();
        this.waiting.queue.deliver();
    }

    /** Sends a refused post from above the box again. */
    postAgain() {
        if (!this.waiting.queue.isBlocked) return;

        this.view.focus();
        this.waiting.sendRefusedAgain(this.view.audience);
    }

    /** Deletes the draft from this browser, because it was posted or its edit was canceled. */
    deleteDraft() {
        this.readFields();
        this.saver.skipCurrentRevision();
        this.draft.removeFromBrowser();
        this.waiting.dropPostInBox();
    }

    /** Empties the box after its draft was posted. @param {string} nextKey The key of the next draft. */
    empty(nextKey) {
        this.deleteDraft();
        this.draft.startBlank(nextKey);
        this.draw();
        this.view.say('');
        this.view.setOpen(false);
        this.view.announce(this.settings.isEdit ? 'Saved' : 'Posted');
    }
}
