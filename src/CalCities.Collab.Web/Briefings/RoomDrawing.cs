using System.Text.Json;
using CalCities.Collab.Kernel;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Briefings;

/// <summary>
/// A room's parts for one circle, as server-sent events: all of them for who comes in, the changed ones for who is there.
/// </summary>
internal sealed record RoomNews(Lazy<byte[]> Whole, byte[] Changes);

/// <summary>Draws a room for one circle, again and again, and each part only when what it shows has changed.</summary>
internal sealed class RoomDrawing(BriefingId id, Circle circle, IServiceProvider services)
{
    private static readonly JsonSerializerOptions Json = new() { Encoder = Kinds.Json.Encoder };

    private Dictionary<string, (object?[] Shows, string Html)> drawn = new(StringComparer.Ordinal);

    public async Task<RoomNews> Next(BriefingView uncut, BriefingPhase phase)
    {
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        var (view, before) = (BriefingSight.For(circle, uncut), drawn);
        var now = new Dictionary<string, (object?[] Shows, string Html)>(StringComparer.Ordinal);
        var changes = new Dictionary<string, string?>(StringComparer.Ordinal);

        await Draw<StagePart>("stage",
            (nameof(StagePart.Id), id), (nameof(StagePart.Plan), view.Plan), (nameof(StagePart.Phase), phase),
            (nameof(StagePart.Speaking), view.Speaking), (nameof(StagePart.Links), view.Links));
        var isLive = phase == BriefingPhase.Live;
        foreach (var poll in view.Polls)
            await Draw<PollPart>($"poll-{poll.Number}", (nameof(PollPart.Of), poll), (nameof(PollPart.IsLive), isLive));
        foreach (var question in view.Questions)
            await Draw<QuestionPart>($"question-{question.Number}", (nameof(QuestionPart.Of), question));
        foreach (var gone in before.Keys.Where(key => !now.ContainsKey(key)))
            changes[gone] = null;

        drawn = now;
        return new(
            new(() => EventOf(isWhole: true, now.ToDictionary(part => part.Key, part => part.Value.Html, StringComparer.Ordinal))),
            changes.Count > 0 ? EventOf(isWhole: false, changes) : []);

        async Task Draw<TPart>(string key, params (string Name, object? Value)[] given) where TPart : IComponent
        {
            object?[] shows = [.. given.Select(one => one.Value)];
            if (before.TryGetValue(key, out var known) && Enumerable.SequenceEqual(known.Shows, shows))
            {
                now[key] = known;
                return;
            }
            var parameters = ParameterView.FromDictionary(
                given.Append((nameof(StagePart.Moderates), circle >= Circle.Moderators)).ToDictionary(StringComparer.Ordinal));
            var html = await renderer.Dispatcher.InvokeAsync(() => renderer.BeginRenderingComponent<TPart>(parameters).ToHtmlString());
            (now[key], changes[key]) = ((shows, html), html);
        }
    }

    private static byte[] EventOf(bool isWhole, object parts) =>
        [.. "data: "u8, .. JsonSerializer.SerializeToUtf8Bytes(new { isWhole, parts }, Json), .. "\n\n"u8];
}
