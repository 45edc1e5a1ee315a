using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Live.Watching;

/// <summary>
/// What a page without a circuit shows of a stream, part by part. It is a record: equal ones share one broadcast on a host.
/// It gets the uncut view, and hands its parts only what the stream's visibility rule lets their audience see.
/// </summary>
public interface ISpectatorView<TView, TAudience> where TAudience : struct
{
    StreamId Stream { get; }

    /// <summary>Null for someone who may not watch. The public is null too.</summary>
    TAudience? AudienceOf(Actor? who, TView view);

    /// <summary>Asked after each change, and once a second.</summary>
    ValueTask<IEnumerable<Part>> PartsFor(TAudience audience, TView view, DateTimeOffset now);

    /// <summary>A part that is rendered for this person alone, and sent to nobody else.</summary>
    Part? OwnPart(Actor? who, TView view, DateTimeOffset now) => null;

    /// <summary>Told who is watching, whenever the parts are asked for.</summary>
    void Attended(IEnumerable<Actor?> watching, bool hasNewcomer, TView view, DateTimeOffset now)
    {
    }
}

/// <summary>A component whose root element has this id. It is rendered again only when <paramref name="Shows"/> differs.</summary>
public sealed record Part(string Id, object Shows, RenderFragment Content)
{
    public static Part Of<TComponent>(string id, object shows, params (string Name, object? Value)[] parameters)
        where TComponent : IComponent => new(id, shows, builder =>
        {
            builder.OpenComponent<TComponent>(0);
            foreach (var (name, value) in parameters)
                builder.AddComponentParameter(1, name, value);
            builder.CloseComponent();
        });
}

/// <summary>Someone who is let in to watch. Who is null for the public, and for the holder of a link.</summary>
public sealed record Admitted(Actor? Who);
