// The draft store: what a person typed or pressed stays until the hub has it, over a reload and a closed tab or app.
// Each tab has its own drafts (sessionStorage). The device keeps a copy (localStorage), which a tab takes if it has no such draft.
// Both belong to one member, and go when that member signs out or another signs in.

// A key is a kind and a place. An open tab outlasts an upgrade, so the keys never change, and earlier values stay readable.
//   draft <member>:<place>         a post or an edit (writing-box.js)
//   draft <member>:suspense <hearing>   the marks on a suspense sheet (suspense.js)
//   draft <member>:ballot <election>    the marks on an open ballot (ballot-marks.js); never those on a secret one
//   letter <member>:<place>[ was]  the fields of a letter, and what they held before (letters.js)
//   unanswered <member> <place>    a press without an answer, or a list of them (press-queue.js); a secret ballot only encrypted
//   unanswered <member> roll-call <place>   a roll's entries that have no answer (press-queue.js)
//   field <path> <name>            one field of a form (form-drafts.js); earlier releases had a tab's fields under "typed"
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

/** @param {string} name A choice of this device, whoever is signed in. */
export const deviceChoice = name => ({
    read: () => attempt(() => localStorage.getItem(`choice ${name}`), null),
    write: (value = '') => attempt(() => localStorage.setItem(`choice ${name}`, value)),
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
    function removeDeviceCopy() {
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
        remove() { removeDeviceCopy(); tab.remove(); },
        removeDeviceCopy,
    };
}

/** @param {string} prefix @returns The keys that begin with it, in this tab or among the member's copies. */
export function storageKeys(prefix) {
    const copied = deviceKeys().filter(key => key.startsWith(copyPrefix)).map(key => key.slice(copyPrefix.length));
    return [...new Set([...tabKeys(), ...copied])].filter(key => key.startsWith(prefix));
}

function clearTab() {
    for (const key of tabKeys()) if (/^(draft |letter |field |unanswered |typed$)/.test(key)) tabDraft(key).remove();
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

/** Removes the member's drafts from this tab, the device and its other tabs. */
export function removeAllDrafts() {
    signOutTab();
    removeCopies(() => true);
    attempt(() => localStorage.removeItem('owner'));   // which the other tabs hear
}

removeCopies(key => Date.now() - JSON.parse(localStorage.getItem(key) ?? '').at > copiesLast);
if (member) {
    removeCopies(key => !key.startsWith(copyPrefix));
    if ((tabDraft('owner').read() ?? member) !== member) clearTab();
    tabDraft('owner').write(member);
    if (!ownsDevice()) attempt(() => localStorage.setItem('owner', member));
    addEventListener('storage', ({ key, newValue }) => { if (key === 'owner' && newValue !== member) signOutTab(); });
}
