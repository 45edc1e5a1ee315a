// Files in an iOS Home Screen app. It has no Back button, and a file would take the page's place until the app is closed.
// So there every file is fetched and handed to the share sheet. Other browsers download as usual.

// Safari on a Mac has "standalone" too, and downloads work there.
const isHomeScreenApp = 'standalone' in navigator && navigator.standalone === true && navigator.maxTouchPoints > 0;

// What is a file without a download attribute, as in a link that someone wrote in a post.
const filePath = /\.[a-z][a-z-]*$|\/files\/[^/]+$|\/analyses\/[^/]+\/original$|^\/ledger\/(keys|checkpoint)$/;
const useSafari = 'Open the hub in Safari and download it there.';

/**
 * Hands the person a file that the page already has.
 * @param {File} file
 */
export function saveFile(file) {
    if (isHomeScreenApp) return openDialog().offer(file);
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement('a'), { href, download: file.name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** The share sheet opens only right after a press, and a file can take longer than that, so the dialog asks for a second one. */
function openDialog() {
    const dialog = Object.assign(document.createElement('dialog'), { className: 'sheet', ariaLabel: 'Download' });
    const status = Object.assign(document.createElement('p'), { role: 'status', textContent: 'Getting the file …' });
    const buttons = Object.assign(document.createElement('div'), { className: 'row' });
    const close = Object.assign(document.createElement('button'), { className: 'btn', textContent: 'Close' });
    const closed = new AbortController();
    close.addEventListener('click', () => dialog.close());
    dialog.addEventListener('close', () => { closed.abort(); dialog.remove(); });
    buttons.append(close);
    dialog.append(status, buttons);
    document.body.append(dialog);
    dialog.showModal();

    /** @param {string} sentence */
    function say(sentence) { status.textContent = sentence; }

    /** @param {File} file */
    function offer(file) {
        const files = [file];
        if (!navigator.canShare?.({ files })) return say(`This app can’t save “${file.name}”. ${useSafari}`);
        say(`“${file.name}” is ready.`);
        const save = Object.assign(document.createElement('button'), { className: 'btn primary', textContent: 'Save or share' });
        save.addEventListener('click', () => navigator.share({ files }).then(() => dialog.close(), error => {
            if (error.name !== 'AbortError') say(`“${file.name}” was not saved. Try again. If that fails too: ${useSafari}`);
        }));
        buttons.append(save);
        save.focus();
    }

    return { say, offer, close: () => dialog.close(), signal: closed.signal };
}

/** @param {Response} response */
function nameOf(response) {
    const disposition = response.headers.get('Content-Disposition') ?? '';
    const encoded = disposition.match(/filename\*=UTF-8''([^;]+)/i)?.[1];
    return encoded ? decodeURIComponent(encoded) : disposition.match(/filename="?([^";]+)/i)?.[1];
}

/**
 * @param {string} address
 * @param {string} name For a response that names no file.
 * @param {RequestInit} [request]
 */
async function download(address, name, request) {
    const dialog = openDialog();
    try {
        const response = await fetch(address, { ...request, signal: dialog.signal });
        const type = response.headers.get('Content-Type')?.split(';')[0] ?? '';
        if (!response.ok) {
            const reason = type === 'text/plain' && await response.text();
            dialog.say(reason || 'The hub didn’t send this file. Reload the page and try again.');
        } else if (type === 'text/html' && !nameOf(response)) {
            dialog.close();
            location.assign(response.redirected ? response.url : address);   // a page after all, such as the one to sign in
        } else {
            const lastSegment = new URL(response.url).pathname.replace(/.*\//, '');
            dialog.offer(new File([await response.blob()], nameOf(response) || name || lastSegment, { type }));
        }
    } catch {
        dialog.say('The file didn’t arrive. Check your connection and try again.');
    }
}

// On the window, so that first-look.js can't keep a click from them; after shell.js, which stops presses that nobody meant.
if (isHomeScreenApp) {
    addEventListener('click', event => {
        const link = event.target instanceof Element && event.target.closest('a[href]');
        if (!(link instanceof HTMLAnchorElement) || link.origin !== location.origin) return;
        if (!link.hasAttribute('download') && !filePath.test(link.pathname)) return;
        event.preventDefault();
        download(link.href, link.download);
    }, true);

    addEventListener('submit', event => {
        const form = event.target;
        if (!(form instanceof HTMLFormElement)) return;
        const button = event.submitter, fields = new FormData(form);
        if (form.hasAttribute('data-download')) {
            event.preventDefault();
            download(form.action, '', { method: 'POST', body: fields });
        } else if (button instanceof HTMLButtonElement && button.hasAttribute('data-download')) {
            event.preventDefault();
            download(`${button.formAction}?${new URLSearchParams([...fields].map(([name, value]) => [name, `${value}`]))}`, '');
        }
    }, true);
}
