using CalCities.Collab.Live.Watching;
using CalCities.Collab.Security;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Demo.FirstPage;

/// <summary>The demonstration's first page. Anyone there may sign in as anyone, so it shows a members' debate to everybody.</summary>
public sealed class DemoFront : IRights
{
    public const string Path = "/demo", Events = "/demo/events";

    public static ImmutableArray<Right> Rows { get; } =
    [
        new("in a demonstration", Relations.Anyone, WebRefusals.NotFound, $"page {Path}", $"GET {Events}", "POST /signin/demo"),
        new("in a demonstration", Relations.SignedIn, WebRefusals.SignInFirst, "page /demo/phone/{Id}"),
    ];

    public static void Map(WebApplication app)
    {
        app.MapGet(Events, Watch).ExcludeFromDescription();
        app.Use((http, next) =>
        {
            if (TourTaken.Of(http.User)?.Tour == Tour.Chair)
                http.AllowOwnFrames();
            return next(http);
        });
    }

    private static Task Watch(HttpContext http, Broadcasts broadcasts) => http.RequestServices.GetService<DemoTiles>() is { } tiles
        ? broadcasts.Serve<ThreadView, ThreadEvent, bool>(http, new TilesView(tiles), () => Task.FromResult<Admitted?>(new(null)))
        : Results.NotFound().ExecuteAsync(http);

    /// <summary>It follows the debate. The other two tiles are read again at each of its beats, once a second.</summary>
    private sealed record TilesView(DemoTiles Tiles) : ISpectatorView<ThreadView, bool>
    {
        public StreamId Stream => Story.Debate.Stream;

        public bool? AudienceOf(Actor? who, ThreadView view) => true;

        public async ValueTask<IEnumerable<Part>> PartsFor(bool audience, ThreadView view, DateTimeOffset now) =>
            (await Tiles.Read(CancellationToken.None)).Select(tile => Part.Of<DemoTile>(tile.Id, tile, (nameof(DemoTile.Of), tile)));
    }
}
