// Sends a writing box's waiting posts to its Composer on the server, one at a time. post-answers.js shows each answer in the box.
//
// The queue holds presses. Each press holds a waiting post (waiting-posts.js), and each post holds the draft as it was at the press.
// A post starts with the state 'inBox', and its text still in the box. It moves to a list above the box if it has to wait ('setAside'),
// or if the writer replaces its text with a different one ('typedOver').
//
// A draft's key is the id that its post will have, so a draft that is sent twice is posted once. Each answer has the key to use from
// then on, which is a new one whenever the old one has made a post.
import { call } from './circuit.js';
import { callWithDraft } from './draft-saver.js';
import { showAnswerInBox, showUnreachable } from './post-answers.js';
import { isSameText, newKey, withWarning } from './post-draft.js';
import { tryMovingPostAboveBox } from './posts-above-box.js';
import { isExpired } from './press-queue.js';
import { postOf } from './waiting-posts.js';

/** @typedef {import('./post-answers.js').PostAnswer} PostAnswer */
/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./press-queue.js').Press} Press */
/** @typedef {import('./waiting-posts.js').WaitingPost} WaitingPost */
/** @typedef {import('./writing-box.js').WritingBox} WritingBox */

/** @type {PostAnswer} */
const noAnswer = { result: 'Unknown', refusal: '', key: '' };

/** Starts sending, and returns a function that stops it. @param {WritingBox} box */
export function startSending(box) {
    // The queue passes its waiting presses, oldest first, and is told how many of them it can remove.
    return box.waiting.queue.connect(async ([oldest]) => {
        // Syncing notices what she has typed since the last frame, and so whether she has typed over the post.
        box.syncDraftWithFields();
        const answer = await askHub(box, oldest);
        box.syncDraftWithFields();

        const isFinished = actOnAnswer(box, oldest, answer);
        const finishedCount = isFinished ? 1 : 0;
        return finishedCount;
    });
}

/**
 * Sends a post, or only asks what became of one that is no longer wanted.
 * @param {WritingBox} box
 * @param {Press} press
 * @returns {Promise<PostAnswer>}
 */
function askHub(box, press) {
    const post = postOf(press);
    if (!isStillWanted(box, press)) return askIfPosted(box, post.draft).catch(() => noAnswer);

    // The audience is the group and readers that she saw at her press. The hub checks that they are still the same.
    return callWithDraft(box.composer, post.draft, 'Post', post.audience).catch(() => noAnswer);
}

/** Returns true if the post leaves the queue. @param {WritingBox} box @param {Press} press @param {PostAnswer} answer */
function actOnAnswer(box, press, answer) {
    const post = postOf(press);

    // Without an answer, the post stays in the queue, which tries again.
    if (answer.result === 'Unknown') {
        showUnreachable(box, isStillWanted(box, press));
        return false;
    }

    // A post in the box leaves the queue even if it is refused, because the box still has its text.
    if (post.state === 'inBox') {
        showAnswerInBox(box, post.draft, answer);
        return true;
    }

    // A post above the box leaves the queue only when it is posted.
    if (answer.result !== 'Posted') blockQueue(box, post, answer);
    return answer.result === 'Posted';
}

/** @param {WritingBox} box @param {Press} press */
function isStillWanted(box, press) {
    const post = postOf(press);

    // After half an hour, the writer would not expect the post to go out.
    if (isExpired(press)) return false;

    // She replaced its text, perhaps to cancel it.
    if (post.state === 'typedOver') return false;

    // She has corrected it in the box since her press, and has to press again to send the corrected text.
    const hasNewerRevision = box.draft.current.revision !== post.draft.revision;
    const isCorrected = post.state === 'inBox' && hasNewerRevision;
    return !isCorrected;
}

/**
 * Finds out whether an earlier try arrived, without sending the draft again. If none did, the post is treated as refused, so that
 * the writer sees it and decides whether to send it.
 * @param {WritingBox} box
 * @param {Draft} draft
 * @returns {Promise<PostAnswer>}
 */
async function askIfPosted(box, draft) {
    const { isStillSending, postedText } = await call(box.composer, 'LookUpPost', draft.key);
    if (isStillSending) return noAnswer;

    const notPosted = `This text was not ${box.postedOrSaved}.`;
    const advice = `Check it, then press ${box.view.postButtonLabel} again.`;
    if (postedText === null) return { result: 'Refused', refusal: `${notPosted} ${advice}`, key: draft.key };
    if (isSameText(postedText, draft.text)) return { result: 'Posted', refusal: '', key: newKey() };
    return { result: 'Refused', refusal: `${notPosted} An earlier version was. ${advice}`, key: newKey() };
}

/**
 * A post above the box that is refused stays there with its refusal, and blocks the posts behind it.
 * @param {WritingBox} box
 * @param {WaitingPost} post
 * @param {PostAnswer} answer
 */
function blockQueue(box, post, answer) {
    const warning = answer.result === 'Warned' ? answer.refusal : undefined;
    post.draft = withWarning({ ...post.draft, key: answer.key }, warning);
    box.waiting.queue.block(answer.refusal);

    // A later post that is still in the box is blocked too, so it joins the list above the box.
    tryMovingPostAboveBox(box);
}
