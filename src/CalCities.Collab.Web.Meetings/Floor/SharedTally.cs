using CalCities.Collab.Design.Seats;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// How the open vote of a view stands, counted by the <see cref="Teller"/> once for all pages that have this view. Of a view that its
/// visibility rule has cut it knows no more than that view does.
/// </summary>
public sealed class SharedTally
{
    private static readonly Memo<MeetingView, SharedTally> Known = new();

    private readonly Lazy<ImmutableSortedDictionary<string, Choice>> ballots;
    private readonly Lazy<ImmutableArray<MeetingSeat>> voters;
    private readonly Lazy<VoteResult> why;
    private readonly Lazy<SeatCount> seats;
    private readonly Lazy<int> answered, awaited, entered, needed;

    private SharedTally(MeetingView view, Session session, BallotBox vote)
    {
        ballots = new(() => Teller.Counting(session, vote));
        voters = new(() => [.. Teller.Voters(session, vote)]);
        why = new(() => Teller.ResultOf(session, vote));
        answered = new(() => Voters.Count(seat => vote.HasAnswered(seat.Holder)));
        awaited = new(() => view.Awaited.Length);
        entered = new(() => Ballots.Keys.Count(seat => view.BallotOf(vote.Vote, new(seat))?.IsEntered == true));
        needed = new(() => Why.NeededWith(Awaited));
        seats = new(() => Score.ToSeats());
    }

    /// <inheritdoc cref="Teller.Counting" />
    public ImmutableSortedDictionary<string, Choice> Ballots => ballots.Value;

    /// <inheritdoc cref="Teller.Voters" />
    public ImmutableArray<MeetingSeat> Voters => voters.Value;

    /// <inheritdoc cref="Teller.ResultOf" />
    public VoteResult Why => why.Value;

    /// <summary>Voters who have a ballot, or a word why not.</summary>
    public int Answered => answered.Value;

    /// <summary>Seats that are still to vote.</summary>
    public int Awaited => awaited.Value;

    /// <summary>Ballots that count and that the clerk entered.</summary>
    public int Entered => entered.Value;

    /// <summary>How many Yes it takes if all vote.</summary>
    public int Needed => needed.Value;

    public Score Score => Score.Of(Why) with { Awaited = Awaited, Needed = Needed };

    public SeatCount Seats => seats.Value;

    /// <summary>Only of a view with an open vote.</summary>
    public static SharedTally Of(MeetingView view) => Known.Get(view, static view => new(view, view.Session!, view.Session!.Vote!));
}
