using System.Text.RegularExpressions;
using AngleSharp.Dom;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Turns the names, post numbers and bill numbers in a post's safe HTML into links. It leaves links and code alone.</summary>
/// <param name="Number">The post's own. It can only mean those before it.</param>
/// <param name="Year">Bill numbers start over with each session, so they are read as of this year.</param>
/// <param name="WrittenIn">A later year, as in "SB 79 from 2030", says when a law applies, and not which bill is meant.</param>
internal sealed partial record PostLinks(ThreadId Thread, int Number, int Year, int WrittenIn)
{
    /// <summary>Enough for an author and a year that are set in italics.</summary>
    private const int MaxNodesAfter = 4;

    /// <param name="billYear">The first year of the session of the thread's own bill, if it has one.</param>
    public static PostLinks Of(ThreadId thread, PostView post, int? billYear)
    {
        // A session begins in December.
        var writtenIn = California.Day(post.At).AddMonths(1).Year;
        return new(thread, post.Number, billYear ?? writtenIn, writtenIn);
    }

    /// <summary>The longest name goes first, since another may be its beginning.</summary>
    public static void MarkMentions(IElement root, ImmutableArray<Mention> mentions, bool asLinks)
    {
        foreach (var mention in (mentions.IsDefault ? [] : mentions).OrderByDescending(one => one.Name.Length))
            Wrap(root, text => Occurrences(text.Data, mention));

        IEnumerable<(int, int, IElement)> Occurrences(string text, Mention mention)
        {
            var name = $"@{mention.Name}";
            for (var at = 0; (at = text.IndexOf(name, at, StringComparison.Ordinal)) >= 0; at += name.Length)
            {
                var mark = asLinks ? Link(root, $"/people/{mention.Member}") : root.Owner!.CreateElement("b");
                mark.ClassName = "mention";
                yield return (at, name.Length, mark);
            }
        }
    }

    /// <summary>"SR 99" is more often a state route, and "HR 1" a bill in Congress.</summary>
    public void LinkNumbers(IElement root)
    {
        Wrap(root, text =>
            from bill in BillSpelling.In(text.Data + TextAfter(text))
            where bill.Measure is not ("SR" or "HR") && bill.Start + bill.Length <= text.Length
            let address = BillNumberLinks.AddressOf(bill, bill.FirstYear <= WrittenIn ? $"of={bill.Year}" : $"by={Year}")
            select (bill.Start, bill.Length, Link(root, address, ("target", "_top"), ("data-bill", ""))));
        Wrap(root, text => PostNumbers(root, text.Data));
    }

    public static void LinkPhones(IElement root) => Wrap(root, text =>
        from Match phone in PhoneNumber().Matches(text.Data)
        select (phone.Index, phone.Length, Link(root, $"tel:+1{string.Concat(phone.Value.Where(char.IsAsciiDigit))}")));

    /// <summary>"(916) 555-0104", "916-555-0104" or "916.555.0104".</summary>
    [GeneratedRegex(@"(?<![0-9])(?:\([2-9][0-9]{2}\) ?|[2-9][0-9]{2}[-. ])[0-9]{3}[-. ][0-9]{4}(?![0-9])", RegexOptions.CultureInvariant,
        Timeout.Infinite)]
    private static partial Regex PhoneNumber();

    /// <summary>The year of "**SB 329** (2019)" stands outside the bold words.</summary>
    private static string TextAfter(INode node)
    {
        while (node is { NextSibling: null, ParentElement: { LocalName: "strong" or "em" } styled })
            node = styled;
        var after = "";
        for (var read = 0; read < MaxNodesAfter && node.NextSibling is IText or IElement { LocalName: "strong" or "em" }; read++)
        {
            node = node.NextSibling!;
            after += node.TextContent;
        }

        return after;
    }

    private IEnumerable<(int, int, IElement)> PostNumbers(IElement root, string text)
    {
        var at = 0;
        foreach (var part in Citations.Parts(text))
        {
            if (part.Number is >= 1 and var cited && cited < Number)
                yield return (at, part.Text.Length, Link(root, $"/threads/{Thread}#number-{cited}"));
            at += part.Text.Length;
        }
    }

    private static IElement Link(IElement root, string address, params (string Name, string Value)[] attributes)
    {
        var link = root.Owner!.CreateElement("a");
        foreach (var (name, value) in attributes.Prepend(("href", address)))
            link.SetAttribute(name, value);
        return link;
    }

    /// <param name="find">The parts of a text in their order, each with the element to put it in.</param>
    private static void Wrap(IElement root, Func<IText, IEnumerable<(int Start, int Length, IElement Into)>> find)
    {
        foreach (var text in root.Descendants<IText>().Where(one => one.ParentElement?.Closest("a, code, pre, b") is null).ToArray())
        {
            var (words, done) = (text.Data, 0);
            foreach (var (start, length, element) in find(text).ToList())
            {
                element.TextContent = words.Substring(start, length);
                text.Before(root.Owner!.CreateTextNode(words[done..start]), element);
                done = start + length;
            }

            text.Data = words[done..];
        }
    }
}
