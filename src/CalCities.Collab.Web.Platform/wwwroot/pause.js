// A tab that has been hidden for five minutes gives up its circuit. It gets a new one when it is seen again, or when one of the
// member's own groups starts to meet, so that a call to vote arrives.
import { connection } from './circuit.js';
import { queues } from './press-queue.js';

/** @typedef {{ identity: string, isMeeting: boolean }} Status See PausedTabs.cs. */
/** @typedef {{ pauseCircuit(): Promise<boolean>, resumeCircuit(): Promise<boolean> }} Circuits */

const pauseAfter = 5 * 60_000, checkEvery = 30_000;

/** The hub keeps a paused page for two hours. After that, it is loaded again. */
const resumeWithin = 110 * 60_000;

/** A new circuit draws the page from its address. Other pages hold more than that, such as a ranking or a meeting's ballot. */
const readingPages = /^\/(more|inbox|directory|meetings|hearings|letters|(threads|bills|groups|cities|people)(\/(?!new$)[^/]+)?)?$/;
const unfinished = '#first-look, .post .composer, .refusal:not([hidden], :empty), [data-tab-title]:not(.arrivals)';

const blazor = () => /** @type {Circuits} */ (Reflect.get(window, 'Blazor'));

/** @type {{ identity: string, since: number, unlock: () => void } | null} */
let paused = null;
let hiddenAt = Date.now(), pathWithInput = '', checking = Promise.resolve();

function canPause() {
    if (!document.hidden || Date.now() - hiddenAt < pauseAfter || connection.isDown) return false;
    if (!readingPages.test(location.pathname) || pathWithInput === location.pathname) return false;
    return !document.querySelector(unfinished) && [...queues.values()].every(queue => !queue.waiting.length);
}

/** @returns {Promise<Status | null>} Null if the hub can't be reached. */
async function fetchStatus() {
    try {
        const answer = await fetch('/me/tab-status', { signal: AbortSignal.timeout(10_000) });
        return answer.ok ? await answer.json() : null;
    } catch {
        return null;
    }
}

/** A browser may freeze a hidden tab that holds no lock, and it would then miss a meeting. */
function holdLock() {
    let unlock = () => { };
    const released = new Promise(done => { unlock = () => done(null); });
    navigator.locks?.request('paused', { mode: 'shared' }, () => released).catch(() => { });
    return unlock;
}

/** Keeps the page as tall as it is while the new circuit draws it, then puts the scroll position and the focus back. */
function keepPlace() {
    const old = document.querySelector('main'), top = scrollY, focused = document.activeElement;
    document.body.style.minHeight = `${document.body.scrollHeight}px`;
    new MutationObserver((_, observer) => {
        if (old?.isConnected || !document.querySelector('#live > [data-complete]')) return;
        observer.disconnect();
        document.body.style.minHeight = '';
        // A discussion goes back to a post instead (posts.js).
        if (!document.querySelector('.debate')) scrollTo({ top, behavior: 'instant' });
        const box = focused?.closest('.composer') && document.querySelector('.composer textarea');
        const twin = box ?? document.getElementById(focused?.id ?? '');
        if (twin instanceof HTMLElement) twin.focus({ preventScroll: true });
    }).observe(document.body, { childList: true, subtree: true });
}

async function check() {
    const status = (paused || canPause()) && await fetchStatus();
    if (!status) return;
    // A private discussion must not stay in the tab of someone who has been signed out.
    const isSame = status.identity === paused?.identity;
    if (paused && (!document.hidden || status.isMeeting || !isSame)) {
        const isRecent = Date.now() - paused.since < resumeWithin;
        paused.unlock();
        paused = null;
        dispatchEvent(new Event('beforeresume'));
        keepPlace();
        // A reload keeps what was typed into a form while the page was paused (form-drafts.js). A new circuit would empty the form.
        const canResume = isSame && isRecent && pathWithInput !== location.pathname;
        if (!canResume || !await blazor().resumeCircuit().catch(() => false)) location.reload();
    } else if (!paused && !status.isMeeting && canPause()) {
        const since = Date.now();
        await blazor().pauseCircuit().catch(() => false);
        // After a reconnect, Blazor returns true without pausing, and resuming would then end the circuit. Only its event tells.
        if (!connection.isPaused) return;
        paused = { identity: status.identity, since, unlock: holdLock() };
        // The tab won't hear if a post is withheld, so what it shows now is never shown again. A new circuit draws a new <main>.
        document.querySelector('main')?.setAttribute('data-paused', '');
    }
}

const checkInTurn = () => { checking = checking.then(check); };

// The writing box keeps its own draft. What is entered in another form may be only in the circuit.
document.addEventListener('input', ({ target }) => {
    const isSafe = target instanceof Element && target.closest('.composer :is(textarea, [type="checkbox"]), header.bar, [role="search"]');
    if (!isSafe) pathWithInput = location.pathname;
}, true);
document.addEventListener('visibilitychange', () => {
    hiddenAt = Date.now();
    checkInTurn();
});
addEventListener('online', checkInTurn);
setInterval(checkInTurn, checkEvery);
