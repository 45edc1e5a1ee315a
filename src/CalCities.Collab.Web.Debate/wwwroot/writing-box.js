// The writing box. It holds the draft, and works before the page is live: Post goes into the queue of presses.
import { after, call, line } from './circuit.js';
import { showCitation, showFiles, showWaiting } from './composer-parts.js';
import { draftKeys, storedDraft } from './drafts.js';
import { suggestNames } from './mentions.js';
import { takeFiles } from './pasted-files.js';
import { newId, queueAt } from './press-queue.js';
import { notify, setText } from './presses.js';

/** @typedef {import('./circuit.js').Owner} Owner */
/** @typedef {{ post: string, revision: number, marked?: string, replyTo?: string, by: string, words?: string }} Citation */
/** @typedef {{ hash: string, name: string, about: string }} AttachedFile */

/**
 * @typedef {object} Draft
 * @property {string} key The ids of the post and its command are made from it.
 * @property {number} revision The time of its last change. A citation's revision counts its post's edits instead.
 * @property {string} text
 * @property {string} stance What its check box marks it with, or "None".
 * @property {[string, string][]} known The names and ids of those who were picked for a mention.
 * @property {Citation | null} citation
 * @property {AttachedFile[]} files
 * @property {number} [replaces] For an edit, which of the post's texts it was begun from.
 * @property {string} [asked] The hub's question about it, which the next press of Post answers.
 */

// A circuit takes 32 KiB a message; 2,500 characters are at most 15,000 bytes, even where every one is escaped.
const part = /[\s\S]{1,2500}/gu;
const maxMentions = 10, blank = { text: '', stance: 'None', known: [], citation: null, files: [] };
const newKey = () => newId().slice(0, 20);

/** @param {number} number */
const count = number => number.toLocaleString('en-US');

/** The hub tidies white space and control characters. @param {string | null} text */
const lettersOf = text => text?.normalize().replace(/[\s\p{C}]/gu, '');

/** Whether a text is a correction of the one that was sent, and not the next post. @param {string} text @param {string} sent */
function keepsMostOf(text, sent) {
    const kept = new Set(text.split(/\s+/)), words = sent.trim().split(/\s+/);
    return words.filter(word => kept.has(word)).length * 2 > words.length;
}

export class WritingBox {
    /** Null until the page is live. @type {Owner | null} */
    owner = null;
    listening = new AbortController();
    saveLater = after(700, () => this.save());
    disconnect = () => { };
    saveSoon = () => performance.now() - this.savedAt > 3000 ? void this.save() : this.saveLater();
    isSaving = false;
    savedAt = 0;
    signaledAt = -Infinity;
    frame = 0;
    /** The last Ctrl+Enter. */
    shortcut = { text: '', at: -Infinity };

    /** @param {HTMLElement} root @param {Draft} [carried] From the same box in the first look. */
    constructor(root, carried) {
        const { saved, ...settings } = JSON.parse(root.dataset.settings ?? '');
        /** @type {{ place: string, isEdit: boolean, maxPosted: number, maxSaved: number, maxFiles: number }} */
        this.settings = settings;
        this.root = root;
        this.box = /** @type {HTMLTextAreaElement} */ (this.find('textarea'));
        this.stored = storedDraft(`draft ${settings.place}`);
        this.queue = queueAt(settings.place);
        this.others = settings.isEdit ? null : queueAt(root.closest('[data-topic]')?.getAttribute('data-topic') ?? '');
        if (this.others) [this.queue.waitsFor, this.others.waitsFor] = [this.others, this.queue];
        this.verb = this.find('[data-part="post"]').textContent;
        this.done = settings.isEdit ? 'saved' : 'posted';

        // The newer of the hub's draft and this browser's, and after it what was typed before this script was there.
        const own = carried ?? this.stored.read(), { value, defaultValue } = this.box;
        /** @type {Draft} */
        this.draft = { ...saved, text: defaultValue, ...own?.revision >= saved.revision && own };
        /** @type {string} What this tab had, if another has since written a draft without it. */
        this.displacedText = own?.revision < saved.revision && defaultValue && !defaultValue.includes(own.text.trim()) ? own.text : '';
        /** @type {number} The revision that the hub has. */
        this.savedRevision = saved.revision;
        this.mentions = new Map([...saved.known, ...this.draft.known]);
        if (this.draft.text !== defaultValue) this.box.value = this.draft.text + (value === defaultValue ? '' : `\n${value}`);
        if (this.box.textLength && document.activeElement !== this.box) this.box.selectionStart = this.box.textLength;
        if (this.mark?.value === this.draft.stance) this.mark.checked = true;
        this.names = suggestNames({
            box: this.box, list: this.find('[role="listbox"]'), heard: this.find('[data-part="heard"]'), known: this.mentions,
            owner: () => this.owner, taken: () => this.readFields(), warn: (/** @type {string} */ sentence) => this.say(sentence),
        });
        this.readFields();
        this.draw();
        this.listen();

        if (settings.isEdit) queueMicrotask(() => this.focus());   // once rows.js has put its row in place
        if (settings.isEdit && this.draft.revision) this.say('Your unsaved edit is restored. Press Save, or Cancel to discard it.');
        // An edit is not sent after a reload: the post may have been edited elsewhere since.
        if (settings.isEdit && this.queue.waiting.length) this.queue.store([]);
        if (draftKeys(`${this.queue.key}/`).length) {
            this.say('Your edit of an earlier post may not have been saved. Press Edit on that post: your text is kept there.');
        }
    }

