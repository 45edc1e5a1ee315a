using System.Text;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Copies the fonts, pictures and colors that pages refer to, each once. Actions and embedded files are left behind.</summary>
internal sealed class PdfObjectCopier(PdfSource source, PdfOutput output)
{
    private static readonly string[] TypesLeftBehind = ["Action", "Annot", "Catalog", "EmbeddedFile", "Filespec", "Page", "Pages"];

    /// <summary>What a stream can carry beside its picture: other files, its author's notes, and its place in the old document.</summary>
    private static readonly string[] StreamEntriesLeftBehind =
        ["AA", "AF", "F", "FDecodeParms", "FFilter", "Length", "Metadata", "OPI", "PieceInfo", "Ref", "StructParent", "StructParents"];

    private readonly Dictionary<IndirectReference, int> numbers = [];
    private readonly Queue<IndirectReferenceToken> waiting = new();

    /// <summary>A value as the new file has it. What it refers to is written by <see cref="WriteWaiting"/>.</summary>
    public string Copy(IToken? token) => token switch
    {
        IndirectReferenceToken reference => PdfOutput.Reference(NumberOf(reference)),
        DictionaryToken dictionary when !IsLeftBehind(dictionary) => $"<<{Entries(dictionary.Data)}>>",
        ArrayToken array => $"[{string.Join(' ', array.Data.Where(one => one is not CommentToken).Select(Copy))}]",
        NameToken name => Name(name.Data),
        NumericToken number => PdfOutput.Numbers(number.Double),
        BooleanToken truth => truth.Data ? "true" : "false",
        StringToken text => PdfOutput.Bytes(text.GetBytes()),
        HexToken hex => PdfOutput.Bytes(hex.Bytes),
        _ => "null",
    };

    public string Entry(KeyValuePair<string, IToken> entry) => $"{Name(entry.Key)} {Copy(entry.Value)}";

    public void WriteWaiting()
    {
        while (waiting.TryDequeue(out var reference))
        {
            var found = source.Resolve(reference);
            if (found is StreamToken stream && !IsLeftBehind(stream.StreamDictionary))
                output.WriteStream(EntriesOfStream(stream.StreamDictionary), stream.Data.Span, numbers[reference.Data]);
            else
                output.Write(Copy(found), numbers[reference.Data]);
        }
    }

    private static string Name(string name) => "/" + string.Concat(Encoding.UTF8.GetBytes(name).Select(one =>
        char.IsAsciiLetterOrDigit((char)one) || "+-._,"u8.Contains(one) ? $"{(char)one}" : $"#{Convert.ToHexString([one])}"));

    private int NumberOf(IndirectReferenceToken reference)
    {
        if (numbers.TryGetValue(reference.Data, out var known))
            return known;
        waiting.Enqueue(reference);
        return numbers[reference.Data] = output.Reserve();
    }

    /// <summary>The picture of a form's field often doesn't say that it is a form object, which a page needs to draw it.</summary>
    private string EntriesOfStream(DictionaryToken dictionary)
    {
        var data = dictionary.Data;
        var isUnnamedForm = data.ContainsKey("BBox") && !data.ContainsKey("Subtype") && !data.ContainsKey("PatternType")
            && !data.ContainsKey("ShadingType");
        return Entries(data.Where(entry => !StreamEntriesLeftBehind.Contains(entry.Key, StringComparer.Ordinal)))
            + (isUnnamedForm ? " /Subtype /Form" : "");
    }

    private string Entries(IEnumerable<KeyValuePair<string, IToken>> entries) => string.Join(' ', entries.Select(Entry));

    /// <summary>Told by values and not by keys alone, since a font or a letter may be called "JS" or "EF".</summary>
    private bool IsLeftBehind(DictionaryToken dictionary) =>
        TypesLeftBehind.Contains(source.Get<NameToken>(dictionary, "Type")?.Data, StringComparer.Ordinal)
        || source.Get<NameToken>(dictionary, "S")?.Data is "JavaScript" or "Launch"
        || source.Get<NameToken>(dictionary, "Subtype")?.Data is "PS"
        || source.Get<StreamToken>(source.Get<DictionaryToken>(dictionary, "EF"), "F") is not null;
}
