using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Following;

/// <summary>What a member follows and has muted, by how it is written.</summary>
public sealed record Followed(ImmutableSortedSet<string> Subjects, ImmutableSortedSet<string> Muted)
{
    public Subscriptions Subscriptions { get; init; } = Subscriptions.None;
}

/// <summary>The rules of following: one's own choice, of what one may read.</summary>
public sealed class FollowingDecider : IDecider<Followed, FollowingCommand, FollowingEvent>
{
    /// <summary>Everything that a session's busiest lobbyist would follow. Bills of ended sessions don't count.</summary>
    public const int MaxSubjects = 1_000;

    private static readonly ImmutableSortedSet<string> Nothing = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    public static Followed Initial { get; } = new(Nothing, Nothing);

    public static Fact? GetFact(Followed state) => state.Subscriptions.ByGroup.IsEmpty ? null : state.Subscriptions;

    public static Decision<FollowingEvent> Decide(Followed state, FollowingCommand command, DecisionContext context) =>
        command switch
        {
            FollowingCommand.FollowBills c when FollowingRights.ByRule.Allows(Relations.Of(context.Actor)) =>
                FollowBills(state, c, context),
            FollowingCommand.TakeOver c => FollowingRights.TakeOver.Validate(Relations.Of(context.Actor)) ?? TakeOver(state, c),
            _ when FollowingRights.Choose.Validate(FollowingRights.To(context.Actor, new(context.To.Key))) is { } refusal => refusal,

            FollowingCommand.Follow c when state.Subjects.Contains(c.Subject.Value) => Decision<FollowingEvent>.Accept(),
            FollowingCommand.Follow c when !IsThere(c.Subject, context) => FollowingRefusals.NothingToFollow,
            FollowingCommand.Follow c when AreTooMany(state, [c.Subject], context) => FollowingRefusals.TooMany,
            FollowingCommand.Follow c => new FollowingEvent.Followed(c.Subject),
            FollowingCommand.Unfollow c => Unfollow(state, c.Subject, context),
            FollowingCommand.FollowBills c => FollowBills(state, c, context),
            FollowingCommand.UnfollowBills c => Decision<FollowingEvent>.Accept(
                [.. from bill in SubjectsOf(c.Bills) where state.Subjects.Contains(bill.Value) select new FollowingEvent.Unfollowed(bill)]),

            FollowingCommand.Mute c when state.Muted.Contains(c.Group.Value) => Decision<FollowingEvent>.Accept(),
            FollowingCommand.Mute c => context.Actor is Actor.Person person && person.Profile.RoleIn(c.Group) is not null ? new FollowingEvent.Muted(c.Group) : FollowingRefusals.NoSeatToMute,
            FollowingCommand.Unmute c => state.Muted.Contains(c.Group.Value) ? new FollowingEvent.Unmuted(c.Group) : Decision<FollowingEvent>.Accept(),
            FollowingCommand.Subscribe c => Subscribe(state, c, context),
        };

    public static Followed Fold(Followed state, Recorded<FollowingEvent> recorded) =>
        recorded.Event switch
        {
            FollowingEvent.Followed e => state with { Subjects = state.Subjects.Add(e.Subject.Value) },
            FollowingEvent.Unfollowed e => state with { Subjects = state.Subjects.Remove(e.Subject.Value) },
            FollowingEvent.Muted e => state with { Muted = state.Muted.Add(e.Group.Value) },
            FollowingEvent.Unmuted e => state with { Muted = state.Muted.Remove(e.Group.Value) },
            FollowingEvent.Subscribed e => state with { Subscriptions = new(state.Subscriptions.ByGroup.SetItem(e.Group.Value, e.Mail)) },
        };

