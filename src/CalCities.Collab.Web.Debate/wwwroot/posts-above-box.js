// The list of waiting posts above a discussion's writing box.
//
// After a press of Post, the post is queued, but its text stays in the box until the hub answers. Its state is then 'inBox'. If the
// answer doesn't come at once, the post gets another state, and the box shows it in this list, so that she can start her next one:
//   'setAside'   it is sent when its turn comes
//   'typedOver'  it is not sent unless she asks
// From the list she can take a post back into the box, or send a refused one again.
import { blankDraft, isCorrectionOf, joinDrafts, newKey, withoutFiles } from './post-draft.js';

/** @typedef {import('./writing-box.js').WritingBox} WritingBox */

/** Moves the waiting post out of the box, unless she has changed it since her press. It will still be sent. @param {WritingBox} box */
export function tryMovingPostAboveBox(box) {
    const post = box.waiting.postInBox;
    if (!post || !box.view.canListPostsAbove) return;
    if (!box.waiting.isQueuedUnchanged(box.draft.current)) return;

    box.waiting.setState(post, 'setAside');
    box.draft.replaceWith(blankDraft(newKey()));
    box.view.setOpen(box.view.hasFocus);
    box.view.announce('Your post waits above the writing box.');
}

/**
 * If the writer replaces a waiting post's text with something new, the post moves to the list, so that its text isn't lost. She may
 * have meant to cancel it, so it is not sent again unless she asks. A mere correction of the text leaves the post in the box.
 * @param {WritingBox} box
 * @param {string} newText
 */
export function movePostAboveBoxIfTypedOver(box, newText) {
    const post = box.waiting.postInBox;
    if (!post || !box.view.canListPostsAbove) return;
    if (isCorrectionOf(newText, post.draft.text)) return;

    box.waiting.setState(post, 'typedOver');

    // What is in the box becomes a post of its own. It gets a new key, which is its id, and none of the other post's files.
    const files = withoutFiles(box.draft.current.files, post.draft.files);
    box.draft.setWarning(undefined);
    box.draft.change({ key: newKey(), files });
}

/** Takes a post from the list back into the box, below any text that is there. @param {WritingBox} box @param {string | null} key */
export function takeBack(box, key) {
    const takenDraft = box.waiting.remove(key);
    if (!takenDraft) {
        box.view.say('It is being sent right now. Try again.');
        return;
    }

    // The box may hold another waiting post. That one moves to the list, so that the two texts aren't joined.
    box.syncDraftWithFields();
    tryMovingPostAboveBox(box);
    box.draft.replaceWith(joinDrafts(box.draft.current, takenDraft));
    box.view.say('');
    box.view.focus();

    // The post that was taken back may have been a refused one, which held up those behind it.
    box.waiting.queue.deliver();
}

/** Sends the refused post in the list again. @param {WritingBox} box */
export function postAgain(box) {
    if (!box.waiting.hasRefusedPost) return;

    box.view.focus();
    box.waiting.sendRefusedAgain(box.view.audience);
}
