using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.MinutesNames;
using static CalCities.Collab.Meetings.MinutesWords;

namespace CalCities.Collab.Meetings;

// How the meeting began and ended.
internal partial class MinutesDraft
{
    /// <summary>After the staff who were present.</summary>
    private const int RemovedPart = AttendanceMinutes.LastPart + 2;

    /// <summary>Officers are those of the call to order, whoever is elected afterward.</summary>
    protected virtual Roll? Officers => call?.Roll;

    protected virtual bool TellsLackOfQuorum => true;

    protected virtual bool NamesWhomAlternatesSatFor => true;

    private void WriteOpening(long first)
    {
        Heading(first, "Call to order and attendance");
        if (call is { Event: CalledToOrder called, Count: var (present, members, quorum, seats) })
        {
            present -= CountedByMistake(call);
            var who = view.Session!.Roll.IsByCity ? "member cities" : "members";
            var vacancies = seats > members ? $" of {seats} seats" : "";
            Paragraph(call, $"{AsSubject(called.By.DisplayName)} called the meeting to order at {TimeOf(call)} with {present} of {members} "
                + $"{who} present. A quorum requires {quorum}{vacancies}."
                + (TellsLackOfQuorum && present < quorum ? " There was no quorum." : "")
                + (Session.Rules.IsInformal ? " The group met under informal rules." : "")
                + (names.UsesCities ? " In votes, members are listed by their city." : ""));
        }
        else
        {
            var isOver = view.State.HasEnded;
            var lack = isOver && TellsLackOfQuorum && view.Session is { HasQuorum: false }
                ? $" There was no quorum, with {Session.Attending} present and {Session.QuorumNeeded} required."
                : "";
            Paragraph(new ParagraphKey(first), [new($"The meeting {(isOver ? "was not" : "has not been")} called to order.{lack}")]);
        }

        if (view.Session is null)
            return;
        var attendance = new AttendanceMinutes(view, names, Officers, NamesWhomAlternatesSatFor);
        blocks.AddRange(attendance.Lists(first));
        if (call is not null && attendance.ComingAndGoing(call) is { } moves)
            Paragraph(new ParagraphKey(first, AttendanceMinutes.LastPart), Labeled("Arrivals and departures:", moves));
        WriteBeforeTheCall(first);
        WriteNotes(MinutesNotes.Opening);
    }

    protected virtual int CountedByMistake(Proceeding called) => view.Proceedings
        .Where(step => step.Version > called.Version && step.Event is Left { WasMistaken: true })
        .Select(step => step.Seat!).DistinctBy(seat => (seat.Holder, seat.Occupant))
        .Count(seat => called.Roll!.Find(seat.Holder) is { IsPresent: true } then && then.Occupant == seat.Occupant);

    /// <summary>What happened before the call to order, and what left the posted agenda.</summary>
    protected virtual void WriteBeforeTheCall(long first)
    {
        var proTem = view.Proceedings.FindLast(step => step.Event is ProTemNamed && step.Version < call?.Version);
        if (proTem is not null && call!.Roll!.ProTem is not null)
        {
            var named = new MinutesBlock(new(proTem.Version), MinutesBlockKind.Paragraph, [new(Ended(SentenceOf(proTem, null)!))]);
            blocks.Insert(blocks.FindIndex(block => block.Key == new ParagraphKey(call.Version)), named);
        }

        var gone = Plan.Published.Where(item => Plan.Subject(item.Item) is null)
            .Select(item => $"item {Plan.NumberOf(item.Item)} ({TitleOf(item)})").ToList();
        if (gone.Count > 0)
            blocks.Add(new(new(first, RemovedPart), MinutesBlockKind.Result, Labeled("Removed from the agenda:", Ended(List(gone)))));
        foreach (var step in view.Proceedings.Where(step => step.Event is ItemTabled e && step.Version < (call?.Version ?? long.MaxValue)
            && Plan.Published.Any(item => item.Item == e.Item.Item)))
            WriteSentence(step);
    }

    private void WriteAdjournment(Proceeding step)
    {
        WriteAdjournmentHeading(step);
        var left = Plan.Items.Where(item => !takenUp.Contains(item.Item)).Select(item => ItemOf(Plan, item.Item)).ToList();
        if (left.Count > 0)
            Paragraph(new ParagraphKey(step.Version, 1), Labeled("Not taken up:", Ended(string.Join("; ", left))));
        if (Undecided((Adjourned)step.Event, takenUp) is (var label, [_, ..] items))
            Paragraph(new(step.Version, 2), Labeled(label, Ended(string.Join("; ", items.Select(item => ItemOf(Plan, item))))));
        WriteNotes(MinutesNotes.Closing);
        Paragraph(step, Ended($"The meeting was adjourned at {Time(ActionMinutes.Ended(view)!.Value, call?.At ?? Plan.Starts)}"));
    }

    protected virtual (string Label, List<int> Items) Undecided(Adjourned e, IEnumerable<int> called) => ("Continued to the next meeting:",
        [.. (DocketItemRules.Unfinished(view.Meeting, Plan, Session) ?? []).Select(item => item.Item).Distinct()]);

    private void WriteAdjournmentHeading(Proceeding step)
    {
        if (!isAdjourning)
            Heading(step.Version, "Adjournment");
        isAdjourning = true;
    }
}
