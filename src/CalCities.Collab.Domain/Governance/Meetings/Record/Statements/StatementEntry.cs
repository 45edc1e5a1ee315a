using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Something that another person recorded for a member, or that an alternate did in the member's seat.</summary>
/// <param name="Key">Names it among this member's entries.</param>
/// <param name="Words">A sentence that reads alike to the member and in the minutes: "Voted Yes on …".</param>
/// <param name="Source">Who entered it, as a sentence; empty for an alternate's act.</param>
public sealed record StatementEntry(MemberId Member, string Key, string Words, string Source)
{
    /// <summary>For a ballot, or the lack of one.</summary>
    public int? Vote { get; init; }

    /// <summary>What the member can say is true instead.</summary>
    public IEnumerable<MemberSays> Answers => Enum.GetValues<MemberSays>().Where(says => FactOf(says) is not null);

    public string Text => $"{Words} {Source}".TrimEnd();

    internal MemberId Seat { get; init; }

    internal long Line { get; init; }

    /// <summary>Null for an alternate's act.</summary>
    internal MeetingEvent? Step { get; init; }

    /// <summary>The items that it bears on; empty for attendance, which bears on all.</summary>
    internal ImmutableArray<int> Items { get; init; } = [];

    /// <summary>It came with a record from paper.</summary>
    internal bool IsLate { get; init; }

    /// <summary>Null where that is no answer to this entry. Only an officer knows who made a motion that this member didn't.</summary>
    internal RecordCorrection? FactOf(MemberSays says) => (says, Step) switch
    {
        (MemberSays.SomethingElse, _) => new RecordCorrection.NotRight(),
        (MemberSays.WasAbsent, CheckedIn or Voted or MarkedSilent) => new RecordCorrection.Absent(Seat),
        (MemberSays.VotedYes, Voted or MarkedSilent) => Ballot(Choice.Yes),
        (MemberSays.VotedNo, Voted or MarkedSilent) => Ballot(Choice.No),
        (MemberSays.Abstained, Voted or MarkedSilent) => Ballot(Choice.Abstain),
        (MemberSays.VotedYes, Excepted { Choice: not Choice.Yes }) or (MemberSays.VotedNo, Excepted { Choice: not Choice.No })
            or (MemberSays.Abstained, Excepted { Choice: not Choice.Abstain }) => new RecordCorrection.NotRight(),
        (MemberSays.DidNotVote, Voted) => Ballot(null),
        (MemberSays.NeverHappened, null or CheckedIn or Voted or MarkedSilent) => null,
        (MemberSays.NeverHappened, Recused e) => new RecordCorrection.Recusal(Seat, e.Item, Interest: null),
        (MemberSays.NeverHappened, SteppedOut or Left { WasMistaken: false } or Excepted or NominationSeconded or NominationAnswered) =>
            new RecordCorrection.NeverHappened(Line),
        (MemberSays.NeverHappened, _) => new RecordCorrection.NotRight(),
        _ => null,
    };

    private RecordCorrection.Ballot? Ballot(Choice? choice) => choice == (Step as Voted)?.Choice ? null : new(Vote!.Value, Seat, choice);
}
