// The review's keyboard. The current row and the selection live here, so a key never waits for the hub, and each press names the rows
// that were on the screen.

/** @type {Record<string, string>} */
const actions = { t: 'Track', s: 'SetAside', w: 'Watch', r: 'Refer', a: 'Assign', u: 'Undo' };

/** @type {Record<string, number>} */
const moves = { j: 1, arrowdown: 1, k: -1, arrowup: -1 };

// A circuit takes 32 KB at once, so more rows go as several presses.
const mostAtOnce = 300;

/** @type {WeakMap<HTMLElement, AbortController>} */
const started = new WeakMap();

/**
 * @param {HTMLElement} root
 * @param {{ invokeMethodAsync(name: string, ...values: unknown[]): Promise<string> }} owner
 */
export function review(root, owner) {
    started.get(root)?.abort();
    const stopping = new AbortController(), signal = stopping.signal;
    started.set(root, stopping);
    /** @type {HTMLElement | undefined} */
    let current;
    /** @type {HTMLElement | undefined} */
    let shownList;
    let place = 0, wanted = '', hadFocus = true;

    /** @param {string} selector */
    const all = selector => [...root.querySelectorAll(selector)].filter(one => one instanceof HTMLElement);
    const rows = () => all('[data-bill]');
    /** @param {Element} row */
    const boxOf = row => /** @type {HTMLInputElement} */ (row.querySelector('input'));
    const selected = () => rows().filter(row => boxOf(row).checked);
    const list = () => all('[data-area]')[0];
    /** @param {EventTarget | null} element */
    const rowOf = element => element instanceof Element ? element.closest('tr')?.querySelector('[data-bill]') : null;
    /** @param {EventTarget | null} element */
    const isInList = element => !!rowOf(element) || element === list();

    /**
     * @param {HTMLElement | undefined} row
     * @param {boolean} takesFocus
     */
    function go(row, takesFocus) {
        if (row !== current) {
            current?.removeAttribute('data-current');
            row?.setAttribute('data-current', '');
            owner.invokeMethodAsync('Show', row?.dataset.bill ?? '').catch(() => {});
        }
        current = row;
        place = row ? rows().indexOf(row) : 0;
        if (takesFocus) (row ? boxOf(row) : list())?.focus();
        sayTarget();
    }

    function sayTarget() {
        const count = selected().length, [target] = all('[data-target]'), [every] = all('[data-all]');
        const text = count ? `${count} selected.` : current ? `On ${current.dataset.number}.` : '';
        if (target && target.textContent !== text) target.textContent = text;
        if (every instanceof HTMLInputElement) every.checked = count > 0 && count === rows().length;
    }

    /** @param {string} action */
    async function press(action) {
        const chosen = selected(), [unsent] = all('[data-unsent]');
        const targets = action === 'Undo' ? [] : chosen.length || !current ? chosen : [current];
        const shown = targets.map(({ dataset }) => ({ bill: dataset.bill, verdict: dataset.verdict, rewrite: dataset.rewrite }));
        for (const row of targets) boxOf(row).checked = false;
        const next = rows().slice(place).find(row => !targets.includes(row));
        go(next ?? current, isInList(document.activeElement));
        try {
            const assignee = list()?.dataset.lead ?? '';
            const area = list()?.dataset.area ?? '';
            do wanted = await owner.invokeMethodAsync('Press', action, area, shown.splice(0, mostAtOnce), assignee);
            while (shown.length);
            if (unsent) unsent.hidden = true;
            settle();
        } catch {
            if (unsent) unsent.hidden = false;
        }
    }

    // Rows come and go under the keyboard. It stays on its bill, or takes the one that moved into its place.
    function settle() {
        const now = rows(), back = now.find(row => row.dataset.bill === wanted), active = document.activeElement;
        // Another area or tab brings another list, which takes the keyboard from the link that led to it.
        const isNew = !!shownList && !!list() && list() !== shownList;
        const isLost = isNew || (hadFocus && (active === document.body || active === list() || (active?.matches('h1') ?? false)));
        shownList = list() ?? shownList;
        if (isNew) place = 0;
        if (back) wanted = '';
        const kept = current?.isConnected ? current : now[Math.min(place, now.length - 1)];
        go(back ?? kept, isLost || (!!back && isInList(active)));
    }

    root.addEventListener('keydown', event => {
        const hasOwnKeys = event.target instanceof Element && event.target.closest('[type=search], .mud-menu');
        if (hasOwnKeys || event.ctrlKey || event.metaKey || event.altKey) return;
        const key = event.key.toLowerCase(), move = moves[key], action = actions[key];
        if (move) go(rows()[place + move] ?? current, true);
        else if (key === 'x' && current) boxOf(current).checked = !boxOf(current).checked;
        else if (!action) return;
        else if (!event.repeat) press(action);
        sayTarget();
        event.preventDefault();
    }, { signal });

    root.addEventListener('click', event => {
        if (!(event.target instanceof HTMLElement)) return;
        const action = event.target.dataset.action, row = rowOf(event.target);
        // The second click of a double click would hit the next bill, which nobody has looked at.
        if (action && event.detail < 2) press(action);
        else if (row instanceof HTMLElement) go(row, !event.target.closest('a'));
    }, { signal });

    root.addEventListener('change', event => {
        const box = event.target;
        if (box instanceof HTMLInputElement && box.hasAttribute('data-all')) {
            for (const row of rows()) boxOf(row).checked = box.checked;
        }
        sayTarget();
    }, { signal });

    document.addEventListener('focusin', event => {
        const row = rowOf(event.target);
        hadFocus = event.target instanceof Element && (event.target.matches('h1') || isInList(event.target));
        if (row instanceof HTMLElement && root.contains(row)) go(row, false);
    }, { signal });

    // Until the page is live its rows are hidden, and can't take the keyboard.
    addEventListener('live', settle, { signal });
    const observer = new MutationObserver(settle);
    observer.observe(root, { childList: true, subtree: true });
    signal.addEventListener('abort', () => observer.disconnect());
    settle();
    return { stop: () => stopping.abort() };
}
