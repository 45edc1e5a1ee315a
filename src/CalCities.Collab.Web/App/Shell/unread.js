// Writes into the side bar how many discussions have unread posts. It asks when a page opens and when the tab comes back into sight,
// never because of a post: thousands may have a page open.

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
    clearTimeout(waiting);
    waiting = setTimeout(ask, afterLeaving);
}

new MutationObserver(askIfMoved).observe(document.body, { subtree: true, attributeFilter: ['data-here'] });
document.addEventListener('visibilitychange', () => { if (askedAt && !document.hidden) ask(); });
addEventListener('live', show);
askIfMoved();
