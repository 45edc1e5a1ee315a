// The browser's part of reading a thread: it keeps the place while posts come and go, and leads to a post or to the writing box.
import { call, pageIsShown } from './circuit.js';
import { actionOf } from './patch.js';
import { deliverTo } from './presses.js';
import { markReading } from './reading.js';
import { openTab } from './threads.js';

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
        const isOutside = section.contains(active) && !card.contains(active);
        const used = isOutside ? active : active?.closest('li.post, .post-filters');
        if (used && inSight(used)) return used;
        if (top(last) > 0 && top(last) < lowerEdge()) return last;
        return [...posts.children].find(inSight) ?? last;
    }

    /** A docked writing box covers what is behind it. */
    function lowerEdge() {
        const box = writingBox();
        return box && top(box) > 0 ? Math.min(innerHeight, top(box)) : innerHeight;
    }

    const idOf = row => row.id.slice('post-'.length);

    const inSight = element => {
        const { top, bottom } = element.getBoundingClientRect();
        return bottom > 8 && top < innerHeight;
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
    const keepPressed = ({ target }) => keep(card.contains(target) ? scrollAnchor() : target);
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
        if (sought) show(sought);
        saveAnchor();
        reportAtEnd();
        marks.look();
    });
    watching.observe(section, { childList: true, subtree: true, characterData: true });

    function show(id) {
        const post = document.getElementById(`post-${id}`);
        if (!post) {
            sought = id;
            return;
        }
        sought = null;
        openTab(section, 'posts');
        post.scrollIntoView({ block: 'center', behavior: 'instant' });
        post.focus({ preventScroll: true });
        post.classList.remove('found');
        void post.offsetWidth;   // begins the highlight anew
        post.classList.add('found');
        saveAnchor();
    }

    async function seek(id) {
        if (document.getElementById(`post-${id}`)) return show(id);
        await call(owner, 'Seek', id).catch(() => { });
    }

    // Links to posts of this thread lead there without a page being loaded, wherever the post stands.
    on(section, 'click', event => {
        const link = event.target.closest?.('a[data-post]');
        if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
        event.preventDefault();
        event.stopPropagation();
        if (new URL(link.href).pathname === location.pathname) history.replaceState(history.state, '', link.href);
        seek(link.dataset.post);
    }, { capture: true });

    // The docked box can be far from the end, where the writer's post appears.
    on(card, 'posted', () => {
        const last = card.querySelector(':scope > .writing');
        if (top(last) > lowerEdge()) last.scrollIntoView({ block: 'end', behavior: 'instant' });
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
    on(window, 'hashchange', hash);

    function hash() {
        const id = /^#post-([A-Za-z0-9-]{1,40})$/.exec(location.hash)?.[1];
        if (id) seek(id);
    }

    const unread = section.matches('.debate') && !location.hash && scrollY === 0 && posts.querySelector('.unread-mark');
    if (unread && top(unread) > lowerEdge() - 120) unread.scrollIntoView({ behavior: 'instant' });
    saveAnchor();
    hash();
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
