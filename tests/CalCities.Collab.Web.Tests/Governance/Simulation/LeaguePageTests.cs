using System.Text;
using Bunit;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Threads;
using static System.FormattableString;

namespace CalCities.Collab.Simulation;

/// <summary>The stories of the rules' tests, held against what only the pages work out: threads, exports and ledger entries.</summary>
public sealed class LeaguePageTests
{
    [Fact]
    public void After_every_step_threads_exports_and_ledger_entries_say_what_stands()
    {
        var failures = Stories.Failures(Enumerable.Range(0, Effort.Of(30, 2_000)), (league, changed) =>
        [
            .. changed.SelectMany(meeting => Export(league.Model, meeting)),
            .. changed.SelectMany(meeting => Entries(league.Model, meeting)),
            .. league.Model.Sent.SelectMany(sent => Thread(league, sent)),
        ]);

        Assert.True(failures.Length == 0, failures);
    }

    [Fact]
    public void After_a_slip_is_corrected_the_export_the_ledger_the_result_cards_and_threads_read_as_they_do_without_it()
    {
        var failures = SlipStories.Failures(Enumerable.Range(0, Effort.Of(35, 10_000)), (league, meeting) =>
        [
            .. Encoding.UTF8.GetString(VotesFile.Of(meeting)).Split('\n').Select(WithoutReceipt),
            .. meeting.Session!.Results.Select(done => MeetingEntries.OfVote(meeting, done.Vote.Vote, EntryKind.VoteClosed, default))
                .SelectMany(entry => entry.Text.Prepend(entry.Title)),
            .. Cards(meeting).Split('\n').Select(WithoutReceipt),
            // A thread also tells the Board's votes, which stand as they were taken.
            .. league.Model.Sent.Where(_ => !league.IsBoardFirst).SelectMany(sent => OutcomeOf(league, sent)),
        ]);

        Assert.True(failures.Length == 0, failures);

        static string WithoutReceipt(string row) => System.Text.RegularExpressions.Regex.Replace(row, "[0-9A-F]{4}-[0-9A-F]{4}", "");
    }

    private static string Cards(MeetingView meeting)
    {
        var reader = (Actor.Person)By.Person("ojai");
        var room = new Room(meeting, reader.Member, reader.Profile, By.Start, SeatNames.None, ImmutableHashSet<string>.Empty,
            (_, _) => throw new InvalidOperationException("The cards send nothing."));
        using var context = new BunitContext();
        return context.Render<ResultCards>(cards => cards.Add(one => one.Room, room)).Markup;
    }

    /// <summary>Without the number on a later agenda: a correction adds to its end, and doesn't reorder what is there.</summary>
    private static IEnumerable<string> OutcomeOf(League league, SentMotion sent)
    {
        var (thread, meetings) = (league.Hub.View<ThreadView, ThreadEvent>(sent.Thread.Stream), league.Meetings.ToList());
        var place = new MotionPlaces(thread, league.Docket(sent.Body), meetings, new([])).Of(thread.Submissions[0], MotionReached.Agenda);
        return OutcomeSteps.Of(thread, meetings, league.PositionOn(sent.Bill))
            .Select(step => string.Join(' ', [step.Heading, step.Words, step.Source, step.Address, .. step.Notes]))
            .Append($"{sent.Thread}: {System.Text.RegularExpressions.Regex.Replace(place.Sentence, ", item [0-9]+", "")}");
    }

    private static IEnumerable<Fault> Export(LeagueModel model, MeetingView meeting)
    {
        var rows = Encoding.UTF8.GetString(VotesFile.Of(meeting)).Split('\n');
        foreach (var vote in model.Votes.Where(one => one.Meeting == meeting.Meeting))
        {
            var result = vote.IsVoid ? "void" : vote.Passed ? "adopted" : "failed";
            var cell = !vote.IsVoid && model.IsReconsidered(vote) ? $"\"{result}, taken up again\"" : result;
            var start = Invariant($"{vote.Number},{cell},");
            var own = rows.Where(row => row.StartsWith(start, StringComparison.Ordinal)).ToList();
            if ((Count(",Yes,"), Count(",No,")) != (vote.Yes, vote.No))
                yield return new("The export has another result", $"It should have “{start}” with {vote.Yes}–{vote.No} for {vote}.");

            int Count(string ballot) => own.Count(row => row.Contains(ballot, StringComparison.Ordinal));
        }
    }

    private static IEnumerable<Fault> Entries(LeagueModel model, MeetingView meeting)
    {
        foreach (var vote in model.Votes.Where(one => one.Meeting == meeting.Meeting))
        {
            var entry = MeetingEntries.OfVote(meeting, vote.Number, EntryKind.VoteClosed, default);
            var counted = entry.Votes is [var first, ..] ? Invariant($"{first.Result.Count.Yes}–{first.Result.Count.No}") : null;
            var saysItFailed = entry.Title.Contains("voted down", StringComparison.Ordinal);
            if (counted != (vote.IsVoid ? null : Invariant($"{vote.Yes}–{vote.No}")) || saysItFailed != (!vote.IsVoid && !vote.Passed))
                yield return new("The ledger has another result", $"For {vote} it says “{entry.Title}”, {counted}.");
        }
    }

    private static IEnumerable<Fault> Thread(League league, SentMotion sent)
    {
        var (model, meetings) = (league.Model, league.Meetings.ToList());
        var thread = league.Hub.View<ThreadView, ThreadEvent>(sent.Thread.Stream);
        var expected = from vote in model.Standing
                       where (vote.Body == sent.Body || vote.Body == Groups.GroupId.Board) && (vote.Decides || vote.SendsOn)
                       from matter in vote.Matters
                       where matter.Bill == sent.Bill && matter.Words is not null
                       select Invariant($"{vote.Meeting} “{matter.Words!.InWords()}” {vote.Yes} Yes, {vote.No} No");
        var shown = from step in OutcomeSteps.Of(thread, meetings, league.PositionOn(sent.Bill))
                    where !step.Source.EndsWith("no current result", StringComparison.Ordinal)
                    select $"{step.Address.Split('/')[2]} {step.Words} {step.Source.Split(": ")[1]}";
        var (should, does) = (Sorted(expected), Sorted(shown));
        if (should != does)
            yield return new("A thread tells other results", $"{sent.Thread} should tell {should}, and tells {does}.");

        var place = new MotionPlaces(thread, league.Docket(sent.Body), meetings, new([])).Of(thread.Submissions[0], MotionReached.Agenda);
        if (place.IsDecided == (model.Settling(sent) is null))
            yield return new("A thread is wrong about whether its motion is decided", $"{sent.Thread} says: {place.Sentence}");

        static string Sorted(IEnumerable<string> steps) => string.Join("; ", steps.Order(StringComparer.Ordinal));
    }
}
