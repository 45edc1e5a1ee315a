using System.Collections.Immutable;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Threads;

/// <summary>Turns the names, post numbers and bill numbers in a post's safe HTML into links. It leaves links and code alone.</summary>
/// <param name="Number">The post's own. It can only mean those before it.</param>
/// <param name="Year">Bill numbers start over with each session, so they are read as of this year.</param>
internal sealed partial record PostLinks(ThreadId Thread, int Number, int Year)
{
    /// <summary>As in "SB 1383 (Lara, 2016)" or "SB 1383 of 2016".</summary>
    [GeneratedRegex(@"\G (\([^0-9()]{0,40}|of |from )(?<year>(19|20)[0-9]{2})\b", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex YearAfter { get; }

    /// <summary>A session begins in December.</summary>
    public static int YearOf(DateTimeOffset written) => California.Day(written).AddMonths(1).Year;

    /// <summary>The longest name goes first, since another may be its beginning.</summary>
    public static void MarkMentions(IElement root, ImmutableArray<Mention> mentions, bool asLinks)
    {
        foreach (var mention in (mentions.IsDefault ? [] : mentions).OrderByDescending(one => one.Name.Length))
            Wrap(root, text => Occurrences(text, mention));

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
            from bill in BillSpelling.In(text)
            where bill.Measure is not ("SR" or "HR")
            let named = YearAfter.Match(text, bill.Start + bill.Length).Groups["year"]
            let address = BillNumberLinks.AddressOf(bill, named.Success ? $"of={named.Value}" : $"by={Year}")
            select (bill.Start, bill.Length, Link(root, address, ("target", "_top"), ("data-bill", ""))));
        Wrap(root, text => PostNumbers(root, text));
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
    private static void Wrap(IElement root, Func<string, IEnumerable<(int Start, int Length, IElement Into)>> find)
    {
        foreach (var text in root.Descendants<IText>().Where(one => one.ParentElement?.Closest("a, code, pre, b") is null).ToArray())
        {
            var (words, done) = (text.Data, 0);
            foreach (var (start, length, element) in find(words))
            {
                element.TextContent = words.Substring(start, length);
                text.Before(root.Owner!.CreateTextNode(words[done..start]), element);
                done = start + length;
            }

            text.Data = words[done..];
        }
    }
}
