using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

// What happens in the meeting room. The chair leaves no item before the body has voted on it.
public sealed partial class League
{
    /// <summary>The yes votes of five that a step's "how" stands for. Most motions pass, and many by one vote.</summary>
    private static readonly ImmutableArray<int> Ayes = [5, 3, 4, 3, 2, 5, 3, 1];

    private MeetingView Room => Sitting!;

    private Session Floor => Room.Session!;

    /// <summary>In every other meeting the clerk presses for the chair.</summary>
    private Actor Operator => meetings.IndexOf(Room.Meeting) % 2 == 0 ? Chair : Clerk;

    /// <summary>The items for action that a meeting still has before it.</summary>
    public IEnumerable<AgendaItem> Business(MeetingView meeting) => meeting.State is Meeting.Planned or Meeting.Sitting
        ? meeting.Plan!.Items.Where(item => item.Text.Kind != ItemKind.Informational && !Model.IsDealtWith(meeting.Meeting, item.Item))
        : [];

    /// <summary>Every body meets until nothing waits for it. Its motions take no position, so they make no new business.</summary>
    public void FinishAllBusiness(Action afterEachMeeting)
    {
        const int MaxMeetings = 40;
        Adjourn();
        for (var held = 0; held < MaxMeetings && Bodies.Where(HasBusiness).ToList() is [var body, ..]; held++)
        {
            Begin(body, writesAnItem: false);
            while (CallNext(0) && Make(MotionKind.Main, Closing()))
                Vote(how: 0);
            Adjourn();
            afterEachMeeting();
        }

        foreach (var body in Bodies.Where(HasBusiness))
            Seen.Add(new("Business can’t be moved on", $"After {MaxMeetings} more meetings, {body} still has business."));

        bool HasBusiness(GroupId body) => Docket(body).Waiting.Any() || Planned(body).SelectMany(Business).Any();
        MotionWords Closing() => Up.Text.Resolution is null && !Floor.Business.IsOnCalendar ? new(null, "", "Receive and file") : Words(0);
    }

    private AgendaItem Up => Room.Plan!.Find(Floor.Item!.Value)!;

    private void Begin(GroupId body, bool writesAnItem = true)
    {
        if (Sitting?.Plan!.Group == body)
            return;
        var meeting = WaitForNextMeeting(body, writesAnItem);
        Must(meeting.Stream, new MeetingCommand.OpenRoll(body), Clerk);
        foreach (var mayor in SeatedIn(body))
            Must(meeting.Stream, new MeetingCommand.CheckIn(mayor, mayor, IsRemote: false), Clerk);
        Must(meeting.Stream, new MeetingCommand.CallToOrder { Officer = Mayors[0] }, Operator);
        Tell($"{meeting} begins.");
    }

    private MeetingId WaitForNextMeeting(GroupId body, bool writesAnItem)
    {
        Adjourn();
        var meeting = Coming(body, 0);
        if (View(meeting).Plan!.Starts < Hub.Now.AddDays(4))
            Must(meeting.Stream, new MeetingCommand.Rearrange("Regular meeting", Hub.Now.AddDays(4), Hall), Clerk);
        if (writesAnItem && !Business(View(meeting)).Any())
            WriteItem(meeting, which: 0, how: 0);
        SettleRecommendations(meeting);
        Try(meeting.Stream, new MeetingCommand.PostAgenda(), Clerk);
        Hub.WaitUntil(View(meeting).Plan!.Starts);
        return meeting;
    }

    private bool Preside(MeetingCommand command) => Try(Room.Meeting.Stream, command, Operator);

    /// <summary>Stays on an item that is still open, and otherwise calls one. False if none is left.</summary>
    private bool CallNext(int which)
    {
        if (Floor.Top is not null || (Floor.Item is { } up && !Model.IsDealtWith(Room.Meeting, up)))
            return true;
        if (Pick(Business(Room).Where(item => Room.Plan!.Posted.Contains(item.Item)), which) is not { } next)
            return false;
        if (!Preside(new MeetingCommand.CallItem(next.Item)))
            return false;
        Tell($"The chair calls {next.Text.Title}.");
        return true;
    }

    private MotionWords Words(int which)
    {
        if (Floor.Business.IsOnCalendar)
            return new(null, "", which % 4 == 3 ? "Adopt the consent calendar, except its first item" : "Adopt the consent calendar");
        if (Up.Text.Resolution is { } resolution)
            return resolution.Words(Room.Plan!.Group, which % 5 == 4 ? Verdict.Disapprove : Verdict.Approve, resolution.Carried);
        if (Up.Text.Recommends is { Policy: not null } recommended)
            return Floor.Top is null ? recommended : PolicyWords(which);
        return WordsOn(Room.Plan!.Group, which);
    }

