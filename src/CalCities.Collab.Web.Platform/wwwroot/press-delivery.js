// Carries queued commands to the hub: over the circuit to a PressReceiver, or by HTTP to PressEndpoint until there is a circuit.
import { call, pageIsShown } from './circuit.js';
import { notify } from './notes.js';
import { isExpired, queueAt, rollQueueAt } from './press-queue.js';

/**
 * What a queued press sends to the hub, as Press.cs reads it.
 * @typedef {object} PressMessage
 * @property {string} id
 * @property {string} stream
 * @property {string} kind
 * @property {object} command The command's fields.
 * @property {string} [subject] The part of the page that the press is about.
 * @property {number} [seen] How much of the stream the page had shown at the press.
 * @property {string[]} [earlier] The ids of the presses that this one replaces.
 * @property {string} [undoes] The id of the press that this one undoes.
 */

/** @typedef {import('./press-queue.js').Press} Press */

// A circuit takes 32 KB in a message, and a press with all its earlier ids is nearly 1 KB.
const maxBatch = 30;

/** How far from a refusal's left edge, in pixels, isOnScreen checks whether something covers the text. */
const textInset = 20;

const httpTimeoutMs = 2500;
const tooLateSentence = 'It got no answer for half an hour. Check the page, then press again if it is missing.';

/** True if the page already shows this refusal where the person can see it. @param {string} refusal */
function isOnScreen(refusal) {
    for (const shown of document.querySelectorAll('.refusal')) {
        const { x, y, height } = shown.getBoundingClientRect();
        const isUncovered = document.elementFromPoint(x + textInset, y + height / 2) === shown;
        if (shown.textContent === refusal && isUncovered) return true;
    }
    return false;
}

/**
 * Shows each refusal above the page, unless the refusal is already on the screen.
 * @param {Press[]} presses
 * @param {string[]} sentences One for each answered press, in order. A sentence is empty if there is nothing to show.
 */
function showRefusals(presses, sentences) {
    const messages = new Set();
    for (const [index, sentence] of sentences.entries()) {
        if (sentence && !isOnScreen(sentence)) messages.add(`${presses[index].name}: ${sentence}`);
    }
    for (const message of messages) notify(message);
}

/**
 * Wraps a send function, so that a press which has waited too long is dropped instead of sent. A send function returns how many
 * presses were answered.
 * @param {import('./press-queue.js').Send} send
 * @returns {import('./press-queue.js').Send}
 */
const unlessExpired = send => async presses => {
    // The oldest press is first. If it hasn't expired, none has.
    if (!isExpired(presses[0])) return send(presses);

    // The press counts as answered, so the queue drops it.
    showRefusals(presses, [tooLateSentence]);
    return 1;
};

/**
 * Sends a stream's presses to its PressReceiver, which calls this function once the page is live.
 * @param {HTMLElement} root
 * @param {import('./circuit.js').Owner} receiver
 */
export async function deliverTo(root, receiver) {
    const stream = root.dataset.stream ?? '';
    await pageIsShown;

    /** @type {import('./press-queue.js').Send} */
    async function sendBatch(presses) {
        const commands = presses.slice(0, maxBatch).map(press => press.command);
        const sentences = await call(receiver, 'ReceivePresses', commands);
        showRefusals(presses, sentences);
        return sentences.length;
    }

    const disconnectButtons = queueAt(stream).connect(unlessExpired(sendBatch));
    // A roll call's entries are sent however late they are. Each entry names its vote, so it can't be counted in another vote.
    const disconnectRoll = rollQueueAt(stream).connect(sendBatch);

    function stop() {
        disconnectButtons();
        disconnectRoll();
        removeEventListener('beforeresume', stop);
    }

    // A paused page resumes with a new circuit, and so with a new receiver.
    addEventListener('beforeresume', stop);
    return { stop };
}

/** True if the hub recorded the message's command. @param {PressMessage} message */
async function sendByHttp(message) {
    const tokenName = '__RequestVerificationToken';
    const body = new URLSearchParams({
        press: JSON.stringify(message),
        member: document.documentElement.dataset.member ?? '',
        [tokenName]: document.querySelector(`[name="${tokenName}"]`)?.getAttribute('value') ?? '',
    });
    const answer = await fetch('/presses', { method: 'POST', body, redirect: 'manual', signal: AbortSignal.timeout(httpTimeoutMs) });
    return answer.status === 204;
}

/**
 * Sends a stream's presses by HTTP, one at a time, until the page is live.
 * @param {string} stream
 * @param {(press: Press) => void} showRecorded
 */
export function deliverByHttp(stream, showRecorded) {
    /** @type {import('./press-queue.js').Send} */
    async function sendFirst([press]) {
        const isRecorded = await sendByHttp(press.command);

        // A refused press stays in the queue until the circuit sends it again, and its page can show why.
        if (!isRecorded) return 0;
        showRecorded(press);
        return 1;
    }

    const disconnect = queueAt(stream).connect(unlessExpired(sendFirst));
    addEventListener('live', disconnect);
}
