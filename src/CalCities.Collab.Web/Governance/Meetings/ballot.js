// The browser's part of a member's own ballot or objection: the press is kept until the hub has answered it.
import { call, keeper, newId, resendEvery } from './unanswered.js';

// An objection has no choice.
const underWay = choice => choice ? `Sending your vote, ${choice} …` : 'Sending your objection …';
const unconfirmed = choice => `${choice ?? 'Your objection'} is not confirmed yet: the hub can’t be reached. Keep this page open.`;

/** Takes the presses on the ballot of one meeting; `owner` is its component on the server. */
export function keep(root, owner, { member, topic }) {
    root.leave?.();   // the answer to a first call was lost with the line
    const unanswered = keeper(member, topic, send);
    const listening = new AbortController();

    /** Stands in the receipt's place while the kept ballot has no answer: on the ballot that was pressed, and on no other. */
    function say(words) {
        const body = unanswered.kept?.body, note = document.querySelector('#ballot [data-part="unanswered"]');
        const isShown = [...document.querySelectorAll('#ballot [data-ballot]')].some(button => button.dataset.ballot === body);
        const sentence = words && isShown ? words(JSON.parse(body).choice) : '';
        if (note && note.textContent !== sentence) note.textContent = sentence;   // the same again would be read out again
    }

    async function send({ id, body }, moment) {
        say(moment === 'fresh' ? underWay : unconfirmed);
        const patience = setTimeout(say, resendEvery, unconfirmed);
        const answer = JSON.parse(body).choice ? call(owner, 'Cast', id, body, moment) : call(owner, 'SendObjection', id, body);
        const isAnswered = await answer.catch(() => false);
        clearTimeout(patience);
        say(isAnswered ? null : unconfirmed);
        return isAnswered;
    }

    // Before Blazor hears it, which would lose the press with the connection; after shell.js, which stops presses that nobody meant.
    document.addEventListener('click', event => {
        const button = event.target.closest?.('[data-ballot]');
        if (button?.closest('[data-topic]').dataset.topic !== topic) return;
        event.stopPropagation();
        unanswered.press({ id: newId(), body: button.dataset.ballot });
        say(underWay);
    }, { capture: true, signal: listening.signal });

    unanswered.resume();
    root.leave = () => { unanswered.stop(); listening.abort(); };
    return { stop: root.leave };
}
