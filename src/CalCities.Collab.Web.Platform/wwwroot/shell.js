// The shell's own script: which presses count, and what the connection is doing. No page needs it to be read.

// A press acts on what the person saw. It is stopped if its control took another's place or name less than 700 ms ago, or if it repeats
// a consequential press within that time. That is longer than a slow double press, and shorter than reading a name aloud.
// On a harmless control only the second half of a double click is stopped. A stopped press does not start the wait again.
const settles = 700, doubleClick = 400, remembered = 5000, fingertip = 24;
const harmless = '[aria-pressed], [aria-expanded], summary, a[href], [data-local]:not([data-local="post"])';
const acting = 'button, [role="button"]', pressable = `${acting}, summary, a[href]`, fields = 'input, select, textarea';
const clickable = `${pressable}, label, [type="checkbox"], [type="radio"]`;
const pageChanged = 'The page changed just as you pressed, so nothing was done. Check it, then press again.';
const pressedTwice = 'You pressed twice. Only the first one counted.';
const notLive = 'This page is still connecting, so nothing was done. Press again in a moment.';
let standing = new Map(), hasChanged = false, frame, lastPress, down, isKeyDown, scrolledAt;

// Places that controls have left. A form that was just sent left its button's place with its page.
const sent = JSON.parse(sessionStorage.getItem('pressed'));
let gone = sent ? [{ place: sent, at: performance.now() }] : [];
sessionStorage.removeItem('pressed');
addEventListener('pagehide', () => {
  if (performance.now() - lastPress?.at < remembered) sessionStorage.setItem('pressed', JSON.stringify(lastPress.place));
});

// A count on a toggle ("Agree 3") is no part of its name.
function meaningOf(control) {
  if (!control?.matches(acting)) return '';
  const name = control.getAttribute('aria-label') ?? control.textContent;
  return control.value || (control.hasAttribute('aria-pressed') ? name.replace(/[\d\s]/g, '') : name);
}

/** @param {Element} control Safari before 17.4 can only say whether it has a box. */
const isVisible = control => control.checkVisibility?.() ?? control.getClientRects().length > 0;
// A browser scrolls by whole pixels to keep a part in place while the page grows above it, which can leave it a fraction off.
const isSamePlace = (one, other) => ['x', 'y', 'width', 'height'].every(edge => Math.abs(one[edge] - other[edge]) < 1);
const isNear = (one, other) => Math.hypot(one.x - other.x, one.y - other.y) <= fingertip;
const stays = (was, is) => is?.name === was.name && isSamePlace(is.place, was.place);

// A post's row is replaced when a form or a card comes into it, and then has the same buttons.
function keyOf(control) {
  const action = control?.dataset.press ?? control?.dataset.local, row = action && control.closest('li[id]');
  return row ? `${row.id} ${action}` : null;
}

function look() {
  const now = new Map(), at = performance.now();
  for (const control of document.querySelectorAll(`${pressable}, ${fields}`)) {
    if (!isVisible(control)) continue;
    const place = control.getBoundingClientRect(), hadFocus = control === document.activeElement;
    if (!hadFocus && (place.bottom <= 0 || place.top >= innerHeight)) continue;
    const is = { control, key: keyOf(control), name: meaningOf(control), place, hadFocus }, was = standing.get(control);
    now.set(control, { ...is, since: hasChanged && !(was && stays(was, is)) ? at : was?.since });
  }
  gone = gone.filter(was => at - was.at < remembered);
  if (hasChanged) for (const was of standing.values()) if (!stays(was, now.get(was.control))) gone.push({ ...was, at });
  [standing, hasChanged, frame] = [now, false, null];
}
const lookSoon = () => { frame ??= requestAnimationFrame(look); };
const changed = () => { hasChanged = true; lookSoon(); };
new MutationObserver(changed).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
lookSoon();

