/// <reference lib="dom" />
/// <reference lib="dom.iterable" />
// The hands and eyes of FormWalk.cs. It runs before the page's own scripts, and holds the circuit back until it is let go.

/** @typedef {HTMLInputElement} Field An input, a textarea or a select. */
/** @typedef {{ pressed: string[], faults: string[] }} Report The labels of the forms that were submitted, and what went wrong. */
/** @typedef {{ openCalls: number, patience: number, navigation: EventTarget, Blazor: { navigateTo(to: string): void } }} Additions */

(() => {
    /** Finger.cs counts the calls that the hub has yet to answer, and FormWalk.cs says how long to wait. */
    const page = /** @type {Window & Additions} */ (/** @type {unknown} */ (window));
    let letGo = () => { };
    const held = new Promise(go => { letGo = () => go(null); }), { fetch } = window;
    window.fetch = (to, how) => held.then(() => fetch(to, how));

    /** @type {Report} */
    const report = { pressed: [], faults: [] };
    /** @type {WeakSet<EventTarget>} Fields whose change the circuit could hear. */
    const told = new WeakSet();
    addEventListener('change', ({ target }) => { if (target) told.add(target); }, true);
    let marks = 0, navigations = 0;
    // A form may lead to another document, which would end the walk before its report.
    page.navigation.addEventListener('navigate', event => {
        navigations++;
        if (!Reflect.get(event, 'destination').sameDocument && document.readyState === 'complete') event.preventDefault();
    });

    /** @param {string} selector @param {ParentNode} root */
    const all = (selector, root = document) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
    /** @param {Element | null | undefined} element */
    const wordsOf = element => (element?.getAttribute('aria-label') ?? element?.textContent ?? '').replace(/\s+/g, ' ').trim();
    /** @param {Field} field */
    const isBox = field => field.type === 'checkbox' || field.type === 'radio';
    /** @param {Field} field */
    const valueIn = field => isBox(field) ? `${field.checked}` : field.value.replace(/(\d\d:\d\d):00$/, '$1');
    /** @param {Field} field */
    const nameOf = field => `“${wordsOf(field.form)}”: ${isBox(field) || !field.id ? wordsOf(field.closest('label')) : field.id}`;
    /** @param {HTMLElement} form */
    const fieldsOf = form => /** @type {Field[]} */ (all('select, textarea, input:not([type="hidden"], [type="file"])', form))
        .filter(field => field.form === form && !field.matches(':disabled'));
    /** @param {HTMLElement[]} forms */
    const valuesIn = forms => new Map(forms.flatMap(fieldsOf).map(field => [nameOf(field), valueIn(field)]));
    /** @param {HTMLElement} form */
    const buttonOf = form => all(':scope > .row > [type="submit"]', form)[0];
    const notice = () => wordsOf(document.querySelector('.stopped'));

    /** Opens the folds around them, as a person would have to. */
    function shownForms() {
        const forms = all('form[data-answered]:not(#live[hidden] *)');
        for (const fold of all('details:has(form[data-answered])')) fold.setAttribute('open', '');
        return forms.filter(form => form.checkVisibility());
    }

    /** @template T @param {string} what @param {() => T} condition @returns {Promise<NonNullable<T>>} */
    async function until(what, condition) {
        for (const end = performance.now() + page.patience; performance.now() < end; await new Promise(requestAnimationFrame)) {
            const found = condition();
            if (found) return found;
        }
        throw new Error(`Gave up waiting for ${what} at ${location.href}. ${report.faults.join(' ')}`);
    }

    // A letter's fields are empty and disabled until their script has filled them.
    const loading = '#first-look, #live:not(:has(> [data-complete])), .col[inert], .skeleton:not([aria-hidden] *), fieldset.kept:disabled';
    const idle = () => until('the hub’s answers', () => page.openCalls === 0 && !document.querySelector(loading));

    /** The hub stops drawing while ten drawings are unacknowledged, but still answers calls. An echo is drawn after all that is due. */
    async function settled() {
        await idle();
        const mark = document.querySelector('#live > [data-complete]'), before = mark?.getAttribute('data-echoes');
        mark?.dispatchEvent(new Event('select', { bubbles: true }));
        await until('the hub’s echo', () => !mark?.isConnected || mark.getAttribute('data-echoes') !== before);
        await idle();
    }

    /** Something that the field doesn't hold, and that no other field gets. @param {Field} field */
    function answerFor(field) {
        if (field instanceof HTMLSelectElement) return [...field.options].findLast(one => one.value !== field.value)?.value ?? field.value;
        if (field.id === 'numbers') return 'SB 594';
        if (field.type === 'date' && field.min) return field.min.replace(/^\d+/, year => `${Number(year) + 1}`).replace(/\d+$/, '15');
        marks++;
        const day = `2025-03-${10 + marks % 18}`, time = `10:${10 + marks % 49}`;
        const byType = new Map([['date', day], ['time', time], ['datetime-local', `${day}T${time}`], ['url', 'https://example.org/']]);
        if (field.type === 'number' || field.inputMode === 'numeric') return field.value === '2' ? '3' : '2';
        return byType.get(field.type) ?? `Walk ${marks}`;
    }

    /** Changes every field, but of many boxes only the last. @param {HTMLElement} form @returns What each field was given. */
    function fill(form) {
        const fields = fieldsOf(form).filter(field => field.checkVisibility());
        const lastBox = fields.findLast(field => field.type === 'checkbox');
        const lastRadio = fields.findLast(field => field.type === 'radio' && !field.checked);
        /** @type {Map<Field, string>} */
        const given = new Map();
        for (const field of fields.filter(one => !isBox(one) || one === lastBox || one === lastRadio)) {
            const answer = isBox(field) ? `${!field.checked}` : answerFor(field);
            document.querySelector('.stopped')?.remove();
            if (isBox(field)) {
                field.click();
            } else {
                field.value = answer;
                for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
            }
            if (!notice().includes('did not go through')) given.set(field, answer);
        }
        return given;
    }

    /** Fills and submits the first look's forms, and lets the page go live. */
    async function beforeLive() {
        /** @type {Map<string, string>} */
        const given = new Map();
        for (const form of shownForms().filter(one => one.closest('#first-look'))) {
            for (const [field, answer] of fill(form)) given.set(nameOf(field), answer);
            buttonOf(form).click();
            if (!notice().includes(wordsOf(buttonOf(form)))) report.faults.push(`“${wordsOf(form)}” ignores a press before it is live.`);
        }

        letGo();
        await settled();
        const fields = shownForms().flatMap(fieldsOf).filter(one => given.has(nameOf(one)));
        const [ruledOut, others] = [fields.filter(isRuledOut), fields.filter(field => !isRuledOut(field))];
        if (notice().includes('was lost') !== ruledOut.length > 0) report.faults.push(`The wrong losses are named: “${notice()}”`);
        const kept = others.filter(one => !reopensDraft(one));
        for (const field of kept.filter(one => valueIn(one) !== given.get(nameOf(one)) || !told.has(one))) {
            report.faults.push(`${nameOf(field)} loses “${given.get(nameOf(field))}” as it goes live.`);
        }

        /** The walk also typed under this list's first choice, and the page goes back to a choice with a draft. @param {Field} field */
        function reopensDraft(field) {
            return field.querySelector('option[data-reopens]') !== null && told.has(field);
        }

        /** By another of the answers. @param {Field} field */
        function isRuledOut(field) {
            return field instanceof HTMLSelectElement && ![...field.options].some(option => option.value === given.get(nameOf(field)));
        }
    }

    /** @param {Map<string, string>} own What the forms hold for this subject by themselves. @param {HTMLElement[]} forms */
    function expectOwnValues(own, forms) {
        for (const [name, value] of valuesIn(forms)) {
            if (own.has(name) ? own.get(name) !== value : /^Walk \d+$/.test(value)) report.faults.push(`${name} carries “${value}” over.`);
        }
    }

    /** Goes there within the circuit. @param {string} address @returns What its forms hold when it is opened by itself. */
    async function goTo(address) {
        const fresh = new DOMParser().parseFromString(await (await fetch(address)).text(), 'text/html');
        const [heading, forms] = [wordsOf(fresh.querySelector('main h1')), all('form[data-answered]', fresh)];
        page.Blazor.navigateTo(address);
        await until(`“${heading}” and its forms`, () => wordsOf(document.querySelector('main h1')) === heading
            && forms.every(form => all('form[data-answered]').some(shown => wordsOf(shown) === wordsOf(form))));
        await settled();
        return valuesIn(forms);
    }

    /** Fills it and presses in the same turn. The hub may take it or refuse it, but has to say something. @param {HTMLElement} form */
    async function submit(form) {
        const [label, button, { answered }] = [wordsOf(form), wordsOf(buttonOf(form)), form.dataset];
        const messages = '.refusal, .done, [role="alert"]', forms = all('form').length, navigated = navigations;
        /** @type {Set<Node>} */
        const changed = new Set();
        const watching = new MutationObserver(changes => {
            for (const node of changes.flatMap(change => [change.target, ...change.addedNodes])) changed.add(node);
        });
        watching.observe(document.body, { subtree: true, childList: true, characterData: true });
        let isExplainedByBrowser = false;
        form.addEventListener('invalid', () => { isExplainedByBrowser = true; }, true);

        fill(form);
        buttonOf(form).click();
        await until(`an answer to “${label}”`, () => isExplainedByBrowser || !form.isConnected || form.dataset.answered !== answered);
        await settled();

        const isNew = (/** @type {HTMLElement} */ message) => [...changed].some(node => message.contains(node));
        const isSaid = () => all(messages).some(message => wordsOf(message) && message.checkVisibility() && isNew(message));
        const hasGoneOn = () => navigations > navigated || !form.checkVisibility() || wordsOf(buttonOf(form)) !== button
            || all('form').length !== forms;
        if (isExplainedByBrowser) report.faults.push(`“${label}” never reached the hub: the browser refuses the walk’s answers.`);
        else await until(`“${label}” to say what became of the press`, () => isSaid() || hasGoneOn());
        watching.disconnect();
        report.pressed.push(label);
    }

    /** @param {string} start @param {number} place */
    const buttonNamed = (start, place) => all('button, input[type="checkbox"]')
        .filter(button => wordsOf(button.closest('label') ?? button).startsWith(start))[place];

    /** @param {string[]} buttons How their names begin. @param {number} row Which of those with the first name. */
    async function open(buttons, row) {
        const before = shownForms();
        for (const [step, name] of buttons.entries()) {
            (await until(`the button “${name}”`, () => buttonNamed(name, step === 0 ? row : 0))).click();
            await settled();
        }
        const opened = () => shownForms().filter(form => !before.includes(form));
        await until(`a form behind “${buttons}”`, () => opened().length);
        await settled();
        return opened();
    }

    /** @param {HTMLElement[]} forms */
    async function close(forms) {
        const dialog = document.querySelector('dialog[open], .mud-dialog');
        const closers = dialog ? all('button', dialog) : forms.filter(form => form.isConnected).flatMap(form => all('button', form));
        const closer = closers.find(button => (dialog ? /^Close$/ : /^(Cancel|No, go back)$/).test(wordsOf(button)));
        closer?.click();
        if (closer) await until('the form to close', () => !dialog?.isConnected && !forms.some(form => form.checkVisibility()));
        await settled();
    }

    /** @param {string[]} buttons @param {boolean} hasRows */
    async function walkOpened(buttons, hasRows) {
        let forms = await open(buttons, hasRows ? 1 : 0);
        if (hasRows) {
            const own = valuesIn(forms);
            await close(forms);
            const ofFirstRow = await open(buttons, 0);
            ofFirstRow.forEach(fill);
            await settled();
            await close(ofFirstRow);
            if (forms.some(form => form.isConnected)) forms = forms.filter(form => form.isConnected);
            else forms = await open(buttons, 1);
            expectOwnValues(own, forms);
        }
        for (const label of forms.map(wordsOf)) {
            // One of a dialog's forms can close it for the others.
            if (!forms.some(form => form.isConnected)) forms = await close(forms).then(() => open(buttons, 0));
            await submit(await until(`“${label}”`, () => forms.find(form => wordsOf(form) === label)));
        }
        await close(forms);
    }

    /**
     * @param {{ other?: string, opened: { buttons: string[], hasRows: boolean }[], first: string[], skipped: string[] }} stop
     * @returns {Promise<Report>}
     */
    async function walk({ other, opened, first, skipped }) {
        const here = location.pathname + location.search;
        await beforeLive();
        if (other) {
            const own = await goTo(other);
            expectOwnValues(own, shownForms());
            await goTo(here);
        }
        for (const { buttons, hasRows } of opened) await walkOpened(buttons, hasRows);

        for (const label of first) await submit(await until(`“${label}”`, () => shownForms().find(form => wordsOf(form) === label)));
        const isDue = (/** @type {HTMLElement} */ form) => ![...skipped, ...report.pressed].includes(wordsOf(form));
        for (let form = shownForms().find(isDue); form; form = shownForms().find(isDue)) await submit(form);
        return report;
    }

    Object.assign(window, { walk });
})();
