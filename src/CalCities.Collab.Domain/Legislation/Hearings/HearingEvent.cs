using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>Everything that can have happened to a hearing. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record HearingEvent
{
    /// <summary>The Legislature's agenda of the day; a committee may sit twice.</summary>
    [Kind("hearings.announced.v1")]
    public sealed record Announced(string Committee, ImmutableArray<Sitting> Sittings) : HearingEvent;

    [Kind("hearings.arranged.v1")]
    public sealed record Arranged(Arrangement Words, Byline By) : HearingEvent;

    /// <summary>Its hour or room was told before and is another now. Bills: those that are to be heard then.</summary>
    [Kind("hearings.rearranged.v1")]
    public sealed record Rearranged(ImmutableArray<Sitting> When, ImmutableArray<BillId> Bills) : HearingEvent;

    /// <summary>Bills of which a source says something else than before. By: staff, where they are the source.</summary>
    [Kind("hearings.listed.v1")]
    public sealed record Listed(ListSource Source, ImmutableArray<ListedBill> Bills, Byline? By) : HearingEvent;

    [Kind("hearings.reported.v1")]
    public sealed record Reported(int Entry, BillId Bill, Moment Moment, bool IsConfirmed, Byline By) : HearingEvent, ISigned
    {
        /// <summary>The committee's size, where the report has a count and the hub knew the members.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Seats { get; init; }

        /// <summary>Every member's vote, where the roll was entered by name.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<MemberVote>? Votes { get; init; }
    }

    [Kind("hearings.vote-marked.v1")]
    public sealed record VoteMarked(BillId Bill, RollMark Mark, Byline By) : HearingEvent, ISigned;

    /// <summary>It replaces all that the Legislature had published of the bill here.</summary>
    [Kind("hearings.record-taken.v1")]
    public sealed record RecordTaken(BillId Bill, string Number, OfficialRecord Record) : HearingEvent;

    /// <summary>The address is empty where the link was removed.</summary>
    [Kind("hearings.video-set.v1")]
    public sealed record VideoSet(string Address, Byline By) : HearingEvent;

    /// <summary>By is the reporter, also where a colleague named them.</summary>
    [Kind("hearings.reporter-added.v1")]
    public sealed record ReporterAdded(MemberId Member, Byline By) : HearingEvent;

    [Kind("hearings.reporter-removed.v1")]
    public sealed record ReporterRemoved(MemberId Member, Byline By) : HearingEvent;

    /// <summary>The results of one confirmation. Withdrawn: bills whose confirmed result was just struck and not replaced.</summary>
    [Kind("hearings.results-reported.v1")]
    public sealed record ResultsReported(ImmutableArray<ReportedResult> Results, ImmutableArray<BillId> Withdrawn, Byline By)
        : HearingEvent, ISigned;

    [Kind("hearings.confirmed.v1")]
    public sealed record Confirmed(int Entry, Byline By) : HearingEvent
    {
        /// <summary>The report's bill. Older events lack it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public BillId? Bill { get; init; }
    }

    [Kind("hearings.struck.v1")]
    public sealed record Struck(int Entry, Byline By) : HearingEvent, ISigned
    {
        /// <summary>The report's bill. Older events lack it, and so do those that a <see cref="ResultsReported"/> follows.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public BillId? Bill { get; init; }
    }

    [Kind("hearings.roll-called.v1")]
    public sealed record RollCalled(BillId Bill, string Number, OfficialRoll Roll) : HearingEvent;

    /// <summary>Letters are due then, and cities are to be reminded at that time.</summary>
    [Kind("hearings.letter-reminder-set.v1")]
    public sealed record LetterReminderSet(DateTimeOffset Due, DateTimeOffset At) : HearingEvent;

    /// <summary>IsEstimate: staff have not checked this committee's rule for the session.</summary>
    [Kind("hearings.letters-due-soon.v1")]
    public sealed record LettersDueSoon(DateTimeOffset Due, bool IsEstimate, ImmutableArray<BillId> Bills) : HearingEvent;
}

/// <summary>When and where a committee sits, in the Legislature's words: "Upon adjournment of Session", "State Capitol, Room 447".</summary>
public sealed record Sitting(string Time, string Room, string Note);

/// <summary>What staff know better than the Legislature's lists; blank: nothing. LettersDue: the committee's deadline, where its rule doesn't hold this time.</summary>
public sealed record Arrangement(string Time, string Room, string Note, DateTimeOffset? LettersDue, bool IsCancelled)
{
    public static Arrangement None { get; } = new("", "", "", null, IsCancelled: false);

    /// <summary>A subcommittee has no code of its own, so its hearing stands under its parent, whose size doesn't apply.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSubcommittee { get; init; }

    /// <summary>One line for each part that staff have given.</summary>
    public string InWords()
    {
        string?[] lines =
        [
            Time.Length > 0 ? $"Time: {Time}" : null,
            Room.Length > 0 ? $"Room: {Room}" : null,
            Note.Length > 0 ? $"Note: {Note}" : null,
            LettersDue is { } due ? $"Letter deadline: {California.DateAndTime(due)}" : null,
            IsSubcommittee ? "A subcommittee holds it" : null,
            IsCancelled ? "The whole hearing is canceled" : null,
        ];
        return string.Join('\n', lines.OfType<string>());
    }
}

/// <summary>Who says that a bill is to be heard.</summary>
public enum ListSource
{
    /// <summary>The Legislature's table of hearings.</summary>
    Extract = 0,
    /// <summary>The words of the bill's history.</summary>
    History = 1,
    Staff = 2,
}

/// <summary>What became of a bill's hearing.</summary>
public enum HearingStatus
{
    /// <summary>The Legislature's word for a bill that is scheduled to be heard.</summary>
    Set = 0,
    Postponed = 1,
    Cancelled = 2,
    Moved = 3,
    /// <summary>The Legislature lists it no longer, and doesn't say why.</summary>
    Gone = 4,
}

/// <summary>A bill of a hearing: what the source says, and what all sources together come to. Number as it reads ("AB 831").</summary>
public sealed record ListedBill(BillId Bill, string Number, int? Item, HearingStatus Says, DateOnly? MovedTo, HearingStatus Now)
{
    /// <summary>The day to which staff had said it was moved, where that was a mistake; left away in the log where it wasn't.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? NotOn { get; init; }
}

/// <summary>Something that happens in the room. Votes where they were counted; words: the motion, a condition.</summary>
public sealed record Moment(MomentKind Kind, int? Ayes, int? Noes, string Words);

public enum MomentKind
{
    ItemUp = 0,
    AuthorPresents = 1,
    AmendmentAccepted = 2,
    LeagueTestifies = 3,
    RollOpened = 4,
    VotesSoFar = 5,
    /// <summary>The roll is held open, and members add on.</summary>
    OnCall = 6,
    Passed = 7,
    Failed = 8,
    ReconsiderationGranted = 9,
    TestimonyOnly = 10,
    PulledByAuthor = 11,
    Held = 12,
    OnSuspense = 13,
    TwoYearBill = 14,
}

/// <summary>The Legislature's own count; passed and motion are null where not told.</summary>
public sealed record OfficialRoll(int Ayes, int Noes, int NotVoting, bool? Passed, string? Motion)
{
    internal RollCall At(HearingId hearing) => new(hearing.Committee, hearing.Day, 0, 0, Motion, null, Ayes, Noes, NotVoting, Passed, null);
}
