using System.Text.RegularExpressions;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

// Posts a draft that the browser has queued (post-sender.js). The same press can come several times, and is posted once.
// A draft's key makes the id of its post, so a key is used up once it is posted. The field "key" holds the current draft's key, and
// every answer tells the browser which key its draft has from now on.
public sealed partial class Composer
{
    private const string AlreadyPosted = "Your earlier text was already posted. If this is something new, send it again.";

    /// <summary>The draft that this box posted last.</summary>
    private (string Key, string Text) lastPosted = ("", "");

    private bool isSending;

    /// <summary>Matches an @ and a capitalized name, such as "@Mayor, Davis".</summary>
    [GeneratedRegex(@"(?<=^|[\s(])@\p{Lu}[\p{L}-]{1,30}(,? \p{Lu}[\p{L}-]{1,30}){0,6}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex TypedMention { get; }

    /// <summary>The text that was posted under a draft's key, from any browser: "" if none was, null while that isn't known.</summary>
    [JSInvokable]
    public async Task<string?> TextPostedUnder(string? draftKey)
    {
        if (isSending)
            return null;

        // If this box's own draft turns out to be posted, the box is reset too.
        var postedText = await FinishIfPosted(draftKey);
        return postedText ?? "";
    }

    /// <summary>Posts the draft, unless its group or readers have changed since the writer pressed Post.</summary>
    [JSInvokable]
    public async Task<PostAnswer> Post(WrittenPost written, string? audience)
    {
        if (isSending)
            return Refuse("It is already being sent.") with { IsUnsure = true };

        var draft = TakeDraft(written);
        if (draft is null)
            return Refuse("That didn't go through. Your text is kept: send it again.");

        var postedText = await FinishIfPosted(written.Key);
        if (postedText is not null)
            return AnswerRepeat(isSameText: PlainText.Lines(postedText) == PlainText.Lines(draft.Text));

        if (audience != Audience)
            return Refuse("This was not posted, because its group or readers have changed. Check them, then send it again.");

        isSending = true;
        try
        {
            return await CheckAndSend(draft, answeredQuestion: written.Asked);
        }
        finally
        {
            isSending = false;
        }
    }

    private async Task<PostAnswer> CheckAndSend(Draft draft, string? answeredQuestion)
    {
        // Uploads are checked before any await, because a file that is chosen while this post is being sent belongs to the next post.
        var unfinishedUpload = UnfinishedUpload();
        await IgnoreDraftFailure(Drafts.Save(draft));
        var fileProblem = unfinishedUpload ?? await AttachmentRefusal(draft);
        if (fileProblem is not null)
            return Refuse(fileProblem);
        if (IsUnchanged(draft))
            return Refuse("Nothing has changed. Change the text, or press Cancel.");

        var shownRevision = LatestRevision;
        var editQuestion = QuestionAboutOtherEdit(draft);
        var nameQuestion = await QuestionAboutTypedName(draft);
        var question = $"{editQuestion} {nameQuestion}".Trim();

        // The writer confirms by pressing again. The browser then sends back the question that it showed.
        if (question.Length > 0 && question != answeredQuestion)
            return Refuse(question) with { IsQuestion = true };

        var outcome = await Send(draft with { Replaces = shownRevision }, Editing?.Id);
        return await Answer(outcome, draft);
    }

    private async Task<PostAnswer> Answer(Outcome outcome, Draft draft)
    {
        if (outcome is Outcome.Recorded)
        {
            await Finish(draft.Text);

            // Finish has made a new key, which the browser uses for its next draft.
            return new PostAnswer(Refusal: null, key);
        }

        if (outcome is not Outcome.Refused { Refusal: var refusal })
            return Refuse("The hub can't confirm yet that this was saved.") with { IsUnsure = true };

        var isKeyTaken = refusal == KernelRefusals.CommandIdReused || refusal == ThreadRefusals.PostIdTaken;
        return isKeyTaken ? AnswerRepeat(isSameText: false) : Refuse(refusal.Sentence);
    }

    /// <summary>Answers a draft whose key already belongs to a post, and gives the box a new key.</summary>
    private PostAnswer AnswerRepeat(bool isSameText)
    {
        key = NewKey();
        var refusal = isSameText ? null : AlreadyPosted;
        return new PostAnswer(refusal, key);
    }

    private PostAnswer Refuse(string sentence) => new(sentence, key);

    /// <summary>True for an edit that changes nothing. Such an edit isn't sent, because it would reset the post's agreements.</summary>
    private bool IsUnchanged(Draft draft)
    {
        // An edit through the API may name no stance. The post then shows its stance as belonging to the earlier text,
        // and its writer can save the same text again to confirm that stance.
        if (Editing is not { Text: { } text } || Editing.IsStanceOfEarlierText)
            return false;

        var isSameText = text.Body == PlainText.Lines(draft.Text) && text.Mentions.Length == draft.Mentions.Length;

        // The editor's check box offers to put her present stance on the post.
        var hasNewStance = CheckBoxStance != Stance.None && draft.Stance == CheckBoxStance;
        return isSameText && !hasNewStance;
    }

    /// <summary>
    /// Asks before replacing an edit that was made elsewhere. The question names that edit's version, so that a further edit
    /// makes it a new question.
    /// </summary>
    private string? QuestionAboutOtherEdit(Draft draft)
    {
        if (draft.Replaces is null || draft.Replaces == LatestRevision)
            return null;

        return $"You edited this post in another tab or on another device. Its version {LatestRevision + 1} is shown above. "
            + $"To replace that, press {Labels.Button} again.";
    }

    /// <summary>Asks about a name that was typed after an @ but not picked from the list, because nobody would be notified.</summary>
    private async Task<string?> QuestionAboutTypedName(Draft draft)
    {
        var withoutMentions = draft.Text;
        foreach (var person in await Mentioned(draft))
            withoutMentions = withoutMentions.Replace($"@{person.Name}", "", StringComparison.Ordinal);

        var earlierText = Editing?.Text?.Body ?? "";
        var typed = TypedMention.Matches(withoutMentions).Select(match => match.Value);
        var newName = typed.FirstOrDefault(name => !earlierText.Contains(name, StringComparison.Ordinal));
        if (newName is null)
            return null;

        return $"“{newName}” won’t be told: they can’t read this discussion, or weren’t chosen from the list after @. "
            + $"To send it as it is, press {Labels.Button} again.";
    }

    /// <summary>
    /// Returns the text that was posted under a key, or null. If another tab has posted this box's current draft, the box also
    /// starts a new draft.
    /// </summary>
    private async Task<string?> FinishIfPosted(string? draftKey)
    {
        if (draftKey == lastPosted.Key)
            return lastPosted.Text;

        var post = LatestView?.Invoke().Find(new PostId(draftKey ?? ""));
        if (post is not { Revisions: [var original, ..] })
            return null;

        if (draftKey == key)
            await Finish(original.Body);
        return original.Body;
    }

    /// <summary>Removes the draft that is now a post, and starts a new one.</summary>
    private async Task Finish(string text)
    {
        lastPosted = (key, text);
        await IgnoreDraftFailure(Drafts.PutAway(Place, Command));
        key = NewKey();
        preview = null;

        // The messages about uploads (Composer.Attachments.cs) belonged to the posted draft.
        notAttached = [];
        fileNews = "";
        StateHasChanged();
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
