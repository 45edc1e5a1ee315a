using CalCities.Collab.Cities;
using CalCities.Collab.Conferences;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

// What people do outside the meeting room.
public sealed partial class League
{
    private const string Resolved = "WHEREAS, roads wear out;\nRESOLVED, to ask for repairs within 60 days.";

    private IEnumerable<MeetingView> Planned(GroupId body) =>
        Meetings.Where(meeting => meeting.State is Meeting.Planned && meeting.Plan!.Group == body).OrderBy(meeting => meeting.Plan!.Starts);

    private MeetingId Coming(GroupId body, int which) => Pick(Planned(body), which)?.Meeting ?? Schedule(body, days: 7);

    private MeetingId Schedule(GroupId body, int days)
    {
        var meeting = new MeetingId(FormattableString.Invariant($"{body}-{meetings.Count + 1}"));
        Must(meeting.Stream, new MeetingCommand.Schedule(body, "Regular meeting", false, Hub.Now.AddDays(days), Hall), Staff);
        meetings.Add(meeting);
        Tell($"Staff schedule {meeting}, in {days} days.");
        return meeting;
    }

    private void Keep(MeetingId meeting, MeetingCommand command, string what)
    {
        if (Try(meeting.Stream, command, Clerk))
            Tell($"The clerk of {meeting} {what}.");
    }

    private bool TakesPositions(GroupId body) => PowerOf(body) is GroupPower.Recommends or GroupPower.Decides;

    private MotionWords WordsOn(GroupId body, int which) => TakesPositions(body)
        ? new(new[] { Position.Support, Position.Oppose, Position.Watch }[which % 3], "", "")
        : new(null, "", FormattableString.Invariant($"Send letter {which % 3}"));

    private void WriteItem(MeetingId meeting, int which, int how)
    {
        var (title, bill) = (FormattableString.Invariant($"Topic {Model.Written.Count + 1}"), Subjects[which % 2]);
        // The model has one result for a vote, so it can't count a ballot measure apart from its calendar.
        var isConsent = how % 3 == 2 && !Matter.IsBeforeVoters(bill);
        var recommends = isConsent ? WordsOn(View(meeting).Plan!.Group, which) : null;
        var item = new ItemText(isConsent ? ItemKind.Consent : ItemKind.Action, title, bill, recommends, []);
        if (!Try(meeting.Stream, new MeetingCommand.AddItem(item), Clerk))
            return;
        Model.Written[title] = bill;
        Tell($"The clerk of {meeting} adds {title} on {NumberOf(bill)}{(isConsent ? " to the consent calendar" : "")}.");
    }

    private MeetingId Later(MeetingView meeting, int which)
    {
        var plan = meeting.Plan!;
        var later = Planned(plan.Group).Where(other => other.Plan!.Starts > plan.Starts && other.Plan.Starts > Hub.Now.AddDays(1));
        return Pick(later, which)?.Meeting ?? Schedule(plan.Group, days: 30 + Math.Max(0, (plan.Starts - Hub.Now).Days));
    }

    private void Table(GroupId body, int which, int how)
    {
        if (Pick(Planned(body), how) is not { } meeting || Pick(Business(meeting), which) is not { } item)
            return;
        var later = Later(meeting, how);
        if (!Try(meeting.Meeting.Stream, new MeetingCommand.TableItem(item.Item, later), Clerk))
            return;
        Model.PutOff.Add(item.Text.Title);
        Tell($"The clerk of {meeting.Meeting} tables {item.Text.Title} to {later}.");
    }

    /// <summary>Only what came from elsewhere. A clerk may drop her own items, and a thread says when its motion was removed.</summary>
    private void Remove(GroupId body, int which, int how)
    {
        if (Pick(Planned(body), how) is not { } meeting)
            return;
        if (Pick(Business(meeting).Where(one => one is { Source: not null, Text.Proposed: null }), which) is { } item)
            Keep(meeting.Meeting, new MeetingCommand.RemoveItem(item.Item), $"removes {item.Text.Title}");
    }

    private void ReviseAgenda(GroupId body, int which)
    {
        var (meeting, docket) = (Coming(body, 0), DocketId.Of(body).Stream);
        if (Pick(Docket(body).Missing(meeting), which) is not { } entry)
            return;
        if (Try(docket, new DocketCommand.AddToAgenda(entry.Entry, meeting), Clerk))
            Tell($"The clerk adds {entry.Item.Title} to the posted agenda of {meeting}.");
    }

