using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Cities;
using CalCities.Collab.Design;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Groups;

/// <summary>One group: its threads, the bills they are about, its meetings and who sits in it.</summary>
public sealed partial class GroupPage : LiveComponent
{
    /// <summary>On a phone, a roster with more seats than this starts out folded.</summary>
    private const int LongRoster = 20;

    private static readonly PageTab Settings = new("settings", "Settings", "keeping");

    private static readonly PageTab[] AllTabs =
    [
        new("discussions", "Discussions"),
        new("meetings", "Meetings", "meetings", "docket", "elections"),
        new("bills", "Bills", "bills", "views"),
        new("people", "People", "roster", "appointees", "cities", "attendance", "next-term"),
    ];

    private Watch<GroupView>? group;
    private IndexWatch<ThreadList>? threads;
    private IndexWatch<MeetingList>? meetings;
    private IndexWatch<Roster>? roster;
    private IndexWatch<GroupNames>? groups;
    private bool looked;
    private ThreadList? counted;
    private ImmutableDictionary<ThreadId, int> unread = ImmutableDictionary<ThreadId, int>.Empty;
    private ImmutableArray<CityRow> cities = [];

    [Parameter, EditorRequired] public required string Slug { get; set; }

    [SupplyParameterFromQuery(Name = "tab")] private string? Tab { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;
    [Inject] private ThreadQueries Threads { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private GroupView? view => group?.View;
    private IReadOnlyDictionary<string, GroupRow> names => groups?.Result?.BySlug ?? GroupNames.None;
    private bool MayOpen => view is { End: null } && group?.Viewer is { } viewer && ThreadRights.MayWrite(viewer.Standing, new GroupId(Slug));

    private bool MayVacate(Appointer? by) => group?.Viewer is { } viewer && GroupRights.MayAppoint(viewer.Standing, by);

    /// <summary>Whether who looks fills any seat of this group.</summary>
    private bool MayVacateAny => view is { End: null } && (MayVacate(null) || view.Allotments.Keys.Any(key => MayVacate(new Appointer(key))));

    private int Vacancies => view!.Vacancies;

    /// <summary>How many of a policy committee's voting seats elected officials hold (docs/domain/league.md: they must be the majority); nothing for other bodies.</summary>
    private (int Elected, int Voting) Elected => view is { Kind: GroupKind.PolicyCommittee } && roster?.Result?.Rows is { } rows
        ? (rows.Count(row => RosterPart.Counts(row) && row.IsElected), rows.Count(RosterPart.Counts))
        : default;

    private static string Beginning(NextTerm next) => California.Time(next.Begins) == "12:00 a.m." ? California.Date(next.Begins) : California.DateAndTime(next.Begins);

    private string NextSeats(NextTerm next)
    {
        var vacant = GroupDecider.VacanciesIn(view!.Allotments, next.Seats);
        var filled = next.Seats.Count == 0 ? "Nobody is on its roster yet" : $"{Plural.Of(next.Seats.Count, "person", "people")} on its roster";
        return vacant == 0 ? filled : string.Create(CultureInfo.InvariantCulture, $"{filled}, {vacant:N0} vacant");
    }

    protected override async Task Follow()
    {
        var id = new GroupId(Slug);
        if (!id.Stream.IsWellFormed())
        {
            (group, looked) = (null, true);
            return;
        }

        group = await Watch(id);
        looked = true;
        if (view is null)
            return;
        if (cities.IsEmpty && view.Kind is GroupKind.Division or GroupKind.Exchange)
            cities = await Cities.All(Gone);
        threads = await WatchIndex(ThreadQueries.TopicOf(id), "rows", cancel => Threads.Of(id, cancel), ThreadList.For);
        meetings = await WatchIndex(MeetingQueries.TopicOf(id), "rows", cancel => Meetings.Of(id, cancel), (_, all) => all);
        roster = await WatchIndex($"groups/{id}", "roster", async _ => new Roster(await Groups.Roster(id)), (_, found) => found);
        groups = await WatchIndex(GroupQueries.TopicOfAll, "names", async _ => new GroupNames((await Groups.All(withEnded: true)).ToDictionary(row => row.Group.Value, StringComparer.Ordinal)), (_, all) => all);
        if (threads.Result is { } list && !ReferenceEquals(counted, list))
        {
            counted = list;
            unread = await Threads.CountUnread(Grains, Me, LatestThreads!.Value, Gone);
        }
    }

    private PageTab[] OfferedTabs() => MayChange ? [.. AllTabs, Settings] : AllTabs;

    private bool MayChange => view is { End: null } && group?.Viewer is { Standing: var standing }
        && (GroupRights.MayKeep(standing) || GroupRights.AllowSoundings.Allows(standing.To(view.Group)));

    private string NoThread => MayOpen
        ? "No discussion yet. Start one, and everyone in this group sees it right away."
        : "This group has no discussions open to all members yet. Follow it to hear when it does.";

    private static string NoMeeting => "No meeting is scheduled. The group’s chair or clerk can schedule one.";

    private IReadOnlyList<MeetingRow>? MeetingsByDay =>
        meetings?.Result is { } all ? [.. all.Coming(Clock.GetUtcNow()), .. all.Past(Clock.GetUtcNow())] : null;

    private ImmutableArray<ThreadRow>? LatestThreads => threads?.Result is { } list ? [.. list.Rows.Take(ThreadQueries.PageSize)] : null;

    private sealed record Roster(ImmutableArray<RosterRow> Rows);

    private sealed record GroupNames(IReadOnlyDictionary<string, GroupRow> BySlug)
    {
        public static readonly IReadOnlyDictionary<string, GroupRow> None = ImmutableDictionary<string, GroupRow>.Empty;
    }
}
