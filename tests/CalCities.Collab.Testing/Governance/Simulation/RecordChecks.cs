using CalCities.Collab.BillNumbers;
using CalCities.Collab.Conferences;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Referrals;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Simulation;

/// <summary>Kind names the rule that was broken, and Detail what was found.</summary>
public sealed record Fault(string Kind, string Detail);

/// <summary>Whether minutes, bills, resolutions' trails, groups' views and notices say what the model says.</summary>
public static class RecordChecks
{
    public static IEnumerable<Fault> Of(League league, IReadOnlyList<MeetingView> changed) =>
    [
        .. changed.SelectMany(meeting => Minutes(league.Model, meeting)),
        .. changed.SelectMany(Floor),
        .. Calendars(league.Model),
        .. changed.SelectMany(meeting => Trail(league, meeting)),
        .. changed.SelectMany(meeting => Results(league, meeting)),
        .. league.Subjects.SelectMany(bill => Bill(league, bill)),
    ];

    private static IEnumerable<Fault> Minutes(LeagueModel model, MeetingView meeting)
    {
        var taken = model.Votes.Where(vote => vote.Meeting == meeting.Meeting && !vote.IsVoid)
            .Select(vote => Invariant($"{(vote.Passed ? "Carried" : "Failed")} {vote.Yes}–{vote.No}"));
        var written = ActionMinutes.Of(meeting, new Dictionary<MemberId, Byline>()).SelectMany(block => block.Runs)
            .Where(run => run.IsBold && run.Text.Split(' ')[0] is "Carried" or "Failed")
            .Select(run => run.Text.Replace(" on a tie,", "", StringComparison.Ordinal));
        var (expected, found) = (string.Join("; ", taken), string.Join("; ", written));
        if (expected != found)
            yield return new("The minutes have other results", $"{meeting.Meeting} voted {expected}. Its minutes say {found}.");
    }

    private static IEnumerable<Fault> Calendars(LeagueModel model) =>
        from vote in model.Votes
        where vote is { Passed: true, Motion.Covers.IsEmpty: false }
        from matter in vote.Matters
        where matter is { Bill: not null, Words: null }
        select new Fault("A calendar adopts an item that recommends nothing", $"{matter.Item.Text.Title} was adopted by {vote}.");

    private static IEnumerable<Fault> Floor(MeetingView meeting)
    {
        if (meeting.Session is { Top: { Covers.IsEmpty: false } motion } && motion.Words.Text.Contains("except", StringComparison.Ordinal))
            yield return new("A motion’s words differ from its effect", $"“{motion.Words.Text}” adopts every item.");
        if (meeting.Session is { Speakers.Speech.Speaker.Seat: null, Business.Stage: not Stage.PublicComment })
            yield return new("The public has the floor after public comment", $"A resident still speaks in {meeting.Meeting}.");
    }

    private static IEnumerable<Fault> Bill(League league, BillId bill)
    {
        var (positions, view) = (league.Model.Positions(bill).ToList(), league.PositionOn(bill));
        var expected = positions.FindLast(one => league.PowerOf(one.Vote.Body) == GroupPower.Decides).Words;
        if (view.InForce?.Words != expected)
            yield return new("The bill has another position", $"“{view.InForce?.Words.InWords()}” should be “{expected?.InWords()}”.");
        foreach (var committee in new[] { League.Eq, League.Housing })
        {
            var shown = view.OfCommittees.FirstOrDefault(word => word.By!.Group == committee);
            if (shown?.Standing == ResolutionStatus.Suspended && shown.By!.Meeting == league.Sitting?.Meeting)
                continue;
            var recommended = positions.FindLast(one => one.Vote.Body == committee).Words;
            if ((shown?.Standing == ResolutionStatus.Adopted ? shown.Words : null) != recommended)
                yield return new("The bill has another recommendation", $"That of {committee} should be “{recommended?.InWords()}”.");
        }

        var referral = league.Hub.View<ReferralView, ReferralEvent>(ReferralId.Of(bill).Stream);
        if (referral.ViewOf(League.Caucus) is not { Motion.Vote: var cited } sent)
            yield break;
        var vote = league.Model.Votes.Single(one => one.Meeting == cited.Meeting && one.Number == cited.Vote);
        if (sent.MotionStands != league.Model.Stands(vote))
            yield return new("A group’s view is wrong about its motion", $"It cites {vote}.");
    }

