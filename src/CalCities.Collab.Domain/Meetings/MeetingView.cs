using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>
/// What pages show of a meeting: the state that deciding rests on, and the record line by line. Ballots: by vote and seat.
/// </summary>
public sealed record MeetingView(MeetingId Meeting, Meeting State, long Version, ImmutableList<RecordLine> Record, ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>> Ballots) : IView<MeetingView, MeetingEvent>
{
    private static readonly ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>> NoBallots = ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>>.Empty;
    private static readonly ImmutableSortedDictionary<string, Ballot> NoneYet = ImmutableSortedDictionary.Create<string, Ballot>(StringComparer.Ordinal);

    /// <summary>A view without its tally is made once for all who may see no more, not for each of a thousand viewers.</summary>
    private static readonly ConditionalWeakTable<MeetingView, MeetingView> Blind = [];

    public MeetingPlan? Plan => State is Meeting.Unscheduled ? null : MeetingDecider.PlanOf(State);

    /// <summary>Null before the roll is opened.</summary>
    public Session? Session => State switch
    {
        Meeting.Sitting m => m.Session,
        Meeting.Adjourned m => m.Session,
        _ => null,
    };

    /// <summary>In session or about to be.</summary>
    public bool IsSitting => State is Meeting.Sitting;

    public static MeetingView Blank(StreamId stream) => new(new MeetingId(stream.Key), new Meeting.Unscheduled(), 0, [], NoBallots);

    public static MeetingView Fold(MeetingView view, Recorded<MeetingEvent> recorded)
    {
        var before = view.Session;
        var state = MeetingDecider.Fold(view.State, recorded);
        var next = view with
        {
            State = state,
            Version = recorded.Version,
            Earlier = recorded.Event is MeetingEvent.RollClosed or MeetingEvent.CallToOrderUndone ? []
                : recorded.Event is MeetingEvent.CheckedIn sits && before is { Phase: not Phase.RollOpen }
                ? [.. view.Earlier.Where(sat => sat.Occupant != sits.Occupant), .. before.Find(sits.Seat) is { Occupant: { } left } handed && left != sits.Occupant ? [handed] : Array.Empty<MeetingSeat>()]
                : view.Earlier,
            LastPublic = MeetingSight.IsOfTheTally(recorded.Event) ? view.LastPublic : recorded.Version,
            Opened = recorded.Event is MeetingEvent.VoteOpened && !MeetingSight.HiddenIn(view.State).Any() ? recorded.Version : view.Opened,
            Ballots = recorded.Event switch
            {
                MeetingEvent.Voted e => view.Ballots.SetItem(e.Vote, view.Ballots.GetValueOrDefault(e.Vote, NoneYet).SetItem(e.Seat.Value,
                    new Ballot(e.Choice, Receipts.Of(recorded), state is Meeting.Sitting { Session.Vote: { } open } && open.Entered.Contains(e.Seat) && before?.EntryOf(e.Seat, recorded.Actor) is EnteredBy.Clerk or EnteredBy.Chair, view.BallotOf(e.Vote, e.Seat)?.Choice) { CastBy = before!.Find(e.Seat)!, IsOnPaper = before?.Vote?.TakenOnPaper is not null, Version = recorded.Version })),
                MeetingEvent.BallotTakenOut e => view.Without(e.Vote, e.Seat),
                MeetingEvent.Recused e => view.Marked(before!.Find(e.Seat)!.Occupant!.Value, e.Item, true),
                MeetingEvent.RecusalTakenBack e => view.Marked(e.Member, e.Item, false),
                MeetingEvent.VoteClosed e => view.Closed(e, before!),
                // Who had cast it has an interest in the item: for whoever sits there now the seat has yet to vote.
                MeetingEvent.CheckedIn e when state is Meeting.Sitting { Session.Vote: { } open } && !open.Ballots.ContainsKey(e.Seat.Value) => view.Without(open.Vote, e.Seat),
                _ => view.Ballots,
            },
        };
        return recorded.Event is MeetingEvent.LineCorrected corrected
            ? next with { Record = Corrected(view.Record, corrected, recorded.Time) }
            : next with { Record = next.Record.AddRange(Minutes.Of(next, before, recorded)) };
    }

