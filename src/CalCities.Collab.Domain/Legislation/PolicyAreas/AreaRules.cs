using System.Text.Json.Serialization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.PolicyAreas;

/// <summary>How the hub finds the bills of a policy area, and who leads it. An area is one of the league's policy committees.</summary>
/// <param name="Committees">The Legislature's committees, by their codes.</param>
public sealed record AreaRules(
    MemberId? Lead, ImmutableArray<string> Committees, ImmutableArray<CodeRange> Codes, ImmutableArray<string> Searches)
{
    public static AreaRules None { get; } = new(null, [], [], []);
}

/// <summary>The rules of all areas. A hub has one.</summary>
public readonly record struct AreaRulesId(string Value)
    : IAggregateId<AreaRulesCommand, AreaRulesEvent>, IViewedId<AreaRulesVisibility, AreaRulesView, AreaRulesEvent>
{
    public const string StreamType = "area-rules";

    public static AreaRulesId League { get; } = new("league");

    public StreamId Stream => new(StreamType, Value);

    public override string ToString() => Value;
}

/// <summary>Everything that can be asked of the areas' rules.</summary>
public closed record AreaRulesCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Set { Rules.Lead: { } lead } c => [c.Area.Stream, lead.Stream],
        Set c => [c.Area.Stream],
        _ => [],
    };

    /// <summary>Shown is the <see cref="AreaRulesView.RevisionOf"/> that the sender began from.</summary>
    [Kind("areas.set")]
    public sealed record Set(GroupId Area, AreaRules Rules, long Shown) : AreaRulesCommand;

    /// <summary>Someone has left office, and no longer leads any area. By the hub's rule alone.</summary>
    [Kind("areas.end-leads")]
    public sealed record EndLeads(MemberId Member) : AreaRulesCommand;

    /// <summary>Their leaving was a mistake. They get back the areas that nobody was given since. By the hub's rule alone.</summary>
    [Kind("areas.restore-leads")]
    public sealed record RestoreLeads(MemberId Member) : AreaRulesCommand;
}

/// <summary>Everything that can have happened to the areas' rules. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record AreaRulesEvent
{
    [Kind("areas.rules-set.v1")]
    public sealed record RulesSet(GroupId Area, AreaRules Rules) : AreaRulesEvent
    {
        /// <summary>The lead whose leaving office left the area without one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Departed { get; init; }
    }
}

/// <summary>An area's rules as staff wrote them, and the version at which they did.</summary>
public sealed record WrittenRules(AreaRules Rules, long Revision)
{
    /// <summary>The lead who left office, until the area has another.</summary>
    public MemberId? Departed { get; init; }
}

/// <summary>What staff wrote, by the area's id, laid over the <see cref="StartingRules"/>.</summary>
public sealed record AreaRulesView(ImmutableDictionary<GroupId, WrittenRules> Written) : IView<AreaRulesView, AreaRulesEvent>
{
    public static AreaRulesView Unchanged { get; } = new(ImmutableDictionary<GroupId, WrittenRules>.Empty);

    public static AreaRulesView Blank(StreamId stream) => Unchanged;

    public static AreaRulesView Fold(AreaRulesView view, Recorded<AreaRulesEvent> recorded)
    {
        var set = (AreaRulesEvent.RulesSet)recorded.Event;
        var departed = set.Rules.Lead is null ? set.Departed ?? view.Written.GetValueOrDefault(set.Area)?.Departed : null;
        return new(view.Written.SetItem(set.Area, new(set.Rules, recorded.Version) { Departed = departed }));
    }

    public AreaRules Of(GroupId area) => Written.GetValueOrDefault(area)?.Rules ?? StartingRules.Of(area);

    public long RevisionOf(GroupId area) => Written.GetValueOrDefault(area)?.Revision ?? 0;
}

/// <summary>Only league staff see what they look for.</summary>
public sealed class AreaRulesVisibility : IVisibility<AreaRulesView, AreaRulesEvent>
{
    public static AreaRulesView? For(Viewer viewer, AreaRulesView view) => PolicyAreaRights.MayReview(viewer.Profile) ? view : null;

    public static Recorded<AreaRulesEvent>? For(Viewer viewer, AreaRulesView view, Recorded<AreaRulesEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
