using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Demo;

/// <summary>Someone in the room reports a hearing, bill by bill.</summary>
internal static class HearingCues
{
    /// <summary>A hearing that was listed for an earlier hour than this is over.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromHours(3);

    /// <summary>Null when the hearing is over.</summary>
    public static DemoCue? Next(HearingId hearing, HearingView view, DemoMoment moment)
    {
        var began = California.At(hearing.Day, view.When.Min(sitting => HearingClock.In(sitting.Time)) ?? TimeOnly.MinValue);
        var bill = view.UpNow ?? view.Bills.FirstOrDefault(one => one is { IsDone: false, Standing: HearingStanding.Set });
        if (bill is null || view.IsCancelled || moment.Now - began > Longest)
            return null;

        var item = bill.Item ?? 1;
        var isAmended = bill.Entries.Any(entry => entry.Moment.Kind == MomentKind.AmendmentAccepted);
        Moment next = bill.Last?.Moment.Kind switch
        {
            null => new(MomentKind.ItemUp, null, null, ""),
            MomentKind.ItemUp => new(MomentKind.AuthorPresents, null, null, ""),
            MomentKind.AuthorPresents when item % 3 == 2 => new(MomentKind.AmendmentAccepted, null, null, ""),
            MomentKind.RollOpened => new(MomentKind.VotesSoFar, 3, item % 2, ""),
            MomentKind.VotesSoFar => new(MomentKind.Passed, 5 + (item % 2), item % 2, isAmended ? "Do pass as amended" : "Do pass"),
            _ => new(MomentKind.RollOpened, null, null, ""),
        };
        var reporter = moment.IsVisitor(Cast.Staff) ? Cast.Of(new("eq"), Role.Member).First(moment.IsFree) : Cast.Staff;
        var isWatched = new[] { "/", "/hearings", $"/hearings/{hearing}", $"/hearings/{hearing}/report" }.Any(moment.IsOpen);
        return DemoCue.Of(reporter, new HearingCommand.Report(bill.Bill, next), rest: isWatched ? 12 : 30) with
        {
            News = $"{bill.Number} in {view.Committee}: {next.InWords()}",
        };
    }
}
