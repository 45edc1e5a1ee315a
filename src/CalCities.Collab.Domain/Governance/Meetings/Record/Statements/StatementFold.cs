using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static System.FormattableString;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

using Statements = ImmutableDictionary<MemberId, ImmutableList<StatementEntry>>;

/// <summary>Each member's statement: what others recorded in their name. A ballot joins it at the close, so it hides nothing.</summary>
internal static class StatementFold
{
    public static Statements After(MeetingView before, MeetingView after, Recorded<MeetingEvent> step)
    {
        if (step.Event is RollClosed)
            return Statements.Empty;
        if (before.Session is not { } session || after.Session is null)
            return before.Statements;

        var entries = step.Event switch
        {
            VoteClosed e => OfBallots(after, e.Vote).Concat(OfSilences(after, e.Vote)).Concat(OfUncounted(before, step)),
            VoteVoided e => before.Statements.Values.SelectMany(own => own).Where(entry => entry.Vote == e.Vote)
                .Select(entry => entry with { Source = $"{entry.Source} This vote is void.".TrimStart() }),
            BallotCorrected e => OfBallots(after, e.Vote),
            CheckedIn e => OfCheckIn(session.Roll, e, step),
            _ => OfAct(before.Plan!, session, step),
        };
        return entries.Aggregate(before.Statements, With);
    }

    private static Statements With(Statements all, StatementEntry entry)
    {
        var own = all.GetValueOrDefault(entry.Member, []);
        var place = own.FindIndex(known => known.Key == entry.Key);
        return all.SetItem(entry.Member, place < 0 ? own.Add(entry) : own.SetItem(place, entry));
    }

    private static IEnumerable<StatementEntry> OfBallots(MeetingView view, int vote)
    {
        var done = view.Session!.Votes.ResultOf(vote)!;
        foreach (var ballot in view.Ballots.GetValueOrDefault(vote)?.Values ?? [])
        {
            var (seat, voter) = (ballot.CastBy.Holder, ballot.CastBy.Occupant!.Value);
            var act = ballot.Choice == Choice.Abstain ? "abstained" : $"voted {ballot.Choice}";
            if (voter != seat)
                yield return OfVote(view, done, seat, seat, $"{AsSubject(ballot.Name)} as alternate, {act}", source: "");
            if (!ballot.IsEntered)
                continue;

            var replaced = done.Vote.Own.TryGetValue(seat.Value, out var own) && own != ballot.Choice
                ? $" It replaced {own}, which was cast on a device."
                : "";
            var entry = OfVote(view, done, voter, seat, MotionEffects.Sentence(act), SourceOf(EntererOf(ballot)) + replaced);
            yield return entry with { Step = new Voted(vote, seat, ballot.Choice) };
        }
    }

    private static IEnumerable<StatementEntry> OfSilences(MeetingView view, int vote)
    {
        var done = view.Session!.Votes.ResultOf(vote)!;
        var source = done.Vote.TakenOnPaper is null ? "Entered when the roll was called." : SourceOf(EnteredBy.Later);
        foreach (var (holder, silence) in done.Vote.Silent)
        {
            if (view.Session.Roll.Find(new(holder)) is not { IsPresent: true, Occupant: { } member } seat)
                continue;

            var act = silence == Silence.NotVoting ? "Did not vote" : "Could not be reached";
            yield return OfVote(view, done, member, seat.Holder, act, source) with { Step = new MarkedSilent(vote, seat.Holder, silence) };
        }
    }

    /// <summary>A No or an abstention on a consent item is dropped if its member is marked as away when the calendar is voted on.</summary>
    private static IEnumerable<StatementEntry> OfUncounted(MeetingView before, Recorded<MeetingEvent> step) =>
        from item in before.Session!.Top?.Covers ?? []
        from exception in before.Session!.Business.ExceptionsOn(item)
        let seat = before.Session!.Roll.Find(new(exception.Key))
        where exception.Value != Choice.Yes && seat is { IsPresent: false, Occupant: not null }
        let away = before.StatementOf(seat!.Occupant!.Value).FindLast(entry => entry.Step is SteppedOut or Left)
        where away is not null
        let words = $"Was marked as away, so the {exception.Value} on {TitleOf(before.Plan!, item)} was not counted."
        select away with { Key = Invariant($"{step.Version}-uncounted-{item}"), Words = words, Items = [item] };

    private static StatementEntry OfVote(MeetingView view, VoteDone done, MemberId member, MemberId seat, string act, string source)
    {
        var (number, motion) = (done.Vote.Vote, done.Motion);
        var matter = motion.Item is null || !motion.Covers.IsEmpty ? "" : $", on {Announcement.MatterOf(view.Plan!, motion)}";
        var words = Ended(Invariant($"{act} in vote {number}: {NameOf(motion.Kind, motion.Words)}{matter}"));
        return new(member, Invariant($"vote-{number}{(source == "" ? "-alternate" : "")}"), words, source)
        {
            Vote = number,
            Seat = seat,
            Items = [.. motion.Items],
            IsLate = view.Session!.Roll.IsEnteredLater,
        };
    }

