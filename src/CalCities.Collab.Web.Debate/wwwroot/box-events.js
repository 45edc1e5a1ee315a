// Connects a writing box to typing, keys, clicks and the page's own events.
import { connection } from './circuit.js';
import { takeFiles } from './pasted-files.js';
import { emptyBoxIfPostedElsewhere } from './post-answers.js';

/** @typedef {import('./writing-box.js').WritingBox} WritingBox */

const repeatedKeyWithinMs = 700;
const closeMentionsAfterMs = 200;

/** Stops an input that would make the text too long even to be kept as a draft. @param {WritingBox} box @param {InputEvent} event */
function refuseTooMuchText(box, event) {
    const { maxPostLength, maxDraftLength } = box.settings;
    const { textLength, selectionStart, selectionEnd } = box.view.textarea;
    const addedLength = event.data?.length ?? event.dataTransfer?.getData('text/plain').length ?? 0;
    const newLength = textLength - (selectionEnd - selectionStart) + addedLength;
    const isDeletion = event.inputType.startsWith('delete');
    if (newLength <= maxDraftLength || isDeletion) return;

    event.preventDefault();
    const advice = `A post holds ${maxPostLength.toLocaleString('en-US')}: paste less, or link to it.`;
    box.view.say(`That would be more than ${maxDraftLength.toLocaleString('en-US')} characters. ${advice}`);
}

/** Returns a listener that hands keys to the open list of mentions, and posts on Ctrl+Enter. @param {WritingBox} box */
function keyListener(box) {
    let lastShortcut = { text: '', at: -Infinity };

    return (/** @type {KeyboardEvent} */ event) => {
        if (box.mentionList.isOpen()) {
            box.mentionList.press(event);
            return;
        }

        const isShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
        if (!isShortcut) return;
        event.preventDefault();

        // A held or repeated key must not confirm a warning that the first press brings up.
        const { text } = box.view;
        const isRepeat = text === lastShortcut.text && event.timeStamp - lastShortcut.at < repeatedKeyWithinMs;
        if (event.repeat || isRepeat) return;

        lastShortcut = { text, at: event.timeStamp };
        box.post();
    };
}

/** @param {WritingBox} box @param {AbortSignal} signal Removes all listeners. */
export function listenTo(box, signal) {
    const { view } = box;
    const { root, textarea } = view;

    /** @param {EventTarget} target @param {string} types Separated by spaces. @param {(event: any) => void} listener */
    function on(target, types, listener, capture = false) {
        for (const type of types.split(' ')) target.addEventListener(type, listener, { signal, capture });
    }

    // A browser may report each line of a paste, so typing is taken in once a frame, and when the page is hidden or closed.
    on(textarea, 'input', () => box.syncDraftInNextFrame());
    on(root, 'change', () => box.syncDraftWithFields());
    on(document, 'visibilitychange', () => box.syncDraftWithFields());
    on(window, 'pagehide', () => {
        box.syncDraftWithFields();
        box.saver.save();
    });

    on(textarea, 'blur', () => setTimeout(box.mentionList.close, closeMentionsAfterMs));
    on(textarea, 'beforeinput', event => refuseTooMuchText(box, event));
    on(textarea, 'keydown', keyListener(box));
    takeFiles(root, { isConnected: () => !!box.composer && !connection.isDown, say: words => view.say(words), on });

    // press-queue.js fires 'presses' when a queue changes, and rows.js fires 'rowschanged' when it has arranged the posts.
    on(window, 'presses', () => box.draw());
    on(document, 'rowschanged', () => {
        box.draw();
        const isDraftAmongPosts = !!document.getElementById(`post-${box.draft.current.key}`);
        if (isDraftAmongPosts) emptyBoxIfPostedElsewhere(box);
    });

    // pause.js fires 'beforeresume' as a paused page wakes up. The old Composer ended with the old circuit.
    on(window, 'beforeresume', () => {
        box.composer = null;
    });

    // The box opens when it is used, and closes at a click elsewhere. Safari gives buttons no focus, so :focus-within can't do this.
    on(textarea, 'focusin input click', () => view.setOpen(true));
    on(window, 'click', event => {
        if (!event.target.closest('.dock, .composer')) view.setOpen(false);
    }, /* capture */ true);
    if (view.hasFocus) view.setOpen(true);
}
