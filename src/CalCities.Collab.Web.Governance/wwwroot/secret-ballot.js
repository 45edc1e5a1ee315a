// A voter's secret ballot. The choice is read here and encrypted; only the encrypted ballot is stored and sent.
import { makeBallot } from './belenios.js';
import { partsOf } from './secret-parts.js';
import { call } from './circuit.js';
import { isExpired, newId, queueAt } from './press-queue.js';

const blank = 'choice-blank';
const checking = 'The hub is checking your ballot. It isn’t cast yet: keep this page open.';
const unconfirmed = 'Your ballot isn’t cast yet: the hub is busy or can’t be reached. Keep this page open, and it is sent again.';

/** Takes the press on the ballot of one round; `owner` is its component on the server. */
export function vote(root, owner, { place, election, most }) {
    const { on, say, refuse, stop } = partsOf(root, () => disconnect());
    const queue = queueAt(place);
    const inputs = () => [...root.querySelectorAll('input')];
    let isBusy = false;

    function wait(sentence) {
        isBusy = !!sentence;
        say(sentence);
        for (const input of inputs()) input.disabled = isBusy;
        root.querySelector('[data-act]')?.setAttribute('aria-disabled', isBusy);
    }

    async function send([press]) {
        const { id, ballot } = press.command;
        if (isExpired(press)) {
            wait('');
            refuse('Your ballot didn’t reach the hub. Mark it and cast it again.');
            return 1;
        }
        if (!queue.isStalled || !isBusy) wait(checking);
        const refusal = await call(owner, 'Cast', id, ballot).catch(() => null);
        wait(refusal === null ? unconfirmed : '');
        if (refusal) refuse(refusal);
        if (refusal === '') root.querySelector('[data-part="receipt"]').focus();
        return refusal === null ? 0 : 1;
    }

    on('change', 'input', changed => {
        for (const other of inputs()) if (changed.checked && (other.value === blank) !== (changed.value === blank)) other.checked = false;
    });

    on('click', '[data-act="cast"]', async () => {
        if (isBusy) return;
        const marked = inputs().filter(input => input.checked).map(input => input.value);
        // An untouched ballot is no blank: a stray press must not use up the vote.
        if (!marked.length) return refuse('Mark a candidate, or “Leave it blank”.');
        if (marked.length > most) return refuse(`Mark no more than ${most}.`);
        refuse('');
        wait('Encrypting your ballot …');
        try {
            const chosen = marked.filter(value => value !== blank).map(value => Number(value.split('-')[1]));
            const command = { id: newId(), ballot: await makeBallot(election, chosen) };
            queue.add({ command, name: 'Your ballot' }, { replacesWaiting: true });
        } catch {
            wait('');
            refuse('This browser couldn’t encrypt your ballot. Reload the page, or use another browser.');
        }
    });

    const disconnect = queue.connect(send);
    return { stop };
}
