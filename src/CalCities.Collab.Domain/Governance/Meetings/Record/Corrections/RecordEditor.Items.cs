using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

// Which item was taken up, and how it ended.
internal sealed partial class RecordEditor
{
    private Refusal? OtherItem(RecordCorrection.OtherItem fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place >= 0 && Steps[place].Event is ItemPulled pull)
            return OtherPull(place, pull, fact.Item);
        if (place < 0 || Steps[place].Event is not ItemCalled { Item: var was })
            return CorrectionRefusals.NoSuchFact;
        if (was == fact.Item)
            return CorrectionRefusals.NothingToCorrect;
        if (Plan.Find(fact.Item) is not { } meant || Plan.Subject(was) is not { } called)
            return MeetingRefusals.NoSuchItem;
        if (IsOnCalendar(meant) || IsOnCalendar(called))
            return CorrectionRefusals.NotThatItem;
        if (MoveSteps(place, called, meant, withRecusals: true) is { } refusal)
            return refusal;
        Edit.Needs = (Steps[place].Event, CorrectionRefusals.NotThatItem);
        return Done($"The body took up {ItemOf(Plan, fact.Item)}, not {ItemOf(Plan, was)}");

        bool IsOnCalendar(AgendaItem item) => item.Text.Kind == ItemKind.Consent && !Plan.Pulled.Contains(item.Item);
    }

    /// <summary>All that was done from this call to the item's end goes to the other item.</summary>
    private Refusal? MoveSteps(int call, AgendaItem was, AgendaItem meant, bool withRecusals)
    {
        var places = Enumerable.Range(call, EndOfItem(call) - call).ToList();
        var motions = places.Select(at => Steps[at].Event).OfType<Moved>().ToList();
        var isNoticed = Plan.Posted.Contains(meant.Item) && meant.Text.Kind is ItemKind.Action or ItemKind.Consent;
        if ((motions.Count > 0 && !isNoticed)
            || motions.Exists(motion => motion is { AlsoOn: not null } or { Words: { Resolution: not null } or { Approves: not null } }))
            return CorrectionRefusals.NotThatItem;
        foreach (var at in places)
        {
            if (OnItem(Steps[at].Event, was, meant) is { } step && (withRecusals || step is not (Recused or RecusalTakenBack)))
                Edit.Replace(at, step);
        }

        return null;
    }

    /// <summary>Null for a step that names no item. A motion to refer or postpone names its item in its words too.</summary>
    private static MeetingEvent? OnItem(MeetingEvent step, AgendaItem was, AgendaItem meant) => step switch
    {
        ItemCalled e => e with { Item = meant.Item },
        ItemFinished e => e with { Item = meant.Item },
        Recused e when e.Item == was.Item => e with { Item = meant.Item },
        RecusalTakenBack e when e.Item == was.Item => e with { Item = meant.Item },
        Moved { To: null } e => e with { Item = meant.Item },
        Moved e => e with
        {
            Item = meant.Item,
            Words = e.Words with
            {
                Text = e.Words.Text.Replace(
                    $" {was.BillNumber ?? was.Text.Title} to ", $" {meant.BillNumber ?? meant.Text.Title} to ", StringComparison.Ordinal),
            },
        },
        _ => null,
    };

    private Refusal? SentTo(RecordCorrection.SentTo fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || Steps[place].Event is not Moved { To: { } was } moved)
            return CorrectionRefusals.NoSuchFact;
        if (proposal.To is not { } to)
            return was.Meeting is null ? MeetingRefusals.NoSuchBody : MeetingRefusals.NoSuchLaterMeeting;
        if ((to.Group, to.Meeting) == (was.Group, was.Meeting))
            return CorrectionRefusals.NothingToCorrect;

        // The item's title and the mover's instructions may name the same body.
        var item = MeetingBefore(place).ItsPlan.Find(moved.Item!.Value)!;
        var subject = item.BillNumber ?? item.Text.Title;
        var text = moved.Words.Text.Replace($" {subject} to {was.Name}", $" {subject} to {to.Name}", StringComparison.Ordinal);
        Edit.Replace(place, moved with { To = to, Words = moved.Words with { Text = text } });
        Edit.Members.Add(Before(place).Roll.FindEver(moved.Seat)!.Occupant!.Value);
        return Done($"The motion was to {(to.Meeting is null ? "refer" : "postpone")} {ItemOf(Plan, item.Item)} to {to.Name}, "
            + $"not to {was.Name}");
    }

    private Refusal? Ending(RecordCorrection.Ending fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || Steps[place].Event is not ItemFinished was)
            return CorrectionRefusals.NoSuchFact;
        var (finished, refusal) = ItemEndings.Finish(Plan, Before(place) with { Votes = Session.Votes }, fact.How, fact.Direction);
        if (finished is null)
            return refusal;
        if (finished == was with { Ending = was.Ending ?? ItemEndings.Of(Session, was.Item) })
            return CorrectionRefusals.NothingToCorrect;
        Edit.Replace(place, finished);
        var first = ItemEndings.Of(Session, was.Item) is { } ending ? $" It had been entered that it {How(ending, was.Direction)}" : "";
        return Done(Ended($"{MotionEffects.Sentence(ItemOf(Plan, was.Item))} {How(fact.How, finished.Direction)}") + first);

        static string How(ItemEnding how, string? direction) => direction is null
            ? $"was {how.ToString().ToLowerInvariant()}"
            : $"ended by consensus with the direction {Quoted(direction)}";
    }

    private Refusal? ClosedSession(RecordCorrection.ClosedSession fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || CorrectableSteps.ClosedSessionWords(Steps[place].Event) is not { } was)
            return CorrectionRefusals.NoSuchFact;
        var recess = Steps[place].Event as Recessed;
        if (Cleaned.Line(fact.Words, MeetingLimits.MaxWordsLength) is not { } words)
            return recess is null ? ChairRefusals.NoReport : ChairRefusals.NoClosedSubject;
        if (words == was)
            return CorrectionRefusals.NothingToCorrect;
        Edit.Replace(place, recess is null ? (Resumed)Steps[place].Event with { Report = words } : recess with { ClosedSessionOn = words });
        return Done($"The closed session’s {(recess is null ? "report" : "subject")} was {Quoted(words)}");
    }
}