    /// <summary>Whoever loses the seat by it is told too.</summary>
    private static IEnumerable<StatementEntry> OfCheckIn(Roll roll, CheckedIn e, Recorded<MeetingEvent> step)
    {
        var (seat, at) = (roll.Find(e.Seat)!, TimeOf(roll, step));
        if (Entered(roll, step, e.Occupant, e.Seat, $"Checked in{(e.IsRemote ? " remotely" : "")}{at}") is { } entry)
            yield return entry;
        if (seat.Occupant == e.Occupant)
            yield break;

        MemberId?[] others = [e.Seat, seat.IsOccupied ? seat.Occupant : null];
        var words = Ended($"{AsSubject(e.Name.DisplayName)} took the seat{(e.Occupant == e.Seat ? "" : " as alternate")}{at}");
        foreach (var other in others.OfType<MemberId>().Distinct().Where(one => one != e.Occupant && one != step.Actor.Member))
            yield return new(other, KeyOf(step), words, "") { Seat = e.Seat, Line = step.Version, IsLate = roll.IsEnteredLater };
    }

    private static IEnumerable<StatementEntry> OfAct(MeetingPlan plan, Session session, Recorded<MeetingEvent> step)
    {
        var (roll, happened) = (session.Roll, step.Event);
        var seat = happened switch
        {
            MotionWithdrawn or AmendedByConsent => session.Top?.Mover,
            RecusalTakenBack e => roll.SeatOf(e.Member)?.Holder ?? e.Member,
            NominationAnswered e => e.Member,
            _ => StepSeats.Of(happened),
        };
        var member = (happened as RecusalTakenBack)?.Member ?? (happened as NominationAnswered)?.Member
            ?? (seat is { } named ? roll.FindEver(named)?.Occupant : null);
        if (member is null || ActOf(session, step) is not { } act)
            return [];

        var item = happened is SteppedOut or Returned or Left ? null : CorrectableSteps.ItemNamedBy(happened) ?? session.Item;
        var entry = Entered(roll, step, member.Value, seat!.Value, item is { } on ? $"{act}, on {TitleOf(plan, on)}" : act);
        if (entry is null)
            return [];

        var replaced = happened is Excepted apart && session.Business.ExceptionOf(apart.Item, apart.Seat) is not Choice.Yes and var was
            ? $" It replaced {was}."
            : "";
        return [entry with { Source = entry.Source + replaced, Items = item is null ? [] : [item.Value] }];
    }

    /// <summary>Null for a step that records no attendance, motion or vote.</summary>
    private static string? ActOf(Session session, Recorded<MeetingEvent> step) => step.Event switch
    {
        SteppedOut => $"Stepped out{TimeOf(session.Roll, step)}",
        Returned => $"Returned{TimeOf(session.Roll, step)}",
        Left { WasMistaken: true } => "Was not there, and had been checked in by mistake",
        Left => $"Left{TimeOf(session.Roll, step)}",
        Recused e => $"Was recused because of “{e.Interest}”",
        RecusalTakenBack => "Withdrew the recusal",
        Moved e => $"Made the {NameOf(e.Kind, e.Words)}",
        Seconded => $"Seconded the {NameOf(session.Top!.Kind, session.Top.Words)}",
        MotionWithdrawn => $"Withdrew the {NameOf(session.Top!.Kind, session.Top.Words)}",
        AmendedByConsent e => $"Agreed to reword the {MotionMinutes.NameOf(session.Top!.Kind)} as “{e.Words.InWords().TrimEnd('.')}”",
        ItemPulled => "Asked for a vote apart from the consent calendar",
        Excepted e => e.Choice == Choice.Abstain ? "Abstained" : $"Voted {e.Choice}",
        Nominated { Member: null } e => $"Nominated {e.Name}",
        Nominated e => $"Nominated {AsSubject(e.Name)} for {session.Business.Election!.Office.Title}",
        NominationSeconded e => $"Seconded the nomination of {session.Business.Election!.Find(e.Member)!.Name}",
        NominationAnswered e => $"{(e.Accepts ? "Accepted" : "Declined")} the nomination for {session.Business.Election!.Office.Title}",
        PointRaised => "Raised a point of order",
        Objected or RollCallDemanded => "Asked for a roll call",
        _ => null,
    };

    /// <summary>Null if the member took the step.</summary>
    private static StatementEntry? Entered(Roll roll, Recorded<MeetingEvent> step, MemberId member, MemberId seat, string act)
    {
        var by = roll.EntryFor(member, step.Actor);
        if (by == EnteredBy.Themselves)
            return null;

        return new(member, KeyOf(step), Ended(act), SourceOf(by))
        {
            Seat = seat,
            Line = step.Version,
            Step = step.Event,
            IsLate = roll.IsEnteredLater,
        };
    }

    /// <summary>A step that a correction added shares its line with another.</summary>
    private static string KeyOf(Recorded<MeetingEvent> step) => Invariant($"{step.Version}-{Kinds.OfTheHub.NameOf(step.Event)}");

    private static string NameOf(MotionKind kind, MotionWords words) => $"{MotionMinutes.NameOf(kind)} “{words.InWords().TrimEnd('.')}”";

    private static string TimeOf(Roll roll, Recorded<MeetingEvent> step) => roll.IsEnteredLater ? "" : $" at {California.Time(step.Time)}";

    private static EnteredBy EntererOf(Ballot ballot) => ballot switch
    {
        { IsOnPaper: true } => EnteredBy.Later,
        { IsEnteredByChair: true } => EnteredBy.Chair,
        { IsEnteredBySecretary: true } => EnteredBy.Secretary,
        _ => EnteredBy.Clerk,
    };

    private static string SourceOf(EnteredBy by) =>
        $"{MotionEffects.Sentence(by == EnteredBy.Later ? DecisionWords.FromPaper : by.Suffix().Trim(' ', '(', ')'))}.";
}
