using System.Text.RegularExpressions;
using Markdig;
using Markdig.Helpers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace CalCities.Collab.Help;

/// <summary>The project's Markdown, read as files.</summary>
[Quick]
public sealed class ManualTests
{
    private static readonly string Docs = Path.Combine(Repository.Root, "docs"), Use = Path.Combine(Docs, "use");

    [Fact]
    public void Every_link_and_picture_leads_to_a_file_and_a_heading_that_are_there() =>
        None(from file in Files(Repository.Root, ".md")
             from link in Read(file).Descendants<LinkInline>()
             where !link.Url!.Contains(':', StringComparison.Ordinal) && !Leads(file, link.Url)
             select $"{Path.GetRelativePath(Repository.Root, file)}: {link.Url}");

    [Fact]
    public void Every_link_from_the_program_to_its_help_leads_to_a_page_and_a_heading_that_are_there()
    {
        var links = (from file in Files(Path.Combine(Repository.Root, "src"), ".razor", ".cs", ".js", ".yaml")
                     from Match link in Regex.Matches(File.ReadAllText(file), """(?:/help/|<HelpLink Page=")([a-z-]+)(#[a-z-]+)?[")]""")
                     select $"use/{link.Groups[1].Value}.md{link.Groups[2].Value}").ToList();

        Assert.Contains("use/letters.md", links, StringComparer.Ordinal);
        Assert.Contains("use/records.md#check-a-result", links, StringComparer.Ordinal);
        None(links.Where(link => !Leads(Path.Combine(Docs, "README.md"), link)));
    }

    [Fact]
    public void What_the_manual_puts_in_bold_is_written_so_on_a_page()
    {
        var sources = string.Concat(Files(Path.Combine(Repository.Root, "src"), ".razor", ".cs", ".js").Select(File.ReadAllText));

        // A number is the program's to fill in, and often stands in an element of its own, as dots do.
        None(from file in Files(Use, ".md")
             from Match bold in Regex.Matches(File.ReadAllText(file), @"\*\*(.+?)\*\*")
             where Regex.Split(bold.Groups[1].Value, @"\d+|…").Any(words => !sources.Contains(words.Trim(), StringComparison.Ordinal))
             select $"{Path.GetFileName(file)}: {bold.Value}");
    }

    [Fact]
    public void Every_page_of_the_docs_is_one_or_two_links_from_their_index()
    {
        var index = Path.Combine(Docs, "README.md");
        var first = LinkedFrom(index).ToList();

        None(Files(Use, ".md").Except(first).Concat(Files(Docs, ".md").Except([index, .. first, .. first.SelectMany(LinkedFrom)])));
    }

    [Theory]
    [InlineData("[Chair](chair-a-meeting.md)", "[Chair](/help/chair-a-meeting)")]
    [InlineData("[Secretary](clerk.md#without-a-clerk)", "[Secretary](/help/clerk#without-a-clerk)")]
    [InlineData("[Below](#send-it)", "[Below](/help/letters#send-it)")]
    [InlineData("[Chair](use/chair-a-meeting.md)", "[Chair](/help/chair-a-meeting)")]
    [InlineData("[Email](../run/mail.md)", "Email")]
    [InlineData("[Portal](https://example.org/a.md)", "[Portal](https://example.org/a.md)")]
    public void A_link_to_a_page_of_the_manual_becomes_its_address_in_the_hub(string written, string served) =>
        Assert.Equal([new ManualPart.Words(served)], ManualPage.Of("letters", $"# Letters\n{written}\n").Parts);

    private static void None(IEnumerable<string> found) => Assert.False(found.Any(), string.Join('\n', found));

    private static IEnumerable<string> LinkedFrom(string file) =>
        from link in Read(file).Descendants<LinkInline>()
        let target = link.Url!.Split('#')[0]
        where target.EndsWith(".md", StringComparison.Ordinal)
        select Path.GetFullPath(target, Path.GetDirectoryName(file)!);

    private static bool Leads(string from, string link)
    {
        var parts = link.Split('#');
        var target = parts[0].Length == 0 ? from : Path.Combine(Path.GetDirectoryName(from)!, parts[0]);
        if (!Path.Exists(target))
            return false;
        if (parts is not [_, var anchor] || Path.GetExtension(target) != ".md")
            return true;
        var lines = File.ReadAllLines(target);
        return Read(target).Descendants<HeadingBlock>()
            .Any(heading => LinkHelper.UrilizeAsGfm(lines[heading.Line].Trim('#', ' ')) == anchor);
    }

    private static MarkdownDocument Read(string file) => Markdown.Parse(File.ReadAllText(file));

    private static IEnumerable<string> Files(string folder, params string[] endings) =>
        Directory.EnumerateFiles(folder).Where(file => endings.Contains(Path.GetExtension(file))).Concat(
            from below in Directory.EnumerateDirectories(folder)
            where Path.GetFileName(below) is not ("bin" or "obj" or "artifacts" or "data" or ['.', ..])
            from file in Files(below, endings)
            select file);
}
