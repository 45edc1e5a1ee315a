// Hands a writing box's draft to its Composer on the server, which keeps a copy for her other devices.
import { debounce, call } from './circuit.js';

/** @typedef {import('./writing-box.js').Draft} Draft */

// A circuit takes 32 KiB in a message. 2,500 characters are at most 15,000 bytes, even where every one is escaped.
const textPart = /[\s\S]{1,2500}/gu;

/** ThreadDecider.MaxMentions has the same value. */
const maxMentions = 10;

const saveAfterPause = 700;
const saveAtLeastEvery = 3000;
const retryAfter = 1500;

/** An empty text is one empty part. @param {string} text */
function splitIntoParts(text) {
    // Half of a character that takes two code units can't be sent as JSON.
    const wellFormed = text.replace(/\p{Surrogate}/gu, '\ufffd');
    return wellFormed.match(textPart) ?? [''];
}

/** The ids of the picked people whose names are still in the text. @param {Draft} draft */
function mentionsIn({ text, known: pickedPeople }) {
    const named = pickedPeople.filter(([name]) => text.includes(`@${name}`));
    const ids = new Set(named.map(([, id]) => id));
    return [...ids].slice(0, maxMentions);
}

/**
 * Sends a draft's text in parts, then calls a method of the Composer with the rest of it (WrittenPost.cs), and returns that answer.
 * @param {import('./circuit.js').Owner | null} composer
 * @param {Draft} draft
 * @param {string} method
 * @param {...unknown} args
 */
export async function handOver(composer, draft, method, ...args) {
    const { key, revision, stance, citation, files, asked, replaces } = draft;
    const parts = splitIntoParts(draft.text);
    const written = { key, revision, parts: parts.length, stance, citation, mentions: mentionsIn(draft), files, asked, replaces };

    // A circuit keeps the order of calls, so none has to wait for the one before it.
    const partCalls = parts.map((words, index) => call(composer, 'TakePart', revision, index, words));
    const methodCall = call(composer, method, written, ...args);
    const [answer] = await Promise.all([methodCall, ...partCalls]);
    return answer;
}

export class DraftSaver {
    isSaving = false;
    lastTryAt = 0;
    saveLater = debounce(saveAfterPause, () => this.save());

    /** @param {import('./writing-box.js').WritingBox} box @param {number} savedRevision */
    constructor(box, savedRevision) {
        this.box = box;

        /** The revision that the hub has. */
        this.savedRevision = savedRevision;
    }

    get isSaved() { return this.savedRevision === this.box.draft.revision; }

    /** Saves when she pauses, and now and then while she types. */
    saveSoon = () => {
        if (performance.now() - this.lastTryAt > saveAtLeastEvery) this.save();
        else this.saveLater();
    };

    async save() {
        const { box } = this;
        if (!box.owner || this.isSaving || this.isSaved) return;

        this.isSaving = true;
        this.lastTryAt = performance.now();

        // The Composer joins one text at a time, so no draft is handed over while a post may be on its way.
        if (!box.sender.hasWaitingPosts) await this.trySave(box.draft);
        this.isSaving = false;

        if (!this.isSaved) {
            setTimeout(this.saveSoon, retryAfter);
            return;
        }

        // The hub has the draft, so the device's copy is deleted. Otherwise it would reappear after she posts from another device.
        if (!box.sender.hasWaitingPosts) box.stored.removeCopy();
    }

    /** @param {Draft} draft */
    async trySave(draft) {
        const isStored = await handOver(this.box.owner, draft, 'SaveDraft').catch(() => false);
        if (isStored) this.savedRevision = Math.max(draft.revision, this.savedRevision);
    }
}
