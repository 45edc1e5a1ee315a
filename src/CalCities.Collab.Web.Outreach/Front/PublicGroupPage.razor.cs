using CalCities.Collab.Applications;
using CalCities.Collab.Articles;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Security;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Front;

/// <summary>A group as the public sees it. Of its people only the leaders are named, and the Board's directors.</summary>
public sealed partial class PublicGroupPage
{
    /// <summary>About one meeting's.</summary>
    private const int MaxPositions = 12;

    private const int MeetingsInPage = 8;

    private GroupRow? group;
    private GroupFact known = null!;
    private ArticleText text = null!;
    private PublicMeeting? next;
    private ImmutableArray<PublicMeeting> held = [];
    private ImmutableArray<RoundRow> rounds;
    private RosterRow[] leaders = [];
    private PublicBill[] adopted = [];
    private Passage[] policies = [];
    private string[] directors = [];
    private ImmutableArray<CityRow> cities = [];
    private string? introduction;
    private Refusal? hindrance;
    private bool isWaiting;

    /// <summary>The group as someone sees it who may join it or ask to.</summary>
    private GroupView? joinable;

    /// <summary>The viewer's own division or department, where this one isn't theirs.</summary>
    private GroupRow? instead;

    [Parameter, EditorRequired] public required string Slug { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;

    [Inject] private CityQueries Cities { get; set; } = null!;

    [Inject] private MeetingQueries Meetings { get; set; } = null!;

    [Inject] private RoundQueries Rounds { get; set; } = null!;

    [Inject] private LibraryQueries Library { get; set; } = null!;

    [Inject] private PublicBillQueries Record { get; set; } = null!;

    protected override bool IsThere => group is not null;

    protected override FormHandler[] Handlers =>
        [On<JoinInput>(_ => Join()), On<AskInput>(_ => AskToJoin()), On<WithdrawInput>(_ => Withdraw()), On<LeaveInput>(_ => Leave())];

    private GroupFamily Family => GroupFamily.Of(known.Kind)!;

    private Held? Seat => Viewer is null ? null : known.Seats.GetValueOrDefault(Viewer.Member.Value);

    private string? Done => (Asked("done"), Seat) switch
    {
        ("join", not null) => "You have joined. Its agendas will come to your inbox.",
        ("ask", null) when isWaiting => "Your request was sent.",
        ("withdraw", null) when !isWaiting => "You withdrew your request.",
        ("leave", null) => "You have left this group.",
        _ => null,
    };

    private string Status => Seat switch
    {
        not null => "You belong to this group.",
        _ when isWaiting => "Your request is waiting for approval. The answer comes to your inbox.",
        _ => hindrance?.Sentence ?? WayIn,
    };

    private string WayIn => known switch
    {
        { IsOpen: true, NeedsApproval: true } => "Any official of a member city can ask to join. Its officers approve new members.",
        { IsOpen: true, Kind: GroupKind.Division } => "Any official of a member city in this division can join.",
        { IsOpen: true, Eligibility.Titles.IsEmpty: false } => "Officials who do this work for a member city can join.",
        { IsOpen: true, Eligibility.Cities.IsEmpty: false } => "Any official of a member city listed below can join.",
        { IsOpen: true } => "Any official of a member city can join.",
        { Kind: GroupKind.PolicyCommittee } => "Anyone may listen and comment at its meetings. To serve on it, apply for an appointment.",
        { Kind: GroupKind.Board } => "Directors come from the divisions, departments, caucuses and largest cities, or serve at large.",
        { Kind: GroupKind.GeneralAssembly } => "Each member city’s council names a voting delegate. Ask your city clerk.",
        _ => "Ask league staff to add you.",
    };

    protected override async Task Load()
    {
        var groups = await Groups.All();
        group = groups.FirstOrDefault(row => row.Group.Value == Slug && GroupFamily.Of(row.Kind) is not null);
        if (group is not { Group: var id })
            return;
        known = (await Grains.FactOf(id))!;
        text = await TextOf(StandingPage.Of(group));
        var view = await Topics.ReadAs(id, who: null);
        // The page's form begins with the group's sentence of that day. Only a summary that staff wrote themselves adds anything.
        introduction = view.Scopes.Concat(LeagueUpgrade.FormerScopes).Contains(text.Summary, StringComparer.Ordinal)
            ? null
            : text.Summary;
        if (Viewer is not null && Seat is null && known.IsOpen)
        {
            hindrance = await JoinOffer.Validate(Grains, id, Viewer);
            isWaiting = hindrance == GroupRefusals.NeedsApproval
                && JoinRequests.IsPending((await Topics.Read(RoundId.ToJoin(id), Viewer)).View?.Find(Viewer.Member));
            if (hindrance is null || hindrance == GroupRefusals.NeedsApproval)
                joinable = (await Topics.Read(id, Viewer)).View;
            if (hindrance == GroupRefusals.OtherDivision || hindrance == GroupRefusals.OtherOffice)
            {
                var others = await JoinOffer.OpenTo(Grains, groups.Where(row => row.Kind == known.Kind), Viewer);
                instead = others.Count > 0 ? others[0] : null;
            }
        }

        next = PublicMeeting.Coming(await Meetings.Current(Http.RequestAborted), Now).FirstOrDefault(meeting => meeting.Group == id);
        var skip = (PageNumber - 1) * MeetingsInPage;
        held = PublicMeeting.Held(await Meetings.HeldInPublic(id, skip, MeetingsInPage + 1, Http.RequestAborted));
        var open = (await Rounds.Ahead(Now)).Where(one => one.Plan.IsOpenAt(Now));
        rounds = [.. open.Where(one => one.Plan.Groups.Contains(id) && !one.Plan.IsMetBy(Seat))];

        var roster = await Groups.Roster(id == GroupId.Assembly ? GroupId.Board : id);
        cities = known.Kind is GroupKind.Division or GroupKind.Exchange ? await Cities.All(Http.RequestAborted) : [];
        leaders = [.. roster.Where(row => row.Role is Role.Chair or Role.ViceChair && IsNamed(row.Member))];
        directors = id == GroupId.Board ? [.. roster.Where(RosterPart.Counts).Select(row => row.DisplayName)] : [];

        adopted =
        [
            .. from vote in await Record.AdoptedBy(id, MaxPositions)
               let status = $"Voted {California.Date(vote.At)} · {vote.Status}"
               select new PublicBill(vote.Bill, vote.Subject, status) { Position = vote.Position },
        ];
        policies = known.Kind == GroupKind.PolicyCommittee ? await ChaptersOf(view) : [];
    }

    /// <summary>The list of seats can be ahead of the fact, so whoever isn't known to be named is left out.</summary>
    private bool IsNamed(MemberId officer) => !known.Privacy.Covers(officer) || known.Privacy.NamedOfficers.Contains(officer.Value);

    /// <summary>The first paragraph of each. An edition is never changed, so it may name the committee as it was called then.</summary>
    private async Task<Passage[]> ChaptersOf(GroupView committee)
    {
        string[] names = [.. committee.Names.Select(SearchText.Of)];
        return
        [
            .. from edition in await Library.Current()
               from passage in edition.Passages
               where passage.Address.Paragraph == 1
               where names.Any(name => SearchText.Of(passage.Chapter).Contains(name, StringComparison.Ordinal))
               select passage,
        ];
    }

    private string OfficeOf(RosterRow leader) => GroupWords.OfficeOf(leader.Member, leader.Role, known.Kind, known.Officers);

    private async Task Join()
    {
        if (Viewer?.Profile.Home is { } city)
            await Send(group!.Group, new GroupCommand.Join(city), $"/league/{Slug}?done=join");
        else
            Refuse(Viewer is null ? WebRefusals.SignInFirst : GroupRefusals.OnlyOfficials);
    }

    private async Task AskToJoin()
    {
        if (Viewer?.Profile.Home is { } city)
            await Send(RoundId.ToJoin(group!.Group), new RoundCommand.AskToJoin(group.Group, city), $"/league/{Slug}?done=ask");
        else
            Refuse(Viewer is null ? WebRefusals.SignInFirst : GroupRefusals.OnlyOfficials);
    }

    private async Task Withdraw()
    {
        if (Viewer is null)
            Refuse(WebRefusals.SignInFirst);
        else
            await Send(RoundId.ToJoin(group!.Group), new RoundCommand.Withdraw(), $"/league/{Slug}?done=withdraw");
    }

    private async Task Leave()
    {
        if (Viewer is null)
            Refuse(WebRefusals.SignInFirst);
        else
            await Send(group!.Group, new GroupCommand.Leave(), $"/league/{Slug}?done=leave");
    }

    private sealed record JoinInput;

    private sealed record AskInput;

    private sealed record WithdrawInput;

    private sealed record LeaveInput;
}
