// What a discussion does without the server: a post's menu, Reply, Quote, the place and a phone's tabs. The rest is in posts.js.
import { boxAround } from './composer.js';
import { notify, setText } from './notes.js';

const maxQuoted = 300, maxPreview = 200;

/** How far each tab was scrolled. @type {Record<string, number>} */
let scrolled = {};

/** @type {Record<string, (button: HTMLElement) => void>} */
export const actions = {
    toggle(button) {
        button.setAttribute('aria-expanded', `${button.getAttribute('aria-expanded') === 'false'}`);
        button.nextElementSibling?.querySelector('[aria-expanded]')?.setAttribute('aria-expanded', 'false');
    },
    reply: button => cite(button, true),
    quote: button => cite(button, false),
    quoteSelection(button) {
        const words = selectedWords()?.words;
        if (words) cite(words, false);
        button.hidden = true;
    },
    showArrivals: button => button.dispatchEvent(new Event('showarrivals', { bubbles: true })),
    find(button) {
        actions.toggle(button);
        openTab(/** @type {HTMLElement} */ (button.closest('.debate')), 'posts');
        if (matchMedia('(hover: hover)').matches) button.nextElementSibling?.querySelector('input')?.focus({ preventScroll: true });
    },
};

/** Where the title bar ends. @param {Element} section */
export const upperEdge = section => Math.max(0, section.querySelector('.thread-bar, .room-stands')?.getBoundingClientRect().bottom ?? 0);

/** The present text of the post in which something is selected, and the selection. */
function selectedWords() {
    const selection = getSelection();
    if (!selection?.rangeCount || selection.isCollapsed) return null;
    const range = selection.getRangeAt(0).cloneRange(), { startContainer: node } = range;
    const words = (node instanceof Element ? node : node.parentElement)?.closest('.post > article > .words');
    if (!words?.parentElement?.querySelector('[data-local="quote"]')) return null;
    if (words.contains(range.endContainer)) return { words, range };
    // A triple click selects up to the start of the next text, which may be in the next post.
    range.setEnd(words, words.childNodes.length);
    return `${range}`.replace(/\s/g, '') === `${selection}`.replace(/\s/g, '') ? { words, range } : null;
}

/** A phone has its own menu above the selection, so there the button is below it. */
function placeQuoteButton() {
    const button = /** @type {HTMLElement | null} */ (document.querySelector('.quote-selection:not(#live[hidden] *)'));
    const box = selectedWords()?.range.getBoundingClientRect();
    if (!button || (!box && button.hidden)) return;
    button.hidden = !box;
    if (!box) return;
    button.style.top = `${matchMedia('(hover: hover)').matches ? box.top - 50 : box.bottom + 24}px`;
    button.style.left = `${Math.min(box.left, innerWidth - 100)}px`;
}

/** "19 of 22" names the first post in sight, or the last one at the end of the page. */
function showPlace() {
    const section = document.querySelector('.debate:not(#live[hidden] *)'), place = section?.querySelector('.place');
    if (!section || !place) return;
    const rows = /** @type {HTMLElement[]} */ ([...section.querySelectorAll('.posts > li')]), edge = upperEdge(section) + 40;
    const isAtEnd = scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 2;
    const row = (!isAtEnd && rows.find(one => one.getBoundingClientRect().bottom > edge)) || rows.at(-1);
    if (!row?.offsetParent) return;
    const count = Math.max(Number(section.querySelector('.room')?.getAttribute('data-count')), Number(rows.at(-1)?.dataset.row));
    setText(place, `${row.dataset.row} of ${count}`);
}

for (const type of ['scroll', 'selectionchange']) document.addEventListener(type, placeQuoteButton, { passive: true });
for (const type of ['scroll', 'rowschanged']) document.addEventListener(type, showPlace, { passive: true });
addEventListener('live', showPlace);

// What is scrolled into view must clear the title bar (hub.css).
const barSizes = new ResizeObserver(bars => {
    const height = Math.max(...bars.map(bar => bar.target.getBoundingClientRect().height));
    if (height) document.documentElement.style.setProperty('--thread-bar', `${height}px`);
});

// A phone's keyboard covers the bottom of the window without making it shorter.
for (const type of ['resize', 'scroll']) {
    visualViewport?.addEventListener(type, () => {
        const { height, offsetTop, scale } = /** @type {VisualViewport} */ (visualViewport);
        const covered = scale > 1.01 ? 0 : Math.max(0, Math.round(innerHeight - height - offsetTop));
        for (const dock of document.querySelectorAll('div.dock')) {
            /** @type {HTMLElement} */ (dock).style.setProperty('--keyboard', `${covered}px`);
        }
    });
}