    private static IEnumerable<Fault> Trail(League league, MeetingView meeting)
    {
        foreach (var resolution in league.Conference.Resolutions)
        {
            var votes = league.Model.Standing.Where(vote => vote.Meeting == meeting.Meeting
                && vote.Matters.Any(matter => matter.Item.Text.Resolution?.Number == resolution.Number)).ToList();
            var acted = votes.FindLast(vote => vote.Passed && (vote.Decides || vote.SendsOn))
                ?? votes.FindLast(vote => vote.Decides && vote.Motion.Words.Resolution!.Verdict == Verdict.Approve);
            var expected = acted is null or { Motion.To.Meeting: not null } ? null : Invariant($"{acted.Yes}–{acted.No}");
            if (expected is not null && meeting.Session!.Votes.ResultOf(acted!.Number)!.IsFromPaper)
                expected += ", entered afterward from paper";
            var action = resolution.Actions.Find(one => one.Meeting == meeting.Meeting);
            if (action?.Votes != expected)
                yield return new("The trail has another count", $"{resolution.Name} got {expected}. Its trail says {action?.Votes}.");
            if (acted is { SendsOn: true, Amended.Resolution: { Verdict: Verdict.Approve } moved } && !Carries(acted, moved.Changes))
                yield return new("An adopted amendment is dropped", $"{resolution.Name} goes on without it after {acted}.");

            bool Carries(TakenVote sent, LineChanges amended) =>
                BusinessChecks.Places(league).Where(place => place.Body == sent.Motion.To!.Group && place.Meeting != sent.Meeting)
                    .All(place => place.Item.Resolution?.Number != resolution.Number || place.Item.Resolution.Carried == amended
                        || IsAlsoRouted(resolution, place.Body));
        }

        static bool IsAlsoRouted(ConferenceResolution resolution, GroupId body) => resolution.Committees.Any(one => one.Group == body);
    }

    private static IEnumerable<Fault> Results(League league, MeetingView meeting)
    {
        var (model, notices) = (league.Model, league.Hub.Notices.ToList());
        var votes = model.Votes.Where(one => one.Meeting == meeting.Meeting && one.Motion.Kind is MotionKind.Main or MotionKind.Substitute);
        foreach (var vote in votes)
        {
            var told = notices.Select(tell => tell.Notice)
                .Where(notice => notice.Subject == SubjectId.Of(vote.Meeting.Stream) && notice.Key == Invariant($"vote/{vote.Number}"))
                .Select(notice => $"{notice.Sentence} {notice.Excerpt}").ToList();
            var position = vote.Motion.Words.Position is null ? "" : vote.Motion.Words.InWords();
            var count = Invariant($"{vote.Yes} Yes, {vote.No} No");
            if (!model.Stands(vote) && told is [var stale, ..])
                yield return new("A notice tells a result that doesn’t stand", stale);
            if (model.Stands(vote) && !(told is [var text] && Says(text, position) && Says(text, count)))
                yield return new("A notice doesn’t say what was decided", $"{vote} is told as: {string.Join(" | ", told)}");
            if (vote is { Decides: true, Passed: true } && vote.Body == GroupId.Board && model.Stands(vote))
            {
                foreach (var fault in vote.Matters.SelectMany(matter => ChairsTold(model, vote, matter, notices)))
                    yield return fault;
            }
        }
    }

    /// <summary>The Board's first position after a committee's recommendation answers it.</summary>
    private static IEnumerable<Fault> ChairsTold(LeagueModel model, TakenVote vote, Matter matter, List<NoticeAction.Notify> notices) =>
        from committee in new[] { League.Eq, League.Housing }
        where matter is { Bill: not null, Words.Position: not null }
        let before = model.Positions(matter.Bill!.Value).TakeWhile(one => one.Vote != vote).Select(one => one.Vote.Body).Reverse()
        where before.TakeWhile(body => body != GroupId.Board && body != GroupId.Assembly).Contains(committee)
        let bill = SubjectId.Of(matter.Bill!.Value.Stream)
        where !notices.Exists(tell => tell.To == Audiences.ChairsOf(committee) && tell.Notice.Subject == bill)
        select new Fault("A chair isn’t told what the Board decided", $"The chair of {committee} hears nothing of {vote}.");

    private static bool Says(string text, string words) => text.Contains(words, StringComparison.Ordinal);
}
