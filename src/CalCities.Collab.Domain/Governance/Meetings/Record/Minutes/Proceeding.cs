using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// An event with what the action minutes need to know of its moment. It holds no ballot: results are read from the session, which
/// <see cref="MeetingVisibility"/> has cut to what the reader may see.
/// </summary>
internal sealed record Proceeding(long Version, DateTimeOffset At, MeetingEvent Event)
{
    /// <summary>The seat that the event names, as it was before.</summary>
    public MeetingSeat? Seat { get; private init; }

    /// <summary>The motion that was on top before.</summary>
    public StatedMotion? Pending { get; private init; }

    /// <summary>The election that was under way before.</summary>
    public FloorElection? Election { get; private init; }

    public ListedSpeaker? Speaker { get; private init; }

    public Stage? Stage { get; private init; }

    /// <summary>It was entered from paper after the meeting, so its time is not known.</summary>
    public bool IsLate { get; private init; }

    /// <summary>Who is present after it, recused or not, and how many must be. Null unless the meeting is in session.</summary>
    public (int Present, int Needed)? Quorum { get; private init; }

    /// <summary>Of a call to order.</summary>
    public (int Present, int Members, int Quorum, int Seats) Count { get; private init; }

    /// <summary>Of a call to order.</summary>
    public Roll? Roll { get; private init; }

    /// <summary>The items of the consent calendar, where that was called.</summary>
    public ImmutableArray<int> Calendar { get; private init; } = [];

    /// <summary>Seats in which nobody had checked in when a vote was closed. Its result counts them without names.</summary>
    public ImmutableArray<MemberId> Unfilled { get; private init; } = [];

    /// <summary>The items that a correction left without a decision. Where it voided a reconsideration, the first one stands.</summary>
    public ImmutableArray<int> Undecided { get; private init; } = [];

    /// <summary>The item ended because recusals had taken its quorum.</summary>
    public bool LackedQuorum { get; private init; }

    /// <summary>The chair or the clerk entered it for whoever sat in <see cref="Seat"/>.</summary>
    public bool IsEntered { get; private init; }

    /// <summary>The name of whoever sat in <see cref="Seat"/>.</summary>
    public string Who => Seat?.Called ?? "";

    public static Proceeding Of(Recorded<MeetingEvent> recorded, Session? before, MeetingView after)
    {
        var step = new Proceeding(recorded.Version, recorded.Time, recorded.Event);
        if (before is null || after.Session is not { } session)
            return step;
        step = step with
        {
            Seat = StepSeats.Of(recorded.Event) is { } seat ? before.Roll.Find(seat) : null,
            Pending = before.Top,
            Election = before.Business.Election,
            Stage = before.Business.Stage,
            IsLate = session.Roll.IsEnteredLater,
            Quorum = session.Phase == Phase.InSession ? (session.Roll.Occupancy.Present, session.QuorumNeeded) : null,
        };
        return recorded.Event switch
        {
            CalledToOrder => step with
            {
                Count = (session.Attending, session.Roll.Filled, session.QuorumNeeded, session.Roll.AllSeats),
                Roll = session.Roll,
                At = step.IsLate ? ActionMinutes.LastLateRecord(after)!.Began : step.At,
            },
            ItemCalled => step with { Calendar = [.. after.Plan!.CalendarUp(session).Select(item => item.Item)] },
            ItemFinished e => step with { LackedQuorum = session.Business.WithoutQuorum.Contains(e.Item) },
            Recused e => step with { IsEntered = before.Roll.EntryOf(e.Seat, recorded.Actor) != EnteredBy.Themselves },
            Excepted e => step with { IsEntered = before.Roll.EntryOf(e.Seat, recorded.Actor) != EnteredBy.Themselves },
            BusinessReopened e => step with { Undecided = e.Items.RemoveAll(item => DocketItemRules.IsDealtWith(session, item)) },
            Recognised e => step with { Speaker = before.Speakers.Find(e.Speaker) },
            VoteClosed => step with { Unfilled = [.. before.Roll.Seats.Values.Where(one => one.Name is null).Select(one => one.Holder)] },
            _ => step,
        };
    }
}
