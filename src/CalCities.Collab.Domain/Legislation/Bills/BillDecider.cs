using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Bills;

/// <summary>The rules of a bill: an observation changes only what it tells differently from what is known.</summary>
public sealed partial class BillDecider : IDecider<BillView, BillCommand, BillEvent>
{
    public static BillView Initial => BillView.Unknown;

    public static Decision<BillEvent> Decide(BillView state, BillCommand command, DecisionContext context) =>
        (state, command) switch
        {
            (_, BillCommand.RuleOnRewrite c) => Rewrites.Rule(state, c, context),
            (_, BillCommand.TakeOver c) => Renumbering.TakeOver(state, c, context),
            (_, not (BillCommand.Observe or BillCommand.EndSession or BillCommand.CheckDeadlines)) => ByHand(state, command, context),
            (_, _) when BillRights.Observe.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,
            (_, BillCommand.EndSession c) => SessionEnd.Decide(state, c, California.Day(context.Time)),
            (_, BillCommand.CheckDeadlines c) => BillDeadlines.Check(state, c, context),

            (_, BillCommand.Observe c) when BillNumber.Of(c.Seen.Number.Id) != c.Seen.Number || c.Seen.Number.Kind is not null => BillRefusals.NotABill,
            ({ Number: { } number }, BillCommand.Observe c) when number != c.Seen.Number => BillRefusals.OtherBill,
            (_, BillCommand.Observe c) when c.Seen.IsTooMuch => BillRefusals.TooMuch,
            (_, BillCommand.Observe c) when state.IsImported && context.Actor is Actor.Program { Name: BillView.DemoProgram } =>
                Reopen(state, c),
            // An extract that is older than what is known tells nothing new.
            (_, BillCommand.Observe c) when c.Seen.AsOf < state.AsOf => Decision<BillEvent>.Accept(),
            (_, BillCommand.Observe c) => Observe(state, c.Seen, c.Hearings, California.Day(context.Time)),
        };

    public static BillView Fold(BillView state, Recorded<BillEvent> recorded) => BillView.Fold(state, recorded);

    public static Fact? GetFact(BillView state)
    {
        if (state.Number is not { } number)
            return null;
        var status = BillStatus.Of(state);
        return new BillFact(number.ToString(), state.Subject)
        {
            Prints = state.Prints,
            Authors = state.AuthorNames,
            HasEnded = status.HasEnded,
            Stage = new(BillProgress.HolderOf(state)?.Code, status.IsStopped),
            Successor = state.Successor,
            Recipient = state.Facts?.Recipient,
            OutsideName = number.Rules.HasOwnNumber ? null
                : state.Subject.TrimEnd('.') + (state.Facts is { Docket: not "" and var docket } ? $" ({docket})" : ""),
        };
    }

    private static Decision<BillEvent> Observe(BillView known, BillObservation seen, ImmutableArray<HearingId> hearings, DateOnly today)
    {
        var events = ImmutableArray.CreateBuilder<BillEvent>();

        if (known.Number is null)
            events.Add(new BillEvent.Introduced(seen.Number));

        ImmutableArray<Committee> named = [.. (seen.Committees ?? []).Where(c => known.Committees.GetValueOrDefault(c.Code) != c)];
        if (named.Length > 0)
            events.Add(new BillEvent.CommitteesNamed(named));

        if (seen.Subject is { } subject && subject != known.Subject)
            events.Add(new BillEvent.Titled(subject));

        if (seen.Authors?.Select(author => Complete(author, known)).ToImmutableArray() is { } authors && !authors.SequenceEqual(known.Authors))
            events.Add(new BillEvent.Authored(authors));

        foreach (var version in (seen.Versions ?? []).OrderByDescending(v => v.Order).Where(v => !known.Versions.Contains(v)))
            events.Add(new BillEvent.Printed(version));

        ImmutableArray<PrintWords> worded = [.. (seen.Words ?? []).Where(words => known.Words.GetValueOrDefault(words.Version) != words)];
        if (worded.Length > 0)
            events.Add(new BillEvent.Worded(worded));

        // A bill that its author has made another one of is told as that, also where only the words show it.
        var after = events.Aggregate(known, (view, happened) => BillView.Fold(view, happened, default));
        foreach (var version in after.Versions)
        {
            var (printed, isRewrite) = (new BillEvent.Printed(version), after.IsAnotherSince(version.Id));
            if (isRewrite == known.IsAnotherSince(version.Id) && !(isRewrite && events.Contains(printed)))
                continue;
            events.Remove(printed);
            events.AddRange(Rewrites.Retold(version, isRewrite));
        }

        if (seen.Message is { } message && message != known.Message)
            events.Add(new BillEvent.MessageSent(message));

        if (BillAnalysis.Changes(known.Analyses, seen.Analyses ?? []) is { IsEmpty: false } analyses)
            events.Add(new BillEvent.Analyzed(analyses));

        var historyEvents = HistoryChanges(known, seen, hearings);
        events.AddRange(historyEvents);

        foreach (var rollCall in seen.RollCalls ?? [])
        {
            // Where the motion was another by mistake, the roll call comes with another id, and the one before isn't told any more.
            var before = known.RollCalls.FirstOrDefault(rollCall.IsSameAs)
                ?? known.RollCalls.FirstOrDefault(call => call.IsSameAs(rollCall with { MotionId = call.MotionId }) && !seen.RollCalls!.Value.Any(call.IsSameAs));
            var now = Complete(rollCall, before);
            if (before is null || !now.SaysTheSameAs(before))
                events.Add(new BillEvent.RollCalled(now) { Corrects = before is { MotionId: var motion } && motion != now.MotionId ? motion : null });
        }

        AddResults(known, events, today);

        if (seen.Place != known.Place || (known.SessionEnd is not null && !historyEvents.IsEmpty))
        {
            events.Add(new BillEvent.Placed(seen.Place));
            // Placing it removes the session's end. It comes back in the same commit, so that letters never reopen in between.
            var placed = events.Aggregate(known, (view, happened) => BillView.Fold(view, happened, default));
            if (known.SessionEnd is { } earlier && SessionEnd.Of(placed, earlier.Result != SessionResult.Unconfirmed) is { } end)
                events.Add(new BillEvent.SessionEnded(end));
        }

        if (events.Count > 0)
            events.Add(new BillEvent.Observed(seen.AsOf, seen.Fingerprint()));
        return Decision<BillEvent>.Accept(events.ToImmutable());
    }