    /** @param {string} selector */
    find(selector) { return /** @type {HTMLElement} */ (this.root.querySelector(selector)); }

    get mark() { return /** @type {HTMLInputElement | null} */ (this.root.querySelector('[data-part="mark"]')); }

    /** The press of Post whose text is still in the box. Those that have left it carry their own draft. */
    get pending() { return this.queue.waiting.find(press => !press.command.draft)?.command; }

    listen() {
        /** @param {EventTarget} target @param {string} types @param {(event: any) => void} act */
        const on = (target, types, act, capture = false) => {
            for (const type of types.split(' ')) target.addEventListener(type, act, { signal: this.listening.signal, capture });
        };
        const { root, box, names, settings: { maxPosted, maxSaved } } = this;
        // A browser may report each line of a paste: once a frame is enough, or when the page goes.
        on(box, 'input', () => { this.frame ||= requestAnimationFrame(() => this.readFields()); });
        on(root, 'change', () => this.readFields());
        on(document, 'visibilitychange', () => this.readFields());
        on(window, 'pagehide', () => { this.readFields(); this.save(); });
        on(window, 'presses', () => this.draw());
        on(window, 'beforeresume', () => { this.owner = null; });   // it ended with its circuit
        on(document, 'rowschanged', () => {
            this.draw();
            if (document.getElementById(`post-${this.draft.key}`)) this.leaveIfPosted();
        });
        on(box, 'blur', () => setTimeout(names.close, 200));
        on(box, 'beforeinput', event => {
            const added = event.data?.length ?? event.dataTransfer?.getData('text/plain').length ?? 0;
            if (box.textLength - (box.selectionEnd - box.selectionStart) + added <= maxSaved) return;
            event.preventDefault();
            this.say(`That would be more than ${count(maxSaved)} characters. A post holds ${count(maxPosted)}: paste less, or link to it.`);
        });
        takeFiles(root, { isConnected: () => !!this.owner && !line.isDown, say: words => this.say(words), on });
        on(box, 'keydown', event => {
            if (names.isOpen()) return names.press(event);
            if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault();
            // A held or repeated key must not answer a question that the first press brings up.
            if (event.repeat || (box.value === this.shortcut.text && event.timeStamp - this.shortcut.at < 700)) return;
            this.shortcut = { text: box.value, at: event.timeStamp };
            this.post();
        });
        // The box is one line until it is used. Safari gives buttons no focus, so this isn't :focus-within.
        on(box, 'focusin input click', () => root.toggleAttribute('data-open', true));
        if (document.activeElement === box) root.toggleAttribute('data-open', true);   // it was pressed before this script came
        on(window, 'click', ({ target }) => { if (!target.closest('.dock, .composer')) root.removeAttribute('data-open'); }, true);
    }

