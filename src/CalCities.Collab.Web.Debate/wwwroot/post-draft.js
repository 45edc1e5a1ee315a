// A draft of a post, and the rules about it that need neither the page nor the hub. A draft is never changed in place.
import { newId } from './press-queue.js';

/** @typedef {{ hash: string, name: string, about: string }} AttachedFile `about` is its format and size, in words. */

/**
 * The post that a draft quotes or replies to.
 * @typedef {object} Citation
 * @property {string} post Its id.
 * @property {number} revision How often that post had been edited when it was quoted.
 * @property {string} by Its author's name.
 * @property {string} [marked] The words that the writer selected in it, if any.
 * @property {string} [words] The words of it that the box shows.
 * @property {string} [replyTo] The id of the post that the draft replies to.
 */

/**
 * Browsers have drafts stored in this form, so its properties keep their names.
 * @typedef {object} Draft
 * @property {string} key The hub makes the post's id from this, so a draft that is sent twice is posted once.
 * @property {number} revision When the draft last changed, in milliseconds. It is 0 until the first change.
 * @property {string} text
 * @property {string} stance "None" if the box's checkbox is unchecked. Otherwise it is "Question" in a new post, or the writer's
 *   present stance, such as "For", in an edit.
 * @property {[string, string][]} known The name and id of each person who was picked for a mention.
 * @property {Citation | null} citation
 * @property {AttachedFile[]} files
 * @property {number} [replaces] For an edit, how often the post had been edited when this edit began.
 * @property {string} [asked] The hub's warning about this draft. The next press of Post confirms the warning.
 */

/** @typedef {Omit<Draft, 'revision'>} DraftContent */

export const newKey = () => newId().slice(0, 20);

/** @param {string} key @returns {DraftContent} */
export const blankDraft = key => ({ key, text: '', stance: 'None', known: [], citation: null, files: [] });

/** @param {Draft} draft */
export const wasEverChanged = draft => draft.revision > 0;

/** @param {Draft} draft */
export const isReply = draft => !!draft.citation?.replyTo;

/** The name and id of each person who was picked for a mention. @param {DraftContent} draft */
export const mentionPairsOf = draft => draft.known;

/** @param {Draft} draft @param {[string, string][]} pairs @returns {Draft} */
export const withMentionPairs = (draft, pairs) => ({ ...draft, known: pairs });

/** The next press of Post confirms a draft's warning. @param {Draft} draft @param {string | undefined} warning @returns {Draft} */
export const withWarning = (draft, warning) => ({ ...draft, asked: warning });

/** A revision is taken from the clock, so that drafts from two devices can be compared. @param {Draft} draft */
export const nextRevision = draft => Math.max(Date.now(), draft.revision + 1);

/**
 * Chooses the newer of the hub's draft and this browser's.
 * @param {Draft} serverDraft
 * @param {Draft | null} localDraft
 * @returns {{ draft: Draft, lostText: string }} `lostText` is local text that a newer draft has overwritten, to be offered back.
 */
export function chooseStartingDraft(serverDraft, localDraft) {
    if (!localDraft) return { draft: serverDraft, lostText: '' };
    if (localDraft.revision >= serverDraft.revision) return { draft: { ...serverDraft, ...localDraft }, lostText: '' };

    // An empty newer draft means that the text was posted or deleted elsewhere.
    const isLost = serverDraft.text !== '' && !serverDraft.text.includes(localDraft.text.trim());
    return { draft: serverDraft, lostText: isLost ? localDraft.text : '' };
}

/** @param {AttachedFile[]} files @param {AttachedFile[]} unwanted */
export const withoutFiles = (files, unwanted) => files.filter(file => !unwanted.some(other => other.hash === file.hash));

/** Joins two drafts, with the second one's text below the first one's. @param {Draft} first @param {Draft} second */
export function joinDrafts(first, second) {
    const text = first.text.trim() ? `${first.text}\n\n${second.text}` : second.text;
    const files = [...first.files, ...withoutFiles(second.files ?? [], first.files)];
    const known = [...first.known, ...second.known];
    return { ...second, text, files, known, citation: second.citation ?? first.citation };
}

/** The hub tidies white space and control characters, so texts are compared without them. @param {string} text */
const lettersOf = text => text.normalize().replace(/[\s\p{C}]/gu, '');

/** @param {string} postedText @param {string} text */
export const isSameText = (postedText, text) => lettersOf(postedText) === lettersOf(text);

/** @param {string} postedText @param {string} text */
export const postBeginsWith = (postedText, text) => lettersOf(postedText).startsWith(lettersOf(text));

/** A text that keeps most words of the one that was sent is a correction of it. @param {string} text @param {string} sent */
export function isCorrectionOf(text, sent) {
    const wordsNow = new Set(text.split(/\s+/));
    const sentWords = sent.trim().split(/\s+/);
    const keptCount = sentWords.filter(word => wordsNow.has(word)).length;
    return keptCount * 2 > sentWords.length;
}

/** Why a draft can't be posted, or "". @param {Draft} draft @param {{ maxPostLength: number, maxFiles: number }} limits */
export function findProblem({ text, files }, { maxPostLength, maxFiles }) {
    if (!text.trim()) return 'This post is empty. Write a few words.';

    const limit = maxPostLength.toLocaleString('en-US');
    if (text.length > maxPostLength) return `A post holds ${limit} characters. Shorten it, or send it as two.`;
    if (files.length > maxFiles) return `A post can have up to ${maxFiles} files. Remove the others.`;
    return '';
}