    /// <summary>The ballots that someone cast on an item, the last vote last, where this viewer may see them.</summary>
    public IEnumerable<(int Vote, MemberId Seat)> BallotsOf(MemberId member, int item) =>
        Session is not { } session ? []
        : from vote in session.Results.Select(done => (done.Vote.Vote, done.Motion)).Concat(session is { Vote: { } open, Top: { } top } ? [(open.Vote, top)] : [])
          where vote.Motion.IsOn(item)
          from ballot in Ballots.GetValueOrDefault(vote.Vote, NoneYet)
          where ballot.Value.CastBy.Occupant == member
          select (vote.Vote, new MemberId(ballot.Key));

    private ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>> Without(int vote, MemberId seat) =>
        Ballots.TryGetValue(vote, out var cast) ? Ballots.SetItem(vote, cast.Remove(seat.Value)) : Ballots;

    private ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>> Marked(MemberId member, int item, bool isRecused) =>
        BallotsOf(member, item).Aggregate(Ballots, (ballots, cast) =>
            ballots.SetItem(cast.Vote, ballots[cast.Vote].SetItem(cast.Seat.Value, ballots[cast.Vote][cast.Seat.Value] with { IsRecusedSince = isRecused })));

    /// <summary>Who presides had broken a tie, and the result counts no ballot of theirs: there was none any more.</summary>
    private ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>> Closed(MeetingEvent.VoteClosed closed, Session before) =>
        before.Seats.Values.FirstOrDefault(seat => MeetingDecider.HasNoTie(before, before.Vote!, seat)) is { } presides && BallotOf(closed.Vote, presides.Seat.Holder) is { } ballot
        && closed.Why.Portions.Any(portion => portion.Vote is SeatVote.NotVoting or SeatVote.Absent && portion.Names.Contains(ballot.Name, StringComparer.Ordinal))
            ? Ballots.SetItem(closed.Vote, Ballots[closed.Vote].SetItem(presides.Seat.Holder.Value, ballot with { HadNoTie = true }))
            : Ballots;

    private static ImmutableList<RecordLine> Corrected(ImmutableList<RecordLine> record, MeetingEvent.LineCorrected corrected, DateTimeOffset at)
    {
        var place = record.FindIndex(line => line.Version == corrected.Line);
        return record.SetItem(place, record[place].With(corrected, at));
    }

    /// <summary>Who sat in the meeting before another took the seat.</summary>
    public ImmutableArray<MeetingSeat> Earlier { get; private init; } = [];

    /// <summary>Every seat of the roll, and whoever else attended in one.</summary>
    public IEnumerable<MeetingSeat> Attendance => Session is not { } session ? []
        : session.Seats.Values.Concat(Earlier).Concat(session.Vacated.Values.Where(gone =>
            gone.Occupant is { } sat && session.Seats.Values.All(seat => seat.Occupant != sat)));

    /// <summary>The version of the last event that told more than how an open vote stands.</summary>
    public long LastPublic { get; private init; }

    /// <summary>The version at which the last vote was opened, or the first of those that are hidden together.</summary>
    public long Opened { get; private init; }

    /// <summary>The votes of which this viewer may not see yet how they stand: the open one, and those voided before it on the same motion.</summary>
    public ImmutableArray<int> Hidden { get; private init; } = [];

    public bool IsCut => !Hidden.IsEmpty;

    private ImmutableArray<MemberId> AwaitedForKeeper { get; init; } = [];

    /// <summary>Seats that are present and not accounted for in the open vote: who is to be called still. Of a cut view, only for the chair and the clerk.</summary>
    public ImmutableArray<MemberId> Awaited =>
        IsCut ? AwaitedForKeeper
        : Session is { Vote: { } vote } session ? [.. MeetingDecider.Unaccounted(session, vote).Select(seat => seat.Seat.Holder)]
        : [];

    private bool IsTiedForChair { get; init; }

    /// <summary>The open vote is a tie with all others accounted for. Of a cut view, only for the one who presides, and where they vote to break it.</summary>
    public bool IsTied => IsCut ? IsTiedForChair : Session is { Vote: { } vote } session && MeetingDecider.IsTied(session, vote);

    /// <summary>A seat's ballot in a vote, open or closed, if it has one that this viewer may see.</summary>
    public Ballot? BallotOf(int vote, MemberId seat) => Ballots.GetValueOrDefault(vote)?.GetValueOrDefault(seat.Value);

    /// <summary>The ballot that someone cast in a vote, for whichever seat; null where another cast their seat's.</summary>
    public Ballot? CastBy(MemberId member, int vote) =>
        BallotOf(vote, member) is { } own && own.CastBy.Occupant == member ? own : Ballots.GetValueOrDefault(vote)?.Values.FirstOrDefault(ballot => ballot.CastBy.Occupant == member);

