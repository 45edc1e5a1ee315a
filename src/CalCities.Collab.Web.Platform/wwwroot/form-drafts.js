// What is typed into a form is a draft until the hub has it, or the form is closed. It is put back as soon as its field is there again.
//   data-live       on a desk's form: it has drafts too, as every form of a live page has
//   data-subject    around the forms of a desk's dialog: they have drafts, which belong to that subject and outlast the dialog
//   data-restores   on a live form: so have its drop-down lists
//   data-reopens    on the button or option that opens a form, with the prefix of the fields' ids: it is pressed if they have a draft
//   data-sent       on a live form: changes when the hub has accepted it
//   data-saved      on a field that is saved as one types: the text that the hub has
//   data-discards   on a static form's link that cancels it
import { storageKeys, storedDraft, tabDraft } from './drafts.js';

/** @typedef {HTMLInputElement & { form: HTMLFormElement }} Field Or a text area, or a drop-down list. */
/** @typedef {{ text: string, before: string, formId?: string }} Draft Before is what was saved when the text was begun. */

const texts = ':is(textarea, input:not([type]), [type="text"], [type="url"])[id]';
const selector = `:is(:is(#first-look, [data-live], [data-subject]) form, form[data-live]):not([method], [role="search"]) ${texts},`
    + '[data-live] [data-restores] select[id],'
    + '.posts-back:has(textarea) :is(textarea, select, input)[name]';
const without = '[form], [readonly], [type="hidden"], [type="file"], [type="password"], [data-field], [data-never-stored] *';

const isStatic = (/** @type {Field} */ field) => field.form.matches('.posts-back');
const isCheck = (/** @type {Field} */ field) => field.matches('[type="checkbox"], [type="radio"]');
const valueIn = (/** @type {Field} */ field) => isCheck(field) ? `${field.checked}` : field.value;
const formIdOf = (/** @type {HTMLFormElement} */ form) => /** @type {Field | null} */ (form.querySelector('[name="form-id"]'));

/** The hub trims what it saves. @param {string} one @param {string} other */
const isSame = (one, other) => one.trim() === other.trim();

/** What the hub put into a field that nobody has typed into since. @param {Field} field */
function savedIn(field) {
    if (!field.closest('.posts-back, #first-look')) return field.dataset.saved ?? field.value;
    if (field instanceof HTMLSelectElement) return ([...field.options].find(one => one.defaultSelected) ?? field.options[0])?.value ?? '';
    return isCheck(field) ? `${field.defaultChecked}` : field.defaultValue;
}

/** A static page names its subject in its query too, and a form in its key. @param {Field} field */
function nameOf(field, label = field.form.getAttribute('aria-label')) {
    const subject = field.closest('[data-subject]')?.getAttribute('data-subject');
    if (!isStatic(field)) return `${label} ${field.dataset.draft ?? field.id}${subject ? ` ${subject}` : ''}`;
    const query = new URLSearchParams(location.search), key = field.form.querySelector('[name="form-key"]')?.getAttribute('value') ?? '';
    query.delete('done');
    return `?${query} ${label} ${key} ${field.name} ${isCheck(field) ? field.value : ''}`;
}

/**
 * @param {Field} field Gets the focus when one of the buttons is pressed.
 * @param {string} sentence
 * @param {Record<string, () => void>} buttons
 */
function noticeFor(field, sentence, buttons = {}) {
    const notice = Object.assign(document.createElement('div'), { className: 'stale col draft-notice' });
    notice.append(Object.assign(document.createElement('p'), { role: 'status', textContent: sentence }));
    const row = notice.appendChild(Object.assign(document.createElement('div'), { className: 'row' }));
    for (const [textContent, act] of Object.entries(buttons)) {
        const onclick = () => { act(); notice.remove(); field.focus(); };
        row.append(Object.assign(document.createElement('button'), { type: 'button', className: 'btn', textContent, onclick }));
    }
    for (let part = field.closest('details'); part; part = part.parentElement?.closest('details') ?? null) part.open = true;
    return notice;
}

