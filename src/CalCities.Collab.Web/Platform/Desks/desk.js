import { saveFile } from './downloads.js';

/**
 * Hands the browser a file that a desk has made.
 * @param {string} name
 * @param {{ arrayBuffer(): Promise<ArrayBuffer> }} stream
 */
export async function save(name, stream) {
    const type = name.endsWith('.csv') ? 'text/csv' : 'application/octet-stream';
    saveFile(new File([await stream.arrayBuffer()], name, { type }));
}

/**
 * Puts a desk's filter, order and page into the address, without a new step for the Back button.
 * @param {[name: string, value: string | null][]} fields
 */
export function remember(fields) {
    const address = new URL(location.href);
    for (const [name] of fields) address.searchParams.delete(name);
    for (const [name, value] of fields) {
        if (value) address.searchParams.append(name, value);
    }
    try {
        history.replaceState(history.state, '', address);
    } catch {
        // Safari refuses after a hundred changes in a short time; the next change writes all fields again.
    }
}

/**
 * Keeps a desk's order for the next visit.
 * @param {string} key
 * @param {string} value
 */
export function store(key, value) {
    try {
        localStorage.setItem(key, value);
    } catch {
        // A browser that blocks storage forgets the order.
    }
}

/** @param {string} key */
export function recall(key) {
    try {
        return localStorage.getItem(key);
    } catch {
        return null;
    }
}
