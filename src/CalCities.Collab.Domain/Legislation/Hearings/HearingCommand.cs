using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <summary>Everything that can be asked of a hearing.</summary>
public closed record HearingCommand : ICommand
{
    public virtual ImmutableArray<StreamId> Needs => [];

    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to) => this switch
    {
        CheckLetters when new HearingId(to.Key) is { IsWellFormed: true } hearing => [new CommitteeId(hearing.Committee).Stream],
        Report { Moment.Ayes: not null } or MarkVote or ReportRoll => [LegislatureId.California.Stream],
        _ => Needs,
    };

    /// <summary>What an extract of the Legislature says: the committee's name (empty: not told), its sittings (null: not told), and the bills that are new or gone.</summary>
    [Kind("hearings.observe")]
    public sealed record Observe(string Committee, ImmutableArray<Sitting>? Sittings, ImmutableArray<BillListing> Bills) : HearingCommand
    {
        /// <summary>It is a day's news, which holds what is new and may leave out what stays.</summary>
        public bool IsNews { get; init; }
    }

    /// <summary>What the bill's own history says of it; by the hub's rule alone.</summary>
    [Kind("hearings.tell")]
    public sealed record ListFromHistory(BillListing Bill) : HearingCommand;

    /// <summary>All that the Legislature has published of a bill here; by the hub's rule alone.</summary>
    [Kind("hearings.take-record")]
    public sealed record TakeRecord(BillId Bill, OfficialRecord Record) : HearingCommand;

    /// <summary>Sets or sends the reminder that letters are due; by the hub's rule alone.</summary>
    [Kind("hearings.check-letters")]
    public sealed record CheckLetters : HearingCommand;

    /// <summary>Staff say when and where it is; what is left blank stays as the Legislature has it.</summary>
    [Kind("hearings.arrange")]
    public sealed record Arrange(Arrangement Words) : HearingCommand
    {
        /// <summary><see cref="Arrangement.InWords"/> as the sender saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Staff put a bill on the list, or say what became of one there.</summary>
    [Kind("hearings.list")]
    public sealed record List(BillListing Bill) : HearingCommand
    {
        public override ImmutableArray<StreamId> Needs => [Bill.Bill.Stream];

        /// <summary><see cref="HearingView.DescribeStaffStatus"/> as the sender saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>What happens in the room.</summary>
    [Kind("hearings.report")]
    public sealed record Report(BillId Bill, Moment Moment) : HearingCommand;

    /// <summary>One member's answer as the roll is called. NotVoting takes an answer out.</summary>
    /// <param name="Round">The bill's <see cref="BillHeard.Round"/> as the reporter saw it.</param>
    /// <param name="Member">A <see cref="HearingMember.Key"/>.</param>
    [Kind("hearings.mark-vote")]
    public sealed record MarkVote(BillId Bill, int Round, string Member, Ballot Ballot) : HearingCommand;

    /// <summary>Reports the marked roll as on call, passed or failed. The moment has the count that the reporter saw.</summary>
    [Kind("hearings.report-roll")]
    public sealed record ReportRoll(BillId Bill, int Round, Moment Moment) : HearingCommand;

    /// <summary>One of the staff says that they will report from it.</summary>
    [Kind("hearings.volunteer")]
    public sealed record Volunteer : HearingCommand;

    /// <summary>Staff say which of them will report from it.</summary>
    [Kind("hearings.name-reporter")]
    public sealed record NameReporter(MemberId Member) : HearingCommand
    {
        public override ImmutableArray<StreamId> Needs => [Member.Stream];
    }

    /// <summary>Staff give the link to its video stream. An empty one removes it.</summary>
    [Kind("hearings.set-video")]
    public sealed record SetVideo(string Address) : HearingCommand
    {
        /// <summary>The link as the sender saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("hearings.remove-reporter")]
    public sealed record RemoveReporter(MemberId Member) : HearingCommand;

    /// <summary>Staff report, correct or take back results of the suspense file, all at once.</summary>
    [Kind("hearings.report-results")]
    public sealed record ReportResults(ImmutableArray<SuspenseMark> Marks) : HearingCommand;

    /// <summary>Staff say that what a member reported is so.</summary>
    [Kind("hearings.confirm")]
    public sealed record Confirm(int Entry) : HearingCommand;

    /// <summary>It was not so: it stays, struck through.</summary>
    [Kind("hearings.strike")]
    public sealed record Strike(int Entry) : HearingCommand;
}

/// <summary>A bill of a hearing as one source has it. Item: its place in the file, where known; MovedTo: where it says so.</summary>
public sealed record BillListing(BillId Bill, int? Item, HearingStatus Says, DateOnly? MovedTo)
{
    /// <summary>"AB 831: postponed, item 4".</summary>
    public string InWords()
    {
        var status = Says switch
        {
            HearingStatus.Set => "to be heard",
            HearingStatus.Postponed => "postponed",
            HearingStatus.Cancelled => "canceled",
            HearingStatus.Moved when MovedTo is { } day => $"moved to {California.Date(day)}",
            _ => "no longer scheduled",
        };
        var item = Item is null ? "" : FormattableString.Invariant($", item {Item}");
        return $"{Bill.Number}: {status}{item}";
    }
}
