// Buttons that work from the first paint, and while the connection is down. A press puts its button's command into a queue.
//   data-press           on a button: its command, as Press.For writes it
//   data-undo            on a button: the command that is sent instead while the button is chosen
//   data-name            on a button: what messages call its press, such as "Your vote of Yes"
//   data-stream          on a button or an ancestor: the stream that the command goes to
//   data-press-subject   on a button or an ancestor: what the press is about, such as "post-p1"
//   data-seen            on an ancestor: a number that grows with each recorded choice, such as the stream's version. The hub uses
//                        it to keep a late press from overriding a newer choice.
//   data-last-only       on an ancestor: a new press replaces all waiting presses
//   data-several         on an ancestor: more than one of its buttons can be chosen at a time
// Each press keeps its `source`: the text of the data-press or data-undo that it was made from. That identifies its button.
// The "first look" is the prerendered HTML, which is shown until the circuit has drawn the page.
import './shell.js';
import './menus.js';
import { reloadIfStartFailed } from './circuit.js';
import { runLocally, startShownScripts } from './local-buttons.js';
import { setText } from './notes.js';
import { deliverByHttp } from './press-delivery.js';
import { isLate, newId, queueAt, queues, resendEvery } from './press-queue.js';
import { reportStranded } from './stranded-presses.js';

const checkEveryMs = 2000;

/** @param {string} selector */
const all = selector => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** The value of a data attribute on an element or its nearest ancestor. @param {Element} element @param {string} name */
const closestData = (element, name) => element.closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? '';

/** @param {Element} button */
const queueOf = button => queueAt(closestData(button, 'stream'));

/**
 * True if a press was made with this button.
 * @param {HTMLElement} button
 * @param {import('./press-queue.js').Press} press
 */
function isPressOf(button, press) {
    const commands = [button.dataset.press, button.dataset.undo];
    return !!press.source && commands.includes(press.source);
}

/** The JSON of the command that a button sends next. @param {HTMLElement} button @param {boolean} isChosen */
const nextCommand = (button, isChosen) => (isChosen && button.dataset.undo) || button.dataset.press || '';

/** The last waiting press that decides whether a button is chosen. @param {HTMLElement} button */
function waitingPressFor(button) {
    const waiting = queueOf(button).waiting;
    if (!waiting.length) return undefined;

    const subject = closestData(button, 'press-subject');
    const onSubject = waiting.filter(press => press.subject === subject);

    // Among buttons that work like radio buttons, a press on any of them decides this one too.
    const isLikeRadioButton = button.hasAttribute('aria-pressed') && !button.closest('[data-several]');
    if (isLikeRadioButton) return onSubject.at(-1);
    return onSubject.findLast(press => isPressOf(button, press));
}

/** What messages call a press of this button. @param {HTMLElement} button */
function nameOf(button) {
    if (button.dataset.name) return button.dataset.name;
    const label = [...button.childNodes].map(part => part.textContent?.trim()).find(Boolean);
    const postLabel = button.closest('article')?.getAttribute('aria-label');
    return postLabel ? `“${label}” (${postLabel})` : `“${label}”`;
}

/** @param {HTMLElement} button */
function enqueue(button) {
    const waitingPress = waitingPressFor(button);

    // A waiting press is newer than what the page shows, so that press decides whether the button is chosen.
    const isChosen = waitingPress ? waitingPress.source === button.dataset.press : button.ariaPressed === 'true';
    const source = nextCommand(button, isChosen);
    const stream = closestData(button, 'stream');
    const subject = closestData(button, 'press-subject');
    const seen = Number(closestData(button, 'seen'));
    const command = { id: newId(), stream, subject, seen, ...JSON.parse(source) };

    const queue = queueAt(stream);
    const replacesWaiting = !!button.closest('[data-last-only]');
    queue.add({ command, name: nameOf(button), subject, source }, { replacesWaiting });

    const isOnFirstLook = !!button.closest('#first-look');
    const hasSender = !!queue.send;
    if (isOnFirstLook && !hasSender) deliverByHttp(stream, showRecordedOnFirstLook);
}

/** @param {HTMLElement} button @param {boolean} isChosen */
function showChoice(button, isChosen) {
    const group = /** @type {HTMLElement} */ (button.parentElement);
    if (!group.hasAttribute('data-several')) {
        for (const sibling of group.querySelectorAll(':scope > [aria-pressed]')) sibling.ariaPressed = 'false';
    }
    if (button.hasAttribute('aria-pressed')) button.ariaPressed = `${isChosen}`;

    // A ballot's receipt still names the earlier choice, so the stylesheet hides the receipt next to an outdated group.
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

/** A button is pending if its last waiting press would change what the page shows. @param {HTMLElement} button */
function markIfPending(button) {
    const isChosen = button.ariaPressed === 'true';
    const commandThatChangesButton = nextCommand(button, isChosen);
    const isPending = waitingPressFor(button)?.source === commandThatChangesButton;
    if (!isPending) button.removeAttribute('aria-busy');
    else if (!button.hasAttribute('aria-busy')) button.setAttribute('aria-busy', 'true');
}

/** The words for the line below a ballot while its press waits. @param {HTMLElement} line */
function pendingSentence(line) {
    const button = line.parentElement?.querySelector('[aria-busy]');
    if (!button) return '';

    const queue = queueOf(button);
    const [press] = queue.waiting;
    if (!press) return '';

    const isOnItsWay = !queue.isStalled && Date.now() - press.at < resendEvery;
    return isOnItsWay ? `${press.name} is being sent …` : `${press.name} is not confirmed yet. Keep this page open.`;
}

function showPending() {
    for (const button of all('[data-press]')) markIfPending(button);
    for (const line of all('[data-part="unanswered"]')) setText(line, pendingSentence(line));
}

function checkWaitingPresses() {
    const waiting = [...queues.values()].flatMap(queue => queue.waiting);
    if (!waiting.length) return;

    showPending();

    // A stranded press was made on a page that the person has since left.
    reportStranded();

    // A page whose circuit failed to start is reloaded, but only for a press that is still worth sending.
    const isAnyWorthSending = waiting.some(press => !isLate(press));
    if (isAnyWorthSending) reloadIfStartFailed();
}

function updatePage() {
    startShownScripts();
    showPending();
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
addEventListener('presses', showPending);
setInterval(checkWaitingPresses, checkEveryMs);
updatePage();

// This tells first-look.js that these buttons work from now on.
document.documentElement.dataset.takesPresses = '';
