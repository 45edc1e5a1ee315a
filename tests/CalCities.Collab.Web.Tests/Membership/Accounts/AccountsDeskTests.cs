using AngleSharp.Html.Parser;
using CalCities.Collab.Front;
using CalCities.Collab.Rosters;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

/// <summary>What staff are shown after a press at the desk of accounts.</summary>
public sealed class AccountsDeskTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private const string Desk = "/admin/accounts";

    private static readonly string[] Actions = ["Invite", "EndSessions", "Suspend", "Reinstate"];

    [Fact]
    public async Task Every_action_on_a_person_leads_back_to_the_filtered_list_also_when_it_is_refused()
    {
        var member = await Has(league, "mayor@lodi.example", "Mayor", "Lodi");
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        foreach (var action in Actions)
        {
            using var answer = await Send(staff, action, member, ("q", "lodi & m"));
            Assert.EndsWith("&q=lodi%20%26%20m", answer.LeadsTo(), StringComparison.Ordinal);
        }

        using var refused = await staff.Post(Desk, nameof(SuspendInput), ("member", member.Value), ("q", "lodi & m"));
        var page = await new HtmlParser().ParseDocumentAsync(await refused.Text());
        Assert.Equal([$"reason: {MemberRefusals.ReasonMissing.Sentence}"], page.Errors());
        Assert.Equal("lodi & m", page.QuerySelector("[aria-labelledby=suspend] [name=q]")!.GetAttribute("value"));
        Assert.Equal(["Mayor, Lodi"], page.Says(".mud-table-body a"));
    }

    [Fact]
    public async Task A_suspension_or_reinstatement_that_is_sent_again_is_recorded_once_and_a_new_form_is_a_new_command()
    {
        var member = await league.Host.Join("chico-mayor", "Mayor", "Chico");
        var by = await league.Host.Join("colleague", "Analyst", null, Duty.Staff);
        using var staff = await league.Host.Browser(by);

        List<(bool IsAccepted, bool IsActive)> results = [];
        foreach (var form in (string[])["Suspend 1", "Suspend 1", "Reinstate 2", "Suspend 1", "Suspend 3", "Reinstate 2", "Reinstate 4"])
        {
            using var answer = await Send(staff, form.Split(' ')[0], member, ("form-id", form.Split(' ')[1]));
            results.Add((answer.LeadsTo() is not null, await Presence.ProfileOf(league.Host.Grains, member) is not null));
        }

        Assert.Equal([(true, false), (true, false), (true, true), (false, true), (true, false), (false, false), (true, true)], results);
        var audit = await league.Host.Services.GetRequiredService<AuditQueries>().Before(null, by.Value);
        Assert.Equal(
            ["reinstated", "suspended", "reinstated", "suspended"],
            audit.Where(entry => entry.Detail == member.Value).Select(entry => entry.Action));
    }

    [Fact]
    public async Task Inviting_all_who_wait_counts_nobody_suspended_and_says_how_many_were_invited()
    {
        // The button counts and invites everyone in the hub.
        await using var own = new RosterLeague();
        await own.InitializeAsync();
        await Has(own, "mayor@davis.example", "Mayor", "Davis");
        await Has(own, "clerk@davis.example", "City Clerk", "Davis");
        await own.Host.Do(await Has(own, "mayor@ventura.example", "Mayor", "Ventura"), new MemberCommand.Suspend("Left"));
        await own.CaughtUp();
        using var staff = await own.Host.Browser(RosterLeague.Staff.Member);

        var page = await staff.Press(await staff.Read(Desk), "Invite the 2 not yet invited");

        Assert.Contains("2 invitations are on their way.", page.Says("p.notice"));
        Assert.Empty(page.Says("#invite-waiting"));
    }

    [Fact]
    public async Task Nobody_without_an_email_address_gets_an_invitation()
    {
        var member = await league.Host.Join("no-address", "Mayor", "Biggs");
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        await staff.AssertRefused(AccountRefusals.NobodyThere, Desk, nameof(AccountInput), ("member", "../x"), ("do", "EndSessions"));
        await staff.AssertRefused(AccountRefusals.NobodyThere, Desk, nameof(AccountInput), ("member", member.Value), ("do", "Invite"));
        await staff.AssertRefused(AccountRefusals.NoAddress, $"{Desk}/question", nameof(InviteInput), ("email", "x"), ("duty", "None"));
    }

    [Fact]
    public async Task Nobody_is_invited_more_than_twelve_times_an_hour()
    {
        var member = await Has(league, "mayor@ojai.example", "Mayor", "Ojai");
        for (var i = 0; i < 12; i++)
            Assert.NotNull(await league.Host.Grains.GetGrain<IEntryGrain>(member.Value).Issue(EntryKind.Invitation, "staff"));
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        await staff.AssertRefused(AccountRefusals.TooManyMails, Desk, nameof(AccountInput), ("member", member.Value), ("do", "Invite"));
    }

    [Fact]
    public async Task The_audit_names_whom_an_action_was_about()
    {
        var member = await Has(league, "mayor@danville.example", "Mayor", "Danville");
        using var admin = await league.Host.Browser(await league.Host.Join("admin", "Hub administrator", null, Duty.Admin));
        foreach (var action in Actions)
            (await Send(admin, action, member)).Dispose();

        var cells = (await admin.Read("/admin/audit?person=admin")).Says("td.wraps");

        Assert.Equal(
            ["Mayor, Danville", "Mayor, Danville", "all of Mayor, Danville", "all of Mayor, Danville", "Mayor, Danville"], cells.Take(5));
    }

    private static Task<HttpResponseMessage> Send(HttpClient staff, string action, MemberId member, params (string, string)[] more) =>
        action == "Suspend"
            ? staff.Post(Desk, nameof(SuspendInput), [("member", member.Value), ("reason", "Left"), .. more])
            : staff.Post(Desk, nameof(AccountInput), [("member", member.Value), ("do", action), .. more]);

    private static async Task<MemberId> Has(RosterLeague hub, string email, string office, string city)
    {
        var member = await hub.Host.Join(MemberId.OfEmail(email).Value, office, city);
        await hub.Host.Services.GetRequiredService<IAccountBook>().Save([(member, email)]);
        await hub.CaughtUp();
        return member;
    }
}
