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

    private StanceStatements Statements { get; init; } = StanceStatements.None;

    /// <summary>How many members hold a stance now.</summary>
    public int Count(Stance stance) => Stances.Values.Count(held => held.Stance == stance);

    /// <summary>Support, If amended or Oppose, if the member holds one of them. A question is no stance.</summary>
    public Stance StanceOf(MemberId member) =>
        Stances.GetValueOrDefault(member.Value) is { Stance: not Stance.Question } held ? held.Stance : Stance.None;

    /// <summary>What a post is marked with if this person writes it now.</summary>
    public Stance StanceForPostBy(Viewer writer) =>
        Head is { } head && ThreadRights.MayTakeStance(writer.Profile, head.Group) ? StanceOf(writer.Member) : Stance.None;

    private ThreadView WithStance(MemberId member, MemberStance stated) => WithStatements(member, Statements.With(member, stated));

    private ThreadView WithoutStanceOf(PostView post) => WithStatements(post.Author, Statements.WithoutPost(post.Author, post.Id));

    private ThreadView WithoutStances(MemberId member) => WithStatements(member, Statements.Without(member));

    private ThreadView WithStanceAfter(ThreadEvent.Edited e)
    {
        var post = Find(e.Post)!;
        if (e.Stance is not { } stance || stance == post.Stance)
            return this;
        return WithStance(post.Author, new(stance, post.By, post.Id));
    }

    private ThreadView WithStatements(MemberId member, StanceStatements now)
    {
        if (ReferenceEquals(now, Statements))
            return this;
        var held = now.HeldBy(member);
        return this with
        {
            Polls = StanceStatements.TurnsToOppose(member, Statements, now) ? StrawPoll.WithoutConditionsOf(Polls, member) : Polls,
            Statements = now,
            Stances = held is null ? Stances.Remove(member.Value) : Stances.SetItem(member.Value, held),
        };
    }
}

/// <summary>A member's stance, and the post that says it, if one does.</summary>
public sealed record MemberStance(Stance Stance, Byline By, PostId? Post)
{
    /// <summary>The stance that they began with.</summary>
    public Stance First { get; init; }
}
