// Buttons that run a script, and send nothing to the hub.
//   data-script="./x.js"  names a module. Its start(element) is called once the element is shown.
//   data-local="name"     on a button inside that element, calls the module's actions[name](button). On a check box, a bare
//                         data-local lets it be used in a first look.
import { notify } from './notes.js';

/** @typedef {{ start(root: HTMLElement): void, actions: Record<string, (button: HTMLElement) => void> }} PageScript */

/** @type {Map<string, PageScript>} */
const modules = new Map();
const startedRoots = new WeakSet();

/** While the page is loading, an element is whole only once something follows it. @param {HTMLElement} root */
const hasArrived = root => document.readyState !== 'loading' || !!root.nextSibling || !!root.parentElement?.nextSibling;

/**
 * Loads a root's module and starts it. A loaded module is used without an await, because iOS opens its keyboard only during a press.
 * @param {HTMLElement} root
 * @param {(module: PageScript) => void} [then]
 */
async function startScript(root, then) {
    const file = root.dataset.script ?? '';
    if (!modules.has(file)) modules.set(file, await import(file));

    const module = /** @type {PageScript} */ (modules.get(file));
    if (hasArrived(root) && root.isConnected && !startedRoots.has(root)) {
        startedRoots.add(root);
        module.start(root);
    }
    then?.(module);
}

export function startShownScripts() {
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
        if (button.isConnected && typedText() === typedAtPress) module.actions[button.dataset.local ?? ''](button);
        else refuse();
    }

    startScript(root, run).catch(refuse);
}
