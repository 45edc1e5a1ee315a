// Buttons that run a script, and send nothing to the hub.
//   data-script="./x.js"  names a module. Its start(element) is called once the element is shown.
//   data-local="name"     on a button inside that element, calls the module's actions[name](button). On a check box, a bare
//                         data-local lets the check box be used in the prerendered page, before the page is live.
import { notify } from './notes.js';

/** @typedef {{ start(root: HTMLElement): void, actions: Record<string, (button: HTMLElement) => void> }} PageScript */

/** @type {Map<string, PageScript>} */
const modules = new Map();
const startedRoots = new WeakSet();

/** While the page is loading, an element is known to be complete only once another node follows it. @param {HTMLElement} root */
function isFullyParsed(root) {
    if (document.readyState !== 'loading') return true;
    return !!root.nextSibling || !!root.parentElement?.nextSibling;
}

/**
 * Loads a root's module and starts it. A loaded module is used without an await, because iOS opens its keyboard only during a press.
 * @param {HTMLElement} root
 * @param {(module: PageScript) => void} [onLoaded]
 */
async function startScript(root, onLoaded) {
    const file = root.dataset.script ?? '';
    if (!modules.has(file)) modules.set(file, await import(file));

    const module = /** @type {PageScript} */ (modules.get(file));
    const canStart = isFullyParsed(root) && root.isConnected && !startedRoots.has(root);
    if (canStart) {
        startedRoots.add(root);
        module.start(root);
    }
    onLoaded?.(module);
}

export function startShownScripts() {
    // #live holds the circuit's copy of the page, which is hidden until it replaces the prerendered copy.
    for (const root of document.querySelectorAll('[data-script]:not(#live[hidden] *)')) {
        // A script that fails to load is reported when its button is pressed.
        startScript(/** @type {HTMLElement} */ (root)).catch(() => { });
    }
}

/** Runs a button's action, unless the button or the typed text has changed while its module loaded. @param {HTMLElement} button */
export function runLocally(button) {
    const root = /** @type {HTMLElement} */ (button.closest('[data-script]'));
    const typedText = () => root.querySelector('textarea')?.value;
    const typedAtPress = typedText();
    const refuse = () => notify('This page is still loading, so nothing was done. Press again, or reload it.');

    /** @param {PageScript} module */
    function run(module) {
        const actionName = button.dataset.local ?? '';
        const isUnchanged = button.isConnected && typedText() === typedAtPress;
        if (isUnchanged) module.actions[actionName](button);
        else refuse();
    }

    startScript(root, run).catch(refuse);
}
