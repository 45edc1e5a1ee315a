using CalCities.Collab.Bills;
using CalCities.Collab.Hosting;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;
using CalCities.Collab.Redlines;

namespace CalCities.Collab.Conferences;

/// <summary>The packet: each submitted resolution with its text, support, analysis, and every action with its redline.</summary>
internal static class ResolutionPacket
{
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    /// <summary>Anyone may ask for it, so it is made once for each state of the conference.</summary>
    private static readonly Memo<string, byte[]> Files = new();

    public static void MapConferences(this WebApplication app)
    {
        Map("pdf", "application/pdf", (paper, press) => press.Print(paper));
        Map("docx", Word, (paper, press) => press.WriteWord(paper));

        void Map(string ending, string type, Func<Paper, PaperPress, byte[]> make) => app.MapGet(
            $"/resolutions/{{id}}/packet.{ending}",
            async (HttpContext http, LiveTopics topics, PaperPress press, string id) =>
            {
                if (await topics.Conference(id, viewer: null, http.RequestAborted) is not { } conference)
                    return new RefusalResult(ConferenceRefusals.NoSuchConference.Sentence, StatusCodes.Status404NotFound);
                return Results.File(Files.Get(conference, ending, _ => make(Of(conference), press)), type, $"resolutions-packet.{ending}");
            }).AllowAnonymous();
    }

    public static Paper Of(Conference conference)
    {
        var resolutions = conference.Resolutions.FindAll(one => one.IsPublic);
        return new($"Resolutions packet: {conference.Plan!.Title}",
        [
            PaperPart.Plain(ResolutionWords.Deadlines(conference.Plan)),
            .. ResolutionWords.Rules(conference).Select(PaperPart.Plain),
            new PaperPart.Heading(1, "Resolutions"),
            .. resolutions.Select(one => $"{one.Heading} ({StageOf(conference, one)})").DefaultIfEmpty("None has been submitted.")
                .Select(PaperPart.Plain),
            .. resolutions.SelectMany(one => Of(conference, one)),
        ]);
    }

    private static string StageOf(Conference conference, ConferenceResolution resolution) =>
        ResolutionWords.Of(ResolutionRoute.Of(conference, resolution).Stage, resolution.Draft.IsPetition, isPastDeadline: false);

    private static List<PaperPart> Of(Conference conference, ConferenceResolution resolution)
    {
        var (changes, text) = (ResolutionRoute.Of(conference, resolution).Changes, resolution.Draft.Text);
        List<PaperPart> parts =
        [
            new PaperPart.NewPage(), new PaperPart.Heading(1, resolution.Heading), PaperPart.Plain(ResolutionWords.About(resolution)),
            new PaperPart.Heading(2, changes.IsEmpty ? "Text" : "Text as amended"),
            .. changes.Apply(text).Select(line => new PaperPart.Paragraph([new($"{line.Label}  ", PaperLook.Bold), new(line.Words)])),
            new PaperPart.Heading(2, resolution.Draft.IsPetition ? "Signatures" : "Concurrence"),
            PaperPart.Plain(resolution.Signatures.IsEmpty ? "None was needed." : ResolutionWords.Signers(resolution)),
        ];
        if (resolution.Analysis != "")
        {
            parts.Add(new PaperPart.Heading(2, "Staff analysis"));
            parts.AddRange(resolution.Analysis.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(PaperPart.Plain));
        }

        parts.Add(new PaperPart.Heading(2, "Trail"));
        foreach (var step in ResolutionWords.Trail(conference, resolution))
        {
            parts.Add(new PaperPart.Paragraph([new($"{California.Date(step.At)}: ", PaperLook.Bold), new(step.Words)]));
            var redlines = (step.Action?.Changes.Lines ?? []).SelectMany(change => LineRedline.Compare(change, isWhole: true)).ToList();
            if (redlines.Count > 0)
                parts.Add(PaperPart.Plain("It then differed from the text as submitted in these lines:"));
            parts.AddRange(redlines.Select(line => new PaperPart.Paragraph(RunsOf(line))));
        }

        return parts;
    }

    private static ImmutableArray<PaperRun> RunsOf(ComparedParagraph line) =>
    [
        .. line.Words.SelectMany<ComparedWords, PaperRun>((words, place) => words.Change switch
        {
            PrintChange.Added when line.Words[place - 1].Change == PrintChange.Removed => [new(" "), new(words.Text, PaperLook.Added)],
            PrintChange.Added => [new(words.Text, PaperLook.Added)],
            PrintChange.Removed => [new(words.Text, PaperLook.Struck)],
            _ => [new(words.Text)],
        }),
    ];
}
