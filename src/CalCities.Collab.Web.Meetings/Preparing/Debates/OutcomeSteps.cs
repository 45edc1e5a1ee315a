using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>One thing that happened: who did what, in which words, and the day and the count, which link to the record.</summary>
internal sealed record OutcomeStep(string Heading, string Words, string Source, string Address, ImmutableArray<string> Notes)
{
    public DateTimeOffset At { get; init; }

    /// <summary>Who voted; null for the bill's end.</summary>
    public GroupId? Body { get; init; }

    public bool IsAdopted { get; init; }

    /// <summary>Its words are a position on the bill, not a motion on the side.</summary>
    public bool IsPosition { get; init; }
}

/// <summary>What came of a thread's subject: its group's votes and the Board's in order of time, then the bill's end.</summary>
internal static class OutcomeSteps
{
    public static ImmutableArray<OutcomeStep> Of(ThreadView thread, IReadOnlyList<MeetingView> meetings, PositionView position)
    {
        var head = thread.Head!;
        List<OutcomeStep> steps =
        [
            .. from body in new[] { head.Group, GroupId.Board }.Distinct()
               from dated in Voted(thread, meetings, position, body).Concat(Entered(head, position, body))
               orderby dated.At
               select dated.Step with { At = dated.At, Body = body },
        ];
        if (position.Conclusion is { } end)
        {
            steps.Add(new($"{head.BillNumber} {Of(end.End)}", end.Words, "The bill’s history", $"/bills/{head.Bill}?tab=history", [])
            {
                At = end.At,
            });
        }
        return [.. steps];
    }

    /// <summary>A body that adopts the same words again is listed once, with its latest vote and the day of the one before.</summary>
    public static ImmutableArray<OutcomeStep> WithoutRepeats(ImmutableArray<OutcomeStep> steps)
    {
        List<OutcomeStep> shown = [];
        foreach (var step in steps)
        {
            if (step.IsAdopted && shown is [.., { IsAdopted: true } before] && (before.Body, before.Words) == (step.Body, step.Words))
                shown[^1] = step with { Notes = step.Notes.Add($"This repeats its vote of {California.Date(before.At)}.") };
            else
                shown.Add(step);
        }

        return [.. shown];
    }

    /// <summary>The last position that was adopted, or else the last motion that was. Then what another body has done since.</summary>
    public static IEnumerable<OutcomeStep> Headline(ImmutableArray<OutcomeStep> steps)
    {
        var lead = steps.LastOrDefault(step => step is { IsAdopted: true, IsPosition: true })
            ?? steps.LastOrDefault(step => step.IsPosition)
            ?? steps.LastOrDefault(step => step.IsAdopted)
            ?? steps.LastOrDefault();
        if (lead is null)
            yield break;
        yield return lead;
        var later = steps.Skip(steps.IndexOf(lead) + 1).Where(step => step.Body != lead.Body);
        if (later.LastOrDefault(step => step.Body is null || step.IsPosition == lead.IsPosition) is { } next)
            yield return next;
    }

    /// <summary>The items on the thread's bill or, without one, those with its motions and those that took them to the Board.</summary>
    public static IEnumerable<AgendaItem> ItemsOf(ThreadView thread, MeetingPlan plan, IReadOnlyList<MeetingView> meetings)
    {
        var items = plan.Items.Concat(plan.Tabled.Select(tabled => tabled.Item));
        if (thread.Head!.Bill is not null)
            return items.Where(item => thread.BillNumbers().Any(bill => bill == item.Text.Bill));
        var sentOn = from meeting in meetings
                     from done in meeting.Session?.Results ?? []
                     where done.Motion.Item is { } number && meeting.Plan!.Find(number) is { } own && MotionsOf(thread, own).Any()
                     select AgendaItem.PolicySource(meeting.Plan!.Group, meeting.Meeting, done.Motion.Motion,
                         done.Motion.Words.Policy is null ? done.Motion.Item!.Value : 0);
        return items.Where(item => MotionsOf(thread, item).Any() || sentOn.Contains(item.Source, StringComparer.Ordinal));
    }

    private static IEnumerable<DebatedMotion> MotionsOf(ThreadView thread, AgendaItem item) =>
        item.Text.Motions().Where(motion => motion.Thread == thread.Id);

