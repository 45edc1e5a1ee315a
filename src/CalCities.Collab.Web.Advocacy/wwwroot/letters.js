// The browser's part of a letter's draft: what is typed is kept here until the hub has it, over lost lines and loaded pages.
import { storedDraft } from './drafts.js';
import { debounce, call, connection } from './circuit.js';

/** The fields ([data-field]) in `root`; `owner` is their component on the server, `values` what the hub has. */
export function draft(root, owner, { place, values }) {
    root.leave?.();   // the answer to a first call was lost with the line
    const [waitingDraft, begunDraft] = [`letter ${place}`, `letter ${place} was`].map(storedDraft);
    const fields = new Map([...root.querySelectorAll('[data-field]')].map(field => [field.dataset.field, field]));
    const [state, say] = ['state', 'say'].map(part => root.querySelector(`[data-part="${part}"]`));
    const listening = new AbortController();
    const read = stored => new Map(Object.entries(stored.read() ?? {}).filter(([name]) => fields.has(name)));
    const waiting = read(waitingDraft);
    const begun = read(begunDraft);   // what the hub had in each field when its text was begun
    const untold = new Set();
    let hub = values;

    function store() {
        for (const [stored, texts] of [[waitingDraft, waiting], [begunDraft, begun]]) {
            if (waiting.size) stored.write(Object.fromEntries([...texts].filter(([name]) => waiting.has(name))));
            else stored.remove();
        }
        state.textContent = waiting.size ? 'Not saved yet.' : 'Saved.';
    }

    /** What the hub has now, a colleague's words too; never over what is being typed here. */
    function show(now) {
        const isNews = now !== hub;   // leaving a field tells nothing new of what the hub has
        hub = now;
        for (const [name, field] of fields) {
            const text = now[name] ?? '';
            if (isNews && waiting.get(name)?.trim() === text.trim()) {
                waiting.delete(name);
                call(owner, 'Type', name, text).catch(() => { });
            }
            if (!waiting.has(name) && field !== document.activeElement && field.value !== text) field.value = text;
            if (!waiting.has(name) && field.value.trim() === text.trim()) begun.set(name, text);
        }
        store();
    }

    function drop(name) {
        waiting.delete(name);
        fields.get(name).value = hub[name] ?? '';
        show(hub);
    }

    const tell = debounce(300, () => {
        // What the hub has by now it was told with that.
        for (const name of untold) if (waiting.has(name)) call(owner, 'Type', name, waiting.get(name)).catch(() => { });
        untold.clear();
    });

    function keep() {
        for (const [name, text] of waiting) {
            // Where colleagues write too no field is longer, and a circuit takes 32 KiB a message.
            call(owner, 'Keep', name, text, begun.get(name)?.slice(0, 2500) ?? null).then(({ isKept, refusal }) => {
                if (isKept) {
                    begun.set(name, text);
                    hub[name] = text;
                    if (waiting.get(name) === text) waiting.delete(name);
                }
                say.textContent = refusal ?? '';
                say.hidden = !refusal;
                store();
            }, () => { });   // it waits here until the line is back
        }
    }

    const keepLater = debounce(5000, keep);
    const on = (target, name, act, more) => target.addEventListener(name, act, { signal: listening.signal, ...more });
    on(root, 'input', ({ target }) => {
        const name = target.dataset?.field;
        if (!name) return;
        // What was said of another choice isn't said of this one.
        const more = target.dataset.clears;
        if (more && target.value && target.value === hub[name]) {   // the hub's choice again, with what belongs to it
            waiting.delete(more);
            fields.get(more).value = hub[more] ?? '';
            call(owner, 'Type', more, fields.get(more).value).catch(() => { });
        } else if (more && (waiting.get(name) ?? hub[name]) && fields.get(more).value) {
            fields.get(more).value = '';
            waiting.set(more, '');
            untold.add(more);
        }
        waiting.set(name, target.value.toWellFormed());
        untold.add(name);
        store();
        tell();
        keepLater();
    });
    on(root, 'change', keep);
    on(root, 'focusout', () => show(hub));   // what came while the field had the focus
    // A button beside the fields may be pressed without their losing the focus: what was typed goes first.
    on(window, 'click', ({ target }) => { if (target.closest('button')) keep(); }, { capture: true });
    on(window, 'pagehide', keep);
    connection.onReconnect.add(keep);

    for (const [name, text] of waiting) {
        fields.get(name).value = text;
        untold.add(name);
    }
    show(values);
    tell();
    keep();
    root.leave = () => { listening.abort(); connection.onReconnect.delete(keep); tell.stop(); keepLater.stop(); };
    return { show, drop, stop: root.leave };
}
