using System.Text;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokenization.Scanner;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>
/// Markup and form fields lie on top of a page (ISO 32000-1, 12.5). Most bring their own picture, which can be copied. The others are
/// drawn by each reader in its own way, and a copy would lose them.
/// </summary>
internal sealed class PdfAnnotations(PdfSource source)
{
    /// <summary>The flags Hidden and NoView (ISO 32000-1, 12.5.3).</summary>
    private const int Unseen = 2 | 32;

    /// <summary>Far deeper than any form nests its fields. It ends a circle.</summary>
    private const int MaxDepth = 32;

    /// <summary>They hold something that opens beside the page.</summary>
    private static readonly string[] Enclosures = ["Text", "FileAttachment", "Sound", "Movie", "Screen", "RichMedia", "3D"];

    /// <summary>Why a copy of these pages would not look like them; null if it would.</summary>
    public Refusal? Validate(IEnumerable<DictionaryToken> pages)
    {
        if (source.Get<DictionaryToken>(source.Catalog, "Collection") is not null)
            return PdfRefusals.Portfolio;
        if (source.Get<BooleanToken>(source.Catalog, "NeedsRendering") is { Data: true })
            return PdfRefusals.Form;
        return pages.SelectMany((page, index) => Visible(page).Select(annotation => Validate(annotation, index + 1)))
            .FirstOrDefault(refusal => refusal is not null);
    }

    /// <summary>Names the first page with text that is marked for redaction, and still there.</summary>
    public Refusal? UnappliedRedaction(DictionaryToken[] pages)
    {
        var index = Array.FindIndex(pages, page => Visible(page).Any(annotation => source.Name(annotation, "Subtype") is "Redact"));
        return index < 0 ? null : PdfRefusals.Covered(index + 1);
    }

    /// <summary>True if the file has comments or other files, which are not on its pages.</summary>
    public bool HasEnclosures(IEnumerable<DictionaryToken> pages)
    {
        var files = source.Get<DictionaryToken>(source.Get<DictionaryToken>(source.Catalog, "Names"), "EmbeddedFiles");
        return (source.Get<ArrayToken>(files, "Names") ?? source.Get<ArrayToken>(files, "Kids")) is { Length: > 0 }
            || pages.SelectMany(Visible).Any(annotation => IsEnclosure(annotation) || HasComment(annotation));
    }

    public IEnumerable<DictionaryToken> Visible(DictionaryToken page) => source.AnnotationsOf(page).Where(annotation =>
        (FlagsOf(annotation) & Unseen) == 0 && source.Box(annotation, "Rect") is not null);

    public int FlagsOf(DictionaryToken annotation) => source.Get<NumericToken>(annotation, "F")?.Int ?? 0;

    /// <summary>The reference to the picture that it brings; null if it has none.</summary>
    public IToken? PictureOf(DictionaryToken annotation)
    {
        var picture = PdfSource.Raw(source.Get<DictionaryToken>(annotation, "AP"), "N");
        if (source.Resolve(picture) is DictionaryToken states)
            picture = PdfSource.Raw(states, StateOf(annotation));
        return source.Resolve(picture) is StreamToken stream && source.Box(stream.StreamDictionary, "BBox") is not null ? picture : null;
    }

    public double BorderWidthOf(DictionaryToken annotation) =>
        source.Get<NumericToken>(source.Get<DictionaryToken>(annotation, "BS"), "W")?.Double
        ?? (source.Numbers(annotation, "Border") is [_, _, var width, ..] ? width : 1);

