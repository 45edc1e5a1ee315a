using CalCities.Collab.Groups;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Applications;

/// <summary>A page of one round, with the applications that the member may read and the groups that it fills.</summary>
public abstract class RoundPage : StaticPage
{
    [Parameter, EditorRequired] public required string Id { get; set; }

    [Inject] protected GroupQueries Groups { get; set; } = null!;

    protected override bool IsThere => Round.Plan is { } plan && !plan.IsForJoining();

    protected RoundId RoundId => new(Id);

    protected RoundView Round { get; private set; } = null!;

    protected RoundPlan Plan => Round.Plan!;

    protected IReadOnlyList<GroupView> Filled { get; private set; } = [];

    protected Profile Profile => Viewer!.Profile;

    protected override async Task Load()
    {
        Round = await Look();
        var groups = (Round.Plan?.Groups ?? []).Select(group => Topics.Read(group, Viewer));
        Filled = [.. (await Task.WhenAll(groups)).Select(seen => seen.View).OfType<GroupView>().Where(group => group.End is null)];
    }

    protected async Task<RoundView> Look() =>
        (await Topics.Read(RoundId, Viewer)).View ?? RoundView.Blank(RoundId.Stream);
}
