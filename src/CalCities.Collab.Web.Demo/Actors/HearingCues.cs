using CalCities.Collab.Bills;
using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Demo.Actors;

/// <summary>Someone in the room reports a hearing, bill by bill.</summary>
internal static class HearingCues
{
    /// <summary>A hearing that was listed for an earlier hour than this is over, unless somebody opens its page.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromHours(3);

    /// <summary>Null when the hearing is over.</summary>
    /// <param name="legislature">Null unless it is the demonstration's own: no real legislator gets a made-up vote.</param>
    public static DemoCue? Next(HearingId hearing, HearingView view, Legislators.Legislature? legislature, DemoMoment moment)
    {
        var began = California.At(hearing.Day, view.CorrectedSittings.Min(sitting => HearingClock.In(sitting.Time)) ?? TimeOnly.MinValue);
        var bill = view.UpNow ?? view.Bills.FirstOrDefault(one => one is { HasReportedResult: false, Status: HearingStatus.Set });
        var isOpen = moment.IsOpen($"/hearings/{hearing}");
        if (bill is null || view.IsCancelled || (moment.Now - began > Longest && !isOpen))
            return null;

        var reporter = moment.IsVisitor(Cast.Staff) ? Cast.Of(new("eq"), Role.Member).First(moment.IsFree) : Cast.Staff;
        var isWatched = new[] { "/", "/hearings", DemoFront.Path, $"/hearings/{hearing}/report" }.Any(moment.IsOpen);
        var members = legislature is null ? null : HearingMembers.Of(hearing, view, legislature);
        var roll = OpenRoll.Of(bill);
        if (roll is not null && members is not null && NextVote(bill, members, roll.IsOnCall) is { } vote)
            return DemoCue.Of(reporter, vote, rest: !roll.IsOnCall ? 2 : isOpen ? 8 : 20);

        var next = roll is null ? new(StepAfter(bill), null, null, "") : Result(bill, members);
        HearingCommand report = next.Ayes is null
            ? new HearingCommand.Report(bill.Bill, next)
            : new HearingCommand.ReportRoll(bill.Bill, bill.Round, next);
        return DemoCue.Of(reporter, report, rest: next.Kind == MomentKind.RollOpened ? 2 : isOpen || isWatched ? 12 : 30) with
        {
            News = $"{bill.Number} in {view.Committee}: {next.InWords()}",
        };
    }

    private static MomentKind StepAfter(BillHeard bill) => bill.LastReport?.Moment.Kind switch
    {
        null => MomentKind.ItemUp,
        MomentKind.ItemUp => MomentKind.AuthorPresents,
        MomentKind.AuthorPresents when bill.Item % 3 == 2 => MomentKind.AmendmentAccepted,
        _ => MomentKind.RollOpened,
    };

    /// <summary>Every fourth member votes no. On every other bill, a third are away until it has been on call.</summary>
    private static HearingCommand.MarkVote? NextVote(BillHeard bill, HearingMembers members, bool isOnCall) =>
        (from member in members.All.Index()
         where member.Item.BallotIn(RollMark.VotesOn(bill)) == Ballot.NotVoting
         where isOnCall || bill.Item % 2 == 1 || member.Index % 3 != 2
         orderby isOnCall ? -member.Index : member.Index
         let ballot = (member.Index + bill.Item) % 4 == 0 ? Ballot.No : Ballot.Aye
         select new HearingCommand.MarkVote(bill.Bill, bill.Round, member.Item.Key, ballot)).FirstOrDefault();

    private static Moment Result(BillHeard bill, HearingMembers? members)
    {
        var words = bill.Reports.Any(entry => entry.Moment.Kind == MomentKind.AmendmentAccepted) ? "Do pass as amended" : "";
        if (members is null)
            return new(MomentKind.Passed, null, null, words);
        var votes = RollMark.VotesOn(bill);
        var ayes = votes.Count(vote => vote.Ballot == Ballot.Aye);
        var result = ayes < members.AyesToPass ? MomentKind.Failed : MomentKind.Passed;
        var kind = votes.Length < members.All.Length ? MomentKind.OnCall : result;
        return new(kind, ayes, votes.Length - ayes, kind == MomentKind.Passed ? words : "");
    }
}
