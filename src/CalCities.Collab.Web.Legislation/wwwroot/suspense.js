// The marks on a suspense sheet stay in the draft store until the hub shows them as reported.
import { storedDraft } from './drafts.js';

/** @typedef {{ value: string, result: string, number: string, words: string }} Mark A choice's value, and how to speak of it. */

const form = /** @type {HTMLFormElement} */ (document.getElementById('suspense'));
const summary = /** @type {HTMLElement} */ (document.getElementById('marks'));
const warning = /** @type {HTMLElement} */ (document.getElementById('changed-marks'));
const stored = storedDraft(`draft ${document.documentElement.dataset.member}:suspense ${form.dataset.hearing}`);
const rows = /** @type {HTMLElement[]} */ ([...form.querySelectorAll('[data-bill]')]);
/** @type {Map<string, Mark>} By bill. The other tab's bills may be among them. */
const marks = new Map(stored.read() ?? []);

/** @param {HTMLElement} row */
const choicesOf = row => [...row.querySelectorAll('input')];

/** @param {HTMLElement} row */
function note(row) {
    const { bill = '', number = '' } = row.dataset, choice = choicesOf(row).find(one => one.checked);
    const words = choice?.parentElement?.textContent?.trim() ?? '';
    if (choice?.value) marks.set(bill, { value: choice.value, result: choice.dataset.result ?? '', number, words });
    else marks.delete(bill);
}

/** @param {HTMLElement} row @returns {string[]} The mark, if it was made before someone else changed the bill's result. */
function restore(row) {
    const mark = marks.get(row.dataset.bill ?? ''), choices = choicesOf(row);
    // A choice that was pressed while the page was loading is newer.
    const isPressed = choices.some(one => one.checked !== one.defaultChecked);
    const choice = choices.find(one => one.dataset.result === mark?.result);
    const holds = choice && (choice.value === mark?.value || choice.value === '');
    if (holds && !isPressed) choice.checked = true;
    note(row);
    return mark && !holds && !isPressed ? [`${mark.number} (${mark.words})`] : [];
}

function save() {
    const isStored = marks.size === 0 || stored.write([...marks]);
    if (marks.size === 0 || !isStored) stored.remove();

    const shown = rows.flatMap(row => marks.get(row.dataset.bill ?? '') ?? []);
    const counts = [...new Set(shown.map(mark => mark.words))].sort()
        .map(words => `${shown.filter(mark => mark.words === words).length} ${words.toLowerCase()}`);
    summary.textContent = [
        shown.length ? `${shown.length} to confirm: ${counts.join(', ')}.` : 'Nothing to confirm.',
        marks.size > shown.length ? `${marks.size - shown.length} more marked on bills that aren’t shown here.` : '',
        isStored ? '' : 'This browser can’t store marks, so confirm before you reload.',
    ].join(' ').trim();
}

const outdated = rows.flatMap(restore);
if (outdated.length) {
    warning.textContent = `The result changed after you marked ${outdated.join(', ')}. Check it, and mark it again if yours is right.`;
    warning.hidden = false;
}
save();

// After a reload, “confirmed” would seem to be said of newer marks.
const address = new URL(location.href);
address.searchParams.delete('done');
history.replaceState(null, '', address);

form.addEventListener('change', ({ target }) => {
    const row = /** @type {HTMLElement} */ (target).closest('[data-bill]');
    if (row instanceof HTMLElement) note(row);
    save();
});

// Enter on a choice would confirm the whole sheet.
form.addEventListener('keydown', event => {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement) event.preventDefault();
});

form.addEventListener('submit', event => {
    if (navigator.onLine) return;
    event.preventDefault();
    summary.textContent = 'There is no connection. Your marks stay here, so confirm again when it is back.';
});
addEventListener('online', save);
