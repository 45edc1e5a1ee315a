// The draft that is in a writing box now. Each change gets a new revision number, and is stored in the browser.
import { storedDraft } from './drafts.js';
import { blankDraft, chooseStartingDraft, nextRevision, withWarning } from './post-draft.js';

/** @typedef {import('./post-draft.js').Draft} Draft */
/** @typedef {import('./post-draft.js').DraftContent} DraftContent */

export class BoxDraft {
    /** Called after each change. */
    onChange = () => { };

    /**
     * @param {import('./box-view.js').BoxView} view
     * @param {import('./writing-box.js').BoxSettings} settings
     * @param {Draft} [prerenderedDraft] The draft of this box in the prerendered page.
     */
    constructor(view, settings, prerenderedDraft) {
        this.view = view;
        this.localCopy = storedDraft(`draft ${settings.place}`);

        const serverDraft = { ...settings.saved, text: view.textAtPageLoad };
        const localDraft = prerenderedDraft ?? this.localCopy.read();
        const { draft, lostText } = chooseStartingDraft(serverDraft, localDraft);
        this.current = draft;

        /** This tab's text, if a newer draft from elsewhere has overwritten it. composer.js offers it back. */
        this.lostText = lostText;

        /** The ids of the people who were picked for a mention, by name. mentions.js adds to it. @type {Map<string, string>} */
        this.pickedPeople = new Map([...serverDraft.known, ...draft.known]);

        view.showStartingDraft(draft);
    }

    /** @param {Partial<Draft>} changes */
    change(changes) {
        const revision = nextRevision(this.current);
        this.current = { ...this.current, ...changes, known: [...this.pickedPeople], revision };
        this.storeInBrowser();
        this.onChange();
    }

    storeInBrowser() {
        this.localCopy.write(this.current);
    }

    removeFromBrowser() {
        this.localCopy.remove();
    }

    /** Changes the whole draft, and the box's fields with it. @param {DraftContent} content */
    replaceWith(content) {
        this.load(content);
        this.change(content);
    }

    /** Empties the draft without saving it, because a blank draft would overwrite one on another device. @param {string} key */
    startBlank(key) {
        this.load(blankDraft(key));
    }

    /** The draft's content stays the same, so its revision does too. @param {string | undefined} warning */
    setWarning(warning) {
        this.current = withWarning(this.current, warning);
    }

    /** @private @param {DraftContent} content */
    load(content) {
        this.current = { ...content, revision: this.current.revision };
        this.pickedPeople.clear();
        for (const [name, id] of content.known) this.pickedPeople.set(name, id);
        this.view.setFields(content.text, content.stance);
    }
}
