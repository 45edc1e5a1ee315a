using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab;

/// <summary>How a <see cref="WholeHost"/> differs from an empty hub on a new SQLite database.</summary>
public sealed record WholeHostOptions
{
    /// <summary>A database that outlives the host. Without one, the host makes its own and deletes it at the end.</summary>
    public HubDatabase? Database { get; init; }

    /// <summary>Runs the small demonstration, without its actors.</summary>
    public bool IsSmallDemo { get; init; }

    /// <summary>Tests read a live page's first HTML, which a busy machine would otherwise send with parts still loading.</summary>
    public bool WaitsForWholePages { get; init; } = true;

    /// <summary>Settings as on the command line, such as "--Mail:PerDay=10". They override the host's own.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Replaces services, after the program has added its own.</summary>
    public Action<IServiceCollection>? Exchange { get; init; }

    /// <summary>Maps addresses that only a test has.</summary>
    public Action<WebApplication>? Map { get; init; }
}
