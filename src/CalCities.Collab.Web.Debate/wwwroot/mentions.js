// Names after an @ in a writing box: arrows choose, Enter or Tab takes, Escape closes.
import { debounce, call } from './circuit.js';

/** A name that is taken goes into `box`, and with its member's id into `pickedPeople`. */
export function suggestNames({ box, list, liveRegion, owner, pickedPeople, onPicked, warn }) {
    let people = [], at = -1, asked = 0;
    const scheduleSuggestions = debounce(120, ask);

    function beginning() {
        const match = /(?:^|[\s(])@([^@\n]{0,40})$/u.exec(box.value.slice(0, box.selectionStart));
        return match && ![...pickedPeople.keys()].some(name => match[1].startsWith(name)) ? match[1] : null;
    }

    async function ask() {
        const typed = beginning();
        if (typed === null || document.activeElement !== box) return close();
        const mine = ++asked;
        try {
            const found = await call(owner(), 'Suggest', typed);
            if (mine === asked && beginning() !== null) show(found);
        } catch {
            close();
        }
    }

    function show(found) {
        people = found;
        at = found.length ? 0 : -1;
        list.replaceChildren(...found.map((person, index) => {
            const option = document.createElement('li');
            option.id = `${list.id}-${index}`;
            option.setAttribute('role', 'option');
            option.textContent = person.cannotRead ? `${person.name} (can’t read this discussion)` : person.name;
            option.addEventListener('pointerdown', event => { event.preventDefault(); take(index); });
            return option;
        }));
        list.hidden = !found.length;
        const count = `${found.length} ${found.length === 1 ? 'person' : 'people'}`;
        liveRegion.textContent = found.length ? `${count}: arrow keys choose, Enter takes` : '';
        point();
    }

    function point() {
        for (const [index, option] of [...list.children].entries()) option.setAttribute('aria-selected', String(index === at));
        if (at >= 0) box.setAttribute('aria-activedescendant', `${list.id}-${at}`);
        else box.removeAttribute('aria-activedescendant');
        list.children[at]?.scrollIntoView({ block: 'nearest' });
    }

    function close() {
        asked++;
        people = [];
        at = -1;
        list.hidden = true;
        list.replaceChildren();
        box.removeAttribute('aria-activedescendant');
    }

    function take(index) {
        const person = people[index];
        const end = box.selectionStart;
        const start = end - beginning().length;
        if (!person.cannotRead) pickedPeople.set(person.name, person.id);
        box.setRangeText(`${person.name} `, start, end, 'end');
        close();
        onPicked();
        if (person.cannotRead) warn(`${person.name} can’t read this discussion, and won’t be told.`);
    }

    function press(event) {
        const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        if (step) at = (at + step + people.length) % people.length;
        else if (event.key === 'Escape') close();
        else if (event.key === 'Enter' || event.key === 'Tab') take(at);
        else return;
        event.preventDefault();
        if (step) point();
    }

    return { scheduleSuggestions, close, press, isOpen: () => people.length > 0 };
}
