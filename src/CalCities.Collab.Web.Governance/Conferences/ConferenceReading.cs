using System.Globalization;
using CalCities.Collab.Live;

namespace CalCities.Collab.Conferences;

/// <summary>Reads a conference by the id in an address, which may be anything.</summary>
internal static class ConferenceReading
{
    public static int NumberIn(string? address) => int.TryParse(address, CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>As this member sees it, or the public for null. Null if there is none.</summary>
    public static async Task<Conference?> Conference(this LiveTopics topics, string id, Viewer? viewer, CancellationToken cancel)
    {
        var conference = new ConferenceId(id);
        var view = viewer is null
            ? await topics.ReadAs(conference, who: null, cancel)
            : (await topics.Read(conference, viewer, cancel)).View;
        return view?.Plan is null ? null : view;
    }
}
