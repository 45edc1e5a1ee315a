using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using CalCities.Collab.Contributions;

namespace CalCities.Collab.Design;

/// <summary>Reads the texts of the compiled program, pages' markup among them, and of its scripts.</summary>
[Quick]
public sealed class WordingTests
{
    /// <summary>How the code's comments begin: the generator of the API's reference copies them all into the program.</summary>
    private static readonly string[] Comments =
    [
        .. from file in Directory.GetFiles(AppContext.BaseDirectory, "CalCities.*.xml")
           from comment in XDocument.Load(file).Descendants("member").Elements()
           let start = (comment.FirstNode as XText)?.Value.Trim().Split('\n')[0].Replace('’', '\'') ?? ""
           where start.Length >= 20
           select start,
    ];

    private static readonly string[] Texts =
    [
        .. PageLibraries.All.Concat([PageLibraries.Program, typeof(ICommand).Assembly, typeof(Cluster).Assembly])
            .SelectMany(assembly => TextsOf(assembly.Location))
            .Concat(Repository.Sources("src", ".js").SelectMany(script => TextsOfScript(script.Text)))
            .Where(IsForPeople).Select(text => text.Replace('’', '\'')),
    ];

    [Fact]
    public void Pages_refusals_and_scripts_are_all_read() =>
        Assert.All(["Current positions", "This post is empty", "Connection lost"], known => Assert.NotEmpty(With(known)));

    [Fact]
    public void Every_text_is_spelled_as_in_America() => None(With(
        @"(cancel|label|travel|model)l(ed|ing)|(col|fav|hon|lab|behavi|neighb)our\w*"
        + "|(organ|recogn|author|summar|final)is(e|ed|es|ing|ation)"
        + "|centre|licence|defence|programme|grey|whilst|amongst|judgement|afterwards|towards|councillors?"));

    [Fact]
    public void No_text_uses_what_the_glossary_rules_out()
    {
        var rows = File.ReadLines(Path.Combine(Repository.Root, "docs", "develop", "glossary.md"))
            .Where(line => line.StartsWith('|') && line is not ("|Say|For|Not|" or "|---|---|---|"));
        var ruledOut = rows.SelectMany(row => row.Split('|')[3].Split(',', StringSplitOptions.TrimEntries));

        None(With(string.Join('|', ruledOut.Select(Regex.Escape))));
    }

    private static void None(IEnumerable<string> found) => Assert.False(found.Any(), string.Join('\n', found));

    private static IEnumerable<string> With(string words) =>
        Texts.Where(text => Regex.IsMatch(text, $@"(?<![\w.:-])({words})\b", RegexOptions.IgnoreCase))
            .Where(text => !Comments.Any(start => text.StartsWith(start, StringComparison.Ordinal)));

    /// <summary>Not SQL, and not a name in the code or the API, which is one word.</summary>
    private static bool IsForPeople(string text) =>
        text.Trim().Contains(' ', StringComparison.Ordinal) && !Regex.IsMatch(text, @"^\s*(select|insert|update) |\w = ");

    private static IEnumerable<string> TextsOfScript(string script) =>
        script.Split('\n').SelectMany(line => Regex.Matches(line.Split("//")[0], "'[^']*'|`[^`]*`")).Select(text => text.Value);

    private static IEnumerable<string> TextsOf(string assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly));
        var metadata = file.GetMetadataReader();
        for (var text = MetadataTokens.UserStringHandle(1); !text.IsNil; text = metadata.GetNextHandle(text))
            yield return metadata.GetUserString(text);
    }
}
