using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers;

/// <summary>A part of a document as a screen reader hears it. Role is a standard type such as "H2", "LI" or "TH".</summary>
public sealed class PdfTag(string role, PdfTag? parent = null)
{
    public string Role => role;

    /// <summary>Null for a part of the document itself.</summary>
    public PdfTag? Parent => parent;

    /// <summary>Read in place of a picture.</summary>
    public string? Alt { get; init; }

    /// <summary>Read in place of struck or added words.</summary>
    public string? ActualText { get; init; }
}

/// <summary>A PDF's tags (ISO 32000-1, 14.7 and 14.8). They are read in the order in which their contents are added.</summary>
internal sealed class PdfStructure(PdfOutput output)
{
    private const int MaxHeading = 6;

    /// <summary>A copied file's headings come below a packet's title and its item.</summary>
    private const int LevelsAboveCopy = 2;

    private readonly PdfTag document = new("Document");
    private readonly Dictionary<PdfTag, Element> elements = [];

    /// <summary>The way back from content to its tag: an array for each page, and one tag for each link.</summary>
    private readonly List<string> parents = [];

    private readonly List<string> onThisPage = [];
    private readonly Dictionary<(PdfTag Tag, PdfTag Part), PdfTag> copies = [];

    /// <summary>The levels that were asked for by the last heading and those above it.</summary>
    private readonly Stack<char> headings = new();

    /// <summary>A copied file's tag within this part. A file that is bound in twice has two sets of tags.</summary>
    public PdfTag Within(PdfTag part, PdfTag? tag)
    {
        if (tag is null)
            return part;
        if (copies.TryGetValue((tag, part), out var known))
            return known;
        var role = tag.Role is ['H', var level] ? $"H{Numbers(Math.Min(level - '0' + LevelsAboveCopy, MaxHeading))}" : tag.Role;
        return copies[(tag, part)] = new(role, Within(part, tag.Parent)) { Alt = tag.Alt, ActualText = tag.ActualText };
    }

    /// <summary>The operator that begins this tag's content on the page that is being written. "EMC" ends it.</summary>
    public string Begin(PdfTag? tag, int page)
    {
        if (tag is null)
            return "/Artifact BMC\n";
        var (element, id) = (ElementOf(tag, page), Numbers(onThisPage.Count));
        element.Kids.Add(element.Page == page ? id : $"<</Type /MCR /Pg {Reference(page)} /MCID {id}>>");
        onThisPage.Add(Reference(element.Number));
        return $"/{element.Role} <</MCID {id}>> BDC\n";
    }

    /// <summary>Returns the entry by which the link's annotation names its tag.</summary>
    public string AddLink(PdfTag tag, int annotation, int page)
    {
        var element = ElementOf(tag, page);
        element.Kids.Add($"<</Type /OBJR /Pg {Reference(page)} /Obj {Reference(annotation)}>>");
        parents.Add(Reference(element.Number));
        return $"/StructParent {Numbers(parents.Count - 1)}";
    }

    /// <summary>Returns the entries by which the page names its tags.</summary>
    public string EndPage()
    {
        parents.Add($"[{string.Join(' ', onThisPage)}]");
        onThisPage.Clear();
        return $"/StructParents {Numbers(parents.Count - 1)} /Tabs /S";
    }

    /// <summary>Writes the tags, and returns the catalog's entries for them.</summary>
    public string Finish(int firstPage)
    {
        var (root, top) = (output.Reserve(), ElementOf(document, firstPage));
        foreach (var (tag, element) in elements)
        {
            var parent = tag == document ? root : elements[tag.Parent ?? document].Number;
            var more = (tag.Alt is null ? "" : $" /Alt {Text(tag.Alt)}") + (tag.Role == "TH" ? " /A <</O /Table /Scope /Column>>" : "")
                + (tag.ActualText is null ? "" : $" /ActualText {Text(tag.ActualText)}");
            output.Write(
                $"<</Type /StructElem /S /{element.Role} /P {Reference(parent)} /Pg {Reference(element.Page)}{more} "
                + $"/K [{string.Join(' ', element.Kids)}]>>",
                element.Number);
        }

        var numbered = string.Join(' ', parents.Select((parent, key) => $"{Numbers(key)} {parent}"));
        output.Write(
            $"<</Type /StructTreeRoot /K {Reference(top.Number)} /ParentTree {Reference(output.Write($"<</Nums [{numbered}]>>"))} "
            + $"/ParentTreeNextKey {Numbers(parents.Count)}>>",
            root);
        return $"/StructTreeRoot {Reference(root)} /MarkInfo <</Marked true>>";
    }

    private Element ElementOf(PdfTag tag, int page)
    {
        if (elements.TryGetValue(tag, out var known))
            return known;
        var element = elements[tag] = new(output.Reserve(), RoleOf(tag), page, []);
        if (tag != document)
            ElementOf(tag.Parent ?? document, page).Kids.Add(Reference(element.Number));
        return element;
    }

    /// <summary>Headings begin at H1 and skip no level, whichever levels a writer chose (ISO 14289-1, 7.4.2).</summary>
    private string RoleOf(PdfTag tag)
    {
        if (tag.Role is not ['H', var level])
            return tag.Role;
        while (headings.TryPeek(out var above) && above >= level)
            headings.Pop();
        headings.Push(level);
        return $"H{Numbers(Math.Min(headings.Count, MaxHeading))}";
    }

    /// <summary>Page: the object of the page that it begins on.</summary>
    private sealed record Element(int Number, string Role, int Page, List<string> Kids);
}
