// Holds a discussion still while others write. Whatever would push a control that the reader can see keeps its old size, or stays out of
// sight, until she scrolls or presses something that changes the page. Each change is compared with the frame that she last saw.

// Links beside the posts only lead somewhere, and most are in lists that reorder themselves.
const controls = 'button, summary, input, select, textarea, .dock, .thread-posts a[href]';

/** Presses that change no layout. */
const inPlace = '[aria-pressed]:not(.post-filters *), [data-local="reply"], [data-local="quote"], [data-local="quoteSelection"]';

/** After a press the page may change freely: this long for the hub's answer, and then for the rest of its rendering. */
const answerWithin = 15_000, renderedWithin = 600;

/** @typedef {{ top: number, bottom: number, left: number, height: number }} Box */

/** @param {Element} element */
const boxOf = element => element.getBoundingClientRect();

/** @param {Element} element */
const hasBox = element => element.getClientRects().length > 0;

/** @param {Element} element */
const isPinned = element => getComputedStyle(element).position === 'sticky';

/** Its children that take up room, also those inside `display: contents`. @param {Element} parent @returns {HTMLElement[]} */
function boxesIn(parent) {
    return [...parent.children].flatMap(child => {
        if (hasBox(child)) return child instanceof HTMLElement ? [child] : [];
        return getComputedStyle(child).display === 'contents' ? boxesIn(child) : [];
    });
}

/** @param {Element} element @returns {HTMLElement} */
function parentBoxOf(element) {
    const parent = /** @type {HTMLElement} */ (element.parentElement);
    return hasBox(parent) ? parent : parentBoxOf(parent);
}

export class Steady {
    /** Where the scrolling box began in the last frame. On a meeting's page, the page around it scrolls too. */
    origin = 0;
    /** Where things were in the last frame, in the page's order. @type {Map<HTMLElement, Box>} */
    seen = new Map();
    /** @type {Set<HTMLElement>} */
    held = new Set();
    /** Whether what is held hides anything, rather than only keeping a gap open. */
    isHiding = false;
    /** What the reader last pressed in, and until when the page may change for it. @type {{ part: Element, until: number } | null} */
    asked = null;
    /** That part, or null, for all changes since the last frame. Undefined before the first. @type {Element | null | undefined} */
    askedInFrame;
    /** How far the reader has scrolled since the last frame, and where we last left the page. */
    scrolled = 0;
    restingY = 0;
    /** Stays in its place, and the rest is measured from it. @type {HTMLElement | undefined} */
    anchor;
    frame = 0;
    listening = new AbortController();
    changes = new MutationObserver(records => this.onChange(records));
    sizes = new ResizeObserver(() => this.lookSoon());

    /**
     * @param {HTMLElement} section
     * @param {() => number} upperEdge Where the title bar ends.
     * @param {() => void} onFrame Called once the page is as it will be painted.
     */
    constructor(section, upperEdge, onFrame) {
        this.section = section;
        this.column = /** @type {HTMLElement} */ (section.querySelector('.thread-posts'));
        this.upperEdge = upperEdge;
        this.onFrame = onFrame;
        this.scrollsItself = section.matches('.in-meeting');
        this.scroller = this.scrollsItself ? this.column : document.documentElement;
        // Safari has no scroll anchoring, so we do it ourselves everywhere.
        (this.scrollsItself ? this.column : document.body).style.overflowAnchor = 'none';
        this.changes.observe(section, { childList: true, subtree: true, characterData: true, attributes: true });
        for (const part of [section, ...section.querySelectorAll('.room, .about > *, .dock')]) this.sizes.observe(part);
        this.listen();
        this.look();
    }

