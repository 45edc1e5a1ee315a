// Suggests results under the search box, and recent pages while it is empty. Enter without a chosen one searches for what was typed.
// It looks the box up at every event, since a live page draws it a second time.
import { recentPages } from './places.js';

const pause = 120;
const box = () => document.querySelector('#find:focus') ?? document.getElementById('find');
const listOf = input => input.form.querySelector('[role="listbox"]');
let waiting, asking;

function show(input, suggestions) {
    const list = listOf(input);
    list.replaceChildren(...suggestions.map(optionFor));
    list.hidden = !suggestions.length;
    input.setAttribute('aria-expanded', !list.hidden);
    input.removeAttribute('aria-activedescendant');
    const count = suggestions.length === 1 ? '1 suggestion' : `${suggestions.length} suggestions`;
    input.form.querySelector('[aria-live]').textContent = list.hidden ? '' : `${count}. Use the arrow keys to choose.`;
}

function optionFor({ address, title, detail }, place) {
    const option = Object.assign(document.createElement('li'), { id: `suggestion-${place}`, role: 'option' });
    option.dataset.address = address;
    option.append(
        Object.assign(document.createElement('span'), { className: 'clip', textContent: title }),
        Object.assign(document.createElement('span'), { className: 'small muted line', textContent: detail }));
    return option;
}

function cancel() {
    clearTimeout(waiting);
    asking?.abort();
}

function close(input) {
    cancel();
    show(input, []);
}

async function ask() {
    asking = new AbortController();
    try {
        const q = box().value.trimStart().slice(0, 200), query = new URLSearchParams(q ? { q } : { recent: recentPages().join(' ') });
        const answer = await fetch(`/search/suggestions?${query}`, { signal: asking.signal });
        const suggestions = answer.ok ? await answer.json() : [];
        if (box() === document.activeElement) show(box(), suggestions);
    } catch {
        // Typing went on, or the connection is down. Enter still searches.
    }
}

function typed(input) {
    if (input.value.trim().length === 1) return close(input);
    cancel();
    choose(input, null);
    waiting = setTimeout(ask, pause);
}

function choose(input, chosen) {
    for (const option of listOf(input).children) option.setAttribute('aria-selected', option === chosen);
    if (!chosen) return input.removeAttribute('aria-activedescendant');
    input.setAttribute('aria-activedescendant', chosen.id);
    chosen.scrollIntoView({ block: 'nearest' });
}

function pressed(event) {
    const input = event.target, list = listOf(input), chosen = list.querySelector('[aria-selected="true"]');
    if (list.hidden) {
        if (event.key === 'ArrowDown') typed(input);
        return;
    }

    if (event.key === 'ArrowDown') choose(input, chosen ? chosen.nextElementSibling : list.firstElementChild);
    else if (event.key === 'ArrowUp') choose(input, chosen ? chosen.previousElementSibling : list.lastElementChild);
    else if (event.key === 'Escape') show(input, []);
    else if (event.key === 'Enter' && chosen) location.assign(chosen.dataset.address);
    else return;
    // An answer that is still on its way must not replace the list in which one is choosing.
    cancel();
    event.preventDefault();
}

const inBox = listener => event => { if (event.target.id === 'find') listener(event); };
const optionAt = event => event.target.closest?.('#suggestions [role="option"]');
addEventListener('input', inBox(({ target }) => typed(target)));
addEventListener('focusin', inBox(({ target }) => typed(target)));
addEventListener('keydown', inBox(pressed));
addEventListener('focusout', inBox(({ target }) => close(target)));
addEventListener('pointerdown', event => { if (optionAt(event)) cancel(); });
addEventListener('mousedown', event => { if (event.target.closest?.('#suggestions')) event.preventDefault(); });
addEventListener('click', event => { if (optionAt(event)) location.assign(optionAt(event).dataset.address); });
typed(box());
