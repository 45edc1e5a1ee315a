// The writing box. It owns the draft, and works before the page is live. Its parts are:
//   box-view.js        reads and writes its elements
//   box-events.js      calls it for typing, keys and clicks
//   draft-saver.js     saves the draft on the hub
//   waiting-posts.js   keeps the posts that wait for the hub, which are either "in the box" or "set aside" above it
//   post-sender.js     sends those posts
//
// After a press of Post, the text stays in the box until the hub answers. If the writer changes it meanwhile, the press is stale:
// post-sender.js no longer sends it, and she has to press again.
import { listenTo } from './box-events.js';
import { BoxView } from './box-view.js';
import { call, connection } from './circuit.js';
import { DraftSaver, callWithDraft } from './draft-saver.js';
import { storedDraft } from './drafts.js';
import { suggestNames } from './mentions.js';
import * as drafts from './post-draft.js';
import { PostSender } from './post-sender.js';
import { WaitingPosts } from './waiting-posts.js';

/** @typedef {import('./post-draft.js').Draft} Draft */

const signalTypingEveryMs = 2000;

export class WritingBox {
    /** Its component on the server. Null until the page is live. @type {import('./circuit.js').Owner | null} */
    composer = null;

    listening = new AbortController();
    stopSending = () => { };
    typingSignaledAt = -Infinity;

    /** The id of the animation frame in which the draft will be updated, or 0 if none is requested. */
    pendingFrame = 0;

    /** @param {HTMLElement} root @param {Draft} [prerenderedDraft] The draft of this box in the prerendered page. */
    constructor(root, prerenderedDraft) {
        // Composer.razor.cs writes the settings. `saved` is the hub's draft, except for its text, which is in the textarea.
        const { saved, ...settings } = JSON.parse(root.dataset.settings ?? '');
        /** @type {{ place: string, isEdit: boolean, maxPosted: number, maxSaved: number, maxFiles: number }} */
        this.settings = settings;
        this.view = new BoxView(root);
        this.localCopy = storedDraft(`draft ${settings.place}`);
        this.waiting = new WaitingPosts(settings.place);
        this.sender = new PostSender(this);
        this.saver = new DraftSaver(this, saved.revision);

        // New posts and the discussion's stance buttons are sent in the order in which they were pressed.
        const stream = root.closest('[data-stream]')?.getAttribute('data-stream') ?? '';
        if (!settings.isEdit) this.waiting.pairWith(stream);

        const serverDraft = { ...saved, text: this.view.serverText };
        const { draft, lostText } = drafts.chooseStartingDraft(serverDraft, prerenderedDraft ?? this.localCopy.read());
        this.draft = draft;

        /** This tab's text, if a newer draft from elsewhere has overwritten it. composer.js offers it back. */
        this.lostText = lostText;

        /** The ids of the people who were picked for a mention, by name. @type {Map<string, string>} */
        this.pickedPeople = new Map([...saved.known, ...draft.known]);

        this.view.showStartingDraft(draft);
        this.mentionList = this.createMentionList();
        this.syncDraftFromFields();
        this.draw();
        listenTo(this, this.listening.signal);

        if (settings.isEdit) this.startEditing();
        if (this.waiting.hasUnsentEdit) {
            this.view.say('Your edit of an earlier post may not have been saved. Press Edit on that post: your text is kept there.');
        }
    }

    /** The list of names that is suggested after an @. */
    createMentionList() {
        return suggestNames({
            box: this.view.textarea,
            list: this.view.find('[role="listbox"]'),
            liveRegion: this.view.liveRegion,
            known: this.pickedPeople,
            owner: () => this.composer,
            onPicked: () => this.syncDraftFromFields(),
            warn: (/** @type {string} */ sentence) => this.view.say(sentence),
        });
    }

    startEditing() {
        // The focus waits until rows.js has put the row in place.
        queueMicrotask(() => this.view.focus());
        if (drafts.wasEverChanged(this.draft)) this.view.say('Your unsaved edit is restored. Press Save, or Cancel to discard it.');

        // An edit is not sent after a reload, since the post may have been edited elsewhere.
        if (!this.waiting.isEmpty) this.waiting.dropAll();
    }

