// Buttons that work from the first paint, and while the connection is down.
//   data-press="text"    goes into the queue of the data-topic around it, and from there to the hub (Press.cs)
//   data-undo="text"     is sent in its place while the button is chosen
//   data-seen="7"        around it: what the page knows, by which the hub orders her choices (PressKnowledge)
//   data-last-only       around it: a press replaces those that wait
//   data-several         around buttons of which she can choose more than one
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

const late = 'It got no answer for half an hour. Check the page, then press again if it is missing.';

/** @param {string} selector */
const all = selector => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** @param {Element} element @param {string} name */
const around = (element, name) => element.closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? '';

/** @param {Element} element */
const queueOf = element => queueAt(around(element, 'topic'));

/** @param {HTMLElement} button */
const subjectOf = button => button.dataset.press?.split(' ')[1];

/** @param {HTMLElement} button @param {string} body */
const sends = (button, body) => body === button.dataset.press || body === button.dataset.undo;

/** The same words again would be read out again. @param {Element} element @param {string} words */
export function setText(element, words) {
    if (element.textContent !== words) element.textContent = words;
}

/**
 * @param {Element} element In the topic.
 * @param {(command: any, name?: string) => Promise<string | null>} receive Answers "", a refusal, or null if it can't tell yet.
 */
function connect(element, receive) {
    const queue = queueOf(element);
    return queue.connect(async ([command], isLate) => {
        const { name } = queue.waiting[0], refusal = isLate ? late : await receive(command, name);
        if (refusal && !isOnScreen(refusal)) notify(`${name}: ${refusal}`);
        return refusal === null ? 0 : 1;
    });
}

/** Sends a topic's presses over the circuit. @param {HTMLElement} root @param {import('./circuit.js').Owner} owner */
export const deliverTo = (root, owner) => ({ stop: connect(root, command => call(owner, 'OnPress', command)) });

/**
 * The circuit takes seconds on a slow line. A press on the first look that the hub records shows that at once.
 * @param {{ id: string, topic: string, body: string, seen: number, earlier: string[] }} command
 * @param {string} [name]
 */
async function sendByHttp({ earlier, seen, ...command }, name) {
    const token = '__RequestVerificationToken';
    const body = new URLSearchParams({
        ...command,
        seen: `${seen}`,
        member: document.documentElement.dataset.member ?? '',
        [token]: document.querySelector(`[name="${token}"]`)?.getAttribute('value') ?? '',
    });
    for (const id of earlier) body.append('earlier', id);
    const answer = await fetch('/presses', { method: 'POST', body, redirect: 'manual', signal: AbortSignal.timeout(2500) });
    if (answer.status !== 204) return null;

    const button = all('#first-look [data-press]').find(one => sends(one, command.body));
    const isUndone = button?.dataset.undo === command.body;
    for (const one of button?.parentElement?.querySelectorAll(':not([data-several]) > [aria-pressed]') ?? []) one.ariaPressed = 'false';
    if (button?.ariaPressed) button.ariaPressed = `${!isUndone}`;
    button?.parentElement?.toggleAttribute('data-outdated', true);
    dispatchEvent(new CustomEvent('recorded', { detail: `${name} is ${isUndone ? 'taken back' : 'recorded'}.` }));
    return '';
}

/** The last waiting press that decides whether a button is chosen. @param {HTMLElement} button */
function waitingFor(button) {
    const alike = queueOf(button).waiting.filter(press => press.subject === subjectOf(button));
    const isOneOfGroup = button.hasAttribute('aria-pressed') && !button.closest('[data-several]');
    return alike.findLast(press => isOneOfGroup || sends(button, press.command.body));
}

/** @param {HTMLElement} button @param {boolean} isChosen */
const bodyOf = (button, isChosen) => (isChosen && button.dataset.undo) || button.dataset.press;

/** @param {HTMLElement} button */
function enqueue(button) {
    const waiting = waitingFor(button);
    const isChosen = waiting ? waiting.command.body === button.dataset.press : button.ariaPressed === 'true';
    const command = { id: newId(), topic: around(button, 'topic'), body: bodyOf(button, isChosen), seen: Number(around(button, 'seen')) };
    const label = [...button.childNodes].map(part => part.textContent?.trim()).find(Boolean);
    const where = button.closest('article')?.getAttribute('aria-label');
    const name = button.dataset.name ?? `“${label}”${where ? ` (${where})` : ''}`;
    queueOf(button).add(command, name, { lastOnly: !!button.closest('[data-last-only]'), subject: subjectOf(button) });
    if (button.closest('#first-look') && !queueOf(button).send) addEventListener('live', connect(button, sendByHttp));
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

/** A waiting press marks its button, unless a later one undoes it. A ballot also has a line for it. */
function showPending() {
    for (const button of all('[data-press]')) {
        const isPending = waitingFor(button)?.command.body === bodyOf(button, button.ariaPressed === 'true');
        if (!isPending) button.removeAttribute('aria-busy');
        else if (!button.hasAttribute('aria-busy')) button.setAttribute('aria-busy', 'true');
    }
    for (const note of all('[data-part="unanswered"]')) {
        const button = note.parentElement?.querySelector('[aria-busy]'), queue = button && queueOf(button), press = queue?.waiting[0];
        if (!press) setText(note, '');
        else if (!queue.isStalled && Date.now() - press.at < resendEvery) setText(note, `${press.name} is being sent …`);
        else setText(note, `${press.name} is not confirmed yet. Keep this page open.`);
    }
}

/** @param {string} refusal */
const isOnScreen = refusal => all('.refusal').some(shown => {
    const { x, y, height } = shown.getBoundingClientRect();
    return shown.textContent === refusal && document.elementFromPoint(x + 20, y + height / 2) === shown;
});

/** @param {string} tag @param {object} values */
export const create = (tag, values) => Object.assign(document.createElement(tag), values);

/** Shows a message above the page until a button is pressed. @param {string} sentence @param {Record<string, () => void>} buttons */
export function notify(sentence, buttons = { Dismiss() { } }) {
    const list = document.getElementById('notes') ?? document.body.appendChild(create('div', { id: 'notes', className: 'connection col' }));
    const note = list.appendChild(create('div', { className: 'row', role: 'alert' }));
    note.append(create('p', { textContent: sentence, style: 'flex: 100%; margin: 0' }));
    for (const [textContent, act] of Object.entries(buttons)) {
        note.append(create('button', { className: 'btn quiet', textContent, onclick: () => { note.remove(); act(); } }));
    }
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
            const note = notify(`${what} not confirmed yet.`, { 'Stop trying': () => queue.store([]) });
            const link = { href: page, target: '_top', className: 'btn', textContent: 'Open its page to send it' };
            if (page) note.firstChild?.after(create('a', link));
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

const attributeFilter = ['data-press', 'aria-pressed'];
new MutationObserver(updatePage).observe(document.body, { childList: true, subtree: true, attributeFilter });
document.addEventListener('readystatechange', updatePage);
addEventListener('beforelive', updatePage);
addEventListener('presses', showPending);
addEventListener('presses', () => { if (stranded.size) reportStranded(); });
setInterval(checkWaitingPresses, 2000);
updatePage();
document.documentElement.dataset.takesPresses = '';
