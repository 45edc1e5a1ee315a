// Finds a button's waiting presses, and shows that they wait: the button gets aria-busy, and the element below it that has
// data-part="unanswered", if there is one, says so in words.
// A button's data-press is its command, and its data-undo, if it has one, is the command that it sends while it is chosen (aria-pressed).
// A press's `source` is the one of those two that it was made from.
import { setText } from './notes.js';
import { queueAt, resendEveryMs } from './press-queue.js';

/** @typedef {import('./press-queue.js').Press} Press */

/** @param {string} selector */
export const all = selector => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** The value of a data attribute on an element or its nearest ancestor. @param {Element} element @param {string} name */
export const closestData = (element, name) => element.closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? '';

/** @param {Element} button */
const queueOf = button => queueAt(closestData(button, 'stream'));

/** @param {HTMLElement} button @param {Press} press */
export function isPressOf(button, press) {
    const commands = [button.dataset.press, button.dataset.undo];
    return !!press.source && commands.includes(press.source);
}

/** The newest waiting press that will change this button once it is recorded. @param {HTMLElement} button */
function waitingPressFor(button) {
    const waiting = queueOf(button).waiting;
    if (!waiting.length) return undefined;

    const subject = closestData(button, 'press-subject');
    const onSubject = waiting.filter(press => press.subject === subject);

    // Choosing one of Yes, No and Abstain unchooses the others. Under data-several, each button is independent, like a checkbox.
    const isLikeRadioButton = button.hasAttribute('aria-pressed') && !button.closest('[data-several]');
    if (isLikeRadioButton) return onSubject.at(-1);
    return onSubject.findLast(press => isPressOf(button, press));
}

/** True if a button is chosen, counting the presses that still wait as if they were recorded. @param {HTMLElement} button */
export function isChosenAfterWaitingPresses(button) {
    const press = waitingPressFor(button);
    return press ? press.source === button.dataset.press : button.ariaPressed === 'true';
}

/** True if this button was pressed, and the page doesn't show that yet. @param {HTMLElement} button */
function isWaiting(button) {
    const press = waitingPressFor(button);
    if (!press) return false;

    const isShownChosen = button.ariaPressed === 'true';
    if (isShownChosen && button.dataset.undo) return press.source === button.dataset.undo;
    return press.source === button.dataset.press;
}

/** @param {HTMLElement} line The line below a ballot's buttons. */
function waitingSentence(line) {
    const button = line.parentElement?.querySelector('[aria-busy]');
    if (!button) return '';

    const queue = queueOf(button);
    const [press] = queue.waiting;
    if (!press) return '';

    const isOnItsWay = !queue.isStalled && Date.now() - press.at < resendEveryMs;
    return isOnItsWay ? `${press.name} is being sent …` : `${press.name} is not confirmed yet. Keep this page open.`;
}

export function showWaiting() {
    for (const button of all('[data-press]')) {
        if (!isWaiting(button)) button.removeAttribute('aria-busy');
        else if (!button.hasAttribute('aria-busy')) button.setAttribute('aria-busy', 'true');
    }
    for (const line of all('[data-part="unanswered"]')) setText(line, waitingSentence(line));
}
