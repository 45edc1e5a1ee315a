using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

// Which items were pulled from the consent calendar.
internal sealed partial class RecordEditor
{
    /// <summary>The two items change places: on the calendar, and wherever one of them is called afterward.</summary>
    private Refusal? OtherPull(int place, ItemPulled pull, int item)
    {
        if (pull.Item == item)
            return CorrectionRefusals.NothingToCorrect;
        if (Plan.Find(item) is not { } meant || Plan.Find(pull.Item) is not { } was)
            return MeetingRefusals.NoSuchItem;
        if (!CalendarBefore(place).Contains(item) || Plan.Pulled.Contains(item))
            return MeetingRefusals.NotConsent;

        Edit.Replace(place, pull with { Item = item });
        for (var at = place + 1; at < Steps.Count; at++)
        {
            if (Steps[at].Event is not ItemCalled called || (called.Item != was.Item && called.Item != item))
                continue;
            var (from, to) = called.Item == item ? (meant, was) : (was, meant);
            if (MoveSteps(at, from, to, withRecusals: from == was) is { } refusal)
                return refusal;
        }

        return RestateCalendar(place)
            ?? Done($"{MotionEffects.Sentence(ItemOf(Plan, item))} was pulled from the consent calendar, not {ItemOf(Plan, was.Item)}");
    }

    /// <summary>An item that was then taken up by itself can't go back on the calendar.</summary>
    private Refusal? NeverPulled(int place, ItemPulled pull)
    {
        var wasTakenUp = Steps.Skip(place).Any(step => (step.Event as ItemCalled)?.Item == pull.Item);
        if (wasTakenUp || (Before(place).Business.IsOnCalendar && CalendarBefore(place + 1) is []))
            return CorrectionRefusals.TakenUpByItself;
        Steps.RemoveAt(place);
        return RestateCalendar(place)
            ?? Done($"{MotionEffects.Sentence(ItemOf(Plan, pull.Item))} was not pulled from the consent calendar");
    }

    /// <summary>Each later motion on the calendar covers what is on it then.</summary>
    private Refusal? RestateCalendar(int from)
    {
        for (var at = from; at < Steps.Count; at++)
        {
            if (Steps[at].Event is not Moved { Kind: MotionKind.Main, Covers.IsEmpty: false } moved)
                continue;
            if (CalendarBefore(at) is not [_, ..] items)
                return CorrectionRefusals.NotThatItem;
            Edit.Replace(at, moved with { Covers = [.. items] });
        }

        return null;
    }

    private List<int> CalendarBefore(int place)
    {
        var then = MeetingBefore(place);
        return [.. then.ItsPlan.OnCalendar(then.ItsSession!).Select(item => item.Item)];
    }
}
