// What a writing box does when it learns whether its draft was posted.
//
// A draft's `key` is the id that its post will have. Once a key has made a post it is used up, and the box's next draft needs a new one.
// A refusal can bring a new key too, when an earlier text was already posted under the old one.
import { call } from './circuit.js';
import { isReply, newKey, postBeginsWith, withoutFiles } from './post-draft.js';
import { tryMovingPostAboveBox } from './posts-above-box.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./writing-box.js').WritingBox} WritingBox */

/**
 * The hub's answer to a press of Post (PostAnswer.cs).
 * @typedef {object} PostAnswer
 * @property {'Posted' | 'Refused' | 'Warned' | 'Unknown'} result "Warned" is a refusal that the next press overrides.
 * @property {string} refusal Why it was not posted.
 * @property {string} key The key for the box's draft from now on.
 */

/** @param {WritingBox} box @param {Draft} sent The draft as it was at the press. @param {PostAnswer} answer */
export function showAnswerInBox(box, sent, answer) {
    if (answer.result === 'Posted') startNextDraft(box, sent, answer.key);
    else showRefusal(box, answer);
}

/** The text stays in the box. @param {WritingBox} box @param {PostAnswer} answer */
function showRefusal(box, answer) {
    if (answer.result === 'Warned') box.draft.setWarning(answer.refusal);
    if (answer.key !== box.draft.current.key) box.draft.change({ key: answer.key });
    box.view.say(answer.refusal);
}

/** @param {WritingBox} box @param {Draft} posted @param {string} nextKey */
function startNextDraft(box, posted, nextKey) {
    const inBox = box.draft.current;
    const filesAttachedSince = withoutFiles(inBox.files, posted.files);
    const hasTypedSince = inBox.text !== posted.text;
    if (hasTypedSince) {
        // Her changed text stays in the box, as the draft of a new post.
        box.draft.change({ key: nextKey, files: filesAttachedSince });
    } else {
        box.empty(nextKey);
        if (filesAttachedSince.length) box.draft.change({ files: filesAttachedSince });
        if (!box.settings.isEdit) box.view.fire('posted', { post: posted.key, isReply: isReply(posted) });
    }

    // Any change gives a draft a new revision, including a new file or a checked box.
    const hasChangedAnything = inBox.revision !== posted.revision;
    const note = `Your text is ${box.postedOrSaved} as you submitted it, without your later changes.`;
    box.view.say(hasChangedAnything ? note : '');
}

/** @param {WritingBox} box @param {boolean} willBeResent */
export function showUnreachable(box, willBeResent) {
    // An unanswered post normally moves to a list above the box, marked "Not posted yet". One that stays in the box gets a message.
    tryMovingPostAboveBox(box);
    if (!box.waiting.postInBox || !box.view.root.isConnected) return;

    const advice = willBeResent
        ? 'Keep this page open, and your text goes out when it is back'
        : `Press ${box.view.postButtonLabel} to send this text`;
    box.view.say(`Not ${box.postedOrSaved} yet: the hub can’t be reached. ${advice}.`);
}

/** Another tab or device may have posted the box's draft. Text and files added here are kept as a new draft. @param {WritingBox} box */
export async function emptyBoxIfPostedElsewhere(box) {
    if (box.waiting.postInBox) return;

    const { key } = box.draft.current;
    const lookup = await call(box.composer, 'LookUpPost', key).catch(() => null);
    if (!lookup?.postedText) return;

    // During the call, the writer may have started another draft or pressed Post.
    if (key !== box.draft.current.key || box.waiting.postInBox) return;

    if (hasUnpostedTyping(box, lookup.postedText)) {
        box.draft.change({ key: newKey() });
        return;
    }

    const filesAttachedHere = box.draft.current.files.filter(file => box.hashesAttachedHere.has(file.hash));
    box.empty(newKey());
    if (!filesAttachedHere.length) return;

    box.draft.change({ files: filesAttachedHere });
    box.draw();
    box.view.say(`Your text was ${box.postedOrSaved} from another tab or device. What you attached here is still in this box.`);
}

/** True if she has typed something in this tab that the post doesn't contain. @param {WritingBox} box @param {string} postedText */
function hasUnpostedTyping(box, postedText) {
    const { text, textAtPageLoad } = box.view;
    const hasTypedInThisTab = text !== textAtPageLoad;
    return hasTypedInThisTab && !postBeginsWith(postedText, text);
}
