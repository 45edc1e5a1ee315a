namespace CalCities.Collab.Inbox;

/// <summary>
/// How far one member has read their inbox, and which mails they want; its key is the member's id. Of all this only the latest matters, so it is
/// Orleans grain storage and no log. What is kept is stored before the answer.
/// </summary>
[Alias("inbox.IInboxGrain")]
public interface IInboxGrain : IGrainWithStringKey
{
    [Alias("Marks")]
    Task<InboxMarks> Marks();

    /// <summary>The member has read this (<see cref="InboxRow.ReadKey"/>) up to this position, or further than it already.</summary>
    [Alias("MarkRead")]
    Task MarkRead(string thing, long position);

    /// <summary>The member has read everything up to this position.</summary>
    [Alias("MarkAllRead")]
    Task MarkAllRead(long position);

    /// <summary>The member has read all of this too.</summary>
    [Alias("Mark")]
    Task<MarkChange> Mark(InboxMarks read);

    [Alias("Undo")]
    Task Undo(MarkChange change);

    [Alias("Choices")]
    Task<MailChoices> Choices();

    /// <summary>Keeps the choices; false: no such hours.</summary>
    [Alias("Choose")]
    Task<bool> Choose(MailChoices choices);

    /// <summary>Turns the weekly email off, and nothing else.</summary>
    [Alias("StopWeekly")]
    Task StopWeekly();

    /// <summary>Changes one of <see cref="MailChoices.NamedCaucuses"/>, and nothing else. Without an address it isn't named.</summary>
    [Alias("NameCaucus")]
    Task NameCaucus(string caucus, string? addressHash);

    /// <summary>Turns one kind of mail off (null: the digest), and nothing else.</summary>
    [Alias("Stop")]
    Task Stop(InboxKind? kind);
}

/// <inheritdoc />
[GrainType("inbox")]
internal sealed class InboxGrain(
    [PersistentState("inbox-marks", GrainLog.StorageName)] IPersistentState<KeptMarks> marks,
    [PersistentState("inbox-choices", GrainLog.StorageName)] IPersistentState<KeptChoices> choices) : Grain, IInboxGrain
{
    /// <summary>Ten pages of the inbox. Beyond it the oldest mark goes, unless "Mark all read" has replaced it.</summary>
    public const int MaxThings = 10 * InboxQueries.PageSize;

    public Task<InboxMarks> Marks() => Task.FromResult(marks.State.Marks);

    public Task MarkRead(string thing, long position) => Mark(new(0, InboxMarks.None.Things.Add(thing, position)));

    public Task MarkAllRead(long position) => Mark(InboxMarks.None with { UpTo = position });

    public async Task<MarkChange> Mark(InboxMarks read)
    {
        var (before, after) = (marks.State.Marks, marks.State.Marks.Plus(read));
        var oldest = after.Things.OrderByDescending(mark => mark.Value).Skip(MaxThings).Select(mark => mark.Key);
        after = after with { Things = after.Things.RemoveRange(oldest) };
        if (after != before)
            await Save(after);
        return new(before, after);
    }

    public Task Undo(MarkChange change) => Save(marks.State.Marks.Undo(change));

    public Task<MailChoices> Choices() => Task.FromResult(choices.State.Choices);

    public async Task<bool> Choose(MailChoices choices)
    {
        if (!choices.IsAcceptable)
            return false;
        await Save(choices);
        return true;
    }

    public Task StopWeekly() => Save(choices.State.Choices with { WantsWeekly = false });

    public Task NameCaucus(string caucus, string? addressHash)
    {
        var named = choices.State.Choices.NamedCaucuses ?? ImmutableDictionary<string, string>.Empty;
        named = addressHash is null ? named.Remove(caucus) : named.SetItem(caucus, addressHash);
        return Save(choices.State.Choices with { NamedCaucuses = named });
    }

    public Task Stop(InboxKind? kind) => Save(kind is { } off ? choices.State.Choices.Without(off) : choices.State.Choices with { HasDigest = false });

    private Task Save(InboxMarks now)
    {
        marks.State = new(now);
        return marks.WriteStateAsync();
    }

    private Task Save(MailChoices now)
    {
        choices.State = new(now);
        return choices.WriteStateAsync();
    }
}

[GenerateSerializer, Immutable, Alias("inbox.kept-marks")]
internal sealed record KeptMarks(InboxMarks Marks)
{
    public KeptMarks() : this(InboxMarks.None) { }
}

[GenerateSerializer, Immutable, Alias("inbox.kept-choices")]
internal sealed record KeptChoices(MailChoices Choices)
{
    public KeptChoices() : this(MailChoices.Usual) { }
}
