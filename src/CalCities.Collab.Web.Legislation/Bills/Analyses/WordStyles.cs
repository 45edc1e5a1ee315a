using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace CalCities.Collab.Bills.Analyses;

/// <summary>What a Word file's paragraphs and runs look like, by their own properties and those of their styles.</summary>
internal sealed class WordStyles(Styles? styles)
{
    /// <summary>Styles may be based on each other in a circle.</summary>
    private const int MaxBases = 10;

    private readonly ILookup<string?, Style> byId =
        (styles?.Elements<Style>() ?? []).ToLookup(style => style.StyleId?.Value, StringComparer.Ordinal);

    /// <summary>A property without a value is on.</summary>
    public static bool IsOn(OnOffType property) => property.Val?.Value ?? true;

    /// <summary>A paragraph's style, then those that it is based on.</summary>
    public IEnumerable<Style> Of(Paragraph paragraph) => Chain(paragraph.ParagraphProperties?.ParagraphStyleId?.Val?.Value);

    /// <summary>From 1; null for a paragraph that is no heading.</summary>
    public int? HeadingLevel(Paragraph paragraph)
    {
        var name = Of(paragraph).FirstOrDefault()?.StyleName?.Val?.Value ?? "";
        if (!name.StartsWith("heading", StringComparison.OrdinalIgnoreCase))
            return null;
        return name[^1] is >= '1' and <= '9' ? name[^1] - '0' : 1;
    }

    public AnalysisLook LookOf(Paragraph paragraph) =>
        Of(paragraph).Reverse().Aggregate(AnalysisLook.None, (look, style) => With(look, style.StyleRunProperties));

    public AnalysisLook LookOf(Run run, AnalysisLook around) => With(
        Chain(run.RunProperties?.RunStyle?.Val?.Value).Reverse().Aggregate(around, (look, style) => With(look, style.StyleRunProperties)),
        run.RunProperties);

    private IEnumerable<Style> Chain(string? id)
    {
        for (var bases = 0; bases < MaxBases && id is not null && byId[id].FirstOrDefault() is { } style; bases++)
        {
            yield return style;
            id = style.BasedOn?.Val?.Value;
        }
    }

    private static AnalysisLook With(AnalysisLook look, OpenXmlElement? properties)
    {
        if (properties is null)
            return look;
        OnOffType[] strikes = [.. properties.Elements<OnOffType>().Where(property => property is Strike or DoubleStrike)];
        Set(AnalysisLook.Struck, strikes.Length == 0 ? null : strikes.Any(IsOn));
        Set(AnalysisLook.Bold, properties.GetFirstChild<Bold>() is { } bold ? IsOn(bold) : null);
        Set(AnalysisLook.Italic, properties.GetFirstChild<Italic>() is { } italic ? IsOn(italic) : null);
        Set(AnalysisLook.Underlined, properties.GetFirstChild<Underline>()?.Val is { } line ? line.InnerText != "none" : null);
        return look;

        void Set(AnalysisLook part, bool? isOn) => look = isOn switch { true => look | part, false => look & ~part, null => look };
    }
}
