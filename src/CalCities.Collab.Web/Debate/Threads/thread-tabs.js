// On a phone a discussion shows its posts or its overview. Both stay on the page, so a draft in either survives the switch.

/**
 * @param {HTMLElement} section
 * @param {AbortSignal} signal
 * @returns {(name: string) => void} Opens the tab "posts" or "overview".
 */
export function followTabs(section, signal) {
    /** @type {Record<string, number>} */
    const scrolled = {};

    /** @param {string} name */
    function open(name) {
        const tabs = section.querySelector(':scope > .tabs'), before = section.dataset.tab;
        if (!tabs?.getClientRects().length || !before || before === name) return;
        scrolled[before] = scrollY;
        section.dataset.tab = name;
        for (const link of tabs.querySelectorAll('a')) {
            if (link.search !== `?tab=${name}`) {
                link.removeAttribute('aria-current');
                continue;
            }
            link.setAttribute('aria-current', 'page');
            history.replaceState(history.state, '', link.href);
        }
        scrollTo({ top: scrolled[name] ?? 0, behavior: 'instant' });
    }

    section.addEventListener('click', event => {
        const link = event.target instanceof Element ? event.target.closest('a') : null;
        if (!link || link.pathname !== location.pathname || event.ctrlKey || event.metaKey || event.shiftKey) return;
        const target = document.getElementById(link.hash.slice(1));
        const name = target?.closest('.about') ? 'overview' : link.closest('.tabs') && new URLSearchParams(link.search).get('tab');
        if (!name) return;
        event.preventDefault();
        event.stopPropagation();
        open(name);
        target?.scrollIntoView();
    }, { capture: true, signal });

    return open;
}
