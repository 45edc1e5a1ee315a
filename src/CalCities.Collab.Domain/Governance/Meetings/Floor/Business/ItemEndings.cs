using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Every item ends in a stated way, and what isn't decided keeps waiting.</summary>
public static class ItemEndings
{
    public static readonly Refusal DecidedByVote = new("DecidedByVote",
        "A vote has ended this item, or it is a consent calendar, which needs one. Finish it without choosing how.");

    public static readonly Refusal NeedsAVote = new("ResolutionNeedsAVote",
        "A resolution ends only by a vote. Vote on it, or continue it.");

    public static readonly Refusal BadDirection = new("BadDirection",
        FormattableString.Invariant($"Enter what the body agreed on, in up to {MeetingLimits.MaxWordsLength:N0} characters."));

    /// <summary>A vote that stands has decided it, sent it on, or put it off.</summary>
    public static bool IsEndedByVote(Session session, int item) => Decisions.IsDecided(session, item) || session.Results.Any(done =>
        done.Stands && (done.PutsOff == item || (done.IsAdopted && done.Settles.Contains(item))));

    /// <summary>How a finished item ended; null if a vote ended it, or the meeting is from before endings were stated.</summary>
    public static ItemEnding? Of(Session session, int item)
    {
        var business = session.Business;
        if (!business.IsFinished(item) || IsEndedByVote(session, item))
            return null;
        if (business.Endings.TryGetValue(item, out var stated))
            return stated;
        if (!session.RecordsHowItemsEnd() || business.Earlier.GetValueOrDefault(item) is not { } called)
            return null;
        return IsForAction(session, called.Kind) ? ItemEnding.Continued : ItemEnding.Received;
    }

    /// <summary>Whether an item that was never finished goes to the next meeting. Without a quorum, reports do too.</summary>
    internal static bool WaitsIfNotReached(Session session, AgendaItem item) =>
        session.RecordsHowItemsEnd() && !session.Business.IsFinished(item.Item)
        && (IsForAction(session, item.Text.Kind)
            || (item.Text.Kind == ItemKind.Informational && session is { HasQuorum: false, Results.IsEmpty: true }));

    /// <summary>The docket's items that ended without a vote, and so don't come back.</summary>
    internal static ImmutableArray<string> WithoutVote(MeetingPlan plan, Session session) =>
    [
        .. from item in plan.Items
           where item.Source is not null && Of(session, item.Item) is not (null or ItemEnding.Continued)
           select item.Source!,
    ];

    /// <summary>The end of the item that is up, or why it can't end so.</summary>
    internal static (MeetingEvent.ItemFinished? Finished, Refusal? Refusal) Finish(
        MeetingPlan plan, Session session, ItemEnding? ending, string? direction)
    {
        var item = session.Item!.Value;
        if (ending is null)
            return (new(item), null);
        if (!Enum.IsDefined(ending.Value) || session.Business.IsOnCalendar || IsEndedByVote(session, item))
            return (null, DecidedByVote);
        if (ending != ItemEnding.Continued && plan.Subject(item)?.Text.Resolution is not null)
            return (null, NeedsAVote);
        var agreed = ending == ItemEnding.Consensus ? Cleaned.Line(direction, MeetingLimits.MaxWordsLength) : null;
        if (ending == ItemEnding.Consensus && agreed is null)
            return (null, BadDirection);
        return (new(item) { Ending = ending, Direction = agreed }, null);
    }

    private static bool IsForAction(Session session, ItemKind kind) =>
        kind is ItemKind.Action or ItemKind.Consent && Parliamentarian.VotesOn(session, MotionKind.Main);
}
