using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

// A meeting that goes by a script, whatever the clerk enters. She slips once, and corrects it when the script says.
public sealed partial class League
{
    /// <summary>The corrections that will set the record right.</summary>
    private readonly List<FactCorrection> owed = [];

    private Slip slip;
    private MeetingId scripted;

    public static IReadOnlyDictionary<MemberId, Byline> Names =>
        Mayors.Zip(Towns).ToDictionary(mayor => mayor.First, mayor => new Byline("Mayor", mayor.Second, null, Duty.None));

    private MeetingView Scripted => View(scripted);

    /// <summary>With <see cref="Slip.None"/> the clerk enters everything as it happens.</summary>
    public MeetingId Hold(MeetingScript script, Slip made)
    {
        var body = Bodies[script.Body];
        Adjourn();
        (scripted, slip) = (Coming(body, 0), made);
        for (var which = 0; which <= script.Items.Length; which++)
            WriteItem(scripted, which, how: 0);
        WaitForNextMeeting(body, writesAnItem: false);
        var items = Scripted.Plan!.Items.Where(item => item.Text.Kind == ItemKind.Action).Select(item => item.Item).ToList();
        var (fourth, fifth) = (Mayors[3], SeatedIn(body).Except(Mayors[..4]).Single());

        Enter(new MeetingCommand.OpenRoll(body));
        foreach (var mayor in CheckedIn(fourth, fifth))
            Enter(new MeetingCommand.CheckIn(mayor, mayor, IsRemote: false));
        Enter(new MeetingCommand.CallToOrder { Officer = Mayors[0] });
        foreach (var (place, item) in script.Items.Index())
        {
            // An own ballot rules most corrections out, so neither story has one where the clerk slips.
            var played = place == script.SlipsAt ? item with { HasOwnBallot = false } : item;
            TakeUp(played, items[place], spare: items[^1], place == script.SlipsAt ? slip : Slip.None, script.IsUndone);
            if (place == script.CorrectsAfter)
                CorrectAll();
        }

        Enter(new MeetingCommand.Adjourn());
        return scripted;
    }

    public void CorrectAll()
    {
        foreach (var fact in owed)
        {
            Enter(new MeetingCommand.ProposeCorrection(fact, "A slip"));
            var (number, proposed) = Scripted.Plan!.Minutes.Proposed.Single();
            var shown = FactRules.Preview(Scripted, proposed.Proposal, Person(Mayors[0]), Hub.Now).Preview!.Corrected;
            Must(scripted.Stream, new MeetingCommand.ConfirmCorrection(number, shown.Results.Length), Chair);
            Tell($"Corrected: {shown.What}");
        }

        owed.Clear();
        slip = slip is Slip.Ghost or Slip.Missed or Slip.WrongMember ? Slip.None : slip;
    }

    /// <summary>The Board adopts whatever it is given.</summary>
    public MeetingId? BoardMeets()
    {
        if (!Docket(GroupId.Board).Entries.Any(entry => entry.From is not null))
            return null;
        Begin(GroupId.Board, writesAnItem: false);
        var meeting = Room.Meeting;
        while (CallNext(0) && Make(MotionKind.Main, Up.Text is { Kind: ItemKind.Action, Recommends: { } given } ? given : Words(0)))
            Vote(how: 0);
        Adjourn();
        return meeting;
    }

    private void Enter(MeetingCommand command) => Must(scripted.Stream, command, Clerk);

    private long LineOf<TEvent>() => Scripted.State.Journal.Steps.FindLast(step => step.Event is TEvent)!.Version;

    /// <summary>The fourth member attends, and the fifth doesn't.</summary>
    private IEnumerable<MemberId> CheckedIn(MemberId fourth, MemberId fifth)
    {
        FactCorrection? correction = slip switch
        {
            Slip.Ghost => new FactCorrection.Absent(fifth),
            Slip.Missed => new FactCorrection.Attended(fourth, fourth, IsRemote: false, null, null),
            Slip.WrongMember => new FactCorrection.OtherMember(fifth, fourth),
            _ => null,
        };
        if (correction is not null)
            owed.Add(correction);
        MemberId[] others = slip switch { Slip.Ghost => [fourth, fifth], Slip.Missed => [], Slip.WrongMember => [fifth], _ => [fourth] };
        return [.. Mayors[..3], .. others];
    }

    private void TakeUp(ScriptedItem item, int number, int spare, Slip here, bool isUndone)
    {
        StrayStep(spare, here, isUndone);
        var isWrongItem = here == Slip.WrongItem && Scripted.Plan!.Find(number)!.Text.Resolution is null
            && Scripted.Plan.Find(spare)!.Text.Resolution is null;
        Enter(new MeetingCommand.CallItem(isWrongItem ? spare : number));
        var called = LineOf<MeetingEvent.ItemCalled>();
        if (isWrongItem)
            owed.Add(new FactCorrection.OtherItem(called, number));

        if (here == Slip.StrayMotion)
        {
            Enter(new MeetingCommand.MakeMotion(Mayors[1], MotionKind.Main, Words(item.Words + 1)) { SecondedBy = Mayors[2] });
            var stray = LineOf<MeetingEvent.Moved>();
            Enter(new MeetingCommand.WithdrawMotion(Floor.Top!.Motion));
            owed.Add(new FactCorrection.NeverHappened(stray));
        }

        MainMotion(item, here, isUndone);
        if (item.Then is { } kind)
            SecondMotion(item, kind);
        if (Floor.Top is not null)
            TakeVote(item.Method, item.Ayes, here == Slip.WrongCount, isOwn: item.HasOwnBallot);
        if (Floor.Item is not null)
            Enter(new MeetingCommand.FinishItem());
    }

