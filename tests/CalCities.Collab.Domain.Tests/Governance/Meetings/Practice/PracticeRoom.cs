using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>A practice meeting of the tests' committee, decided and folded as its grain would.</summary>
internal sealed class PracticeRoom(GroupFact group, Actor.Person chair, MeetingId id)
{
    /// <summary>More than the played members ever do without the chair.</summary>
    private const int MostCues = 100;

    private DateTimeOffset time = By.Start;

    public PracticeMeeting State { get; private set; } = PracticeDecider.Initial;

    public MeetingView View { get; private set; } = MeetingView.Blank(id.Stream);

    public Session Session => View.Session!;

    public List<Recorded<MeetingEvent>> Log { get; } = [];

    public static PracticeRoom Blank(GroupFact? group = null, Actor.Person? chair = null) =>
        new(group ?? EqGroup, chair ?? Chair, PracticeIds.For((chair ?? Chair).Member, By.Start).First());

    public static PracticeRoom Started(GroupFact? group = null) => Blank(group).Do(PracticeDecider.Start(Eq));

    /// <summary>Everyone is there, and this item is up.</summary>
    public static PracticeRoom OnItem(int item, GroupFact? group = null) => Started(group).Wait()
        .Do(new MeetingCommand.CheckIn(Chair.Member, Chair.Member, false)).Do(new MeetingCommand.CallToOrder())
        .Do(new MeetingCommand.CallItem(item));

    public Refusal? Try(MeetingCommand command, Actor? actor = null)
    {
        time = time.AddSeconds(10);
        KnownFact[] facts = [new(Eq.Stream, 1, group), new(chair.Member.Stream, 1, new MemberFact(chair.Profile))];
        var needed = facts.Where(known => ((ICommand)command).NeedsFor(id.Stream).Contains(known.Stream));
        var decision = PracticeDecider.Decide(State, command, new(actor ?? chair, time, [.. needed]) { To = id.Stream });
        foreach (var happened in decision.Events)
        {
            Log.Add(new(id.Stream, Log.Count + 1, Log.Count + 1, new("act"), 0, (actor ?? chair).NameInLog, time, happened));
            (State, View) = (PracticeDecider.Fold(State, Log[^1]), MeetingView.Fold(View, Log[^1]));
        }

        return decision.Refusal;
    }

    public PracticeRoom Do(MeetingCommand command)
    {
        Assert.Null(Try(command));
        return this;
    }

    /// <summary>Lets one played member act; null when none would.</summary>
    public Cue? Play()
    {
        if (PlayedMembers.Next(State) is not { } cue)
            return null;
        var before = Log.Count;
        Assert.Null(Try(cue.Command, new Actor.Policy(PracticeDecider.Rule, cue.By)));
        Assert.True(Log.Count > before);
        return cue;
    }

    /// <summary>All that the played members do until they wait for the chair.</summary>
    public List<MeetingCommand> Played()
    {
        List<MeetingCommand> played = [];
        while (Play() is { } cue)
        {
            played.Add(cue.Command);
            Assert.True(played.Count < MostCues, "The played members never rest.");
        }

        return played;
    }

    public PracticeRoom Wait()
    {
        Played();
        return this;
    }

    /// <summary>The ordinary next step of a chair who enters nothing for anyone else.</summary>
    public MeetingCommand Onward() => View.Session switch
    {
        null => new MeetingCommand.OpenRoll(Eq),
        var now when now.Roll.Find(chair.Member) is not { IsPresent: true, IsRemote: false } =>
            new MeetingCommand.CheckIn(chair.Member, chair.Member, false),
        { Phase: Phase.RollOpen } => new MeetingCommand.CallToOrder(),
        { Phase: Phase.InRecess } => new MeetingCommand.Resume(),
        { Business.Point: not null } => new MeetingCommand.RuleOnPoint(false, "It is in order"),
        { Vote: { Method: VoteMethod.RollCall } vote } when View.Awaited is [var seat, ..] && seat == chair.Member =>
            new MeetingCommand.Cast(vote.Vote, seat, Choice.Yes, Session.Top!.Wording),
        { Vote: { Method: VoteMethod.Voice } vote } => new MeetingCommand.DeclareVoiceVote(vote.Vote, AyesHaveIt: true),
        { Vote: { } vote } => new MeetingCommand.CloseVote(vote.Vote),
        { Speakers.Speech: not null } => new MeetingCommand.EndSpeech(),
        { Speakers.Waiting: [var next, ..], Top: null or { IsDebateClosed: false } } => new MeetingCommand.Recognise(next.Speaker, 60),
        { Top: { } motion } => new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall),
        { Business: { IsForAction: true, AsksRecusals: true } } => new MeetingCommand.OpenStage(Stage.Report),
        { Business: { IsForAction: true, Stage: < Stage.PublicComment } } => new MeetingCommand.OpenStage(Stage.PublicComment),
        { Business: { IsForAction: true, Stage: Stage.PublicComment } } => new MeetingCommand.OpenStage(Stage.Motion),
        { Item: not null } => new MeetingCommand.FinishItem(),
        var now when View.Plan!.Next(now) is { } next => new MeetingCommand.CallItem(next.Item),
        _ => new MeetingCommand.Adjourn(),
    };

    /// <summary>Takes the ordinary steps to the end; none may be refused.</summary>
    public PracticeRoom Finish()
    {
        for (var steps = 0; View.State is not Meeting.Adjourned; steps++)
        {
            Assert.True(steps < 200, "The meeting never ends.");
            var step = Wait().Onward();
            var refusal = Try(step);
            if (refusal == MeetingRefusals.NamesNeeded && step is MeetingCommand.DeclareVoiceVote byVoice)
                refusal = Try(new MeetingCommand.OrderRollCall(byVoice.Vote));
            Assert.True(refusal is null, $"{step}: {refusal?.Sentence}");
        }

        return this;
    }
}
