// Calls from a script to its component on the server, over the page's circuit.

/** @typedef {{ invokeMethodAsync(method: string, ...args: unknown[]): Promise<any> }} Owner A component with [JSInvokable] methods. */

/** The hub itself tries for half a minute before it says that it can't tell. */
const answerWithin = 45_000;

/** The connection. @type {{ isDown: boolean, isPaused: boolean, onReconnect: Set<() => void> }} */
export const connection = { isDown: false, isPaused: false, onReconnect: new Set() };

/** @type {Set<(why: Error) => void>} */
const openCalls = new Set();

document.getElementById('components-reconnect-modal')?.addEventListener('components-reconnect-state-changed', event => {
    const { state } = /** @type {CustomEvent} */ (event).detail;
    connection.isDown = state !== 'hide';
    connection.isPaused = state === 'paused';
    if (connection.isDown) for (const fail of openCalls) fail(new Error('The connection was lost.'));
    else for (const act of connection.onReconnect) act();
});

/** Until the first look has gone (first-look.js), what the circuit draws is not on the screen. */
export const pageIsShown = document.querySelector('.interactive:not(:has(> #live)), #first-look')
    && new Promise(go => addEventListener('live', go));

let failedAt = Infinity;
for (const type of ['error', 'unhandledrejection', 'components-reconnect-state-changed']) {
    addEventListener(type, () => { failedAt = Math.min(failedAt, performance.now()); }, type !== 'error');
}

/** Blazor never recovers from a connection that is lost while the circuit starts. This reloads such a page once the hub answers. */
export async function reloadIfStartFailed() {
    const hasStopped = () => document.getElementById('blazor-error-ui')?.style.display === 'block';
    const isStuck = () => performance.now() - failedAt > 5000 && (document.getElementById('first-look') || hasStopped());
    if (!isStuck() || !(await fetch('/health/live').catch(() => null))?.ok || !isStuck()) return;
    failedAt = Infinity;
    location.reload();
}

/**
 * Unlike Blazor's own call, it fails when the connection is lost, and doesn't wait forever.
 * @param {Owner | null} owner
 * @param {string} method
 * @param {...unknown} args
 */
export function call(owner, method, ...args) {
    return new Promise((done, fail) => {
        if (!owner || connection.isDown) return fail(new Error('There is no connection.'));
        const timer = setTimeout(() => fail(new Error('No answer.')), answerWithin);
        openCalls.add(fail);
        owner.invokeMethodAsync(method, ...args).then(done, fail).finally(() => { clearTimeout(timer); openCalls.delete(fail); });
    });
}

/** Debounces: `act` runs once the returned function has not been called for `delay` ms. @param {number} delay @param {() => void} act */
export function debounce(delay, act) {
    let timer = 0;
    return Object.assign(() => { clearTimeout(timer); timer = setTimeout(act, delay); }, { stop: () => clearTimeout(timer) });
}
