using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>The record of a meeting, written from its log: a line in words for each thing that happened in it.</summary>
internal static class Minutes
{
    public static IEnumerable<RecordLine> Of(MeetingView view, Session? before, Recorded<MeetingEvent> recorded)
    {
        var (session, plan) = (view.Session, view.Plan!);
        return recorded.Event switch
        {
            MeetingEvent.Scheduled e => Line($"Scheduled by {e.By.DisplayName}"),
            MeetingEvent.Rearranged e => Line($"Time, place or title changed by {e.By.DisplayName}"),
            MeetingEvent.Cancelled e => Line($"Canceled by {e.By.DisplayName}: {e.Reason}"),
            MeetingEvent.ItemAdded or MeetingEvent.ItemChanged or MeetingEvent.ItemMoved or MeetingEvent.ItemRemoved => [],
            MeetingEvent.AgendaPosted e => Line($"{(e.Revision == 1 ? "Agenda" : $"Agenda, revision {e.Revision},")} posted by {e.By.DisplayName}{(e.InTime ? "" : ", later than the notice hours")}"),
            MeetingEvent.ItemTabled e => Line($"“{e.Item.Text.Title}” tabled to “{e.ToTitle}” by {e.By.DisplayName}"),
            MeetingEvent.ItemTakenOver e => Line($"“{e.Item.Text.Title}” came from an earlier meeting, which tabled it"),
            MeetingEvent.ItemPulled e => Line($"“{Item(e.Item)}” pulled from the consent calendar by {Name(e.Seat)}{For(e.Seat)}"),
            MeetingEvent.Excepted e => Line($"{Name(e.Seat)} is recorded {Word(e.Choice)} on item {Place(e.Item)} of the consent calendar{For(e.Seat)}"),
            MeetingEvent.Resolved => [],
            MeetingEvent.RollOpened e => Line(session!.IsByCity
                ? $"Roll opened by {e.By.DisplayName}: {session.Filled} member cities, {e.Vacancies} of them without a delegate"
                : $"Roll opened by {e.By.DisplayName}: {e.Seats.Length} seats filled, {e.Vacancies} vacant"),
            MeetingEvent.CalledToOrder e => Line($"Called to order by {e.By.DisplayName}; present {session!.Attending}, quorum {session.QuorumNeeded}"),
            MeetingEvent.RollRevised e => Line("The roster changed: " + string.Join("; ",
            [
                .. e.Vacated.Concat(e.Emptied).Select(seat => before!.Find(seat)!.Called).OfType<string>().Select(name => $"{name} no longer sits"),
                $"{session!.Seats.Count} seats filled, {e.Vacancies} vacant, quorum {session.QuorumNeeded}",
            ])),
            MeetingEvent.RollClosed e => Line($"Roll closed again by {e.By.DisplayName}: it was opened by mistake, and no business was done"),
            MeetingEvent.CallToOrderUndone e => Line($"Call to order undone by {e.By.DisplayName}: no business was done"),
            MeetingEvent.Recessed => Line("Recess"),
            MeetingEvent.Resumed => Line("Resumed"),
            MeetingEvent.Adjourned => Line("Adjourned"),
            MeetingEvent.ChairTaken e => Line($"{e.By.DisplayName} took the chair"),
            MeetingEvent.ProTemNamed e => Line($"Neither chair nor vice chair being able to preside, the body named {Name(e.Seat)} to do so"),
            MeetingEvent.ItemCalled e => Line($"Item {Place(e.Item)} called: {Item(e.Item)}"),
            MeetingEvent.StageOpened or MeetingEvent.TakenOffList or MeetingEvent.AskedToSpeak or MeetingEvent.TimeExtended or MeetingEvent.SpeechEnded or MeetingEvent.SpeakerSkipped => [],
            MeetingEvent.SpeechesLimited e => Line(string.Create(CultureInfo.InvariantCulture, $"Each speaks for {e.Seconds / 60}:{e.Seconds % 60:00} at most")),
            MeetingEvent.NominationsOpened => Line("Nominations were opened"),
            MeetingEvent.Nominated e => Line($"{Name(e.Seat)}{For(e.Seat)} nominated {e.Name}"),
            MeetingEvent.NominationsClosed => Line("There were no more names, and nominations were closed"),
            MeetingEvent.ItemFinished e => Line($"Item {Place(e.Item)} {(session!.WithoutQuorum.Contains(e.Item) ? "put off: without those recused from it there was no quorum" : "finished")}"),
            MeetingEvent.CheckedIn e => Line($"{e.Name.DisplayName} checked in, {(e.IsRemote ? "remote" : "in the room")}{For(e.Seat)}"),
            MeetingEvent.SteppedOut e => Line($"{Name(e.Seat)} stepped out{For(e.Seat)}"),
            MeetingEvent.Returned e => Line($"{Name(e.Seat)} returned{For(e.Seat)}"),
            MeetingEvent.Left e => Line($"{Name(e.Seat)} {(e.WasMistaken ? "had been checked in by mistake" : "left")}{For(e.Seat)}"),
            MeetingEvent.Recused e => Line($"{Name(e.Seat)} recused from item {Place(e.Item)}{(e.IsLate ? ", declared late" : "")}{For(e.Seat)}: {e.Interest}{(Marks(before!.Find(e.Seat)!.Occupant!.Value, e.Item) is { Length: > 0 } votes ? $" (voted on it before, in vote {votes}: marked there)" : "")}"),
            MeetingEvent.RecusalTakenBack e => Line($"{before!.RecusalOf(e.Member, e.Item)!.Name} is not recused from item {Place(e.Item)} any more: the recusal was taken back{By(e.Member)}{(Marks(e.Member, e.Item) is { Length: > 0 } votes ? $" (no longer marked in vote {votes})" : "")}"),
            MeetingEvent.Recognised e => Line($"{Speaker(before!.Speakers.First(speaker => speaker.Speaker == e.Speaker))} spoke"),
            MeetingEvent.ListClosed => Line("The list of speakers was closed"),
            MeetingEvent.ListOpened => Line("The list of speakers was opened"),
            MeetingEvent.Moved e => Line($"Moved by {Name(e.Seat)}{For(e.Seat)}, {Kind(e.Kind)}: “{MotionText.Of(e.Words)}”"),
            MeetingEvent.Seconded e => Line($"Seconded by {Name(e.Seat)}{For(e.Seat)}"),
            MeetingEvent.TakenUpWithoutSecond => Line("The chair took the motion up without a second"),
            MeetingEvent.DiedForWantOfSecond => Line("The motion had no second"),
            MeetingEvent.RuledInOrder e => Line($"The chair ruled {Kind(e.Kind)} in order: {e.Reason}"),
            MeetingEvent.ActRuledInOrder e => Line($"The chair ruled {RuleSet.Rosenberg.NameOf(Move.Of(e.Act))} in order: {e.Reason}"),
            MeetingEvent.MotionWithdrawn => Line("The motion was withdrawn"),
            MeetingEvent.AmendedByConsent e => Line($"By consent of {(before!.Top is { Second: null } ? "its mover" : "mover and seconder")} the motion reads “{MotionText.Of(e.Words)}”"),
            MeetingEvent.PointRaised e => Line($"Point of order by {Name(e.Seat)}{For(e.Seat)}: {e.Words}"),
            MeetingEvent.PointRuledOn e => Line($"The chair ruled the point {(e.IsWellTaken ? "well taken" : "not well taken")}: {e.Reason}"),
            MeetingEvent.VoteOpened { TakenOnPaper: not null } e => Line($"Vote {e.Vote}, taken on paper, is entered: “{MotionText.Of(session!.Top!.Words)}”", e.Vote),
            MeetingEvent.VoteOpened e => Line($"Vote {e.Vote} opened, {Method(e.Method)}: “{MotionText.Of(session!.Top!.Words)}”", e.Vote),
            MeetingEvent.Voted e => Line($"{Name(e.Seat)}: {Word(e.Choice)}{(view.BallotOf(e.Vote, e.Seat)?.Before is { } cast ? $" in place of {Word(cast)}" : "")}{(session?.Vote?.TakenOnPaper is not null ? " (taken on paper)" : For(e.Seat))}", e.Vote, tally: true),
            MeetingEvent.Objected e => Line($"{Name(e.Seat)}{For(e.Seat)} objected: the roll is called", e.Vote),
            MeetingEvent.MoreTimeAsked e => Line($"{Name(e.Seat)}{For(e.Seat)} asked for more time before unanimous consent", e.Vote),
            MeetingEvent.WindowRanOn or MeetingEvent.ReminderSet => [],
            MeetingEvent.BallotTakenOut e => Line($"{Name(e.Seat)}: {Word(before!.Vote!.Ballots[e.Seat.Value])}, entered by mistake, is taken out", e.Vote, tally: true),
            MeetingEvent.DidNotAnswer e => Line($"{Name(e.Seat)}: called, did not answer", e.Vote, tally: true),
            MeetingEvent.MarkedSilent e => Line($"{Name(e.Seat)}: {(e.Silence == Silence.Unreachable ? "could not be reached" : session?.Vote?.TakenOnPaper is not null ? "present, not voting (taken on paper)" : "present, called twice, did not vote")}", e.Vote, tally: true),
            MeetingEvent.AllMarkedSilent e => Line(
                $"Present, no answer, marked as not voting: {string.Join("; ", e.Seats.Select(Name).Order(SearchText.Alphabetical))}", e.Vote, tally: true),
            MeetingEvent.SilenceTakenBack e => Line($"{Name(e.Seat)}: the last entry was a mistake, and is taken out", e.Vote, tally: true),
            MeetingEvent.HandsEntered e => Line(string.Create(CultureInfo.InvariantCulture, $"Hands counted: {e.Yes} yes, {e.No} no, {e.Abstain} abstaining"), e.Vote, tally: true),
            MeetingEvent.VoteClosed e =>
            [
                .. Line($"Vote {e.Vote} closed. {e.Why.Sentences[0]} {MotionText.Meaning(plan, session!, session!.Results[^1])} {e.Why.Sentences[1]}", e.Vote),
                .. (e.Apart ?? []).SelectMany(apart => Line($"Item {Place(apart.Item)}, {Item(apart.Item)}: {string.Join(" ", apart.Why.Sentences.Take(2))}", e.Vote)),
            ],
            MeetingEvent.VoteVoided e => Line($"Vote {e.Vote} voided by {e.By.DisplayName}: {e.Reason}", e.Vote),
            // Shown at the line itself.
            MeetingEvent.LineCorrected => [],
            MeetingEvent.MinutesAdopted e => Line($"The minutes of “{Item(e.Item)}” are approved", e.Vote),
            MeetingEvent.AdoptionUndone e => Line($"The minutes of “{Item(e.Item)}” are not approved any more", e.Vote),
            MeetingEvent.MinutesApproved e => Line($"Minutes approved{(e.Corrections > 0 ? " as corrected" : "")} at “{e.Title}”"),
            MeetingEvent.ApprovalUndone => Line("The vote that approved the minutes stands no more: they are a draft again"),
            _ => throw new UnreachableException($"{recorded.Event.GetType().Name} is written nowhere."),
        };

        RecordLine[] Line(string text, int? vote = null, bool tally = false) =>
            [new RecordLine(recorded.Version, recorded.Time, session?.Item ?? before?.Item, vote, tally, text) { IsCorrectable = IsCorrectable(recorded.Event) }];
        // Who leaves before the call to order, or was never there, is named nowhere afterwards.
        Session? Seating(MemberId seat) => session?.Find(seat)?.Occupant is null ? before ?? session : session;
        string Name(MemberId seat) => Seating(seat)?.Find(seat)?.Called ?? seat.Value;
        string Item(int item) => plan.Find(item)?.Text.Title ?? "";
        string Place(int item) => plan.NumberOf(item).ToString(CultureInfo.InvariantCulture);
        // An open vote's ballots are nobody's business yet, nor those that a void vote hides still.
        string Marks(MemberId member, int item) => string.Join(", ", view.BallotsOf(member, item).Select(ballot => ballot.Vote)
            .Where(vote => vote != session!.Vote?.Vote && MeetingSight.HiddenIn(view.State).All(hidden => hidden.Vote != vote)).Distinct());
        string Speaker(ListedSpeaker speaker) => speaker.Name + MotionText.Of(speaker.Entered);
        string For(MemberId seat) => Seating(seat) is { } now ? MotionText.Of(now.EntryOf(seat, recorded.Actor)) : "";
        string By(MemberId member) => MotionText.Of((session ?? before)!.EntryFor(member, recorded.Actor));
    }

