using System.Text;
using System.Text.RegularExpressions;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

// Takes the text from the browser, part by part, and keeps or posts it.
public sealed partial class Composer
{
    /// <summary>So many parts hold the longest draft.</summary>
    private const int MaxParts = 20;

    /// <summary>A draft can hold more files than a post, until its writer has removed some.</summary>
    private const int MaxFilesInDraft = 6 * Attachment.MaxPerPost;

    private const int MaxFileName = 255;

    private const string AlreadyPosted = "Your earlier text was already posted. If this is something new, send it again.";

    /// <summary>The rate limit for saving drafts.</summary>
    private static readonly TimeSpan SaveEvery = TimeSpan.FromMilliseconds(250);
    private readonly StringBuilder parts = new();
    private (string Key, string Text) sent = ("", "");
    private long receiving = -1;
    private int received;
    private bool isSending;
    private long lastSaved = long.MinValue;

    /// <summary>The text as it would be posted; null unless the writer asked to see that.</summary>
    private Revision? preview;

    [GeneratedRegex(@"(?<=^|[\s(])@\p{Lu}[\p{L}-]{1,30}(,? \p{Lu}[\p{L}-]{1,30}){0,6}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex TypedMention { get; }

    /// <summary>One part of a text, from the first on; anything else starts anew.</summary>
    [JSInvokable]
    public void TakePart(long revision, int index, string? text)
    {
        if (index == 0)
        {
            parts.Clear();
            (receiving, received) = (revision, 0);
        }

        if (text is null || revision != receiving || index != received || index >= MaxParts
            || parts.Length + text.Length > IDraftsAndMarksGrain.MaxTextLength)
        {
            receiving = -1;
            return;
        }

        parts.Append(text);
        received++;
    }

    /// <summary>Shows what has been handed over as it would be posted, or stops showing it.</summary>
    [JSInvokable]
    public void Preview(WrittenPost written)
    {
        preview = preview is null && AssembleDraft(written) is { } draft ? PreviewOf(draft) : null;
        StateHasChanged();
    }

    /// <summary>Saves what has been handed over; true when it is stored.</summary>
    [JSInvokable]
    public async Task<bool> SaveDraft(WrittenPost written)
    {
        if (AssembleDraft(written) is not { } draft || (lastSaved != long.MinValue && Clock.GetElapsedTime(lastSaved) < SaveEvery))
            return false;
        lastSaved = Clock.GetTimestamp();
        if (preview is not null)
        {
            preview = PreviewOf(draft);
            StateHasChanged();
        }

        return await Drafts.Save(draft);
    }

    /// <summary>The text that was posted under a draft's key, from any browser: "" if none was, null while that isn't known.</summary>
    [JSInvokable]
    public async Task<string?> TextPostedUnder(string? draftKey) => isSending ? null : await FinishIfPosted(draftKey) ?? "";

    /// <summary>Posts what has been handed over, if it still goes to the audience that its writer saw.</summary>
    [JSInvokable]
    public async Task<PostAnswer> PostIt(WrittenPost written, string? audience)
    {
        if (isSending)
            return new("It is already being sent.", key) { IsUnsure = true };
        if (AssembleDraft(written) is not { } draft)
            return new("That didn't go through. Your text is kept: send it again.", key);
        if (await FinishIfPosted(key) is { } posted)
        {
            var isSame = PlainText.Lines(posted) == PlainText.Lines(draft.Text);
            return new(isSame ? null : AlreadyPosted, key = NewKey());
        }

        if (audience != Audience)
            return new("This was not posted, because its group or readers have changed. Check them, then send it again.", key);

        isSending = true;
        try
        {
            // A file that she chooses while this post is on its way belongs to her next one.
            var unfinished = UnfinishedUpload();
            await IgnoreFailure(Drafts.Save(draft));
            if ((unfinished ?? await AttachmentRefusal(draft)) is { } against)
                return new(against, key);
            if (IsUnchanged(draft))
                return new("Nothing has changed. Change the text, or press Cancel.", key);
            var shown = LatestText;
            if ($"{OtherEdit(draft)} {await UntoldName(draft)}".Trim() is { Length: > 0 } question && question != written.Asked)
                return new(question, key) { IsQuestion = true };
            var outcome = await Send(draft with { Replaces = shown }, Editing?.Id);
            switch (outcome)
            {
                case Outcome.Recorded:
                    await Finish(draft.Text);
                    return new(null, key);
                case Outcome.Refused { Refusal: var why } when why == KernelRefusals.CommandIdReused || why == ThreadRefusals.PostIdTaken:
                    return new(AlreadyPosted, key = NewKey());
                case Outcome.Refused { Refusal: var refusal }:
                    return new(refusal.Sentence, key);
                default:
                    return new("The hub can't confirm yet that this was saved.", key) { IsUnsure = true };
            }
        }
        finally
        {
            isSending = false;
        }
    }

    /// <summary>An edit sets its post's agreements aside, so one that changes nothing is not sent.</summary>
    private bool IsUnchanged(Draft draft) => Editing is { IsStanceOfEarlierText: false, Text: { } text }
        && text.Body == PlainText.Lines(draft.Text) && text.Mentions.Length == draft.Mentions.Length
        && (Mark == Stance.None || draft.Stance != Mark);

    /// <summary>It names the text, so that she is asked again about a further one.</summary>
    private string? OtherEdit(Draft draft) => draft.Replaces is null || draft.Replaces == LatestText
        ? null
        : $"You edited this post in another tab or on another device. Its version {LatestText + 1} is shown above. "
            + $"To replace that, press {Labels.Button} again.";

    /// <summary>The question about a name that is typed after an @, and is no mention.</summary>
    private async Task<string?> UntoldName(Draft draft)
    {
        var rest = (await Mentioned(draft)).Aggregate(draft.Text, (text, one) => text.Replace($"@{one[0]}", "", StringComparison.Ordinal));
        var before = Editing?.Text?.Body ?? "";
        if (TypedMention.Matches(rest).FirstOrDefault(one => !before.Contains(one.Value, StringComparison.Ordinal)) is not { } typed)
            return null;
        return $"“{typed.Value}” won’t be told: they can’t read this discussion, or weren’t chosen from the list after @. "
            + $"To send it as it is, press {Labels.Button} again.";
    }

    private Revision PreviewOf(Draft draft) =>
        new(Clock.GetUtcNow(), draft.Text.Length > ThreadDecider.MaxBodyLength ? "This text is too long for one post." : draft.Text, []);

    private async Task IgnoreFailure(Task keeping)
    {
        try
        {
            await keeping;
        }
        catch (Exception failure) // A failure to save a draft must not stop its post: the browser has the text too.
        {
            Logger.LogWarning(failure, "A draft could not be saved or deleted.");
        }
    }

    /// <summary>Returns the text that was posted under a key. This box may not have heard of that.</summary>
    private async Task<string?> FinishIfPosted(string? draftKey)
    {
        if (draftKey == sent.Key)
            return sent.Text;
        if (LatestView?.Invoke().Find(new PostId(draftKey ?? "")) is not { Revisions: [var first, ..] })
            return null;
        if (draftKey == key)
            await Finish(first.Body);
        return first.Body;
    }

    /// <summary>Removes the draft that is now a post.</summary>
    private async Task Finish(string text)
    {
        sent = (key, text);
        await IgnoreFailure(Drafts.PutAway(Place, Command));
        (key, preview, notAttached, fileNews) = (NewKey(), null, [], "");
        StateHasChanged();
    }

    /// <summary>The draft of the parts that have come, whose key is then the box's. Null if a part is missing or a value is bad.</summary>
    private Draft? AssembleDraft(WrittenPost written)
    {
        var (mentions, files) = (written.Mentions ?? [], written.Files ?? []);
        if (isSending || written.Revision != receiving || written.Parts != received)
            return null;
        if (written.Key is null || !new PostId(written.Key).IsAcceptable || written.Key.Contains('-', StringComparison.Ordinal))
            return null;
        if (!Enum.TryParse<Stance>(written.Stance, out var stance) || !Enum.IsDefined(stance))
            return null;
        if (mentions.Length > ThreadDecider.MaxMentions || mentions.Any(mention => mention is not { Length: <= StreamId.MaxKeyLength }))
            return null;
        if (files.Length > MaxFilesInDraft || !files.All(file => Attachment.IsWellFormed(file) && file.Name is { Length: <= MaxFileName }))
            return null;

        key = written.Key;
        var (parent, quote) = written.Citation is { Post: { } cited } citation && LatestView?.Invoke() is { } view
            ? (citation.ParentIn(view), citation.QuoteOf(view.Find(new PostId(cited))))
            : (null, null);
        return new(Place, receiving, Command, Post, parts.ToString(), stance, parent, quote, [.. mentions.Select(one => new MemberId(one))])
        {
            Attachments = files.Length == 0 ? null : [.. files],
            Replaces = written.Replaces,
        };
    }
}
