// A reporter's presses on a committee's roll (RollSheet). Each shows at once, and waits in the queue until the hub has answered it.
// Hearing rooms have poor reception, so the count on the screen includes the votes that still wait. A result carries that count, and
// the hub refuses it unless its own count is the same.
import { debounce } from './circuit.js';
import { setText } from './notes.js';
import { newId, rollQueueAt } from './press-queue.js';

/** The page shows a recorded press within this time. One that is unanswered for longer is reported as waiting. */
const shownWithin = 3000;

const markVoteKind = 'hearings.mark-vote';
const reportRollKind = 'hearings.report-roll';

/** @type {WeakMap<HTMLElement, HearingRoll>} */
const running = new WeakMap();

/** @param {Element} parent @param {string} selector */
const all = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** The bill and the round of a sheet, as its commands name them. @param {HTMLElement} sheet */
const rollOf = sheet => ({ bill: sheet.dataset.bill, round: Number(sheet.dataset.round) });

class HearingRoll {
    listening = new AbortController();
    pageChanges = new MutationObserver(() => this.draw());
    forgetAnsweredSoon = debounce(shownWithin + 100, () => this.forgetAnswered());

    /** @type {Element | null} */
    lastButton = null;

    /** @param {HTMLElement} root @param {string} stream */
    constructor(root, stream) {
        this.root = root;
        this.stream = stream;
        this.queue = rollQueueAt(stream);

        /** The commands that wait, and those that were answered a moment ago. @type {any[]} */
        this.recent = this.queue.waiting.map(press => press.command);

        const { signal } = this.listening;
        root.addEventListener('click', event => this.takeClick(event), { signal });
        addEventListener('presses', () => this.onQueueChanged(), { signal });
        this.pageChanges.observe(root, { subtree: true, childList: true, attributeFilter: ['data-vote', 'data-round', 'data-refused'] });
        this.draw();
    }

    stop() {
        this.listening.abort();
        this.pageChanges.disconnect();
        this.forgetAnsweredSoon.stop();
    }

    onQueueChanged() {
        this.forgetAnsweredSoon();
        this.draw();
    }

    forgetAnswered() {
        this.recent = this.queue.waiting.map(press => press.command);
        this.draw();
    }

    /** @param {Event} event */
    takeClick(event) {
        const button = /** @type {Element} */ (event.target).closest('button');
        const sheet = button?.closest('[data-round]');
        if (!button || !(sheet instanceof HTMLElement)) return;

        this.lastButton = button;
        const member = button.closest('li')?.dataset.member;
        if (member) this.enqueue(markVoteKind, { ...rollOf(sheet), member, ballot: button.value });
        else this.enqueue(reportRollKind, { ...rollOf(sheet), moment: this.resultOf(sheet, button.value) });
    }

    /** @param {HTMLElement} sheet @param {string} kind */
    resultOf(sheet, kind) {
        const details = /** @type {HTMLInputElement | null} */ (this.root.querySelector('#said'));
        return { kind, ...this.countVotes(sheet), words: details?.value ?? '' };
    }

    /** @param {string} kind @param {object} fields */
    enqueue(kind, fields) {
        const command = { id: newId(), stream: this.stream, kind, command: fields };
        this.recent.push(command);
        this.queue.add({ command, name: 'An entry on the roll' });
    }

    /**
     * A row shows its last recent press that wasn't refused, or else what the hub has.
     * @param {HTMLElement} sheet
     * @param {HTMLElement} row
     */
    shownVote(sheet, row) {
        const { bill, round } = rollOf(sheet);
        const refusedIds = all(this.root, '[data-refused]').map(note => note.dataset.refused);
        const marks = this.recent.filter(sent => sent.kind === markVoteKind && !refusedIds.includes(sent.id));
        const fields = marks.map(sent => sent.command);
        const last = fields.findLast(mark => mark.bill === bill && mark.round === round && mark.member === row.dataset.member);
        return last?.ballot ?? row.dataset.vote;
    }

    /** @param {HTMLElement} sheet */
    countVotes(sheet) {
        const votes = all(sheet, '[data-member]').map(row => this.shownVote(sheet, row));
        const ayes = votes.filter(vote => vote === 'Aye').length;
        const noes = votes.filter(vote => vote === 'No').length;
        return { ayes, noes };
    }

    draw() {
        this.keepFocus();
        for (const sheet of all(this.root, '[data-round]')) this.drawSheet(sheet);
        setText(all(this.root, '.unsent')[0], this.waitingSentence());
    }

    /** A result takes the sheet away, and the focus with it. */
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
        sheet.querySelector('fieldset')?.removeAttribute('disabled');
    }

    waitingSentence() {
        const { waiting, isStalled } = this.queue;
        if (!waiting.length) return '';

        const isOverdue = Date.now() - waiting[0].at >= shownWithin;
        if (!isStalled && !isOverdue) return '';

        const presses = waiting.length === 1 ? '1 press is' : `${waiting.length} presses are`;
        return `${presses} waiting for the connection. Go on, and keep this tab open.`;
    }
}

/** @param {HTMLElement} root @param {import('./circuit.js').Owner} _owner @param {{ stream: string }} settings */
export function start(root, _owner, { stream }) {
    // The hub calls this again if a lost connection swallowed the first answer.
    running.get(root)?.stop();

    const roll = new HearingRoll(root, stream);
    running.set(root, roll);
    return roll;
}
