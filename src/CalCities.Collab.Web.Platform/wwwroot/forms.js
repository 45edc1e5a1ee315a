// What the browser does for every SendForm. The hub counts the submits that it has answered in the form's data-answered.
import { connection } from './circuit.js';

/** A press that takes longer than this seems to have been ignored. */
const patience = 3000;

/** @type {Map<HTMLFormElement, { note: HTMLElement, stop: () => void }>} Forms whose last press has no answer. */
const unanswered = new Map();

/** Below the button, so that it doesn't move. @param {HTMLFormElement} form @param {string} words */
function say(form, words, isProblem = true) {
    const note = unanswered.get(form)?.note;
    if (!note) return;
    note.className = isProblem ? 'refusal' : 'small muted';
    note.setAttribute('aria-live', 'polite');
    if (isProblem) note.setAttribute('role', 'alert');
    note.textContent = words;
    form.querySelector(':scope > .row > [type="submit"]')?.parentElement?.after(note);
}

/** @param {HTMLFormElement} form */
function awaitAnswer(form) {
    for (const [other, { stop }] of unanswered) if (other === form || !other.isConnected) stop();
    const note = document.createElement('p'), answer = new MutationObserver(stop);
    const slow = setTimeout(() => { if (!note.isConnected) say(form, 'Still sending. Keep this page open.', false); }, patience);
    answer.observe(form, { attributeFilter: ['data-answered'] });
    unanswered.set(form, { note, stop });

    function stop() {
        clearTimeout(slow);
        answer.disconnect();
        note.remove();
        unanswered.delete(form);
    }
}

// Before Blazor, which drops a submit that it can't send.
addEventListener('submit', event => {
    const form = event.target;
    if (!(form instanceof HTMLFormElement) || !('answered' in form.dataset)) return;
    awaitAnswer(form);
    if (!connection.isDown) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    say(form, 'This wasn’t sent, because the connection is lost. Your answers are kept. Press again once it is back.');
}, true);

// If the press did reach the hub, its answer follows and takes this away.
connection.onReconnect.add(() => {
    for (const form of unanswered.keys()) say(form, 'The connection is back, but the hub hasn’t answered this form. Press again.');
});

// Escape closes a dialog without leaving the field, so the browser would never tell the hub what was typed there last.
/** @type {EventTarget | null} */
let typing = null;
addEventListener('input', ({ target }) => { typing = target; }, true);
addEventListener('change', () => { typing = null; }, true);
addEventListener('keydown', ({ key, target, isComposing }) => {
    if (key !== 'Escape' || isComposing || target !== typing || !(target instanceof Element)) return;
    if (target.closest(':is(dialog, .mud-dialog) form[data-answered]')) target.dispatchEvent(new Event('change', { bubbles: true }));
}, true);
