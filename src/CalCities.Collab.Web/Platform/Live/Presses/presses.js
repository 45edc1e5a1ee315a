// Buttons that work from the first paint, and while the connection is down.
//   data-press="text"    goes into the queue of the data-topic around it, and from there to the Press method of that topic's component
//   data-last-only       beside data-topic: a press replaces those that wait
//   data-local="name"    calls actions[name](button) of the module that the data-script around it names; on a check box, a bare
//                        data-local lets it be used in a first look
//   data-script="./x.js" also has the module's start(element) called, once the element is shown
import './shell.js';
import './menus.js';
import { call, reloadIfStartFailed } from './circuit.js';
import { newId, queueAt, queues, resendEvery, resendFor } from './press-queue.js';

/** @type {Map<string, { start(root: HTMLElement): void, actions: Record<string, (button: HTMLElement) => void> }>} */
const modules = new Map();
const started = new WeakSet();

/** The actions that choose something, each with the one that takes it back. */
const toggles = [['agree', 'unagree'], ['pick', 'unpick'], ['set-support', 'clear-support']];

/** @param {string} selector */
const all = selector => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** @param {Element} element */
const queueOf = element => queueAt(element.closest('[data-topic]')?.getAttribute('data-topic') ?? '');

/** The same words again would be read out again. @param {Element} element @param {string} words */
export function setText(element, words) {
    if (element.textContent !== words) element.textContent = words;
}

/**
 * Sends a topic's presses to `owner.Press`, which answers "", a refusal, or null if it can't tell yet.
 * @param {HTMLElement} root
 * @param {import('./circuit.js').Owner} owner
 */
export function deliverTo(root, owner) {
    const queue = queueOf(root);
    const stop = queue.connect(async ([{ id, body }], attempt) => {
        const { name } = queue.waiting[0], refusal = await call(owner, 'Press', id, body, attempt);
        if (refusal && !isOnScreen(refusal)) notify(`${name}: ${refusal}`);
        return refusal === null ? 0 : 1;
    });
    return { stop };
}

/** @param {HTMLElement} button */
function enqueue(button) {
    const queue = queueOf(button), body = button.dataset.press, lastOnly = !!button.closest('[data-last-only]');
    if (!lastOnly && queue.waiting.at(-1)?.command.body === body) return;
    const label = [...button.childNodes].map(part => part.textContent?.trim()).find(Boolean);
    const where = button.closest('article')?.getAttribute('aria-label');
    const name = button.dataset.name ?? `“${label}”${where ? ` (${where})` : ''}`;
    queue.add({ id: newId(), body }, name, { lastOnly });
    if (button.closest('#first-look')) queue.deliverEarly(command => recordByHttp(button, name, command));
}

/**
 * The circuit takes seconds on a slow line. A press on the first look that the hub records shows that at once.
 * @param {HTMLElement} button
 * @param {string} name
 * @param {{ id: string, body: string }} command
 */
async function recordByHttp(button, name, command) {
    const token = '__RequestVerificationToken';
    const body = new URLSearchParams({
        ...command,
        topic: button.closest('[data-topic]')?.getAttribute('data-topic') ?? '',
        member: document.documentElement.dataset.member ?? '',
        [token]: document.querySelector(`[name="${token}"]`)?.getAttribute('value') ?? '',
    });
    const answer = await fetch('/presses', { method: 'POST', body, redirect: 'manual', signal: AbortSignal.timeout(2500) });
    if (answer.status !== 204) return false;
    if (!button.isConnected) return true;
    const isChosen = !command.body.startsWith('unagree ');
    for (const one of button.parentElement?.querySelectorAll(':not([data-several]) > [aria-pressed]') ?? []) showChosen(one, false);
    showChosen(button, isChosen);
    const receipt = button.closest('#ballot')?.querySelector('.receipt');
    if (receipt) setText(receipt, `${name} is recorded.`);
    else dispatchEvent(new CustomEvent('recorded', { detail: `${name} is ${isChosen ? 'recorded' : 'taken back'}.` }));
    return true;
}

/** A toggle's next press must undo what it shows. @param {Element} button @param {boolean} isChosen */
function showChosen(button, isChosen) {
    button.ariaPressed = `${isChosen}`;
    const [action, ...rest] = button.getAttribute('data-press')?.split(' ') ?? [];
    const toggle = toggles.find(actions => actions.includes(action));
    if (toggle) button.setAttribute('data-press', [toggle[isChosen ? 1 : 0], ...rest].join(' '));
}

/** Nothing is awaited once the module is loaded, because iOS opens its keyboard only during the press itself. @param {HTMLElement} root */
async function startScript(root, then = () => { }) {
    const file = root.dataset.script ?? '';
    if (!modules.has(file)) modules.set(file, await import(file));
    const hasArrived = document.readyState !== 'loading' || root.nextSibling || root.parentElement?.nextSibling;
    if (hasArrived && root.isConnected && !started.has(root)) {
        started.add(root);
        modules.get(file)?.start(root);
    }
    then();
}

