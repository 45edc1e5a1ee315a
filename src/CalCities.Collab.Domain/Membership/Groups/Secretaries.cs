namespace CalCities.Collab.Groups;

/// <summary>A group that keeps its own record can have one secretary, who is named or elected, and keeps her seat and vote.</summary>
internal static class Secretaries
{
    public static Decision<GroupEvent> Name(Body.Founded group, MemberId? member, DecisionContext context)
    {
        if (!group.Id.KeepsOwnRecord())
            return GroupRefusals.HasLeagueClerk;
        if (member is { } named && !Votes(group, named))
            return GroupRefusals.SecretaryNeedsVote;
        if (member == group.Known.Secretary)
            return Decision<GroupEvent>.Accept();
        if (member is { } successor && context.GetFact<SuspendedFact>(successor.Stream) is not null)
            return GroupRefusals.AccountSuspended;
        return new GroupEvent.SecretaryNamed(member, group.Known.Secretary);
    }

    /// <summary>The office goes with its holder's seat to their other account.</summary>
    public static Decision<GroupEvent> Follow(Body state, GroupCommand command, Decision<GroupEvent> decided)
    {
        if (state is not Body.Founded group || decided.Events.IsEmpty || command is not GroupCommand.MoveSeat move)
            return decided;
        if (move.From != group.Known.Secretary || move.To == move.From)
            return decided;
        return Decision<GroupEvent>.Accept(decided.Events.Add(new GroupEvent.SecretaryNamed(move.To, move.From)));
    }

    /// <summary>"Secretary-Treasurer" counts too. The shortest title puts a secretary before her assistant.</summary>
    public static MemberId? Among(Body.Founded group, IEnumerable<ElectedOfficer> winners) => winners
        .Where(one => group.Id.KeepsOwnRecord() && one.IsSole && one.Title.Contains("secretary", StringComparison.OrdinalIgnoreCase))
        .MinBy(one => one.Title.Length)?.Member;

    private static bool Votes(Body.Founded group, MemberId member) =>
        member.Value is { } key && group.Seats.GetValueOrDefault(key) is { Counts: true };
}
