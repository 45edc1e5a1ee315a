using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A closed vote for someone who wasn't there: "Housing recommended “Oppose” on AB 306, Building standards".</summary>
public static class Announcement
{
    /// <summary>Longer words are not quoted, since a part of them could say the opposite.</summary>
    internal const int MaxQuoted = 100;

    /// <summary>Without a period. It says what the vote did when it was closed, whether or not that stands.</summary>
    public static string Of(MeetingPlan plan, Session session, VoteDone done) =>
        OutcomeOf(plan, session, done) + (done.IsFromPaper ? $" ({DecisionWords.FromPaper})" : "");

    /// <summary>"SB 54, Solid waste", “Work program” or "its consent calendar".</summary>
    public static string MatterOf(MeetingPlan plan, StatedMotion motion)
    {
        if (!motion.Covers.IsEmpty)
            return "its consent calendar";
        return motion.Item is null ? "a motion" : string.Join("; ", motion.Items.Select(item => TitleOf(plan, item)));
    }

    private static string OutcomeOf(MeetingPlan plan, Session session, VoteDone done)
    {
        var (body, motion) = (plan.GroupName, done.Motion);
        var on = motion.Item is null ? "" : $" on {MatterOf(plan, motion)}";
        if (done.Why is not { IsDecided: true })
            return $"{body} reached no decision{on}";
        if (done.IsAdopted && motion.To is { } to)
            return $"{body} {(to.Meeting is null ? "referred" : "postponed")} {MatterOf(plan, motion)} to {to.Name}";
        if (!Parliamentarian.Disposes(session, motion.Kind))
            return $"{Verb(isPosition: false)} {Parliamentarian.RulesOf(session)[motion.Kind].Name}{on}";
        if (motion.Elects is { } elects)
        {
            var verb = done.IsAdopted ? "elected" : "did not elect";
            return $"{body} {verb} {MinutesNames.AsSubject(elects.Name)} as {elects.Office.Title}";
        }
        if (done.AdoptsNothing)
            return $"{body} adopted no item on its consent calendar";
        if (!motion.Covers.IsEmpty)
            return $"{Verb(isPosition: false)} its consent calendar{NotAdopted(plan, done)}";
        if (done.IsAdopted && motion.Words.Resolution is { } moved)
        {
            var how = moved.Changes.IsEmpty ? VerdictWords.Grounds(moved.Verdict) : " as amended";
            return $"{body} {VerdictWords.Past(moved.Verdict, plan.Group == GroupId.Assembly)} {MatterOf(plan, motion)}{how}";
        }

        var words = motion.Words.Position is { } position ? MotionText.Of(position) : motion.Words.Text.TrimEnd('.');
        return $"{Verb(motion.Words.Position is not null)} {(words.Length > MaxQuoted ? "a motion" : $"“{words}”")}{on}";

        string Verb(bool isPosition) => DecisionWords.Of(body, done.IsAdopted, isPosition, session.Power == GroupPower.Decides);
    }

    private static string NotAdopted(MeetingPlan plan, VoteDone done) =>
        done.Apart.Where(apart => apart.Why.Outcome != VoteOutcome.Adopted).Select(apart => TitleOf(plan, apart.Item)).ToList()
            is { Count: > 0 } left ? $", except {string.Join("; ", left)}" : "";

    private static string TitleOf(MeetingPlan plan, int number) => plan.Subject(number) switch
    {
        null => "an item",
        { BillNumber: null } item => $"“{item.Text.Title}”",
        var item when item.Text.Title.StartsWith(item.BillNumber, StringComparison.OrdinalIgnoreCase) => item.Text.Title,
        var item => $"{item.BillNumber}, {item.Text.Title}",
    };
}
