// The draft store: what a person typed or pressed stays until the hub has it, over a reload and a closed tab or app.
// Each tab has its own drafts (sessionStorage). The device keeps a copy (localStorage), which a tab takes if it has no such draft.
// Both belong to one member, and go when that member signs out or another signs in.

// A key is a kind and a place. An open tab outlasts an upgrade, so the keys never change, and earlier values stay readable.
//   draft <member>:<place>         a post or an edit (composer.js)
//   draft <member>:suspense <hearing>   the marks on a suspense sheet (suspense.js)
//   draft <member>:ballot <election>    the marks on an open ballot (ballot-marks.js); never those on a secret one
//   letter <member>:<place>[ was]  the fields of a letter, and what they held before (letters.js)
//   unanswered <member> <place>    a press without an answer, or a list of them (press-queue.js); a secret ballot only encrypted
//   unanswered <member> roll-call <place>   a roll's entries that have no answer (roll-entries.js); never copied
//   typed                          the text fields of every SendForm (below); copied one by one, as "field <name>"
//   copy <member> <key>            on the device: { at, value }, a draft and when it was written
//   copy <member> recent           on the device only: the addresses that the search box offers (places.js)
//   owner                          in the tab and on the device: the member whose drafts these are

export const unansweredPrefix = 'unanswered ';

const member = document.documentElement.dataset.member;
const copyPrefix = `copy ${member} `;
// Long enough for a weekend without a connection. A session can end without a sign-out, and its texts shouldn't stay for good.
const copiesLast = 7 * 24 * 60 * 60_000;
let isSignedOut = false;

/**
 * A browser may block the storage or find it full; the page then works without it.
 * @template T
 * @param {() => T} act
 * @param {T} [otherwise]
 */
function attempt(act, otherwise) {
    try {
        return act();
    } catch {
        return /** @type {T} */ (otherwise);
    }
}

export const tabKeys = () => attempt(() => Object.keys(sessionStorage), []);
const deviceKeys = () => attempt(() => Object.keys(localStorage), []).filter(key => key.startsWith('copy '));
const ownsDevice = () => !!member && attempt(() => localStorage.getItem('owner')) === member;

/**
 * A draft that ends with its tab.
 * @param {string} key
 */
export function tabDraft(key) {
    return {
        /** Null where there is none. */
        read: () => attempt(() => JSON.parse(sessionStorage.getItem(key) ?? 'null'), null),
        /** @param {unknown} value @returns False if it could not be stored: an earlier value is then still there. */
        write: value => !isSignedOut && attempt(() => { sessionStorage.setItem(key, JSON.stringify(value)); return true; }, false),
        remove: () => attempt(() => sessionStorage.removeItem(key)),
    };
}

/** @param {string} name A switch of this device, whoever is signed in. */
export const deviceSwitch = name => ({
    isOff: () => !!attempt(() => localStorage.getItem(`off ${name}`)),
    set: (isOn = true) => attempt(() => localStorage.setItem(`off ${name}`, isOn ? '' : 'yes')),
});

/** @param {string} key */
export function deviceCopy(key) {
    const name = copyPrefix + key, remove = () => attempt(() => localStorage.removeItem(name));
    return {
        read: () => ownsDevice() ? attempt(() => JSON.parse(localStorage.getItem(name) ?? '').value, null) : null,
        /** @param {unknown} value */
        write(value) {
            remove();   // where the storage is full, an earlier ballot must not be sent in this one's place
            if (ownsDevice()) attempt(() => localStorage.setItem(name, JSON.stringify({ at: Date.now(), value })));
        },
        remove,
    };
}

/**
 * A draft that outlasts its tab.
 * @param {string} key
 */
export function storedDraft(key) {
    const tab = tabDraft(key), copy = deviceCopy(key);

    /** Leaves the draft to this tab alone. A copy that another tab has written since stays. */
    function removeCopy() {
        if (JSON.stringify(copy.read()) === JSON.stringify(tab.read())) copy.remove();
    }

    return {
        /** Null where there is none. */
        read() {
            const value = tab.read() ?? copy.read();
            if (value !== null) tab.write(value);
            return value;
        },
        /** @param {unknown} value @returns False if it could not be stored: an earlier value is then still there. */
        write(value) {
            const isStored = tab.write(value);
            if (isStored) copy.write(value);
            return isStored;
        },
        remove() { removeCopy(); tab.remove(); },
        removeCopy,
    };
}