    readFields() {
        cancelAnimationFrame(this.frame);
        this.frame = 0;
        const text = this.box.value, stance = this.mark?.checked ? this.mark.value : 'None';
        if (text === this.draft.text && stance === this.draft.stance) return;
        this.setAsideIfReplaced(text);
        if (text.length <= this.settings.maxPosted && !this.pending) this.say('');
        this.change({ text, stance });
        this.names.askLater();
        if (performance.now() - this.signaledAt > 2000) this.signalWriting();
    }

    signalWriting() {
        this.signaledAt = performance.now();
        call(this.owner, 'OnTyping').catch(() => { });
    }

    /** @param {Partial<Draft>} changes */
    change(changes) {
        this.draft = { ...this.draft, ...changes, known: [...this.mentions], revision: Math.max(Date.now(), this.draft.revision + 1) };
        this.stored.write(this.draft);
        if (this.pending && !this.queue.isSending) this.say(`Press ${this.verb} again to send it with your changes.`);
        this.draw();
        this.saveSoon();
    }

    draw() {
        const { text: { length }, citation } = this.draft, most = this.settings.maxPosted;
        const isPending = this.pending?.revision === this.draft.revision;
        showWaiting(this.find('.waiting'), this.queue.waiting.map(press => press.command).filter(command => command.draft));
        showFiles(this.find('.attached'), this.draft.files);
        const used = length > most * 0.8 ? `${count(length)} of ${count(most)}` : '';
        setText(this.find('[data-part="count"]'), length > most ? `${count(length - most)} characters too long` : used);
        this.find('[data-part="count"]').classList.toggle('over', length > most);
        // shell.js moves the focus to a field each time that it is marked.
        if (this.box.getAttribute('aria-invalid') !== `${length > most}`) this.box.setAttribute('aria-invalid', `${length > most}`);
        if (isPending) this.find('[data-part="post"]').setAttribute('aria-busy', 'true');
        else this.find('[data-part="post"]').removeAttribute('aria-busy');
        showCitation(this.find('.cited'), citation);
    }

    /** @param {string} sentence */
    say(sentence) {
        if (sentence && !this.root.isConnected) notify(sentence);
        setText(this.find('[data-part="say"]'), sentence);
        this.find('[data-part="say"]').hidden = !sentence;
        // The form above this box may have grown with its question.
        if (sentence && this.root.closest('.new-thread')) this.find('[data-part="say"]').scrollIntoView({ block: 'nearest' });
    }

    /** WebKit would show the box alone, and leave its button below the screen. */
    focus() {
        this.box.focus({ preventScroll: true });
        this.root.toggleAttribute('data-open', true);
        const { top, bottom } = this.root.getBoundingClientRect();
        const isDocked = getComputedStyle(this.root.parentElement ?? this.root).position === 'sticky' && top >= 0 && bottom <= innerHeight;
        if (!isDocked) this.root.scrollIntoView({ block: 'nearest' });
    }

    /** Quoting keeps the reply target. @param {Citation | null} citation */
    cite(citation) {
        if (citation) this.setAside();
        this.change({ citation: citation && { replyTo: this.draft.citation?.replyTo, ...citation } });
        this.focus();
    }

    /** Hands a draft to a method of the component (WrittenPost.cs). @param {Draft} draft @param {string} method @param {...unknown} args */
    async handOver({ key, revision, text, stance, citation, known, files, asked, replaces }, method, ...args) {
        const parts = text.replace(/\p{Surrogate}/gu, '\ufffd').match(part) ?? [''];
        const named = known.filter(([name]) => text.includes(`@${name}`)).map(([, id]) => id);
        const mentions = [...new Set(named)].slice(0, maxMentions);
        const written = { key, revision, parts: parts.length, stance, citation, mentions, files, asked, replaces };
        const calls = parts.map((words, index) => call(this.owner, 'TakePart', revision, index, words));
        return (await Promise.all([...calls, call(this.owner, method, written, ...args)])).pop();
    }

    async save() {
        const { revision } = this.draft;
        if (!this.owner || this.isSaving || revision === this.savedRevision) return;
        [this.isSaving, this.savedAt] = [true, performance.now()];
        if (!this.queue.waiting.length && await this.handOver(this.draft, 'SaveDraft').catch(() => false)) {
            this.savedRevision = Math.max(revision, this.savedRevision);
        }
        this.isSaving = false;
        if (this.savedRevision !== this.draft.revision) setTimeout(this.saveSoon, 1500);
        else if (!this.queue.waiting.length) this.stored.removeCopy();   // it would come back after being posted from another device
    }

