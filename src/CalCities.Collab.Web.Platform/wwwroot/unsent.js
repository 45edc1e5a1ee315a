// What hasn't reached the hub yet is named before the member signs out, which removes it. Every page loads this.
import { deviceCopy, storageKeys, removeAllDrafts, tabDraft, tabKeys, unansweredPrefix } from './drafts.js';

const member = document.documentElement.dataset.member;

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
    if (key.startsWith('field ')) return [{ name: `You haven’t saved ${value.name ? `“${value.name}”` : 'a form'}.`, page: value.page }];
    if (key.startsWith('letter ')) return [{ name: 'Your changes to a letter aren’t saved.' }];
    return value.text?.trim() ? [{ name: `You wrote and haven’t posted: “${value.text.trim().replace(/^(.{60}).+/su, '$1 …')}”` }] : [];
}

/** What signing out would remove from this device before the hub has acted on it, each thing once. */
function findUnsent() {
    const found = ['draft ', 'letter ', 'field ', unansweredPrefix].flatMap(storageKeys).flatMap(unsentAt);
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
    removeAllDrafts();
}, true);

// Even a static page says that a press is still waiting.
if (member && tabKeys().some(key => key.startsWith(unansweredPrefix))) import('./presses.js').catch(() => { });
