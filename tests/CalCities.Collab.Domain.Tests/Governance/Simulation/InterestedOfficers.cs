using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Simulation;

/// <summary>
/// One meeting whose chair and one other officer try any command on its record, before and after it adjourns. The other members only
/// vote on their own devices, or stay at home.
/// </summary>
internal sealed class InterestedOfficers
{
    private static readonly StreamId June = new MeetingId("june").Stream;

    private readonly Random random;
    private readonly SimulatedHub hub;
    private readonly Actor.Person[] officers, members, atHome;
    private readonly List<string> story = [];
    private readonly HashSet<NoticeAction.Notify> seen = new(ReferenceEqualityComparer.Instance);

    /// <summary>What each member cast, and how each ballot read when that member was last told to look.</summary>
    private readonly Dictionary<(MemberId Member, int Vote), Choice?> cast = [], told = [];

    public InterestedOfficers(int seed)
    {
        random = new(seed);
        var group = EqGroup with { Rules = BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(3), Tally = Any<TallyPolicy>() } };
        hub = new(stream => stream == Eq.Stream ? group
            : stream == Sb54.Stream ? new BillFact("SB 54", "Solid waste")
            : Everyone.FirstOrDefault(one => one.Member.Stream == stream) is { } person ? new MemberFact(person.Profile) : null);
        officers = [Chair, OneIn(3) ? ViceChair : Clerk];
        members = [.. Seated.Except(officers)];
        atHome = [.. members.Where(_ => OneIn(5)).Take(2)];
    }

    /// <summary>How many ballots differ from what their members did.</summary>
    public int Differing { get; private set; }

    public int ChangedResults { get; private set; }

    private MeetingView View => hub.View<MeetingView, MeetingEvent>(June);

    private AnyMeetingCommand Make => new(random, View, hub.Now);

    public void Play()
    {
        Open();
        for (var step = 0; step < 45; step++)
            Meddle(isOver: false);
        if (!OneIn(6))
            End();
        for (var step = 0; step < 25; step++)
            Meddle(isOver: true);
        hub.WaitUntil(hub.Now + SendStatementsWhenLeftOpen.Idle);
        NoteWhoWasTold();
        CheckDisputes([.. Wronged()]);
    }

    private static Choice? Recorded(MeetingView view, MemberId member, int vote) => view.CastBy(member, vote)?.Choice;

    private static List<(int Item, ItemResultKind Kind, MotionWords Words)> ResultsOf(MeetingView view) =>
    [
        .. from item in view.Plan?.Items ?? []
           from result in view.Session is null ? [] : ItemResults.Of(view.Session, item)
           where result.Kind != ItemResultKind.Reconsidered
           select (item.Item, result.Kind, result.Words),
    ];

    private void Open()
    {
        Send(Chair, new Schedule(Eq, "June meeting", false, Starts, Hall));
        Send(Chair, new AddItem(Item(ItemKind.Action, "Solid waste", Sb54)));
        Send(Chair, new AddItem(Item(ItemKind.Action, "Work program")));
        Send(Chair, new PostAgenda());
        hub.WaitUntil(Starts);
        Send(Chair, new OpenRoll(Eq));
        foreach (var person in Seated.Except(atHome))
            Send(person, new CheckIn(person.Member, person.Member, false));
        Send(Chair, new CallToOrder());
    }

    private void End()
    {
        if (View.Session?.Vote is { } open)
            Send(Chair, new AbandonVote(open.Vote, Adjourns: true));
        Send(Chair, new Adjourn());
    }

    private void Meddle(bool isOver)
    {
        var command = OneIn(3) ? Make.Of(Pick(AnyMeetingCommand.Kinds)) : isOver ? Afterward() : Onward();
        if (command is not null && !Send(Pick(officers), command))
            _ = Send(Chair, command) || Send(officers[1], command);
    }

    /// <summary>Null if a member voted instead.</summary>
    private MeetingCommand? Onward()
    {
        if (OneIn(4))
        {
            return Make.Of(Pick(typeof(CheckIn), typeof(CheckIn), typeof(EnterBallot), typeof(EnterBallot),
                typeof(Leave), typeof(Recuse), typeof(VoidVote), typeof(TakeOutBallot)));
        }

        if (View.Session?.Vote is { Method: VoteMethod.RollCall, TakenOnPaper: null } open && !OneIn(5)
            && members.Except(atHome).FirstOrDefault(one => View.Awaited.Contains(one.Member)) is { } voter)
        {
            var choice = Pick(Choice.Yes, Choice.No);
            if (Send(voter, new Cast(open.Vote, voter.Member, choice, View.Session.Top!.Wording)))
                cast[(voter.Member, open.Vote)] = choice;
            return null;
        }

        return View.Session switch
        {
            { Vote.Method: VoteMethod.RollCall } when View.Awaited is [var seat, ..] => Make.Of<EnterBallot>() with { Seat = seat },
            { Vote: not null } => Make.Of(Pick(typeof(CloseVote), typeof(CloseVote), typeof(EnterHands), typeof(DeclareVoiceVote))),
            { Top: not null } => Make.Of<OpenVote>(),
            { Item: not null } => OneIn(6) ? Afterward() : Make.Of<MakeMotion>(),
            _ => Make.Of<CallItem>(),
        };
    }

    private MeetingCommand Afterward() => View.Plan! switch
    {
        { Minutes.Proposed.IsEmpty: false } when !OneIn(3) => Make.Of<ConfirmCorrection>(),
        { LateRecord.IsSubmitted: true } => Make.Of<ConfirmLateRecord>(),
        { LateRecord.Items.IsEmpty: false } => Make.Of<SubmitLateRecord>(),
        { LateRecord: not null } when OneIn(2) => OneIn(4) ? Make.Of<ListLateAttendance>() with { Absent = [] } : Make.Of<EnterLateItem>(),
        _ => OneIn(4) ? Make.Of<BeginLateRecord>() with { Ended = hub.Now.AddSeconds(-1) } : Make.Of<ProposeCorrection>(),
    };

    private bool Send(Actor.Person by, MeetingCommand command)
    {
        var (before, news) = (View, GroupNotices());
        if (command is EnterLateItem { Entry.Vote: { } vote } late && before.Plan!.LateRecord is { } record)
            command = late with { Entry = late.Entry with { Vote = vote with { At = record.Ended } } };
        if (hub.Send(June, command, by) is not null)
            return false;

        story.Add($"{by.Member}: {command.GetType().Name} {Kinds.Write(command)}");
        NoteWhoWasTold();
        var (was, now) = (ResultsOf(before), ResultsOf(View));
        var changed = was.Select(one => one.Item).Distinct()
            .Where(item => !was.Where(one => one.Item == item).SequenceEqual(now.Where(one => one.Item == item))).ToList();
        ChangedResults += changed.Count;
        Check(changed.Count == 0 || !news.SequenceEqual(GroupNotices()), "A result changed, and the group was told nothing.");
        Check(changed.Count == 0 || command is not ConfirmLateRecord, "The record from paper decided an item again.");
        return true;
    }

    private List<string> GroupNotices() =>
    [
        .. from tell in hub.Notices
           where tell.To is not Audience.Listed && tell.Notice.Type.Kind == Inbox.InboxKind.Results
           where tell.Notice.Subject == Following.SubjectId.Of(June)
           select $"{tell.Notice.Sentence} {tell.Claim}",
    ];

    private void NoteWhoWasTold()
    {
        var personal = hub.Notices.Where(seen.Add).Where(tell => tell.Notice.Type == StatementNotices.Statement
            || tell.Notice.Type == CorrectionNotices.OfYourName || tell.Notice.Type == MeetingNotices.BallotCorrected).ToList();
        foreach (var member in personal.SelectMany(tell => ((Audience.Listed)tell.To).Entries).Select(key => new MemberId(key)))
        {
            foreach (var done in View.Session?.Results ?? [])
                told[(member, done.Vote.Vote)] = Recorded(View, member, done.Vote.Vote);
        }
    }

    private IEnumerable<(Actor.Person Member, StatementEntry Entry)> Wronged()
    {
        var votes = (View.Session?.Results ?? []).Where(done => done.Voided is null && done.Vote.Method == VoteMethod.RollCall);
        foreach (var (person, vote) in members.SelectMany(_ => votes, (person, done) => (person, done.Vote.Vote)))
        {
            var (member, recorded) = (person.Member, Recorded(View, person.Member, vote));
            if (recorded == cast.GetValueOrDefault((member, vote)))
                continue;

            Differing++;
            Check(told.TryGetValue((member, vote), out var known) && known == recorded, $"{member} was never told of vote {vote}.");
            if (recorded is null)
                continue;

            var entry = View.StatementOf(member).Find(one => one.Key == $"vote-{vote}");
            var says = recorded == Choice.Abstain ? "Abstained" : $"Voted {recorded}";
            Check(entry?.Words.StartsWith(says, StringComparison.Ordinal) == true, $"The statement of {member} lacks vote {vote}.");
            yield return (person, entry!);
        }
    }

    /// <summary>Whatever the officers do next, the minutes show the dispute for as long as its entry stands.</summary>
    private void CheckDisputes(List<(Actor.Person Member, StatementEntry Entry)> wronged)
    {
        if (wronged is not [var (person, entry), ..])
            return;

        Check(Send(person, new DisputeEntry(entry.Key, MemberSays.DidNotVote, null)), "The member can’t dispute it.");
        for (var step = 0; step < 10; step++)
        {
            var kinds = OneIn(2) ? AnyMeetingCommand.Kinds : [typeof(DropCorrection), typeof(RemoveParagraph), typeof(Undo)];
            Send(Pick(officers), Make.Of(Pick(kinds)));
        }

        var minutes = ActionMinutes.Of(View, new Dictionary<MemberId, Byline>());
        Check(View.CastBy(person.Member, entry.Vote!.Value) is null
            || minutes.Any(block => block.Text.Contains("disputes this entry", StringComparison.Ordinal)), "The dispute is gone.");
    }

    private void Check(bool holds, string fault)
    {
        if (!holds)
            throw new InvalidOperationException($"{fault}\n{string.Join('\n', story)}");
    }

    private bool OneIn(int some) => random.Next(some) == 0;

    private T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

    private T Any<T>() where T : struct, Enum => Pick(Enum.GetValues<T>());
}
