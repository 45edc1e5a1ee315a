namespace CalCities.Collab.Threads;

// Where each member stands, from their posts and from the stances that they set without one.
public sealed partial record ThreadView
{
    /// <summary>
    /// Each member's latest stance, by member id. A post without one changes nothing and a withdrawn one no longer counts.
    /// A question counts only for a member who has stated no stance.
    /// </summary>
    public ImmutableSortedDictionary<string, MemberStance> Stances { get; private init; } =
        ImmutableSortedDictionary.Create<string, MemberStance>(StringComparer.Ordinal);

    /// <summary>The stances that each member has stated and not taken back, oldest first.</summary>
    private ImmutableDictionary<MemberId, ImmutableList<MemberStance>> Statements { get; init; } = [];

    /// <summary>How many members hold a stance now.</summary>
    public int Count(Stance stance) => Stances.Values.Count(held => held.Stance == stance);

    /// <summary>Support, If amended or Oppose, if the member holds one of them. A question is no stance.</summary>
    public Stance StanceOf(MemberId member) =>
        Stances.GetValueOrDefault(member.Value) is { Stance: not Stance.Question } held ? held.Stance : Stance.None;

    /// <summary>What a post is marked with if this person writes it now.</summary>
    public Stance StanceForPostBy(Viewer writer) =>
        Head is { } head && ThreadRights.MayTakeStance(writer.Profile, head.Group) ? StanceOf(writer.Member) : Stance.None;

    private ThreadView WithStance(MemberId member, MemberStance stated) =>
        stated.Stance == Stance.None ? this : WithStatements(member, Statements.GetValueOrDefault(member, []).Add(stated));

    private ThreadView WithoutStanceOf(PostView post) => post.Stance == Stance.None
        ? this
        : WithStatements(post.Author, Statements.GetValueOrDefault(post.Author, []).RemoveAll(stated => stated.Post == post.Id));

    /// <summary>A corrected stance is its author's latest, and no change of sides.</summary>
    private ThreadView WithStanceAfter(ThreadEvent.Edited e)
    {
        var post = Find(e.Post)!;
        if (e.Stance is not { } stance || stance == post.Stance)
            return this;
        return WithoutStanceOf(post).WithStance(post.Author, new(stance, post.By, post.Id));
    }

    private ThreadView WithStatements(MemberId member, ImmutableList<MemberStance> stated)
    {
        var latest = stated.FindLast(IsSide) ?? stated.LastOrDefault();
        var held = latest is null ? null : latest with { First = (stated.Find(IsSide) ?? latest).Stance };
        var becomesOpponent = held?.Stance == Stance.Against && StanceOf(member) != Stance.Against;
        return this with
        {
            // What she needed before says nothing of what would win her over as an opponent.
            Polls = becomesOpponent ? StrawPoll.WithoutConditionsOf(Polls, member) : Polls,
            Statements = Statements.SetItem(member, stated),
            Stances = held is null ? Stances.Remove(member.Value) : Stances.SetItem(member.Value, held),
        };

        static bool IsSide(MemberStance one) => one.Stance != Stance.Question;
    }
}

/// <summary>A member's stance, and the post that says it, if one does.</summary>
public sealed record MemberStance(Stance Stance, Byline By, PostId? Post)
{
    /// <summary>The stance that they began with.</summary>
    public Stance First { get; init; }
}
