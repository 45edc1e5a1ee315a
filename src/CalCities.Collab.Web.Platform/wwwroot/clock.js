// <count-down until now what end>: the time that is left by the server's clock, as the page gave it in "now". It tells a screen reader at one minute, at ten
// seconds and at the end, not each second, and ends nothing by itself.
const marks = [[60, 'one minute left.'], [10, 'ten seconds left.']];

// How far the server's clock is ahead of this one. A part that many pages share may carry an old time, so the latest one counts.
let serverLead = -Infinity;

class CountDown extends HTMLElement {
    static observedAttributes = ['until', 'now'];

    connectedCallback() {
        if (!this.shown) {
            this.shown = this.appendChild(document.createElement('span'));
            this.shown.setAttribute('role', 'timer');
            this.told = this.appendChild(document.createElement('span'));
            this.told.className = 'vh';
            this.told.setAttribute('role', 'status');
        }
        this.set();
        this.ticking = setInterval(() => this.tick(), 250);
    }

    disconnectedCallback() { clearInterval(this.ticking); }

    /** Both attributes come one after the other: what is between them is no time. */
    attributeChangedCallback() {
        if (!this.shown || this.coming) return;
        this.coming = true;
        queueMicrotask(() => { this.coming = false; this.set(); });
    }

    /** Drawn anew it only takes the server's time again; another end has marks of its own. */
    set() {
        const until = this.getAttribute('until');
        serverLead = Math.max(serverLead, Date.parse(this.getAttribute('now')) - Date.now());
        this.ends = Date.parse(until) - serverLead;
        if (until !== this.until) {
            const left = (this.ends - Date.now()) / 1000;
            [this.until, this.ahead] = [until, [...marks, [0, `${this.getAttribute('end')}.`]].filter(([at]) => at < left)];
        }
        this.tick();
    }

    tick() {
        const left = (this.ends - Date.now()) / 1000;
        const whole = Math.abs(left > 0 ? Math.ceil(left) : Math.floor(-left));
        // Far ahead seconds say nothing.
        const clock = whole >= 172800 ? `${Math.floor(whole / 86400)} days` : whole >= 7200 ? `${Math.floor(whole / 3600)} hours` : `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
        const text = left > 0 ? `${clock} left` : `${this.getAttribute('end')}${whole > 0 ? `, ${clock} over` : ''}`;
        if (this.shown.textContent !== text) this.shown.textContent = text;
        this.classList.toggle('short', left <= 10);
        this.classList.toggle('over', left <= 0);
        const ring = Number(this.getAttribute('ring'));
        if (ring) this.style.setProperty('--left', `${Math.max(0, Math.ceil(100 * left / ring))}%`);
        const passed = this.ahead.filter(([at]) => left <= at);
        if (passed.length === 0) return;
        this.ahead = this.ahead.filter(([at]) => left > at);
        this.told.textContent = `${this.getAttribute('what')}: ${passed.at(-1)[1]}`;
    }
}

customElements.define('count-down', CountDown);

// <time-ago since now>: how many minutes have passed, by the server's clock as the page gave it in "now".
customElements.define('time-ago', class extends HTMLElement {
    static observedAttributes = ['since', 'now'];
    began = 0;
    ticking = 0;

    connectedCallback() { this.ticking = setInterval(() => this.tick(), 10_000); }

    disconnectedCallback() { clearInterval(this.ticking); }

    attributeChangedCallback() {
        this.began = Date.now() - Date.parse(this.getAttribute('now') ?? '') + Date.parse(this.getAttribute('since') ?? '');
        this.tick();
    }

    tick() {
        const minutes = Math.floor((Date.now() - this.began) / 60_000);
        if (Number.isNaN(minutes)) return;
        const text = minutes < 1 ? '(just now)' : `(${minutes} ${minutes === 1 ? 'minute' : 'minutes'} ago)`;
        if (this.textContent !== text) this.textContent = text;
    }
});
