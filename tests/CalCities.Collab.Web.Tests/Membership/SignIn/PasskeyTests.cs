using System.Net;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Backups;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SignIn;

/// <summary>What a device may answer, and what it may not, on the whole program. A browser would hold back most wrong answers; whoever drives the hub by hand does not.</summary>
public sealed class PasskeyTests(WholeHost host) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private const string Failed = "/signin?problem=PasskeyFailed", NotKept = "/me?problem=PasskeyNotKept", Added = "/me?done=passkey-added";

    private readonly string clerkId = $"clerk-{Guid.NewGuid():N}", mayorId = $"mayor-{Guid.NewGuid():N}";
    private Authenticator device = null!;

    public async ValueTask InitializeAsync()
    {
        await host.Join(clerkId, "City Clerk", "Davis", Duty.CityClerk);
        await host.Join(mayorId, "Mayor", "Davis");
        device = new Authenticator(host.Address.GetLeftPart(UriPartial.Authority));
    }

    public ValueTask DisposeAsync()
    {
        device.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_passkey_signs_in_its_member_and_each_of_its_answers_once_whether_or_not_the_device_counts(bool counts)
    {
        device.Counts = counts;
        await Make(clerkId);
        using var browser = await host.Browser(null);
        var asked = await Ask(browser);
        var answer = device.Answer(asked.Options);

        Assert.Equal("/", await Send(browser, asked.Challenge, answer));
        using (var me = await browser.Open("/me"))
            Assert.Contains("City Clerk, Davis", WebUtility.HtmlDecode(await me.Text()), StringComparison.Ordinal);

        using var thief = await host.Browser(null);
        Assert.Equal(Failed, await Send(thief, asked.Challenge, answer));
        Assert.Equal(Failed, await Send(thief, (await Ask(thief)).Challenge, answer));
        Assert.Equal(Failed, await Send(thief, "", answer));
        using var again = await host.Browser(null);
        Assert.Equal("/", await SignIn(again));
    }

    [Theory]
    [InlineData(true, false), InlineData(true, true), InlineData(false, false), InlineData(false, true)]
    public async Task Signing_someone_out_everywhere_stops_a_lost_phone_s_passkey_unless_passkeys_are_kept(bool byStaff, bool keeps)
    {
        using var member = await Make(mayorId);
        using var staff = await host.Browser(await host.Join($"staff-{Guid.NewGuid():N}", "Advocate", null, Duty.Staff));
        (string, string)[] choice = keeps ? [("keeps-passkeys", "on")] : [];

        using var answer = byStaff
            ? await staff.Post("/admin/accounts", "AccountInput", [("do", "EndSessions"), ("member", mayorId), .. choice])
            : await member.Post("/me", "SignOutEverywhereInput", choice);

        using var phone = await host.Browser(null);
        Assert.Equal(keeps ? "/" : Failed, await SignIn(phone));
    }

    [Theory]
    [InlineData("another site")]
    [InlineData("another site's frame")]
    [InlineData("another domain's passkey")]
    [InlineData("a device that doesn't check who holds it")]
    [InlineData("another key")]
    [InlineData("a copy of the key")]
    public async Task An_answer_that_is_wrong_in_one_thing_gets_nobody_in(string wrong)
    {
        await Make(clerkId);
        using var browser = await host.Browser(null);
        Assert.Equal("/", await SignIn(browser));

        using var other = await host.Browser(null);
        Spoil(wrong);
        Assert.Equal(Failed, await SignIn(other));
        using var me = await other.Open("/me");
        Assert.Equal("/signin", me.Headers.Location?.AbsolutePath);
    }

    [Theory]
    [InlineData("another site")]
    [InlineData("another site's frame")]
    [InlineData("another domain's passkey")]
    [InlineData("a device that doesn't check who holds it")]
    public async Task A_passkey_that_is_made_wrongly_is_not_kept(string wrong)
    {
        Spoil(wrong);
        using var member = await host.Browser(new MemberId(clerkId));
        Assert.Equal(NotKept, await Add(member, await AskToAdd(member)));
    }

    [Fact]
    public async Task A_removed_passkey_signs_in_no_more_and_nobody_removes_anothers()
    {
        using var member = await Make(clerkId);
        using var another = await host.Browser(new MemberId(mayorId));
        using var tried = await another.Post("/me", "RemovePasskeyInput", ("id", device.Id));
        using var browser = await host.Browser(null);
        Assert.Equal("/", await SignIn(browser));

        using var removed = await member.Post("/me", "RemovePasskeyInput", ("id", device.Id));

        using var later = await host.Browser(null);
        Assert.Equal(Failed, await SignIn(later));
    }

    [Fact]
    public async Task A_passkey_is_made_for_whom_it_was_asked_and_once()
    {
        using var clerk = await host.Browser(new MemberId(clerkId));
        using var mayor = await host.Browser(new MemberId(mayorId));
        Assert.Equal(NotKept, await Add(mayor, await AskToAdd(clerk)));

        var asked = await AskToAdd(clerk);
        Assert.Equal(Added, await Add(clerk, asked));
        Assert.Equal(NotKept, await Add(clerk, asked));
        // What was asked of someone signed in lets nobody in, and the other way round.
        using var browser = await host.Browser(null);
        var toAdd = await AskToAdd(clerk);
        Assert.Equal(Failed, await Send(browser, toAdd.Challenge, device.Answer(toAdd.Options)));
        var toSignIn = await Ask(browser);
        using var crossed = await clerk.Submit("/me", "/me/passkeys", ("challenge", toSignIn.Challenge), ("credential", device.Make(toAdd.Options)), ("name", ""));
        Assert.Equal(NotKept, crossed.Headers.Location?.OriginalString);
    }

    [Fact]
    public async Task A_device_gets_a_handle_that_is_not_the_members_id_and_one_that_has_the_id_from_an_earlier_release_still_signs_in()
    {
        await Make(clerkId);
        using var browser = await host.Browser(null);
        Assert.DoesNotContain(clerkId, Encoding.UTF8.GetString(device.User), StringComparison.Ordinal);

        device.User = Encoding.UTF8.GetBytes(mayorId);
        Assert.Equal(Failed, await SignIn(browser));
        foreach (var nonsense in new[] { "{", "[]", """{"id":7}""", """{"id":"?"}""" })
            Assert.Equal(Failed, await Send(browser, (await Ask(browser)).Challenge, nonsense));
        device.User = Encoding.UTF8.GetBytes(clerkId);
        Assert.Equal("/", await SignIn(browser));
    }

    [Fact]
    public async Task After_a_restore_a_passkey_signs_in_only_once_its_own_member_has_turned_it_back_on()
    {
        await Make(clerkId);
        var original = host.Services.GetRequiredService<HubDatabaseSetting>();
        var (backup, database) = ($"{original.File}.backup", $"Data Source={original.File}.restored");
        await new DatabaseMaintenance(original, TestClock.Shared).BackUp(backup, Cancel);
        await new DatabaseMaintenance(HubDatabaseSetting.Parse(database), TestClock.Shared) { EndsSessions = true }.Restore(backup, Cancel);
        await using var restored = await WholeHost.Start($"--ConnectionStrings:Hub={database}");
        device.Origin = restored.Address.GetLeftPart(UriPartial.Authority);
        using HttpClient browser = await restored.Browser(null), mayor = await restored.Browser(new MemberId(mayorId));
        using var clerk = await restored.Browser(new MemberId(clerkId));

        using var tried = await mayor.Post("/me", "ResumePasskeyInput", ("id", device.Id));
        Assert.Equal("/signin?problem=PasskeyPaused", await SignIn(browser));
        var page = await clerk.Press(await clerk.Read("/me"), "Turn back on");

        Assert.DoesNotContain("is paused", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal("/", await SignIn(browser));
    }

    [Fact]
    public async Task Someone_suspended_is_known_by_their_passkey_and_not_let_in()
    {
        await Make(clerkId);
        await host.Do(new MemberId(clerkId), new MemberCommand.Suspend("Left the city"));
        using var browser = await host.Browser(null);
        Assert.Equal("/signin?problem=NoStanding", await SignIn(browser));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private void Spoil(string wrong)
    {
        switch (wrong)
        {
            case "another site":
                device.Origin = "https://evil.example";
                break;
            case "another site's frame":
                device.Framed = true;
                break;
            case "another domain's passkey":
                device.Domain = "evil.example";
                break;
            case "a device that doesn't check who holds it":
                device.Verifies = false;
                break;
            case "another key":
                device.SignsRightly = false;
                break;
            default:
                device.Used = 0;
                break;
        }
    }

    private async Task<HttpClient> Make(string slug)
    {
        var member = await host.Browser(new MemberId(slug));
        Assert.Equal(Added, await Add(member, await AskToAdd(member)));
        return member;
    }

    private async Task<string?> SignIn(HttpClient browser)
    {
        var asked = await Ask(browser);
        return await Send(browser, asked.Challenge, device.Answer(asked.Options));
    }

    private async Task<string?> Add(HttpClient browser, (string Challenge, JsonElement Options) asked)
    {
        using var answer = await browser.Submit("/me", "/me/passkeys", ("challenge", asked.Challenge), ("credential", device.Make(asked.Options)), ("name", "Phone"));
        return answer.Headers.Location?.OriginalString;
    }

    private static Task<(string Challenge, JsonElement Options)> Ask(HttpClient browser) => Asked(browser.Submit("/signin", "/signin/passkey/options"));

    private static Task<(string Challenge, JsonElement Options)> AskToAdd(HttpClient browser) => Asked(browser.Submit("/me", "/me/passkeys/options", ("name", "Phone")));

    private static async Task<string?> Send(HttpClient browser, string challenge, string credential)
    {
        using var answer = await browser.Submit("/signin", "/signin/passkey", ("challenge", challenge), ("credential", credential));
        return answer.Headers.Location?.OriginalString;
    }

    private static async Task<(string Challenge, JsonElement Options)> Asked(Task<HttpResponseMessage> asking)
    {
        using var answer = await asking;
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var asked = JsonSerializer.Deserialize<JsonElement>(await answer.Content.ReadAsStringAsync(Cancel));
        return (asked.GetProperty("challenge").GetString()!, asked.GetProperty("options").Clone());
    }
}