    preview() {
        this.readFields();
        this.handOver(this.draft, 'Preview').catch(() => this.say('The preview needs a connection. Your text is kept.'));
    }

    post() {
        this.readFields();
        const { text, revision, key, files } = this.draft, { maxPosted, maxFiles, isEdit } = this.settings;
        if (this.pending?.revision === revision) return void this.queue.deliver();
        if (!text.trim()) return this.say('This post is empty. Write a few words.');
        if (text.length > maxPosted) return this.say(`A post holds ${count(maxPosted)} characters. Shorten it, or send it as two.`);
        if (files.length > maxFiles) return this.say(`A post can have up to ${maxFiles} files. Remove the others.`);
        if (this.find('[data-uploading]')) return this.say('A file is still being attached. When it is listed, press Post again.');
        this.say('');
        this.stored.write(this.draft);
        const press = { key, revision, text, audience: this.audience(), pressed: this.draft };
        this.dropPending();
        this.queue.add(press, isEdit ? 'Your edit' : 'Your post', isEdit ? { page: '' } : {});
        if (!this.draft.citation?.replyTo) this.root.dispatchEvent(new Event('posting', { bubbles: true }));
        if (line.isDown || !this.queue.next) this.setAside();
    }

    dropPending() { this.queue.store(this.queue.waiting.filter(press => press.command.draft)); }

    /** In a discussion, a post that has to wait leaves the box. */
    setAside() {
        if (this.pending?.revision !== this.draft.revision || !this.root.closest('.dock')) return;
        this.pending.draft = this.draft;
        this.queue.store(this.queue.waiting);
        this.fill({ ...blank, key: newKey() });
        this.root.toggleAttribute('data-open', document.activeElement === this.box);
        this.announce('Your post waits above the writing box.');
    }

    /** A post that is typed over before the hub has answered may yet be refused, so it waits above the box. @param {string} text */
    setAsideIfReplaced(text) {
        const press = this.pending;
        if (!press?.pressed || keepsMostOf(text, press.text) || !this.root.closest('.dock')) return;
        /** @type {Draft} */
        const pressed = press.pressed;
        // She may have meant to stop it, so it goes out again only when she says so.
        Object.assign(press, { draft: pressed, pressed: undefined, isReplaced: true });
        const files = this.draft.files.filter(file => !pressed.files.some(sent => sent.hash === file.hash));
        this.draft = { ...this.draft, key: newKey(), files, asked: undefined };
        this.queue.store(this.queue.waiting);
    }

    /** @param {Omit<Draft, 'revision'>} draft @param isKept False where nothing is left to save. */
    fill(draft, isKept = true) {
        this.draft = { ...draft, revision: this.draft.revision };
        this.mentions.clear();
        for (const [name, id] of draft.known) this.mentions.set(name, id);
        this.box.value = draft.text;
        if (this.mark) this.mark.checked = this.mark.value === draft.stance;
        if (isKept) this.change({});
    }

    /** Puts a post that waited back into the box, below any text that is there. @param {Draft} draft */
    takeBack(draft) {
        this.readFields();
        this.setAside();
        const own = this.draft, text = own.text.trim() ? `${own.text}\n\n${draft.text}` : draft.text;
        const files = [...own.files, ...(draft.files ?? []).filter(file => !own.files.some(other => other.hash === file.hash))];
        this.fill({ ...draft, text, files, known: [...own.known, ...draft.known], citation: draft.citation ?? own.citation });
        this.say('');
    }

    /** Where the writer sees the post going. A form's fields say that a round trip before the box does. */
    audience() {
        const fields = [...this.root.parentElement?.querySelectorAll('[data-audience-part]:is(select, :checked)') ?? []];
        return fields.length ? fields.map(field => /** @type {HTMLInputElement} */ (field).value).join(' ') : this.root.dataset.audience;
    }