    private bool Make(MotionKind kind, MotionWords words, Func<MeetingCommand.MakeMotion, MeetingCommand.MakeMotion>? complete = null)
    {
        var motion = new MeetingCommand.MakeMotion(Mayors[1], kind, words) { SecondedBy = Mayors[2] };
        if (!Try(Room.Meeting.Stream, complete?.Invoke(motion) ?? motion, Clerk))
            return false;
        Tell($"Moved ({kind}): “{Floor.Top!.Words.InWords()}”.");
        return true;
    }

    private bool Move(GroupId body, int which)
    {
        Begin(body);
        if (!CallNext(which))
            return false;
        return Floor.Top is not null || Make(MotionKind.Main, Words(which));
    }

    private void Decide(GroupId body, int which, int how)
    {
        if (Move(body, which))
            Vote(how);
    }

    private void Amend(GroupId body, int which, int how)
    {
        if (!Move(body, which) || Floor.Top!.Kind != MotionKind.Main)
            return;
        var words = Up.Text.Resolution is { } resolution
            ? resolution.Words(body, Verdict.Approve, LineChanges.Of(Resolved, [(2, $"RESOLVED, to ask {NameOf(body)} for help.")])!)
            : Words(which + 1);
        if (Make(which % 4 == 3 ? MotionKind.Substitute : MotionKind.Amend, words))
            Vote(how);
    }

    private void SendOn(GroupId body, MotionKind kind, int which, int how)
    {
        Begin(body);
        if (!CallNext(which) || Model.IsDealtWith(Room.Meeting, Up.Item))
            return;
        var later = kind == MotionKind.Postpone ? Later(Room, which) : (MeetingId?)null;
        var other = kind == MotionKind.Refer ? new[] { Housing, GroupId.Board, Eq }[which % 3] : (GroupId?)null;
        if (Make(kind, new(null, "", ""), motion => motion with { RefersTo = other, PostponesTo = later }) && which % 7 != 6)
            Vote(how);
    }

    private void Reconsider(int which, int how)
    {
        if (Sitting is not { Session.Top: null } meeting || (Floor.Item is { } up && !Model.IsDealtWith(meeting.Meeting, up)))
            return;
        if (Pick(Model.Standing.Where(vote => vote.Meeting == meeting.Meeting && vote.Settles), which) is not { } decided)
            return;
        var mover = Mayors[..4].First(mayor => decided.Ballots[mayor] == decided.Passed);
        var second = mover == Mayors[2] ? Mayors[1] : Mayors[2];
        if (!Preside(new MeetingCommand.CallItem(decided.Matters[0].Item.Item)))
            return;
        if (!Make(MotionKind.Reconsider, new(null, "", ""), motion => motion with { Seat = mover, SecondedBy = second }))
            return;
        if (Vote(how) is { Passed: true } && Floor.Top?.Words != decided.Motion.Words)
            Seen.Add(new("A reconsidered motion is not back on the floor", $"Nothing is pending after {decided} was reconsidered."));
    }

    /// <summary>Calls the roll on the pending motion. Every ballot is spoken and entered, so each can be corrected.</summary>
    private TakenVote? Vote(int how)
    {
        var (meeting, motion, number) = (Room, Floor.Top!, Floor.Votes.LastVote + 1);
        if (!Preside(new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall)))
            return null;
        var reconsiders = motion.Kind == MotionKind.Reconsider
            ? Model.Standing.Last(earlier => earlier.Meeting == meeting.Meeting && earlier.Decides && earlier.IsOn(motion.Item!.Value))
            : null;
        var vote = new TakenVote(meeting.Plan!.Group, meeting.Meeting, number, motion, reconsiders?.Matters ?? MattersOf(motion))
        {
            Reconsiders = reconsiders,
            Amended = Floor.Business.Motions is [{ Kind: MotionKind.Main, IsAmended: true } main, _, ..] ? main.Words : null,
        };
        foreach (var (place, mayor) in Mayors.Where(mayor => Floor.Roll.Find(mayor)?.IsPresent == true).Index().ToList())
        {
            vote.Ballots[mayor] = place < Ayes[how % Ayes.Length];
            var ballot = new MeetingCommand.EnterBallot(number, mayor, vote.Ballots[mayor] ? Choice.Yes : Choice.No, motion.Wording, false);
            Must(meeting.Meeting.Stream, ballot, mayor == Mayors[0] ? Clerk : Operator);
        }

