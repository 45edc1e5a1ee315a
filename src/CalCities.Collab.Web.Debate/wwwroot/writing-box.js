// The writing box. It holds the draft, and works before the page is live. post-sender.js sends its posts.
// After a press of Post, the post is queued, and its text stays in the box until the hub answers. If it has to wait, as without a
// connection, it is "set aside": it is listed above the box, and the box is emptied for the next post.
import { call, connection } from './circuit.js';
import { showCitation, showFiles, showLength, showWaiting } from './composer-parts.js';
import { DraftSaver, handOver } from './draft-saver.js';
import { storageKeys, storedDraft } from './drafts.js';
import { suggestNames } from './mentions.js';
import { notify, setText } from './notes.js';
import { takeFiles } from './pasted-files.js';
import { lettersOf, newKey, PostSender } from './post-sender.js';

/** @typedef {import('./circuit.js').Owner} Owner */
/** @typedef {{ hash: string, name: string, about: string }} AttachedFile */

/**
 * The post that a draft quotes or replies to.
 * @typedef {object} Citation
 * @property {string} post Its id.
 * @property {number} revision How often that post had been edited when it was quoted.
 * @property {string} by Its author's name.
 * @property {string} [marked] The words that the writer selected in it, if any.
 * @property {string} [words] The words of it that the box shows.
 * @property {string} [replyTo] The id of the post that the draft replies to.
 */

/**
 * @typedef {object} Draft
 * @property {string} key The ids of the post and its command are made from this key.
 * @property {number} revision The time of the draft's last change, or 0 if it was never changed.
 * @property {string} text
 * @property {string} stance The box has one check box. In a new post it means "Question", and in an edit it is the writer's
 *   present stance, such as "For". This is that value if it is checked, and "None" otherwise.
 * @property {[string, string][]} known The name and id of each person who was picked for a mention.
 * @property {Citation | null} citation
 * @property {AttachedFile[]} files
 * @property {number} [replaces] For an edit, the revision of the post that the edit started from.
 * @property {string} [asked] The hub's warning about this draft. The next press of Post confirms the warning.
 */

const blankDraft = { text: '', stance: 'None', known: [], citation: null, files: [] };
const signalTypingEveryMs = 2000;
const repeatedKeyWithinMs = 700;
const closeNamesAfterMs = 200;
const clearAnnouncementAfterMs = 3000;

/** @param {number} number */
const withCommas = number => number.toLocaleString('en-US');

/** The older draft's text, unless the newer one is empty or contains it. @param {Draft} older @param {Draft} newer */
function overwrittenText(older, newer) {
    const isLost = newer.text !== '' && !newer.text.includes(older.text.trim());
    return isLost ? older.text : '';
}

export class WritingBox {
    /** Its Composer on the server. Null until the page is live. @type {Owner | null} */
    owner = null;

    listening = new AbortController();
    typingSignaledAt = -Infinity;

    /** The id of the animation frame in which the fields will be read, or 0 if none is requested. */
    pendingFrame = 0;

    /** The text and the time of the last Ctrl+Enter. */
    lastShortcut = { text: '', at: -Infinity };

