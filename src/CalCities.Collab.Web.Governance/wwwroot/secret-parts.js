// What the scripts of a secret election share: their controls have no handlers on the server, so they listen and answer here.

/** Writes a message, and hides an empty error. The same words again would be read out again. */
export function show(element, sentence) {
    if (!element) return;
    if (element.matches('.refusal')) element.hidden = !sentence;
    if (element.textContent !== sentence) element.textContent = sentence;
}

/** Takes over a component's root from an earlier start, whose answer was lost with the connection. */
export function partsOf(root, onStop) {
    // WebCrypto is missing without HTTPS. The component then says that this browser can't be used.
    if (!crypto.subtle) throw new Error('There is no WebCrypto.');
    root.leave?.();
    const listening = new AbortController();
    root.leave = () => { listening.abort(); onStop?.(); };
    return {
        on: (type, selector, listener) => root.addEventListener(type, event => {
            const control = event.target.closest(selector);
            if (control) listener(control, event);
        }, { signal: listening.signal }),
        say: sentence => show(root.querySelector('[data-part="progress"]'), sentence),
        refuse: sentence => show(root.querySelector('[data-part="refusal"]'), sentence),
        stop: root.leave,
    };
}
