// The writing box: what happens when the writer types, attaches, replies or presses Post. It works before the page is live.
//   box-draft.js       holds the draft
//   box-view.js        reads and writes the box's elements
//   box-events.js      calls this class for typing, keys and clicks
//   draft-saver.js     saves the draft on the hub
//   waiting-posts.js   keeps the posts that wait for the hub, either in the box or listed above it
//   posts-above-box.js moves a waiting post to that list, and back
//   post-sender.js     sends the waiting posts
//   post-answers.js    shows the hub's answers in the box
import { BoxDraft } from './box-draft.js';
import { listenTo } from './box-events.js';
import { BoxView } from './box-view.js';
import { call, connection } from './circuit.js';
import { DraftSaver, callWithDraft } from './draft-saver.js';
import { suggestNames } from './mentions.js';
import { emptyBoxIfPostedElsewhere } from './post-answers.js';
import { findProblem, isReply, wasEverChanged, withoutFiles } from './post-draft.js';
import { startSending } from './post-sender.js';
import { movePostAboveBoxIfTypedOver, tryMovingPostAboveBox } from './posts-above-box.js';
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

    /** The files that were attached in this tab, which another tab with the same draft may not have. @type {Set<string>} */
    hashesAttachedHere = new Set();

    /** The id of the animation frame in which the fields will be read, or 0 if none is requested. */
    pendingFrame = 0;

    /** @param {HTMLElement} root @param {Draft} [prerenderedDraft] The draft of this box in the prerendered page. */
    constructor(root, prerenderedDraft) {
        /** @type {BoxSettings} */
        this.settings = JSON.parse(root.dataset.settings ?? '');
        this.view = new BoxView(root);
        this.draft = new BoxDraft(this.view, this.settings, prerenderedDraft);
        this.waiting = new WaitingPosts(this.settings.place, this.draft.current);
        this.saver = new DraftSaver(this, this.settings.saved.revision);
        this.mentionList = this.createMentionList();
        this.draft.onChange = () => this.onDraftChanged();

        this.syncDraftWithFields();
        this.draw();
        listenTo(this, this.listening.signal);
        if (this.settings.isEdit) this.startEdit();
        else this.startNewPost();
    }

    /** The verb for messages, as in "Not posted yet". */
    get postedOrSaved() { return this.settings.isEdit ? 'saved' : 'posted'; }

    /** The list of names that is suggested after an @. */
    createMentionList() {
        return suggestNames({
            box: this.view.textarea,
            list: this.view.find('[role="listbox"]'),
            liveRegion: this.view.liveRegion,
            pickedPeople: this.draft.pickedPeople,
            owner: () => this.composer,
            onPicked: () => this.syncDraftWithFields(),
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
        if (!this.waiting.hasNoPosts) this.waiting.queue.clear();
    }

    /** @param {import('./circuit.js').Owner} composer */
    connect(composer) {
        this.composer = composer;
        this.stopSending = startSending(this);
        connection.onReconnect.add(this.saver.saveSoon);
        this.saver.saveSoon();
        this.mentionList.scheduleSuggestions();

        const isStillWriting = wasEverChanged(this.draft.current) && this.waiting.hasNoPosts;
        if (!isStillWriting) return;

        // She may have typed before the page was live, when others couldn't be told.
        if (!this.saver.isSaved) this.signalTyping();
        emptyBoxIfPostedElsewhere(this);
    }

    stop() {
        this.composer = null;
        this.syncDraftWithFields();
        this.stopSending();
        this.waiting.stopSharingOrder();
        connection.onReconnect.delete(this.saver.saveSoon);
        this.listening.abort();
    }

    draw() {
        this.view.draw(this.draft.current, this.waiting, this.settings.maxPostLength);
    }

    syncDraftInNextFrame() {
        this.pendingFrame ||= requestAnimationFrame(() => this.syncDraftWithFields());
    }

    /** Takes what was typed or checked into the draft. Typing is read once a frame, so whatever uses the draft calls this first. */
    syncDraftWithFields() {
        cancelAnimationFrame(this.pendingFrame);
        this.pendingFrame = 0;
        const { text, stance } = this.view;
        if (text === this.draft.current.text && stance === this.draft.current.stance) return;

        movePostAboveBoxIfTypedOver(this, text);

        // Typing clears the message, unless the text is still too long or its post is still waiting.
        const isWithinLimit = text.length <= this.settings.maxPostLength;
        if (isWithinLimit && !this.waiting.postInBox) this.view.say('');
        this.draft.change({ text, stance });
        this.mentionList.scheduleSuggestions();
        if (performance.now() - this.typingSignaledAt > signalTypingEveryMs) this.signalTyping();
    }

    onDraftChanged() {
        // post-sender.js skips a waiting post whose draft has changed since the press, so the writer is told to press again.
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
        this.syncDraftWithFields();
        this.hashesAttachedHere.add(file.hash);
        const others = withoutFiles(this.draft.current.files, [file]);
        this.draft.change({ files: [...others, file] });
    }

    /** @param {string} hash */
    detach(hash) {
        this.syncDraftWithFields();
        const files = this.draft.current.files.filter(file => file.hash !== hash);
        this.draft.change({ files });
    }

    /** Makes the draft a reply to a post, or has it quote one. @param {import('./post-draft.js').Citation} citation */
    cite(citation) {
        this.syncDraftWithFields();

        // The citation is for the next post, so an unchanged post that waits in the box makes way.
        tryMovingPostAboveBox(this);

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
        this.syncDraftWithFields();
        const request = callWithDraft(this.composer, this.draft.current, 'Preview');
        request.catch(() => this.view.say('The preview needs a connection. Your text is kept.'));
    }

    /** Queues the draft. If it is queued already, it is sent again now. */
    post() {
        this.syncDraftWithFields();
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

        // The audience is who the page says will read the post. The hub refuses the post if that has changed by the time it arrives.
        this.waiting.add(draft, this.view.audience, this.settings.isEdit);

        // On "posting" the page scrolls to its end, where a new post appears. Someone who replies stays where she is reading.
        if (!isReply(draft)) this.view.fire('posting');
        if (connection.isDown || this.waiting.hasRefusedPost) tryMovingPostAboveBox(this);
    }

    /** Deletes the draft from this browser, because it was posted or its edit was canceled. */
    deleteDraft() {
        this.syncDraftWithFields();
        this.saver.skipCurrentRevision();
        this.draft.removeFromBrowser();
        this.waiting.dropPostInBox();
    }

    /** Empties the box after its draft was posted. @param {string} nextKey The id that the next draft's post will have. */
    empty(nextKey) {
        this.deleteDraft();
        this.draft.startBlank(nextKey);
        this.draw();
        this.view.say('');
        this.view.setOpen(false);
        this.view.announce(this.settings.isEdit ? 'Saved' : 'Posted');
    }
}
