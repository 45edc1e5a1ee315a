using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Meetings;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Demo;

/// <summary>A public staff report and a memo for members, on SB 594 before Environmental Quality. Both are made up.</summary>
internal static class DemoReports
{
    private const string MadeUp = "This document is made up for the demonstration. It is not the league’s advice.";

    private static readonly Paper Report = new("Staff report: SB 594, public hearings on new landfills",
    [
        PaperPart.Plain("To: Environmental Quality Policy Committee"),
        PaperPart.Plain("From: League staff"),
        new PaperPart.Heading(1, "Recommendation"),
        PaperPart.Plain("Support the bill if it is amended to name the map and the measure by which a community is found to be burdened."),
        new PaperPart.Heading(1, "Background"),
        PaperPart.Plain("The bill asks for a public hearing before a new landfill gets its permit. Most cities hold such a hearing today "
            + "as part of their land use review. The bill leaves open which communities count as burdened, so a city could not tell "
            + "in advance whether the new rules apply to a site."),
        new PaperPart.Heading(1, "Choices for the committee"),
        new PaperPart.Table("Choices", ["Position", "What it tells the author"], [1, 2],
        [
            ["Support", "Cities can work with the bill as it is written."],
            ["Support if amended", "Cities want the hearing, and need a clear definition first."],
            ["Oppose", "Siting should stay under local rules alone."],
        ]),
        new PaperPart.Heading(1, "Fiscal effect"),
        PaperPart.Plain("A city would pay for the notice and the hearing, and could recover both in its permit fee."),
        PaperPart.Plain(MadeUp),
    ]);

    private static readonly Paper Memo = new("Talking points on SB 594",
    [
        new PaperPart.Points(IsNumbered: true,
        [
            [new("Say how your city already hears from neighbors before a permit.")],
            [new("Ask which map the state would use, and how often it changes.")],
            [new("Bring a figure: what would a longer haul add to a household’s bill?")],
        ]),
        PaperPart.Plain(MadeUp),
    ]);

    /// <summary>Stores the files of this meeting. There are none on a machine without fonts.</summary>
    public static async Task<MeetingCommand.AttachFile[]> Stored(DemoMeeting demo, FileStore files, CancellationToken cancel)
    {
        var item = demo.Prepared.OfType<MeetingCommand.AddItem>().ToList().FindIndex(added => added.Item.Bill == DemoReferrals.Bill) + 1;
        if (demo.Meeting != new MeetingId("eq-next") || PaperFonts.Find(folder: null) is not { } fonts)
            return [];
        return
        [
            new(item, await Store("SB 594 staff report", Report) with { IsReport = true, IsPublic = true }),
            new(item, await Store("SB 594 talking points", Memo)),
        ];

        Task<ItemFile> Store(string name, Paper paper) =>
            files.SaveItemFile(demo.Meeting, name, FileFormat.Pdf, PaperPdf.Of(paper, fonts), cancel);
    }
}
