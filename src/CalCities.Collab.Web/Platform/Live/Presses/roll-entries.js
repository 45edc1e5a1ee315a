// A roll's entries on their way to the hub. They go in the order in which they were made, and each stays in the tab, over reloads too,
// until the hub has answered it. An entry's id is its command's, so one that is sent twice is recorded once.
// They end with the tab: sent later, they could replace what was entered on another device since.
import { tabDraft, unansweredPrefix } from './drafts.js';
import { after, call, line } from './unanswered.js';

// A circuit takes 32 KB at once.
const mostAtOnce = 50, retryAfter = 1000;

/**
 * @template Entry
 * @param {object} owner The component on the server that takes the entries.
 * @param {string} member
 * @param {string} topic
 * @param {() => void} changed Called whenever `waiting` or `isStalled` may have changed.
 */
export function entryQueue(owner, member, topic, changed) {
    const stored = tabDraft(`${unansweredPrefix}${member} roll-call ${topic}`), later = after(retryAfter, deliver);
    /** @type {Entry[]} */
    let waiting = stored.read() ?? [];
    let isSending = false, isStalled = false, isStopped = false;

    /** @param {Entry[]} entries */
    function save(entries) {
        waiting = entries;
        // Where the store is full they last as long as the page. An older list must not be sent in their place.
        if (!waiting.length || !stored.write(waiting)) stored.remove();
        changed();
    }

    async function deliver() {
        if (!waiting.length || isSending || isStopped) return;
        const sent = waiting.slice(0, mostAtOnce);
        isSending = true;
        const answered = await call(owner, 'Enter', sent).catch(() => 0);
        [isSending, isStalled] = [false, answered === 0];
        if (isStopped) return;
        save(waiting.slice(answered));
        if (answered === sent.length) deliver();
        else later();
    }

    line.back.add(deliver);
    later();
    return {
        get waiting() { return waiting; },
        get isStalled() { return isStalled; },
        /** @param {Entry} entry */
        add(entry) {
            save([...waiting, entry]);
            deliver();
        },
        stop() { isStopped = true; later.stop(); line.back.delete(deliver); },
    };
}
