using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Simulation;

// What really happens in a scripted meeting, and beside each step how the clerk can get it wrong. The seed alone decides what happens.
public sealed partial class League
{
    /// <summary>Who is really in the room, with the time of a late arrival.</summary>
    private readonly Dictionary<MemberId, DateTimeOffset?> present = [];

    private Random script = new(0);
    private MemberId? recused;

    /// <summary>An item that the meeting doesn't reach.</summary>
    private int spare;

    public static IReadOnlyDictionary<MemberId, Byline> Names =>
        Mayors.Zip(Towns).ToDictionary(mayor => mayor.First, mayor => new Byline("Mayor", mayor.Second, null, Duty.None));

    /// <summary>The Board had its turn before the correction.</summary>
    public bool IsBoardFirst { get; private set; }

    /// <summary>The first three members stay throughout, and make a quorum. The fourth may leave, and the fifth may come late.</summary>
    private static MemberId Fourth => Mayors[3];

    private MemberId Fifth => SeatedIn(Scripted.Plan!.Group).Except(Mayors[..4]).Single();

    /// <summary>Without a slip, the clerk enters everything as it happens.</summary>
    public MeetingId Hold(GroupId body, int seed, PlannedSlip? slip)
    {
        (script, planned) = (new(seed), slip);
        var (count, hasCalendar) = (1 + script.Next(3), OneIn(3));
        Prepare(body, count + 1, hasCalendar);
        var items = Scripted.Plan!.Items.Where(item => item.Text.Kind == ItemKind.Action).Select(item => item.Item).ToList();
        var (arrival, leaving, handover, recess) = (script.Next(4), script.Next(5), script.Next(8), script.Next(6));
        spare = items[^1];

        Open(body);
        if (hasCalendar)
            TakeUpCalendar();
        foreach (var (place, item) in items.Take(count).Index())
        {
            if (place == arrival)
                ArriveLate();
            if (place == leaving)
                LeaveEarly();
            if (place == handover)
                HandOverTheChair();
            TakeUp(() => item, isPulled: false);
            if (place == recess)
                Pause();
        }

        ClerkEnters(new Adjourn(), Late());
        return scripted;
    }

    /// <summary>The Board adopts whatever it is given.</summary>
    public MeetingId? BoardMeets()
    {
        IsBoardFirst = true;
        if (!Docket(GroupId.Board).Entries.Any(entry => entry.From is not null))
            return null;
        Begin(GroupId.Board, writesAnItem: false);
        var meeting = Room.Meeting;
        while (CallNext(0) && Make(MotionKind.Main, Up.Text is { Kind: ItemKind.Action, Recommends: { } given } ? given : Words(0)))
            Vote(how: 0);
        Adjourn();
        return meeting;
    }

    private bool OneIn(int times) => script.Next(times) == 0;

    private void Prepare(GroupId body, int actionItems, bool hasCalendar)
    {
        const int ForAction = 0, OnConsent = 2;
        Adjourn();
        scripted = Coming(body, 0);
        SendMotion(body, script.Next(2), script.Next(3));
        var rules = ((GroupFact)Hub.FactOf(body.Stream)!).Rules;
        Must(body.Stream, new GroupCommand.SetRules(rules with { AllowsVoiceVote = true }), By.TheHub);
        for (var which = 0; which < actionItems; which++)
            WriteItem(scripted, which, ForAction);
        for (var which = 0; hasCalendar && which < Bills.Length; which++)
            WriteItem(scripted, which, OnConsent);
        foreach (var title in hasCalendar ? ["Work plan", "Budget", "Meeting dates"] : Array.Empty<string>())
            Enter(new AddItem(new(ItemKind.Consent, title, null, new(null, "", "Approve it"), [])));
        WaitForNextMeeting(body, writesAnItem: false);
        laterMeetings = OneIn(2) ? [Schedule(body, days: 30), Schedule(body, days: 60)] : [];
        opened = Hub.Now.AddSeconds(60 - Hub.Now.Second);
    }

    private void Open(GroupId body)
    {
        ClerkEnters(new OpenRoll(body), new Mistake(Slip.StrayStart, enterTruly =>
        {
            enterTruly();
            Enter(new CheckIn(Mayors[0], Mayors[0], IsRemote: false));
            Enter(new CallToOrder { Officer = Mayors[0] });
            CorrectFact(scripted, new RecordCorrection.NeverHappened(Scripted.Version));
            enterTruly();
        }));
        var absent = new CheckIn(Fifth, Fifth, IsRemote: false);
        foreach (var mayor in Mayors[..4])
        {
            var truly = new CheckIn(mayor, mayor, IsRemote: false);
            present[mayor] = null;
            ClerkEnters(truly,
                Missed(Slip.MissedMember, Attended(mayor)),
                Wrong(Slip.WrongPlace, truly with { IsRemote = true }, _ => [Attended(mayor)]),
                Wrong(Slip.WrongMember, absent, _ => [new RecordCorrection.OtherMember(Fifth, mayor)]),
                Stray(Slip.Ghost, absent, fix: new RecordCorrection.Absent(Fifth)));
        }

        ClerkEnters(new CallToOrder { Officer = Mayors[0] }, Late(), Mistimed(Slip.WrongDay, TimeSpan.Zero, fix: null),
            Wrong(Slip.WrongOfficer, new CallToOrder { Officer = Mayors[1] }, line => [new RecordCorrection.Presided(line, Mayors[0])]));
    }

    private RecordCorrection.Attended Attended(MemberId mayor) => new(mayor, mayor, IsRemote: false, present[mayor], Left: null);