// A control of the first look has not left where the live page has the same one, among the same words (first-look.js).
addEventListener('live', ({ detail: twinOf }) => {
  standing = new Map([...standing].map(([control, was]) => [control, { ...was, control: twinOf(control) ?? control }]));
});

// Scrolling, typing and going on with a key are the person's own: they see where that leads.
const on = (types, listener) => types.split(' ').forEach(type => addEventListener(type, listener, { capture: true, passive: true }));
on('scroll resize', lookSoon);
on('focusin', changed);
on('input', () => { if (hasChanged) look(); });   // or the scroll that brought its field into view would count against the next press
on('wheel pointercancel input', () => { [gone, lastPress] = [[], null]; });

// Her scrolling goes on after the wheel or finger has stopped. A change in one of its frames must not be blamed for what it moves.
on('wheel pointercancel touchmove', () => { scrolledAt = performance.now(); });
on('keydown', ({ key }) => { if (/^(Page|Home|End)/.test(key)) scrolledAt = performance.now(); });
on('scroll', () => {
  if (performance.now() - scrolledAt < 150) [scrolledAt, hasChanged] = [performance.now(), false];
});
on('pointerdown', ({ target, timeStamp: at, clientX: x, clientY: y, button }) => {
  const control = button === 0 ? target.closest(clickable) : null;
  down = { at, x, y, target, control, words: wordsOf(control), place: control?.getBoundingClientRect() };
  look();   // or a scroll of this frame would be taken for a change that the focus brought
});
// A browser sends no click if what the mouse went down on has been taken off the page.
// In the second half of a double click, that is the first half's doing.
on('pointerup', () => {
  if (!down?.control || down.target.isConnected) return;
  const isSecond = lastPress && down.at - lastPress.at < settles && isNear(down, lastPress);
  say(isSecond ? pressedTwice : pageChanged);
});
on('keydown', ({ key }) => {
  isKeyDown = key === 'Enter' || key === ' ';
  if (isKeyDown) return;
  lastPress = null;
  for (const was of gone) was.hadFocus = false;
  // Tab may scroll the page, and so move the control that it leaves.
  if (key === 'Tab') for (const was of standing.values()) was.hadFocus = false;
});

// In a list or a table, the row says what a control acts on.
const wordsOf = control => `${meaningOf(control)} ${(control?.closest('li, tr') ?? control)?.textContent}`;

/** The control on which a press began, if it has moved since then, says the same, and the finger has stayed where it was. */
function movedControl(x, y) {
  const { control, words, place } = down ?? {}, tremor = 10;
  if (!control?.isConnected || !isVisible(control) || Math.hypot(x - down.x, y - down.y) > tremor) return null;
  return wordsOf(control) === words && !isSamePlace(place, control.getBoundingClientRect()) ? control : null;
}