/** @param {string} prefix @returns The keys that begin with it, in this tab or among the member's copies. */
export function draftKeys(prefix) {
    const copied = deviceKeys().filter(key => key.startsWith(copyPrefix)).map(key => key.slice(copyPrefix.length));
    return [...new Set([...tabKeys(), ...copied])].filter(key => key.startsWith(prefix));
}

function clearTab() {
    for (const key of tabKeys()) if (/^(draft |letter |unanswered |typed$)/.test(key)) tabDraft(key).remove();
}

/** @param {(key: string) => boolean} isGone */
function removeCopies(isGone) {
    for (const key of deviceKeys()) if (attempt(() => isGone(key), true)) attempt(() => localStorage.removeItem(key));
}

/** The page still has its texts, and would store them again as it goes. */
function signOutTab() {
    isSignedOut = true;
    clearTab();
}

removeCopies(key => Date.now() - JSON.parse(localStorage.getItem(key) ?? '').at > copiesLast);
if (member) {
    removeCopies(key => !key.startsWith(copyPrefix));
    if ((tabDraft('owner').read() ?? member) !== member) clearTab();
    tabDraft('owner').write(member);
    if (!ownsDevice()) attempt(() => localStorage.setItem('owner', member));
    addEventListener('storage', ({ key, newValue }) => { if (key === 'owner' && newValue !== member) signOutTab(); });
    // Even a static page says that a press is still waiting.
    if (tabKeys().some(key => key.startsWith(unansweredPrefix))) import('./presses.js').catch(() => { });
}

/** @typedef {{ name: string, page?: string }} Unsent */

/** @param {string} key @returns {Unsent[]} */
function unsentAt(key) {
    const value = tabDraft(key).read() ?? deviceCopy(key).read();
    if (!value) return [];
    if (key.startsWith(unansweredPrefix)) {
        return [value].flat().map(({ name = 'A press', page }) => ({ name: `${name} hasn’t reached the hub.`, page }));
    }
    if (key.startsWith(`draft ${member}:ballot `)) return [{ name: 'You marked a ballot and haven’t cast it.', page: value.page }];
    if (key.startsWith(`draft ${member}:suspense `)) return [{ name: 'You marked a suspense sheet and haven’t confirmed it.' }];
    if (key.startsWith('letter ')) return [{ name: 'Your changes to a letter aren’t saved.' }];
    return value.text?.trim() ? [{ name: `You wrote and haven’t posted: “${value.text.trim().replace(/^(.{60}).+/su, '$1 …')}”` }] : [];
}

/** What signing out would remove from this device before the hub has acted on it, each thing once. */
function findUnsent() {
    const found = ['draft ', 'letter ', unansweredPrefix].flatMap(draftKeys).flatMap(unsentAt);
    if (document.querySelector('[data-never-stored] :checked:enabled')) found.push({ name: 'You marked a ballot and haven’t cast it.' });
    return [...new Map(found.map(one => [`${one.name} ${one.page}`, one])).values()];
}

/** @param {Unsent[]} unsent @param {() => void} signOut */
function askBeforeSigningOut(unsent, signOut) {
    /** @param {string} tag @param {object} values @param {...(Node | string)} children */
    function create(tag, values, ...children) {
        const element = Object.assign(document.createElement(tag), values);
        element.append(...children);
        return element;
    }

    const question = 'Sign out without sending?';
    const dialog = /** @type {HTMLDialogElement} */ (create('dialog', { className: 'sheet', id: 'unsent' }));
    dialog.setAttribute('aria-label', question);
    dialog.setAttribute('aria-describedby', 'unsent-things');
    const linkTo = (page = '') => page && page !== location.pathname ? create('a', { href: page, target: '_top' }, 'Open its page') : '';
    const stay = create('button', { className: 'btn primary', autofocus: true, onclick: () => dialog.close() }, 'Stay signed in');
    const leave = create('button', { className: 'btn', onclick: () => { dialog.close(); signOut(); } }, 'Sign out anyway');
    dialog.append(create('div', { className: 'col' },
        create('h2', {}, question),
        create('div', { id: 'unsent-things' },
            ...unsent.map(({ name, page }) => create('p', {}, `${name} `, linkTo(page))),
            create('p', {}, 'Signing out removes that from this device, and sends nothing.')),
        create('div', { className: 'row' }, stay, leave)));
    dialog.addEventListener('close', () => {
        dialog.remove();
        // The account menu has closed meanwhile, so the focus can't go back to its button.
        if (document.activeElement === document.body) /** @type {HTMLElement | null} */ (document.querySelector('button.me'))?.focus();
    });
    document.body.append(dialog);
    dialog.showModal();
}

