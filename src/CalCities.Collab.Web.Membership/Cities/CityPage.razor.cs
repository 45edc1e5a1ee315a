using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Cities;

/// <summary>One city: its membership, its officials, who speaks for it, and for its own clerk what its council takes part in.</summary>
public sealed partial class CityPage : LiveComponent
{
    /// <summary>A council and its staff; a large city's officials on demand.</summary>
    internal const int AtFirst = 30;

    private Watch<CityView>? city;
    private IndexWatch<Officials>? officials;
    private IndexWatch<RosterRow[]>? assembly;
    private ImmutableArray<GroupRow> divisions = [];
    private bool looked, allOfficials;

    [Parameter, EditorRequired] public required string Slug { get; set; }

    [Inject] private MemberQueries Members { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;

    private CityView? view => city?.View;
    private CityId Id => new(Slug);
    private GroupRow? Division => divisions.FirstOrDefault(row => row.Group == view?.Division);
    private bool MayManage => city?.Viewer is { } viewer && CityRights.MayManage(viewer.Profile, Id);
    private bool MayDesignate => city?.Viewer is { } viewer && CityRights.MayDesignate(viewer.Profile, Id);

    protected override async Task Follow()
    {
        if (!Id.Stream.IsWellFormed())
        {
            (city, looked) = (null, true);
            return;
        }

        city = await Watch(Id);
        looked = true;
        if (view is null)
            return;
        var id = Id;
        officials = await WatchIndex(MemberQueries.TopicOf(id), "officials", async cancel => new Officials(await Members.Of(id, cancel)), (_, all) => all);
        assembly = await WatchIndex($"groups/{GroupId.Assembly}", "seats",
            async _ => (await Groups.Roster(GroupId.Assembly)).ToArray(), (_, all) => all);
        divisions = [.. (await Groups.All()).Where(row => row.Kind == GroupKind.Division)];
    }

    /// <summary>From the General Assembly's own roster, by which its roll is called.</summary>
    private IEnumerable<RosterRow> Seated =>
        (assembly?.Result ?? []).Where(row => row.By == Appointer.Of(Id)).OrderBy(row => (row.Role != Role.Delegate, RankOf(row)));

    private int? RankOf(RosterRow seat) => view!.Delegation?.Alternates.IndexOf(seat.Member);

    private string PartOf(RosterRow seat) => seat.Role == Role.Delegate ? "Voting delegate"
        : RankOf(seat) switch { 0 => "First alternate", 1 => "Second alternate", _ => "Alternate" };

    private static string NameOf(MemberRow person) => person.Name is null ? person.Office : $"{person.Name}, {person.Office}";

    private sealed record Officials(ImmutableArray<MemberRow> Rows);
}
