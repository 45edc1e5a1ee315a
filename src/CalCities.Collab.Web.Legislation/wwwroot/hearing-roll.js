// A reporter's presses on a committee's roll (RollSheet). Each press shows at once, and stays queued until the hub has answered.
// Hearing rooms have poor reception, so the count on the screen includes the votes that still wait. A result carries that count, and
// the hub refuses the result unless the hub's own count is the same.
import { debounce } from './circuit.js';
import { setText } from './notes.js';
import { newId, rollQueueAt } from './press-queue.js';

/** The server shows a recorded press within this time. A press that is unanswered for longer is reported as waiting. */
const shownWithinMs = 3000;

const markVoteKind = 'hearings.mark-vote';
const reportRollKind = 'hearings.report-roll';

/** @type {WeakMap<HTMLElement, HearingRoll>} */
const rollsByRoot = new WeakMap();

/** @param {Element} parent @param {string} selector */
const all = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** A sheet's bill and round. A bill's roll call gets a new round when it is reconsidered. @param {HTMLElement} sheet */
const rollOf = sheet => ({ bill: sheet.dataset.bill, round: Number(sheet.dataset.round) });

class HearingRoll {
    listening = new AbortController();
    pageChanges = new MutationObserver(() => this.draw());

    /** Once the queue has been quiet for a while, answered presses are forgotten, and any that still wait are reported as overdue. */
    refreshAfterPause = debounce(shownWithinMs + 100, () => this.forgetAnswered());

    /** @type {Element | null} */
    lastButton = null;

    /** @param {HTMLElement} root @param {string} stream */
    constructor(root, stream) {
        this.root = root;
        this.stream = stream;
        this.queue = rollQueueAt(stream);

        /** The messages that wait, and those answered so recently that the server may not have drawn them yet. @type {any[]} */
        this.recentMessages = this.queue.waiting.map(press => press.command);

        const { signal } = this.listening;
        root.addEventListener('click', event => this.takeClick(event), { signal });
        addEventListener('presses', () => this.onQueueChanged(), { signal });
        this.pageChanges.observe(root, { subtree: true, childList: true, attributeFilter: ['data-vote', 'data-round', 'data-refused'] });
        this.draw();
    }

    stop() {
        this.listening.abort();
        this.pageChanges.disconnect();
        this.refreshAfterPause.stop();
    }

    onQueueChanged() {
        this.refreshAfterPause();
        this.draw();
    }

    forgetAnswered() {
        this.recentMessages = this.queue.waiting.map(press => press.command);
        this.draw();
    }

    /** @param {Event} event */
    takeClick(event) {
        const button = /** @type {Element} */ (event.target).closest('button');
        const sheet = button?.closest('[data-round]');
        if (!button || !(sheet instanceof HTMLElement)) return;

        this.lastButton = button;

        // A button in a legislator's row enters a vote. Any other button on the sheet reports the result.
        const member = button.closest('li')?.dataset.member;
        if (member) this.enqueue(markVoteKind, { ...rollOf(sheet), member, ballot: button.value });
        else this.enqueue(reportRollKind, { ...rollOf(sheet), moment: this.resultOf(sheet, button.value) });
    }

    /** The result as the hub's Moment: its kind, the count, and the details typed in. @param {HTMLElement} sheet @param {string} kind */
    resultOf(sheet, kind) {
        const details = /** @type {HTMLInputElement | null} */ (this.root.querySelector('#said'));
        return { kind, ...this.countVotes(sheet), words: details?.value ?? '' };
    }

    /** Queues a message for the hub, as Press.cs reads it. @param {string} kind @param {object} fields */
    enqueue(kind, fields) {
        const message = { id: newId(), stream: this.stream, kind, command: fields };
        this.recentMessages.push(message);
        this.queue.add({ command: message, name: 'An entry on the roll' });
    }

    /**
     * A row shows its last recent press, or else what the hub has.
     * @param {HTMLElement} sheet
     * @param {HTMLElement} row
     */
    shownVote(sheet, row) {
        const { bill, round } = rollOf(sheet);
        const voteMessages = this.recentMessages.filter(message => message.kind === markVoteKind);
        const marks = voteMessages.map(message => message.command);
        const lastMark = marks.findLast(mark => mark.bill === bill && mark.round === round && mark.member === row.dataset.member);
        return lastMark?.ballot ?? row.dataset.vote;
    }

    /** @param {HTMLElement} sheet */
    countVotes(sheet) {
        const votes = all(sheet, '[data-member]').map(row => this.shownVote(sheet, row));
        const ayes = votes.filter(vote => vote === 'Aye').length;
        const noes = votes.filter(vote => vote === 'No').length;
        return { ayes, noes };
    }

    /** RollAnswers.razor lists each refused press. Such a press must not count again when its note is dismissed. */
    forgetRefused() {
        const refusedIds = all(this.root, '[data-refused]').map(note => note.dataset.refused);
        this.recentMessages = this.recentMessages.filter(message => !refusedIds.includes(message.id));
    }

    draw() {
        this.forgetRefused();
        this.keepFocus();
        for (const sheet of all(this.root, '[data-round]')) this.drawSheet(sheet);
        setText(all(this.root, '.unsent')[0], this.waitingSentence());
    }

    /** Reporting a result removes the sheet with the focused button, so the focus moves to the surrounding section. */
    keepFocus() {
        if (!this.lastButton || this.lastButton.isConnected) return;
        this.lastButton = null;
        if (document.activeElement === document.body) this.root.querySelector('section')?.focus();
    }

    /** @param {HTMLElement} sheet */
    drawSheet(sheet) {
        for (const row of all(sheet, '[data-member]')) {
            const vote = this.shownVote(sheet, row);
            for (const button of row.querySelectorAll('button')) button.setAttribute('aria-pressed', `${button.value === vote}`);
        }

        const { ayes, noes } = this.countVotes(sheet);
        setText(all(sheet, '.count')[0], `${ayes}–${noes}`);

        // The buttons are disabled until this script can take their clicks.
        sheet.querySelector('fieldset')?.removeAttribute('disabled');
    }

    waitingSentence() {
        const { waiting, isStalled } = this.queue;
        if (!waiting.length) return '';

        const isOverdue = Date.now() - waiting[0].at >= shownWithinMs;
        if (!isStalled && !isOverdue) return '';

        const presses = waiting.length === 1 ? '1 press is' : `${waiting.length} presses are`;
        return `${presses} waiting for the connection. Go on, and keep this tab open.`;
    }
}

/** @param {HTMLElement} root @param {import('./circuit.js').Owner} _owner @param {{ stream: string }} settings */
export function start(root, _owner, { stream }) {
    // The server calls start again if the connection was lost before the first call returned.
    rollsByRoot.get(root)?.stop();

    const roll = new HearingRoll(root, stream);
    rollsByRoot.set(root, roll);
    return roll;
}