    /// <summary>The view of someone who may not see how a roll call stands: their own seat's ballot is left, and nobody's silence.</summary>
    internal MeetingView CutFor(MemberId? seat, bool keepsRoll)
    {
        var blind = Blind.GetValue(this, static view => view.WithoutTally());
        if (Session is { Vote: { } vote } session)
        {
            if (keepsRoll)
                blind = blind.With(vote.Vote, open => open with { Unanswered = vote.Unanswered }) with { AwaitedForKeeper = [.. MeetingDecider.Unaccounted(session, vote).Select(awaited => awaited.Seat.Holder)] };
            if (seat is { } at && MeetingDecider.OnlyBreaksTies(session, vote, session.Find(at)!) && MeetingDecider.IsTied(session, vote))
                blind = blind with { IsTiedForChair = true };
        }

        return seat is not { } own ? blind : MeetingSight.HiddenIn(State).Where(hidden => hidden.Ballots.ContainsKey(own.Value)).Aggregate(blind, (shown, hidden) =>
            shown.With(hidden.Vote, vote => vote with { Ballots = vote.Ballots.SetItem(own.Value, hidden.Ballots[own.Value]) }) with
            {
                Ballots = shown.Ballots.SetItem(hidden.Vote, NoneYet.SetItem(own.Value, BallotOf(hidden.Vote, own)!)),
            });
    }

    /// <summary>What nobody's ballot shows through; the same for all who may not see the tally.</summary>
    private MeetingView WithoutTally() => MeetingSight.HiddenIn(State).Aggregate(this, (view, hidden) =>
        view.With(hidden.Vote, vote => vote with { Ballots = vote.Ballots.Clear(), Former = vote.Former.Clear(), Entered = [], Successors = vote.Successors.Clear(), Own = vote.Own.Clear(), Silent = vote.Silent.Clear(), Unanswered = [], Hands = null }) with
        {
            Hidden = view.Hidden.Add(hidden.Vote),
            Ballots = view.Ballots.Remove(hidden.Vote),
            Record = view.Record.RemoveAll(line => line.Vote == hidden.Vote && line.IsTally),
        });

    /// <summary>With one vote changed, open or done.</summary>
    private MeetingView With(int number, Func<BallotBox, BallotBox> change)
    {
        var sitting = (Meeting.Sitting)State;
        var session = sitting.Session;
        return this with
        {
            State = sitting with
            {
                Session = session.Vote?.Vote == number ? session with { Vote = change(session.Vote) }
                    : session with { Results = [.. session.Results.Select(done => done.Vote.Vote == number ? done with { Vote = change(done.Vote) } : done)] },
            },
        };
    }
}

/// <summary>A ballot: its receipt is found again under the published roll. IsEntered: by the clerk, in the member's name. Before: the choice whose place it took, if it changed one.</summary>
public sealed record Ballot(Choice Choice, string Receipt, bool IsEntered, Choice? Before)
{
    /// <summary>Of the event that recorded it.</summary>
    public long Version { get; init; }

    /// <summary>The seat as it was then: others may sit there later.</summary>
    public required MeetingSeat CastBy { get; init; }

    public string Name => CastBy.Called!;

    /// <summary>It was cast on paper and entered from the sheet.</summary>
    public bool IsOnPaper { get; init; }

    /// <summary>Who cast it named an interest in the item afterwards.</summary>
    public bool IsRecusedSince { get; init; }

    /// <summary>It was cast to break a tie, and there was none when the vote was closed: it did not count.</summary>
    public bool HadNoTie { get; init; }
}

/// <summary>A line of the record in words, at the time of its event, as it was first written. Vote: the vote that it belongs to; IsTally: it tells how an open one stands.</summary>
public sealed record RecordLine(long Version, DateTimeOffset At, int? Item, int? Vote, bool IsTally, string Text)
{
    public bool IsCorrectable { get; init; }

    /// <summary>How the clerk set it right, the last time last.</summary>
    public ImmutableList<Correction> Corrections { get; init; } = [];

    /// <summary>As it reads now.</summary>
    public string Reads => Corrections is [.., var last] ? last.Words : Text;

    internal RecordLine With(MeetingEvent.LineCorrected corrected, DateTimeOffset at) =>
        this with { Corrections = Corrections.Add(new Correction(corrected.Words, corrected.Reason, corrected.By, at)) };
}

/// <summary>Other words for a line of the minutes: who set them, when, and why.</summary>
public sealed record Correction(string Words, string Reason, Byline By, DateTimeOffset At);