    /** Sends a press of Post, unless the draft has changed since. @type {import('./press-queue.js').Send} */
    send = async ([press], isLate) => {
        this.readFields();
        /** @type {Draft} */
        const draft = press.draft ?? this.draft;
        const isCurrent = press.revision === draft.revision && !isLate && !press.isReplaced;
        const answer = await (isCurrent ? this.handOver(draft, 'PostIt', press.audience) : this.resolveStalePress(press)).catch(() => null);
        this.readFields();
        if (!answer || answer.isUnsure) {
            this.setAside();
            const next = isCurrent ? 'Keep this page open, and your text goes out when it is back' : `Press ${this.verb} to send this text`;
            if (this.root.isConnected && this.pending) this.say(`Not ${this.done} yet: the hub can’t be reached. ${next}.`);
            return 0;
        }
        const asked = answer.isQuestion ? answer.refusal : undefined;
        if (press.draft) {
            if (!answer.refusal) return 1;
            Object.assign(press, { key: answer.key, refusal: answer.refusal, draft: { ...press.draft, key: answer.key, asked } });
            this.setAside();
            return 0;
        }
        if (asked) this.draft = { ...this.draft, asked };
        const hasChanged = this.draft.revision !== press.revision;
        // A file that was attached while the post was on its way stays for the next one.
        const files = this.draft.files.filter(file => answer.refusal || !draft.files.includes(file));
        if (!answer.refusal && this.draft.text === press.text) this.clear(answer.key);
        if (answer.key !== this.draft.key || files.length) this.change({ key: answer.key, files });
        this.say(answer.refusal ?? (hasChanged ? `Your text is ${this.done} as you submitted it, without your later changes.` : ''));
        return 1;
    };

    /** Such a press isn't sent again, but an earlier try may have arrived. @param {{ key?: string, text: string }} press */
    async resolveStalePress({ key = this.draft.key, text }) {
        const posted = await call(this.owner, 'TextPostedUnder', key);
        const earlier = posted ? ' An earlier version was.' : '';
        const refusal = `This text was not ${this.done}.${earlier} Check it, then press ${this.verb} again.`;
        const isSame = lettersOf(posted) === lettersOf(text);
        return { key: posted ? newKey() : key, refusal: isSame ? null : refusal, isUnsure: posted === null };
    }

    /** @param {string} key */
    clear(key, { isElsewhere = false } = {}) {
        const detail = { post: this.draft.key, isReply: !!this.draft.citation?.replyTo };
        this.forget();
        this.fill({ ...blank, key }, false);
        this.draw();
        this.say('');
        this.root.toggleAttribute('data-open', false);
        if (!this.settings.isEdit && !isElsewhere) this.root.dispatchEvent(new CustomEvent('posted', { bubbles: true, detail }));
        this.announce(this.settings.isEdit ? 'Saved' : 'Posted');
    }

    /** For a screen reader. @param {string} words */
    announce(words) {
        setText(this.find('[data-part="heard"]'), words);
        setTimeout(setText, 3000, this.find('[data-part="heard"]'), '');
    }

    /** @param {string} hash @param {AttachedFile[]} added */
    replaceFile(hash, ...added) {
        this.readFields();
        this.change({ files: [...this.draft.files.filter(file => file.hash !== hash), ...added] });
    }

    forget() {
        this.readFields();
        this.savedRevision = this.draft.revision;
        this.stored.remove();
        this.dropPending();
    }

    /** @param {Owner} owner */
    connect(owner) {
        this.owner = owner;
        this.disconnect = this.queue.connect(this.send);
        line.onReconnect.add(this.saveSoon);
        this.saveSoon();
        this.names.askLater();
        if (!this.draft.revision || this.queue.waiting.length) return;
        if (this.draft.revision !== this.savedRevision) this.signalWriting();
        this.leaveIfPosted();
    }

    /** Another tab or device may have posted this draft. What was added to it only here stays, as a new one. */
    async leaveIfPosted() {
        const { key } = this.draft, posted = !this.pending && await call(this.owner, 'TextPostedUnder', key).catch(() => null);
        if (!posted || key !== this.draft.key || this.pending) return;
        const { value, defaultValue } = this.box;
        if (value === defaultValue || lettersOf(posted)?.startsWith(lettersOf(value) ?? '')) this.clear(newKey(), { isElsewhere: true });
        else this.change({ key: newKey() });
    }

    stop() {
        this.owner = null;
        this.readFields();
        this.disconnect();
        if (this.others?.waitsFor === this.queue) this.others.waitsFor = null;
        line.onReconnect.delete(this.saveSoon);
        this.listening.abort();
    }
}
