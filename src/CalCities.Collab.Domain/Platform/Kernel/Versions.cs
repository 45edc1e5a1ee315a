namespace CalCities.Collab.Kernel;

/// <summary>The versions of a stream above one and up to another.</summary>
[GenerateSerializer, Immutable, Alias("kernel.version-run")]
public sealed record VersionRun(long After, long UpTo);

/// <summary>Some versions of a stream, such as those that a person has read: runs in order, with gaps between them.</summary>
[GenerateSerializer, Immutable, Alias("kernel.versions")]
public sealed record Versions(ImmutableArray<VersionRun> Runs)
{
    /// <summary>Of more runs the shortest are forgotten: what was read may count as new again, never the other way round.</summary>
    public const int MaxRuns = 32;

    public static Versions None { get; } = new([]);

    public static Versions UpTo(long version) => None.With([new(0, version)]);

    public bool IsEmpty() => Runs.IsEmpty;

    public Versions Union(Versions other) => With(other.Runs);

    public bool Contains(long version) => Runs.Any(run => run.After < version && version <= run.UpTo);

    public Versions Without(long version) => None.With(Runs.SelectMany(run =>
        new[] { run with { UpTo = Math.Min(run.UpTo, version - 1) }, run with { After = Math.Max(run.After, version) } }));

    public Versions With(IEnumerable<VersionRun> more)
    {
        List<VersionRun> joined = [];
        foreach (var run in Runs.Concat(more).Where(run => run.After < run.UpTo).OrderBy(run => run.After))
        {
            if (joined is [.., var last] && run.After <= last.UpTo)
                joined[^1] = last with { UpTo = Math.Max(last.UpTo, run.UpTo) };
            else
                joined.Add(run);
        }
        // The last one stays however short it is: there the reading goes on.
        while (joined.Count > MaxRuns)
            joined.Remove(joined.SkipLast(1).MinBy(run => run.UpTo - run.After)!);
        return new([.. joined]);
    }
}