// The page holds only some of the posts. The browser doesn't wait for anything once it begins to print, so this request blocks.
addEventListener('beforeprint', () => {
    const room = document.querySelector('.debate:not(#live[hidden] *) .room'), request = new XMLHttpRequest();
    if (!room) return;
    request.open('GET', `${location.pathname}/print`, false);
    request.send();
    const posts = new DOMParser().parseFromString(request.responseText, 'text/html').querySelector('.all-posts');
    if (!posts) return;
    room.after(posts);
    addEventListener('afterprint', () => posts.remove(), { once: true });
});

/** @param {HTMLElement} section */
export function start(section) {
    scrolled = {};
    barSizes.disconnect();
    for (const bar of section.querySelectorAll('.thread-bar')) barSizes.observe(bar);
    section.querySelector('.place:empty')?.append(document.querySelector('#first-look .place')?.textContent ?? '');
    showPlace();
    // The press would otherwise end the selection that it quotes.
    section.addEventListener('mousedown', event => {
        if (/** @type {Element} */ (event.target).closest('.quote-selection')) event.preventDefault();
    });
    section.addEventListener('pressed', event => {
        const button = /** @type {HTMLElement} */ (event.target), more = button.closest('.actions > .folded')?.previousElementSibling;
        if (!(more instanceof HTMLElement) || button.dataset.local === 'toggle') return;
        const isProposal = button.dataset.key === 'propose';   // its form takes the focus
        if (document.activeElement === button && !isProposal) more.focus({ preventScroll: true });
        actions.toggle(more);
        if (isProposal) openTab(section, 'overview');
    });
}

/** Puts the words that are selected in a post into the writing box, or its beginning. @param {Element} button @param {boolean} isReply */
function cite(button, isReply) {
    const row = /** @type {HTMLElement} */ (button.closest('li.post')), text = row.querySelector('.words');
    const box = row.closest('.room')?.parentElement?.querySelector('.dock > .composer');
    if (row.closest('[data-closed]')) return void notify('This discussion is closed.');
    if (!(box instanceof HTMLElement) || !text) return void notify('This page is still loading. Press again.');
    const selected = selectedWords(), range = selected?.words === text ? selected.range : null;
    const marked = range ? [...`${getSelection()}`.trim()].slice(0, maxQuoted).join('') : '';
    const copy = /** @type {Element} */ (marked ? range?.cloneContents() : text.cloneNode(true));
    for (const struck of copy.querySelectorAll('del')) struck.replaceWith(`[struck: ${struck.textContent}]`);
    const whole = `${copy.textContent}`.replace(/\s+/g, ' ').trim(), limit = marked ? maxQuoted : maxPreview;
    const words = whole.length > limit ? `${whole.slice(0, limit).replace(/ \S*$/, '')} …` : whole;
    const post = row.id.slice('post-'.length), by = `${row.querySelector('.by b')?.textContent}`;
    boxAround(box).cite({ post, revision: Number(row.dataset.revision), marked, by, words, ...isReply && { replyTo: post } });
}

/**
 * On a phone a discussion shows its "posts" or its "overview". Both stay on the page, so a draft in either survives the switch.
 * @param {HTMLElement} section
 * @param {string} name
 */
export function openTab(section, name) {
    const parts = section.querySelector('.thread-bar > .parts'), before = section.dataset.tab;
    if (!parts?.getClientRects().length || !before || before === name) return;
    const hadFocus = parts.contains(document.activeElement);
    scrolled[before] = scrollY;
    section.dataset.tab = name;
    for (const link of parts.querySelectorAll('a')) {
        if (link.search === `?tab=${name}`) history.replaceState(history.state, '', link.href);
        // The link that she pressed is hidden now, and the other one has its place.
        else if (hadFocus) link.focus({ preventScroll: true });
    }
    scrollTo({ top: scrolled[name] ?? 0, behavior: 'instant' });
}

addEventListener('click', event => {
    const link = /** @type {Element} */ (event.target).closest('a'), section = link?.closest('.debate');
    if (!(section instanceof HTMLElement) || link?.pathname !== location.pathname) return;
    const target = document.getElementById(link.hash.slice(1));
    const name = target?.closest('.about') ? 'overview' : link.closest('.parts') && new URLSearchParams(link.search).get('tab');
    if (!name || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    openTab(section, name);
    target?.scrollIntoView();
}, true);
