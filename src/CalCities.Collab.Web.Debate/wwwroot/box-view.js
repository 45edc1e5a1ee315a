// The elements of a writing box (Composer.razor). This reads and writes them, and keeps no state.
import { showCitation, showFiles, showLength, showWaiting } from './composer-parts.js';
import { notify, setText } from './notes.js';

const clearAnnouncementAfterMs = 3000;

export class BoxView {
    /** @param {HTMLElement} root */
    constructor(root) {
        this.root = root;
        this.textarea = /** @type {HTMLTextAreaElement} */ (this.find('textarea'));
        this.postButton = this.find('[data-part="post"]');
        this.liveRegion = this.find('[data-part="heard"]');
    }

    /** @param {string} selector */
    find(selector) { return /** @type {HTMLElement} */ (this.root.querySelector(selector)); }

    /** The check box that marks a post as a question, or an edit with a new stance. Not every box has one. */
    get checkbox() { return /** @type {HTMLInputElement | null} */ (this.root.querySelector('[data-part="mark"]')); }

    get text() { return this.textarea.value; }

    /** The saved draft's text, which the hub rendered into the box. */
    get textAtPageLoad() { return this.textarea.defaultValue; }

    get stance() { return this.checkbox?.checked ? this.checkbox.value : 'None'; }

    /** "Post", "Save" or "Start the discussion". */
    get postButtonLabel() { return this.postButton.textContent; }

    /** The stream of the discussion around the box. */
    get stream() { return this.root.closest('[data-stream]')?.getAttribute('data-stream') ?? ''; }

    get hasFocus() { return document.activeElement === this.textarea; }

    get isUploading() { return !!this.find('[data-uploading]'); }

    /** Only the box below a discussion lists waiting posts above itself. An edit or a first post waits in its box. */
    get canListPostsAbove() { return !!this.root.closest('.dock'); }

    /**
     * The group and readers that the writer sees the post going to. A form's own fields for them are read first, because
     * data-audience changes only after a round trip to the server.
     */
    get audience() {
        const form = this.root.parentElement;
        const fields = [...form?.querySelectorAll('[data-audience-part]:is(select, :checked)') ?? []];
        if (!fields.length) return this.root.dataset.audience;
        return fields.map(field => /** @type {HTMLInputElement} */ (field).value).join(' ');
    }

    /** Text that was typed before the scripts loaded goes after the draft's text. @param {import('./post-draft.js').Draft} draft */
    showStartingDraft(draft) {
        const { textarea, checkbox } = this;
        const hasTyped = this.text !== this.textAtPageLoad;
        if (draft.text !== this.textAtPageLoad) textarea.value = hasTyped ? `${draft.text}\n${this.text}` : draft.text;

        // The caret moves to the end of the text, unless the writer is already typing.
        if (textarea.textLength && !this.hasFocus) textarea.selectionStart = textarea.textLength;
        if (checkbox?.value === draft.stance) checkbox.checked = true;
    }

    /** @param {string} text @param {string} stance */
    setFields(text, stance) {
        const { checkbox } = this;
        this.textarea.value = text;
        if (checkbox) checkbox.checked = checkbox.value === stance;
    }

    /**
     * Draws everything around the text.
     * @param {import('./post-draft.js').Draft} draft
     * @param {import('./waiting-posts.js').WaitingPosts} waiting
     * @param {number} maxLength
     */
    draw(draft, waiting, maxLength) {
        showWaiting(this.find('.waiting'), waiting.postsAboveBox);
        showFiles(this.find('.attached'), draft.files);
        showLength(this.find('[data-part="count"]'), this.textarea, draft.text.length, maxLength);
        showCitation(this.find('.cited'), draft.citation);

        if (waiting.isQueuedUnchanged(draft)) this.postButton.setAttribute('aria-busy', 'true');
        else this.postButton.removeAttribute('aria-busy');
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
        setText(this.liveRegion, words);
        setTimeout(() => setText(this.liveRegion, ''), clearAnnouncementAfterMs);
    }

    /** A box is one line high until it is opened. @param {boolean} isOpen */
    setOpen(isOpen) { this.root.toggleAttribute('data-open', isOpen); }

    /** Focuses the text, and scrolls the whole box into view. WebKit would show only the text, and leave its button below the screen. */
    focus() {
        this.textarea.focus({ preventScroll: true });
        this.setOpen(true);

        const { top, bottom } = this.root.getBoundingClientRect();
        const isSticky = getComputedStyle(this.root.parentElement ?? this.root).position === 'sticky';
        const isInView = top >= 0 && bottom <= innerHeight;

        // Scrolling to a sticky box that is already in view would move the page to its end.
        if (!isSticky || !isInView) this.root.scrollIntoView({ block: 'nearest' });
    }

    /** Tells the discussion around the box (posts.js). @param {'posting' | 'posted'} type @param {object} [detail] */
    fire(type, detail) {
        this.root.dispatchEvent(new CustomEvent(type, { bubbles: true, detail }));
    }
}
