using System.Buffers;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace CalCities.Collab.Elections;

/// <summary>
/// Writes an election's public data: a chain of events and their payloads in an old-style tar file (section 4.4).
/// The verifier rebuilds the file and compares bytes, so the headers have no magic and the file has no end blocks, unlike TarWriter's.
/// </summary>
internal sealed class BeleniosLog
{
    private const int BlockSize = 512;
    private const int ChecksumOffset = 148;

    private readonly ArrayBufferWriter<byte> file = new();
    private readonly long timestamp;
    private string? lastEvent;
    private int height;

    public BeleniosLog(DateTimeOffset time)
    {
        timestamp = time.ToUnixTimeSeconds();
        AddEntry("BELENIOS", string.Create(CultureInfo.InvariantCulture, $$"""{"version":1,"timestamp":"{{timestamp}}"}"""));
    }

    /// <summary>Adds a payload and returns the hash by which others refer to it.</summary>
    public string AddData(string json) => AddHashed("data", json);

    public void AddEvent(string type, string? payloadJson = null)
    {
        var parent = lastEvent is null ? "" : $"\"parent\":\"{lastEvent}\",";
        var payload = payloadJson is null ? "" : $",\"payload\":\"{AddData(payloadJson)}\"";
        var json = string.Create(CultureInfo.InvariantCulture, $"{{{parent}\"height\":{height++},\"type\":\"{type}\"{payload}}}");
        lastEvent = AddHashed("event", json);
    }

    public byte[] ToArray() => file.WrittenSpan.ToArray();

    private string AddHashed(string kind, string json)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(json)));
        AddEntry($"{hash}.{kind}.json", json);
        return hash;
    }

    private void AddEntry(string name, string json)
    {
        var content = Encoding.UTF8.GetBytes(json);

        // Name, mode, owner, group, size, time, the checksum as spaces, and the type of an ordinary file.
        var fields = $"{name.PadRight(100, '\0')}0000644\00000000\00000000\0{Octal(content.Length, 11)}{Octal(timestamp, 11)}        0";
        var header = Encoding.ASCII.GetBytes(fields.PadRight(BlockSize, '\0'));
        Encoding.ASCII.GetBytes(Octal(header.Sum(value => value), 6), header.AsSpan(ChecksumOffset));

        file.Write(header);
        file.Write(content);
        file.Write(new byte[(BlockSize - (content.Length % BlockSize)) % BlockSize]);
    }

    private static string Octal(long number, int digits) => Convert.ToString(number, 8).PadLeft(digits, '0') + '\0';
}
