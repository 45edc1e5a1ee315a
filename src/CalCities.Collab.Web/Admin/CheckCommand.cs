using System.Text.Json;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Admin;

/// <summary>The program's command "check": what is set, what is missing and what that costs, and whether what is named answers.</summary>
internal static class CheckCommand
{
    private static readonly string Indent = new(' ', 21);

    public static async Task<int> Run(string[] settings, string? mailTo)
    {
        var builder = Arguments.Builder(settings);
        builder.ReadSettings(settings);
        var check = new SetupCheck(builder.Configuration, TimeProvider.System);
        foreach (var (name, value) in check.Given)
            Console.WriteLine($"{name} = {value}");
        Console.WriteLine();

        List<Finding> findings = [.. await check.Run(CancellationToken.None)];
        var canStart = findings[0].Verdict != Verdict.Problem;
        if (mailTo is not null && canStart)
        {
            var problem = await check.SendTestMail(mailTo, CancellationToken.None);
            findings.Add(new("Test email", problem is null ? Verdict.Good : Verdict.Problem, problem ?? $"Sent to {mailTo}."));
        }

        foreach (var finding in findings)
            Console.WriteLine($"{WordOf(finding.Verdict),-9}{finding.Part,-12}{string.Join(Environment.NewLine + Indent, finding.Lines)}");
        var (warnings, problems) = (Count(Verdict.Check), Count(Verdict.Problem));
        Console.WriteLine(JsonSerializer.Serialize(new { warnings, problems }));
        return problems == 0 ? 0 : 1;

        int Count(Verdict verdict) => findings.Count(finding => finding.Verdict == verdict);
    }

    private static string WordOf(Verdict verdict) => verdict switch
    {
        Verdict.Good => "ok",
        Verdict.Check => "check",
        _ => "PROBLEM",
    };
}
