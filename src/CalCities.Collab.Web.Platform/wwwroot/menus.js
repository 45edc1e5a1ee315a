// The account menu with its choice of colors, and the menus of pages (Menu.razor). None is a popover, because
// Safari has none before version 17.

/** @type {Record<string, string>} */
const media = { dark: 'all', light: 'not all', system: '(prefers-color-scheme: dark)' };
const root = document.documentElement;

/** When MudBlazor's dark palette applies. */
export const darkMedia = () => media[root.dataset.theme ?? 'system'];

function showChosenTheme() {
    for (const radio of document.querySelectorAll('input[name="theme"]')) {
        if (radio instanceof HTMLInputElement) radio.checked = radio.value === (root.dataset.theme ?? 'system');
    }
}

/** Closes the menu. Returns its button if it was open. */
function close() {
    const button = document.querySelector('button.me[aria-expanded="true"]');
    button?.setAttribute('aria-expanded', 'false');
    return button instanceof HTMLElement ? button : null;
}

/** @param {EventTarget | null} target */
function closeMenusBut(target) {
    for (const menu of document.querySelectorAll('.menu[open]')) {
        if (!(target instanceof Node && menu.contains(target))) menu.removeAttribute('open');
    }
}

document.addEventListener('click', ({ target }) => {
    const button = target instanceof Element && target.closest('button.me');
    if (!button || close()) return;
    showChosenTheme();
    button.setAttribute('aria-expanded', 'true');
});

// iOS sends no click for a tap on plain text.
for (const type of ['pointerdown', 'focusin']) {
    document.addEventListener(type, ({ target }) => {
        if (target instanceof Element && !target.closest('button.me, #account')) close();
        closeMenusBut(target);
    });
}

document.addEventListener('click', ({ target }) => { if (target instanceof Element && target.closest('.menu a')) closeMenusBut(null); });

document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    const button = close() ?? document.querySelector('.menu[open] > summary');
    closeMenusBut(null);
    if (button instanceof HTMLElement) button.focus();
});

// A menu that was opened in the first look stays open in the live page (first-look.js).
addEventListener('live', showChosenTheme);

document.addEventListener('change', ({ target: choice }) => {
    if (!(choice instanceof HTMLInputElement) || choice.name !== 'theme' || !(choice.value in media)) return;
    if (choice.value === 'system') delete root.dataset.theme;
    else root.dataset.theme = choice.value;
    document.querySelector('style[data-palette="dark"]')?.setAttribute('media', darkMedia());
    const lives = choice.value === 'system' ? 0 : 31536000;
    // biome-ignore lint/suspicious/noDocumentCookie: Safari has no cookieStore before version 18.4.
    document.cookie = `theme=${choice.value}; path=/; max-age=${lives}; samesite=lax${location.protocol === 'https:' ? '; secure' : ''}`;
});
