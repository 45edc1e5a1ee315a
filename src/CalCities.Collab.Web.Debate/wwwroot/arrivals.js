// The button above the writing box: it counts the posts that have come and found no room, and leads to the first of them.
import { setText } from './notes.js';

/** By discussion, the number of the last post that was on the screen. It outlasts a pause of the circuit. @type {Map<string, number>} */
const seenUpTo = new Map();

/** The discussions whose last post was in sight when their tab was hidden. @type {Set<string>} */
const leftAtEnd = new Set();

/**
 * @param {HTMLElement} section
 * @param {object} page
 * @param {() => number} page.upperEdge Where the posts come into sight.
 * @param {() => number} page.lowerEdge Where the writing box begins.
 * @param {() => boolean} page.isHiding Whether changes are held back.
 * @param {(anchor: string) => void} page.goTo
 */
export function countArrivals(section, { upperEdge, lowerEdge, isHiding, goTo }) {
    const button = /** @type {HTMLElement} */ (section.querySelector('.arrivals')), stream = section.dataset.stream ?? '';
    const rows = () => /** @type {HTMLElement[]} */ ([...section.querySelectorAll('.posts > li')]);
    const cards = () => [...section.querySelectorAll('.question-card')];
    const room = /** @type {HTMLElement} */ (section.querySelector('.room'));
    const total = () => Math.max(Number(room.dataset.count), Number(rows().at(-1)?.dataset.row ?? 0));
    const unseen = () => total() - (seenUpTo.get(stream) ?? 0);
    const seenCards = new Set(cards().map(card => card.id));
    const newCard = () => cards().find(card => !seenCards.has(card.id));
    if (!leftAtEnd.has(stream)) seenUpTo.set(stream, total());

    // In a meeting, a reader at the end of the posts stays there, as long as no press can be aimed at them. On the chair's stage they
    // have no buttons. Elsewhere only a mouse shows that she is away from them.
    const scroller = section.closest('.in-meeting')?.querySelector('.thread-posts');
    const hasNoButtons = section.closest('[data-follows-posts]') !== null;
    const mouse = matchMedia('(hover: hover) and (not (any-pointer: coarse)) and (width > 56.25em)');
    const mayMove = () => hasNoButtons || (mouse.matches && !section.matches(':hover, :focus-within'));
    let isAtEnd = true, lastTop = 0;
    scroller?.addEventListener('scroll', () => {
        // Only scrolling up leaves the end. The list may have grown since it was scrolled down.
        const isNearEnd = scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight < 24;
        isAtEnd = isNearEnd || (isAtEnd && scroller.scrollTop >= lastTop);
        lastTop = scroller.scrollTop;
    });

    /** All of it is in sight, or enough of a long one. @param {Element} element */
    function isShown(element) {
        const { top, bottom, height } = element.getBoundingClientRect(), edge = lowerEdge();
        const isClipped = element.matches('.question-card:is([data-held="new"], li[data-held="cut"] *)');
        return height > 1 && !isClipped && (bottom <= edge + 1 || top < (upperEdge() + edge) / 2);
    }

    function label() {
        const count = unseen();
        if (count > 0) return `${count} new ${count === 1 ? 'post' : 'posts'}`;
        if (newCard()) return 'New poll';
        return isHiding() ? 'Show changes' : '';
    }

    /** Scrolls to the last post, with as much room below it as keeps the topmost post whole. @param {Element} list */
    function showEnd(list) {
        const last = rows().at(-1), margin = parseFloat(getComputedStyle(list).paddingTop);
        if (last) {
            const height = lowerEdge() - list.getBoundingClientRect().top - margin, end = last.getBoundingClientRect().bottom;
            const heightFrom = (/** @type {Element} */ row) => end - row.getBoundingClientRect().top;
            const topmost = rows().find(row => heightFrom(row) <= height);
            const slack = topmost && topmost !== rows()[0] ? Math.floor(height - heightFrom(topmost)) : 0;
            /** @type {HTMLElement} */ (list).style.setProperty('--slack', `${slack}px`);
        }
        list.scrollTop = list.scrollHeight;
        lastTop = list.scrollTop;
    }

    function update() {
        if (scroller && isAtEnd && mayMove()) showEnd(scroller);
        if (!document.hidden) {
            const last = rows().filter(row => Number(row.dataset.row) > (seenUpTo.get(stream) ?? 0)).findLast(isShown);
            if (last) seenUpTo.set(stream, Number(last.dataset.row));
            for (const card of cards()) if (!seenCards.has(card.id) && isShown(card)) seenCards.add(card.id);
        }
        const words = label(), title = document.hidden && unseen() > 0 ? words : undefined;
        setText(button, words);
        if (button.hidden !== !words) button.hidden = !words;
        // tab-title.js
        if (!title) button.removeAttribute('data-tab-title');
        else if (button.dataset.tabTitle !== title) button.dataset.tabTitle = title;
    }

    /** False if nothing new waits below. */
    function goToFirst() {
        const anchor = unseen() > 0 ? `number-${(seenUpTo.get(stream) ?? 0) + 1}` : newCard()?.id;
        if (anchor) goTo(anchor);
        return !!anchor;
    }

    /** Someone who had read to the end returns to the first post that she hasn't. Anyone else was still reading where she left. */
    function onVisibilityChange() {
        const last = rows().at(-1);
        if (document.hidden && unseen() === 0 && (!last || last.getBoundingClientRect().top < lowerEdge())) leftAtEnd.add(stream);
        const hasReturned = !document.hidden && leftAtEnd.delete(stream) && goToFirst();
        update();
        return hasReturned;
    }

    if (scroller) new ResizeObserver(update).observe(scroller);
    return { update, goToFirst, onVisibilityChange };
}
