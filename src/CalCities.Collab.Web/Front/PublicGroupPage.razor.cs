using System.Collections.Immutable;
using CalCities.Collab.Applications;
using CalCities.Collab.Articles;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Security;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Front;

/// <summary>A group as the public sees it. Of its people only the leaders are named, and the Board's directors.</summary>
public sealed partial class PublicGroupPage
{
    /// <summary>About one meeting's.</summary>
    private const int MaxPositions = 12;

    private GroupRow? group;
    private GroupFact known = null!;
    private ArticleText text = null!;
    private PublicMeeting? next;
    private ImmutableArray<RoundRow> rounds;
    private RosterRow[] leaders = [];
    private PublicBill[] adopted = [];
    private Passage[] policies = [];

    [Parameter, EditorRequired] public required string Slug { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;

    [Inject] private CityQueries Cities { get; set; } = null!;

    [Inject] private MeetingQueries Meetings { get; set; } = null!;

    [Inject] private RoundQueries Rounds { get; set; } = null!;

    [Inject] private LibraryQueries Library { get; set; } = null!;

    [Inject] private PublicRecord Record { get; set; } = null!;

    protected override bool IsThere => group is not null;

    protected override FormHandler[] Handlers => [On<JoinInput>(_ => Join()), On<LeaveInput>(_ => Leave())];

    private GroupFamily Family => GroupFamily.Of(known.Kind)!;

    private (string Title, string[] Names) Listed { get; set; }

    private Held? Seat => Viewer is null ? null : known.Seats.GetValueOrDefault(Viewer.Member.Value);

    private string? Done => (Asked("done"), Seat) switch
    {
        ("join", not null) => "You have joined. Its agendas will come to your inbox.",
        ("leave", null) => "You have left this group.",
        _ => null,
    };

    private string WayIn => known switch
    {
        { IsOpen: true, Kind: GroupKind.Division } => "Every official of its member cities can join.",
        { IsOpen: true } => "Every official of a member city can join. Other members of the league will see that you belong.",
        { Kind: GroupKind.PolicyCommittee } => "Anyone may listen and comment at its meetings. To serve on it, apply for an appointment.",
        { Kind: GroupKind.Board } => "Directors come from the divisions, departments, caucuses and largest cities, or serve at large.",
        { Kind: GroupKind.GeneralAssembly } => "Each member city’s council names a voting delegate. Ask your city clerk.",
        _ => "Ask league staff to add you.",
    };

    protected override async Task Load()
    {
        group = (await Groups.All()).FirstOrDefault(row => row.Group.Value == Slug && GroupFamily.Of(row.Kind) is not null);
        if (group is not { Group: var id })
            return;
        known = (GroupFact)(await Grains.GetGrain<IGroupGrain>(Slug).Tell()).Fact!;
        text = await TextOf(StandingPage.Of(group));
        next = PublicMeeting.Coming(await Meetings.Of(id, Http.RequestAborted), Now).FirstOrDefault();
        var open = (await Rounds.Ahead(Now)).Where(one => one.Plan.IsOpenAt(Now));
        rounds = [.. open.Where(one => one.Plan.Groups.Contains(id) && !one.Plan.IsMetBy(Seat))];

        var roster = await Groups.Roster(id == GroupId.Assembly ? GroupId.Board : id);
        var cities = (await Cities.All(Http.RequestAborted)).Where(city => city.Division == id && city.IsMember);
        leaders = [.. roster.Where(row => row.Role is Role.Chair or Role.ViceChair)];
        Listed = id == GroupId.Board
            ? ("Board members", [.. roster.Where(RosterPart.Counts).Select(row => row.DisplayName)])
            : ("Member cities", [.. cities.Select(city => city.Name)]);

        var said = from bill in await Record.All()
                   from word in bill.Adopted
                   where word.Group == id
                   orderby word.At descending
                   let status = $"Voted {Pacific.Date(word.At)} · {bill.Status}"
                   select new PublicBill(bill.Id, bill.Subject, status) { Position = word.Position };
        adopted = [.. said.Take(MaxPositions)];
        policies = known.Kind == GroupKind.PolicyCommittee ? await ChaptersOf(id) : [];
    }

    /// <summary>The first paragraph of each. An edition is never changed, so it may name the committee as it was called then.</summary>
    private async Task<Passage[]> ChaptersOf(GroupId committee)
    {
        var group = await Topics.ReadAs<GroupSight, GroupView, GroupEvent>(committee.Stream, who: null);
        string[] names = [.. group.Names.Select(SearchText.Of)];
        return
        [
            .. from edition in await Library.Current()
               from passage in edition.Passages
               where passage.Address.Paragraph == 1
               where names.Any(name => SearchText.Of(passage.Chapter).Contains(name, StringComparison.Ordinal))
               select passage,
        ];
    }

    private string OfficeOf(Role role) => (known.Kind, role) switch
    {
        (GroupKind.PolicyCommittee or GroupKind.Exchange, _) => GroupWords.Of(role),
        (_, Role.Chair) => "President",
        _ => "Vice president",
    };

    private async Task Join()
    {
        if (Viewer?.Standing.Home is { } city)
            await Send(group!.Group, new GroupCommand.Join(city), $"/league/{Slug}?done=join");
        else
            Refuse(Viewer is null ? WebRefusals.SignInFirst : GroupRefusals.OnlyOfficials);
    }

    private async Task Leave()
    {
        if (Viewer is null)
            Refuse(WebRefusals.SignInFirst);
        else
            await Send(group!.Group, new GroupCommand.Leave(), $"/league/{Slug}?done=leave");
    }

    private sealed record JoinInput;

    private sealed record LeaveInput;
}
