using System.IO.Compression;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Exceptions;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>A PDF that is being read, as PdfPig parses it. Any call can throw on a damaged file, with any kind of exception.</summary>
public sealed class PdfSource : IDisposable
{
    /// <summary>What the pages of one file may unpack to: a detailed map has a tenth of it.</summary>
    private const long MaxUnpackedBytes = 128 * 1024 * 1024;

    /// <summary>Some programs pad a file after its last line.</summary>
    private const int MaxPadding = 16 * 1024;

    /// <summary>The permissions to print and to copy (ISO 32000-1, table 22).</summary>
    private const long PrintAndCopy = 4 | 16;

    private static readonly string[] Inherited = ["Resources", "MediaBox", "CropBox", "Rotate"];

    private readonly PdfDocument document;

    private PdfSource(PdfDocument document) => this.document = document;

    public DictionaryToken Catalog => document.Structure.Catalog.CatalogDictionary;

    /// <exception cref="PdfDocumentEncryptedException">It needs a password, or forbids printing or copying.</exception>
    /// <param name="isForSearch">Nothing of it is passed on, so it may forbid copying.</param>
    public static PdfSource Open(byte[] content, bool isForSearch = false)
    {
        // PdfPig would read what there is of a file that was cut off, and the packet would lack pages.
        if (!HasEnd(content))
            throw new InvalidDataException("The PDF has no end.");
        var source = new PdfSource(PdfDocument.Open(content, new ParsingOptions { FilterProvider = new Filters(new()) }));
        if (isForSearch || source.AllowsCopying())
            return source;
        source.Dispose();
        throw new PdfDocumentEncryptedException();
    }

    public static bool HasEnd(byte[] content) => content.AsSpan(Math.Max(0, content.Length - MaxPadding)).IndexOf("%%EOF"u8) >= 0;

    public void Dispose() => document.Dispose();

    /// <summary>Each page's reference and dictionary in reading order, with what it inherits (ISO 32000-1, 7.7.3.4).</summary>
    public IEnumerable<(IndirectReference? Reference, DictionaryToken Page)> Pages()
    {
        var branches = new HashSet<IndirectReference>();
        var waiting = new Stack<(IToken? Node, DictionaryToken Above)>([(Raw(Catalog, "Pages"), DictionaryToken.Empty)]);
        while (waiting.TryPop(out var next))
        {
            var node = Resolve(next.Node) as DictionaryToken ?? throw new InvalidDataException("A page is missing.");
            foreach (var key in Inherited)
            {
                if (Raw(node, key) is null && Raw(next.Above, key) is { } value)
                    node = node.With(key, value);
            }

            if (Get<ArrayToken>(node, "Kids") is not { } kids)
            {
                yield return ((next.Node as IndirectReferenceToken)?.Data, node);
                continue;
            }

            if (next.Node is not IndirectReferenceToken branch || !branches.Add(branch.Data))
                throw new InvalidDataException("The list of pages runs in a circle.");
            foreach (var kid in kids.Data.Reverse())
                waiting.Push((kid, node));
        }
    }

    /// <summary>A page's drawing instructions, unpacked. They can be cut into several streams at any space.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> ContentsOf(DictionaryToken page)
    {
        if (Raw(page, "Contents") is not ({ } contents and not NullToken))
            yield break;
        foreach (var part in Resolve(contents) is ArrayToken parts ? parts.Data : [contents])
        {
            var stream = Resolve(part) as StreamToken ?? throw new InvalidDataException("A page's content is missing.");
            if (!stream.Data.IsEmpty)
                yield return Unpack(stream);
        }
    }

    public ReadOnlyMemory<byte> Unpack(StreamToken stream) =>
        stream.Decode(document.Structure.FilterProvider, document.Structure.TokenScanner);

    public IEnumerable<DictionaryToken> AnnotationsOf(DictionaryToken page) =>
        (Get<ArrayToken>(page, "Annots")?.Data ?? []).Select(Resolve).OfType<DictionaryToken>();

    /// <summary>An entry as it is written, perhaps a reference.</summary>
    public static IToken? Raw(DictionaryToken? dictionary, string key) => dictionary?.Data.GetValueOrDefault(key);

