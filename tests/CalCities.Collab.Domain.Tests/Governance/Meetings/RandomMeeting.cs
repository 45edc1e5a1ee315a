using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>
/// A meeting drawn from a seed, under rules drawn from it: half of its acts bring the business on, the others are anybody's anything, and
/// seats change meanwhile.
/// </summary>
internal sealed class RandomMeeting
{
    private static readonly MeetingId Earlier = new("may"), Later = new("july");
    private static readonly Actor.Person[] Members = [.. Seated, Partner];

    private readonly Random random;
    private readonly Queue<(Actor, MeetingCommand)> prepared = [];
    private GroupFact group;
    private DateTimeOffset time = By.Start;
    private int lastSpeaker;

    public RandomMeeting(int seed)
    {
        random = new(seed);
        var rules = BodyRules.OfTheLeague with
        {
            Order = Any<RulesOfOrder>(),
            Tie = Any<TieRule>(),
            Tally = Any<TallyPolicy>(),
            Quorum = OneIn(2) ? QuorumRule.MajorityOfSeats : QuorumRule.Fixed(3),
            ChairBreaksTies = OneIn(4),
            RemoteMakesRollCall = OneIn(3),
            AllowsVoiceVote = !OneIn(4),
        };
        group = EqGroup with { Rules = rules, Power = OneIn(8) ? Any<GroupPower>() : Pick(GroupPower.Decides, GroupPower.Recommends) };
        prepared.Enqueue((Clerk, new MeetingCommand.Schedule(Eq, "June meeting", false, Starts, Hall)));
        for (var item = 0; item < 5; item++)
            prepared.Enqueue((OneIn(2) ? Clerk : By.Rule, new MeetingCommand.AddItem(AnyItem()) { Source = $"docket-{item}" }));
        prepared.Enqueue((Clerk, new MeetingCommand.PostAgenda()));
    }

    public MeetingView View { get; private set; } = MeetingView.Blank(new MeetingId("june").Stream);

    public bool HasEnded => View.State is Meeting.Adjourned or Meeting.Cancelled;

    private MemberId Seat => Pick(Members).Member;

    private int ItemNumber => OneIn(2) && View.Session?.Item is { } up ? up : random.Next(1, 8);

    private int Motion => Mostly(View.Session?.Top?.Motion);

    private int Vote => Mostly((View.Session?.Vote ?? View.Session?.Results.LastOrDefault()?.Vote)?.Vote);

    private int Speaker => lastSpeaker - random.Next(2);

    private int Seconds => Pick(5, 60, 60, 120, 3_590);

    private string Text => OneIn(15) ? " " : Pick("so it is", "again");

    public (MeetingCommand Command, DecisionContext Decision) Next()
    {
        var (actor, command) = OneIn(2) ? Onward() : Anything();
        if (OneIn(12))
            actor = Pick<Actor>([.. Everyone, By.Rule]);
        else if (OneIn(6) && (actor == Chair || actor == Clerk))
            actor = Pick(Chair, Clerk);
        if (!OneIn(8) && prepared.TryDequeue(out var first))
            (actor, command) = first;
        time = time.AddSeconds(OneIn(400) ? 400_000 : random.Next(8));
        ImmutableArray<KnownFact> facts =
        [
            new(Eq.Stream, 1, group), new(Sb54.Stream, 1, new BillFact("SB 54", "Solid waste")),
            new(GroupId.Board.Stream, 1, new GroupFact("Board of Directors", GroupKind.Board)),
            new(Earlier.Stream, 1, new MeetingFact(Eq, "May", By.Start, false, true, null) { HasMinutes = true }),
            new(Later.Stream, 1, new MeetingFact(Eq, "July", Starts.AddDays(30), false, false, null)),
            .. Everyone.Select(person => new KnownFact(person.Member.Stream, 1, new MemberFact(person.Profile))),
        ];
        return (command, new(actor, time, facts));
    }

    public Recorded<MeetingEvent> Record(MeetingEvent happened, DecisionContext context)
    {
        var version = View.Version + 1;
        Recorded<MeetingEvent> recorded =
            new(View.Meeting.Stream, version, version, new("act"), 0, context.Actor.NameInLog, time, happened);
        View = MeetingView.Fold(View, recorded);
        if (happened is MeetingEvent.AskedToSpeak asked)
            lastSpeaker = asked.Speaker;
        return recorded;
    }

