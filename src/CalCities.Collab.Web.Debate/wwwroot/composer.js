// Connects each writing box (writing-box.js) to its buttons, and to its Composer on the server.
import { pageIsShown } from './circuit.js';
import { format } from './formatting.js';
import { notify } from './notes.js';
import { postAgain, takeBack } from './posts-above-box.js';
import { WritingBox } from './writing-box.js';

/** The latest box for each place, such as a discussion or the edit of one post. @type {Map<string, WritingBox>} */
const boxes = new Map();

/** Returns the box around an element, and starts it if it is new. @param {Element} element */
export function boxAround(element) {
    const root = /** @type {HTMLElement} */ (element.closest('.composer'));
    const { place } = JSON.parse(root.dataset.settings ?? '');
    const earlier = boxes.get(place);
    if (earlier?.view.root === root) return earlier;

    // The live page's box takes over the draft from the prerendered page's box.
    earlier?.stop();
    const wasPrerendered = !!earlier?.view.root.closest('#first-look');
    const box = new WritingBox(root, wasPrerendered ? earlier?.draft.current : undefined);
    boxes.set(place, box);
    if (box.draft.lostText) offerLostText(place, box.draft.lostText);
    return box;
}

/** @param {string} place @param {string} text */
function offerLostText(place, text) {
    function addToDraft() {
        const box = boxes.get(place);
        if (!box) return;

        box.syncDraftWithFields();
        const draft = box.draft.current;
        box.draft.replaceWith({ ...draft, text: `${draft.text}\n\n${text}` });
    }

    const beginning = text.trim().replace(/^(.{60}).+/su, '$1 …');
    const sentence = `Your newer draft from another tab or device is shown. In this tab you had written: “${beginning}”`;
    notify(sentence, { 'Add it to the draft': addToDraft, 'Discard it': () => { } });
}

/** @param {WritingBox} box */
const focusFileButton = box => box.view.find('[type="file"]').focus({ preventScroll: true });

/** @param {HTMLElement} button Its value is the file's hash. */
function detach(button) {
    const box = boxAround(button);
    box.detach(button.getAttribute('value') ?? '');
    box.view.announce('Removed');
    focusFileButton(box);
}

// local-buttons.js calls `start` for a box that is shown, and one of `actions` for a button with data-local.
export const start = boxAround;

/** @type {Record<string, (button: HTMLElement) => void>} */
export const actions = {
    post: button => boxAround(button).post(),
    preview: button => boxAround(button).preview(),
    takeBack: button => takeBack(boxAround(button), button.getAttribute('value')),
    postAgain: button => postAgain(boxAround(button)),
    uncite: button => boxAround(button).removeCitation(),
    format: button => format(boxAround(button).view.textarea, button.dataset.format ?? ''),
    detach,
};

/**
 * The Composer calls this once it is live, and then calls the functions that it returns.
 * @param {Element | null} root Null if the person has left the page meanwhile.
 * @param {import('./circuit.js').Owner} composer
 */
export async function connect(root, composer) {
    await pageIsShown;
    const box = root && boxAround(root);
    box?.connect(composer);
    return {
        attach: (/** @type {import('./post-draft.js').AttachedFile} */ file) => box?.attach(file),
        focusFiles: () => box && focusFileButton(box),
        forget: () => box?.deleteDraft(),
        stop: () => box?.stop(),
    };
}
