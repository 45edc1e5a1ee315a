// Hands a writing box's draft to its Composer on the server, which keeps a copy for the writer's other devices.
import { debounce, call } from './circuit.js';

/** @typedef {import('./post-draft.js').Draft} Draft */

// A circuit's message holds 32 KiB, so a text is sent in parts. 2,500 characters are at most 15,000 bytes, even if all are escaped.
const textPartPattern = /[\s\S]{1,2500}/gu;

/** ThreadDecider.MaxMentions has the same value. */
const maxMentions = 10;

const saveAfterPauseMs = 700;
const saveAtLeastEveryMs = 3000;
const retryAfterMs = 1500;

/** Returns at least one part, even for an empty text. @param {string} text */
function splitIntoParts(text) {
    // An unpaired surrogate can't be sent as JSON, so it becomes the replacement character.
    const wellFormed = text.replace(/\p{Surrogate}/gu, '\ufffd');
    return wellFormed.match(textPartPattern) ?? [''];
}

/** The ids of the picked people whose names are still in the text. @param {Draft} draft */
function mentionsIn({ text, known: pickedPeople }) {
    const named = pickedPeople.filter(([name]) => text.includes(`@${name}`));
    const ids = new Set(named.map(([, id]) => id));
    return [...ids].slice(0, maxMentions);
}

/**
 * Sends a draft's text in parts, then calls a Composer method with the draft's other fields (WrittenPost.cs), and returns its result.
 * @param {import('./circuit.js').Owner | null} composer
 * @param {Draft} draft
 * @param {string} method
 * @param {...unknown} args
 */
export async function callWithDraft(composer, draft, method, ...args) {
    const { text, known: _pickedPeople, ...otherFields } = draft;
    const parts = splitIntoParts(text);
    const written = { ...otherFields, parts: parts.length, mentions: mentionsIn(draft) };

    // A circuit keeps the order of calls, so none has to wait for the one before it.
    const partCalls = parts.map((words, index) => call(composer, 'ReceiveTextPart', draft.revision, index, words));
    const methodCall = call(composer, method, written, ...args);

    // Only the method's result is wanted, but a failed part fails the whole call.
    const [answer] = await Promise.all([methodCall, ...partCalls]);
    return answer;
}

export class DraftSaver {
    isSaving = false;
    lastTryAt = 0;
    saveLater = debounce(saveAfterPauseMs, () => this.save());

    /** @param {import('./writing-box.js').WritingBox} box @param {number} savedRevision */
    constructor(box, savedRevision) {
        this.box = box;

        /** The revision that the hub has. */
        this.savedRevision = savedRevision;
    }

    get isSaved() { return this.savedRevision === this.box.draft.current.revision; }

    /** Treats the present revision as saved, because the draft is being deleted. */
    skipCurrentRevision() {
        this.savedRevision = this.box.draft.current.revision;
    }

    /** Saves when the writer pauses, and every few seconds during steady typing. */
    saveSoon = () => {
        if (performance.now() - this.lastTryAt > saveAtLeastEveryMs) this.save();
        else this.saveLater();
    };

    async save() {
        const { box } = this;
        if (!box.composer || this.isSaving || this.isSaved) return;

        this.isSaving = true;
        this.lastTryAt = performance.now();

        // The Composer collects the parts of only one text at a time, so no draft is handed over while a post may be on its way.
        if (box.waiting.hasNoPosts) await this.trySave(box.draft.current);
        this.isSaving = false;

        if (!this.isSaved) {
            setTimeout(this.saveSoon, retryAfterMs);
            return;
        }

        if (box.waiting.hasNoPosts) box.draft.removeCopyForLaterTabs();
    }

    /** @param {Draft} draft */
    async trySave(draft) {
        const isStored = await callWithDraft(this.box.composer, draft, 'SaveDraft').catch(() => false);
        if (isStored) this.savedRevision = Math.max(draft.revision, this.savedRevision);
    }
}
