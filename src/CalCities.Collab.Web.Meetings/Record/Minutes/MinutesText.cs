using System.Globalization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record.Minutes;

/// <summary>
/// A meeting's log as a paper: attendance, each vote with its receipts, and what happened in order. Bodies have approved it as their
/// minutes, so its words stay.
/// </summary>
internal static class MinutesText
{
    /// <summary>The log as minutes. Names: how people of the group's roster are called who never checked in.</summary>
    public static Paper Of(MeetingView view, IReadOnlyDictionary<string, string> names) =>
        new(view.Plan!.Title, [.. Parts(view, names, $"Minutes. {ActionMinutes.StateOf(view)}.")]);

    /// <summary>The log beside the action minutes.</summary>
    public static Paper LogOf(MeetingView view, IReadOnlyDictionary<string, string> names) =>
        new($"Log: {view.Plan!.Title}", [.. Parts(view, names, "Everything that the hub recorded, with each ballot’s receipt.")]);

    /// <summary>A line of the record: once corrected, with the words before struck and those after marked, who, when and why.</summary>
    public static ImmutableArray<PaperRun> RunsOf(RecordLine line)
    {
        if (line.IsSuperseded)
            return [new(line.Reads, PaperLook.Struck), new(" (corrected later)")];
        if (line.Corrections.IsEmpty)
            return [new(line.Text)];
        var runs = ImmutableArray.CreateBuilder<PaperRun>();
        runs.Add(new("was: “"));
        runs.Add(new(line.Text, PaperLook.Struck));
        foreach (var (place, made) in line.Corrections.Index())
        {
            runs.Add(new("” reads: “"));
            runs.Add(new(made.Words, place == line.Corrections.Count - 1 ? PaperLook.Added : PaperLook.Struck));
            runs.Add(new($"” (corrected by {made.By.DisplayName}, {California.DateAndTime(made.At)}: {made.Reason})"));
        }

        return runs.DrainToImmutable();
    }

    /// <summary>With the day, where it isn't the meeting's.</summary>
    public static string TimeOf(RecordLine line, MeetingPlan plan) => California.Day(line.At) == California.Day(plan.Starts) ? California.Time(line.At) : California.DateAndTime(line.At);

    private static IEnumerable<PaperPart> Parts(MeetingView view, IReadOnlyDictionary<string, string> names, string whatItIs)
    {
        var plan = view.Plan!;
        yield return PaperPart.Plain($"{plan.GroupName}, {(plan.IsSpecial ? "special" : "regular")} meeting, {California.DateAndTime(plan.Starts)}");
        yield return new PaperPart.Paragraph([new(whatItIs, PaperLook.Bold)]);
        if (view.Session is { } session)
        {
            yield return new PaperPart.Heading(1, "Attendance");
            var seated = view.Attendance.ToList();
            foreach (var (title, seats) in new[]
                     {
                         ("In the room", seated.Where(seat => seat is { Name: not null, IsRemote: false })),
                         ("Remote", seated.Where(seat => seat is { Name: not null, IsRemote: true })),
                         ("Absent", seated.Where(seat => seat.Name is null && view.Earlier.All(sat => sat.Holder != seat.Holder))),
                     })
            {
                var listed = seats.Select(seat => seat.Called ?? names.GetValueOrDefault(seat.Holder.Value, seat.Holder.Value))
                    .Order(SearchText.Alphabetical).ToList();
                if (listed.Count > 0)
                    yield return PaperPart.Plain($"{title} ({listed.Count.ToString(CultureInfo.InvariantCulture)}): {string.Join("; ", listed)}");
            }

            yield return PaperPart.Plain($"{(session.Roll.IsByCity ? "Member cities without a delegate" : "Vacant seats")}: {session.Roll.Vacancies.ToString(CultureInfo.InvariantCulture)}. Quorum: {session.QuorumNeeded.ToString(CultureInfo.InvariantCulture)}.");
            foreach (var done in session.Results)
                foreach (var part in VoteOf(view, session, done))
                    yield return part;
        }

        yield return new PaperPart.Heading(1, "In order");
        foreach (var line in view.Record)
            yield return new PaperPart.Paragraph([new($"{TimeOf(line, plan)}  "), .. RunsOf(line)]);
    }

    private static IEnumerable<PaperPart> VoteOf(MeetingView view, Session session, VoteDone done)
    {
        var result = ResultWords.Of(session.Wording().ForHeading(done));
        yield return new PaperPart.Heading(1, FormattableString.Invariant($"Vote {done.Vote.Vote}: {result}"));
        foreach (var part in WhatOf(view.Plan!, session, done))
            yield return part;
        if (view.Hidden.Contains(done.Vote.Vote))
            yield return PaperPart.Plain(MeetingWords.HiddenBallots);
        foreach (var ballots in RollOf(view, done).GroupBy(ballot => ballot.Value).OrderBy(ballots => ballots.Key))
            yield return PaperPart.Plain($"{MeetingWords.Of(ballots.Key)}: {string.Join("; ", ballots.Select(ballot => Entry(new MemberId(ballot.Key))))}");

        string Entry(MemberId seat) => view.BallotOf(done.Vote.Vote, seat) is { } ballot ? $"{ballot.Name} ({ballot.Receipt}{MeetingWords.EntryOf(ballot)})" : NameOf(session, seat);
    }

    /// <summary>A vote's ballots by seat, in the alphabetical order of who cast them.</summary>
    internal static IEnumerable<KeyValuePair<string, Choice>> RollOf(MeetingView view, VoteDone done) =>
        done.Vote.Ballots.OrderBy(ballot => view.BallotOf(done.Vote.Vote, new(ballot.Key))?.Name, SearchText.Alphabetical);

    /// <summary>What was voted on, by whom it was moved, and why it came out so.</summary>
    internal static IEnumerable<PaperPart> WhatOf(MeetingPlan plan, Session session, VoteDone done)
    {
        var kind = done.Motion.Elects is null ? MeetingWords.Of(done.Motion.Kind, session.Rules) : "Nomination";
        var second = done.Motion.SecondedBy.Length > 0 ? $", seconded by {done.Motion.SecondedBy}" : "";
        yield return PaperPart.Plain($"{kind} by {done.Motion.MovedBy}{second}: “{MotionText.Of(done.Motion.Words)}”");
        if (done.Vote.TakenOnPaper is { } taken)
            yield return PaperPart.Plain($"Taken on paper, {California.DateAndTime(taken)}, and entered from the sheet.");
        if (done.Voided is { } reason)
            yield return PaperPart.Plain($"Voided: {session.Wording().ReasonForVoiding(reason)} Its ballots count nowhere.");
        if (done.Voided is null)
            yield return PaperPart.Plain(MotionEffects.Meaning(plan, session, done));
        foreach (var sentence in ResultWords.WhyOf(session, done))
            yield return PaperPart.Plain(sentence);
        foreach (var apart in session.Wording().ApartOf(done))
        {
            var title = plan.Subject(apart.Item) is { } item ? MeetingWords.TitleOf(item) : "";
            yield return PaperPart.Plain($"“{title}” apart from the rest: {string.Join(" ", session.Wording().Why(apart.Why).Take(2))}");
        }
    }

    internal static string NameOf(Session session, MemberId seat) => session.Roll.FindEver(seat)?.Called ?? seat.Value;
}