let isSignOutConfirmed = false;

// Before other handlers, which would take the form as sent.
document.addEventListener('submit', event => {
    const form = event.target;
    if (!(form instanceof HTMLFormElement) || !form.hasAttribute('data-signs-out')) return;
    const unsent = isSignOutConfirmed ? [] : findUnsent();
    if (unsent.length) {
        event.preventDefault();
        event.stopImmediatePropagation();
        askBeforeSigningOut(unsent, () => { isSignOutConfirmed = true; form.querySelector('button')?.click(); });
        return;
    }
    signOutTab();
    removeCopies(() => true);
    attempt(() => localStorage.removeItem('owner'));   // which the other tabs hear
}, true);

// Every page takes out what was typed on the one before. A page that isn't live drops it, and only the device's copies stay.
const typedDraft = tabDraft('typed');
/** @type {Map<string, string>} */
const typed = new Map(typedDraft.read() ?? []);
typedDraft.remove();
const connection = document.getElementById('components-reconnect-modal');
if (connection) {
    saveAndRestoreFields();
    resendChanges(connection);
}

/**
 * The hub doesn't hear what is typed or chosen while the connection is down, and would send a form with other values than it shows.
 * So those changes are told again when it is back. Handlers must take a field's value from the event, and never toggle.
 * A field that sends a command as it changes has data-sends, and is left out: it could undo what a colleague has chosen since.
 * @param {HTMLElement} panel
 */
function resendChanges(panel) {
    // A dead connection is noticed only after half a minute of silence.
    const unnoticed = 45_000;
    /** @type {Map<HTMLInputElement, { at: number, value: string }>} The latest change comes last. */
    const changes = new Map();
    /** @param {HTMLInputElement} field */
    const stateOf = field => `${field.checked} ${field.value}`;
    let isDown = false;

    function forgetHeard() {
        for (const [field, { at }] of changes) if (!isDown && Date.now() - at > unnoticed) changes.delete(field);
    }

    document.addEventListener('input', event => {
        const field = /** @type {HTMLInputElement} */ (event.target);
        if (!field.matches('select, textarea, input:not([type="file"])') || field.closest('header.bar, form[method], [data-sends]')) return;
        forgetHeard();
        changes.delete(field);
        changes.set(field, { at: Date.now(), value: stateOf(field) });
    }, true);

    panel.addEventListener('components-reconnect-state-changed', event => {
        forgetHeard();
        isDown = /** @type {CustomEvent} */ (event).detail.state !== 'hide';
        if (isDown) return;
        const shown = [...changes].filter(([field, { value }]) => field.isConnected && stateOf(field) === value);
        for (const [field] of shown) {
            for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
        }
    });
}

/**
 * Text in a live page's forms is stored when the page goes, and put back as soon as its field is there again. On a desk, a form asks
 * for that with data-live. A form with data-restores is also restored after Back, drop-down lists included. If a button opens
 * that form, give the button data-reopens with the prefix of the fields' ids, and it is clicked to reopen the form.
 */
