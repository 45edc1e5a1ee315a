using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Applications;

/// <summary>An appointing officer's desk in a round: who waits, the seats that are theirs to fill, and each group's balance.</summary>
public sealed partial class AppointingPage
{
    /// <summary>The group answers within moments; after these looks the page says that the seat is still being filled.</summary>
    private const int MaxLooks = 100;

    private const string NoSeat = "none";

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(100);

    private readonly List<Balance> balances = [];
    private Dictionary<string, GroupRow> names = null!;

    [Parameter, EditorRequired] public required string Desk { get; set; }

    [Inject] private CityQueries Cities { get; set; } = null!;

    protected override bool IsThere => base.IsThere && By.IsAcceptable && RoundRights.MayDecide(Profile, By);

    protected override FormHandler[] Handlers => [On<DecisionInput>(Decide)];

    private Appointer By => new(Desk);

    private IEnumerable<Applicant> Mine =>
        Round.Applicants.Values.Where(one => one.Reached.Any(desk => desk.By == By)).OrderBy(one => one.Steps[0].At);

    private Applicant? Decided => Round.Find(new(Asked("decided")));

    protected override async Task Load()
    {
        await base.Load();
        names = (await Groups.All(withEnded: true)).ToDictionary(row => row.Group.Value, StringComparer.Ordinal);
        var divisions = (await Cities.All(Http.RequestAborted)).ToLookup(city => (CityId?)city.City, city => city.Division);
        balances.Clear();
        foreach (var group in Filled)
            balances.Add(await BalanceOf(group, divisions));
    }

    private static string ValueOf(Offer offer) => $"{offer.Group} {offer.Role} {offer.NextTerm}";

    private static string Outcome(Applicant one) => one.Progress is Progress.Chosen ? "The seat is being filled" : RoundWords.Of(one);

    private async Task<Balance> BalanceOf(GroupView group, ILookup<CityId?, GroupId> divisions)
    {
        // Once the next term has begun, it is the current one.
        var term = Plan.ForNextTerm ? group.Next : null;
        var roster = await Groups.Roster(term?.Seats ?? group.Seats, Http.RequestAborted);
        // A caucus's board and the coast's leadership are the appointed ones among their members.
        var seated = roster.RemoveAll(row => !RosterPart.Counts(row) || (group.Kind != GroupKind.PolicyCommittee && row.By is null));
        var allotted = group.Allotments.GetValueOrDefault(Desk);
        var newcomers = Mine.Count(one => one.With.By == By
            && one is { Application.HasServed: false, Progress: Progress.Appointed seat } && seat.Offer.Group == group.Group);
        return new(
            group, term, seated, allotted, Math.Max(0, allotted - seated.Count(row => row.By == By)),
            seated.SelectMany(row => divisions[row.Home]).ToHashSet(), newcomers);
    }

    private IEnumerable<(Offer Offer, Balance Balance)> Offers(Application application) =>
        from wish in Plan.Purpose.OpenTo(application, By)
        join balance in balances on wish.Group equals balance.Group.Group
        from role in Plan.Purpose.Roles()
        select (new Offer(wish.Group, role, balance.Term is not null), balance);

    private async Task Decide(DecisionInput form)
    {
        var member = new MemberId(form.Member);
        var offers = Round.Find(member) is { } applicant ? Offers(applicant.Application) : [];
        var offer = offers.Select(one => one.Offer).FirstOrDefault(one => ValueOf(one) == form.Seat);
        if (offer is null && form.Seat != NoSeat)
        {
            Refuse(RoundRefusals.NotAskedFor);
            return;
        }
        RoundCommand command = offer is null ? new RoundCommand.Pass(member, By) : new RoundCommand.Appoint(member, By, offer);
        if (await Send(RoundId, command) is not null)
            return;
        for (var looks = 0; looks < MaxLooks && (await Look()).Find(member)?.Progress is Progress.Chosen; looks++)
            await Task.Delay(BetweenLooks, Clock, Http.RequestAborted);
        Navigation.NavigateTo($"/appointments/{Id}/{Desk}?decided={member}");
    }

    private sealed record DecisionInput(string Member, string Seat = "");
}
