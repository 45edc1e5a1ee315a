// The draft that is in a writing box now, and its copy in the browser's storage.
import { storedDraft } from './drafts.js';
import { blankDraft, chooseStartingDraft, mentionPairsOf, nextRevision, withMentionPairs, withWarning } from './post-draft.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./post-draft.js').DraftContent} DraftContent */

export class BoxDraft {
    /** Called after `change` and `replaceWith`. */
    onChange = () => { };

    /**
     * The box starts with the hub's draft or this browser's, whichever is newer.
     * @param {import('./box-view.js').BoxView} view
     * @param {import('./writing-box.js').BoxSettings} settings
     * @param {Draft} [prerenderedDraft] What she wrote in this box before the page was live.
     */
    constructor(view, settings, prerenderedDraft) {
        this.view = view;
        this.storage = storedDraft(`draft ${settings.place}`);

        // The hub has put its draft's text into the textarea, and the rest into the settings.
        const hubDraft = { ...settings.saved, text: view.textAtPageLoad };
        const browserDraft = prerenderedDraft ?? this.storage.read();
        const { draft, lostText } = chooseStartingDraft(hubDraft, browserDraft);
        this.current = draft;

        /** This tab's text, if a newer draft from elsewhere has overwritten it. composer.js offers it back. */
        this.lostText = lostText;

        /** The ids of the people who were picked for a mention, by name. mentions.js adds to it. @type {Map<string, string>} */
        this.pickedPeople = new Map([...mentionPairsOf(hubDraft), ...mentionPairsOf(draft)]);

        view.showStartingDraft(draft);
    }

    /** Makes a new revision with these changes, and stores it. @param {Partial<Draft>} changes */
    change(changes) {
        const revision = nextRevision(this.current);
        this.current = withMentionPairs({ ...this.current, ...changes, revision }, [...this.pickedPeople]);
        this.storeInBrowser();
        this.onChange();
    }

    /** Like `change`, but for a whole other draft, which is also put into the box's fields. @param {DraftContent} content */
    replaceWith(content) {
        this.putIntoFields(content);
        this.change(content);
    }

    /** Empties the box. The blank draft isn't stored, because it would overwrite a draft on another device. @param {string} key */
    startBlank(key) {
        this.putIntoFields(blankDraft(key));
    }

    /** A warning isn't part of what she wrote, so it makes no new revision. @param {string | undefined} warning */
    setWarning(warning) {
        this.current = withWarning(this.current, warning);
    }

    /** The browser stores a draft in two places: one for this tab, and one for tabs that are opened later on this device. */
    storeInBrowser() {
        this.storage.write(this.current);
    }

    removeFromBrowser() {
        this.storage.remove();
    }

    /** Once the hub has the draft, later tabs get it from there. A copy on the device could outlive its being posted elsewhere. */
    removeCopyForLaterTabs() {
        this.storage.removeDeviceCopy();
    }

    /** @private @param {DraftContent} content */
    putIntoFields(content) {
        this.current = { ...content, revision: this.current.revision };
        this.pickedPeople.clear();
        for (const [name, id] of mentionPairsOf(content)) this.pickedPeople.set(name, id);
        this.view.setFields(content.text, content.stance);
    }
}
