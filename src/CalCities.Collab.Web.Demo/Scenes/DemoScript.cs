namespace CalCities.Collab.Demo.Scenes;

/// <summary>Any commands to one stream.</summary>
internal sealed record DemoScript(StreamId Stream, ImmutableArray<ScriptedAct> Acts, int Every, DateOnly? Until) : IRecurringScene
{
    public DateOnly LastDay => Until ?? DateOnly.MaxValue;

    public IRecurringScene Renamed(string suffix) => this with { Stream = Stream with { Key = Stream.Key + suffix } };

    /// <summary>What has no time of its own is done now.</summary>
    public IEnumerable<DemoAct> Play(DemoContent content) => ScriptedAct.Play(Acts, Stream, DateTimeOffset.MaxValue);
}

/// <summary>A command as a content file has it.</summary>
internal sealed record ScriptedAct(DateTimeOffset? At, MemberId? By, ICommand Do)
{
    /// <summary>An act without a time takes that of the one before it, and the first takes the one given.</summary>
    public static IEnumerable<DemoAct> Play(ImmutableArray<ScriptedAct> acts, StreamId to, DateTimeOffset at)
    {
        foreach (var act in acts)
        {
            at = act.At ?? at;
            yield return new(at, act.By, to, act.Do);
        }
    }
}
