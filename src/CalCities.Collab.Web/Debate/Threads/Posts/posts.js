// The browser's part of reading a thread: it keeps the place while posts come and go, and leads to a post or to the writing box.
import { showPositions } from './bill-positions.js';
import { call, pageIsShown } from './circuit.js';
import { actionOf } from './patch.js';
import { deliverTo, notify } from './presses.js';
import { markReading } from './reading.js';
import { openTab, upperEdge } from './threads.js';

/** The posts in `room`: keeps the place, follows permalinks, tells the server what was read and whether the end is in sight. */
export async function follow(room, owner) {
    await pageIsShown;
    room.leave?.();   // the answer to a first call was lost with the line
    const posts = room.querySelector('ol.posts');
    const [section, card] = [room.closest('section'), room.parentElement];
    const writingBox = () => card.querySelector(':scope > .composer');
    const listening = new AbortController();
    const on = (target, name, act, more) => target.addEventListener(name, act, { signal: listening.signal, ...more });
    const delivery = deliverTo(section, owner);
    const positions = new Map();
    let kept = null, sought = null, focused = null, pressed = null, wasAtEnd = true;
    // We keep the scroll position ourselves, because Safari has no scroll anchoring.
    document.documentElement.style.overflowAnchor = 'none';

    const top = element => element.getBoundingClientRect().top;

    function keep(element) {
        kept = element ? { element, top: top(element), at: scrollY } : null;
    }

    const saveAnchor = () => keep(scrollAnchor());

    /** What the reader is working in, else the end of the posts if they can see it, else the first post in sight. */
    function scrollAnchor() {
        const [last, active] = [card.querySelector(':scope > .writing'), document.activeElement];
        if (active?.closest('.post-filters')) return card;
        const used = scrollsOutsidePosts(active) ? active : active?.closest('.question-card, li.post');
        if (used && inSight(used)) return used;
        if (top(last) > 0 && top(last) < lowerEdge()) return last;
        return [...posts.children].find(inSight) ?? last;
    }

    /** The title bar stays in place, and so does the overview while it is beside the posts. */
    function scrollsOutsidePosts(element) {
        return section.contains(element) && !card.contains(element) && !element.closest('.thread-bar')
            && !(element.closest('.about') && card.offsetParent);
    }

    /** A docked writing box covers what is behind it. */
    function lowerEdge() {
        const box = writingBox();
        return box && top(box) > 0 ? Math.min(innerHeight, top(box)) : innerHeight;
    }

    const inSight = element => {
        const { top, bottom } = element.getBoundingClientRect();
        return bottom > upperEdge(section) + 8 && top < innerHeight;
    };

    const marks = markReading(room, posts, owner, lowerEdge);

    function reportAtEnd() {
        const last = posts.lastElementChild;
        const isAtEnd = !last || last.getBoundingClientRect().top < innerHeight;
        if (isAtEnd === wasAtEnd) return;
        wasAtEnd = isAtEnd;
        call(owner, 'AtEnd', isAtEnd).catch(() => { });
    }

    let moved = false;
    on(window, 'scroll', () => {
        if (moved) return;
        moved = true;
        requestAnimationFrame(() => { moved = false; saveAnchor(); reportAtEnd(); marks.look(); });
    }, { passive: true });
    on(window, 'resize', () => { saveAnchor(); marks.look(); });
    for (const name of ['focusin', 'input']) on(section, name, saveAnchor);
    // A press above the posts may unfold something and push them down. Not every browser gives the pressed button the focus.
    const keepPressed = ({ target }) => keep(scrollsOutsidePosts(target) ? target : scrollAnchor());
    for (const name of ['click', 'pressed']) on(section, name, keepPressed, { capture: true });
    on(document, 'visibilitychange', () => { marks.tell(); marks.look(); });

    const watching = new MutationObserver(() => {
        // Who has neither scrolled nor touched the discussion is reading what stands above it, and that may still be loading.
        const readsAbove = scrollY === 0 && !section.contains(document.activeElement) && !document.querySelector('.talk-page');
        if (kept?.element.isConnected && !readsAbove) {
            // Measured in the page, not the window: one may have scrolled in this frame. Unless the page is now too short for that place.
            const scrolled = kept.at > document.documentElement.scrollHeight - innerHeight ? 0 : scrollY - kept.at;
            const shift = kept.element.getBoundingClientRect().top - kept.top + scrolled;
            if (Math.abs(shift) >= 1) scrollBy({ top: shift, behavior: 'instant' });
        }
        refocus();
        showPositions(posts, positions);
        if (sought) show(...sought);
        saveAnchor();
        reportAtEnd();
        marks.look();
    });
    watching.observe(section, { childList: true, subtree: true, characterData: true });

    function find(anchor) {
        if (anchor === 'latest') return posts.lastElementChild;
        return anchor.startsWith('number-') ? posts.querySelector(`[data-row="${anchor.slice(7)}"]`) : document.getElementById(anchor);
    }

    /** Leads to a post or card. With `at`, it is put back where it was on the screen. */
    function show(anchor, at) {
        const target = find(anchor);
        sought = target ? null : [anchor, at];
        if (!target) return;
        openTab(section, 'posts');
        if (at === undefined) {
            target.scrollIntoView({ block: target.offsetHeight > innerHeight / 2 ? 'start' : 'center', behavior: 'instant' });
            target.classList.remove('found');
            void target.offsetWidth;   // begins the highlight anew
            target.classList.add('found');
        } else {
            scrollBy({ top: top(target) - at, behavior: 'instant' });
        }
        if (at === undefined || !document.activeElement.closest('.composer')) target.focus({ preventScroll: true });
        saveAnchor();
    }

    async function seek(anchor, at) {
        const isThere = anchor !== 'latest' && find(anchor);
        if (isThere || await call(owner, 'Seek', anchor).catch(() => false)) show(anchor, at);
    }

    const anchorOf = ({ hash }) => /^#((post|number|card)-[A-Za-z0-9-]{1,40}|latest)$/.exec(hash)?.[1];
    const path = location.pathname;

    /** The reading place goes into this entry of the history, for Back. */
    function savePlace() {
        const row = [...posts.children].find(one => one.getBoundingClientRect().bottom > upperEdge(section) + 40);
        if (!row || location.pathname !== path || !section.matches('.debate')) return;
        history.replaceState({ ...history.state, reading: [row.id, top(row)] }, '', path + location.search);
    }
    on(document, 'click', ({ target }) => { if (target.closest?.('a[href]')) savePlace(); }, { capture: true });
    on(document, 'submit', ({ target }) => { if (!section.contains(target)) savePlace(); }, { capture: true });
    on(window, 'beforeresume', () => { savePlace(); room.leave(); });

    /** Goes to the saved place, or to the address's anchor. False if there is neither. */
    function arrive() {
        const { reading, ...state } = history.state ?? {}, place = reading ?? [anchorOf(location)];
        if (location.pathname !== path || !place[0]) return false;
        if (reading) history.replaceState(state, '');
        seek(...place);
        return true;
    }

    // Links to posts of this thread lead there without a page being loaded, wherever the post stands.
    on(section, 'click', event => {
        const link = event.target.closest?.('a[href^="/threads/"]');
        if (!link || !anchorOf(link) || event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
        event.preventDefault();
        event.stopPropagation();
        if (link.pathname === path) history.pushState({ ...history.state, reading: undefined }, '', link.href);
        seek(anchorOf(link));
    }, { capture: true });

    for (const name of ['click', 'input']) {
        on(section, name, ({ target }) => { if (target.closest('.post-filters')) scrollTo({ top: 0, behavior: 'instant' }); });
    }

    // The docked box can be far from the end, where the writer's post appears. Someone who replied goes on reading.
    on(card, 'posted', ({ detail: { post, isReply } }) => {
        const last = card.querySelector(':scope > .writing');
        if (top(last) <= lowerEdge() && find(`post-${post}`)) return;
        if (!isReply) return last.scrollIntoView({ block: 'end', behavior: 'instant' });
        const note = notify('Your reply is posted at the end.', 'Go to it', () => seek(`post-${post}`));
        setTimeout(() => note.remove(), 6000);
    });

    function write() {
        openTab(section, 'posts');
        writingBox()?.querySelector('textarea').focus({ preventScroll: true });
        writingBox()?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    }

    // With Alt, so that speech input can't press it by accident (WCAG 2.1.4). On a Mac the same keys type a sign, which a field keeps.
    on(document, 'keydown', event => {
        if (!event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || !writingBox()) return;
        if (event.key !== 'w' && (event.code !== 'KeyW' || event.target.matches('input, textarea'))) return;
        event.preventDefault();
        write();
    });

    on(posts, 'pressed', ({ target }) => { pressed = actionOf(target); });

    // A press can close the editor or the More menu. The row then keeps the focus, on the button that was pressed if that is still there.
    on(posts, 'focusin', ({ target }) => { focused = { element: target, row: target.closest('li.post') }; });
    for (const name of ['focusin', 'pointerdown']) on(document, name, ({ target }) => { if (!posts.contains(target)) focused = null; });

    function refocus() {
        if (!focused || focused.element.isConnected || document.activeElement !== document.body) return;
        // A row is replaced when a form opens in it.
        const row = document.getElementById(focused.row.id);
        const shown = [...row?.querySelectorAll('[data-press]') ?? []].filter(one => one.offsetParent);
        const button = action => shown.find(one => actionOf(one) === action);
        const more = row?.querySelector('[data-local="toggle"]');
        (button(actionOf(focused.element)) ?? button(pressed) ?? more ?? row)?.focus({ preventScroll: true });
    }
    on(window, 'popstate', arrive);

    const unread = !arrive() && section.matches('.debate') && !location.hash && scrollY === 0 && posts.querySelector('.unread-mark');
    if (unread && top(unread) > lowerEdge() - 120) unread.scrollIntoView({ behavior: 'instant' });
    saveAnchor();
    showPositions(posts, positions);
    marks.look();
    room.leave = () => {
        watching.disconnect();
        marks.stop();
        delivery.stop();
        listening.abort();
        document.documentElement.style.overflowAnchor = '';
    };

    return { show, stop: room.leave };
}
