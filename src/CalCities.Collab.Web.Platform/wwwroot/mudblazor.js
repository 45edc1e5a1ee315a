// Loads MudBlazor's files for MudBlazorFiles. Its style sheet goes before the hub's, which overrides it.
import { darkMedia } from './menus.js';

/** @type {Promise<unknown> | undefined} */
let scriptLoaded;

/** @param {HTMLElement} element */
function add(element) {
    document.querySelector('link[rel="stylesheet"]')?.before(element);
    return new Promise((onload, onerror) => Object.assign(element, { onload, onerror }));
}

/**
 * @param {HTMLElement} root
 * @param {unknown} _owner
 * @param {{ styles: string, script: string }} files
 */
export async function load(root, _owner, { styles, script }) {
    const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: styles });

    // The page may go without a word, and a call that timed out is repeated. So the styles last as long as `root` does.
    const changes = new MutationObserver(() => {
        if (root.isConnected) {
            const dark = root.querySelector('style[data-palette="dark"]');
            if (dark && dark.getAttribute('media') !== darkMedia()) dark.setAttribute('media', darkMedia());
            return;
        }
        changes.disconnect();
        link.remove();
    });
    changes.observe(document.body, { childList: true, subtree: true });

    scriptLoaded ??= add(Object.assign(document.createElement('script'), { src: script }))
        .then(() => dispatchEvent(new Event('mudblazor')));
    await Promise.all([add(link), scriptLoaded]);
    return { stop() { } };
}
