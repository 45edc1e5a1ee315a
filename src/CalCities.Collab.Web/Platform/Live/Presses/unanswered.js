// What a page asks of the hub through its circuit. A post or a ballot stays in the draft store until it is answered.
import { draftKeys, storedDraft, unansweredPrefix } from './drafts.js';

// While the connection is away a call would wait for ever, and so would one whose answer was lost with it.
export const line = { isDown: false, pending: new Set(), back: new Set() };
document.getElementById('components-reconnect-modal')?.addEventListener('components-reconnect-state-changed', ({ detail: { state } }) => {
    line.isDown = state !== 'hide';
    if (line.isDown) for (const fail of line.pending) fail(new Error('The connection was lost.'));
    else for (const act of line.back) act();
});

// Until the first look has gone (first-look.js), what the circuit draws has no place on the screen.
export const pageIsShown = document.getElementById('first-look') && new Promise(go => addEventListener('live', go));

export function call(owner, method, ...args) {
    return new Promise((done, fail) => {
        if (line.isDown) return fail(new Error('There is no connection.'));
        // The hub itself tries for half a minute before it says that it can't tell.
        const timer = setTimeout(() => fail(new Error('No answer.')), 45_000);
        line.pending.add(fail);
        owner.invokeMethodAsync(method, ...args).then(done, fail).finally(() => { clearTimeout(timer); line.pending.delete(fail); });
    });
}

/** A command's id, made where the person acts. */
export const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

export const after = (delay, act) => {
    let timer;
    return Object.assign(() => { clearTimeout(timer); timer = setTimeout(act, delay); }, { stop: () => clearTimeout(timer) });
};

// What got no answer is sent again so often, and as long as a page tries to connect; later its sender would not expect it.
export const resendEvery = 5000;
const resendFor = 30 * 60_000;

/** Whether something of this member's waits at a place that begins so. */
export const waitsBelow = (member, place) => draftKeys(`${unansweredPrefix}${member} ${place}`).length > 0;

/**
 * Keeps the last command that a member pressed at one place. `send(command, moment)` resolves to true when it is answered, with yes or no.
 * The moment is 'fresh' right after the press, 'again' for any later try, and 'late' when it is to be given up.
 */
export function keeper(member, place, send) {
    // Whoever had this tab before: nothing of theirs is sent by, or left to, another.
    const own = `${unansweredPrefix}${member} `;
    for (const key of draftKeys(unansweredPrefix)) if (!key.startsWith(own)) storedDraft(key).remove();
    const stored = storedDraft(own + place);
    const later = after(resendEvery, deliver);
    let kept = stored.read(), isUntried = false, isSending = false, isStopped = false;

    async function deliver() {
        if (!kept || isSending || isStopped) return;
        const sent = kept, age = Math.abs(Date.now() - sent.at);
        const moment = age > resendFor ? 'late' : isUntried && age < resendEvery ? 'fresh' : 'again';
        [isUntried, isSending] = [false, true];
        const isAnswered = await send(sent.command, moment).catch(() => false);
        isSending = false;
        if (isStopped) return;
        if (kept !== sent) deliver();
        else if (isAnswered) forget();
        else later();
    }

    /** Sends what is kept, now and whenever the connection is back. */
    function resume() {
        line.back.add(deliver);
        deliver();
    }

    function forget() {
        kept = null;
        stored.remove();
    }

    return {
        get kept() { return kept?.command; },
        press(command) {
            [kept, isUntried] = [{ command, at: Date.now() }, true];
            // Where the store is full, this one lasts as long as the page. An earlier one must not be sent in its place.
            if (!stored.write(kept)) stored.remove();
            resume();
        },
        resume,
        forget,
        stop() { isStopped = true; later.stop(); line.back.delete(deliver); },
    };
}