    private static string WithoutSpaces(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));

    private Refusal? Validate(DictionaryToken annotation, int page) => source.Name(annotation, "Subtype") switch
    {
        "Redact" => PdfRefusals.Covered(page),   // Marked for redaction, which was never applied.
        "Widget" => ShowsItsValue(annotation) ? null : PdfRefusals.Form,
        "Link" or "Popup" => null,
        "Square" when IsPlainBox(annotation) => null,
        _ => IsEnclosure(annotation) || PictureOf(annotation) is not null ? null : PdfRefusals.Markup(page),
    };

    private bool IsEnclosure(DictionaryToken annotation) => Enclosures.Contains(source.Name(annotation, "Subtype"), StringComparer.Ordinal);

    /// <summary>The words of a text box are on the page. Those of other markup open in a window.</summary>
    private bool HasComment(DictionaryToken annotation) =>
        source.Name(annotation, "Subtype") is not ("FreeText" or "Link" or "Widget") && PictureOf(annotation) is not null
        && !string.IsNullOrWhiteSpace(source.TextOf(PdfSource.Raw(annotation, "Contents")));

    /// <summary>A rectangle with a solid border or none, which <see cref="PdfPageCopier"/> can draw itself.</summary>
    private bool IsPlainBox(DictionaryToken annotation) =>
        source.Name(source.Get<DictionaryToken>(annotation, "BE"), "S") is not "C"
        && source.Name(source.Get<DictionaryToken>(annotation, "BS"), "S") is null or "S";

    private bool ShowsItsValue(DictionaryToken field)
    {
        var picture = source.Resolve(PictureOf(field)) as StreamToken;
        if (picture is null && HasDarkBackground(field))
            return false;
        var type = source.TextOf(Inherited(field, "FT"));
        if (type is "Btn")
            return picture is not null || StateOf(field) is "Off" || IsAnotherButtonsState(field);
        if (type is "Sig")
            return true;
        if (picture is null)
            return ValueOf(field).Length == 0;
        var isOutdated = source.Get<BooleanToken>(source.Get<DictionaryToken>(source.Catalog, "AcroForm"), "NeedAppearances");
        return isOutdated is not { Data: true } || ValueOf(field) == TextIn(picture);
    }

    private bool HasDarkBackground(DictionaryToken field) => source.Numbers(source.Get<DictionaryToken>(field, "MK"), "BG") switch
    {
        [] => false,
        [_, _, _, var black] => black > 0.5,
        var light => light.Max() < 0.5,
    };

    private string StateOf(DictionaryToken annotation) =>
        source.Name(annotation, "AS") ?? source.TextOf(Inherited(annotation, "V")) ?? "Off";

    /// <summary>Radio buttons share one value, and each has a picture only for its own.</summary>
    private bool IsAnotherButtonsState(DictionaryToken field) =>
        PdfSource.Raw(field, "V") is null && source.Get<DictionaryToken>(source.Get<DictionaryToken>(field, "AP"), "N") is not null;

    private IToken? Inherited(DictionaryToken? field, string key)
    {
        for (var depth = 0; field is not null && depth < MaxDepth; depth++)
        {
            if (PdfSource.Raw(field, key) is { } value)
                return source.Resolve(value);
            field = source.Get<DictionaryToken>(field, "Parent");
        }

        return null;
    }

    private string ValueOf(DictionaryToken field) => WithoutSpaces(Inherited(field, "V") switch
    {
        ArrayToken choices => string.Concat(choices.Data.Select(source.TextOf)),
        StreamToken text => Encoding.Latin1.GetString(source.Unpack(text).Span),
        var value => source.TextOf(value) ?? "",
    });

    /// <summary>The strings that a picture draws. In a font with codes of its own they match no value, and the form is refused.</summary>
    private string TextIn(StreamToken picture)
    {
        var scanner = new CoreTokenScanner(new MemoryInputBytes(source.Unpack(picture)), true, new StackDepthGuard(MaxDepth));
        var text = new StringBuilder();
        while (scanner.MoveNext())
        {
            var tokens = scanner.CurrentToken is ArrayToken array ? array.Data : [scanner.CurrentToken];
            text.AppendJoin("", tokens.Where(token => token is StringToken or HexToken).Select(source.TextOf));
        }

        return WithoutSpaces(text.ToString());
    }
}
