// Hands files that are pasted or dropped into a writing box to its Attach field.

/**
 * @param {HTMLElement} root
 * @param {object} box
 * @param {() => boolean} box.isConnected
 * @param {(sentence: string) => void} box.say
 * @param {(target: EventTarget, types: string, act: (event: any) => void) => void} box.on
 */
export function takeFiles(root, { isConnected, say, on }) {
    /** @param {Event} event @param {FileList} [files] */
    function attach(event, files) {
        if (!files?.length) return;
        event.preventDefault();
        const chooser = /** @type {HTMLInputElement | null} */ (root.querySelector('[type="file"]'));
        if (!chooser) return say('A file can’t be added to an earlier post. Attach it to a reply.');
        if (!isConnected()) return say('Nothing was attached, because this page is not connected yet. Try again.');
        const copy = new DataTransfer();   // the event's own list is emptied when it ends
        for (const file of files) copy.items.add(file);
        chooser.files = copy.files;
        chooser.dispatchEvent(new Event('change', { bubbles: true }));
        root.toggleAttribute('data-open', true);
    }

    // Word and Excel put a picture of the text on the clipboard too. A copied file may come with its name as text.
    on(root, 'paste', event => {
        const text = event.clipboardData?.getData('text/plain'), files = event.clipboardData?.files;
        if (!text || (files.length && text.includes(files[0].name))) attach(event, files);
    });
    on(root, 'dragover', event => { if (event.dataTransfer.types.includes('Files')) event.preventDefault(); });
    on(root, 'drop', event => attach(event, event.dataTransfer.files));
}