    private static IEnumerable<(DateTimeOffset At, OutcomeStep Step)> Voted(
        ThreadView thread, IReadOnlyList<MeetingView> meetings, PositionView position, GroupId body) =>
        from meeting in meetings
        where meeting.Plan?.Group == body && meeting.Session is not null
        from item in ItemsOf(thread, meeting.Plan!, meetings)
        from result in ItemResults.Of(meeting.Session!, item)
        orderby result.Vote
        select (result.At, StepOf(thread, meeting, item, result, position));

    private static OutcomeStep StepOf(ThreadView thread, MeetingView meeting, AgendaItem item, ItemResult result, PositionView position)
    {
        var plan = meeting.Plan!;
        var heading = result.Kind == ItemResultKind.Reconsidered
            ? $"{plan.GroupName} reopened its vote on"
            : Did(plan.GroupName, result.Kind != ItemResultKind.Failed, meeting.Session!.Power, result.Words);
        var isInForce = result.Kind == ItemResultKind.Adopted && position.InForce is { By: { } by } word
            && by.Meeting == meeting.Meeting && by.Item == item.Item && word.Words == result.Words;
        string?[] notes =
        [
            plan.Group == thread.Head!.Group ? Compared(thread, item, result) : null, InForce(position, isInForce),
            meeting.Session!.Votes.ResultOf(result.Vote)!.IsFromPaper ? $"The vote was {DecisionWords.FromPaper}." : null,
            result.Why.FailedDespiteMajority ? $"It needed {result.Why.Rule.Threshold.Words}." : null,
        ];
        return new(heading, $"“{result.Words.InWords()}”", $"{California.Date(result.At)}: {CountOf(result)}",
            $"/meetings/{meeting.Meeting}/record", [.. notes.OfType<string>()])
        {
            IsAdopted = result.Kind == ItemResultKind.Adopted,
            IsPosition = result.Words.Position is not null,
        };
    }

    /// <summary>Decisions that were made outside the hub, which staff entered on the bill.</summary>
    private static IEnumerable<(DateTimeOffset At, OutcomeStep Step)> Entered(ThreadHead head, PositionView position, GroupId body) =>
        from word in position.Entries
        where word is { IsEntered: true, Standing: ResolutionStatus.Adopted } && word.By!.Group == body
        let note = InForce(position, position.InForce?.Said == word.Said)
        select (word.At, new OutcomeStep(Did(word.By!.Name, true, word.By.Power, word.Words), $"“{word.Words.InWords()}”",
            $"{California.Date(word.At)}: entered by staff", $"/bills/{head.Bill}", note is null ? [] : [note])
        { IsAdopted = true, IsPosition = true });

    private static string? Compared(ThreadView thread, AgendaItem item, ItemResult result)
    {
        var proposed = MotionsOf(thread, item).Select(motion => motion.Words).ToArray();
        if (result.Kind is not (ItemResultKind.Adopted or ItemResultKind.Failed))
            return null;
        if (proposed.Contains(result.Words) || thread.Submissions.Any(sent => sent.Words == result.Words))
            return "This is the wording that was proposed here.";
        if (proposed.Length == 0)
            return null;
        return $"This differs from what was proposed here: {string.Join("; ", proposed.Select(words => $"“{words.InWords()}”"))}";
    }

    private static string? InForce(PositionView position, bool isInForce) =>
        isInForce && !position.IsDeclined ? "This is the league’s position." : null;

    private static string Did(string body, bool isAdopted, GroupPower power, MotionWords words) =>
        DecisionWords.Of(body, isAdopted, words.Position is not null, power == GroupPower.Decides);

    private static string CountOf(ItemResult result)
    {
        if (result.Kind == ItemResultKind.Reconsidered)
            return "no current result";
        if (!result.Why.IsCounted)
            return result.Why.IsByVoice ? "by voice vote" : DecisionWords.Dissent(result.Why) ?? "without objection";
        var count = result.Why.Count;
        var abstaining = count.Abstain > 0 ? FormattableString.Invariant($", {count.Abstain} abstaining") : "";
        return FormattableString.Invariant($"{count.Yes} Yes, {count.No} No{abstaining}");
    }

    private static string Of(Ending end) => end switch
    {
        Ending.Chaptered => "was chaptered",
        Ending.Vetoed => "was vetoed",
        Ending.Died => "died",
        Ending.Adopted => "was adopted",
        _ => "was not adopted",
    };
}