    /// <summary>Null for a reference to nothing.</summary>
    public IToken? Resolve(IToken? token) =>
        token is IndirectReferenceToken reference ? document.Structure.TokenScanner.Get(reference.Data)?.Data : token;

    /// <summary>Null where the entry is missing or of another type.</summary>
    public T? Get<T>(DictionaryToken? dictionary, string key) where T : class, IToken => Resolve(Raw(dictionary, key)) as T;

    public double[] Numbers(DictionaryToken? dictionary, string key) =>
        [.. (Get<ArrayToken>(dictionary, key)?.Data ?? []).Select(Resolve).OfType<NumericToken>().Select(number => number.Double)];

    /// <summary>A string or a name; null for anything else.</summary>
    public string? TextOf(IToken? token) => (Resolve(token) as IDataToken<string>)?.Data;

    public string? Name(DictionaryToken? dictionary, string key) => Get<NameToken>(dictionary, key)?.Data;

    /// <summary>Null where the entry is no rectangle, or has no area.</summary>
    public PdfRectangle? Box(DictionaryToken dictionary, string key) =>
        Numbers(dictionary, key) is [var x1, var y1, var x2, var y2] ? Around(new(x1, y1), new(x2, y2)) : null;

    /// <summary>The upright rectangle around some points; null where it has no area.</summary>
    public static PdfRectangle? Around(params PdfPoint[] points)
    {
        var (left, right) = (points.Min(point => point.X), points.Max(point => point.X));
        var (bottom, top) = (points.Min(point => point.Y), points.Max(point => point.Y));
        return left < right && bottom < top ? new PdfRectangle(left, bottom, right, top) : null;
    }

    private bool AllowsCopying()
    {
        if (!document.IsEncrypted)
            return true;
        var permissions = Get<NumericToken>(Resolve(document.Structure.Trailer.EncryptionToken) as DictionaryToken, "P")?.Long ?? 0;
        return (permissions & PrintAndCopy) == PrintAndCopy;
    }

    /// <summary>The filters that pages and the file's own tables are packed with. Pictures and fonts are copied unopened.</summary>
    private sealed class Filters(Allowance allowance) : BaseFilterProvider(new Dictionary<string, IFilter>(StringComparer.Ordinal)
    {
        ["FlateDecode"] = new CheckedFlate(allowance),
        ["LZWDecode"] = new Counted(new LzwFilter(), allowance),
        ["RunLengthDecode"] = new Counted(new RunLengthFilter(), allowance),
        ["ASCII85Decode"] = new Ascii85Filter(),
        ["ASCIIHexDecode"] = new AsciiHexDecodeFilter(),
    });

    private sealed class Allowance
    {
        private long unpacked;

        public void Spend(int bytes)
        {
            unpacked += bytes;
            if (unpacked > MaxUnpackedBytes)
                throw new InternalBufferOverflowException("The PDF unpacks to too much.");
        }
    }

    /// <summary>It counts after unpacking, so one huge stream is stopped only by the memory limit of <see cref="PdfCheck"/>.</summary>
    private sealed class Counted(IFilter filter, Allowance allowance) : IFilter
    {
        public bool IsSupported => true;

        public Memory<byte> Decode(Memory<byte> input, DictionaryToken streamDictionary, IFilterProvider filterProvider, int filterIndex)
        {
            var unpacked = filter.Decode(input, streamDictionary, filterProvider, filterIndex);
            allowance.Spend(unpacked.Length);
            return unpacked;
        }
    }

    /// <summary>PdfPig's own filter passes over damage, and unpacks without a limit.</summary>
    private sealed class CheckedFlate(Allowance allowance) : IFilter
    {
        private readonly FlateFilter flate = new();
        private readonly byte[] buffer = new byte[64 * 1024];

        public bool IsSupported => true;

        public Memory<byte> Decode(Memory<byte> input, DictionaryToken streamDictionary, IFilterProvider filterProvider, int filterIndex)
        {
            using var reader = new ZLibStream(new MemoryStream(input.ToArray()), CompressionMode.Decompress);
            while (reader.Read(buffer) is > 0 and var read)
                allowance.Spend(read);
            return flate.Decode(input, streamDictionary, filterProvider, filterIndex);
        }
    }
}
