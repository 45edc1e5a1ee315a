// NativeDialog. It closes at once, also without a connection, and its Close button then tells the hub.

/** @param {HTMLElement} dialog */
export function start(dialog) {
    const close = dialog.querySelector('[data-closes]'), opener = document.activeElement;
    if (!(dialog instanceof HTMLDialogElement && close instanceof HTMLElement)) return;
    close.addEventListener('click', () => dialog.close());
    dialog.addEventListener('cancel', () => close.click());
    dialog.showModal();
    new MutationObserver(() => { if (!dialog.open) dialog.showModal(); }).observe(dialog, { attributeFilter: ['data-for'] });

    // A browser gives the focus back only to the opener of a dialog that was closed, not of one that was removed.
    const removal = new MutationObserver(() => {
        if (dialog.isConnected) return;
        removal.disconnect();
        if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    });
    removal.observe(document.body, { childList: true, subtree: true });
}