    /// <summary>The limit on subjects doesn't apply, so that nothing is dropped.</summary>
    private static Decision<FollowingEvent> TakeOver(Followed state, FollowingCommand.TakeOver c)
    {
        var groups = c.Groups.DistinctBy(one => one.Group)
            .Where(one => !state.Muted.Contains(one.Group.Value) && !state.Subscriptions.ByGroup.ContainsKey(one.Group.Value)).ToList();
        return Decision<FollowingEvent>.Accept(
        [
            .. from subject in c.Subjects.Distinct()
               where !state.Subjects.Contains(subject.Value)
               select new FollowingEvent.Followed(subject),
            .. from one in groups where one.IsMuted select new FollowingEvent.Muted(one.Group),
            .. from one in groups where one.Mail is not null select new FollowingEvent.Subscribed(one.Group, one.Mail!.Value),
        ]);
    }

    private static Decision<FollowingEvent> Subscribe(Followed state, FollowingCommand.Subscribe c, DecisionContext context)
    {
        if (context.Actor is not Actor.Person person || person.Profile.RoleIn(c.Group) is null)
            return FollowingRefusals.NoSeatToSubscribe;
        if (!Enum.IsDefined(c.Mail))
            return KernelRefusals.UnknownCommand;
        ImmutableArray<FollowingEvent> events = [];
        if (c.Mail != GroupMail.Nothing && state.Muted.Contains(c.Group.Value))
            events = events.Add(new FollowingEvent.Unmuted(c.Group));
        if (state.Subscriptions.For(c.Group) != c.Mail)
            events = events.Add(new FollowingEvent.Subscribed(c.Group, c.Mail));
        return Decision<FollowingEvent>.Accept(events);
    }

    /// <summary>Whoever opened a thread or wrote in it hears of its posts unasked, and must be able to stop that too.</summary>
    private static Decision<FollowingEvent> Unfollow(Followed state, SubjectId subject, DecisionContext context)
    {
        if (state.Subjects.Contains(subject.Value) || (subject.FactStream is { Type: SubjectId.Thread } && IsThere(subject, context)))
            return new FollowingEvent.Unfollowed(subject);
        return Decision<FollowingEvent>.Accept();
    }

    private static Decision<FollowingEvent> FollowBills(Followed state, FollowingCommand.FollowBills c, DecisionContext context)
    {
        var bills = SubjectsOf(c.Bills).Where(bill => !state.Subjects.Contains(bill.Value)).ToList();
        if (!bills.TrueForAll(bill => IsThere(bill, context)))
            return FollowingRefusals.NothingToFollow;
        if (AreTooMany(state, bills, context))
            return FollowingRefusals.TooMany;
        return Decision<FollowingEvent>.Accept([.. bills.Select(bill => new FollowingEvent.Followed(bill))]);
    }

    private static bool AreTooMany(Followed state, List<SubjectId> added, DecisionContext context)
    {
        var today = California.Day(context.Time);
        return added.Exists(Counts) && state.Subjects.Select(subject => new SubjectId(subject)).Concat(added).Count(Counts) > MaxSubjects;

        bool Counts(SubjectId subject) =>
            subject.Type != SubjectId.Bill || new BillId(subject.Key).Number is not { } number || today <= number.LastDayOfSession();
    }

    private static IEnumerable<SubjectId> SubjectsOf(ImmutableArray<BillId> bills) =>
        bills.Distinct().Select(bill => SubjectId.Of(bill.Stream));

    private static bool IsThere(SubjectId subject, DecisionContext context) =>
        subject.FactStream is not { } stream ? subject.IsCommittee
        : subject.Type switch
        {
            SubjectId.Area => context.GetFact<GroupFact>(stream) is { HasEnded: false, Kind: GroupKind.PolicyCommittee },
            SubjectId.Bill => context.GetFact<BillFact>(stream) is not null,
            SubjectId.Group => context.GetFact<GroupFact>(stream) is { HasEnded: false },
            _ => context.GetFact<ThreadFact>(stream) is { } thread && context.Actor is Actor.Person person
                && thread.MayBeReadBy(person.Profile),
        };
}