    private void StrayStep(int spare, Slip here, bool isUndone)
    {
        (MeetingCommand First, MeetingCommand? Second)? steps = here switch
        {
            Slip.StrayItem => (new MeetingCommand.CallItem(spare), new MeetingCommand.FinishItem()),
            Slip.StrayRecess => (new MeetingCommand.Recess(), new MeetingCommand.Resume()),
            Slip.Adjourned => (new MeetingCommand.Adjourn(), null),
            _ => null,
        };
        if (steps is not var (first, second))
            return;
        Enter(first);
        if (isUndone)
        {
            Enter(new MeetingCommand.Undo(Scripted.LastStep!.Line));
            return;
        }

        var line = Scripted.State.Journal.Steps
            .FindLast(step => step.Event is MeetingEvent.ItemCalled or MeetingEvent.Recessed or MeetingEvent.Adjourned)!.Version;
        owed.Add(new FactCorrection.NeverHappened(line));
        if (second is null)
            CorrectAll();
        else
            Enter(second);
    }

    private void MainMotion(ScriptedItem item, Slip here, bool isUndone)
    {
        var truly = new MeetingCommand.MakeMotion(Mayors[1], MotionKind.Main, Words(item.Words)) { SecondedBy = Mayors[2] };
        var entered = here switch
        {
            Slip.WrongMover when item.Words % 2 == 0 => truly with { Seat = Mayors[0] },
            Slip.WrongMover => truly with { Seat = Mayors[2], SecondedBy = Mayors[1] },
            Slip.WrongWords => truly with { Words = Words(item.Words + 1) },
            _ => truly,
        };
        Enter(entered);
        var line = LineOf<MeetingEvent.Moved>();
        if (entered == truly)
            return;
        if (isUndone)
        {
            Enter(new MeetingCommand.Undo(line));
            Enter(truly);
            return;
        }

        owed.Add(here == Slip.WrongMover ? new FactCorrection.Member(line, Mayors[1]) : new FactCorrection.Wording(line, truly.Words));
    }

    /// <summary>All vote alike on it, so that no slip changes what the body does next.</summary>
    private void SecondMotion(ScriptedItem item, MotionKind kind)
    {
        if (Up.Text.Resolution is not null)
            return;
        var motion = new MeetingCommand.MakeMotion(Mayors[2], kind, kind == MotionKind.Amend ? Words(item.Words + 2) : new(null, "", ""))
        {
            SecondedBy = Mayors[1],
            RefersTo = kind == MotionKind.Refer ? Scripted.Plan!.Group == Eq ? Housing : Eq : null,
            PostponesTo = kind == MotionKind.Postpone ? Later(Scripted, 0) : null,
        };
        if (Try(scripted.Stream, motion, Clerk))
            TakeVote(VoteMethod.RollCall, ayes: item.Ayes % 2 == 0 ? 5 : 0, isWrong: false, isOwn: false);
    }

    /// <summary>The first so many of the four who attend vote Yes. Whoever is checked in by mistake is entered as Yes too.</summary>
    private void TakeVote(VoteMethod method, int ayes, bool isWrong, bool isOwn)
    {
        var motion = Floor.Top!;
        if (!Try(scripted.Stream, new MeetingCommand.OpenVote(motion.Motion, method), Clerk))
            Enter(new MeetingCommand.OpenVote(motion.Motion, method = VoteMethod.RollCall));
        var (vote, yes) = (Floor.Vote!.Vote, Math.Min(ayes, 4));
        Tell($"Vote {vote} ({method}) on “{motion.Words.InWords()}” has {yes} of 4.");
        if (method == VoteMethod.Voice)
        {
            Enter(new MeetingCommand.DeclareVoiceVote(vote, yes > 2 != isWrong));
            if (isWrong)
                owed.Add(new FactCorrection.VoiceResult(vote, yes > 2));
            return;
        }

        foreach (var seat in Floor.Taking.Select(seat => seat.Holder).ToList())
        {
            var place = slip == Slip.WrongMember ? Math.Min(Mayors.IndexOf(seat), 3) : Mayors.IndexOf(seat);
            var (isYes, isMisheard) = (place < yes || (place > 3 && yes > 0), isWrong && place == 2);
            if (isOwn && place == 1)
                Must(scripted.Stream, new MeetingCommand.Cast(vote, seat, ChoiceOf(isYes), motion.Wording), Person(seat));
            else
                Enter(new MeetingCommand.EnterBallot(vote, seat, ChoiceOf(isYes != isMisheard), motion.Wording, Replaces: false));
            if (isMisheard)
                owed.Add(new FactCorrection.Ballot(vote, seat, ChoiceOf(isYes)));
        }

        if (slip == Slip.Missed)
            owed.Add(new FactCorrection.Ballot(vote, Mayors[3], ChoiceOf(yes == 4)));
        Enter(new MeetingCommand.CloseVote(vote));

        static Choice ChoiceOf(bool isYes) => isYes ? Choice.Yes : Choice.No;
    }
}