    private void ArriveLate()
    {
        if (Floor.Roll.Find(Fifth)!.IsOccupied)
            CorrectAll();
        present[Fifth] = StepTime;
        ClerkEnters(new CheckIn(Fifth, Fifth, IsRemote: false), Late(Attended(Fifth)), Missed(Slip.MissedMember, Attended(Fifth)));
    }

    private void LeaveEarly()
    {
        var (stayed, other) = (Attended(Fourth), present.ContainsKey(Fifth) ? Fifth : Mayors[2]);
        var left = stayed with { Left = StepTime };
        // A correction that is still to come must say when she left.
        if (owed.IndexOf(stayed) is >= 0 and var place && Floor.Roll.Find(Fourth)!.IsPresent)
            owed[place] = left;
        present.Remove(Fourth);
        ClerkEnters(new Leave(Fourth), Late(left), Missed(Slip.MissedLeaving, left),
            Wrong(Slip.WrongLeaver, new Leave(other), _ => [Attended(other), left]));
    }

    private void HandOverTheChair()
    {
        if (Floor.Roll.Presiding == Mayors[1])
            CorrectAll();
        ClerkEnters(new TakeTheChair { Officer = Mayors[1] }, Late());
    }

    private void Pause()
    {
        var (subject, report) = OneIn(3) ? (null, null) : ("Pending litigation", "No action was taken");
        ClerkEnters(new Recess { ClosedSessionOn = subject }, Late(), Misworded(new Recess { ClosedSessionOn = "Personnel" }, subject));
        ClerkEnters(new Resume { Report = report }, Late(), Misworded(new Resume { Report = "It was settled" }, report));

        Mistake? Misworded(MeetingCommand wrong, string? words) =>
            words is null ? null : Wrong(Slip.WrongClosedSession, wrong, line => [new RecordCorrection.ClosedSession(line, words)]);
    }

    /// <summary>One item is pulled: before the calendar is called, after that, or after it is moved.</summary>
    private void TakeUpCalendar()
    {
        var items = Scripted.Plan!.OnCalendar(Floor).Select(item => item.Item).ToArray();
        script.Shuffle(items);
        var (pulled, other, when) = (items[0], items[1], script.Next(3));
        PullIf(when == 0);
        ClerkEnters(() => new CallItem(Scripted.Plan!.OnCalendar(Floor).First().Item));
        PullIf(when == 1);
        MoveAndSecond(new(Mayors[1], MotionKind.Main, Words(0)), wrongly: null);
        PullIf(when == 2);
        TakeVote(isSubsidiary: false, allowsOwnBallot: false);
        ClerkEnters(new FinishItem());
        TakeUp(() => Scripted.Plan!.Pulled.Contains(pulled) ? pulled : other, isPulled: true);

        void PullIf(bool isNow)
        {
            if (!isNow)
                return;
            ClerkEnters(new PullItem(pulled, Mayors[2]),
                Wrong(Slip.WrongPull, new PullItem(other, Mayors[2]), line => [new RecordCorrection.OtherItem(line, pulled)]),
                Wrong(Slip.WrongPuller, new PullItem(pulled, Mayors[0]), line => [new RecordCorrection.Member(line, Mayors[2])]),
                Stray(Slip.StrayPull, new PullItem(other, Mayors[0])));
        }
    }

    private void TakeUp(Func<int> item, bool isPulled)
    {
        // A member's own ballot ties a vote to its words and its item, so those slips need an item without one.
        var hasOwnBallot = !isPulled && OneIn(3);
        var isResolution = Scripted.Plan!.Find(item())!.Text.Resolution is not null;
        var otherItem = Wrong(Slip.WrongItem, new CallItem(spare), line => [new RecordCorrection.OtherItem(line, item())]);
        ClerkEnters(() => new CallItem(item()), hasOwnBallot || isResolution ? null : otherItem,
            Floor.Roll.Presiding == Mayors[0] ? Stray(Slip.StrayChair, new TakeTheChair { Officer = Mayors[1] }) : null,
            Stray(Slip.StrayRecusal, new Recuse(Mayors[2], item(), "None"), fix: new RecordCorrection.Recusal(Mayors[2], item(), null)));
        if (OneIn(3) && present.ContainsKey(Fourth))
            RecuseFourth();
        if (OneIn(5) && !isResolution)
            EndWithoutVote();
        else
            Debate(hasOwnBallot);
        recused = null;
    }

    private void RecuseFourth()
    {
        var truly = new Recuse(Fourth, Up.Item, "Owns land nearby");
        var (fix, other) = (new RecordCorrection.Recusal(Fourth, Up.Item, truly.Interest), present.ContainsKey(Fifth) ? Fifth : Mayors[2]);
        recused = Fourth;
        ClerkEnters(truly, Missed(Slip.MissedRecusal, fix), Wrong(Slip.WrongInterest, truly with { Interest = "Rents" }, _ => [fix]),
            Wrong(Slip.WrongRecusal, truly with { Seat = other }, line => [new RecordCorrection.Member(line, Fourth)]));
    }

    private void EndWithoutVote()
    {
        var endings = Enum.GetValues<ItemEnding>();
        script.Shuffle(endings);
        var truly = new FinishItem { Ending = endings[0], Direction = "Staff will report back" };
        ClerkEnters(truly, Wrong(Slip.WrongEnding, truly with { Ending = endings[1] },
            line => [new RecordCorrection.Ending(line, endings[0], truly.Direction)]));
    }
}
