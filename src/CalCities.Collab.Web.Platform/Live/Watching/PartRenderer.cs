using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Live.Watching;

/// <summary>Renders a broadcast's parts, each once for all audiences that have it and for as long as it shows the same.</summary>
internal sealed class PartRenderer(IServiceProvider services)
{
    private Dictionary<(string Id, object Shows), string> before = [], current = [];

    /// <summary>Forgets the parts that no frame has had since the last call.</summary>
    public void NextRound() => (before, current) = (current, []);

    public async ValueTask<Frame> FrameOf(IEnumerable<Part> parts)
    {
        var html = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var part in parts)
        {
            var key = (part.Id, part.Shows);
            html[part.Id] = current[key] = current.GetValueOrDefault(key) ?? before.GetValueOrDefault(key) ?? await Render(part);
        }

        return new(html);
    }

    public Task<string> Render(Part part) => SharedHtml.Render(part.Content, services);
}