    /** @param {HTMLElement} root @param {Draft} [prerenderedDraft] The draft of this box in the prerendered page. */
    constructor(root, prerenderedDraft) {
        // Composer.razor.cs writes the settings. `saved` is the hub's draft, except for its text, which is in the textarea.
        const { saved, ...settings } = JSON.parse(root.dataset.settings ?? '');
        /** @type {{ place: string, isEdit: boolean, maxPosted: number, maxSaved: number, maxFiles: number }} */
        this.settings = settings;
        this.root = root;
        this.textarea = /** @type {HTMLTextAreaElement} */ (this.find('textarea'));
        this.buttonLabel = this.find('[data-part="post"]').textContent;

        /** The verb for post-sender.js's messages, as in "Not posted yet". */
        this.doneWord = settings.isEdit ? 'saved' : 'posted';

        /** This browser's copy of the draft. */
        this.stored = storedDraft(`draft ${settings.place}`);
        this.sender = new PostSender(this);
        this.saver = new DraftSaver(this, saved.revision);

        // The box starts with the newer of the hub's draft and this browser's.
        const serverDraft = { ...saved, text: this.textarea.defaultValue };
        const localDraft = prerenderedDraft ?? this.stored.read();
        const isLocalNewer = !!localDraft && localDraft.revision >= serverDraft.revision;

        /** @type {Draft} */
        this.draft = isLocalNewer ? { ...serverDraft, ...localDraft } : serverDraft;

        /** This tab's text, if a newer draft from another tab or device has overwritten it. composer.js offers it back. */
        this.displacedText = localDraft && !isLocalNewer ? overwrittenText(localDraft, serverDraft) : '';

        this.mentions = new Map([...saved.known, ...this.draft.known]);
        this.showFirstDraft();

        /** The list of names that is suggested after an @. */
        this.names = suggestNames({
            box: this.textarea,
            list: this.find('[role="listbox"]'),
            liveRegion: this.find('[data-part="heard"]'),
            known: this.mentions,
            owner: () => this.owner,
            onPicked: () => this.readFields(),
            warn: (/** @type {string} */ sentence) => this.say(sentence),
        });
        this.readFields();
        this.draw();
        this.listen();

        if (settings.isEdit) this.startEditing();
        if (this.hasUnsentEdit()) {
            this.say('Your edit of an earlier post may not have been saved. Press Edit on that post: your text is kept there.');
        }
    }

    /** The check box that marks a post as a question, or an edit with a new stance. */
    get mark() { return /** @type {HTMLInputElement | null} */ (this.root.querySelector('[data-part="mark"]')); }

    /** True for the box below a discussion's posts. */
    get isInDock() { return !!this.root.closest('.dock'); }

    /** @param {string} selector */
    find(selector) { return /** @type {HTMLElement} */ (this.root.querySelector(selector)); }

    /** True if an edit in this discussion is still queued. */
    hasUnsentEdit() {
        // An edit's queue is stored under the same storage key as this box's queue, followed by a slash and the post's id.
        const editQueuePrefix = `${this.sender.queue.key}/`;
        return storageKeys(editQueuePrefix).length > 0;
    }

    /** Fills the fields with the starting draft. Text that was typed before this script loaded goes after the draft's text. */
    showFirstDraft() {
        const { textarea, draft } = this;
        const serverText = textarea.defaultValue;
        const hasTyped = textarea.value !== serverText;
        if (draft.text !== serverText) textarea.value = hasTyped ? `${draft.text}\n${textarea.value}` : draft.text;

        // The caret moves to the end of the text, unless the writer is already typing.
        const hasFocus = document.activeElement === textarea;
        if (textarea.textLength && !hasFocus) textarea.selectionStart = textarea.textLength;
        if (this.mark?.value === draft.stance) this.mark.checked = true;
    }

    startEditing() {
        // The focus waits until rows.js has put the row in place.
        queueMicrotask(() => this.focus());
        if (this.draft.revision) this.say('Your unsaved edit is restored. Press Save, or Cancel to discard it.');

        // An edit is not sent after a reload, since the post may have been edited elsewhere.
        if (this.sender.hasWaitingPosts) this.sender.queue.store([]);
    }

    /**
     * Adds a listener that stop() removes.
     * @param {EventTarget} target
     * @param {string} types Event names, separated by spaces.
     * @param {(event: any) => void} listener
     */
    on = (target, types, listener, capture = false) => {
        for (const type of types.split(' ')) target.addEventListener(type, listener, { signal: this.listening.signal, capture });
    };

