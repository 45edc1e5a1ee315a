// Buttons that work from the first paint, and while the connection is down. A press puts its button's command into a queue.
//   data-press           on a button: its command, as Press.For writes it
//   data-undo            on a button: the command that is sent instead while the button is chosen
//   data-name            on a button: what messages call its press, such as "Your vote of Yes"
//   data-stream          on a button or an ancestor: the stream that the command goes to
//   data-press-subject   on a button or an ancestor: what the press is about, such as "post-p1"
//   data-seen            on an ancestor: a number that says how up to date this markup is. It is sent with the press, so that the
//                        hub can refuse a delayed press if the person has made a newer choice, as on another device.
//   data-last-only       on an ancestor: a new press replaces all waiting presses
//   data-several         on an ancestor: more than one of its buttons can be chosen at a time
// A button is "chosen" while it has aria-pressed="true", like the Yes of someone who has voted Yes.
// Each press keeps its `source`: the text of the data-press or data-undo that it was made from. That identifies its button.
// The "first look" is the prerendered HTML, which is shown until the circuit has drawn the page.
import './shell.js';
import './menus.js';
import { reloadIfStartFailed } from './circuit.js';
import { runLocally, startShownScripts } from './local-buttons.js';
import { deliverByHttp } from './press-delivery.js';
import { isExpired, newId, queueAt, queues } from './press-queue.js';
import { reportStranded } from './stranded-presses.js';
import { all, closestData, isChosenAfterWaitingPresses, isPressOf, showWaiting } from './waiting-buttons.js';

const checkEveryMs = 2000;

/** What messages call a press of this button. @param {HTMLElement} button */
function nameOf(button) {
    if (button.dataset.name) return button.dataset.name;
    const label = [...button.childNodes].map(part => part.textContent?.trim()).find(Boolean);
    const postLabel = button.closest('article')?.getAttribute('aria-label');
    return postLabel ? `“${label}” (${postLabel})` : `“${label}”`;
}

/** @param {HTMLElement} button */
function enqueue(button) {
    // Pressing a chosen button undoes it, if the button can be undone.
    const undoCommand = isChosenAfterWaitingPresses(button) ? button.dataset.undo : undefined;
    const commandJson = undoCommand || button.dataset.press || '';
    const stream = closestData(button, 'stream');
    const subject = closestData(button, 'press-subject');
    const seen = Number(closestData(button, 'seen'));

    // Press.cs reads what is sent.
    const { kind, command: fields } = JSON.parse(commandJson);
    const toSend = { id: newId(), stream, subject, seen, kind, command: fields };

    const queue = queueAt(stream);
    const replacesWaiting = !!button.closest('[data-last-only]');
    queue.add({ command: toSend, name: nameOf(button), subject, source: commandJson }, { replacesWaiting });

    // A queue normally sends over the circuit. Until the page has one, the queue has no sender, and gets one that uses HTTP.
    const isOnFirstLook = !!button.closest('#first-look');
    if (isOnFirstLook && !queue.hasSender) deliverByHttp(stream, showRecordedOnFirstLook);
}

/** @param {HTMLElement} button @param {boolean} isChosen */
function showChoice(button, isChosen) {
    const group = /** @type {HTMLElement} */ (button.parentElement);
    if (!button.closest('[data-several]')) {
        for (const sibling of group.querySelectorAll(':scope > [aria-pressed]')) sibling.ariaPressed = 'false';
    }
    if (button.hasAttribute('aria-pressed')) button.ariaPressed = `${isChosen}`;

    // Text next to the buttons, such as a ballot's receipt, still names the earlier choice. The stylesheet hides it by this mark.
    group.toggleAttribute('data-outdated', true);
}

/** The hub never draws a first look again, so the browser shows the result. @param {import('./press-queue.js').Press} press */
function showRecordedOnFirstLook(press) {
    const button = all('#first-look [data-press]').find(one => isPressOf(one, press));
    const isUndone = !!button && button.dataset.undo === press.source;
    if (button) showChoice(button, !isUndone);

    const sentence = `${press.name} is ${isUndone ? 'taken back' : 'recorded'}.`;

    // first-look.js shows the sentence.
    dispatchEvent(new CustomEvent('recorded', { detail: sentence }));
}

function checkWaitingPresses() {
    const waiting = [...queues.values()].flatMap(queue => queue.waiting);
    if (!waiting.length) return;

    showWaiting();

    // A stranded press was made on a page that the person has since left.
    reportStranded();

    // A page whose circuit failed to start is reloaded, but only for a press that is still worth sending.
    const isAnyWorthSending = waiting.some(press => !isExpired(press));
    if (isAnyWorthSending) reloadIfStartFailed();
}

function updatePage() {
    startShownScripts();
    showWaiting();
}

/** @param {MouseEvent} event */
function takeClick(event) {
    const button = /** @type {Element} */ (event.target).closest('button[data-press], button[data-local]');
    if (!(button instanceof HTMLElement)) return;

    event.stopPropagation();
    if (button.dataset.press) enqueue(button);
    else runLocally(button); // A data-local button acts in the browser alone (local-buttons.js).

    // The click stops here, so scripts that manage the focus listen for this event instead.
    button.dispatchEvent(new Event('pressed', { bubbles: true }));
}

// This listener runs after shell.js, which stops accidental clicks, and before Blazor, which loses clicks while there is no connection.
document.addEventListener('click', takeClick, true);

const pageChanges = new MutationObserver(updatePage);
pageChanges.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-press', 'aria-pressed'] });
document.addEventListener('readystatechange', updatePage);

// "beforelive" fires just before the live page replaces the first look, and "presses" fires whenever a queue changes.
addEventListener('beforelive', updatePage);
addEventListener('presses', showWaiting);
setInterval(checkWaitingPresses, checkEveryMs);
updatePage();

// This tells first-look.js that these buttons work from now on.
document.documentElement.dataset.takesPresses = '';