    listen() {
        /** @param {string} types @param {(target: Element) => void} act */
        const on = (types, act) => {
            for (const type of types.split(' ')) {
                const options = { capture: true, passive: true, signal: this.listening.signal };
                addEventListener(type, ({ target }) => act(target instanceof Element ? target : document.body), options);
            }
        };
        on('scroll', target => {
            if (this.isDocked(target)) return;
            const isInPart = target !== this.scroller && this.section.contains(target);
            if (this.held.size && (this.scroller.scrollTop !== this.restingY || isInPart)) this.release();
            this.lookSoon();
        });
        on('resize', () => this.release());
        on('focusin', target => { if (target.closest('[data-held]') && target.matches(':focus-visible')) this.release(); });
        on('click input', target => {
            const control = target.closest('button, summary, a[href], label, input, select, textarea');
            if (control && this.section.contains(control) && !control.matches(inPlace) && !this.isDocked(control)) this.ask(control);
        });
    }

    /** @param {Element} element */
    isDocked(element) {
        const dock = element.closest('.dock');
        return !!dock && isPinned(dock);
    }

    /** The reader has asked for a change here, so nothing is held until it has come. @param {Element} control */
    ask(control) {
        const part = control.closest('.question-card, li.post, .jumps, .about > *, .dock') ?? this.section;
        this.asked = { part, until: performance.now() + (control.matches('a') ? renderedWithin : answerWithin) };
        this.askedInFrame = undefined;
    }

    /** A press can't run out between two changes of one frame, or the second would undo what was done for the first. */
    askedPart() {
        const { asked } = this;
        if (this.askedInFrame === undefined) this.askedInFrame = asked && performance.now() < asked.until ? asked.part : null;
        return this.askedInFrame;
    }

    /** @param {MutationRecord[]} records */
    onChange(records) {
        const { asked } = this, now = performance.now();
        const shown = records.filter(one => one.attributeName !== 'aria-busy');
        if (asked && (!asked.part.isConnected || shown.some(one => asked.part.contains(one.target)))) {
            asked.until = Math.min(asked.until, now + renderedWithin);
        }
        // A refusal answers her own press.
        const isRefusal = records.some(one => [...one.addedNodes].some(node => node instanceof Element
            && (node.matches('p.refusal:not([hidden])') || node.querySelector('p.refusal:not([hidden])'))));
        this.settle(!this.askedPart() && !isRefusal && !document.hidden);
    }

    release() {
        this.settle(false);
        this.look();
    }

    /** Puts the page back as it was in the last frame. @param {boolean} holds Otherwise only the anchor keeps its place. */
    settle(holds) {
        this.scrolled += this.scroller.scrollTop - this.restingY;
        for (const element of this.held) {
            delete element.dataset.held;
            Object.assign(element.style, { height: '', marginTop: '' });
        }
        this.held.clear();
        this.isHiding = false;
        this.adoptReplacedRows();
        this.anchor = this.findAnchor();
        const readsAbove = this.scroller.scrollTop === 0 && this.anchor === this.section;
        const shift = this.anchor && !readsAbove ? this.shiftOf(this.anchor) + this.scrolled : 0;
        if (Math.abs(shift) >= 1) this.scrollWithAnchor(shift);
        if (holds && Math.abs(this.scrolled) < 1) {
            for (const control of this.visibleControls()) this.putBack(control);
        }
        this.restingY = this.scroller.scrollTop;
        this.changes.takeRecords();
        this.lookSoon();
    }

    /**
     * Scrolls as far as the anchor has moved. The spare room at the end absorbs growth above the anchor, so the page must first get
     * longer, or it couldn't scroll that far.
     * @param {number} shift
     */
    scrollWithAnchor(shift) {
        if (shift > 0) {
            // The extra pixel makes up for rounding. The next frame gives back what wasn't needed.
            const needed = Math.ceil(shift) + 1;
            if (this.scrollsItself) this.keepScrollPosition(needed);
            else this.makeRoom(needed);
        }
        this.scroller.scrollBy({ top: shift, behavior: 'instant' });
    }

