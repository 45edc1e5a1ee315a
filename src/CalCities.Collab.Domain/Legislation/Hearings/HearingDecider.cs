using System.Diagnostics;

namespace CalCities.Collab.Hearings;

/// <summary>
/// The rules of a hearing. Its list of bills comes from the Legislature's extract, the bills' histories and staff. What happens in it is
/// reported by people in the room.
/// </summary>
public sealed class HearingDecider : IDecider<HearingView, HearingCommand, HearingEvent>
{
    /// <summary>On a day of the suspense file a committee took up 830 bills (August 2024).</summary>
    public const int MaxBills = 2_000;

    /// <summary>Ten for each bill of an ordinary hearing, and room for the suspense file.</summary>
    public const int MaxEntries = 5_000;

    /// <summary>Members' votes entered by name: a large committee's roll on several hundred bills.</summary>
    public const int MaxMarks = 10_000;

    public const int MaxWordsLength = 300;

    public const int MaxLinkLength = 500;

    /// <summary>Both houses together have 120 members.</summary>
    public const int MaxVotes = 120;

    public static HearingView Initial => HearingView.Nothing;

    public static Decision<HearingEvent> Decide(HearingView state, HearingCommand command, DecisionContext context)
    {
        var hearing = new HearingId(context.To.Key);
        if (!hearing.IsWellFormed)
            return HearingRefusals.NoSuchHearing;
        if (RightFor(command)?.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (IsPlanning(command) && hearing.Day < California.Day(context.Time))
            return HearingRefusals.InThePast;
        return command switch
        {
            HearingCommand.Observe c => HearingScheduleRules.Observe(state, c),
            HearingCommand.ListFromHistory c => HearingListRules.List(state, ListSource.History, [c.Bill], by: null),
            HearingCommand.CheckLetters => LetterReminder.Check(state, hearing, context),
            HearingCommand.TakeRecord c => HearingResultRules.TakeRecord(state, c),
            _ when context.Actor is Actor.Person by => DecideForPerson(state, hearing, command, by, context),
            _ => HearingRefusals.OnlyMembers,
        };
    }

    public static HearingView Fold(HearingView state, Recorded<HearingEvent> recorded) => HearingView.Fold(state, recorded);

    public static Fact? GetFact(HearingView state) => HearingFact.Of(state);

    private static Decision<HearingEvent> DecideForPerson(
        HearingView state, HearingId hearing, HearingCommand command, Actor.Person by, DecisionContext context)
    {
        var byline = Byline.Of(by.Profile, Groups.GroupId.Board);
        return command switch
        {
            HearingCommand.Arrange c => HearingScheduleRules.Arrange(state, c, hearing, byline),
            HearingCommand.List c => HearingListRules.ListByStaff(state, c, hearing, byline, context),
            HearingCommand.Volunteer => ReporterRules.Add(state, by.Member, byline),
            HearingCommand.NameReporter c => ReporterRules.Name(state, c.Member, context),
            HearingCommand.SetVideo c => HearingScheduleRules.SetVideo(state, c, byline),
            HearingCommand.RemoveReporter c => ReporterRules.Remove(state, c.Member, byline),
            HearingCommand.Report c => RoomReports.Report(new ReportContext(state, hearing, by, context), c),
            HearingCommand.MarkVote c => CommitteeRollRules.MarkVote(new ReportContext(state, hearing, by, context), c),
            HearingCommand.ReportRoll c => CommitteeRollRules.ReportRoll(new ReportContext(state, hearing, by, context), c),
            HearingCommand.ReportResults c => HearingResultRules.ReportSuspenseResults(state, c, hearing, byline, context.Time),
            HearingCommand.Confirm c => HearingResultRules.Confirm(state, c.Entry, byline),
            HearingCommand.Strike c => HearingResultRules.Strike(state, c.Entry, by, byline),
            HearingCommand.Observe or HearingCommand.ListFromHistory or HearingCommand.TakeRecord or HearingCommand.CheckLetters =>
                throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    /// <summary>Null for reports and for striking one, whose rules check who may.</summary>
    private static Right? RightFor(HearingCommand command) => command switch
    {
        HearingCommand.Observe => HearingRights.Observe,
        HearingCommand.ListFromHistory or HearingCommand.TakeRecord or HearingCommand.CheckLetters => HearingRights.ByTheHub,
        HearingCommand.Report or HearingCommand.MarkVote or HearingCommand.ReportRoll or HearingCommand.Strike => null,
        _ => HearingRights.Manage,
    };

    private static bool IsPlanning(HearingCommand command) =>
        command is HearingCommand.Arrange or HearingCommand.List or HearingCommand.Volunteer or HearingCommand.NameReporter;
}
