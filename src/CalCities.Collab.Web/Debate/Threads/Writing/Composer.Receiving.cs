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

    /// <summary>Someone typing is saved some once a second; a page driven by hand no more often than this.</summary>
    private static readonly TimeSpan KeepEvery = TimeSpan.FromMilliseconds(250);
    private readonly StringBuilder parts = new();
    private (string Key, string Text) sent = ("", "");
    private long receiving = -1;
    private int received;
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
    public void Preview(string? from, long revision, int count, string? stance, string[]? mentions)
    {
        preview = preview is null && from == key && Taken(revision, count, stance, mentions) is { } draft ? PreviewOf(draft) : null;
        StateHasChanged();
    }

    /// <summary>Puts what has been handed over on the desk; true when it is kept there durably.</summary>
    [JSInvokable]
    public async Task<bool> Keep(string? from, long revision, int count, string? stance, string[]? mentions)
    {
        if (isSending || !string.Equals(from, key, StringComparison.Ordinal) || Taken(revision, count, stance, mentions) is not { } draft
            || (lastKept != long.MinValue && Clock.GetElapsedTime(lastKept) < KeepEvery))
            return false;
        lastKept = Clock.GetTimestamp();
        if (preview is not null)
        {
            preview = PreviewOf(draft);
            StateHasChanged();
        }

        return await Desk.Keep(draft);
    }

    /// <summary>
    /// A page that was loaded again has a text of its own under this key. True: the key is the draft's now. False: it was posted under that
    /// key before the page went.
    /// </summary>
    [JSInvokable]
    public bool Resume(string? from)
    {
        if (from is null || !new PostId(from).IsAcceptable || from.Contains('-', StringComparison.Ordinal)
            || (Editing is null && Look?.Find(new PostId(from)) is not null))
            return false;
        key = from;
        return true;
    }

    /// <summary>Posts what has been handed over, under the key that its page knows.</summary>
    [JSInvokable]
    public async Task<PostAnswer> PostIt(string? from, long revision, int count, string? stance, string[]? mentions)
    {
        if (isSending)
            return new("It is already being sent.", key) { IsUnsure = true };
        if (Taken(revision, count, stance, mentions) is not { } draft)
            return new("That didn't go through. Your text is kept: send it again.", key);
        if (!string.Equals(from, key, StringComparison.Ordinal))
        {
            // The answer to what was sent last never reached the page: the connection was lost between.
            return string.Equals(from, sent.Key, StringComparison.Ordinal) && string.Equals(draft.Text, sent.Text, StringComparison.Ordinal)
                ? new(null, key)
                : new("Your earlier text was already posted. If this is something new, send it again.", key);
        }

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
                    Renew();
                    (of, inReplyTo, quote, preview) = (null, null, null, null);
                    await ForgetAttachmentsOf(draft);
                    StateHasChanged();
                    return new(null, key);
                case Outcome.Refused { Refusal: var refusal }:
                    if (refusal == KernelRefusals.CommandIdReused || refusal == ThreadRefusals.PostIdTaken)
                        Renew();   // another page of this member has posted under this draft's ids: this one needs its own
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

    /// <summary>The draft of the parts that have come, or null where one is missing or something is no draft's.</summary>
    private Draft? Taken(long revision, int count, string? stance, string[]? mentions) =>
        isReady && revision == receiving && count == received && Enum.TryParse<Stance>(stance, out var said)
            && Enum.IsDefined(said) && mentions is null or { Length: <= ThreadDecider.MaxMentions }
        && (mentions ?? []).All(mention => mention is { Length: <= StreamId.MaxKeyLength })
            ? new Draft(Place, revision, Command, Post, parts.ToString(), said, inReplyTo, quote,
                [.. (mentions ?? []).Select(mention => new MemberId(mention))])
            { Attachments = attachments.IsEmpty ? null : attachments }
            : null;
}