    /** A row is replaced when a card or a form comes into it. Its new parts stand for the old ones. */
    adoptReplacedRows() {
        /** @type {Map<Element, HTMLElement>} */
        const twins = new Map();
        /** @param {Element} old @param {HTMLElement} now */
        const pair = (old, now) => {
            twins.set(old, now);
            const left = /** @type {HTMLElement[]} */ ([...now.children]);
            for (const child of old.children) {
                const at = left.findIndex(one => one.tagName === child.tagName && one.className === child.className);
                if (at >= 0) pair(child, left.splice(at, 1)[0]);
            }
        };
        for (const old of this.seen.keys()) {
            const now = old.id && !old.isConnected && !twins.has(old) && document.getElementById(old.id);
            if (now) pair(old, now);
        }
        if (twins.size) this.seen = new Map([...this.seen].map(([element, box]) => [twins.get(element) ?? element, box]));
    }

    /** What she has just pressed in, or else the first thing in sight. */
    findAnchor() {
        const edge = this.upperEdge() + this.scrolled, asked = this.askedPart();
        const inSight = [...this.seen].filter(([one, was]) => was.bottom > edge && was.top < innerHeight + this.scrolled && hasBox(one));
        /** @param {(element: HTMLElement, was: Box) => boolean} fits */
        const first = fits => inSight.find(([element, was]) => fits(element, was))?.[0];
        if (asked?.matches('.jumps')) return first(one => one.matches('li.post'));
        if (this.scrollsItself) return first(one => one === asked && one.matches('li.post')) ?? first(one => one.matches('li.post'));
        return first(one => one === asked && one.matches('.question-card, li.post'))
            ?? first((one, was) => one === this.section && was.top >= this.scrolled)
            ?? first((one, was) => one === this.column && was.top >= edge - 1)
            ?? first(one => one.matches('li.post, .thread-posts > :not(.room, .dock, .vh), .about > *'));
    }

    /** @param {HTMLElement} element */
    shiftOf(element) {
        const drift = this.scrollsItself ? boxOf(this.column).top - this.origin : 0;
        return boxOf(element).top - (this.seen.get(element)?.top ?? NaN) - drift;
    }

    visibleControls() {
        const edge = this.upperEdge(), dock = /** @type {HTMLElement} */ (this.section.querySelector('.dock'));
        const lower = isPinned(dock) ? this.seen.get(dock)?.top ?? innerHeight : innerHeight;
        return [...this.seen]
            .filter(([one, was]) => was.bottom > edge && was.top < (one.closest('.about') ? innerHeight : lower) && was.height > 1)
            .map(([one]) => one)
            .filter(one => one.matches(controls) && hasBox(one) && !one.closest('.thread-bar') && !this.isDocked(one));
    }

    /** How far it is from where it was, down and across. Less than a few pixels is nothing. @param {HTMLElement} element */
    offsetOf(element) {
        const down = this.shiftOf(element) - (this.anchor ? this.shiftOf(this.anchor) : 0);
        const across = boxOf(element).left - (this.seen.get(element)?.left ?? NaN);
        return { down: Math.abs(down) >= 1 ? down : 0, across: Math.abs(across) >= 3 ? across : 0 };
    }

    /** Holds whatever has displaced an element: first around its parent, then among its earlier siblings. @param {HTMLElement} element */
    putBack(element) {
        const hasMoved = () => Object.values(this.offsetOf(element)).some(Boolean);
        if (element === this.section || element.contains(this.anchor ?? null) || !hasMoved()) return;
        const parent = parentBoxOf(element);
        this.putBack(parent);
        for (const earlier of boxesIn(parent)) {
            if (earlier === element || !hasMoved()) break;
            const isAbove = this.anchor && earlier.compareDocumentPosition(this.anchor) & Node.DOCUMENT_POSITION_FOLLOWING
                && !this.anchor.contains(earlier);
            if (!isAbove) this.hold(earlier, element);
        }
        // Something above it has gone.
        const { down } = this.offsetOf(element);
        if (down >= 0) return;
        element.style.marginTop = `${parseFloat(getComputedStyle(element).marginTop) - down}px`;
        this.held.add(element);
    }

