using CalCities.Collab.Groups;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// Which events of a meeting were entered under a hidden tally, in a vote that has not closed. A vote that is voided never closes, so its
/// events stay here for good. It follows the log itself, so a correction that strikes such a vote reveals nothing.
/// </summary>
public sealed record UnannouncedBallots
{
    public static UnannouncedBallots None { get; } = new();

    public bool IsEmpty => Versions.IsEmpty;

    private bool IsTallyHidden { get; init; }

    /// <summary>The version at which each vote was opened. A number is used again after a correction has struck its vote.</summary>
    private ImmutableDictionary<int, long> Openings { get; init; } = [];

    private ImmutableHashSet<long> Versions { get; init; } = [];

    public bool Contains(long version) => Versions.Contains(version);

    public UnannouncedBallots After(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        RollOpened e => this with { IsTallyHidden = e.Rules.Tally != TallyPolicy.Live },
        _ when !IsTallyHidden => this,
        VoteOpened e => this with { Openings = Openings.SetItem(e.Vote, recorded.Version) },
        VoteClosed e when Openings.TryGetValue(e.Vote, out var opened) =>
            this with { Versions = Versions.Except(Versions.Where(version => version > opened)) },
        var happened when MeetingVisibility.IsOfTheTally(happened) => this with { Versions = Versions.Add(recorded.Version) },
        _ => this,   // It neither casts nor announces a ballot.
    };

    /// <summary>A correction repeats the steps that it changes, ballots included. Null if this event repeats none of these.</summary>
    public MeetingEvent? Redacted(object happened) => happened is RecordCorrected e && e.Changes.Any(change => Contains(change.Line))
        ? e with { Changes = e.Changes.RemoveAll(change => Contains(change.Line)) }
        : null;
}
