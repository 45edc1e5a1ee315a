// Turns an entry on the clerk's roll into the meeting's command (MeetingCommand.Floor.cs).

/**
 * @typedef {object} RollEntry
 * @property {string} id
 * @property {number} vote
 * @property {number} wording
 * @property {string} seat
 * @property {string} answer One of CalledAnswer.cs.
 * @property {boolean} [replaces] The row showed an entered ballot, which this one may replace.
 * @property {boolean} [removes] The entry takes its answer out.
 * @property {string} [undoes] The id of the entry that this one undoes.
 */

export const ballots = ['Yes', 'No', 'Abstain'];

/** @param {RollEntry} entry */
export function commandFor({ vote, wording, seat, answer, replaces = false, removes = false }) {
    const isBallot = ballots.includes(answer);
    if (isBallot && removes) return { kind: 'meetings.take-out-ballot', command: { vote, seat, entered: answer } };
    if (isBallot) return { kind: 'meetings.enter-ballot', command: { vote, seat, choice: answer, wording, replaces } };
    if (removes) return { kind: 'meetings.take-back-silence', command: { vote, seat } };
    if (answer === 'NoAnswer') return { kind: 'meetings.call-again', command: { vote, seat } };
    return { kind: 'meetings.mark-silent', command: { vote, seat, silence: 'NotVoting' } };
}
