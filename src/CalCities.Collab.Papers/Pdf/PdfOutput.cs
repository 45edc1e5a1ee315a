using System.Globalization;
using System.IO.Compression;
using System.IO.Hashing;
using System.Text;

namespace CalCities.Collab.Papers;

/// <summary>Writes a PDF's numbered objects in any order, and at the end the table that finds them (ISO 32000-1, 7.5).</summary>
public sealed class PdfOutput
{
    /// <summary>From a file's checksum to its end. An edit that is appended to the file pushes the checksum further back.</summary>
    private const int MaxTail = 110;

    private readonly Stream target;
    private readonly XxHash128 checksum = new();

    /// <summary>By object number; 0 for one that was never written.</summary>
    private readonly List<long> offsets = [0];

    public PdfOutput(Stream target)
    {
        this.target = target;
        Put("%PDF-1.7\n%\u00E2\u00E3\u00CF\u00D3\n");
    }

    public long Length { get; private set; }

    /// <summary>A number as a PDF has it: with a point, and without an exponent.</summary>
    public static string Numbers(double number) => double.IsInteger(number)
        ? ((long)number).ToString(CultureInfo.InvariantCulture)
        : number.ToString("0.#########", CultureInfo.InvariantCulture);

    public static string Numbers(params double[] numbers) => string.Join(' ', Array.ConvertAll(numbers, Numbers));

    public static string Reference(int number) => $"{Numbers(number)} 0 R";

    public static string Bytes(ReadOnlySpan<byte> bytes) => $"<{Convert.ToHexString(bytes)}>";

    /// <summary>A title or a bookmark, in any script.</summary>
    public static string Text(string text) => Bytes(Encoding.BigEndianUnicode.GetBytes($"\uFEFF{text}"));

    /// <summary>True if the file ends with the checksum that <see cref="Finish"/> gave it. It shows edits, and is no signature.</summary>
    public static bool HasChecksum(ReadOnlySpan<byte> file)
    {
        var at = file.LastIndexOf("/ID ["u8);
        return at >= 0 && file.Length - at <= MaxTail && file[at..].StartsWith(Encoding.ASCII.GetBytes(IdOf(XxHash128.Hash(file[..at]))));
    }

    /// <summary>The number of an object that others refer to before it is written.</summary>
    public int Reserve()
    {
        offsets.Add(0);
        return offsets.Count - 1;
    }

    public int Write(string body, int? reserved = null)
    {
        var number = Begin(reserved);
        Put($"{body}\nendobj\n");
        return number;
    }

    /// <param name="entries">Those of its dictionary, without the length.</param>
    public int WriteStream(string entries, ReadOnlySpan<byte> data, int? reserved = null)
    {
        var number = Begin(reserved);
        Put($"<<{entries} /Length {Numbers(data.Length)}>>\nstream\n");
        Put(data);
        Put("\nendstream\nendobj\n");
        return number;
    }

    /// <inheritdoc cref="WriteStream" />
    public int WritePacked(string entries, ReadOnlySpan<byte> data)
    {
        using var packed = new MemoryStream();
        using (var packer = new ZLibStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            packer.Write(data);
            packer.Write(data.IsEmpty ? "\n"u8 : []);
        }

        return WriteStream($"{entries} /Filter /FlateDecode", packed.ToArray());
    }

    public void Finish(int catalog, int information, bool withChecksum = false)
    {
        var start = Length;
        Put($"xref\n0 {Numbers(offsets.Count)}\n");
        foreach (var offset in offsets)
            Put(offset == 0 ? "0000000000 65535 f \n" : FormattableString.Invariant($"{offset:D10} 00000 n \n"));
        Put($"trailer\n<</Size {Numbers(offsets.Count)} /Root {Reference(catalog)} /Info {Reference(information)} ");
        Put(withChecksum ? IdOf(checksum.GetCurrentHash()) : "");
        Put($">>\nstartxref\n{Numbers(start)}\n%%EOF\n");
    }

    private static string IdOf(byte[] hash) => $"/ID [{Bytes(hash)} {Bytes(hash)}]";

    private int Begin(int? reserved)
    {
        var number = reserved ?? Reserve();
        offsets[number] = Length;
        Put($"{Numbers(number)} 0 obj\n");
        return number;
    }

    private void Put(string text) => Put(Encoding.Latin1.GetBytes(text));

    private void Put(ReadOnlySpan<byte> bytes)
    {
        target.Write(bytes);
        checksum.Append(bytes);
        Length += bytes.Length;
    }
}