    /// <summary>Written as a line that the clerk may correct: what was said and done, but no ballot and no result.</summary>
    public static bool IsCorrectable(MeetingEvent happened) => happened is
        MeetingEvent.Scheduled or MeetingEvent.Rearranged or MeetingEvent.AgendaPosted or MeetingEvent.ItemTabled or MeetingEvent.ItemTakenOver or MeetingEvent.ItemPulled or MeetingEvent.RollOpened or MeetingEvent.CalledToOrder
        or MeetingEvent.Recessed or MeetingEvent.Resumed or MeetingEvent.Adjourned or MeetingEvent.ChairTaken or MeetingEvent.ProTemNamed or MeetingEvent.ItemCalled or MeetingEvent.ItemFinished
        or MeetingEvent.CheckedIn or MeetingEvent.SteppedOut or MeetingEvent.Returned or MeetingEvent.Left or MeetingEvent.Recused or MeetingEvent.RecusalTakenBack or MeetingEvent.Recognised
        or MeetingEvent.ListClosed or MeetingEvent.ListOpened or MeetingEvent.Moved or MeetingEvent.Seconded or MeetingEvent.TakenUpWithoutSecond
        or MeetingEvent.DiedForWantOfSecond or MeetingEvent.RuledInOrder or MeetingEvent.ActRuledInOrder or MeetingEvent.MotionWithdrawn or MeetingEvent.AmendedByConsent or MeetingEvent.PointRaised
        or MeetingEvent.PointRuledOn or MeetingEvent.SpeechesLimited or MeetingEvent.NominationsOpened or MeetingEvent.Nominated or MeetingEvent.NominationsClosed;

    private static string Kind(MotionKind kind) => RuleSet.Rosenberg[kind].Name;

    private static string Method(VoteMethod method) => method switch
    {
        VoteMethod.RollCall => "roll call",
        VoteMethod.UnanimousConsent => "unanimous consent",
        _ => "show of hands",
    };

    private static string Word(Choice choice) => choice switch
    {
        Choice.Yes => "Yes",
        Choice.No => "No",
        _ => "Abstain",
    };
}