    /** @param {import('./circuit.js').Owner} composer */
    connect(composer) {
        this.composer = composer;
        this.stopSending = this.sender.connect();
        connection.onReconnect.add(this.saver.saveSoon);
        this.saver.saveSoon();
        this.mentionList.scheduleSuggestions();

        const hasUnsentDraft = drafts.wasEverChanged(this.draft) && this.waiting.isEmpty;
        if (!hasUnsentDraft) return;

        // She may have typed before the page was live, when others couldn't be told.
        if (!this.saver.isSaved) this.signalTyping();
        this.clearIfPostedElsewhere();
    }

    stop() {
        this.composer = null;
        this.syncDraftFromFields();
        this.stopSending();
        this.waiting.unpair();
        connection.onReconnect.delete(this.saver.saveSoon);
        this.listening.abort();
    }

    draw() {
        this.view.draw(this.draft, this.waiting, this.settings.maxPosted);
    }

    syncInNextFrame() {
        this.pendingFrame ||= requestAnimationFrame(() => this.syncDraftFromFields());
    }

    /** Takes what was typed or checked into the draft, stores it, and tells others that the writer is typing. */
    syncDraftFromFields() {
        cancelAnimationFrame(this.pendingFrame);
        this.pendingFrame = 0;
        const { text, stance } = this.view;
        if (text === this.draft.text && stance === this.draft.stance) return;

        this.setAsideIfReplaced(text);

        // Typing clears the message, unless the text is still too long or its post is still waiting.
        const isWithinLimit = text.length <= this.settings.maxPosted;
        if (isWithinLimit && !this.waiting.postInBox) this.view.say('');
        this.reviseDraft({ text, stance });
        this.mentionList.scheduleSuggestions();
        if (performance.now() - this.typingSignaledAt > signalTypingEveryMs) this.signalTyping();
    }

    signalTyping() {
        this.typingSignaledAt = performance.now();
        call(this.composer, 'OnTyping').catch(() => { });
    }

    /** Makes a new revision of the draft, and stores it. @param {Partial<Draft>} changes */
    reviseDraft(changes) {
        this.draft = { ...this.draft, ...changes, known: [...this.pickedPeople], revision: drafts.nextRevision(this.draft) };
        this.localCopy.write(this.draft);

        // This change makes a waiting press stale. If it is being sent right now, post-sender.js says so when the hub answers.
        const isPostNowStale = !!this.waiting.postInBox && !this.waiting.queue.isSending;
        if (isPostNowStale) this.view.say(`Press ${this.sender.buttonLabel} again to send it with your changes.`);
        this.draw();
        this.saver.saveSoon();
    }

    /** Puts another draft into the box, without storing it. @param {import('./post-draft.js').DraftContent} content */
    loadDraft(content) {
        this.draft = { ...content, revision: this.draft.revision };
        this.pickedPeople.clear();
        for (const [name, id] of content.known) this.pickedPeople.set(name, id);
        this.view.setFields(content.text, content.stance);
    }

    /** Puts another draft into the box, and stores it. @param {import('./post-draft.js').DraftContent} content */
    replaceDraft(content) {
        this.loadDraft(content);
        this.reviseDraft({ text: content.text });
    }

    /** Removes the draft from this browser, and stops saving it. */
    discardDraft() {
        this.syncDraftFromFields();
        this.saver.skipCurrentRevision();
        this.localCopy.remove();
        this.waiting.dropPostInBox();
    }

    /** Removes the file with this hash, and adds the given ones. @param {string} hash @param {Draft['files']} added */
    replaceFile(hash, ...added) {
        this.syncDraftFromFields();
        const others = this.draft.files.filter(file => file.hash !== hash);
        this.reviseDraft({ files: [...others, ...added] });
    }

    /**
     * Sets or removes the post that the draft replies to or quotes. A reply is still a reply after a quote is added.
     * @param {import('./post-draft.js').Citation | null} citation
     */
    cite(citation) {
        // The citation is for the next post, so a post that still waits in the box makes way.
        if (citation) this.setAsideIfWaiting();
        const earlierReplyTo = this.draft.citation?.replyTo;
        this.reviseDraft({ citation: citation ? { replyTo: earlierReplyTo, ...citation } : null });
        this.view.focus();
    }

    preview() {
        this.syncDraftFromFields();
        const request = callWithDraft(this.composer, this.draft, 'Preview');
        request.catch(() => this.view.say('The preview needs a connection. Your text is kept.'));
    }

