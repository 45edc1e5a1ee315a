// The cursor and keys of a roll call on the stage (CallingRoll). A key is bound here, at once, to the row under the cursor and the vote on
// the screen. Only the clerk moves the cursor: nothing that the hub sends does, so no key can land on another name than she meant.
import { pageIsShown } from './circuit.js';
import { newId, rollQueueAt } from './press-queue.js';
import { ballots, commandFor } from './roll-commands.js';

const byKey = { y: 'Yes', n: 'No', a: 'Abstain', x: 'NoAnswer' };
const inWords = answer => ({ NoAnswer: 'No answer', NotVoting: 'Not voting' })[answer] ?? answer;

// A vote from a phone that has been on the screen for less than this may not have been noticed.
const noticedAfter = 2000;

/** Runs the grid inside `root` for every roll call of one meeting. The page's PressReceiver gets its entries. */
export function start(root, _owner, { stream }) {
    root.leave?.();   // the answer to a first call was lost with the line
    const queue = rollQueueAt(stream), listening = new AbortController();

    // The answers, and the words that ask for them, are in the stage's bar.
    const stage = root.closest('.chair-stage');
    let grid, cursor, said;

    // From the start of a roll call until the clerk's first key or press.
    let isFocusDue = false;

    // The names that the cursor stops at, fixed when she starts down the list. One who votes by phone after that is still a stop.
    let round;

    // By seat: when the row last needed a call, and its last entry until the row shows the hub's answer to it.
    const neededAt = new Map(), unanswered = new Map(), undoable = [];

    const rows = () => [...grid.querySelectorAll('[data-seat]')];
    const rowOf = seat => rows().find(row => row.dataset.seat === seat);
    const isAwaited = row => ['FirstCall', 'SecondCall'].includes(row.dataset.state);

    function needsCall(row) {
        const entry = unanswered.get(row.dataset.seat);
        return entry ? entry.removes || entry.answer === 'NoAnswer' : isAwaited(row);
    }

    /** The entered ballot that a row shows, if any. */
    function ballotOn(row) {
        const entry = unanswered.get(row.dataset.seat);
        if (entry) return !entry.removes && ballots.includes(entry.answer) ? entry.answer : undefined;
        return row.dataset.state === 'Entered' ? row.dataset.choice : undefined;
    }

    function beginRound() {
        const isFresh = row => performance.now() - neededAt.get(row.dataset.seat) < noticedAfter && !unanswered.has(row.dataset.seat);
        round ??= new Set(rows().filter(row => needsCall(row) || isFresh(row)).map(row => row.dataset.seat));
    }

    function goOn() {
        beginRound();
        round.delete(cursor.dataset.seat);
        const all = rows(), next = all.slice(all.indexOf(cursor) + 1).find(row => round.has(row.dataset.seat));
        if (next) moveTo(next);
        else goToFirst();
    }

    function goToFirst() {
        round = null;
        moveTo(rows().find(needsCall));
    }

    /** Without a row, everyone has been called: the keyboard stays in the grid, and a key too many enters nothing. */
    function moveTo(row) {
        if (row || !cursor) setStop(row ?? rows()[0]);
        cursor?.removeAttribute('aria-current');
        cursor = row;
        cursor?.setAttribute('aria-current', 'true');
    }

    /** The list is one stop of the Tab key. */
    function setStop(row) {
        const before = grid.querySelector('[data-seat][tabindex="0"]');
        if (before) before.tabIndex = -1;
        if (row) row.tabIndex = 0;
    }

    function focus({ scroll }) {
        const row = grid.querySelector('[data-seat][tabindex="0"]');
        row?.focus({ preventScroll: true });
        if (scroll) row?.scrollIntoView({ block: 'nearest' });
    }

    function send(entry) {
        const { vote, wording, seen } = grid.dataset;
        const sent = { id: newId(), vote: Number(vote), wording: Number(wording), ...entry };
        const command = { id: sent.id, stream, seen: Number(seen), undoes: sent.undoes, ...commandFor(sent) };
        unanswered.set(sent.seat, sent);
        queue.add({ command, name: 'An entry on the roll', subject: `${vote} ${sent.seat}`, source: sent });
        return sent;
    }

    function enter(row, answer) {
        if (!row) {
            said = 'No name is selected, so nothing was entered. Tap a name, or press Home.';
            return;
        }
        beginRound();
        const { seat, name, state } = row.dataset, before = ballotOn(row);
        const isLastCall = state === 'SecondCall' || unanswered.get(seat)?.answer === 'NoAnswer' || 'paper' in grid.dataset;
        if (answer === 'NoAnswer' && isLastCall) answer = 'NotVoting';
        undoable.push({ ...send({ seat, answer, replaces: state === 'Entered' || Boolean(before) }), before });
        said = `Last entry: ${inWords(answer)} for ${name}.`;
        round.delete(seat);
        neededAt.delete(seat);
        if (row === cursor) goOn();
    }

    function undo() {
        const last = undoable.pop(), row = last && rowOf(last.seat);
        said = row ? `Undone: ${inWords(last.answer)} for ${row.dataset.name}.` : 'There is nothing to undo.';
        if (!row) return;
        const { seat, answer, before, id: undoes } = last;
        if (answer !== before) send(before ? { seat, answer: before, replaces: true, undoes } : { seat, answer, removes: true, undoes });
        // The name that she had come to is still to be called.
        if (cursor) round?.add(cursor.dataset.seat);
        moveTo(row);
    }

    /** The row in the next column, to the left (-1) or right (1). */
    function beside(row, side) {
        const from = row.getBoundingClientRect();
        const away = other => {
            const to = other.getBoundingClientRect();
            return to.width && (to.x - from.x) * side > 1 ? Math.hypot(to.x - from.x, to.y - from.y) : Infinity;
        };
        return rows().reduce((best, other) => away(other) < away(best) ? other : best, row);
    }

    function arrow(key) {
        const all = rows(), from = cursor ?? grid.querySelector('[data-seat][tabindex="0"]'), place = all.indexOf(from);
        if (!cursor) return moveTo(from);
        if (key === 'ArrowLeft' || key === 'ArrowRight') return moveTo(beside(from, key === 'ArrowLeft' ? -1 : 1));
        moveTo(all[place + (key === 'ArrowUp' ? -1 : 1)] ?? from);
    }

    /** What a key does, if anything. One that is held down only moves. */
    function actOf({ key, target, repeat, altKey, ctrlKey, metaKey }) {
        const letter = key.toLowerCase(), once = act => repeat ? () => {} : act;
        if (ctrlKey || metaKey || altKey) return letter === 'z' && !altKey && once(undo);
        if (key.startsWith('Arrow')) return () => arrow(key);
        if (key === 'Home') return goToFirst;
        if (key === ' ') return !target.closest('.prompt') && (() => cursor && goOn());
        if (letter === 'u' || key === 'Backspace') return once(undo);
        return Object.hasOwn(byKey, letter) && once(() => enter(cursor, byKey[letter]));
    }

    function onKey(event) {
        if (!grid?.contains(event.target)) return;
        const act = event.target.matches('input') ? event.key === 'Enter' && (() => { event.target.value = ''; }) : actOf(event);
        if (!act) return;
        event.preventDefault();
        act();
        focus({ scroll: true });
        draw();
    }

    /** A press on a row never scrolls, so the next row is where the finger expects it. */
    function onPress({ target }) {
        if (!grid) return;
        const row = target.closest('[data-seat]'), answer = target.closest('[data-answer]');
        if (row) moveTo(row);
        else if (target.closest('[data-undo]')) undo();
        else if (answer) enter(cursor, answer.dataset.answer);
        else return;
        focus({ scroll: !row });
        draw();
    }

    function onSearch({ target }) {
        const plain = text => ` ${text.normalize('NFD').replace(/[\p{M}'’]/gu, '').replace(/[^\p{L}\p{N}]+/gu, ' ').toLowerCase()}`;
        const typed = plain(target.value).replace(/^ (the )?(city|town) of(?= \S)/, '').trimEnd();
        if (!typed) return;
        const begins = row => plain(row.querySelector('b').textContent).startsWith(typed);
        moveTo(rows().find(begins) ?? rows().find(row => plain(row.dataset.name).includes(typed)));
        cursor?.scrollIntoView({ block: 'nearest' });
        draw();
    }

    function open() {
        [cursor, round, said, undoable.length] = [null, null, '', 0];
        neededAt.clear();
        unanswered.clear();
        isFocusDue = false;
        if (!grid) return;
        for (const { source: entry } of queue.waiting) {
            if (entry?.vote === Number(grid.dataset.vote)) unanswered.set(entry.seat, entry);
        }
        grid.querySelector('fieldset').disabled = false;
        if (!('begins' in grid.dataset)) return moveTo(null);

        goToFirst();
        Promise.resolve(pageIsShown).then(() => {
            isFocusDue = true;
            if (grid && !document.activeElement.matches('input, select, textarea, .mud-dialog *')) focus({ scroll: true });
        });
    }

    /** The dialog that opened the vote closes a moment later, and hands the focus to its opener or to nothing. */
    function reclaimFocus() {
        if (isFocusDue && grid && document.activeElement.matches('body, [aria-haspopup]')) focus({ scroll: true });
    }

    /** The hub has drawn: another vote, or rows that say something else. */
    function look() {
        const now = root.querySelector('[data-vote]');
        if (now !== grid) {
            grid = now;
            open();
        }
        if (!grid) return;
        for (const row of rows()) {
            const { seat, answered } = row.dataset, isMine = unanswered.has(seat);
            if (isMine && unanswered.get(seat).id === answered) unanswered.delete(seat);
            if (isAwaited(row) && !isMine) neededAt.set(seat, Infinity);
            else if (neededAt.get(seat) === Infinity) neededAt.set(seat, performance.now());
        }
        if (cursor && !cursor.isConnected) moveTo(null);
        draw();
    }

    function draw() {
        if (!grid) return;
        for (const row of rows()) row.toggleAttribute('data-sending', unanswered.has(row.dataset.seat));
        grid.toggleAttribute('data-entered', undoable.length > 0);
        const waiting = queue.waiting.length, stalled = waiting && queue.isStalled;
        write('last', stalled ? `${said} Waiting to be sent: ${waiting}. Keep this page open.` : said);
        const isAnyoneLeft = rows().some(needsCall);
        write('now', isAnyoneLeft ? 'Tap a name to enter a spoken vote.' : 'Everyone has been called.');
        const { cue, called } = cursorInWords();
        write('cue', cue);
        write('called', called);
    }

    function cursorInWords() {
        if (!cursor) return { cue: '', called: '' };
        const { name, state, choice } = cursor.dataset;
        if (state === 'Settled' && choice) return { cue: 'Voted on a device, and only they can change it', called: name };
        if (!needsCall(cursor) || 'paper' in grid.dataset) return { cue: 'Tap the answer for', called: name };
        const cue = 'hasDevice' in cursor.dataset ? 'Is remote, and can vote on a device. Wait, or say' : 'Say this, then tap the answer';
        return { cue, called: `“${name}, how do you vote?”` };
    }

    function write(part, words) {
        const place = stage.querySelector(`[data-part="${part}"]`);
        if (place.textContent !== words) place.textContent = words;   // the same again would be read out again
    }

    const drawn = new MutationObserver(look);
    drawn.observe(root, { subtree: true, childList: true, attributeFilter: ['data-state', 'data-answered'] });
    root.addEventListener('keydown', onKey, { signal: listening.signal });
    root.addEventListener('input', onSearch, { signal: listening.signal });
    stage.addEventListener('click', onPress, { signal: listening.signal });
    const dialogs = new MutationObserver(reclaimFocus);
    dialogs.observe(document.body, { subtree: true, childList: true });
    document.addEventListener('focusin', reclaimFocus, { signal: listening.signal });
    for (const type of ['keydown', 'pointerdown', 'click'])
        document.addEventListener(type, () => { isFocusDue = false; }, { capture: true, signal: listening.signal });
    addEventListener('presses', draw, { signal: listening.signal });
    look();
    root.leave = () => { drawn.disconnect(); dialogs.disconnect(); listening.abort(); };
    return { stop: root.leave };
}