    /// <summary>The mayors of Colusa and Fresno take turns in the fifth seat.</summary>
    private void ChangeRoster(GroupId body)
    {
        var (leaves, comes) = SeatedIn(body).Contains(Mayors[^1]) ? (Mayors[^1], Mayors[^2]) : (Mayors[^2], Mayors[^1]);
        var past = Meetings.Where(meeting => meeting.State is Meeting.Adjourned && meeting.Plan!.Group == body)
            .ToDictionary(meeting => meeting.Meeting, MinutesOf);
        Must(body.Stream, new GroupCommand.VacateSeat(leaves), By.TheHub);
        Appoint(comes, body);
        people.Clear();
        Tell($"In {body}, {comes} takes the seat of {leaves}.");
        foreach (var (meeting, minutes) in past.Where(one => one.Value != MinutesOf(View(one.Key))))
            Seen.Add(new("The roster changed a past record", $"The minutes of {meeting} were: {minutes}"));
    }

    private void SendMotion(GroupId body, int which, int how)
    {
        var thread = new ThreadId(FormattableString.Invariant($"thread-{Model.Sent.Count + 1}"));
        var (bill, words) = (Subjects[which % 2], WordsOn(body, how));
        if (body == GroupId.Assembly || body == Committee)
            return;
        Must(thread.Stream, new ThreadCommand.Open(body, bill, "What should we do?", Readers.AllMembers), Chair);
        Must(thread.Stream, new ThreadCommand.Propose(null, words), Chair);
        Must(thread.Stream, new ThreadCommand.SendToAgenda(1, 1, $"Motion of {thread}", "", []), Chair);
        Model.Sent.Add(new(thread, body, bill, words, Model.Votes.Count));
        Tell($"The chair of {body} sends “{words.InWords()}” on {NumberOf(bill)} from {thread} to the agenda.");
    }

    private void SubmitResolution(int which)
    {
        var (number, isPetition) = (Conference.Resolutions.Count + 1, which % 3 == 0);
        var draft = new ResolutionDraft("Roads", Resolved, isPetition, AmendsBylaws: false);
        if (!Try(Annual.Stream, new ConferenceCommand.Propose(draft, new CityId("ojai"), false, null), Person(Mayors[1])))
            return;
        Must(Annual.Stream, new ConferenceCommand.Sign(number, 1, new("arcata")), Staff);
        Must(Annual.Stream, new ConferenceCommand.Sign(number, 1, new("biggs")), Staff);
        Tell($"Resolution {number} is {(isPetition ? "qualified by petition" : "submitted and referred to eq")}.");
        if (isPetition)
            return;
        Must(Annual.Stream, new ConferenceCommand.Submit(number, 1), Staff);
        Must(Annual.Stream, new ConferenceCommand.Refer(number, 1, [Eq]), Staff);
    }

    private void WithdrawResolution(int which)
    {
        if (Pick(Conference.Resolutions.Where(one => one.Withdrawn is null), which) is not { } resolution)
            return;
        var isOnTheFloor = Sitting is { Session: { Top: not null, Item: { } up } } meeting && meeting.Plan!.Group == GroupId.Assembly
            && meeting.Meeting == Conference.Plan!.AssemblyMeeting && meeting.Plan.Find(up)?.Text.Resolution?.Number == resolution.Number;
        if (!Try(Annual.Stream, new ConferenceCommand.Withdraw(resolution.Number), Person(Mayors[1])))
            return;
        Tell($"Its sponsor withdraws {resolution.Name}.");
        if (resolution.Draft.IsPetition || isOnTheFloor)
            Seen.Add(new("A sponsor withdrew what is no longer theirs", $"{resolution.Name} was a petition or on the Assembly’s floor."));
    }

    private void SendView(int which)
    {
        var adopted = Model.Standing.Where(vote => vote.Body == Caucus && vote is { Decides: true, Passed: true, Matters: [_] });
        if (Pick(adopted, which) is not { Matters: [{ Bill: { } bill }] } cited)
            return;
        var referral = ReferralId.Of(bill).Stream;
        var replaces = Hub.View<ReferralView, ReferralEvent>(referral).ViewOf(Caucus)?.Number ?? 0;
        var view = new ReferralCommand.SendView(Caucus, ViewStance.For, "", "", new(cited.Meeting, cited.Number), replaces, ForBoard: true);
        if (Try(referral, view, Chair))
            Tell($"The caucus sends its view on {NumberOf(bill)}, adopted by {cited}.");
    }
}