/** One field on the page, and its draft. */
class FieldDraft {
    isEdited = false;
    /** The draft as it was stored last. */
    stored = '';
    /** @type {HTMLElement | null} */
    notice = null;

    /** @param {Field} field */
    constructor(field) {
        this.field = field;
        this.form = field.form;
        this.main = field.closest('[data-subject], main');
        this.name = nameOf(field);
        this.path = location.pathname;
        this.page = location.pathname + location.search;
        this.before = savedIn(field);
        // Some forms of earlier releases had no label.
        const [store, older] = [this.name, nameOf(field, null)].map(name => storedDraft(`field ${this.path} ${name}`));
        this.store = older.read() ? older : store;
        /** A draft that isn't in its field yet. One from the first look is taken by the live page. @type {Draft | null} */
        this.waiting = field.closest('#first-look') ? null : this.store.read();
    }

    update() {
        this.noteSaved();
        if (this.waiting) this.offer(this.waiting);
        if (!this.waiting && (this.isEdited || valueIn(this.field) !== this.before)) this.save();
    }

    noteSaved() {
        if (!this.isEdited || this.field.dataset.saved !== undefined) this.before = savedIn(this.field);
    }

    save() {
        const { field, form, before, page } = this, text = valueIn(field);
        if (isSame(text, before)) return this.discard();
        const draft = { text, before, page, name: form.getAttribute('aria-label'), formId: formIdOf(form)?.value };
        if (JSON.stringify(draft) === this.stored) return;
        [this.isEdited, this.stored] = [true, JSON.stringify(draft)];
        if (this.store.write(draft) || this.notice?.isConnected) return;
        this.notice = noticeFor(field, 'This device can’t keep a draft of this text. Save it before you leave the page.');
        field.after(this.notice);
    }

    discard() {
        this.store.remove();
        [this.isEdited, this.stored] = [false, ''];
    }

    /** A draft can be days old, so it never covers what someone has saved since. @param {Draft} draft */
    offer(draft) {
        const { field, form, before } = this;
        if (form.matches('[data-shown-again]')) {
            [this.before, this.isEdited, this.waiting] = [draft.before, true, null];
        } else if (isSame(draft.text, before)) {
            this.dismiss();
        } else if (valueIn(field) === before && (isSame(draft.before, before) || (!before && form.matches('[data-restores]')))) {
            this.restore(draft);
        } else {
            this.ask(draft);
        }
    }

    /** @param {Draft} draft */
    ask(draft) {
        if (this.notice) return;
        const { field } = this, option = [...field.querySelectorAll('option')].find(one => one.value === draft.text);
        this.notice = noticeFor(field, 'This was changed after you began a draft that you didn’t save. Your draft is below.',
            { 'Use my draft': () => this.restore(draft), 'Discard my draft': () => this.dismiss() });
        const shown = Object.assign(document.createElement('textarea'), { readOnly: true, ariaLabel: 'Your draft' });
        [shown.value, shown.rows] = [option?.text ?? draft.text, field.matches('textarea') ? 4 : 1];
        this.notice.firstChild?.after(shown);
        field.after(this.notice);
    }

    dismiss() {
        this.notice?.remove();
        this.waiting = null;
        this.discard();
    }

    /** @param {Draft} draft */
    restore({ text, formId }) {
        const { field, form } = this, id = formIdOf(form);
        this.dismiss();
        if (field instanceof HTMLSelectElement && ![...field.options].some(option => option.value === text)) return;
        if (isCheck(field)) field.checked = text === 'true';
        else field.value = text;
        for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
        if (!id || form.querySelector(':scope > .draft-notice')) return;
        // The form may have been recorded though its answer never came. With the same id, it isn't recorded twice.
        const newId = id.value;
        id.value = formId ?? newId;
        const discard = () => { form.reset(); id.value = newId; };
        form.prepend(noticeFor(field, 'Your draft is restored. It isn’t saved yet.', { 'Discard my draft': discard }));
    }

