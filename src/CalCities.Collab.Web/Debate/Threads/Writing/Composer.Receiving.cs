using System.Text;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

// Takes the text from the browser, part by part, and keeps or posts it.
public sealed partial class Composer
{
    /// <summary>Parts of 2,500 units each fill the longest text of a desk.</summary>
    private const int MaxParts = 20;

    private const string AlreadyPosted = "Your earlier text was already posted. If this is something new, send it again.";

    /// <summary>Someone typing is saved some once a second; a page driven by hand no more often than this.</summary>
    private static readonly TimeSpan KeepEvery = TimeSpan.FromMilliseconds(250);
    private readonly StringBuilder parts = new();
    private (string Key, string Text) sent = ("", "");
    private long receiving = -1;
    private int received;
    private bool isSending;
    private long lastKept = long.MinValue;

    /// <summary>The text as it would be posted; null unless the writer asked to see that.</summary>
    private Revision? preview;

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
        preview = preview is null && Taken(written) is { } draft ? PreviewOf(draft) : null;
        StateHasChanged();
    }

    /// <summary>Puts what has been handed over on the desk; true when it is kept there durably.</summary>
    [JSInvokable]
    public async Task<bool> Keep(WrittenPost written)
    {
        if (Taken(written) is not { } draft || (lastKept != long.MinValue && Clock.GetElapsedTime(lastKept) < KeepEvery))
            return false;
        lastKept = Clock.GetTimestamp();
        if (preview is not null)
        {
            preview = PreviewOf(draft);
            StateHasChanged();
        }

        return await Desk.Keep(draft);
    }

    /// <summary>Whether a draft was posted, though its browser never heard so; null while that isn't known.</summary>
    [JSInvokable]
    public bool? WasPosted(string? draftKey) => isSending ? null : PostedText(draftKey) is not null;

    /// <summary>Posts what has been handed over, if it still goes to the audience that its writer saw.</summary>
    [JSInvokable]
    public async Task<PostAnswer> PostIt(WrittenPost written, string? audience)
    {
        if (isSending)
            return new("It is already being sent.", key) { IsUnsure = true };
        if (Taken(written) is not { } draft)
            return new("That didn't go through. Your text is kept: send it again.", key);
        if (PostedText(key) is { } posted)
        {
            var isSame = PlainText.Lines(posted) == PlainText.Lines(draft.Text);
            return new(isSame ? null : AlreadyPosted, key = NewKey());
        }

        if (audience != Audience)
            return new("This was not posted, because its group or readers have changed. Check them, then send it again.", key);

        isSending = true;
        try
        {
            await AtTheDesk(Desk.Keep(draft));
            if (await AgainstAttachments(draft) is { } against)
                return new(against, key);
            var outcome = await Send(draft, Editing?.Id);
            switch (outcome)
            {
                case Outcome.Recorded:
                    sent = (key, draft.Text);
                    await AtTheDesk(Desk.PutAway(Place, draft.Command));
                    (key, preview) = (NewKey(), null);
                    await ForgetAttachmentsOf(draft);
                    StateHasChanged();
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

    private Revision PreviewOf(Draft draft) =>
        new(Clock.GetUtcNow(), draft.Text.Length > ThreadDecider.MaxBodyLength ? "This text is too long for one post." : draft.Text, []);

    private async Task AtTheDesk(Task keeping)
    {
        try
        {
            await keeping;
        }
        catch (Exception failure) // Whatever ails the storage of drafts must not keep a post from the log: the browser has the text too.
        {
            Logger.LogWarning(failure, "A draft could not be kept or put away.");
        }
    }

    private string? PostedText(string? draftKey) =>
        draftKey == sent.Key ? sent.Text : LatestView?.Invoke().Find(new PostId(draftKey ?? ""))?.Revisions.FirstOrDefault()?.Body;

    /// <summary>The draft of the parts that have come, whose key is then the box's. Null if a part is missing or a value is bad.</summary>
    private Draft? Taken(WrittenPost written)
    {
        var mentions = written.Mentions ?? [];
        if (isSending || written.Revision != receiving || written.Parts != received)
            return null;
        if (written.Key is null || !new PostId(written.Key).IsAcceptable || written.Key.Contains('-', StringComparison.Ordinal))
            return null;
        if (!Enum.TryParse<Stance>(written.Stance, out var stance) || !Enum.IsDefined(stance))
            return null;
        if (mentions.Length > ThreadDecider.MaxMentions || mentions.Any(mention => mention is not { Length: <= StreamId.MaxKeyLength }))
            return null;

        key = written.Key;
        var (parent, quote) = written.Citation is { Post: { } cited } citation && LatestView?.Invoke() is { } view
            ? (citation.ParentIn(view), citation.QuoteOf(view.Find(new PostId(cited))))
            : (null, null);
        return new(Place, receiving, Command, Post, parts.ToString(), stance, parent, quote, [.. mentions.Select(one => new MemberId(one))])
        {
            Attachments = attachments.IsEmpty ? null : attachments,
        };
    }
}
