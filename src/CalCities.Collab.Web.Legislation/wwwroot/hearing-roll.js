// A reporter's presses on a committee's roll (RollSheet). Each shows at once, and waits in the queue until the hub has answered it.
import { entryQueue } from './roll-entries.js';
import { after } from './circuit.js';
import { newId } from './press-queue.js';

/**
 * @typedef {object} Press A member's vote, or without a member the roll's result with the count that was on the screen.
 * @property {string} id
 * @property {number} at
 * @property {string} bill
 * @property {number} round
 * @property {string} answer
 * @property {string} [member]
 * @property {string} [name]
 * @property {number} [ayes]
 * @property {number} [noes]
 * @property {string} [words] What the desk's Details held.
 */

// The hub's answer to a press can arrive before the page that shows it. A press without an answer for this long is said to wait.
const shownWithin = 3000;

/** @type {WeakMap<HTMLElement, () => void>} */
const running = new WeakMap();

/** @param {Element} parent @param {string} selector */
const all = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** @param {HTMLElement} element @param {string} words */
function write(element, words) {
    if (element.textContent !== words) element.textContent = words;
}

/** @param {HTMLElement} root @param {import('./circuit.js').Owner} owner @param {{ topic: string }} settings */
export function start(root, owner, { topic }) {
    running.get(root)?.();
    const queue = entryQueue(owner, topic, () => { settle(); draw(); });
    const waiting = () => /** @type {Press[]} */ (queue.waiting);
    const settle = after(shownWithin + 100, () => { recent = waiting(); draw(); });
    let recent = waiting();
    /** @type {Element | null} */
    let pressed = null;

    /** @param {HTMLElement} sheet @param {HTMLElement} row */
    function voteIn(sheet, row) {
        const { bill, round } = sheet.dataset, refused = all(root, '[data-refused]').map(one => one.dataset.refused);
        const presses = recent.filter(press => press.bill === bill && `${press.round}` === round && press.member === row.dataset.member);
        return presses.filter(press => !refused.includes(press.id)).pop()?.answer ?? row.dataset.vote;
    }

    /** @param {HTMLElement} sheet */
    function count(sheet) {
        const votes = all(sheet, '[data-member]').map(row => voteIn(sheet, row));
        return { ayes: votes.filter(vote => vote === 'Aye').length, noes: votes.filter(vote => vote === 'No').length };
    }

    function draw() {
        // A result takes the sheet away, and the focus with it.
        if (pressed && !pressed.isConnected) {
            if (document.activeElement === document.body) root.querySelector('section')?.focus();
            pressed = null;
        }
        for (const sheet of all(root, '[data-round]')) {
            for (const row of all(sheet, '[data-member]')) {
                const vote = voteIn(sheet, row);
                for (const button of row.querySelectorAll('button')) button.setAttribute('aria-pressed', `${button.value === vote}`);
            }
            const { ayes, noes } = count(sheet);
            write(all(sheet, '.count')[0], `${ayes}–${noes}`);
            sheet.querySelector('fieldset')?.removeAttribute('disabled');
        }
        const unsent = queue.isStalled || waiting()[0]?.at <= Date.now() - shownWithin ? waiting().length : 0;
        const words = `${unsent} ${unsent === 1 ? 'press is' : 'presses are'} waiting for the connection. Go on, and keep this tab open.`;
        write(all(root, '.unsent')[0], unsent ? words : '');
    }

    /** @param {Event} event */
    function press({ target }) {
        const button = /** @type {Element} */ (target).closest('button'), sheet = button?.closest('[data-round]');
        if (!button || !(sheet instanceof HTMLElement)) return;
        const row = button.closest('li')?.dataset, { bill = '', round } = sheet.dataset;
        const words = /** @type {HTMLInputElement | null} */ (root.querySelector('#said'))?.value;
        const what = row ? { member: row.member, name: row.name } : { ...count(sheet), words };
        const entry = { id: newId(), at: Date.now(), bill, round: Number(round), answer: button.value, ...what };
        [recent, pressed] = [[...recent, entry], button];
        queue.add(entry);
    }

    function stop() {
        queue.stop();
        settle.stop();
        watching.disconnect();
        root.removeEventListener('click', press);
    }

    const watching = new MutationObserver(draw);
    watching.observe(root, { subtree: true, childList: true, attributeFilter: ['data-vote', 'data-round', 'data-refused'] });
    root.addEventListener('click', press);
    running.set(root, stop);
    draw();
    return { stop };
}
