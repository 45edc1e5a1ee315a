using System.Text;
using CalCities.Collab.Papers;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>A city's letter as it is signed and sent; what is still to fill in stands in it in brackets. Nothing that people wrote becomes markup: Markdown is read into a paper's parts.</summary>
internal static class LetterPaper
{
    /// <summary>Cites: the measure as the letter names it. Day: the letter's date. Against: why a finished letter is not to be sent; null where it may be, or was.</summary>
    public static Paper Of(Letter letter, Citation cites, DateOnly day, Refusal? against = null) => new(Or(letter.Answer(LetterText.City), "Your city’s name"),
    [
        .. cites.Heading is { From: not "" } own ? [Lines(own.From) with { IsCentered = own.Letterhead != "" }] : (PaperPart[])[],
        .. letter.Stage is LetterStage.Draft ? Bold("Draft, not to be sent") : against is not null ? Bold($"Not to be sent: {against.Sentence}") : [],
        PaperPart.Plain(California.LongDate(day)),
        // A letter from before there were headings reads as it was sent.
        cites.Heading is { } heading ? Lines(heading.To) : PaperPart.Plain(letter.To.Kind switch
        {
            AddresseeKind.Governor => "To the Governor of California",
            AddresseeKind.Floor => $"To all members of the {letter.To.Name}",
            _ => $"To the chair and members of the {letter.To.Name}",
        }),
        .. Bold(Subject(letter, cites)),
        .. Bold(Position(letter)),
        .. cites.Heading is { Salutation: var salutation } ? [PaperPart.Plain(salutation)] : (PaperPart[])[],
        .. PostPaper.Parts(Text(letter, cites)),
        .. letter.IsOfLeague ? (PaperPart[])[] : [PaperPart.Plain(AuthorityOf(letter))],
        PaperPart.Plain("Respectfully,"),
        PaperPart.Plain(" "),
        PaperPart.Plain(" "),
        PaperPart.Plain(Or(letter.Answer(LetterText.Signer), "Who signs")),
        PaperPart.Plain(Or(letter.Answer(LetterText.City), "Your city’s name")),
        .. cites.Copies is { } copies ? [PaperPart.Plain($"cc: {copies}")] : Array.Empty<PaperPart>(),
    ]);

    /// <summary>A sample as cities will meet it.</summary>
    public static Paper OfSample(string text, Citation cites, MotionWords words)
    {
        var paper = Of(new Letter(1, new(AddresseeKind.Committee, "", "committee that hears the bill"), words, false, text, ImmutableSortedDictionary<string, string>.Empty, null, new LetterStage.Draft(), default), cites, default);
        return paper with { Parts = paper.Parts.RemoveRange(0, 2) };   // it is no draft of a day
    }

    /// <summary>"as amended in the Senate on July 16, 2025".</summary>
    public static string Version(Citation cites) =>
        cites.Printed is not { } day ? "text not yet published"
        : cites.Action.StartsWith("Amended ", StringComparison.Ordinal) ? $"as amended in the {cites.Action["Amended ".Length..]} on {California.LongDate(day)}"
        : $"as {(cites.Action.Length == 0 ? "printed" : cites.Action.ToLowerInvariant())} on {California.LongDate(day)}";

    private static string Subject(Letter letter, Citation cites)
    {
        var measure = $"{cites.Number}{(cites.Authors.Length > 0 ? $" ({cites.Authors})" : "")}: {cites.Subject.TrimEnd('.')}";
        if (letter.To.Kind != AddresseeKind.Named)
            return $"{measure}, {Version(cites)}";
        return (cites.Name ?? measure) + (cites.Printed is { } day ? $", text of {California.LongDate(day)}" : "");
    }

    /// <summary>What the letter asks, as its subject line says it.</summary>
    private static string Position(Letter letter) =>
        letter.To.Kind == AddresseeKind.Governor ? LetterDecider.AsksToSign(letter.Words.Position!.Value) == true ? "Request for signature" : "Request for veto"
        : letter.Words.Condition.Length == 0 ? $"Position: {MotionText.Of(letter.Words.Position!.Value)}"
        : $"Position: {MotionText.Of(letter.Words.Position!.Value)}: {letter.Words.Condition}";

    public static string AuthorityOf(Letter letter) => letter.Authority switch
    {
        { Kind: AuthorityKind.Council, On: var on } => $"Our council took this position on {California.LongDate(on)}.",
        { On: var on } => $"This position follows the legislative platform that our council adopted on {California.LongDate(on)}.",
        _ => "[Your city’s authority, with its date]",
    };

    private static PaperPart.Lines Lines(string address) => new([.. address.Split('\n')]);

    private static string Text(Letter letter, Citation cites)
    {
        var text = new StringBuilder();
        foreach (var (piece, isField) in LetterText.Pieces(letter.Text))
            text.Append(!isField ? piece : piece switch
            {
                LetterText.Bill => cites.Name ?? cites.Number,
                LetterText.To => letter.To.Name,
                LetterText.City => Or(letter.Answer(piece), "your city’s name"),
                _ => Or(WithItsSigns(letter.Answer(piece)), piece),
            });
        return text.ToString();
    }

    /// <summary>
    /// Markdown would drop the first sign of "# of homes: 40" or "> 500 homes", and make a bullet of that in "- 5%". An answer of
    /// several lines can still be a list.
    /// </summary>
    private static string WithItsSigns(string answer)
    {
        var lines = answer.Split('\n');
        return string.Join('\n', lines.Select(line => line.TrimStart() switch
        {
            ['#' or '>', ..] words => $"\\{words}",
            ['-' or '+', ..] words when lines.Length == 1 => $"\\{words}",
            _ => line,
        }));
    }

    private static string Or(string answer, string asked) => string.IsNullOrWhiteSpace(answer) ? $"[{asked}]" : answer;

    private static ImmutableArray<PaperPart> Bold(string text) => [new PaperPart.Paragraph([new PaperRun(text, PaperLook.Bold)])];
}
