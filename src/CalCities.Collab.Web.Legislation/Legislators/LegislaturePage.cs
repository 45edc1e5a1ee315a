using CalCities.Collab.Live;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Legislators;

/// <summary>A static page about legislators.</summary>
public abstract class LegislaturePage : StaticPage
{
    protected Legislature Legislature { get; private set; } = null!;

    protected bool MayEdit => Viewer is { } viewer && LegislatorRights.MayEdit(viewer.Profile);

    protected sealed override async Task Load()
    {
        Legislature = await Topics.Legislature(Http.RequestAborted);
        await LoadMore();
    }

    protected virtual Task LoadMore() => Task.CompletedTask;

    /// <summary>The session that the address names, or else the first of these.</summary>
    protected string? SessionAmong(IEnumerable<string> sessions) =>
        sessions.OrderBy(years => years != Asked("session")).FirstOrDefault();

    protected Task Send(LegislatureCommand command, string then) => Send(LegislatureId.California, command, then);
}

public static class LegislatureReading
{
    /// <summary>It is public, so anyone may ask.</summary>
    public static async Task<Legislature> Legislature(this LiveTopics topics, CancellationToken cancel) =>
        (await topics.ReadAs(LegislatureId.California, null, cancel)).Lookup();
}
