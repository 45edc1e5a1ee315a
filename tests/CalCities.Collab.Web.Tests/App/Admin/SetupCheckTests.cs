using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Admin;
using CalCities.Collab.Front;
using CalCities.Collab.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Settings;

public sealed class SetupCheckTests
{
    [Fact]
    public async Task An_admin_sees_what_is_set_and_missing_without_secrets_and_gets_a_test_email()
    {
        await using var server = new MailServer();
        var address = $"http://127.0.0.1:{Ports.Reserve()}";
        await using var host = await WholeHost.Start(
        [
            $"--urls={address}", $"--Hub:Address={address}", "--Mail:Password=swordfish",
            .. server.Settings.Select(setting => $"--{setting.Key}={setting.Value}"),
        ]);
        var member = await host.Join("admin", "Administrator", null, Duty.Admin);
        await host.Services.GetRequiredService<IAccountBook>().Save([(member, "it@league.example")]);
        using var admin = await host.Browser(member);
        using var staff = await host.Browser(await host.Join("staff", "Analyst", null, Duty.Staff));

        var page = await admin.Read("/admin/check");

        var marks = page.Says("[aria-labelledby=found] tr > th");
        Assert.Equal("Settings ⚠ Check", marks[0]);
        Assert.Superset(new HashSet<string> { "Database ✓ OK", "Clock ✓ OK", "Email ✓ OK", "Address ✓ OK" }, marks.ToHashSet());
        Assert.Contains(page.Says("td .line"), line => line.StartsWith("Extracts:Address is not set.", StringComparison.Ordinal));
        Assert.DoesNotContain("swordfish", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.NotEqual(HttpStatusCode.OK, await staff.StatusOf("/admin/check"));
        Assert.True(server.IsEmpty);

        var answer = await admin.Press(page, "Send me a test email");
        Assert.StartsWith("The test email is on its way.", answer.Says("p[role=status]")[0], StringComparison.Ordinal);
        Assert.Equal("it@league.example", (await server.Next()).To);
    }

    [Fact]
    public async Task A_database_and_a_mail_server_that_do_not_answer_are_problems_that_name_their_setting()
    {
        var nobody = Ports.Reserve();
        var settings = new ConfigurationBuilder().AddCommandLine(
        [
            $"ConnectionStrings:Hub=Host=127.0.0.1;Port={nobody};Username=collab;Password=swordfish",
            "Mail:Host=127.0.0.1", $"Mail:Port={nobody}", "Mail:From=hub@league.example",
        ]).Build();

        var found = await new SetupCheck(settings, TestClock.Machine).Run(CancellationToken.None);

        var problems = found.Where(finding => finding.Verdict == Verdict.Problem).Select(finding => finding.Lines[0]).ToList();
        Assert.Collection(problems,
            line => Assert.Matches("ConnectionStrings:Hub", line), line => Assert.Matches("Mail:(Host|Port)", line));
        Assert.DoesNotContain("swordfish", string.Concat(problems), StringComparison.Ordinal);
    }
}
