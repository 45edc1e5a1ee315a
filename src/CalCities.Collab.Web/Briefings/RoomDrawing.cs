using System.Collections.Immutable;
using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Briefings;

/// <summary>
/// A room's parts for one circle, as server-sent events: all of them for who comes in, the changed ones for who is there. Listeners' polls
/// are apart from the rest, since each listener gets one of two versions.
/// </summary>
internal sealed record RoomNews(Lazy<byte[]> Whole, byte[] Changes, ImmutableArray<PollNews> Polls);

/// <summary>A poll without and with its counts. Each stays the same array while it looks the same.</summary>
internal sealed record PollNews(int Number, byte[] Uncounted, byte[] Counted);

/// <summary>Draws a room for one circle, again and again, and each part only when what it shows has changed.</summary>
internal sealed class RoomDrawing(BriefingId id, Circle circle, IServiceProvider services)
{
    private static readonly JsonSerializerOptions Json = new() { Encoder = Kinds.Json.Encoder };

    private readonly Dictionary<(int Number, bool HasCounts), (Poll Poll, bool IsLive, byte[] Event)> drawnPolls = [];
    private Dictionary<string, (object?[] Shows, string Html)> drawn = new(StringComparer.Ordinal);

    /// <summary>One part as an event of its own.</summary>
    public static async Task<byte[]> EventOf<TPart>(IServiceProvider services, string key, params (string Name, object? Value)[] given)
        where TPart : IComponent
    {
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        var html = await Render<TPart>(renderer, given);
        return EventOf(isWhole: false, new Dictionary<string, string>(StringComparer.Ordinal) { [key] = html });
    }

    public async Task<RoomNews> Next(BriefingView uncut, BriefingPhase phase)
    {
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        var (view, before) = (BriefingSight.For(circle, uncut), drawn);
        var now = new Dictionary<string, (object?[] Shows, string Html)>(StringComparer.Ordinal);
        var changes = new Dictionary<string, string?>(StringComparer.Ordinal);
        var (isLive, moderates) = (phase == BriefingPhase.Live, circle >= Circle.Moderators);
        List<PollNews> polls = [];

        await Draw<StagePart>("stage",
            (nameof(StagePart.Id), id), (nameof(StagePart.Plan), view.Plan), (nameof(StagePart.Phase), phase),
            (nameof(StagePart.Speaking), view.Speaking), (nameof(StagePart.Links), view.Links));
        foreach (var poll in view.Polls)
        {
            if (moderates)
                await Draw<PollPart>($"poll-{poll.Number}", (nameof(PollPart.Of), poll), (nameof(PollPart.IsLive), isLive));
            else
                polls.Add(new(poll.Number, await EventOf(poll, isLive), await EventOf(uncut.FindPoll(poll.Number)!, isLive)));
        }
        foreach (var question in view.Questions)
            await Draw<QuestionPart>($"question-{question.Number}", (nameof(QuestionPart.Of), question));
        foreach (var gone in before.Keys.Where(key => !now.ContainsKey(key)))
            changes[gone] = null;

        drawn = now;
        return new(
            new(() => EventOf(isWhole: true, now.ToDictionary(part => part.Key, part => part.Value.Html, StringComparer.Ordinal))),
            changes.Count > 0 ? EventOf(isWhole: false, changes) : [], [.. polls]);

        async Task Draw<TPart>(string key, params (string Name, object? Value)[] given) where TPart : IComponent
        {
            object?[] shows = [.. given.Select(one => one.Value)];
            if (before.TryGetValue(key, out var known) && Enumerable.SequenceEqual(known.Shows, shows))
            {
                now[key] = known;
                return;
            }
            var html = await Render<TPart>(renderer, [.. given, (nameof(StagePart.Moderates), moderates)]);
            (now[key], changes[key]) = ((shows, html), html);
        }
    }

    private static Task<string> Render<TPart>(HtmlRenderer renderer, (string Name, object? Value)[] given) where TPart : IComponent
    {
        var parameters = ParameterView.FromDictionary(given.ToDictionary(StringComparer.Ordinal));
        return renderer.Dispatcher.InvokeAsync(() => renderer.BeginRenderingComponent<TPart>(parameters).ToHtmlString());
    }

    private static byte[] EventOf(bool isWhole, object parts) =>
        [.. "data: "u8, .. JsonSerializer.SerializeToUtf8Bytes(new { isWhole, parts }, Json), .. "\n\n"u8];

    private async Task<byte[]> EventOf(Poll poll, bool isLive)
    {
        var key = (poll.Number, !poll.Counts.IsEmpty);
        if (drawnPolls.TryGetValue(key, out var known) && known.Poll == poll && known.IsLive == isLive)
            return known.Event;
        var news = await EventOf<PollPart>(services, $"poll-{poll.Number}", (nameof(PollPart.Of), poll), (nameof(PollPart.IsLive), isLive));
        drawnPolls[key] = (poll, isLive, news);
        return news;
    }
}
