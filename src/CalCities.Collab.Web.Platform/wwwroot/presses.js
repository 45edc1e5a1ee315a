// Buttons that work from the first paint, and while the connection is down. A press puts its button's command into a queue.
//   data-press           on a button: its command, as Press.For writes it
//   data-undo            on a button: the command that is sent instead while the button is chosen
//   data-name            on a button: what messages call its press, such as "Your vote of Yes"
//   data-stream          on or around it: the stream that the command goes to
//   data-press-subject   on or around it: what the press is about, such as "post-p1"
//   data-seen            around it: the version that the page shows, so that a late press can't override a newer choice (PressKnowledge)
//   data-last-only       around it: a press replaces those that wait
//   data-several         around buttons of which she can choose more than one
import './shell.js';
import './menus.js';
import { reloadIfStartFailed } from './circuit.js';
import { runLocally, startShownScripts } from './local-buttons.js';
import { setText } from './notes.js';
import { deliverByHttp } from './press-delivery.js';
import { isLate, newId, queueAt, queues, resendEvery } from './press-queue.js';
import { reportStranded } from './stranded-presses.js';

const checkEvery = 2000;

/** @param {string} selector */
const all = selector => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** The value of a data attribute on an element or around it. @param {Element} element @param {string} name */
const around = (element, name) => element.closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? '';

/** @param {Element} button */
const queueOf = button => queueAt(around(button, 'stream'));

/**
 * True if a press was made with this button. A press's source is the data-press or data-undo that it was made from.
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

    const subject = around(button, 'press-subject');
    const onSubject = waiting.filter(press => press.subject === subject);

    // Among buttons that work like radio buttons, a press on any of them decides this one too.
    const isLikeRadioButton = button.hasAttribute('aria-pressed') && !button.closest('[data-several]');
    if (isLikeRadioButton) return onSubject.at(-1);
    return onSubject.findLast(press => isPressOf(button, press));
}

/** @param {HTMLElement} button */
function nameOf(button) {
    if (button.dataset.name) return button.dataset.name;
    const label = [...button.childNodes].map(part => part.textContent?.trim()).find(Boolean);
    const post = button.closest('article')?.getAttribute('aria-label');
    return post ? `“${label}” (${post})` : `“${label}”`;
}

/** @param {HTMLElement} button */
function enqueue(button) {
    const waiting = waitingPressFor(button);

    // A waiting press is newer than what the page shows, so it says whether the button is chosen.
    const isChosen = waiting ? waiting.source === button.dataset.press : button.ariaPressed === 'true';
    const source = nextCommand(button, isChosen);
    const stream = around(button, 'stream');
    const subject = around(button, 'press-subject');
    const seen = Number(around(button, 'seen'));
    const command = { id: newId(), stream, subject, seen, ...JSON.parse(source) };

    const queue = queueAt(stream);
    const replacesWaiting = !!button.closest('[data-last-only]');
    queue.add({ command, name: nameOf(button), subject, source }, { replacesWaiting });
    if (button.closest('#first-look') && !queue.send) deliverByHttp(stream, showRecordedOnFirstLook);
}

/** @param {HTMLElement} button @param {boolean} isChosen */
function showChoice(button, isChosen) {
    const group = /** @type {HTMLElement} */ (button.parentElement);
    if (!group.hasAttribute('data-several')) {
        for (const sibling of group.querySelectorAll(':scope > [aria-pressed]')) sibling.ariaPressed = 'false';
    }
    if (button.hasAttribute('aria-pressed')) button.ariaPressed = `${isChosen}`;

    // A ballot's stylesheet hides the old receipt beside a group that is marked as outdated.
    group.toggleAttribute('data-outdated', true);
}

/** The hub never draws a first look again, so the browser shows the result. @param {import('./press-queue.js').Press} press */
function showRecordedOnFirstLook(press) {
    const button = all('#first-look [data-press]').find(one => isPressOf(one, press));
    const isUndone = !!button && button.dataset.undo === press.source;
    if (button) showChoice(button, !isUndone);

    const sentence = `${press.name} is ${isUndone ? 'taken back' : 'recorded'}.`;
    dispatchEvent(new CustomEvent('recorded', { detail: sentence }));
}

/** A button is pending if its last waiting press would change what the page shows. @param {HTMLElement} button */
function markIfPending(button) {
    const isChosen = button.ariaPressed === 'true';
    const isPending = waitingPressFor(button)?.source === nextCommand(button, isChosen);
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
    else runLocally(button);
    button.dispatchEvent(new Event('pressed', { bubbles: true }));
}

// This listener comes after shell.js, which stops presses that nobody meant, and before Blazor, which loses them without a connection.
document.addEventListener('click', takeClick, true);

const pageChanges = new MutationObserver(updatePage);
pageChanges.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-press', 'aria-pressed'] });
document.addEventListener('readystatechange', updatePage);
addEventListener('beforelive', updatePage);
addEventListener('presses', showPending);
setInterval(checkWaitingPresses, checkEvery);
updatePage();

// This tells first-look.js that these buttons work from now on.
document.documentElement.dataset.takesPresses = '';
