using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a corrected ballot does to its vote, and how the business of a vote that is voided late comes back.</summary>
internal static class CorrectionFold
{
    public static Votes Corrected(Session before, MeetingEvent.BallotCorrected e, DateTimeOffset at)
    {
        var done = before.Votes.ResultOf(e.Vote)!;
        var seat = done.Vote.CastBy(done.RollAtClose!.FindEver(e.Seat)!);
        return before.Votes.WithResult(done with
        {
            Vote = done.Vote with { Ballots = done.Vote.Ballots.SetItem(e.Seat.Value, e.Choice) },
            Why = e.Why,
            Apart = e.Apart,
            Corrections = done.Corrections.Add(new(e.Seat, seat.Occupant!.Value, seat.Called!, e.Was, e.Choice, e.Reason, e.By, at)),
        });
    }

    /// <summary>The votes are void already. Of a consent calendar only the items come back, and it is moved again.</summary>
    public static Business Reopened(Session before, MeetingPlan plan, MeetingEvent.BusinessReopened e)
    {
        var then = before.Votes.ResultOf(e.Vote)!.BusinessAtClose!;
        var business = WithoutFinding(Unfinished(before, e), then.Up);
        if (IsOnTheFloor(business, then, e))
            business = business.Cleared();
        if (then.IsOnCalendar)
            return business;
        if (then.Up?.Item == business.Up?.Item)
            return Resumed(business, then);
        var isOnTheAgenda = then.Up is not null && plan.Find(then.Up.Item) is not null;
        return isOnTheAgenda ? business with { Reopened = business.Reopened.SetItem(then.Up!.Item, e.Vote) } : business;
    }

    /// <summary>An item that waited to be voted on again goes on where its void vote was taken.</summary>
    public static Business Called(Session before, Business called)
    {
        var item = called.Up!.Item;
        if (!called.Reopened.TryGetValue(item, out var vote))
            return called;
        return Resumed(called with { Reopened = called.Reopened.Remove(item) }, before.Votes.ResultOf(vote)!.BusinessAtClose!);
    }

    private static Business Resumed(Business business, Business then) => business with
    {
        Motions = then.Motions,
        Leeway = then.Leeway,
        Ruling = then.Ruling,
        Nominees = then.Nominees,
        Stage = Stage.Debate,
        AsksRecusals = false,
        BeforeVote = null,
    };

    /// <summary>An item stays finished if a calendar that stands adopts it, or a vote that stands sent it on.</summary>
    private static Business Unfinished(Session before, MeetingEvent.BusinessReopened e)
    {
        var business = before.Business;
        var settled = before.Results.Where(done => done is { Stands: true, IsAdopted: true }).SelectMany(done => done.Settles);
        return business with
        {
            Finished = business.Finished.Except(e.Items.Where(item => before.SentOn(item) is null)).Union(settled.Intersect(e.Items)),
            Reopened = business.Reopened.RemoveRange(e.Items),
            BeforeVote = before.Results[^1].Voided is null ? business.BeforeVote : null,
        };
    }

    /// <summary>A finding that the body may act on the item is void with the vote that made it.</summary>
    private static Business WithoutFinding(Business business, CalledItem? then)
    {
        if (then is not { IsFound: false })
            return business;
        if (business.Earlier.TryGetValue(then.Item, out var left))
            business = business with { Earlier = business.Earlier.SetItem(then.Item, left with { IsFound = false }) };
        return business.WithItem(up => up.Item == then.Item ? up with { IsFound = false } : up);
    }

    private static bool IsOnTheFloor(Business now, Business then, MeetingEvent.BusinessReopened e) => now.Up is { } up
        && (e.Items.Contains(up.Item) || (now.IsOnCalendar && up.Item == then.Up?.Item)
            || e.Items.Any(item => now.MotionCovering(item) is not null));
}
