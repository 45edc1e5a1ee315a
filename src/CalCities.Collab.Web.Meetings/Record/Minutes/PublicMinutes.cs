using CalCities.Collab.Ledger;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Meetings.Record.Minutes;

/// <summary>The one way by which the public reads minutes. It hands out their text alone, made once for each version.</summary>
public sealed class PublicMinutes(LiveTopics topics, IGrainFactory grains)
{
    public const string NotFound = "Minutes not found. The link may be wrong, or they are not published.";

    /// <summary>A year's meetings of the whole league.</summary>
    private const int MaxCached = 400;

    private readonly BoundedCache cache = new(MaxCached);

    /// <summary>Null unless they are public now.</summary>
    public async Task<Paper?> Read(MeetingId id, CancellationToken cancel)
    {
        if (!id.IsAcceptable || id.IsPractice || await grains.FactOf(id) is not { HasPublicMinutes: true })
            return null;
        if ((await topics.Read(id, PastViews.AnyMember, cancel)).View is not { Plan.Minutes.ArePublic: true } view)
            return null;
        return cache.Get<Paper>((id, view.Version)) ?? cache.Set((id, view.Version), await MinutesPaper.Clean(view, topics, cancel));
    }
}