    /**
     * Gives an element its old height, or none if it is new, if it has displaced another.
     * @param {HTMLElement} element
     * @param {Element} pushed
     */
    hold(element, pushed) {
        const was = this.seen.get(element), growth = boxOf(element).height - (was?.height ?? 0), before = boxOf(pushed);
        if (element.dataset.held || Math.abs(growth) < 0.5 || element.matches('.removed, :has(textarea:focus)')) return;
        element.dataset.held = growth > 0 ? 'cut' : 'kept';
        if (was) element.style.height = `${was.height}px`;
        else element.dataset.held = 'new';
        const after = boxOf(pushed);
        if (after.top === before.top && after.left === before.left) {
            delete element.dataset.held;
            element.style.height = '';
            return;
        }
        this.held.add(element);
        this.isHiding ||= growth > 0;
    }

    lookSoon() { this.frame ||= requestAnimationFrame(() => this.look()); }

    /** Notes the frame that is about to be painted. What is held as new stays unknown, so that it is new again at the next change. */
    look() {
        cancelAnimationFrame(this.frame);
        [this.frame, this.scrolled, this.restingY] = [0, 0, this.scroller.scrollTop];
        this.askedInFrame = undefined;
        this.origin = boxOf(this.column).top;
        this.makeRoom(0);
        this.seen = new Map();
        /** @param {HTMLElement} element */
        const note = element => {
            if (element.dataset.held === 'new') return;
            const box = boxOf(element), isInSight = box.bottom > 0 && box.top < innerHeight;
            this.seen.set(element, box);
            if (isInSight && !element.matches(controls) && element.querySelector(controls)) boxesIn(element).forEach(note);
        };
        if (hasBox(this.section)) note(this.section);
        this.onFrame();
    }

    /**
     * Keeps the page long enough for where it is scrolled, and `more` pixels beyond. A page that got shorter would move everything, and
     * the spare room takes new posts.
     * @param {number} more
     */
    makeRoom(more) {
        if (this.scrollsItself) this.keepScrollPosition(0);
        if (!this.section.matches('.debate')) return;
        const spare = Math.max(0, document.documentElement.scrollHeight - innerHeight - this.scroller.scrollTop);
        const height = Math.floor(boxOf(this.column).height - spare + more);
        const wanted = spare - more < innerHeight ? `max(${height}px, var(--window, 0px))` : '';
        if (this.column.style.minHeight !== wanted) this.column.style.minHeight = wanted;
    }

    /**
     * A meeting's posts scroll in a box. At its end, a post that got shorter would pull all earlier ones down.
     * @param {number} more How many pixels farther the box must be able to scroll.
     */
    keepScrollPosition(more) {
        const room = /** @type {HTMLElement} */ (this.column.querySelector('.room'));
        const { scrollHeight, clientHeight, scrollTop } = this.column;
        const spare = Math.max(0, scrollHeight - clientHeight - Math.floor(scrollTop));
        const wanted = scrollTop > 0 ? `${Math.max(0, Math.round(boxOf(room).height) - spare + more)}px` : '';
        if (room.style.minHeight !== wanted) room.style.minHeight = wanted;
    }

    /** Scrolls, at the reader's wish, so that an element begins so far down the window. @param {Element} element @param {number} top */
    scrollTo(element, top) {
        this.release();
        const distance = boxOf(element).top - top;
        this.makeRoom(distance);
        this.scroller.scrollBy({ top: distance, behavior: 'instant' });
        this.changes.takeRecords();
        this.look();
    }

    stop() {
        cancelAnimationFrame(this.frame);
        this.changes.disconnect();
        this.sizes.disconnect();
        this.listening.abort();
        document.body.style.overflowAnchor = '';
    }
}
