using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>A meeting that its chair schedules, and holds if its time has passed.</summary>
internal sealed record DemoMeeting(
    MeetingId Id, GroupId Group, MemberId? Chair, string Title, bool IsSpecial, DateTimeOffset Starts, DateTimeOffset? Scheduled,
    DateTimeOffset? Posted, Meetings.Preparing.Place Place, ImmutableArray<DemoItem> Items, ImmutableArray<ScriptedAct> Acts, int Every,
    int Coming = 0, DemoCorrection? Correction = null) : IRecurringScene
{
    public StreamId Stream => Id.Stream;

    public DateOnly LastDay => California.Day(Starts);

    public MemberId Presides => Chair ?? Cast.Of(Group, Role.Chair)[0];

    public IRecurringScene Renamed(string suffix) => this with { Id = new(Id.Value + suffix) };

    public IEnumerable<DemoAct> Play(DemoContent content)
    {
        var isHeld = LastDay < content.FirstDay;
        var posted = isHeld ? Posted ?? DemoCalendar.Shift(Starts, -5, new(15, 0)) : Posted;
        var scheduled = Scheduled ?? DemoCalendar.Shift(isHeld ? Starts : California.At(content.FirstDay, default), -20, new(11, 0));
        var attended = isHeld ? Held() : Accepted(posted ?? scheduled);
        return [.. Planned(scheduled, posted), .. attended, .. ScriptedAct.Play(Acts, Stream, scheduled)];
    }

    public IEnumerable<DemoAct> Planned(DateTimeOffset scheduled, DateTimeOffset? posted)
    {
        yield return ByChair(scheduled, new MeetingCommand.Schedule(Group, Title, IsSpecial, Starts, Place));
        foreach (var (index, item) in Items.Where(item => !item.Docket).Index())
        {
            yield return ByChair(scheduled, new MeetingCommand.AddItem(item.Text));
            foreach (var file in item.Files)
                yield return new(scheduled, Cast.Staff, Stream, player => Attach(index + 1, file, player));
        }

        var post = new MeetingCommand.PostAgenda { Officers = [Presides, .. Cast.Of(Group, Role.ViceChair)] };
        if (posted is { } at)
            yield return ByChair(at, post) with { WaitsForRules = true };
    }

    /// <summary>From the roll to the call to order.</summary>
    public IEnumerable<DemoAct> Opened(IEnumerable<MemberId> present) =>
    [
        ByChair(Starts.AddMinutes(-15), new MeetingCommand.OpenRoll(Group)),
        .. present.Select(member => ByEach(Starts.AddMinutes(-6), member, new MeetingCommand.CheckIn(member, member, IsRemote: false))),
        ByChair(Starts.AddMinutes(2), new MeetingCommand.CallToOrder()),
    ];

    /// <summary>The last on the roster accept, so that a visitor who takes one of the first can still answer.</summary>
    private IEnumerable<DemoAct> Accepted(DateTimeOffset at) => Cast.Of(Group).TakeLast(Coming)
        .Select(member => ByEach(at, member, new MeetingCommand.AnswerInvitation(Rsvp.Coming, Starts)));

    private List<DemoAct> Held()
    {
        var members = Cast.Of(Group, Role.Member);
        ImmutableArray<MemberId> absent = [.. members.Where((_, place) => (place + LastDay.Day) % 4 == 0)];
        ImmutableArray<MemberId> present = [.. Cast.Of(Group).Except(absent)];
        List<DemoAct> acts =
        [
            .. from member in absent.Take(absent.Length / 2)
               select ByChair(Starts.AddMinutes(-15), new MeetingCommand.Excuse(member)) with { IsOneOfMany = true },
            .. Opened(present),
        ];
        var (at, motions) = (Starts.AddMinutes(3), 0);
        foreach (var item in Items)
        {
            acts.Add(new(at, Presides, Stream, async player => new MeetingCommand.CallItem(await NumberOf(item, player))));
            at = at.AddMinutes(item.Bill is not null ? 34 : item.Kind == ItemKind.Informational ? 17 : 4);
            if (item.Words is not null)
                acts.AddRange(Decided(item, ++motions, at.AddMinutes(-1), present));
        }

        acts.AddRange([ByChair(at, new MeetingCommand.FinishItem()), ByChair(at, new MeetingCommand.Adjourn())]);
        if (Group == GroupId.Board)
        {
            acts.Add(ByChair(at, new MeetingCommand.ListStaff("Legislative Advocate; Committee Clerk")));
            acts.Add(ByChair(at, new MeetingCommand.PublishMinutes(IncludesDraft: false)));
        }

        if (Correction is var (vote, reason))
            acts.Add(Proposed(vote, reason, at.AddMinutes(20), present.Length));
        return acts;
    }

    private DemoAct Proposed(int vote, string reason, DateTimeOffset at, int present)
    {
        var item = Items.Where(one => one.Words is not null).ElementAt(vote - 1);
        var hands = new RecordCorrection.Hands(vote, present - item.No - item.Abstain - 1, item.No, item.Abstain + 1);
        return ByChair(at, new MeetingCommand.ProposeCorrection(hands, reason));
    }

    private IEnumerable<DemoAct> Decided(DemoItem item, int motion, DateTimeOffset at, ImmutableArray<MemberId> present)
    {
        // Others move and dissent each time.
        var turn = 2 + ((LastDay.Day + (motion * 5)) % (present.Length - 2));
        ImmutableArray<MemberId> voters = [.. present[turn..], .. present[2..turn], .. present[..2]];
        var yes = voters.Length - item.No - item.Abstain;
        Choice[] choices =
            [Choice.Yes, Choice.Yes, .. Enumerable.Repeat(Choice.No, item.No), .. Enumerable.Repeat(Choice.Abstain, item.Abstain)];
        var ballots = voters.Select((voter, place) =>
            ByEach(at, voter, new MeetingCommand.Cast(motion, voter, place < choices.Length ? choices[place] : Choice.Yes, Wording: 1)));
        return
        [
            ByChair(at, new MeetingCommand.OpenStage(Stage.PublicComment)),
            ByChair(at, new MeetingCommand.MakeMotion(voters[0], MotionKind.Main, item.Words!) { SecondedBy = voters[1] }),
            ByChair(at, new MeetingCommand.OpenVote(motion, item.RollCall ? VoteMethod.RollCall : VoteMethod.HandCount)),
            .. item.RollCall ? ballots : [ByChair(at, new MeetingCommand.EnterHands(motion, yes, item.No, item.Abstain))],
            ByChair(at, new MeetingCommand.CloseVote(motion)),
        ];
    }

    /// <summary>0, which is refused, for an item that never reached the agenda.</summary>
    private async Task<int> NumberOf(DemoItem item, DemoPlayer player) => ((MeetingFact?)(await player.Ask(Stream)).Fact)?.Published
        .FirstOrDefault(posted => item.Bill is null ? posted.Text.Title == item.Title : posted.Text.Bill == item.Bill)?.Item ?? 0;

    private async Task<ICommand> Attach(int item, DemoFile file, DemoPlayer player)
    {
        var stored = await player.Store.SaveItemFile(Id, file.Name, FileFormat.Pdf, player.Files.Bytes(file.File), default);
        var described = stored with { IsReport = file.IsReport, IsPublic = file.IsPublic, HasEnclosures = false };
        return new MeetingCommand.AttachFile(item, described);
    }

    private DemoAct ByChair(DateTimeOffset at, MeetingCommand command) => new(at, Presides, Stream, command);

    private DemoAct ByEach(DateTimeOffset at, MemberId member, MeetingCommand command) =>
        new(at, member, Stream, command) { IsOneOfMany = true };
}

/// <summary>The chair proposes that one Yes in this show of hands was an abstention. A visitor can confirm it.</summary>
internal sealed record DemoCorrection(int Vote, string Reason);

/// <summary>An agenda item, and how the vote on it went. Docket: the hub's own rule puts it on the agenda.</summary>
internal sealed record DemoItem(
    ItemKind Kind, string Title, BillId? Bill, MotionWords? Recommends, MeetingId? Approves, ImmutableArray<DemoFile> Files, bool Docket,
    MotionWords? Moved, int No, int Abstain, bool RollCall, string? Description = null, string? Presenter = null, string? Time = null)
{
    public ItemText Text => new(Kind, Title, Bill, Recommended, []) { Description = Description, Presenter = Presenter, Time = Time };

    /// <summary>What is moved; null for an item without a vote.</summary>
    public MotionWords? Words => Moved ?? Recommended;

    private MotionWords? Recommended =>
        Approves is null ? Recommends : new(null, "", "Approve the minutes of the last meeting") { Approves = Approves };
}
