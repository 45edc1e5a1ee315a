using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

// Posts a draft that the browser has queued (post-sender.js). The same press can come several times, and is posted once, because
// the post's id is made from the draft's key. So a key is used up once it is posted, and the PostAnswer has the next draft's key.
public sealed partial class Composer
{
    private const string AlreadyPosted = "Your earlier text was already posted. If this is something new, send it again.";

    private const string AudienceChanged =
        "This was not posted, because its group or readers have changed. Check them, then send it again.";

    /// <summary>The last posted draft is kept here, because the form for a new discussion has no thread to search for it.</summary>
    private (string Key, string Text)? lastPosted;

    private bool isSending;

    /// <summary>Tells whether a draft was posted, from any browser. If that is this box's draft, the box starts its next one.</summary>
    [JSInvokable]
    public async Task<PostLookup> LookUpPost(string? draftKey)
    {
        if (isSending)
            return PostLookup.StillSending;

        var postedText = FindPostedText(draftKey);
        if (postedText is not null && draftKey == currentKey)
            await StartNextDraft(postedText);
        return new PostLookup(IsStillSending: false, postedText);
    }

    /// <summary>Posts the draft, unless its group or readers have changed since the writer pressed Post.</summary>
    [JSInvokable]
    public async Task<PostAnswer> Post(WrittenPost written, string? audience)
    {
        if (isSending)
            return PostAnswer.Unknown("It is already being sent.", currentKey);

        // TakeDraft makes the written draft this box's current one, and so sets currentKey.
        var draft = TakeDraft(written);
        if (draft is null)
            return PostAnswer.Refused("That didn't go through. Your text is kept: send it again.", currentKey);
        if (FindPostedText(currentKey) is { } postedText)
            return await AnswerRepeat(postedText, draft);
        if (audience != Audience)
            return PostAnswer.Refused(AudienceChanged, currentKey);

        isSending = true;
        try
        {
            return await CheckAndSend(draft, written.ConfirmedWarning);
        }
        finally
        {
            isSending = false;
        }
    }

    /// <summary>Answers a press whose key has already made a post. That is a success only if the post has the same text.</summary>
    private async Task<PostAnswer> AnswerRepeat(string postedText, Draft draft)
    {
        var nextKey = await StartNextDraft(postedText);
        var isSameText = PlainText.Lines(postedText) == PlainText.Lines(draft.Text);
        return isSameText ? PostAnswer.Posted(nextKey) : PostAnswer.Refused(AlreadyPosted, nextKey);
    }

    private async Task<PostAnswer> CheckAndSend(Draft draft, string? confirmedWarning)
    {
        // Uploads are checked before any await, because a file that is chosen while this post is being sent belongs to the next post.
        var unfinishedUpload = UnfinishedUpload();
        await IgnoreDraftFailure(Drafts.Save(draft));
        var fileProblem = unfinishedUpload ?? await AttachmentRefusal(draft);
        if (fileProblem is not null)
            return PostAnswer.Refused(fileProblem, currentKey);
        if (IsUnchangedEdit(draft))
            return PostAnswer.Refused("Nothing has changed. Change the text, or press Cancel.", currentKey);

        // The warnings tell her of edits from elsewhere up to this count. The hub refuses her edit if yet another one arrives first.
        var editCountAtCheck = EditCount;

        // The writer confirms a warning by pressing again. The browser then sends back the warning that it showed.
        var warning = await FindWarning(draft);
        if (warning.Length > 0 && warning != confirmedWarning)
            return PostAnswer.Warned(warning, currentKey);

        var outcome = await Send(draft with { Replaces = editCountAtCheck }, Editing?.Id);
        return await AnswerOutcome(outcome, draft);
    }

    private async Task<PostAnswer> AnswerOutcome(Outcome outcome, Draft draft)
    {
        if (outcome is Outcome.Recorded)
        {
            var nextKey = await StartNextDraft(draft.Text);
            return PostAnswer.Posted(nextKey);
        }

        if (outcome is not Outcome.Refused { Refusal: var refusal })
            return PostAnswer.Unknown("The hub can't confirm yet that this was saved.", currentKey);

        var isKeyUsedUp = refusal == KernelRefusals.CommandIdReused || refusal == ThreadRefusals.PostIdTaken;
        if (!isKeyUsedUp)
            return PostAnswer.Refused(refusal.Sentence, currentKey);

        currentKey = NewKey();
        return PostAnswer.Refused(AlreadyPosted, currentKey);
    }

    /// <summary>An edit that changes nothing isn't sent, because every edit resets the post's agreements.</summary>
    private bool IsUnchangedEdit(Draft draft)
    {
        if (Editing is not { Text: { } text })
            return false;

        var isSameText = text.Body == PlainText.Lines(draft.Text);
        var hasSameMentions = text.Mentions.Select(mention => mention.Member).ToHashSet().SetEquals(draft.Mentions);
        return isSameText && hasSameMentions && !UpdatesStance(Editing, draft);
    }

    /// <summary>True if saving the draft would change the stance that is shown on the post.</summary>
    private bool UpdatesStance(PostView post, Draft draft)
    {
        // A program can edit a post without naming a stance. The post's stance is then labeled as outdated until she saves it here.
        if (post.IsStanceOfEarlierText)
            return true;

        // The editor has a checkbox for putting her present stance on the post. If she checks it, the draft has that stance.
        return draft.Stance != Stance.None && draft.Stance == CheckBoxStance;
    }

    /// <summary>The text that was posted under a key, by this box or any other. Null if there is none.</summary>
    private string? FindPostedText(string? draftKey)
    {
        if (lastPosted is { } last && last.Key == draftKey)
            return last.Text;

        var post = LatestView?.Invoke().Find(new PostId(draftKey ?? ""));
        return post is { Revisions: [var original, ..] } ? original.Body : null;
    }

    /// <summary>Deletes the draft that is now a post, and returns the key for the next draft.</summary>
    private async Task<string> StartNextDraft(string postedText)
    {
        lastPosted = (currentKey, postedText);
        await IgnoreDraftFailure(Drafts.Delete(DraftName, DraftCommandId));
        currentKey = NewKey();
        preview = null;
        ClearUploadMessages();
        StateHasChanged();
        return currentKey;
    }

    private async Task IgnoreDraftFailure(Task draftCall)
    {
        try
        {
            await draftCall;
        }
        catch (Exception failure) // A failure to save a draft must not stop its post: the browser has the text too.
        {
            Logger.LogWarning(failure, "A draft could not be saved or deleted.");
        }
    }
}
