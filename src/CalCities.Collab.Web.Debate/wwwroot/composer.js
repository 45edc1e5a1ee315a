// Connects each writing box (writing-box.js) to its buttons and to its component on the server.
import { pageIsShown } from './circuit.js';
import { format } from './formatting.js';
import { notify } from './notes.js';
import { WritingBox } from './writing-box.js';

/** The latest box for each place. @type {Map<string, WritingBox>} */
const composers = new Map();

/** @param {Element} element In a writing box. */
export function composerIn(element) {
    const root = /** @type {HTMLElement} */ (element.closest('.composer')), { place } = JSON.parse(root.dataset.settings ?? '');
    const before = composers.get(place);
    if (before?.root === root) return before;
    before?.stop();
    const composer = new WritingBox(root, before?.root.closest('#first-look') ? before.draft : undefined);
    composers.set(place, composer);
    if (composer.displacedText) offerText(place, composer.displacedText);
    return composer;
}

/** @param {string} place @param {string} text */
function offerText(place, text) {
    function add() {
        const composer = composers.get(place);
        composer?.readFields();
        composer?.loadAndStoreDraft({ ...composer.draft, text: `${composer.draft.text}\n\n${text}` });
    }

    const start = text.trim().replace(/^(.{60}).+/su, '$1 …');
    notify(`Your newer draft from another tab or device is shown. In this tab you had written: “${start}”`,
        { 'Add it to the draft': add, 'Discard it'() { } });
}

export const start = composerIn;

/** @type {Record<string, (button: HTMLElement) => void>} */
export const actions = {
    post: button => composerIn(button).post(),
    preview: button => composerIn(button).preview(),
    takeBack: button => composerIn(button).sender.takeBack(button.getAttribute('value')),
    postAgain: button => composerIn(button).sender.postAgain(),
    detach(button) {
        const composer = composerIn(button);
        composer.replaceFile(button.getAttribute('value') ?? '');
        composer.announce('Removed');
        composer.find('[type="file"]').focus({ preventScroll: true });
    },
    uncite: button => composerIn(button).cite(null),
    format: button => format(composerIn(button).textarea, button.dataset.format ?? ''),
};

/**
 * Called by the component once it is live, which may be after the person has left it.
 * @param {Element | null} root
 * @param {import('./circuit.js').Owner} owner
 */
export async function connect(root, owner) {
    await pageIsShown;
    const composer = root && composerIn(root);
    composer?.connect(owner);
    /** @param {import('./writing-box.js').AttachedFile} file */
    const attach = file => composer?.replaceFile(file.hash, file);
    const focusFiles = () => composer?.find('[type="file"]').focus({ preventScroll: true });
    return { attach, focusFiles, forget: () => composer?.forget(), stop: () => composer?.stop() };
}