    /** Queues the draft. If it is queued already, it is sent again now. */
    post() {
        this.syncDraftFromFields();
        if (this.waiting.isQueuedUnchanged(this.draft)) {
            this.waiting.queue.deliver();
            return;
        }

        const uploadProblem = this.view.isUploading ? 'A file is still being attached. When it is listed, press Post again.' : '';
        const problem = drafts.findProblem(this.draft, this.settings) || uploadProblem;
        this.view.say(problem);
        if (problem) return;

        this.localCopy.write(this.draft);
        this.waiting.add(this.draft, this.view.audience, this.settings.isEdit);

        // On "posting" the page scrolls to its end, where a new post appears. Someone who replies stays where she is reading.
        const isReply = !!this.draft.citation?.replyTo;
        if (!isReply) this.view.fire('posting');
        if (connection.isDown || this.waiting.isBlocked) this.setAsideIfWaiting();
    }

    /** If the draft is queued, moves it above the box and empties the box. Only the box below a discussion can do that. */
    setAsideIfWaiting() {
        const post = this.waiting.postInBox;
        if (!post || !this.waiting.isQueuedUnchanged(this.draft) || !this.view.isInDock) return;

        this.waiting.setAside(post, this.draft);
        this.replaceDraft(drafts.blankDraft(drafts.newKey()));
        this.view.setOpen(this.view.hasFocus);
        this.view.announce('Your post waits above the writing box.');
    }

    /**
     * If the writer replaces a waiting post's text with something new, the waiting post is set aside, so that its text isn't lost
     * should the hub refuse it. A mere correction of the text leaves it in the box.
     * @param {string} newText
     */
    setAsideIfReplaced(newText) {
        const post = this.waiting.postInBox;
        if (!post?.pressed || !this.view.isInDock) return;

        const draftAtPress = post.pressed;
        if (drafts.isCorrectionOf(newText, draftAtPress.text)) return;

        this.draft = drafts.nextDraftAfter(draftAtPress, this.draft);
        this.waiting.setAsideReplaced(post, draftAtPress);
    }

    /** Takes a post that was set aside back into the box, below any text that is there. @param {string | null} key */
    takeBack(key) {
        const takenDraft = this.waiting.remove(key);
        if (!takenDraft) {
            this.view.say('It is being sent right now. Try again.');
            return;
        }

        this.syncDraftFromFields();
        this.setAsideIfWaiting();
        this.replaceDraft(drafts.joinDrafts(this.draft, takenDraft));
        this.view.say('');
        this.view.focus();
        this.waiting.queue.deliver();
    }

    /** Sends the refused post that blocks the queue again. */
    postAgain() {
        if (!this.waiting.isBlocked) return;

        this.waiting.unblock(this.view.audience);
        this.view.focus();
        this.waiting.queue.deliver();
    }

    /** Empties the box after the hub has recorded its post. @param {string} nextKey */
    clearAfterPost(nextKey) {
        const posted = { post: this.draft.key, isReply: !!this.draft.citation?.replyTo };
        this.clear(nextKey);
        if (!this.settings.isEdit) this.view.fire('posted', posted);
    }

    /** Empties the box if another tab or device has posted this draft. If text was added here, the box keeps it as a new draft. */
    async clearIfPostedElsewhere() {
        if (this.waiting.postInBox) return;

        const { key } = this.draft;
        const postedText = await call(this.composer, 'TextPostedUnder', key).catch(() => null);
        if (!postedText) return;

        // During the call, the writer may have started another draft or pressed Post.
        if (key !== this.draft.key || this.waiting.postInBox) return;

        const { text, serverText } = this.view;
        const wasChangedHere = text !== serverText;
        const isAllPosted = drafts.postBeginsWith(postedText, text);
        if (wasChangedHere && !isAllPosted) this.reviseDraft({ key: drafts.newKey() });
        else this.clear(drafts.newKey());
    }

    /** @param {string} nextKey */
    clear(nextKey) {
        this.discardDraft();
        this.loadDraft(drafts.blankDraft(nextKey));
        this.draw();
        this.view.say('');
        this.view.setOpen(false);
        this.view.announce(this.settings.isEdit ? 'Saved' : 'Posted');
    }
}