    listen() {
        const { root, textarea, on } = this;

        // A browser may report each line of a paste, so the fields are read once a frame, and when the page is hidden or closed.
        on(textarea, 'input', () => {
            this.pendingFrame ||= requestAnimationFrame(() => this.readFields());
        });
        on(root, 'change', () => this.readFields());
        on(document, 'visibilitychange', () => this.readFields());
        on(window, 'pagehide', () => {
            this.readFields();
            this.saver.save();
        });

        // press-queue.js fires 'presses' when a queue changes, and rows.js fires 'rowschanged' when it has arranged the posts.
        on(window, 'presses', () => this.draw());
        on(document, 'rowschanged', () => this.onRowsChanged());
        on(textarea, 'blur', () => setTimeout(this.names.close, closeNamesAfterMs));
        on(textarea, 'beforeinput', event => this.refuseTooMuchText(event));
        on(textarea, 'keydown', event => this.onKey(event));
        takeFiles(root, { isConnected: () => !!this.owner && !connection.isDown, say: words => this.say(words), on });

        // pause.js fires 'beforeresume' as a paused page wakes up. The old Composer ended with the old circuit.
        on(window, 'beforeresume', () => {
            this.owner = null;
        });

        // The box is one line until it is used. Safari gives buttons no focus, so :focus-within can't do this.
        on(textarea, 'focusin input click', () => this.setOpen(true));
        on(window, 'click', event => this.closeUnlessInside(event.target), /* capture */ true);
        if (document.activeElement === textarea) this.setOpen(true);
    }

    /** @param {boolean} isOpen */
    setOpen(isOpen) { this.root.toggleAttribute('data-open', isOpen); }

    /** @param {Element} clicked */
    closeUnlessInside(clicked) {
        if (!clicked.closest('.dock, .composer')) this.setOpen(false);
    }

    onRowsChanged() {
        this.draw();
        const isDraftAmongPosts = !!document.getElementById(`post-${this.draft.key}`);
        if (isDraftAmongPosts) this.clearIfPostedElsewhere();
    }

    /** @param {InputEvent} event */
    refuseTooMuchText(event) {
        const { maxPosted, maxSaved } = this.settings;
        const { textLength, selectionStart, selectionEnd } = this.textarea;
        const addedLength = event.data?.length ?? event.dataTransfer?.getData('text/plain').length ?? 0;
        const newLength = textLength - (selectionEnd - selectionStart) + addedLength;
        if (newLength <= maxSaved) return;

        event.preventDefault();
        const advice = `A post holds ${withCommas(maxPosted)}: paste less, or link to it.`;
        this.say(`That would be more than ${withCommas(maxSaved)} characters. ${advice}`);
    }

    /** @param {KeyboardEvent} event */
    onKey(event) {
        if (this.names.isOpen()) {
            this.names.press(event);
            return;
        }

        const isShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
        if (!isShortcut) return;
        event.preventDefault();

        // A held or repeated key must not confirm a warning that the first press brings up.
        const text = this.textarea.value;
        const isRepeat = text === this.lastShortcut.text && event.timeStamp - this.lastShortcut.at < repeatedKeyWithinMs;
        if (event.repeat || isRepeat) return;

        this.lastShortcut = { text, at: event.timeStamp };
        this.post();
    }

    /** Brings the draft up to date with the text and the check box. */
    readFields() {
        cancelAnimationFrame(this.pendingFrame);
        this.pendingFrame = 0;
        const text = this.textarea.value;
        const stance = this.mark?.checked ? this.mark.value : 'None';
        if (text === this.draft.text && stance === this.draft.stance) return;

        this.sender.setAsideIfReplaced(text);

        // Typing clears the message, unless the text is still too long or its post is still waiting.
        const isWithinLimit = text.length <= this.settings.maxPosted;
        if (isWithinLimit && !this.sender.postInBox) this.say('');
        this.change({ text, stance });
        this.names.askLater();
        if (performance.now() - this.typingSignaledAt > signalTypingEveryMs) this.signalWriting();
    }

    signalWriting() {
        this.typingSignaledAt = performance.now();
        call(this.owner, 'OnTyping').catch(() => { });
    }

    /** Makes a new revision of the draft, and stores it. @param {Partial<Draft>} changes */
    change(changes) {
        this.draft = { ...this.draft, ...changes };
        this.storeNewRevision();
    }

