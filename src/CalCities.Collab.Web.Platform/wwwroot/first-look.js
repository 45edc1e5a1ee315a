// A live page comes as HTML in #first-look. Its circuit draws it again in #live, which takes its place once it is complete.
// This runs before anything is painted, so that no press goes unheard.
(() => {
  const listening = new AbortController();
  const on = (types, listener) => {
    for (const type of types.split(' ')) addEventListener(type, listener, { capture: true, signal: listening.signal });
  };
  const isInFirstLook = element => !!element?.closest?.('#first-look');
  let first, live;

  // Scripts take some presses from the moment that presses.js runs. The others are refused: later the page may ask something else.
  const controls = 'button, [role="button"], input:is([type="checkbox"], [type="radio"], [type="submit"], [type="file"])';
  // Blazor writes an action into every form of the first look. For a SendForm it would only reload the page, without what was typed.
  const plainForm = 'form[action]:not([data-answered])', ofTheBrowser = `${plainForm} button:not([type="button"])`;
  const ofScripts = '[data-press], [data-local], .me, .unfold, .show-all:not(.everywhere), #account input';
  // A choice in a SendForm sends nothing, so it is carried over like typed text. A ballot's marks need their own script.
  const waitsForSubmit = 'form[data-answered] :is(select, [type="checkbox"], [type="radio"]):not([data-sends], [data-recorded] *)';
  const works = control => control.matches(`${ofTheBrowser}, ${waitsForSubmit}, [data-takes-presses] :is(${ofScripts})`);
  let refused;

  function say(sentence) {
    document.querySelector('.stopped')?.remove();
    document.body.append(Object.assign(document.createElement('p'), { className: 'stopped', role: 'alert', textContent: sentence }));
  }

  on('recorded', ({ detail }) => say(detail));

  // A page that can be read is taken for a live one.
  const overdue = setTimeout(() => say(`${refused ? `${refused}. ` : ''}This page is not live yet. If this lasts, reload it.`), 10_000);

  function nameOf(control) {
    const named = (control.labels?.[0] ?? control).cloneNode(true);
    for (const part of named.querySelectorAll('[aria-hidden], select')) part.remove();
    return (control.getAttribute('aria-label') ?? named.textContent).replace(/\s+/g, ' ').trim();
  }

  function refuse(event, control) {
    event.preventDefault();
    event.stopImmediatePropagation();
    refused = `“${nameOf(control)}” did not go through`;
    say(`${refused}: this page is still connecting.`);
  }

  on('click', event => {
    if (!isInFirstLook(event.target)) return;
    const control = event.target.closest(controls);
    // Blazor would follow a link in the drawing that nobody sees yet.
    if (event.target.closest('a[href]')) event.stopPropagation();
    else if (control && !works(control)) refuse(event, control);
    else if (control) refused = null;
  });
  on('submit', event => {
    if (isInFirstLook(event.target) && !event.target.matches(plainForm)) refuse(event, event.target);
  });

  // What the person does to the first look meanwhile.
  const entered = new Set(), scrolled = new Set(), unfolded = [];
  /** In the order of their last changes, since one answer can reset another. */
  function noteEntry(field) {
    entered.delete(field);
    entered.add(field);
  }
  on('input', event => {
    const field = event.target;
    if (!isInFirstLook(field)) return;
    if (field.matches(waitsForSubmit) || !field.matches(`${controls}, select:not([data-local])`)) return noteEntry(field);
    if (field.matches(controls)) return;
    // Some lists send a command as one chooses.
    for (const option of field.options) option.selected = option.defaultSelected;
    refuse(event, field);
  });
  on('scroll', ({ target }) => { if (isInFirstLook(target)) scrolled.add(target); });
  const unfolding = new MutationObserver(changes => unfolded.push(...changes));
  const attributeFilter = ['open', 'aria-expanded', 'aria-current', 'data-tab', 'data-open', 'data-pressed', 'tabindex'];
  unfolding.observe(document, { subtree: true, attributeFilter });

  /** What stands in an element's place in the circuit's drawing. */
  function twinOf(element) {
    if (element === first) return live;
    if (!first.contains(element)) return null;
    const named = element.id && live.querySelector(`#${CSS.escape(element.id)}`), parent = element.parentElement;
    const twin = named || twinOf(parent)?.children[[...parent.children].indexOf(element)];
    return twin?.tagName === element.tagName ? twin : null;
  }

  const wordsOf = element => element?.textContent.replace(/\s/g, '');
  const around = control => control?.closest('li[id], .composer, .card') ?? control?.parentElement;
  const unchangedTwinOf = control => wordsOf(around(control)) === wordsOf(around(twinOf(control))) ? twinOf(control) : null;

  /** The same place in the twin's text, which the circuit cuts into other nodes. */
  function twinPlace(node, offset) {
    const element = node instanceof Element ? node : node?.parentElement, twin = twinOf(element), before = new Range();
    if (!twin) return [];
    before.setStart(element, 0);
    before.setEnd(node, offset);
    const texts = document.createTreeWalker(twin, NodeFilter.SHOW_TEXT);
    for (let left = before.toString().length; texts.nextNode(); left -= texts.currentNode.length) {
      if (left <= texts.currentNode.length) return [texts.currentNode, left];
    }
    return [twin, twin.childNodes.length];
  }

  /** The hub may have drawn other rows by now, so a box is known by its words and never by its place. */
  function twinOfField(field) {
    if (!field.matches(controls)) return twinOf(field);
    const alike = root => [...root.querySelectorAll(waitsForSubmit)].filter(other => other.matches(controls)
      && other.form.getAttribute('aria-label') === field.form.getAttribute('aria-label') && nameOf(other) === nameOf(field));
    const [before, now] = [alike(first), alike(live)];
    return before.length === now.length ? now[before.indexOf(field)] : null;
  }

  /** False if the live page has no place for it. */
  function carry(field) {
    const twin = twinOfField(field), property = field.matches(controls) ? 'checked' : 'value';
    if (field.type === 'radio' && !field.checked) return true;
    if (!twin || twin.matches(`:is(${controls}):disabled`) || field.validity?.badInput) return false;
    if (twin.options && ![...twin.options].some(option => option.value === field.value)) return false;
    enter(twin, property, field[property]);
    return true;
  }

  function enter(field, property, value) {
    field[property] = value;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  }

  /**
   * A choice can fill in another field, and the hub's answer then covers what she typed there afterward. The hub has her text and takes
   * it to be on the page, so it would record one thing and show another. Her text is put back once the hub has heard all entries.
   */
  function keepTextAfterChoices() {
    const fields = [...entered], isChoice = field => field.matches(`select, ${controls}`), choice = fields.findIndex(isChoice);
    const twins = choice < 0 ? [] : fields.slice(choice).filter(field => !isChoice(field)).map(twinOf).filter(Boolean);
    const texts = new Map(twins.map(twin => [twin, twin.value])), mark = live.querySelector(':scope > [data-complete]');
    if (!texts.size || !mark) return;
    for (const twin of twins) twin.addEventListener('input', () => texts.delete(twin), { once: true });
    const echo = new MutationObserver(() => {
      echo.disconnect();
      for (const [twin, text] of texts) if (twin.isConnected && twin.value !== text) enter(twin, 'value', text);
    });
    echo.observe(mark, { attributes: true });
    mark.dispatchEvent(new Event('select', { bubbles: true }));
  }

  /** The names of the fields whose entries could not be kept. */
  const lost = new Set();
  function sayWhatIsLeftToDo() {
    const names = [...lost].map(name => `“${name}”`).join(', ');
    const sentences = [
      refused && `${refused}. The page is ready now: please try again.`,
      names && `Your entry for ${names} was lost as the page connected. Please enter it again.`,
    ].filter(Boolean);
    if (sentences.length) say(sentences.join(' '));
    else document.querySelector('.stopped')?.remove();
  }

  /** An earlier answer can take a list's choice away, which shows only once the hub has heard both. */
  function watchChoice(list) {
    const [chosen, name] = [list.value, nameOf(list)];
    const watch = new MutationObserver(() => {
      if (list.value === chosen) return;
      watch.disconnect();
      lost.add(name);
      sayWhatIsLeftToDo();
    });
    watch.observe(list, { childList: true, subtree: true, attributes: true });
    for (const type of ['input', 'submit']) list.form?.addEventListener(type, () => watch.disconnect(), { once: true });
  }

  function carryFocus(focused) {
    const twin = twinOf(focused);
    if (!twin || (focused.matches('button') && wordsOf(twin) !== wordsOf(focused))) return;
    const { selectionStart, selectionEnd, selectionDirection } = focused;
    twin.focus({ preventScroll: true });
    if (Number.isInteger(selectionStart)) twin.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
  }

  /** All in one turn, so that nothing between the two is painted. */
  function goLive() {
    listening.abort();
    clearTimeout(overdue);
    for (const observer of [unfolding, completing]) observer.disconnect();
    const focused = document.activeElement, marked = getSelection(), [x, y] = [scrollX, scrollY];
    const ends = marked.isCollapsed ? []
      : [...twinPlace(marked.anchorNode, marked.anchorOffset), ...twinPlace(marked.focusNode, marked.focusOffset)];
    const inSight = document.elementFromPoint(innerWidth / 2, innerHeight / 2), top = inSight?.getBoundingClientRect().top;
    const offsets = [...scrolled].map(part => [twinOf(part), part.scrollLeft, part.scrollTop]);

    live.hidden = false;
    dispatchEvent(new Event('beforelive'));
    for (const { target, attributeName: name } of unfolded) {
      if (target.hasAttribute(name)) twinOf(target)?.setAttribute(name, target.getAttribute(name));
      else twinOf(target)?.removeAttribute(name);
    }
    for (const field of entered) if (field.isConnected && !carry(field)) lost.add(nameOf(field));
    keepTextAfterChoices();
    const lists = [...entered].filter(field => field.matches('select')).map(twinOf);
    carryFocus(focused);   // before its field goes, or a phone would put its keyboard away
    first.remove();

    if (ends.length === 4) marked.setBaseAndExtent(...ends);
    for (const [part, left, down] of offsets) part?.scrollTo(left, down);
    scrollTo({ left: x, top: y, behavior: 'instant' });
    if (y > 0 && twinOf(inSight)) scrollBy({ top: twinOf(inSight).getBoundingClientRect().top - top, behavior: 'instant' });
    sayWhatIsLeftToDo();
    for (const list of lists) if (list) watchChoice(list);
    dispatchEvent(new CustomEvent('live', { detail: unchangedTwinOf }));
  }

  // A press that began on the first look ends there: one that began on one drawing and ended on the other would reach neither.
  const longestPress = 1500;
  let isComplete = false, pressing = 0;
  const goLiveIfFree = () => { if (isComplete && !pressing && first.isConnected) goLive(); };
  function holdFor(time) {
    clearTimeout(pressing);
    pressing = setTimeout(() => { pressing = 0; goLiveIfFree(); }, time);
  }
  on('pointerdown', () => holdFor(longestPress));
  on('keydown', ({ key, target }) => { if (key === ' ' && target.matches(`${controls}, summary`)) holdFor(longestPress); });
  on('pointerup pointercancel keyup', event => { if (pressing && !isTypingDate(event)) holdFor(0); });

  // The caret's place in a date or a time can't be carried over: the rest of a year would be typed into the month.
  const longestPause = 4000, dates = '[type="date"], [type="time"], [type="datetime-local"]';
  const isTypingDate = ({ key, target }) => !!key && key !== 'Enter' && isInFirstLook(target) && target.matches(dates);
  on('keydown', event => {
    if (!isTypingDate(event)) return;
    if (event.key.length === 1) noteEntry(event.target);   // half a date sends no input event
    holdFor(longestPause);
  });

  const completing = new MutationObserver(look);
  function look() {
    isComplete ||= !!live.querySelector(':scope > [data-complete]');
    goLiveIfFree();
  }
  on('DOMContentLoaded', () => {
    [first, live] = ['first-look', 'live'].map(id => document.getElementById(id));
    completing.observe(live, { childList: true });
    look();
  });
})();