function saveAndRestoreFields() {
    /** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
    const selector = ':is(main, form)[data-live] :is(textarea, input:is(:not([type]), [type="text"], [type="url"]))[id]'
        + ':not([data-field], form[method] *), main[data-live] [data-restores] select[id]';
    const fields = () => /** @type {Field[]} */ ([...document.querySelectorAll(selector)]);
    /** @param {Field} field */
    const nameOf = (field, label = field.form?.getAttribute('aria-label')) =>
        `${location.pathname} ${label} ${field.dataset.draft ?? field.id}`;
    const prefix = 'field ', copyOf = (/** @type {string} */ name) => deviceCopy(prefix + name);
    /** Names of the copies that wait for their field, and of those that this page answers for. */
    const waiting = new Set(draftKeys(prefix).map(key => key.slice(prefix.length))), own = new Set();
    /** @type {WeakMap<Field, string>} What each field held before it was changed. */
    const before = new WeakMap();
    const touched = new WeakSet(), sent = new WeakSet();
    /** @type {Map<Field, string>} With their names, since the address has changed by the time they go. */
    const restorable = new Map();
    const isOfThisPage = (/** @type {string} */ name) => name.startsWith(`${location.pathname} `);

    document.addEventListener('focusin', event => {
        const field = /** @type {Field} */ (event.target);
        if (!touched.has(field)) before.set(field, field.value);
    });
    document.addEventListener('input', event => {
        const field = /** @type {Field} */ (event.target);
        touched.add(field);
        if (field.form) sent.delete(field.form);
        if (!field.form?.hasAttribute('data-restores')) return;
        for (const one of fields().filter(other => other.form === field.form)) {
            touched.add(one);
            restorable.set(one, nameOf(one));
        }
        watch();
    });
    document.addEventListener('submit', ({ target }) => { if (target) sent.add(target); }, true);

    function save() {
        const now = fields().filter(field => touched.has(field) && field.value);
        const all = [...typed, ...now.map(field => [nameOf(field), field.value])];
        if (all.length) typedDraft.write(all);
        else typedDraft.remove();

        for (const name of own) copyOf(name).remove();
        own.clear();
        // A form that was sent may have been recorded, and days later nobody would know.
        for (const field of now.filter(field => !field.form || !sent.has(field.form))) {
            copyOf(nameOf(field)).write({ text: field.value, before: before.get(field) ?? '' });
            own.add(nameOf(field));
        }
    }

    addEventListener('pagehide', save);
    document.addEventListener('visibilitychange', save);   // a phone that sleeps may end the page without a word

    /** @param {Field} field @returns {string | undefined} */
    function takeText(field) {
        const copy = waiting.delete(nameOf(field)) ? copyOf(nameOf(field)).read() : null;
        // Some forms of earlier releases had no label.
        const name = [nameOf(field), nameOf(field, null)].find(known => typed.has(known));
        // A copy can be days old, so it never covers what someone has saved since.
        if (!name) return copy?.before === field.value || field.closest('[data-restores]') ? copy?.text : undefined;
        const text = typed.get(name);
        typed.delete(name);
        return text;
    }

    /** A form that goes while its page stays was sent or canceled. */
    function saveFormsThatLeft() {
        for (const [field, name] of [...restorable].filter(([one]) => !one.isConnected)) {
            restorable.delete(field);
            own.delete(name);
            copyOf(name).remove();
            if (isOfThisPage(name) || !field.closest('[data-restores]')) continue;
            typed.set(name, field.value);
            copyOf(name).write({ text: field.value, before: '' });
        }
    }

    function reopenForms() {
        const names = [...typed.keys(), ...waiting].filter(isOfThisPage);
        for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('main[data-live] [data-reopens]'))) {
            if (touched.has(button) || !names.some(name => name.includes(` ${button.dataset.reopens}-`))) continue;
            touched.add(button);
            button.click();
        }
    }

    function restore() {
        saveFormsThatLeft();
        reopenForms();
        for (const field of fields()) {
            const text = takeText(field);
            if (text === undefined) continue;
            before.set(field, field.value);
            own.add(nameOf(field));
            field.value = text;
            for (const event of ['input', 'change']) field.dispatchEvent(new Event(event, { bubbles: true }));
        }
        if (!typed.size && !waiting.size && !restorable.size) watching.disconnect();
    }

    const watching = new MutationObserver(restore);
    const watch = () => watching.observe(document.body, { childList: true, subtree: true });
    watch();
    restore();
}