    storeNewRevision() {
        const revision = Math.max(Date.now(), this.draft.revision + 1);
        this.draft = { ...this.draft, known: [...this.mentions], revision };
        this.stored.write(this.draft);

        const isEarlierTextWaiting = !!this.sender.postInBox && !this.sender.queue.isSending;
        if (isEarlierTextWaiting) this.say(`Press ${this.buttonLabel} again to send it with your changes.`);
        this.draw();
        this.saver.saveSoon();
    }

    draw() {
        showWaiting(this.find('.waiting'), this.sender.postsSetAside);
        showFiles(this.find('.attached'), this.draft.files);
        showLength(this.find('[data-part="count"]'), this.textarea, this.draft.text.length, this.settings.maxPosted);
        showCitation(this.find('.cited'), this.draft.citation);

        const button = this.find('[data-part="post"]');
        if (this.sender.isDraftQueued) button.setAttribute('aria-busy', 'true');
        else button.removeAttribute('aria-busy');
    }

    /** Shows a message below the box, or above the page if the box is gone. '' clears the message. @param {string} sentence */
    say(sentence) {
        if (sentence && !this.root.isConnected) notify(sentence);
        const message = this.find('[data-part="say"]');
        setText(message, sentence);
        message.hidden = !sentence;

        // The form above this box may have grown, and pushed the message out of sight.
        if (sentence && this.root.closest('.new-thread')) message.scrollIntoView({ block: 'nearest' });
    }

    /** Announces words to a screen reader, without showing them. @param {string} words */
    announce(words) {
        const status = this.find('[data-part="heard"]');
        setText(status, words);
        setTimeout(() => setText(status, ''), clearAnnouncementAfterMs);
    }

    /** Scrolls the whole box into view. WebKit would show only the text, and leave its button below the screen. */
    focus() {
        this.textarea.focus({ preventScroll: true });
        this.setOpen(true);

        const { top, bottom } = this.root.getBoundingClientRect();
        const isSticky = getComputedStyle(this.root.parentElement ?? this.root).position === 'sticky';
        const isInView = top >= 0 && bottom <= innerHeight;
        if (!isSticky || !isInView) this.root.scrollIntoView({ block: 'nearest' });
    }

    /**
     * Sets or removes the post that the draft replies to or quotes. A reply is still a reply after a quote is added.
     * @param {Citation | null} citation
     */
    cite(citation) {
        // The citation is for her next post, so a post that still waits in the box makes way.
        if (citation) this.sender.setAsideIfWaiting();
        const replyTo = this.draft.citation?.replyTo;
        this.change({ citation: citation ? { replyTo, ...citation } : null });
        this.focus();
    }

    preview() {
        this.readFields();
        handOver(this.owner, this.draft, 'Preview').catch(() => this.say('The preview needs a connection. Your text is kept.'));
    }

    post() {
        this.readFields();
        if (this.sender.isDraftQueued) {
            this.sender.queue.deliver();
            return;
        }

        const problem = this.findProblem();
        this.say(problem);
        if (problem) return;

        this.stored.write(this.draft);
        this.sender.enqueue();
    }

    /** Why the draft can't be posted, or "". */
    findProblem() {
        const { text, files } = this.draft;
        const { maxPosted, maxFiles } = this.settings;
        if (!text.trim()) return 'This post is empty. Write a few words.';
        if (text.length > maxPosted) return `A post holds ${withCommas(maxPosted)} characters. Shorten it, or send it as two.`;
        if (files.length > maxFiles) return `A post can have up to ${maxFiles} files. Remove the others.`;
        if (this.find('[data-uploading]')) return 'A file is still being attached. When it is listed, press Post again.';
        return '';
    }

    /**
     * The group and readers that the writer sees the post going to. A form's own fields for them are read first, because
     * data-audience changes only after a round trip to the server.
     */
    audience() {
        const form = this.root.parentElement;
        const fields = [...form?.querySelectorAll('[data-audience-part]:is(select, :checked)') ?? []];
        if (!fields.length) return this.root.dataset.audience;
        return fields.map(field => /** @type {HTMLInputElement} */ (field).value).join(' ');
    }

