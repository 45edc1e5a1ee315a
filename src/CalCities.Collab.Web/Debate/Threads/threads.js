// What a discussion does without the server: a post's menu, Reply, Quote and a phone's tabs. What needs the circuit is in posts.js.
import { composerIn } from './composer.js';
import { notify } from './presses.js';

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
};

/** @param {HTMLElement} section */
export function start(section) {
    scrolled = {};
    section.addEventListener('pressed', event => {
        const button = /** @type {HTMLElement} */ (event.target), more = button.closest('.actions > .folded')?.previousElementSibling;
        if (!(more instanceof HTMLElement) || button.dataset.local === 'toggle') return;
        const isProposal = button.dataset.press?.startsWith('propose ');   // its form takes the focus
        if (document.activeElement === button && !isProposal) more.focus({ preventScroll: true });
        actions.toggle(more);
        if (isProposal) openTab(section, 'overview');
    });
}

/** Puts the words that are selected in a post into the writing box, or its beginning. @param {Element} button @param {boolean} isReply */
function cite(button, isReply) {
    const row = /** @type {HTMLElement} */ (button.closest('li.post')), text = row.querySelector('.words');
    const box = row.closest('.room')?.parentElement?.querySelector(':scope > .composer'), selection = getSelection();
    if (!(box instanceof HTMLElement) || !text) {
        const isClosed = document.querySelector('.closed-note');
        return void notify(isClosed ? 'This discussion is closed.' : 'This page is still loading. Press again.');
    }
    const range = selection?.rangeCount ? selection.getRangeAt(0) : null;
    const marked = range && text.contains(range.commonAncestorContainer) ? [...`${selection}`.trim()].slice(0, maxQuoted).join('') : '';
    const copy = /** @type {Element} */ (marked ? range?.cloneContents() : text.cloneNode(true));
    for (const struck of copy.querySelectorAll('del')) struck.replaceWith(`[struck: ${struck.textContent}]`);
    const whole = `${copy.textContent}`.replace(/\s+/g, ' ').trim(), limit = marked ? maxQuoted : maxPreview;
    const words = whole.length > limit ? `${whole.slice(0, limit).replace(/ \S*$/, '')} …` : whole;
    const post = row.id.slice('post-'.length), by = `${row.querySelector('.by b')?.textContent}`;
    composerIn(box).cite({ post, revision: Number(row.dataset.revision), marked, by, words, ...isReply && { replyTo: post } });
}

/**
 * On a phone a discussion shows its "posts" or its "overview". Both stay on the page, so a draft in either survives the switch.
 * @param {HTMLElement} section
 * @param {string} name
 */
export function openTab(section, name) {
    const tabs = section.querySelector(':scope > .tabs'), before = section.dataset.tab;
    if (!tabs?.getClientRects().length || !before || before === name) return;
    scrolled[before] = scrollY;
    section.dataset.tab = name;
    for (const link of tabs.querySelectorAll('a')) {
        if (link.search !== `?tab=${name}`) {
            link.removeAttribute('aria-current');
            continue;
        }
        link.setAttribute('aria-current', 'page');
        history.replaceState(history.state, '', link.href);
    }
    scrollTo({ top: scrolled[name] ?? 0, behavior: 'instant' });
}

addEventListener('click', event => {
    const link = /** @type {Element} */ (event.target).closest('a'), section = link?.closest('.debate');
    if (!(section instanceof HTMLElement) || link?.pathname !== location.pathname) return;
    const target = document.getElementById(link.hash.slice(1));
    const name = target?.closest('.about') ? 'overview' : link.closest('.tabs') && new URLSearchParams(link.search).get('tab');
    if (!name || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    openTab(section, name);
    target?.scrollIntoView();
}, true);
