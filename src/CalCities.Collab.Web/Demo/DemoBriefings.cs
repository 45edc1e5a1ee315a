using CalCities.Collab.Briefings;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Demo;

/// <summary>A briefing two weeks after the first start, with some questions already asked, and one that is live at that start.</summary>
internal static class DemoBriefings
{
    public static readonly BriefingId Coming = new("water-targets"), Live = new("rental-tax");

    public static IEnumerable<(BriefingId Id, BriefingPlan Plan)> From(DateTimeOffset now)
    {
        var day = California.Day(now).AddDays(14);
        var admission = new Admission(
            1_000, California.At(day.AddDays(-1), new(12, 0)), TakesGuests: true, null, day.AddDays(-7),
            [new("Counties’ association", 50), new("Special districts’ association", 50), new("Water agencies’ association", 0)],
            ["What do you most want to learn?"], "Member Services, members@example.org");
        var plan = new BriefingPlan(
            "What state water targets would mean for your city", "What SB 72 asks of cities, what it may cost, and how to weigh in.",
            DemoPositions.Bill("SB72"), California.At(day, new(10, 0)), 90,
            ["Legislative staff (moderator)", "Public Works Director, Riverside", "City Attorney, Davis", "Mayor, Chico"],
            "https://video.example.org/briefing", "", admission,
            [new(CreditKind.Mcle, "1.5 hours, approval pending", 80, 0), new(CreditKind.Cpe, "1 credit", 50, 3)],
            "Legislative Affairs, bills@example.org");
        yield return (Coming, plan);

        var starts = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds() / 900 * 900);
        yield return (Live, plan with
        {
            Title = "Collecting lodging tax from short-term rentals",
            Summary = "How to use SB 346, from the ordinance to the first report.",
            Bill = DemoPositions.Bill("SB346"),
            Starts = starts,
            Admission = admission with { Closes = starts.AddMinutes(90), NeedsBy = day.AddDays(-21), Partners = [] },
        });
    }

    /// <summary>What has happened in the coming one, and who did it.</summary>
    public static IEnumerable<(string By, BriefingCommand Command)> Acts =>
    [
        .. Asking("rt-member-05", "Is there help for a city with no staff to spare?"),
        .. Asking("rt-member-07", "What should our council do first?"),
        ("staff", new BriefingCommand.AddPoll("Has your council discussed this?", ["Yes", "It is scheduled", "Not yet"])),
    ];

    private static (string, BriefingCommand)[] Asking(string slug, string question)
    {
        var persona = Personas.Find(slug)!;
        return
        [
            (slug, new BriefingCommand.Register(Particulars.Of(persona.Office, persona.City!), IsAnother: false)),
            (slug, new BriefingCommand.Ask(question)),
        ];
    }
}