    /// <summary>Hands results to their hearings, which tell the followers. The history's rows on them then tell nobody again.</summary>
    private static void AddResults(BillView known, ImmutableArray<BillEvent>.Builder events, DateOnly today)
    {
        var after = events.Where(happened => happened is BillEvent.HistoryTold or BillEvent.RollCalled or BillEvent.CommitteesNamed)
            .Aggregate(known, (view, happened) => BillView.Fold(view, happened, default));
        var records = OfficialRecords.Changes(known, after, today);
        if (!records.IsEmpty)
            events.Add(new BillEvent.Heard(records));
        var heard = known.Heard.Concat(records.Select(record => record.Hearing)).ToHashSet();
        if (heard.Count == 0 || events.OfType<BillEvent.HistoryTold>().FirstOrDefault() is not { } told)
            return;
        ImmutableArray<string> keys = [.. from row in OfficialRecords.Rows(after) where heard.Contains(row.Hearing) select row.News.Key];
        events.Replace(told, told with { AtHearings = keys.IsEmpty ? null : keys });
    }

    /// <summary>The demonstration keeps an imported bill open past its session's end, and changes nothing that the extract said.</summary>
    private static Decision<BillEvent> Reopen(BillView known, BillCommand.Observe c) =>
        Decision<BillEvent>.Accept(new BillEvent.Placed(known.Place!), new BillEvent.Observed(known.AsOf, c.Seen.Fingerprint()));

    private static ImmutableArray<BillEvent> HistoryChanges(BillView known, BillObservation seen, ImmutableArray<HearingId> hearings)
    {
        if (seen.History is not { } history || (AreEqual(history, known.History) && AreEqual(seen.Rescinded ?? [], known.Rescinded)))
            return [];
        var told = new BillEvent.HistoryTold(history)
        {
            CalledOff = CommitteeReports.CalledOff(known.History, history, hearings),
            Rescinded = seen.Rescinded,
        };
        var retracted = BillNewsIn.Retracted(known.History, seen, hearings);
        return retracted.IsEmpty ? [told] : [new BillEvent.NewsRetracted(retracted), told];
    }

    private static bool AreEqual(ImmutableArray<BillAction> a, ImmutableArray<BillAction> b) =>
        a.Select(Comparable).SequenceEqual(b.Select(Comparable));

    private static BillAction Comparable(BillAction action) => action with { Text = action.Comparable() };

    private static BillAuthor Complete(BillAuthor seen, BillView known)
    {
        if (seen.District is not null || known.Authors.FirstOrDefault(a => a.Name == seen.Name && a.House == seen.House) is not { } before)
            return seen;
        return seen with { District = before.District, Party = seen.Party ?? before.Party, FullName = before.FullName };
    }

    private static RollCall Complete(RollCall seen, RollCall? before) => before is null ? seen : seen with
    {
        Motion = seen.Motion ?? (seen.MotionId == before.MotionId ? before.Motion : null),
        File = seen.File ?? before.File,
        Display = seen.MotionId == before.MotionId && (seen.Motion ?? before.Motion) is not null ? before.Display : seen.Display,
        Passed = seen.Passed ?? before.Passed,
        Votes = seen.Votes ?? before.Votes,
    };
}
