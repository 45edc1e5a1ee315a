using System.Net;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Mail;

public sealed class WaitingMailTests
{
    [Fact]
    public async Task The_accounts_page_says_why_mail_waits_and_where_bounces_go()
    {
        await using var mail = new MailServer { Refuses = _ => "451 <b>Greylisted</b>" };
        await using var host = await WholeHost.Start([.. mail.Settings.Select(setting => $"--{setting.Key}={setting.Value}")]);
        using var admin = await host.Browser(await host.Join("admin", "Hub administrator", null, Duty.Admin));
        var outbox = host.Services.GetRequiredService<IOutbox>();
        await outbox.Send(new(new("admin"), "sign-in", "clerk@davis.example", "Sign in", "Text", DateTimeOffset.MaxValue));
        while (await outbox.WhyWaiting() is [{ Why: null }])
            await Task.Yield();

        var page = await (await admin.Open("/admin/accounts")).Text();
        Assert.DoesNotContain("<b>Greylisted", page, StringComparison.Ordinal);
        Assert.Matches(@"1 email</b><br ?/?>\s*<b>Greylisted</b>", WebUtility.HtmlDecode(page));
        var overview = WebUtility.HtmlDecode(await (await admin.Open("/admin")).Text());
        Assert.Contains("1 held up: <b>Greylisted</b>", overview, StringComparison.Ordinal);
        Assert.Contains("Bounces go to <b>hub@league.example</b>", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_accounts_page_says_that_the_daily_limit_holds_an_email()
    {
        await using var mail = new MailServer();
        await using var host = await WholeHost.Start([.. mail.Settings.Select(one => $"--{one.Key}={one.Value}"), "--Mail:PerDay=10"]);
        using var admin = await host.Browser(await host.Join("admin", "Hub administrator", null, Duty.Admin));
        var outbox = host.Services.GetRequiredService<IOutbox>();
        var digest = new OutgoingMail(null, "digest", "clerk@davis.example", "News", "Text", DateTimeOffset.MaxValue);
        await outbox.SendAll([.. Enumerable.Repeat(digest, 11)]);
        while (await outbox.WhyWaiting() is [{ Why: null }])
            await Task.Yield();

        Assert.Matches(@"2 emails</b><br ?/?>\s*Held by the daily limit of 10 emails in 24 hours",
            await (await admin.Open("/admin/accounts")).Text());
    }
}