    private (Actor, MeetingCommand) Onward() => View.Session switch
    {
        null => (Clerk, new MeetingCommand.OpenRoll(Eq)),
        { HasQuorum: false } when !OneIn(4) => CheckIn(),
        { Attending: < 5 } when OneIn(5) => CheckIn(),
        _ when OneIn(6) => Pick(CheckIn(), (Chair, new MeetingCommand.TakeTheChair()), (Chair, new MeetingCommand.RuleOnPoint(true, Text))),
        { Phase: Phase.RollOpen } => (Chair, new MeetingCommand.CallToOrder()),
        { Phase: Phase.InRecess } => (Chair, new MeetingCommand.Resume()),
        { Vote.Method: VoteMethod.RollCall } when View.Awaited is [var seat, ..] => Casts(seat),
        { Vote: { Method: VoteMethod.HandCount, Hands: null } } => (Clerk, new MeetingCommand.EnterHands(Vote, random.Next(4), 1, 0)),
        { Vote.Method: VoteMethod.Voice } =>
            (Chair, OneIn(4) ? new MeetingCommand.OrderRollCall(Vote) : new MeetingCommand.DeclareVoiceVote(Vote, !OneIn(3))),
        { Vote: not null } => (Chair, new MeetingCommand.CloseVote(Vote)),
        { Results: [_, ..] } when OneIn(6) => (Chair, new MeetingCommand.VoidVote(Vote, Text)),
        { Top: not null } when OneIn(3) => Makes(Pick(MotionKind.Amend, MotionKind.Substitute, MotionKind.Appeal, Any<MotionKind>())),
        { Top: not null } => (Chair, new MeetingCommand.OpenVote(Motion, Any<VoteMethod>())),
        { Item: not null } when !OneIn(5) => Makes(Pick(MotionKind.Main, MotionKind.Main, MotionKind.Reconsider, Any<MotionKind>())),
        _ => (Chair, new MeetingCommand.CallItem(ItemNumber)),
    };