        Must(meeting.Meeting.Stream, new MeetingCommand.CloseVote(number), Operator);
        Model.Votes.Add(vote);
        Tell($"Vote {number}: {vote.Yes}–{vote.No}.");
        return vote;
    }

    private ImmutableArray<Matter> MattersOf(StatedMotion motion)
    {
        var plan = Room.Plan!;
        if (!motion.Covers.IsEmpty)
            return [.. motion.Covers.Select(item => new Matter(plan.Find(item)!, plan.Find(item)!.Text.Recommends))];
        return motion is { Kind: not MotionKind.Adjourn, Item: { } one } ? [new(plan.Find(one)!, motion.Words)] : [];
    }

    private void VoidLastVote()
    {
        if (Sitting is null || Model.Votes.LastOrDefault() is not { IsVoid: false } last || last.Meeting != Room.Meeting)
            return;
        if (!Preside(new MeetingCommand.VoidVote(last.Number, "Miscounted")))
            return;
        last.IsVoid = true;
        Tell($"The chair voids vote {last.Number}.");
    }

    /// <summary>Only a ballot that doesn't decide its vote: the meeting's own stories have those that do.</summary>
    private void Correct(int which, int how)
    {
        if (Sitting is null || Pick(Model.Votes.Where(vote => vote.Meeting == Room.Meeting && !vote.IsVoid), which) is not { } wrong)
            return;
        var mayor = Mayors[how % 4];
        var fact = new RecordCorrection.Ballot(wrong.Number, mayor, wrong.Ballots[mayor] ? Choice.No : Choice.Yes);
        if (wrong.IsClose || !Try(Room.Meeting.Stream, new MeetingCommand.ProposeCorrection(fact, "Misheard"), Clerk))
            return;
        Must(Room.Meeting.Stream, new MeetingCommand.ConfirmCorrection(Room.Record[^1].Version, Results: 0), Chair);
        wrong.Ballots[mayor] = !wrong.Ballots[mayor];
        Tell($"The clerk corrects vote {wrong.Number} to {wrong.Yes}–{wrong.No}.");
    }

    /// <summary>After a decision was undone, its mover withdraws the motion and the chair finishes the item.</summary>
    private void MoveOn()
    {
        if (Sitting is not { Session.Business.Motions: [{ Kind: MotionKind.Main, Item: { } item } motion] } meeting)
            return;
        if (!Model.Votes.Any(vote => vote.Meeting == meeting.Meeting && vote.Decides && vote.IsOn(item) && !Model.Stands(vote)))
            return;
        Must(meeting.Meeting.Stream, new MeetingCommand.WithdrawMotion(motion.Motion), Clerk);
        Must(meeting.Meeting.Stream, new MeetingCommand.FinishItem(), Operator);
        Tell($"The motion is withdrawn, and the chair finishes the item.");
    }

    private void HearPublic(GroupId body, int which)
    {
        Begin(body);
        if (!CallNext(which) || !Preside(new MeetingCommand.OpenStage(Stage.PublicComment)))
            return;
        Must(Room.Meeting.Stream, new MeetingCommand.AddSpeaker("A resident", ""), Clerk);
        Must(Room.Meeting.Stream, new MeetingCommand.Recognise(Floor.Speakers.LastSpeaker, 60), Operator);
        Tell($"A resident speaks in public comment.");
        if (which % 2 == 0 && Preside(new MeetingCommand.OpenStage(Stage.Motion)))
            Tell($"The chair closes public comment.");
    }

    private void Adjourn()
    {
        if (Sitting is not { } meeting)
            return;
        var begun = Floor.Business.Motions.Where(motion => motion.Kind != MotionKind.Reconsider).SelectMany(motion => MattersOf(motion))
            .Concat(Model.Votes.Where(vote => vote.Meeting == meeting.Meeting && vote.Decides).SelectMany(vote => vote.Matters))
            .Where(matter => !Model.IsDealtWith(meeting.Meeting, matter.Item.Item));
        Model.PutOff.UnionWith(begun.Select(matter => matter.Item.Text.Title));
        if (Floor.Top is not null && Make(MotionKind.Adjourn, new(null, "", "")))
            Vote(how: 0);
        else
            Must(meeting.Meeting.Stream, new MeetingCommand.Adjourn(), Operator);
        Tell($"{meeting.Meeting} adjourns.");
    }
}
