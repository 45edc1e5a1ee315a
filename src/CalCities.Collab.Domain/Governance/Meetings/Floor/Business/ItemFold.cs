using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The business as items come and go.</summary>
internal static class ItemFold
{
    public static Business Called(Session before, MeetingPlan plan, int number)
    {
        var business = before.Business;
        var kind = plan.Pulled.Contains(number) ? ItemKind.Action : plan.Find(number)!.Text.Kind;
        var asLeft = business.Earlier.GetValueOrDefault(number) ?? new(number, kind);

        // Comment on the calendar isn't comment on an item that was pulled from it.
        var isCommentHeard = asLeft.IsCommentHeard && asLeft.Kind == kind;
        var isAdoptedWithCalendar = before.Results.Any(done => done is { Stands: true, IsAdopted: true } && done.Settles.Contains(number));
        return business.Cleared() with
        {
            Up = asLeft with { Kind = kind, IsPosted = plan.Posted.Contains(number), IsCommentHeard = isCommentHeard },
            Stage = Stage.Report,
            Ruling = null,
            AsksRecusals = true,
            Endings = business.Endings.Remove(number),
            Finished = isAdoptedWithCalendar ? business.Finished : business.Finished.Remove(number),
        };
    }

    public static Business StageOpened(Business business, Stage stage) => (business with { Stage = stage, AsksRecusals = false })
        .WithItem(item => item with { IsCommentHeard = item.IsCommentHeard || stage == Stage.PublicComment });

    public static Business Finished(Session before, MeetingPlan plan, int number)
    {
        var business = before.Business;
        var isStillToBeTakenUp = business.IsOnCalendar && (plan.Pulled.Contains(number) || IsLeftOpen(before, number));
        var lackedQuorum = before.LacksOnlyRecused && !Decisions.IsDecided(before, number);
        var endsByVote = before.Results.LastOrDefault()?.PutsOff == number;
        return business.Cleared() with
        {
            Up = null,
            Ruling = null,
            AsksRecusals = false,
            Nominees = [],
            BeforeVote = endsByVote ? business.BeforeVote : null,
            Earlier = business.Up is { } left ? business.Earlier.SetItem(number, left) : business.Earlier,
            Finished = isStillToBeTakenUp ? business.Finished : business.Finished.Add(number),
            WithoutQuorum = lackedQuorum ? business.WithoutQuorum.Add(number) : business.WithoutQuorum.Remove(number),
        };
    }

    /// <summary>
    /// When nothing is left on the calendar, the item by which it was called is up by itself, unless it was adopted with the rest. It
    /// stays so when the last vote, on something else, is voided.
    /// </summary>
    public static Business Pulled(Session before, MeetingPlan plan, int number)
    {
        var motions = before.Business.Motions.Select(motion => motion with { Covers = motion.Covers.Remove(number) });
        var business = before.Business with { Motions = [.. motions] };
        if (!business.IsOnCalendar || business.IsFinished(business.Up!.Item) || plan.OnCalendar(before).Any())
            return business;
        if (business.BeforeVote is { Up: { } then } put)
            business = business with { BeforeVote = put with { Up = ByItself(then) } };
        return business.WithItem(ByItself);

        static CalledItem ByItself(CalledItem item) => item with { Kind = ItemKind.Action };
    }

    public static Business Excepted(Business business, MeetingEvent.Excepted e) =>
        business with { Exceptions = business.Exceptions.SetItem(e.Item, business.ExceptionsOn(e.Item).SetItem(e.Seat.Value, e.Choice)) };

    /// <summary>
    /// Its own result in the calendar decided nothing; when it has been up before, the chair is done with it all the same.
    /// </summary>
    private static bool IsLeftOpen(Session session, int item) => !session.Business.Earlier.ContainsKey(item)
        && session.Results.LastOrDefault(done => done.Motion.Covers.Contains(item))?.LeavesUndecided(item) == true;
}
