using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

// Takes a draft from the browser (draft-saver.js), to preview it or to save it.
public sealed partial class Composer
{
    /// <summary>The rate limit for saving drafts.</summary>
    private static readonly TimeSpan SaveEvery = TimeSpan.FromMilliseconds(250);

    private readonly DraftParts parts = new();
    private long? lastSavedAt;

    /// <summary>The text as it would be posted; null unless the writer asked to see that.</summary>
    private Revision? preview;

    [JSInvokable]
    public void ReceiveTextPart(long revision, int index, string? text) => parts.Add(revision, index, text);

    /// <summary>Shows the draft as it would be posted, or stops showing it.</summary>
    [JSInvokable]
    public void Preview(WrittenPost written)
    {
        var draft = preview is null ? TakeDraft(written) : null;
        preview = draft is null ? null : PreviewOf(draft);
        StateHasChanged();
    }

    /// <summary>True when the draft is stored.</summary>
    [JSInvokable]
    public async Task<bool> SaveDraft(WrittenPost written)
    {
        var draft = TakeDraft(written);
        var isTooSoon = lastSavedAt is { } last && Clock.GetElapsedTime(last) < SaveEvery;
        if (draft is null || isTooSoon)
            return false;

        lastSavedAt = Clock.GetTimestamp();
        if (preview is not null)
        {
            preview = PreviewOf(draft);
            StateHasChanged();
        }

        return await Drafts.Save(draft);
    }

    private Revision PreviewOf(Draft draft)
    {
        var text = draft.Text.Length > ThreadDecider.MaxBodyLength ? "This text is too long for one post." : draft.Text;
        return new Revision(Clock.GetUtcNow(), text, []);
    }

    /// <summary>Makes a draft of the parts that have come, and takes its key. Null if a part is missing or a value is bad.</summary>
    private Draft? TakeDraft(WrittenPost written)
    {
        if (isSending || !written.IsWellFormed())
            return null;
        if (parts.TextOf(written) is not { } text || written.ReadStance() is not { } stance)
            return null;

        currentKey = written.Key!;
        var (parent, quote) = FindCited(written.Citation);
        ImmutableArray<MemberId> mentions = [.. (written.Mentions ?? []).Select(id => new MemberId(id))];
        return new Draft(DraftName, written.Revision, DraftCommandId, DraftPostId, text, stance, parent, quote, mentions)
        {
            Attachments = written.Files is [_, ..] files ? [.. files] : null,
            Replaces = written.Replaces,
        };
    }

    private (PostId? Parent, Quote? Quote) FindCited(PostCitation? citation)
    {
        if (citation is not { Post: { } cited } || LatestView?.Invoke() is not { } view)
            return (null, null);

        return (citation.ParentIn(view), citation.QuoteOf(view.Find(new PostId(cited))));
    }
}
