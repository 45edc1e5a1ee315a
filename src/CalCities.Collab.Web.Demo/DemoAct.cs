using System.Globalization;

namespace CalCities.Collab.Demo;

/// <summary>A command that a persona sends, or the program where By is null. It is made when its time has come.</summary>
internal sealed record DemoAct(DateTimeOffset At, MemberId? By, StreamId To, Func<DemoPlayer, Task<ICommand>> Command)
{
    public DemoAct(DateTimeOffset at, MemberId? by, StreamId to, ICommand command) : this(at, by, to, _ => Task.FromResult(command))
    {
    }

    /// <summary>The same at every start, so that nothing is recorded twice.</summary>
    public CommandId Id { get; init; }

    /// <summary>It need not wait for the act before it if that one is marked too, as with ballots.</summary>
    public bool IsOneOfMany { get; init; }

    /// <summary>It waits until the hub's rules have followed all earlier acts, such as by putting a motion on an agenda.</summary>
    public bool WaitsForRules { get; init; }

    public static IEnumerable<DemoAct> Numbered(string prefix, IEnumerable<IDemoScene> scenes, DemoContent content) =>
        from scene in scenes.Index()
        from act in scene.Item.Play(content).Index()
        select act.Item with { Id = new(string.Create(CultureInfo.InvariantCulture, $"{prefix}-{scene.Index}-{act.Index}")) };
}

/// <summary>One entry of a content file.</summary>
internal interface IDemoScene
{
    IEnumerable<DemoAct> Play(DemoContent content);
}

/// <summary>A scene that a later start plays again once it has passed.</summary>
internal interface IRecurringScene : IDemoScene
{
    StreamId Stream { get; }

    /// <summary>Business days from one time to the next; 0 for a scene that is played once.</summary>
    int Every { get; }

    DateOnly LastDay { get; }

    /// <summary>The same under an id that ends so.</summary>
    IRecurringScene Renamed(string suffix);
}
