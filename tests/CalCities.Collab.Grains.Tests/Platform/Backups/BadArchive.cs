using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace CalCities.Collab.Backups;

/// <summary>A copy of an archive that something has happened to.</summary>
internal sealed class BadArchive : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-bad-");

    public BadArchive(string good, string how)
    {
        System.IO.File.Copy(good, File);
        switch (how)
        {
            case "cut off":
                Bytes(bytes => bytes[..^200]);
                break;
            case "a byte changed":
                Bytes(bytes =>
                {
                    bytes[bytes.Length / 3] ^= 1;
                    return bytes;
                });
                break;
            case "no zip":
                Bytes(_ => "SQLite format 3\0"u8.ToArray());
                break;
            case "not there":
                System.IO.File.Delete(File);
                break;
            case "another zip":
                System.IO.File.Delete(File);
                using (var zip = ZipFile.Open(File, ZipArchiveMode.Create))
                    zip.CreateEntry("BILL_TBL.dat");
                break;
            case "a part missing":
                Zip(zip => zip.GetEntry("texts.tsv")!.Delete());
                break;
            case "a part missing, well told":
                Zip(zip =>
                {
                    zip.GetEntry("texts.tsv")!.Delete();
                    Manifest(zip, manifest => manifest["parts"]!.AsArray().Remove(PartOf(manifest, "texts.tsv")));
                });
                break;
            case "a table of a later version":
                Zip(zip =>
                {
                    zip.CreateEntry("later.tsv");
                    Manifest(zip, manifest => manifest["parts"]!.AsArray().Add(JsonNode.Parse(
                        """{"name":"later.tsv","rows":0,"bytes":0,"sha256":"","columns":"id"}""")));
                });
                break;
            case "a column of a later version":
                Zip(zip => Manifest(zip, manifest => PartOf(manifest, "texts.tsv")["columns"] = "hash, later"));
                break;
            case "a file more":
                Zip(zip => zip.CreateEntry("../events.tsv"));
                break;
            case "of a later format":
                Zip(zip => Manifest(zip, manifest => manifest["format"] = Backups.Manifest.CurrentFormat + 1));
                break;
            case "without a format":
                Zip(zip => Manifest(zip, manifest => manifest.Remove("format")));
                break;
            case "a part changed":
                Zip(zip => Part(zip, "events.tsv", text => text.Replace("Noted", "Never", StringComparison.Ordinal), told: false));
                break;
            case "a row more than told":
                Zip(zip => Part(zip, "events.tsv", text => text + text[..(text.IndexOf('\n', StringComparison.Ordinal) + 1)], told: false));
                break;
            case "a gap, well told":
                Zip(zip => Part(zip, "events.tsv", text => text[(text.IndexOf('\n', StringComparison.Ordinal) + 1)..], told: true));
                break;
            case "a row with a field more, well told":
                Zip(zip => Part(
                    zip, "data_protection_keys.tsv", text => text.Replace("\n", "\tmore\n", StringComparison.Ordinal), told: true));
                break;
            case "a row with a field less, well told":
                Zip(zip => Part(zip, "data_protection_keys.tsv", text => text + "key-2\n", told: true));
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(how), how, null);
        }
    }

    public string File => Path.Combine(folder.FullName, "hub.zip");

    public void Dispose() => folder.Delete(recursive: true);

    private void Bytes(Func<byte[], byte[]> change) => System.IO.File.WriteAllBytes(File, change(System.IO.File.ReadAllBytes(File)));

    private void Zip(Action<ZipArchive> change)
    {
        using var zip = ZipFile.Open(File, ZipArchiveMode.Update);
        change(zip);
    }

    private static void Part(ZipArchive zip, string name, Func<string, string> change, bool told)
    {
        var changed = Encoding.UTF8.GetBytes(change(Text(zip, name)));
        Replace(zip, name, changed);
        if (told)
            Manifest(zip, manifest =>
            {
                var part = PartOf(manifest, name);
                (part["rows"], part["bytes"]) = (changed.Count(b => b == '\n'), changed.Length);
                part["sha256"] = Convert.ToHexStringLower(SHA256.HashData(changed));
            });
    }

    private static JsonNode PartOf(JsonObject manifest, string name) =>
        manifest["parts"]!.AsArray().Single(part => (string)part!["name"]! == name)!;

    private static void Manifest(ZipArchive zip, Action<JsonObject> change)
    {
        var manifest = JsonNode.Parse(Text(zip, "manifest.json"))!.AsObject();
        change(manifest);
        Replace(zip, "manifest.json", Encoding.UTF8.GetBytes(manifest.ToJsonString()));
    }

    private static string Text(ZipArchive zip, string name)
    {
        using var content = new StreamReader(zip.GetEntry(name)!.Open(), Encoding.UTF8);
        return content.ReadToEnd();
    }

    private static void Replace(ZipArchive zip, string name, byte[] bytes)
    {
        zip.GetEntry(name)!.Delete();
        using var content = zip.CreateEntry(name).Open();
        content.Write(bytes);
    }
}
