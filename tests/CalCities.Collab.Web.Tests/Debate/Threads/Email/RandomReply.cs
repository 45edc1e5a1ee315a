using System.Net;
using System.Text.RegularExpressions;
using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Threads;

/// <summary>A reply to a real email, in some mail program's way, that knows whose each sentence is.</summary>
internal sealed class RandomReply
{
    public static readonly string[] Questions = ["What does it cost you each year?", "Can you meet the deadline?", "Would you testify?"];

    private const string Hub = "Mayor, Davis via CalCities Collab <hub@league.example>", Attorney = "City Attorney <law@biggs.example>";

    private static readonly string[] Sentences =
    [
        "We can meet the deadline in zone #.", "It does cost us $# each year.", "NO, NOT BEFORE DAY #", "Thanks for item #.",
        "This email is a public record, so I will only say that route # worries me.", "City Hall is closed on Fridays because of cut #.",
        "On Monday at 9:00 our council took up item #, and asked staff to find out what the new bins and trucks would cost.",
    ];

    private static readonly string[] Signatures =
    [
        "", "Sent from my iPhone", "Best,\nMayor, City of Biggs\n(530) 555-0142", "-- \nMayor, Biggs\nwww.biggs.example",
    ];

    private static readonly string[] Footers =
    [
        "", "City Hall is closed on Fridays.", "All mail to and from the City of Biggs is a public record and may be disclosed.",
    ];

    private readonly Random random;
    private readonly bool isHtml;
    private int number;

    public RandomReply(ReceivedMail email, int seed)
    {
        (random, number) = (new(seed), 100_000 + 100 * seed);
        isHtml = OneIn(2);
        var history = isHtml ? email.Message.HtmlBody! : email.Text.ReplaceLineEndings("\n");
        var (style, hasForeign) = (Pick(Enum.GetValues<Style>()), OneIn(3));
        foreach (var question in Questions.Where(_ => OneIn(3)))
        {
            var answer = NewSentence(hasForeign && OneIn(2) ? Foreign : Own);
            history = history.Replace(question, question + Text(Pick([" ", "\n", "\n\n"]) + answer), StringComparison.Ordinal);
        }

        history = Text(OneIn(2) ? "CAUTION: This email originated from outside of the organization.\n\n" : "") + history;
        history = Quote(history, Hub, hasForeign ? Pick(Enum.GetValues<Style>()) : style);
        if (hasForeign)
            history = Quote(Text($"{NewSentence(Foreign)}\n\n") + history + Text($"\n\n{NewSentence(Foreign)}"), Attorney, style);
        var top = string.Join(Pick([" ", "\n\n"]), Enumerable.Range(0, random.Next(1, 4)).Select(_ => NewSentence(Own)));
        var (afterthought, below) = (OneIn(5) ? NewSentence(Own) : "", OneIn(5) ? NewSentence(Own) : "");
        IsOrdinary = !hasForeign && afterthought == "" && below == "";
        var body = Text(Wrap($"{top}\n\n{Pick(Signatures)}\n\n{afterthought}\n\n")) + history + Text($"\n\n{below}\n\n{Pick(Footers)}");
        Message = email.Reply("");
        Message.Body = new MimeKit.TextPart(isHtml ? "html" : "plain") { Text = body };
    }

    private enum Style
    {
        Outlook,
        Gmail,
        Apple,
        Yahoo,
        Samsung,
        Thunderbird,
    }

    public MimeMessage Message { get; }

    public List<string> Own { get; } = [];

    public List<string> Foreign { get; } = [];

    /// <summary>It has nobody else's email, and no words after its signature.</summary>
    public bool IsOrdinary { get; }

    private string Quote(string email, string from, Style style) => style switch
    {
        Style.Outlook => Text($"________\nFrom: {from}\nSent: Monday, December 28, 2026 9:00 AM\nTo: Mayor\nSubject: Rates\n\n") + email,
        Style.Gmail => Text(Wrap($"On Mon, Dec 28, 2026 at 9:00\u202fAM {from} wrote:\n\n")) + Marked(Wrap(email)),
        Style.Apple => Marked(Text($"On Dec 28, 2026, at 9:00 AM, {from} wrote:\n\n\ufeff") + email),
        Style.Yahoo => Text($"    On Monday, December 28, 2026 at 09:00:10 AM PST, {from} wrote:  \n \n ") + email,
        Style.Samsung => Text($"-------- Original message --------\nFrom: {from}\nDate: 12/28/26 9:00 AM\nSubject: Rates\n\n") + email,
        _ => Text($"On 12/28/26 9:00 AM, {from.Split(" <")[0]} wrote:\n") + Marked(Wrap(email)),
    };

    private string Marked(string email) =>
        isHtml ? $"<blockquote type=\"cite\">{email}</blockquote>" : $"> {email.Replace("\n", "\n> ", StringComparison.Ordinal)}";

    /// <summary>As careless programs do it, a quoted line that is broken loses its mark.</summary>
    private string Wrap(string text) => isHtml ? text : Regex.Replace(text, @"(?=.{77})(.{1,76}) ", "$1\n");

    private string Text(string text) => isHtml ? WebUtility.HtmlEncode(text).Replace("\n", "<br>", StringComparison.Ordinal) : text;

    private string NewSentence(List<string> whose)
    {
        whose.Add(Pick(Sentences).Replace("#", $"{++number}", StringComparison.Ordinal));
        return whose[^1];
    }

    private bool OneIn(int times) => random.Next(times) == 0;

    private T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
}