addEventListener('click', event => {
  if (!event.isTrusted) return;
  if (hasChanged) look();
  const { clientX: x, clientY: y, detail: byPointer } = event;
  const moved = byPointer && movedControl(x, y), target = moved && !moved.contains(event.target) ? moved : event.target;
  const control = target.closest(pressable), name = meaningOf(control), before = lastPress;
  const began = (byPointer && down?.at) || event.timeStamp;
  const isByKey = !byPointer && isKeyDown;
  [down, isKeyDown] = [null, false];
  const isUnder = ({ left, right, top, bottom }) => left <= x && x <= right && top <= y && y <= bottom;
  const wasHere = was => began - was.at < settles && (byPointer ? isUnder(was.place) : was.hadFocus);
  const isOther = was => was.name !== name || (was.control !== control && !(was.key && was.key === keyOf(control)));
  const slidAway = was => wasHere(was) && was.control?.matches(acting);
  // Leafing through a table or a calendar is meant to be repeated.
  const isGuarded = control && !control.closest('.mud-table-pagination, .mud-picker-calendar-header');

  const isSameSpot = before && (isByKey || (byPointer && isNear({ x, y }, before)));
  const sincePress = isSameSpot || (control && control === before?.control) ? began - before.at : Infinity;
  if (sincePress < settles && !isGuarded) return;
  if (sincePress < (control?.matches(harmless) ? doubleClick : settles)) {
    return stop(event, (isOther(before) || sincePress > doubleClick) && pressedTwice);
  }

  // A control that has long been there can only have been covered, by a menu or dialog that has now closed.
  const isNewHere = began - standing.get(control)?.since < settles;
  const hasClosed = was => !was.key && !(was.control?.isConnected && isVisible(was.control));
  const isReplaced = was => wasHere(was) && isOther(was) && (isNewHere || !byPointer || hasClosed(was));
  if (isGuarded && control.matches(acting) && gone.some(isReplaced)) return stop(event, pageChanged);
  if (!control && !target.closest(`label, ${fields}`)) {
    if (gone.some(slidAway)) return stop(event, pageChanged);
    // A desk takes no press until its circuit has drawn it.
    if ([...document.querySelectorAll('.col[inert]')].some(desk => isUnder(desk.getBoundingClientRect()))) return stop(event, notLive);
  }

  const place = control && target === event.target ? control.getBoundingClientRect() : new DOMRect(x - 4, y - 4, 8, 8);
  lastPress = { control, key: keyOf(control), name, place, x, y, at: performance.now() };
  if (control) document.querySelector('.stopped')?.remove();
  if (target === event.target) return;
  stop(event);
  target.click();
}, true);

// The hub moves the focus in answer to a press, a round trip or two after it has drawn the page. Someone who has gone on to another
// control by then keeps it, or their next key would be lost. Someone who has scrolled is not scrolled back.
let focusAtPress, hasScrolled;
const notePress = () => { [focusAtPress, hasScrolled] = [document.activeElement, false]; };
on('click', ({ target }) => { if (target.closest(clickable)) notePress(); });
on('change', ({ target }) => { if (target.matches('select')) notePress(); });
on('submit', notePress);
on('wheel pointercancel', () => { hasScrolled = true; });

function hasMovedOn() {
  const focused = document.activeElement;
  return focused !== focusAtPress && focused.matches(`${pressable}, ${fields}`) && isVisible(focused);
}

// A refused field may be far above the button that was pressed.
new MutationObserver(changes => {
  const refused = changes.map(change => change.target).find(field => field.getAttribute('aria-invalid') === 'true');
  if (refused && !hasMovedOn()) refused.focus({ preventScroll: hasScrolled });
}).observe(document.body, { subtree: true, attributeFilter: ['aria-invalid'] });

/**
 * Blazor and MudBlazor have no setting for this, so their own functions are wrapped. If Blazor's is gone, the hub always moves the focus.
 * A dialog always takes the focus from behind it.
 */
function guardFocus() {
  const domWrapper = Blazor._internal?.domWrapper ?? {}, { focus } = domWrapper;
  domWrapper.focus = (element, preventScroll) => {
    // A live update may have removed the element since. Blazor would throw, and an error would replace the page.
    if (!element) return;
    const dialog = element.closest?.('.mud-dialog');
    if (dialog ? dialog.contains(document.activeElement) && hasMovedOn() : hasMovedOn()) return;
    focus(element, preventScroll || hasScrolled);
    focusAtPress = document.activeElement;
  };
  guardDialogs();
}

function guardDialogs() {
  const mud = window.mudElementRef, restore = mud?.restoreFocus;
  if (!mud) return;
  mud.restoreFocus = closed => { if (document.activeElement.closest('.mud-dialog') || !hasMovedOn()) restore.call(mud, closed); };
}
addEventListener('mudblazor', guardDialogs);

