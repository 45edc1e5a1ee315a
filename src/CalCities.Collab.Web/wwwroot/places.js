// The side bar's unread counts, the keys that go to the search box, and the pages that it offers as recent.
// Counts are asked for when a page opens or the tab comes back into sight, never because of a post: thousands may have a page open.
import { deviceCopy, deviceSwitch } from './drafts.js';

const recent = deviceCopy('recent'), slashKey = deviceSwitch('slash');

/** @returns {string[]} */
export const recentPages = () => (recent.read() ?? []).filter((/** @type {string} */ path) => path !== location.pathname);

/** Leaving a discussion sends its last read marks, which should arrive first. */
const afterLeaving = 700;

/** @type {Record<string, number>} */
let counts = {};
let askedAt = '', waiting = 0;

function show() {
    for (const badge of document.querySelectorAll('.places .count')) {
        const count = counts[badge.parentElement?.getAttribute('href') ?? ''];
        const spoken = Object.assign(document.createElement('span'), { className: 'vh', textContent: ' unread' });
        badge.replaceChildren(...count ? [` ${count}`, spoken] : []);
    }
}

async function ask() {
    try {
        const answer = await fetch('/me/unread', { priority: 'low', redirect: 'manual' });
        if (answer.ok) counts = await answer.json();
        show();
    } catch {
        // Without a connection the last counts stay.
    }
}

function askIfMoved() {
    const here = document.querySelector('.places')?.getAttribute('data-here');
    if (!here || here === askedAt) return;
    askedAt = here;
    if (/^\/(bills|threads|groups)\/[^/]+$/.test(location.pathname)) recent.write([location.pathname, ...recentPages()].slice(0, 7));
    clearTimeout(waiting);
    waiting = setTimeout(ask, afterLeaving);
}

new MutationObserver(askIfMoved).observe(document.body, { subtree: true, attributeFilter: ['data-here'] });
// The inbox has marked all posts as read, or undone that.
new MutationObserver(ask).observe(document.body, { subtree: true, attributeFilter: ['data-marked'] });
document.addEventListener('visibilitychange', () => { if (askedAt && !document.hidden) ask(); });
for (const update of [askIfMoved, show]) addEventListener('live', update);
askIfMoved();

addEventListener('keydown', event => {
    const isTyping = event.target instanceof Element && event.target.closest('input, select, textarea');
    const isShortcut = event.ctrlKey || event.metaKey ? event.key === 'k' : event.key === '/' && !isTyping && !slashKey.isOff();
    const box = document.getElementById('find');
    if (!isShortcut || event.defaultPrevented || !box) return;
    event.preventDefault();
    box.focus();
});

// Speech input can type a slash by accident, so that key can be turned off.
addEventListener('click', ({ target }) => {
    const choice = document.getElementById('slash-key');
    if (!(choice instanceof HTMLInputElement)) return;
    if (target === choice) slashKey.set(choice.checked);
    else choice.checked = !slashKey.isOff();
});

const loadSuggestions = () => { if (document.activeElement?.id === 'find') import('./suggestions.js').catch(() => { }); };
for (const type of ['focusin', 'input']) addEventListener(type, loadSuggestions);
loadSuggestions();
