// Tells a discussion which posts were read: those on the screen at two looks in a row, not what flew by, and nothing above or below.
import { call } from './circuit.js';
import { resendEveryMs } from './press-queue.js';

const lookEvery = 600;

// Read marks are sent in batches, so many ms apart per person here: ten seconds at most, or when the page goes.
const waitForEachHere = 10;

const numberOf = post => Number(post.dataset.row);

export function markReading(room, posts, owner, lowerEdge) {
    const read = new Set(), untold = [];
    let glimpsed = [], looking = 0, telling = 0, toldAt = -Infinity;

    function look() { looking ||= setTimeout(mark, lookEvery); }

    function mark() {
        looking = 0;
        const shown = document.visibilityState === 'visible' ? onScreen().filter(number => !read.has(number)) : [];
        const seen = shown.filter(number => glimpsed.includes(number));
        glimpsed = shown;
        if (shown.length) look();
        if (!seen.length) return;
        for (const number of seen) read.add(number);
        untold.push(...seen);
        const wait = toldAt + waitForEachHere * Number(room.dataset.here) - performance.now();
        if (wait <= 0) tell();
        else telling ||= setTimeout(tell, wait);
    }

    function tell() {
        clearTimeout(telling);
        telling = 0;
        const seen = untold.splice(0);
        if (!seen.length) return;
        toldAt = performance.now();
        call(owner, 'MarkPostsRead', seen).catch(() => setTimeout(() => seen.forEach(number => read.delete(number)), resendEveryMs));
    }

    /** The numbers of the posts of which half, or some lines, can be seen. */
    function onScreen() {
        const edge = lowerEdge();
        return [...posts.children].filter(post => post.dataset.held !== 'new').flatMap(post => {
            const { top, bottom, height } = post.getBoundingClientRect();
            return Math.min(bottom, edge) - Math.max(top, 0) > Math.min(height / 2, 150) ? [numberOf(post)] : [];
        });
    }

    return { look, tell, stop() { clearTimeout(looking); tell(); } };
}
