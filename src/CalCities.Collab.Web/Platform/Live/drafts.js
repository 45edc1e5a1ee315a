// The draft store: what a person typed or pressed stays in this tab until the hub has it, also over a reload.

// A key is a kind and a place. An open tab outlasts an upgrade, so the keys and the shapes of their values never change.
//   draft <member>:<place>         a post or an edit (threads.js)
//   letter <member>:<place>[ was]  the fields of a letter, and what they held before (letters.js)
//   unanswered <member> <place>    a post or ballot that was sent and has no answer (unanswered.js)
//   unanswered <member> roll-call <place>   the clerk's entries that have no answer (roll-entries.js)
//   typed                          the text fields of every SendForm (below)

/** The draft under one key. A browser may block the storage or find it full; the page then works without it. */
export function storedDraft(key) {
    return {
        /** Null where there is none. */
        read: () => attempt(() => JSON.parse(sessionStorage.getItem(key)), null),
        /** False if it could not be stored: an earlier value is then still there. */
        write: value => attempt(() => { sessionStorage.setItem(key, JSON.stringify(value)); return true; }, false),
        remove: () => attempt(() => sessionStorage.removeItem(key)),
    };
}

/** The keys that begin with `prefix`. */
export const draftKeys = prefix => attempt(() => Object.keys(sessionStorage), []).filter(key => key.startsWith(prefix));

function attempt(act, otherwise) {
    try {
        return act();
    } catch {
        return otherwise;
    }
}

export const unansweredPrefix = 'unanswered ';

// Posts and ballots that wait for an answer are not left in the tab for whoever comes next.
document.addEventListener('submit', ({ target }) => {
    if (target.getAttribute('action') === '/signout') for (const key of draftKeys(unansweredPrefix)) storedDraft(key).remove();
});

// Every page takes out what was typed on the one before. A page that isn't live (someone signs out, another signs in) drops it.
const typedDraft = storedDraft('typed');
const typed = new Map(typedDraft.read() ?? []);
typedDraft.remove();
if (document.getElementById('components-reconnect-modal')) saveAndRestoreFields();

/**
 * Text in a live page's forms is stored when the page goes, and put back as soon as its field is there again. On a desk, a form asks
 * for that with data-live.
 */
function saveAndRestoreFields() {
    const fields = ':is(main, form)[data-live] :is(textarea, input:is(:not([type]), [type="text"], [type="url"]))[id]'
        + ':not([data-field], form[method] *)';
    const nameOf = (field, label = field.form?.getAttribute('aria-label')) => `${location.pathname} ${label} ${field.id}`;
    const touched = new WeakSet();
    document.addEventListener('input', ({ target }) => touched.add(target));

    function save() {
        const now = [...document.querySelectorAll(fields)].filter(field => touched.has(field) && field.value);
        const all = [...typed, ...now.map(field => [nameOf(field), field.value])];
        if (all.length) typedDraft.write(all);
        else typedDraft.remove();
    }

    addEventListener('pagehide', save);
    document.addEventListener('visibilitychange', save);   // a phone that sleeps may end the page without a word

    function restore() {
        for (const field of document.querySelectorAll(fields)) {
            // Some forms of earlier releases had no label.
            const name = [nameOf(field), nameOf(field, null)].find(known => typed.has(known));
            if (!name) continue;
            field.value = typed.get(name);
            typed.delete(name);
            for (const event of ['input', 'change']) field.dispatchEvent(new Event(event, { bubbles: true }));
        }
        if (!typed.size) watching.disconnect();
    }

    if (!typed.size) return;
    const watching = new MutationObserver(restore);
    watching.observe(document.body, { childList: true, subtree: true });
    restore();
}
