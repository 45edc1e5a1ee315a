using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Briefings.Attendees;

/// <summary>A page of one briefing, as a member, a guest or the public sees it.</summary>
public abstract class AttendeePage : StaticPage
{
    [Parameter, EditorRequired] public required string Id { get; set; }

    [Inject] protected Reception Reception { get; set; } = null!;

    protected override bool IsThere => Briefing.Plan is not null;

    protected BriefingId BriefingId => new(Id);

    protected Actor? Who { get; private set; }

    protected BriefingView Briefing { get; private set; } = null!;

    protected BriefingPlan Plan => Briefing.Plan!;

    protected Registration? Own => Briefing.Of(Who);

    protected Circle Circle => BriefingRights.CircleOf(Who, Briefing);

    protected BriefingPhase Phase => Briefing.PhaseAt(Now);

    protected override async Task Load()
    {
        Who = await Reception.WhoIs(Http, BriefingId);
        Briefing = await Reception.Look(BriefingId, Who);
    }

    /// <summary>Sends it as whoever looks, and goes to this address once it is recorded.</summary>
    protected async Task Do(BriefingCommand command, string then)
    {
        if (await Await(Reception.Execute(Http, Who, BriefingId, IdOf(command), command)) is null)
            Navigation.NavigateTo(then);
    }
}
