using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>What the chair has in the form that sends a motion or approves its brief.</summary>
internal sealed class BriefForm(string title, BriefDraft start)
{
    private BriefDraft draft = start;

    /// <summary>The text that was refused because a post that it was drafted from has been removed.</summary>
    private string? refusedText;

    public string Title { get; set; } = title;

    public string Text { get; set; } = start.Text;

    /// <summary>She makes the brief of a private discussion public.</summary>
    public bool Publishes { get; set; }

    /// <summary>The version of the motion that she has read and sends; null where she only approves the brief.</summary>
    public int? Version { get; set; }

    /// <summary>What a new draft took the place of.</summary>
    public BriefDraft? Replaced { get; private set; }

    public bool IsEdited => Text != draft.Text || Replaced is not null;

    public void Replace(BriefDraft fresh)
    {
        if (Text != fresh.Text && (Text != draft.Text || Replaced is null))
            Replaced = draft with { Text = Text };
        (draft, Text, refusedText) = (fresh, fresh.Text, null);
    }

    public void PutBack()
    {
        if (Replaced is { } own)
            (draft, Text, Replaced) = (own, own.Text, null);
    }

    /// <summary>A removed post stays among the sources, and so blocks the brief, until she has heard of it and changed the text.</summary>
    public ImmutableArray<PostId> CitesFor(ThreadView view) =>
        refusedText is null || refusedText == Text ? draft.Cites : draft.WithoutRemoved(view).Cites;

    /// <summary>After a refusal has told her what changed, the next press acts on the motion as it is now.</summary>
    public void Refused(ThreadView view, int number)
    {
        if (draft.WithoutRemoved(view).Cites.Length < draft.Cites.Length)
            refusedText ??= Text;
        var latest = view.Proposals.FirstOrDefault(proposal => proposal.Number == number)?.Version;
        var sent = view.Submissions.FirstOrDefault(one => one.Proposal == number);
        if (sent is null || Version is not null)
            Version = sent?.Version == latest ? null : latest;
    }
}
