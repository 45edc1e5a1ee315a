import { saveFile } from './downloads.js';
import { deviceChoice } from './drafts.js';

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
export const store = (key, value) => deviceChoice(key).write(value);

/** @param {string} key */
export const recall = key => deviceChoice(key).read();