    private (Actor, MeetingCommand) Anything() => random.Next(66) switch
    {
        0 => (Clerk,
            new MeetingCommand.Rearrange(Pick("June meeting", Text), Starts.AddDays(Pick(0, 0, 1, -9)), Hall with { Room = Text })),
        1 when OneIn(8) => (Chair, Pick<MeetingCommand>(new MeetingCommand.Cancel(Text), new MeetingCommand.Adjourn())),
        2 => (Pick(Clerk, By.Rule), new MeetingCommand.AddItem(AnyItem()) { Source = $"docket-{ItemNumber}" }),
        3 => (By.Rule, new MeetingCommand.ReviseItem($"docket-{ItemNumber}", AnyItem())),
        4 => (Staff, new MeetingCommand.ChangeItem(ItemNumber, AnyItem())),
        5 => (Staff, OneIn(4) ? new MeetingCommand.RemoveItem(ItemNumber) : new MeetingCommand.MoveItem(ItemNumber, ItemNumber)),
        6 => (Clerk, new MeetingCommand.TableItem(ItemNumber, Pick(Earlier, Later))),
        7 => (By.Rule, new MeetingCommand.TakeOver(Earlier, new(ItemNumber, AnyItem(), "SB 54"), Byline.Of(Clerk.Profile, Eq))),
        8 => (Clerk, new MeetingCommand.PostAgenda()),
        9 => For(seat => new MeetingCommand.PullItem(ItemNumber, seat)),
        10 or 11 => For(seat => new MeetingCommand.Except(ItemNumber, seat, Any<Choice>())),
        12 => (Clerk, OneIn(2) ? new MeetingCommand.OpenRoll(Eq) : new MeetingCommand.CloseRoll()),
        13 => (Chair, new MeetingCommand.CallToOrder()),
        14 => (Chair, OneIn(2) ? new MeetingCommand.Recess() : new MeetingCommand.Resume()),
        15 when OneIn(3) => (ViceChair, new MeetingCommand.TakeTheChair()),
        16 => (Clerk, new MeetingCommand.NameProTem(Seat)),
        17 => (Chair, new MeetingCommand.CallItem(ItemNumber)),
        18 => (Chair, new MeetingCommand.OpenStage(Any<Stage>())),
        19 => (Chair, new MeetingCommand.FinishItem { Item = OneIn(2) ? null : ItemNumber }),
        20 or 21 => (Pick(Alternate, Clerk), new MeetingCommand.CheckIn(Pick(Ana.Member, Seat), Alternate.Member, false)),
        22 => For(seat => new MeetingCommand.StepOut(seat)),
        23 => For(seat => new MeetingCommand.Return(seat)),
        24 => For(seat => new MeetingCommand.Leave(seat) { WasMistaken = OneIn(2) }),
        25 => For(seat => new MeetingCommand.Recuse(seat, ItemNumber, Text)),
        26 or 27 => For(seat => new MeetingCommand.TakeBackRecusal(seat, ItemNumber)),
        28 or 29 => For(seat => new MeetingCommand.AskToSpeak(seat, Any<Side>())),
        30 => (Clerk, new MeetingCommand.AddSpeaker(Text, "") { Seconds = OneIn(2) ? null : Seconds }),
        31 => (Chair, OneIn(2) ? new MeetingCommand.SkipSpeaker(Speaker) : new MeetingCommand.TakeOffList(Speaker)),
        32 => (Chair, new MeetingCommand.Recognise(Speaker, Seconds)),
        33 => (Chair, For(seat => new MeetingCommand.RecognizeMember(seat)).Item2),
        34 => (Chair, OneIn(2) ? new MeetingCommand.ExtendTime(Seconds) : new MeetingCommand.LimitSpeeches(Seconds)),
        35 => (Chair, Pick<MeetingCommand>(new MeetingCommand.EndSpeech(), new MeetingCommand.CloseList(), new MeetingCommand.OpenList())),
        36 or 37 => For(seat => new MeetingCommand.SecondMotion(Motion, seat)),
        38 => (Chair, new MeetingCommand.SettleSecond(Motion, OneIn(2))),
        39 or 40 or 41 => (Chair, new MeetingCommand.RuleInOrder(Pick([.. Move.All]), Text)),
        42 or 43 => (Chair, new MeetingCommand.CloseNominations()),
        44 => For(_ => new MeetingCommand.WithdrawMotion(Motion)),
        45 => For(_ => new MeetingCommand.AmendFriendly(Motion, AnyWords())),
        46 => For(seat => new MeetingCommand.RaisePoint(seat, Text)),
        47 or 48 => (Chair, new MeetingCommand.RuleOnPoint(OneIn(2), Text)),
        49 => (Clerk, new MeetingCommand.OpenVote(Motion, Any<VoteMethod>()) { TakenOnPaper = time.AddDays(Pick(0, 0, -9)) }),
        50 => (Chair, new MeetingCommand.OpenVote(Motion, VoteMethod.RollCall) { After = Vote, Needs = Threshold.TwoThirds }),
        51 => Casts(Seat),
        52 => (Clerk, new MeetingCommand.EnterBallot(Vote, Seat, Any<Choice>(), Mostly(View.Session?.Top?.Wording), OneIn(2))),
        53 => For(seat => OneIn(2) ? new MeetingCommand.Object(Vote, seat) : new MeetingCommand.AskMoreTime(Vote, seat)),
        54 => (Chair, OneIn(3) ? new MeetingCommand.RemindIn(Vote, Seconds) : new MeetingCommand.LetWindowRun(Vote)),
        55 => (Clerk, new MeetingCommand.TakeOutBallot(Vote, Seat, Any<Choice>())),
        56 => (Clerk, OneIn(3) ? new MeetingCommand.TakeBackSilence(Vote, Seat) : new MeetingCommand.CallAgain(Vote, Seat)),
        57 => (Clerk,
            OneIn(3) ? new MeetingCommand.MarkAllSilent(Vote, [Seat]) : new MeetingCommand.MarkSilent(Vote, Seat, Any<Silence>())),
        58 => (Chair, OneIn(2) ? new MeetingCommand.CloseVote(Vote) : new MeetingCommand.AbandonVote(Vote, OneIn(5))),
        59 => OneIn(2) ? (Chair, new MeetingCommand.VoidVote(Vote, Text)) : (Clerk, new MeetingCommand.AgreeToVoid(Vote)),
        60 when OneIn(2) => (Clerk, Pick<MeetingCommand>(
            new MeetingCommand.AddParagraph(random.Next(20), 0, Text), new MeetingCommand.RemoveParagraph(random.Next(20), 0, 1, Text),
            new MeetingCommand.EditParagraph(random.Next(20), 0, 1, Text, Text))),
        60 => (Clerk, new MeetingCommand.ListStaff(Text)),
        61 => (By.Rule,
            OneIn(2) ? new MeetingCommand.ApproveMinutes(Later, 1, Eq, "July", time) : new MeetingCommand.UndoApproval(Later, 1)),
        62 => ChangeASeat(),
        63 => FromPaper(),
        64 => (Clerk, Pick<MeetingCommand>(
            new MeetingCommand.ListStaff(Text), new MeetingCommand.PublishMinutes(OneIn(2)), new MeetingCommand.WithdrawMinutes(),
            new MeetingCommand.TakeTheChair { Officer = Seat }, new MeetingCommand.TakeNotes(MinutesNotes.Opening, "", Text))),
        _ => Makes(Any<MotionKind>()),
    };

