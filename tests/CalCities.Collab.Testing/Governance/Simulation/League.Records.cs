using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

// What the clerk does with a meeting's record afterward.
public sealed partial class League
{
    private static string MinutesOf(MeetingView meeting) =>
        string.Join('\n', ActionMinutes.Of(meeting, new Dictionary<MemberId, Byline>()).Select(block => block.Text));

    /// <summary>A meeting is held without the hub, or the hub fails in the middle of one, which somebody may then adjourn in it.</summary>
    private void EnterFromPaper(GroupId body, int which, int how)
    {
        if (which % 3 != 0)
            Begin(body);
        var meeting = which % 3 == 0 ? View(WaitForNextMeeting(body, writesAnItem: true)) : Room;
        var open = Business(meeting).Where(item => item.Text.Kind == ItemKind.Action && meeting.Plan!.Posted.Contains(item.Item));
        if (meeting.Session?.Top is not null || Pick(open, how) is not { } item)
            return;
        if (which % 3 == 2)
            Adjourn();
        var (stream, held) = (meeting.Meeting.Stream, Hub.Now);
        var seated = LateRecordRules.SeatsOf(View(meeting.Meeting).State, (GroupFact)Hub.FactOf(body.Stream)!).Select(seat => seat.Holder);
        var ayes = Mayors.Intersect(seated).Index().ToDictionary(one => one.Item, one => one.Index < Ayes[how % Ayes.Length]);
        var words = item.Text.Resolution is { } text ? text.Words(body, Verdict.Approve, text.Carried) : WordsOn(body, how);
        if (item.Text.Recommends is { Policy: not null } recommended)
            words = recommended;
        var ballots = ayes.Select(one => new LateBallot(one.Key, one.Value ? SeatVote.Yes : SeatVote.No));
        var vote = new LateVote(held, words, Mayors[1], Mayors[2], [.. ballots], "");

        Hub.WaitUntil(held.AddHours(2));
        Must(stream, new MeetingCommand.BeginLateRecord(held, held.AddHours(1), Mayors[0]), Clerk);
        Must(stream, new MeetingCommand.ListLateAttendance([.. ayes.Keys.Select(one => new LateAttendee(one, one, false))], []), Clerk);
        if (Try(stream, new MeetingCommand.EnterLateItem(new(item.Item, vote)), Clerk))
            Confirm(meeting.Meeting, new(item, words), ayes);
        else
            Must(stream, new MeetingCommand.DiscardLateRecord(View(meeting.Meeting).Plan!.LateRecord!.Version), Clerk);
    }

    private void Confirm(MeetingId meeting, Matter matter, Dictionary<MemberId, bool> ayes)
    {
        var (plan, seen) = (View(meeting).Plan!, View(meeting).Plan!.LateRecord!.Version);
        Must(meeting.Stream, new MeetingCommand.SubmitLateRecord(seen), Clerk);
        Must(meeting.Stream, new MeetingCommand.ConfirmLateRecord(seen), Chair);
        var done = View(meeting).Session!.Results[^1];
        var vote = new TakenVote(plan.Group, meeting, done.Vote.Vote, done.Motion, [matter]);
        foreach (var ballot in ayes)
            vote.Ballots.Add(ballot);
        Model.Votes.Add(vote);
        Tell($"From paper, {meeting} voted {vote.Yes}–{vote.No} on {matter.Item.Text.Title}: “{matter.Words!.InWords()}”.");
    }

    /// <summary>No minutes are approved in a story, so only a published draft is public.</summary>
    private void Publish(int which, int how)
    {
        if (Pick(Meetings.Where(one => one.State is Meeting.Adjourned), which) is not { Meeting: var meeting })
            return;
        Must(meeting.Stream, new MeetingCommand.ListStaff("Legislative Advocate"), Clerk);
        var (before, isDraft) = (MinutesOf(View(meeting)), how % 3 == 0);
        Must(meeting.Stream, how % 3 == 2 ? new MeetingCommand.WithdrawMinutes() : new MeetingCommand.PublishMinutes(isDraft), Clerk);
        Tell($"The clerk of {meeting} {(isDraft ? "publishes the draft minutes" : "keeps the draft minutes for members")}.");
        if (((MeetingFact)Hub.FactOf(meeting.Stream)!).HasPublicMinutes != isDraft)
            Seen.Add(new("Minutes have the wrong readers", $"See those of {meeting}."));
        if (MinutesOf(View(meeting)) != before)
            Seen.Add(new("Publishing changed the minutes", $"Those of {meeting} were: {before}"));
    }
}
