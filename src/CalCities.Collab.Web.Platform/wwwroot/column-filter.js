/**
 * Puts a column's filter under its heading, and gives the keyboard back to the heading's menu when it closes. MudDataGrid opens it where
 * the pointer was, which for the keyboard is the page's corner, and then drops the focus.
 * @param {HTMLElement} root
 * @param {unknown} _owner
 * @param {string} title
 */
export function attach(root, _owner, title) {
    const name = [...document.querySelectorAll('.sortable-column-header')].find(one => one.textContent?.trim() === title);
    const heading = name?.closest('th');
    if (heading) {
        const under = heading.getBoundingClientRect();
        root.style.left = `${Math.max(0, Math.min(under.left, document.documentElement.clientWidth - root.offsetWidth))}px`;
        root.style.top = `${Math.max(0, Math.min(under.bottom, innerHeight - root.offsetHeight))}px`;
    }
    root.dataset.placed = '';
    return {
        stop() {
            const menu = heading?.querySelector('.mud-menu button');
            const hasMovedOn = document.activeElement !== document.body && !root.contains(document.activeElement);
            if (menu instanceof HTMLElement && !hasMovedOn) menu.focus();
        },
    };
}
