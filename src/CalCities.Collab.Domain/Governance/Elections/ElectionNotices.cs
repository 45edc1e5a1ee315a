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

    public static readonly NoticeType Inspect = new("election-inspect", InboxKind.Meetings, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType Tracker = new("election-tracker", InboxKind.Meetings, NoticeType.AnyMember) { StandsAlone = true };

    private const string Vote = "vote", Declare = "declare", Keys = "keys", Count = "count";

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
            ElectionEvent.Planned when plan.IsSecret => AskForKeys(),
            ElectionEvent.KeyMade e => AskForTrials(e.Place),
            ElectionEvent.TrialPassed e => [new Retract(subject, Keys, Audience.Of(plan.Inspectors[e.Place]))],
            ElectionEvent.SecretBallotCast e when recorded.Actor.Member is { } voter => [Receipt(voter, e.Tracker)],
            ElectionEvent.Closed when plan.IsSecret && SecretRules.AgainstCounting(plan, view.Current) is null =>
            [
                new Retract(subject, Vote),
                AskInspectors(plan.Inspectors, Count, $"It is time to count “{plan.Title}”. Have your two sheets at hand."),
            ],
            ElectionEvent.CountFailed => [AskInspectors(plan.Inspectors, Count, $"The count of “{plan.Title}” failed. Enter your sheets.")],
            ElectionEvent.Closed when plan.IsSecret =>
            [
                new Retract(subject, Vote),
                new Tell(Audiences.ChairsOf(plan.Group).Plus(Audience.Of(plan.Inspectors)).Plus(Audiences.Staff),
                    About(Closed, $"Too few voted in “{plan.Title}” to count it. The round waits to be voided.") with { Key = Declare }),
            ],
            ElectionEvent.Closed or ElectionEvent.Decrypted =>
            [
                new Retract(subject, plan.IsSecret ? Count : Vote),
                new Tell(Audiences.ChairsOf(plan.Group).Plus(Audience.Of(plan.Inspectors)).Plus(Audiences.Staff),
                    About(Closed, $"Voting has closed on “{plan.Title}”. The result waits to be declared.") with { Key = Declare }),
            ],
            ElectionEvent.Voided or ElectionEvent.Declared =>
                [new Retract(subject, Vote), new Retract(subject, Count), new Retract(subject, Declare)],
            ElectionEvent.Finished e => [new Tell(Audiences.SeatsOf(plan.Group),
                About(Finished, $"“{plan.Title}” has ended.") with { Excerpt = Notice.Shorten(e.Report.ReplaceLineEndings(" ")) }),
                .. AskToDestroySheets()],
            _ => [],
        };

        Notice About(NoticeType type, string sentence) =>
            new(type, subject, plan.Title, sentence, $"/elections/{recorded.Stream.Key}") { Group = plan.Group };

        Tell Receipt(MemberId voter, string tracker)
        {
            var notice = About(Tracker, $"Your secret ballot in “{plan.Title}” is cast.") with { Excerpt = $"Its tracker is {tracker}" };
            return new Tell(Audience.Of(voter), notice) { IncludesActor = true };
        }

        Tell AskInspectors(IEnumerable<MemberId> inspectors, string key, string sentence)
        {
            var notice = About(Inspect, sentence) with { Key = key, Address = $"/elections/{recorded.Stream.Key}/inspect" };
            return new Tell(Audience.Of(inspectors), notice) { IncludesActor = true };
        }

        // A corrected plan may name other inspectors.
        IEnumerable<NoticeAction> AskForKeys() =>
        [
            new Retract(subject, $"{Keys}/make"),
            AskInspectors(view.Inspectors.Where(one => one.Key is null).Select(one => one.Member), $"{Keys}/make",
                $"You are an inspector of “{plan.Title}”. Make your key, so that voting can open."),
        ];

        IEnumerable<NoticeAction> AskForTrials(int place) =>
        [
            new Retract(subject, $"{Keys}/make", Audience.Of(plan.Inspectors[place])),
            AskInspectors([plan.Inspectors[Inspector.After(place)]], $"{Keys}/trial",
                $"Another inspector of “{plan.Title}” has a new sheet for you. Get it, and do the trial."),
        ];

        IEnumerable<NoticeAction> AskToDestroySheets()
        {
            if (plan.IsSecret)
                yield return new Retract(subject, Keys);
            if (plan.IsSecret && !view.Rounds.IsEmpty)
                yield return AskInspectors(plan.Inspectors, "destroy", $"Destroy your two sheets of “{plan.Title}”.") with { Item = 1 };
        }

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
