// An input method, as for Chinese, Japanese or Korean, uses Enter, Escape and the arrows to choose among its own candidates.
// Those keys are stopped here, on their way down from the window, so that no handler of a script, Blazor or MudBlazor acts on them.

/** Safari ends the composition before it sends the key that ended it, and marks that key only with this code. */
const handledByInputMethod = 229;

/** @type {Set<string>} */
const held = new Set();

addEventListener('keydown', event => {
    if (!event.isComposing && event.keyCode !== handledByInputMethod) {
        held.delete(event.code);
        return;
    }

    held.add(event.code);
    event.stopPropagation();
    // Otherwise the browser itself closes a dialog.
    if (event.key === 'Escape') event.preventDefault();
}, true);

// The key comes up after the composition has ended, and MudBlazor's fields act on that.
addEventListener('keyup', event => {
    if (held.delete(event.code)) event.stopPropagation();
}, true);