/** @param {HTMLElement} button */
function runLocally(button) {
    const root = /** @type {HTMLElement} */ (button.closest('[data-script]')), typed = root.querySelector('textarea')?.value;
    const refuse = () => notify('This page is still loading, so nothing was done. Press again, or reload it.');
    startScript(root, () => {
        if (!button.isConnected || root.querySelector('textarea')?.value !== typed) refuse();
        else modules.get(root.dataset.script ?? '')?.actions[button.dataset.local ?? ''](button);
    }).catch(refuse);
}

/** A waiting press marks its button. A ballot also has a line for it, in place of the receipt. */
function showPending() {
    for (const button of all('[data-press]')) {
        const isPending = queueOf(button).waiting.some(press => press.command.body === button.dataset.press);
        if (!isPending) button.removeAttribute('aria-busy');
        else if (!button.hasAttribute('aria-busy')) button.setAttribute('aria-busy', 'true');
    }
    for (const note of all('[data-part="unanswered"]')) {
        const button = note.parentElement?.querySelector('[aria-busy]'), queue = button && queueOf(button), press = queue?.waiting[0];
        if (!press) setText(note, '');
        else if (!queue.isStalled && Date.now() - press.at < resendEvery) setText(note, `${press.name} is being sent …`);
        else setText(note, `${press.name} is not confirmed yet: the hub can’t be reached. Keep this page open.`);
    }
}

/** @param {string} refusal */
const isOnScreen = refusal => all('.refusal').some(shown => {
    const { x, y, height } = shown.getBoundingClientRect();
    return shown.textContent === refusal && document.elementFromPoint(x + 20, y + height / 2) === shown;
});

/** Shows a message above the page until its button is pressed. @param {string} sentence */
export function notify(sentence, label = 'Dismiss', onPress = () => { }) {
    const create = (/** @type {string} */ tag, values = {}) => Object.assign(document.createElement(tag), values);
    const list = document.getElementById('notes')
        ?? document.body.appendChild(create('div', { id: 'notes', className: 'connection col' }));
    const note = list.appendChild(create('div', { className: 'row', role: 'alert' }));
    const onclick = () => { note.remove(); onPress(); };
    note.append(create('p', { textContent: sentence, style: 'flex: 100%; margin: 0' }));
    note.append(create('button', { className: 'btn quiet', textContent: label, onclick }));
    return note;
}

/** Queues that had no component at the last check, with their message once it is shown. @type {Map<object, HTMLElement | null>} */
const stranded = new Map();

/** A press can't be sent if the person has left its page, or its part of the page has gone. */
function reportStranded() {
    for (const queue of queues.values()) {
        const [{ name = 'A press', page = '' } = {}, ...others] = queue.waiting;
        if (!queue.waiting.length || queue.send || queue.isSending || document.getElementById('first-look')) {
            stranded.get(queue)?.remove();
            stranded.delete(queue);
        } else if (!stranded.has(queue)) {
            stranded.set(queue, null);
        } else if (!stranded.get(queue)) {
            const what = others.length ? `${name} and ${others.length} more are` : `${name} is`;
            const note = notify(`${what} not confirmed yet.`, 'Stop trying', () => queue.store([]));
            const link = { href: page, target: '_top', className: 'btn', textContent: 'Open its page to send it' };
            if (page) note.firstChild?.after(Object.assign(document.createElement('a'), link));
            stranded.set(queue, note);
        }
    }
}

function checkWaitingPresses() {
    const waiting = [...queues.values()].flatMap(queue => queue.waiting);
    if (!waiting.length) return;
    showPending();
    reportStranded();
    if (waiting.some(press => Date.now() - press.at < resendFor)) reloadIfStartFailed();
}

function updatePage() {
    // A script that fails to load is reported when its button is pressed.
    for (const root of all('[data-script]:not(#live[hidden] *)')) startScript(root).catch(() => { });
    showPending();
}

// After shell.js, which stops presses that nobody meant. Before Blazor, which would lose them with the connection.
document.addEventListener('click', event => {
    const button = /** @type {Element} */ (event.target).closest('button[data-press], button[data-local]');
    if (!(button instanceof HTMLElement)) return;
    event.stopPropagation();
    if (button.dataset.press) enqueue(button);
    else runLocally(button);
    button.dispatchEvent(new Event('pressed', { bubbles: true }));
}, true);

new MutationObserver(updatePage).observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-press'] });
document.addEventListener('readystatechange', updatePage);
addEventListener('beforelive', updatePage);
addEventListener('presses', showPending);
addEventListener('presses', () => { if (stranded.size) reportStranded(); });
setInterval(checkWaitingPresses, 2000);
updatePage();
document.documentElement.dataset.takesPresses = '';
