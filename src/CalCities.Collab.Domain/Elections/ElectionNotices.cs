using CalCities.Collab.Cities;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Elections;

/// <summary>Tells nominees to answer, voters to vote, officers to declare, and the group the result. No notice holds a ballot.</summary>
public sealed class ElectionNotices : INoticeRules<ElectionEvent, Election>
{
    public static readonly NoticeType Nominated = new("nominated", InboxKind.Meetings, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType Opened =
        new("election-opened", InboxKind.Meetings, NoticeType.AnyMember) { StandsAlone = true, IsPushed = true };

    public static readonly NoticeType Closed = new("election-closed", InboxKind.Reviews, NoticeType.AnyMember);

    public static readonly NoticeType Finished = new("election-finished", InboxKind.Results, NoticeType.AnyMember);

    private const string Vote = "vote", Declare = "declare";

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<ElectionEvent> recorded, Election view)
    {
        var (plan, subject) = (view.Plan!, SubjectId.Of(recorded.Stream));
        return recorded.Event switch
        {
            ElectionEvent.Nominated e => [new Tell(Audience.Of(e.Member),
                About(Nominated, $"You were nominated for {plan.Offices[e.Office].Title} of {view.GroupName}. Accept or decline."))],
            ElectionEvent.Opened when !plan.OnPaper => AskToVote($"Voting is open: “{plan.Title}”."),
            ElectionEvent.Reminded => AskToVote($"You haven’t voted yet: “{plan.Title}”."),
            ElectionEvent.Closed =>
            [
                new Retract(subject, Vote),
                new Tell(Audiences.ChairsOf(plan.Group).Plus(Audience.Of(plan.Inspectors)).Plus(Audiences.Staff),
                    About(Closed, $"Voting has closed on “{plan.Title}”. The result waits to be declared.") with { Key = Declare }),
            ],
            ElectionEvent.Voided or ElectionEvent.Declared => [new Retract(subject, Vote), new Retract(subject, Declare)],
            ElectionEvent.Finished e => [new Tell(Audiences.SeatsOf(plan.Group),
                About(Finished, $"“{plan.Title}” has ended.") with { Excerpt = Notice.Shorten(e.Report.ReplaceLineEndings(" ")) })],
            _ => [],
        };

        Notice About(NoticeType type, string sentence) =>
            new(type, subject, plan.Title, sentence, $"/elections/{recorded.Stream.Key}") { Group = plan.Group };

        IEnumerable<NoticeAction> AskToVote(string sentence)
        {
            var round = view.Rounds[^1];
            var until = round.Closes is { } closes ? $"Vote by {California.Appointment(closes)}. " : "";
            var notice = About(Opened, sentence) with { Excerpt = Notice.Shorten(until + plan.Terms), Key = Vote, Due = round.Closes };
            return VotersOf(plan, round).Select(voters => new Tell(voters, notice) { IncludesActor = true });
        }
    }

    /// <summary>In a division, all of a city's officials are told: its council decides, and its clerk enters the vote.</summary>
    private static IEnumerable<Audience> VotersOf(ElectionPlan plan, VotingRound round)
    {
        if (!plan.ByCity)
            return [Audience.Of(round.Waiting.Select(member => new MemberId(member)))];
        var cities = round.Waiting.Select(Audience (city) => Audiences.OfficialsOf(new CityId(city)));
        return plan.Group == GroupId.Assembly ? cities.Select(officials => officials.Among(Audiences.SeatsOf(plan.Group))) : cities;
    }
}