    /** Its field has gone. If its page has stayed, the form was sent or canceled. */
    end() {
        const isClosed = this.main?.isConnected && this.path === location.pathname;
        const wasSent = submitted.has(this.form) && !this.form.querySelector('.refusal:not(:empty)');
        const isUnanswered = this.waiting && this.field.dataset.saved !== undefined;
        this.notice?.remove();
        if ((isClosed || wasSent) && !isUnanswered) this.discard();
    }
}

/** @type {Map<EventTarget | null, FieldDraft>} */
const drafts = new Map();
const submitted = new WeakSet(), openers = new WeakSet();
let timer = 0;

function update() {
    for (const [field, draft] of drafts) {
        if (draft.field.isConnected && nameOf(draft.field) === draft.name) continue;
        drafts.delete(field);
        draft.end();
    }
    for (const field of /** @type {NodeListOf<Field>} */ (document.querySelectorAll(`:is(${selector}):not(${without})`))) {
        if (!drafts.has(field)) drafts.set(field, new FieldDraft(field));
    }
    for (const draft of drafts.values()) draft.update();
    reopenForms();
}

function reopenForms() {
    for (const opener of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-live] [data-reopens]'))) {
        if (openers.has(opener)) continue;
        openers.add(opener);
        if (!storageKeys(`field ${location.pathname} `).some(key => key.includes(` ${opener.dataset.reopens}-`))) continue;
        if (opener instanceof HTMLOptionElement) {
            opener.selected = true;
            opener.parentElement?.dispatchEvent(new Event('change', { bubbles: true }));
        } else {
            opener.click();
        }
    }
}

/** @param {EventTarget | null | undefined} form */
function discardDraftsOf(form) {
    for (const draft of drafts.values()) if (draft.form === form) draft.dismiss();
}

/** @type {(type: string, listener: (event: Event & { target: Field }) => void) => void} */
const on = (type, listener) => addEventListener(type, /** @type {EventListener} */ (listener), true);

// The hub can change a field's value without any event.
for (const type of ['focusin', 'beforeinput']) on(type, ({ target }) => drafts.get(target)?.noteSaved());
on('input', ({ target }) => {
    const draft = drafts.get(target);
    if (!draft) return;
    [draft.isEdited, draft.waiting] = [true, null];
    submitted.delete(draft.form);
    // A paste is an event for each of its lines.
    clearTimeout(timer);
    timer = setTimeout(update);
});
on('pagehide', update);
on('submit', ({ target }) => submitted.add(target));
on('reset', ({ target }) => discardDraftsOf(target));
on('click', ({ target }) => discardDraftsOf(target.closest('[data-discards]')?.closest('form')));

// The page that follows a static form is told in a cookie that the form was accepted (StaticPage.cs).
document.addEventListener('formdata', ({ target, formData }) => {
    if (target instanceof Element && target.matches('.posts-back:has(textarea)')) formData.set('form-has-draft', 'true');
});
const accepted = document.cookie.match(/\baccepted-form=(\w+)/)?.[1];
if (accepted) {
    for (const draft of storageKeys('field ').map(storedDraft)) if (draft.read()?.formId === accepted) draft.remove();
    // biome-ignore lint/suspicious/noDocumentCookie: the oldest supported browsers have no cookieStore
    document.cookie = 'accepted-form=; path=/; max-age=0';
}

// Earlier releases stored a tab's fields as one list.
for (const [name, text] of tabDraft('typed').read() ?? []) tabDraft(`field ${name}`).write({ text, before: '' });
tabDraft('typed').remove();

new MutationObserver(changes => {
    for (const { attributeName, target } of changes) if (attributeName === 'data-sent') discardDraftsOf(target);
    update();
}).observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-sent', 'data-saved'] });
update();
