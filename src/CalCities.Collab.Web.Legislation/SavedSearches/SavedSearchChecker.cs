using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.CommonNames;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Search;

namespace CalCities.Collab.SavedSearches;

/// <summary>
/// Runs saved searches and reports their matches to their owners' streams, which decide what is news. Every host does so, and a check
/// can be repeated or cut off at any point.
/// </summary>
internal sealed class SavedSearchChecker(
    SavedSearchQueries saved, SearchQueries search, CommonNameQueries names, LagQueries lag, ICommandDispatcher dispatcher,
        IGrainFactory grains,
    TimeProvider clock, ILogger<SavedSearchChecker> logger) : PeriodicJob(TimeSpan.FromSeconds(15), clock, logger)
{
    private const string SearchIndex = "search";

    /// <summary>Different searches whose matches are in memory together.</summary>
    private const int MaxTexts = 100;

    /// <summary>Commands under way together: few, so that ballots don't queue behind them.</summary>
    private const int MaxAtOnce = 8;

    private static readonly Actor.Program Program = new("saved-searches");

    private Look? last;

    /// <summary>False if it has to be tried again: bills are being imported, or an index is behind.</summary>
    internal async Task<bool> Check(CancellationToken cancel)
    {
        var progress = grains.GetGrain<ISavedSearchProgressGrain>(ISavedSearchProgressGrain.Key);
        var checkedUpTo = await progress.Position();
        if (await LookNow(cancel) is not { } now)
            return false;

        // While no bill and no common name changed, only searches that were saved since need a check.
        var after = last is { } before && before.Sources == now.Sources ? before.Position : 0;
        var searches = await saved.SavedBetween(after, now.Position, cancel);
        if (!await Check(searches, now, checkedUpTo <= now.Position ? checkedUpTo : 0, cancel))
            return false;
        if (after == 0)
            await progress.MoveTo(now.Position);
        last = now;
        return true;
    }

    protected override async Task RunOnce(CancellationToken cancel)
    {
        if (await saved.HasAny(cancel))
            await Check(cancel);
    }

    private static SavedSearchCommand CommandFor(
        SavedSearchRow row, BillMatches matches, ImmutableDictionary<BillId, BillChanges> changes, long since, long asOf)
    {
        if (matches.IsCut)
            return new SavedSearchCommand.Pause(row.Number, asOf);
        var changed = matches.Bills.Select(bill => changes.GetValueOrDefault(bill)?.Since(Math.Max(since, row.Saved))).OfType<FoundBill>();
        return new SavedSearchCommand.Check(row.Number, asOf, matches.Bills, [.. changed]);
    }

    private async Task<bool> Check(ImmutableArray<SavedSearchRow> searches, Look now, long since, CancellationToken cancel)
    {
        if (searches.IsEmpty)
            return true;
        var changes = await saved.ChangedAfter(since, cancel);
        foreach (var texts in searches.GroupBy(row => row.Text, StringComparer.OrdinalIgnoreCase).Chunk(MaxTexts))
        {
            var results = new List<(SavedSearchRow Row, BillMatches Matches)>();
            foreach (var alike in texts)
            {
                var matches = await search.BillsMatching(alike.Key, cancel);
                results.AddRange(alike.Select(row => (row, matches)));
            }

            // An import or a rebuild that began meanwhile may have left these results incomplete.
            if ((await LookNow(cancel))?.Sources != now.Sources)
                return false;
            foreach (var some in results.Chunk(MaxAtOnce))
            {
                await Task.WhenAll(
                    some.Select(one => Send(one.Row.Owner, CommandFor(one.Row, one.Matches, changes, since, now.Position), cancel)));
            }
        }

        return true;
    }

    /// <summary>Null unless both indexes hold every change of a bill, and no import is about to bring more.</summary>
    private async Task<Look?> LookNow(CancellationToken cancel)
    {
        if ((await grains.GetGrain<IImportGrain>(IImportGrain.Key).State()).Now is not null)
            return null;
        var head = (await lag.After(0, cancel)).Events;
        var runner = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        foreach (var index in new[] { SearchIndex, SavedSearchQueries.Index })
        {
            if ((await runner.WaitForIndex(index, head)).Of(index) < head)
                return null;
        }

        var sources = new Sources(await search.BillsIndexed(cancel), await saved.LatestChange(cancel), await names.All(cancel));
        return sources.LatestChange <= head ? new(head, sources) : null;
    }

    /// <summary>The id is random because the decider, not the id, keeps a repeated check from counting twice.</summary>
    private async Task Send(SavedSearchesId owner, SavedSearchCommand command, CancellationToken cancel)
    {
        if (await dispatcher.Execute(Program, owner, new CommandId(Guid.CreateVersion7().ToString("N")), command,
            cancel) is not Outcome.Recorded)
            throw new TimeoutException("The check of a saved search is not recorded yet.");
    }

    private sealed record Look(long Position, Sources Sources);

    /// <summary>All that decides what a search matches. The names are the same array until they change.</summary>
    private sealed record Sources(long BillsIndexed, long LatestChange, ImmutableArray<CommonName> Names);
}
