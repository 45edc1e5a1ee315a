using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Bills;

/// <summary>Everything that can have happened to a bill. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record BillEvent
{
    /// <summary>What in it is worth telling those who follow the bill; the same may be told by another event too, under the same key.</summary>
    [JsonIgnore]
    public ImmutableArray<BillNews> News => BillNewsIn.Of(this);

    /// <summary>The hub knows of the bill.</summary>
    [Kind("bills.introduced.v1")]
    public sealed record Introduced(BillNumber Number) : BillEvent;

    /// <summary>What the latest print says the bill is about; an author may replace the whole bill.</summary>
    [Kind("bills.titled.v1")]
    public sealed record Titled(string Subject) : BillEvent;

    [Kind("bills.authored.v1")]
    public sealed record Authored(ImmutableArray<BillAuthor> Authors) : BillEvent;

    [Kind("bills.placed.v1")]
    public sealed record Placed(BillPlace Place) : BillEvent;

    /// <summary>A version was printed, or more is told of one.</summary>
    [Kind("bills.printed.v1")]
    public sealed record Printed(BillVersion Version) : BillEvent
    {
        /// <summary>This version made another bill of it ("gut and amend"), as far as was known then; left away in the log where it didn't.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsReplacement { get; init; }
    }

    /// <summary>The words of prints are kept; of one whose words were corrected, other words.</summary>
    [Kind("bills.worded.v1")]
    public sealed record Worded(ImmutableArray<PrintWords> Prints) : BillEvent;

    /// <summary>Analyses that are new, corrected or withdrawn. It is no news: a first import brings years of them at once.</summary>
    [Kind("bills.analyzed.v1")]
    public sealed record Analyzed(ImmutableArray<BillAnalysis> Analyses) : BillEvent;

    /// <summary>The Governor gave reasons for a veto, or wrote on signing.</summary>
    [Kind("bills.message-sent.v1")]
    public sealed record MessageSent(GovernorsMessage Message) : BillEvent;

    /// <summary>The whole history: the Legislature rewrites it whole with every change.</summary>
    [Kind("bills.history-told.v1")]
    public sealed record HistoryTold(ImmutableArray<BillAction> Actions) : BillEvent
    {
        /// <summary>The hearings that it newly reports to be off without saying their days; left away in the log where there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<HearingId>? CalledOff { get; init; }

        /// <summary>The rows that the Legislature has rescinded, which are no steps; null where there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<BillAction>? Rescinded { get; init; }

        /// <summary>The keys of its news that a hearing tells instead.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? AtHearings { get; init; }
    }

    /// <summary>The record of these hearings is new or changed. Each is whole, so a hearing never acts on half of a day's votes.</summary>
    [Kind("bills.heard.v1")]
    public sealed record Heard(ImmutableArray<OfficialRecord> Records) : BillEvent;

    /// <summary>Steps that the hub had reported were rescinded since, so this news no longer holds.</summary>
    [Kind("bills.news-retracted.v1")]
    public sealed record NewsRetracted(ImmutableArray<BillNews> Retracted) : BillEvent;

    /// <summary>The hub's own finding, and no news. It holds until the bill is placed again.</summary>
    [Kind("bills.session-ended.v1")]
    public sealed record SessionEnded(SessionEnd End) : BillEvent;

    /// <summary>The hub's own finding that it missed a deadline; null where that was a mistake of the calendar's.</summary>
    [Kind("bills.deadline-checked.v1")]
    public sealed record DeadlineChecked(MissedDeadline? Missed) : BillEvent;

    /// <summary>Staff said whether a version is a gut-and-amend.</summary>
    [Kind("bills.rewrite-ruled.v1")]
    public sealed record RewriteRuled(string Version, bool IsRewrite, string Reason, Kernel.Byline By) : BillEvent;

    /// <summary>A roll call was taken, or more is told of one.</summary>
    [Kind("bills.roll-called.v1")]
    public sealed record RollCalled(RollCall RollCall) : BillEvent
    {
        /// <summary>The motion's id that it was told with before; left away in the log where it had none, or its own.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public long? Corrects { get; init; }
    }

    /// <summary>Names of committees and floors that the bill's places use.</summary>
    [Kind("bills.committees-named.v1")]
    public sealed record CommitteesNamed(ImmutableArray<Committee> Committees) : BillEvent;

    /// <summary>Ends what one observation changed: the Legislature's moment (Sacramento's wall time) and the observation's fingerprint.</summary>
    [Kind("bills.observed.v1")]
    public sealed record Observed(DateTime AsOf, string Fingerprint) : BillEvent;

    /// <summary>What staff know of a measure that they entered.</summary>
    [Kind("bills.described.v1")]
    public sealed record Described(MeasureFacts Facts, Kernel.Byline By) : BillEvent;

    /// <summary>The text of a version, as a file.</summary>
    [Kind("bills.filed.v1")]
    public sealed record Filed(string Version, MeasureFile File, Kernel.Byline By) : BillEvent;

    /// <summary>It goes on under another id. Copy is null where that is a bill of the Legislature.</summary>
    [Kind("bills.renumbered.v1")]
    public sealed record Renumbered(BillId To, MeasureCopy? Copy, Kernel.Byline By) : BillEvent;

    /// <summary>It was tied to that bill by mistake, and goes on by itself.</summary>
    [Kind("bills.untied.v1")]
    public sealed record Untied(BillId From, Kernel.Byline By) : BillEvent;

    /// <summary>It became the successor of a measure, or that was undone. No reader sees what was attached.</summary>
    [Kind("bills.took-over.v1")]
    public sealed record TookOver(BillId From, bool IsUndone, ImmutableArray<Threads.ThreadId> Threads,
        ImmutableArray<Members.MemberId> Followers, ImmutableArray<Meetings.MeetingId> Meetings, Kernel.Byline By) : BillEvent;
}
