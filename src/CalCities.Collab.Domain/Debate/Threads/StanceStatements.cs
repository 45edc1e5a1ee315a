namespace CalCities.Collab.Threads;

/// <summary>The stances that each member has stated and not taken back, oldest first. The decider and the view both keep them.</summary>
public sealed record StanceStatements(ImmutableSortedDictionary<string, ImmutableList<MemberStance>> ByMember)
{
    public static StanceStatements None { get; } =
        new(ImmutableSortedDictionary.Create<string, ImmutableList<MemberStance>>(StringComparer.Ordinal));

    /// <summary>The member's latest stance. A question counts only if they have stated no stance.</summary>
    public MemberStance? HeldBy(MemberId member)
    {
        var stated = StatedBy(member);
        var latest = stated.FindLast(IsSide) ?? stated.LastOrDefault();
        return latest is null ? null : latest with { First = (stated.Find(IsSide) ?? latest).Stance };
    }

    /// <summary>A corrected stance replaces that of its post and is its author's latest, so it is no change of sides.</summary>
    internal StanceStatements With(MemberId member, MemberStance stated)
    {
        var others = stated.Post is { } post ? WithoutPost(member, post) : this;
        if (stated.Stance == Stance.None)
            return others;
        return new(ByMember.SetItem(member.Value, others.StatedBy(member).Add(stated)));
    }

    internal StanceStatements WithoutPost(MemberId member, PostId post)
    {
        var stated = StatedBy(member);
        var left = stated.RemoveAll(one => one.Post == post);
        return left.Count == stated.Count ? this : new(ByMember.SetItem(member.Value, left));
    }

    internal StanceStatements Without(MemberId member) => new(ByMember.Remove(member.Value));

    /// <summary>What a member needed before says nothing of what would win her over as an opponent, so her conditions lapse.</summary>
    internal static bool TurnsToOppose(MemberId member, StanceStatements before, StanceStatements after) =>
        after.HeldBy(member)?.Stance == Stance.Against && before.HeldBy(member)?.Stance != Stance.Against;

    private static bool IsSide(MemberStance one) => one.Stance != Stance.Question;

    private ImmutableList<MemberStance> StatedBy(MemberId member) => ByMember.GetValueOrDefault(member.Value, []);
}
