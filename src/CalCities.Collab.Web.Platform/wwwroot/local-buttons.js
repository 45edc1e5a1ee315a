// Buttons that run a script, and send nothing to the hub.
//   data-script="./x.js"  names a module. Its start(element) is called once the element is shown.
//   data-local="name"     on a button inside that element, calls the module's actions[name](button).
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

/** @param {HTMLElement} root */
const loadedModuleOf = root => modules.get(root.dataset.script ?? '');

/** @param {HTMLElement} root @returns {Promise<PageScript | null>} Null if the module couldn't be loaded. */
async function loadModuleOf(root) {
    const file = root.dataset.script ?? '';
    const module = await import(file).catch(() => null);
    if (module) modules.set(file, module);
    return module;
}

/** @param {HTMLElement} root @param {PageScript} module */
function startOnce(root, module) {
    if (!isFullyParsed(root) || !root.isConnected || startedRoots.has(root)) return;

    startedRoots.add(root);
    module.start(root);
}

/** A module that fails to load is reported when one of its buttons is pressed. @param {HTMLElement} root */
async function loadAndStart(root) {
    const module = loadedModuleOf(root) ?? await loadModuleOf(root);
    if (module) startOnce(root, module);
}

export function startShownScripts() {
    // #live holds the circuit's copy of the page, which is hidden until it replaces the prerendered copy.
    for (const root of document.querySelectorAll('[data-script]:not(#live[hidden] *)')) loadAndStart(/** @type {HTMLElement} */ (root));
}

/** Runs a button's action. @param {HTMLElement} button */
export async function runLocally(button) {
    const root = /** @type {HTMLElement} */ (button.closest('[data-script]'));
    const typedText = () => root.querySelector('textarea')?.value;
    const typedAtPress = typedText();

    // If the module is loaded already, nothing is awaited. That matters on iOS, which opens its keyboard only during a press.
    const module = loadedModuleOf(root) ?? await loadModuleOf(root);
    if (module) startOnce(root, module);

    // Text that was typed while the module loaded must not be posted by the earlier press.
    const isUnchanged = button.isConnected && typedText() === typedAtPress;
    if (module && isUnchanged) module.actions[button.dataset.local ?? ''](button);
    else notify('This page is still loading, so nothing was done. Press again, or reload it.');
}
