// The browser's part of a discussion: it holds what is being written. Reading is in posts.js.
import { storedDraft } from './drafts.js';
import { format } from './formatting.js';
import { suggestNames } from './mentions.js';
import { after, call, keeper, line, waitsBelow } from './unanswered.js';

export { follow } from './posts.js';

// A circuit takes 32 KiB a message; 2,500 units are at most 15,000 bytes, even where every one is escaped.
const partLength = 2500;

function partsOf(text) {
    const parts = [];
    for (let start = 0; start < text.length;) {
        let end = Math.min(text.length, start + partLength);
        if (end < text.length && text.charCodeAt(end - 1) >> 10 === 0x36) end--;   // never half a character
        parts.push(text.slice(start, end));
        start = end;
    }
    return parts;
}

/** The writing box in `root`; `owner` is its component on the server. */
export function compose(root, owner, { member, place, key, most, kept, text, stance, mentions, revision, citing, edits }) {
    root.leave?.();   // the answer to a first call was lost with the line
    const box = root.querySelector('textarea');
    const choice = root.querySelector('select');
    const list = root.querySelector('[role="listbox"]');
    const part = name => root.querySelector(`[data-part="${name}"]`);
    const [count, button, say, heard] = ['count', 'post', 'say', 'heard'].map(part);
    const draft = storedDraft(`draft ${place}`);
    const known = new Map();        // name -> member id, of those chosen from the list
    let carried = mentions.map(({ name, id }) => [name, id]);   // those of a kept draft, or of the post that is edited
    let sending = false, saving = false, dirty = false, stopped = false, told = -Infinity, lastSave = 0;
    let said = null;                // the text that was sent last

    const unanswered = keeper(member, place, send);
    const [verb, done] = edits ? ['Save', 'saved'] : ['Post', 'posted'];

    // What was typed while there was no connection is newer than what the hub keeps; unless it was posted in that moment.
    const own = draft.read();
    if (own && (own.revision > revision || unanswered.kept)) {
        call(owner, 'Resume', own.key).then(isDraft => {
            if (stopped) return;
            if (isDraft) key = own.key;
            else if (own.text === own.said) return forget();
            if (own.revision < revision) return giveUp();   // written on in another browser since
            for (const [name, id] of own.known) known.set(name, id);
            ({ said, revision } = own);
            if (box.value === text) box.value = own.text;
            if (choice) choice.value = own.stance;
            tally();
            if (unanswered.kept && (edits || own.citing !== citing)) giveUp();
            changed();
            unanswered.resume();
        }, () => { if (unanswered.kept) giveUp(); });
    } else unanswered.forget();
    if (waitsBelow(member, `${place}/`)) {
        tell('Your edit of an earlier post may not have been saved. Press Edit on that post: your text is kept there.');
    }
    box.value = text;
    if (choice) choice.value = stance;
    tally();
    line.back.add(soon);

    function tally() {
        const length = box.value.length;
        const over = length - most;
        count.textContent = over > 0 ? `${over.toLocaleString('en-US')} characters too long` : length > most * 0.8 ? `${length.toLocaleString('en-US')} of ${most.toLocaleString('en-US')}` : '';
        count.classList.toggle('over', over > 0);
        box.toggleAttribute('aria-invalid', over > 0);
    }

    function tell(sentence) {
        if (say.textContent === sentence) return;   // it would be read out again
        say.textContent = sentence ?? '';
        say.hidden = !sentence;
    }

    function changed() {
        revision = Math.max(Date.now(), revision + 1);
        dirty = true;
        draft.write({ key, revision, said, citing, text: box.value, stance: choice?.value ?? 'None', known: [...known] });
        soon();
    }

    const saveLater = after(700, save);
    function soon() {
        if (performance.now() - lastSave > 3000) save();
        else saveLater();
    }

    async function hand(method, written) {
        const now = revision;
        const parts = partsOf(written.toWellFormed());
        for (const [index, words] of (parts.length ? parts : ['']).entries()) await call(owner, 'TakePart', now, index, words);
        const named = [...carried, ...known].filter(([name]) => written.includes('@' + name)).map(([, id]) => id);
        const mentioned = [...new Set(named)].slice(0, 10);
        return [now, await call(owner, method, key, now, Math.max(1, parts.length), choice?.value ?? 'None', mentioned)];
    }

    async function save() {
        lastSave = performance.now();
        if (stopped || saving || sending || !dirty) return;
        saving = true;
        try {
            const [now, isKept] = await hand('Keep', box.value);
            if (isKept && now === revision) dirty = false;
            if (!dirty && !unanswered.kept) draft.removeCopy();   // it would come back after being posted from another device
        } catch {
            // No connection: tried again until there is one.
        }
        saving = false;
        if (dirty && !stopped) setTimeout(soon, 1500);
    }

    async function preview() {
        if (sending) return;
        settle();
        while (saving) await new Promise(resume => setTimeout(resume, 50));
        saving = true;
        await hand('Preview', box.value).catch(() => tell('The preview needs a connection. Your text is kept.'));
        saving = false;
        if (dirty) saveLater();
    }

    /** WebKit would show the box alone, and leave its button below the screen. */
    function focus() {
        box.focus({ preventScroll: true });
        root.scrollIntoView({ block: 'nearest' });
    }

    function giveUp() {
        unanswered.forget();
        tell(`This text was not ${done}. Check it, then press ${verb} again.`);
    }

    function post() {
        if (sending) return;
        settle();
        tell();
        const length = box.value.length;
        if (!box.value.trim()) return tell('This post is empty. Write a few words.');
        if (length > most) return tell(`A post holds ${most.toLocaleString('en-US')} characters. Shorten it, or send it as two.`);
        unanswered.press({ text: box.value });
    }

    /** Under its key a text is recorded once, however often it is sent. */
    async function send(pressed, moment) {
        if (box.value !== pressed.text || moment === 'late') {
            giveUp();
            return true;
        }
        sending = true;
        button.setAttribute('aria-disabled', 'true');
        said = box.value;
        changed();
        while (saving) await new Promise(resume => setTimeout(resume, 50));
        const answer = await hand('PostIt', said).then(([, answered]) => answered, () => ({ key, isUnsure: true }));
        key = answer.key;
        if (answer.isUnsure) {
            tell(`Not ${done} yet: the hub can’t be reached. Keep this page open, and your text goes out as soon as the hub is back.`);
        } else {
            unanswered.forget();
            tell(answer.refusal ?? (box.value === said ? null : `Your text is ${done} as you submitted it, without your later changes.`));
            if (answer.refusal || box.value !== said) changed();
            else clear();
        }
        sending = false;
        button.removeAttribute('aria-disabled');
        if (dirty) saveLater();
        return !answer.isUnsure;
    }

    function forget() {
        draft.remove();
        unanswered.forget();
        dirty = false;
    }

    function clear() {
        forget();
        said = null;
        carried = [];
        known.clear();
        if (stopped) return;
        box.value = '';
        root.toggleAttribute('data-open', false);
        if (!edits) root.dispatchEvent(new Event('posted', { bubbles: true }));
        if (choice) choice.value = 'None';
        heard.textContent = edits ? 'Saved' : 'Posted';
        setTimeout(() => { heard.textContent = ''; }, 3000);
        tally();
    }

    const names = suggestNames({ box, list, heard, owner, known, taken() { tally(); changed(); } });
    const listening = new AbortController();
    const on = (target, name, act) => target.addEventListener(name, act, { signal: listening.signal });
    // A browser may tell of each line of what is pasted: once a frame is enough, or when the page goes.
    let frame = 0;
    on(box, 'input', () => { frame ||= requestAnimationFrame(typed); });
    on(document, 'visibilitychange', settle);

    function typed() {
        frame = 0;
        tally();
        if (box.textLength <= most && !unanswered.kept) tell();
        changed();
        names.askLater();
        if (performance.now() - told > 2000) {
            told = performance.now();
            call(owner, 'Types').catch(() => { });
        }
    }

    /** Takes in at once what this frame has brought. */
    function settle() {
        const isWaiting = frame !== 0;
        cancelAnimationFrame(frame);
        if (isWaiting) typed();
    }

    on(box, 'beforeinput', event => {
        // Four posts' worth is more than anyone shortens by hand; the box stays quick, and nothing of it is lost.
        const added = event.data?.length ?? event.dataTransfer?.getData('text/plain').length ?? 0;
        if (box.textLength - (box.selectionEnd - box.selectionStart) + added > kept) {
            event.preventDefault();
            tell(`That would be more than ${kept.toLocaleString('en-US')} characters. A post holds ${most.toLocaleString('en-US')}: paste less, or link to it.`);
        }
    });
    on(box, 'keydown', event => {
        if (names.isOpen()) names.press(event);
        else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
            event.preventDefault();
            post();
        }
    });
    on(box, 'blur', () => setTimeout(names.close, 200));
    on(button, 'click', post);
    on(root, 'click', ({ target }) => {
        const kind = target.closest('[data-format]')?.dataset.format;
        if (kind && !sending) format(box, kind);
    });
    on(part('preview'), 'click', preview);
    // On a phone the box is one line until it is used (Composer.razor.css). Safari gives buttons no focus, so this isn't :focus-within.
    for (const name of ['focusin', 'input', 'click']) on(root, name, () => root.toggleAttribute('data-open', true));
    on(document, 'click', event => { if (!event.composedPath().includes(root)) root.toggleAttribute('data-open', false); });
    if (choice) on(choice, 'change', changed);
    on(window, 'pagehide', () => { settle(); save(); });

    root.leave = () => {
        settle();
        stopped = true;
        line.back.delete(soon);
        for (const waiting of [unanswered, saveLater, names.askLater]) waiting.stop();
        listening.abort();
    };

    return {
        /** Something beside the text has changed (an answer, a quote); the person pressed for it, so the focus may come. */
        touch(cited) { citing = cited; if (unanswered.kept && !sending) giveUp(); changed(); focus(); },
        focus,
        forget() { cancelAnimationFrame(frame); frame = 0; forget(); },
        stop: root.leave,
    };
}