    private (Actor, MeetingCommand) FromPaper()
    {
        if (View.Plan?.LateRecord is not { } record)
            return (Clerk, new MeetingCommand.BeginLateRecord(time, time, Pick(Chair.Member, Seat)));
        if (record.IsSubmitted)
            return (Chair, new MeetingCommand.ConfirmLateRecord(record.Version));
        var ballots = record.Present.Values.Select(one => new LateBallot(one.Seat, OneIn(5) ? Any<SeatVote>() : SeatVote.Yes));
        var entry = new MeetingCommand.EnterLateItem(new(ItemNumber, new(record.Began, AnyWords(), Seat, Seat, [.. ballots], Text)));
        return (Clerk, Pick<MeetingCommand>(
            entry, entry, new MeetingCommand.ListLateAttendance([new(Ana.Member, Pick(Ana, Alternate).Member, OneIn(4))], [Seat]),
            new MeetingCommand.RemoveLateItem(record.Version), new MeetingCommand.DiscardLateRecord(record.Version),
            new MeetingCommand.SubmitLateRecord(record.Version)));
    }

    private (Actor, MeetingCommand) ChangeASeat()
    {
        var member = Pick(Ana, Ben, Partner, Alternate).Member.Value;
        var held = EqGroup.Seats[member == Partner.Member.Value ? Ben.Member.Value : member];
        var seats = group.Seats.GetValueOrDefault(member) == held ? group.Seats.Remove(member) : group.Seats.SetItem(member, held);
        group = group with { Seats = seats, Vacancies = 6 - seats.Values.Count(seat => seat.Counts) };
        return (By.Rule, new MeetingCommand.ReviseRoll(Eq));
    }

    private (Actor, MeetingCommand) CheckIn() => For(seat => new MeetingCommand.CheckIn(seat, seat, OneIn(10)));

    private (Actor, MeetingCommand) Casts(MemberId seat) => (
        Pick(Clerk, Members.First(member => member.Member == seat)),
        new MeetingCommand.Cast(Vote, seat, Pick(Choice.Yes, Any<Choice>(), Any<Choice>()), Mostly(View.Session?.Top?.Wording)));

    private (Actor, MeetingCommand) Makes(MotionKind kind) =>
        (Pick(Clerk, Chair), new MeetingCommand.MakeMotion(Seat, kind, AnyWords())
        {
            SecondedBy = OneIn(8) ? null : Seat,
            RefersTo = GroupId.Board,
            PostponesTo = Later,
        });

    private (Actor, MeetingCommand) For(Func<MemberId, MeetingCommand> command)
    {
        var member = Pick(Members);
        return (Pick(member, Clerk), command(member.Member));
    }

    private ItemText AnyItem() =>
        new(Pick(ItemKind.Action, ItemKind.Consent, Any<ItemKind>()), Text, OneIn(3) ? null : Sb54, OneIn(4) ? null : AnyWords(), []);

    private MotionWords AnyWords() =>
        Pick(SupportIt, new(Any<Position>(), Text, ""), new(null, "", Text), new(null, "", Text) { Approves = OneIn(2) ? Earlier : null });

    private int Mostly(int? number) => number is { } known && !OneIn(20) ? known : random.Next(3);

    private bool OneIn(int some) => random.Next(some) == 0;

    private T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

    private T Any<T>() where T : struct, Enum => Pick(Enum.GetValues<T>());
}
