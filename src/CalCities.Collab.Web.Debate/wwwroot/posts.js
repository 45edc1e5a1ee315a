// The browser's part of reading a thread: it leads to a post or to the writing box, and returns to the reader's place.
import { countArrivals } from './arrivals.js';
import { showPositions } from './bill-positions.js';
import { call, pageIsShown } from './circuit.js';
import { notify } from './notes.js';
import { actionOf } from './patch.js';
import { markReading } from './reading.js';
import { Steady } from './steady.js';
import { openTab, upperEdge } from './threads.js';

/** A discussion's posts: keeps the place, follows permalinks, tells the server what was read and whether the end is in sight. */
export async function follow(section, owner) {
    await pageIsShown;
    const room = section.querySelector('.room');
    room.leave?.();   // the answer to a first call was lost with the line
    const posts = room.querySelector('ol.posts');
    const card = room.parentElement, dock = card.querySelector('.dock');
    const writingBox = () => card.querySelector('.dock > .composer');
    const listening = new AbortController();
    const on = (target, name, act, more) => target.addEventListener(name, act, { signal: listening.signal, ...more });
    const positions = new Map();
    let sought = null, focused = null, pressed = null, wasAtEnd = true, steady = null;

    const top = element => element.getBoundingClientRect().top;

    /** The writing box covers what is behind it. */
    const lowerEdge = () => top(dock) > 0 ? Math.min(innerHeight, top(dock)) : innerHeight;

    /** Where something new is put: near the top, so that there is room below it for more. */
    const readingLine = () => upperEdge(section) + (lowerEdge() - upperEdge(section)) / 6;

    const marks = markReading(room, posts, owner, lowerEdge);
    const arrivals = countArrivals(section, {
        upperEdge: () => upperEdge(section), lowerEdge, isHiding: () => !!steady?.isHiding, goTo: anchor => seek(anchor, readingLine()),
    });
    steady = new Steady(section, () => upperEdge(section), () => { arrivals.update(); reportAtEnd(); marks.look(); });

    function reportAtEnd() {
        const last = posts.lastElementChild;
        const isAtEnd = !last || last.getBoundingClientRect().top < innerHeight;
        if (isAtEnd === wasAtEnd) return;
        wasAtEnd = isAtEnd;
        call(owner, 'SetEndInSight', isAtEnd).catch(() => { });
    }

    on(document, 'visibilitychange', () => { marks.tell(); marks.look(); arrivals.onVisibilityChange(); });
    on(dock, 'showarrivals', () => { if (!arrivals.goToFirst()) steady.release(); });

    // An agreement is with the whole text, so it isn't taken while part of an edit is held back.
    on(window, 'click', event => {
        const agree = event.target.closest?.('.words[data-held="cut"] ~ .actions [data-key="agree"][aria-pressed="false"]');
        if (!agree) return;
        event.stopPropagation();
        steady.ask(agree);
        steady.release();
        const note = notify('This post was just edited. Read it, then press Agree again.');
        setTimeout(() => note.remove(), 6000);
    }, { capture: true });

    const watching = new MutationObserver(() => {
        refocus();
        showPositions(posts, positions);
        if (sought) show(...sought);
        if (document.hidden) arrivals.update();   // a hidden tab has no frames
    });
    watching.observe(section, { childList: true, subtree: true, characterData: true });

    function find(anchor) {
        if (anchor === 'latest') return posts.lastElementChild;
        return anchor.startsWith('number-') ? posts.querySelector(`[data-row="${anchor.slice(7)}"]`) : document.getElementById(anchor);
    }

    /** Leads to a post or card. With `at`, it is put so far down the window. */
    function show(anchor, at) {
        const target = find(anchor);
        sought = target ? null : [anchor, at];
        if (!target) return;
        openTab(section, 'posts');
        if (at === undefined) {
            steady.release();
            target.scrollIntoView({ block: target.offsetHeight > innerHeight / 2 ? 'start' : 'center', behavior: 'instant' });
            target.classList.remove('found');
            void target.offsetWidth;   // begins the highlight anew
            target.classList.add('found');
        } else {
            steady.scrollTo(target, at);
        }
        if (!document.activeElement.closest(at === undefined ? '#find' : '#find, .composer')) target.focus({ preventScroll: true });
        steady.look();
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

    // The place stays saved until she moves on. After a quick Back, the hub still draws the page that she left, and then this one anew.
    for (const name of ['wheel', 'touchmove', 'keydown']) {
        on(window, name, () => {
            const { reading, ...state } = history.state ?? {};
            if (reading && location.pathname === path) history.replaceState(state, '');
        }, { passive: true });
    }

    /** Goes to the saved place, or to the address's anchor. False if there is neither. */
    function arrive() {
        const place = history.state?.reading ?? [anchorOf(location)];
        if (!room.isConnected || location.pathname !== path || !place[0]) return false;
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

    // A new post appears at the end, so the page goes there with the press, not when the hub answers. Someone who replies goes on reading.
    on(dock, 'posting', () => {
        const end = room.getBoundingClientRect().bottom, isDocked = getComputedStyle(dock).position === 'sticky';
        if (isDocked && end > lowerEdge() - 150) steady.scrollTo(room, top(room) - end + (upperEdge(section) + lowerEdge()) / 2);
    });

    // The page may have shown only earlier posts, or a filter's.
    on(dock, 'posted', ({ detail: { post, isReply } }) => {
        const row = find(`post-${post}`);
        steady.release();
        if (!isReply && row && (top(row) > lowerEdge() || top(row) < upperEdge(section))) steady.scrollTo(row, readingLine());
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
        const more = focused.element === focused.row ? null : row?.querySelector('[data-local="toggle"]');
        (button(actionOf(focused.element)) ?? button(pressed) ?? more ?? row)?.focus({ preventScroll: true });
    }
    on(window, 'popstate', arrive);

    const hasReturned = !document.hidden && arrivals.onVisibilityChange();
    const unread = !hasReturned && !arrive() && section.matches('.debate') && !location.hash && scrollY === 0
        && posts.querySelector('.unread-mark');
    if (unread && top(unread) > lowerEdge() - 120) unread.scrollIntoView({ behavior: 'instant' });
    steady.look();
    showPositions(posts, positions);
    room.leave = () => {
        watching.disconnect();
        steady.stop();
        marks.stop();
        listening.abort();
    };

    return { show, stop: room.leave };
}