// A field tells of its change as the mouse goes down elsewhere, and the hub's answer could move that control before the mouse is let go.
// So the change waits for the end of the press, which comes before its click.
let untold = null;
on('pointerdown', ({ target, button }) => {
  tellChanges();
  if (button === 0 && target.closest(clickable) && !target.closest('select')) untold = [];
});
on('change', event => {
  if (!untold || !event.isTrusted) return;
  event.stopImmediatePropagation();
  untold.push(event.target);
});
on('pointerup pointercancel contextmenu keydown', tellChanges);

function tellChanges() {
  const changedFields = untold ?? [];
  untold = null;
  for (const field of changedFields) field.dispatchEvent(new Event('change', { bubbles: true }));
}

function stop(event, why) {
  event.preventDefault();
  event.stopImmediatePropagation();
  if (why) say(why, event.target.closest('dialog'));
}

function say(why, dialog) {
  document.querySelector('.stopped')?.remove();
  const note = Object.assign(document.createElement('p'), { className: 'stopped', role: 'alert', textContent: why });
  (dialog ?? document.body).append(note);
  setTimeout(() => note.remove(), remembered);
}

// The ballot: an arrow goes to the choice that lies there, Enter casts it; the Tab key goes through them as through any buttons.
document.addEventListener('keydown', event => {
    const ballot = event.target.closest?.('#ballot');
    if (!ballot || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const choices = [...ballot.querySelectorAll('.ballots button')];
    const at = choices.indexOf(event.target);
    const to = { ArrowLeft: at < 0 ? 0 : at - 1, ArrowDown: 1, ArrowRight: at < 0 ? choices.length - 1 : at + 1 }[event.key];
    if (!choices[to]) return;
    event.preventDefault();
    choices[to].focus();
});

// What a phone shows folded or cut short (Card, ShowAll). "Show all" goes away, so the keyboard goes on from the last row seen.
document.addEventListener('click', ({ target }) => {
    if (target.matches('.unfold')) target.setAttribute('aria-expanded', target.getAttribute('aria-expanded') === 'false');
    if (!target.matches('.show-all')) return;
    const last = [...target.previousElementSibling.querySelectorAll(':scope > li, tr')].findLast(row => row.offsetParent);
    last.tabIndex = -1;
    last.focus({ preventScroll: true });
    target.dataset.pressed = '';
});

// A folded card shows a form that opens in it. Once she works there, the card stays open after the form is gone.
document.addEventListener('focusin', ({ target }) => {
    const unfold = target.closest('.card:has(> .unfold)')?.querySelector(':scope > .unfold');
    if (unfold !== target) unfold?.setAttribute('aria-expanded', 'true');
});

// A link to something in a folded card unfolds it. One to something that the page draws only later, as in another tab, still leads there.
let revealed;
function reveal() {
    const target = location.hash && revealed !== location.href && document.getElementById(location.hash.slice(1));
    if (!target || target.closest('#live[hidden]')) return;
    revealed = location.href;
    const unfold = target.closest('.card')?.querySelector(':scope > .unfold');
    unfold?.setAttribute('aria-expanded', 'true');
    if (unfold || (scrollY === 0 && target.getBoundingClientRect().top > innerHeight / 2)) target.scrollIntoView();
    if (target.id === 'ballot' && !document.activeElement.matches(`${fields}, ${acting}`)) target.focus({ preventScroll: true });
}
const revealAgain = () => { revealed = null; setTimeout(reveal); };
new MutationObserver(reveal).observe(document.body, { childList: true, subtree: true });
on('hashchange', revealAgain);
// Blazor leaves for a static page by adding "?" to the address and going to the address again. After a fragment that loads nothing.
on('hashchange', ({ oldURL, newURL }) => {
    if (oldURL !== `${newURL}?`) return;
    on('popstate', event => event.stopImmediatePropagation());   // or Blazor would try again, and interrupt the loading each time
    location.reload();
});
on('click', ({ target }) => { if (target.closest('a[href*="#"]')?.hash) revealAgain(); });
reveal();

// A part of a page that says it changes by itself (an import, a tour's last step) is fetched again while it says so.
setInterval(async () => {
    const part = document.querySelector('[data-renews]');
    if (!part || document.hidden) return;
    const answer = await fetch(location.pathname).catch(() => null);
    const now = answer?.ok && new DOMParser().parseFromString(await answer.text(), 'text/html').getElementById(part.id);
    if (now && !now.isEqualNode(part)) part.replaceWith(now);
}, 2000);

// "Saved." is not true of what is typed afterward. It goes until the form has something new to say.
document.addEventListener('input', ({ target }) => {
  const said = target.closest('form')?.querySelector('.done:not([hidden])');
  if (!said?.textContent) return;
  said.hidden = true;
  const watch = new MutationObserver(() => { said.hidden = false; watch.disconnect(); });
  watch.observe(said, { childList: true, characterData: true, subtree: true });
  watch.observe(target.closest('form'), { attributeFilter: ['data-answered'] });
});

// Live pages only: account pages carry neither the panel nor Blazor.
const panel = document.getElementById('components-reconnect-modal');
if (panel) {
    const [title, text, act] = ['connection-title', 'connection-text', 'connection-act'].map(id => document.getElementById(id));
    const lost = ['Connection lost.', 'Posts and votes will wait.'];
    const words = {
        show: lost,
        retrying: lost,
        failed: ['No connection.', 'The hub can’t be reached from here. Check your network, then try again. Drafts are kept.', 'Try again', retry],
        rejected: ['The hub was restarted.', 'Reloading this page. Drafts are kept.'],
        'resume-failed': ['The hub was restarted.', 'Reloading this page. Drafts are kept.'],
        paused: ['Catching up.', 'This page was paused while it was hidden. It appears again once the hub answers. Drafts are kept.',
            'Reload', () => location.reload()],
    };

    const say = state => {
        const [heading, sentence, label, action] = words[state];
        // The same words again would be read out again.
        if (title.textContent !== heading || panel.hidden) [title.textContent, text.textContent] = [heading, sentence];
        act.hidden = !label;
        act.textContent = label ?? '';
        act.onclick = action ?? null;
        panel.hidden = false;
    };

    panel.addEventListener('components-reconnect-state-changed', ({ detail: { state } }) => {
        if (state === 'hide') panel.hidden = true;
        else if (state in words) say(state);
        if (state === 'rejected' || state === 'resume-failed') location.reload();
    });

    async function retry() {
        say('show');
        try {
            if (!await Blazor.reconnect() && !await Blazor.resumeCircuit()) location.reload();
        } catch {
            say('failed');
        }
    }

    // Blazor needs this to resume a circuit, as after a restart of the hub. Safari has it from 17.4.
    Promise.withResolvers ??= () => {
        /** @type {{ promise?: Promise<unknown>, resolve?: Function, reject?: Function }} */
        const parts = {};
        parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
        return parts;
    };

    const reconnectionOptions = {
        // Half an hour at about eight seconds. Jitter: four hundred pages that lost one host don't return in the same instant.
        maxRetries: 225,
        retryIntervalMilliseconds: (attempt, max) => attempt >= max ? null : Math.min(8000, 500 * 1.5 ** attempt) * (0.5 + Math.random()),
    };

    // Blazor's script runs after this one.
    addEventListener('DOMContentLoaded', () => {
        guardFocus();
        // Enhanced navigation is off. Before the router listens, it would bring in a first look that never goes live.
        Blazor.start({ circuit: { reconnectionOptions }, ssr: { disableDomPreservation: true } });
    });
}

// Only an iOS Home Screen app needs it. Unlike import(), a script element is there by the time that the page has loaded.
if (navigator.standalone) {
    document.head.append(Object.assign(document.createElement('script'), { type: 'module', src: import.meta.resolve('./downloads.js') }));
}
