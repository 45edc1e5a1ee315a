namespace CalCities.Collab.Records;

/// <summary>An export or a count is wrong if it reads a list that is behind the log.</summary>
internal static class CurrentIndexes
{
    /// <summary>Waits a few seconds for each, and gives up at the first that stays behind.</summary>
    public static async Task<bool> HaveReached(this IGrainFactory grains, IEnumerable<string> indexes, long position)
    {
        var feed = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        foreach (var index in indexes)
        {
            if ((await feed.WaitForIndex(index, position)).Of(index) < position)
                return false;
        }

        return true;
    }
}
