// The marks on an open ballot stay in the draft store until it is cast. A secret ballot never comes here (secret-ballot.js).
// A mark is a checked input's id, or a list's "id=candidate". BallotMarks.cs spells the recorded ballot the same way.
import { call } from './circuit.js';
import { storedDraft } from './drafts.js';

/** @typedef {HTMLInputElement | HTMLSelectElement} Control */

/** @type {WeakMap<HTMLElement, () => void>} */
const stops = new WeakMap();

/** @param {Element} within */
const controlsIn = within => /** @type {Control[]} */ ([...within.querySelectorAll('input, select')]);

/** @param {Control} control @returns Empty if it isn't marked. */
function markOf(control) {
    if (control instanceof HTMLInputElement) return control.checked ? control.id : '';
    return Number(control.value) ? `${control.id}=${control.value}` : '';
}

/** Clears a control as a person would, so that the hub hears of it. @param {Control} control */
function clear(control) {
    if (!markOf(control)) return;
    if (control instanceof HTMLSelectElement) control.value = '0';
    else control.checked = false;
    for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }));
}

/** "Leave it blank" and a candidate exclude each other, also while the hub can't be reached. @param {Control} changed */
function clearOpposites(changed) {
    const office = changed.closest('fieldset');
    if (!office || !markOf(changed)) return;
    for (const other of controlsIn(office)) if ('blank' in other.dataset !== 'blank' in changed.dataset) clear(other);
}

/**
 * @param {HTMLElement} root Its data-recorded is the ballot that the hub has.
 * @param {import('./circuit.js').Owner} owner
 * @param {{ election: string, round: number }} settings
 */
export function saveMarks(root, owner, { election, round }) {
    stops.get(root)?.();
    const stored = storedDraft(`draft ${document.documentElement.dataset.member}:ballot ${election}`);
    const recorded = () => root.dataset.recorded ?? '', page = location.pathname;

    function save() {
        const marks = controlsIn(root).map(markOf).filter(Boolean);
        const isUnchanged = [...marks].sort().join(' ') === recorded().split(' ').sort().join(' ');
        if (isUnchanged || !stored.write({ round, over: recorded(), marks, page })) stored.remove();
    }

    /** @param {Event} event */
    function onChange({ target }) {
        clearOpposites(/** @type {Control} */ (target));
        save();
    }

    // Marks never cover a ballot that was cast since. The hub draws them, so the page shows only what it would cast.
    const draft = stored.read();
    if (draft?.round === round && draft.over === recorded()) call(owner, 'Restore', draft.marks).catch(() => { });
    else save();

    const casting = new MutationObserver(stored.remove);
    casting.observe(root, { attributeFilter: ['data-recorded'] });
    root.addEventListener('change', onChange);

    function stop() {
        casting.disconnect();
        root.removeEventListener('change', onChange);
        const hasClosed = location.pathname === page && document.getElementById(`round-${round}`);
        if (hasClosed) stored.remove();
    }

    stops.set(root, stop);
    return { stop };
}