    /** Puts another draft into the fields, without storing it. @param {Omit<Draft, 'revision'>} draft */
    loadDraft(draft) {
        this.draft = { ...draft, revision: this.draft.revision };
        this.mentions.clear();
        for (const [name, id] of draft.known) this.mentions.set(name, id);
        this.textarea.value = draft.text;
        if (this.mark) this.mark.checked = this.mark.value === draft.stance;
    }

    /** Puts another draft into the fields, and stores it. @param {Omit<Draft, 'revision'>} draft */
    loadAndStoreDraft(draft) {
        this.loadDraft(draft);
        this.storeNewRevision();
    }

    /** Empties the box after its post was set aside. */
    startNextPost() {
        this.loadAndStoreDraft({ ...blankDraft, key: newKey() });
        this.setOpen(document.activeElement === this.textarea);
        this.announce('Your post waits above the writing box.');
    }

    /** Puts a post that waited back into the box, below any text that is there. @param {Draft} draft */
    appendDraft(draft) {
        this.readFields();
        this.sender.setAsideIfWaiting();

        const current = this.draft;
        const text = current.text.trim() ? `${current.text}\n\n${draft.text}` : draft.text;
        const newFiles = (draft.files ?? []).filter(file => !current.files.some(other => other.hash === file.hash));
        const files = [...current.files, ...newFiles];
        const known = [...current.known, ...draft.known];
        this.loadAndStoreDraft({ ...draft, text, files, known, citation: draft.citation ?? current.citation });
        this.say('');
    }

    /** Empties the box after its draft was posted. @param {string} nextKey */
    clear(nextKey, { isElsewhere = false } = {}) {
        const detail = { post: this.draft.key, isReply: !!this.draft.citation?.replyTo };
        this.forget();
        this.loadDraft({ ...blankDraft, key: nextKey });
        this.draw();
        this.say('');
        this.setOpen(false);
        if (!this.settings.isEdit && !isElsewhere) this.root.dispatchEvent(new CustomEvent('posted', { bubbles: true, detail }));
        this.announce(this.settings.isEdit ? 'Saved' : 'Posted');
    }

    /** Empties the box if another tab or device has posted this draft. If text was added here, the box keeps it as a new draft. */
    async clearIfPostedElsewhere() {
        if (this.sender.postInBox) return;

        const { key } = this.draft;
        const postedText = await call(this.owner, 'TextPostedUnder', key).catch(() => null);
        if (!postedText || key !== this.draft.key || this.sender.postInBox) return;

        // lettersOf drops white space and control characters, which the hub tidies in a post.
        const { value, defaultValue } = this.textarea;
        const isUntouched = value === defaultValue;
        const isAlreadyInPost = lettersOf(postedText)?.startsWith(lettersOf(value) ?? '');
        if (isUntouched || isAlreadyInPost) this.clear(newKey(), { isElsewhere: true });
        else this.change({ key: newKey() });
    }

    /** Removes the file with this hash from the draft, and adds the given files. @param {string} hash @param {AttachedFile[]} added */
    replaceFile(hash, ...added) {
        this.readFields();
        const others = this.draft.files.filter(file => file.hash !== hash);
        this.change({ files: [...others, ...added] });
    }

    /** Removes the draft from this browser, and stops saving it. */
    forget() {
        this.readFields();
        this.saver.savedRevision = this.draft.revision;
        this.stored.remove();
        this.sender.dropPostInBox();
    }

    /** @param {Owner} owner */
    connect(owner) {
        this.owner = owner;
        this.sender.connect();
        connection.onReconnect.add(this.saver.saveSoon);
        this.saver.saveSoon();
        this.names.askLater();

        // A draft's revision is 0 until its first change.
        if (!this.draft.revision || this.sender.hasWaitingPosts) return;

        if (!this.saver.isSaved) this.signalWriting();
        this.clearIfPostedElsewhere();
    }

    stop() {
        this.owner = null;
        this.readFields();
        this.sender.stop();
        connection.onReconnect.delete(this.saver.saveSoon);
        this.listening.abort();
    }
}
