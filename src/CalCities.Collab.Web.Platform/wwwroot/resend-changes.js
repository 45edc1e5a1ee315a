// The hub doesn't hear what is typed or chosen while the connection is down, and would send a form with other values than it shows.
// So those changes are told again when it is back. Handlers must take a field's value from the event, and never toggle.
// A field that sends a command as it changes has data-sends, and is left out: it could undo what a colleague has chosen since.

// A dead connection is noticed only after half a minute of silence.
const unnoticed = 45_000;
/** @type {Map<HTMLInputElement, { at: number, value: string }>} The latest change comes last. */
const changes = new Map();
/** @param {HTMLInputElement} field */
const stateOf = field => `${field.checked} ${field.value}`;
let isDown = false;

function forgetHeard() {
    for (const [field, { at }] of changes) if (!isDown && Date.now() - at > unnoticed) changes.delete(field);
}

document.addEventListener('input', event => {
    const field = /** @type {HTMLInputElement} */ (event.target);
    if (!field.matches('select, textarea, input:not([type="file"])') || field.closest('header.bar, form[method], [data-sends]')) return;
    forgetHeard();
    changes.delete(field);
    changes.set(field, { at: Date.now(), value: stateOf(field) });
}, true);

document.getElementById('components-reconnect-modal')?.addEventListener('components-reconnect-state-changed', event => {
    forgetHeard();
    isDown = /** @type {CustomEvent} */ (event).detail.state !== 'hide';
    if (isDown) return;
    const shown = [...changes].filter(([field, { value }]) => field.isConnected && stateOf(field) === value);
    for (const [field] of shown) {
        for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    }
});
