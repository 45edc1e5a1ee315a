using System.IO.Compression;
using System.Text;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Spreadsheets;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace CalCities.Collab.Legislators.Importing;

internal sealed record OpenStatesPerson(string Id, string Name, string Surname, District District, Contact Contact);

internal sealed record OpenStatesCommittee(Chamber Chamber, string Name, ImmutableArray<(string Id, string Name, string Role)> Members);

/// <summary>Open States' people and committees: their CSV of people, one of their YAML files, or a zip of such files.</summary>
internal sealed class OpenStatesFile
{
    /// <summary>Their zip holds every state.</summary>
    public static readonly FileKind Kind = FileKind.ForPreview("open-states", 64 * 1024 * 1024);

    /// <summary>One person or committee is a few kilobytes, and the CSV some eighty.</summary>
    private const int MaxEntryBytes = 1024 * 1024;

    private const int MaxDepth = 10;

    /// <summary>One for all the files of a zip.</summary>
    private readonly SheetBudget budget;

    private OpenStatesFile(SheetBudget budget) => this.budget = budget;

    public List<OpenStatesPerson> People { get; } = [];

    public List<OpenStatesCommittee> Committees { get; } = [];

    /// <summary>What was left out, each as a sentence.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>It is their whole repository, so a committee that it lacks is gone.</summary>
    public bool HasAllCommittees { get; private set; }

    public static OpenStatesFile Read(byte[] content, SheetBudget? budget = null)
    {
        var file = new OpenStatesFile(budget ?? new(CancellationToken.None));
        try
        {
            if (content is not [(byte)'P', (byte)'K', ..] || !file.ReadZip(content))
                file.ReadOne("The file", content);
        }
        catch (InvalidDataException)
        {
            file.Notes.Add(file.budget.Refusal?.Sentence ?? "The zip is damaged or cut off. Download it again.");
            file.HasAllCommittees = false;
        }

        return file;
    }

    /// <summary>False for a workbook, which is a zip too.</summary>
    private bool ReadZip(byte[] content)
    {
        using var zip = new ZipArchive(new MemoryStream(content));
        if (zip.GetEntry("[Content_Types].xml") is not null)
            return false;
        var all = zip.Entries.Where(entry => Path.GetExtension(entry.Name) is ".yml" or ".yaml" or ".csv" && entry.Name[0] != '.').ToList();
        var ofCalifornia = all.FindAll(entry => IsIn(entry, "/ca/legislature/") || IsIn(entry, "/ca/committees/"));
        var wanted = ofCalifornia.Count > 0 ? ofCalifornia : all;
        if (wanted.Count > LegislatureDecider.MaxRows)
        {
            Notes.Add($"The zip has more than {LegislatureDecider.MaxRows} files. Zip only the folder data/ca.");
            return true;
        }

        if (wanted.Count == 0)
            Notes.Add("The zip holds no YAML or CSV file. Use the zip of Open States’ repository of people.");
        HasAllCommittees = ofCalifornia.Exists(entry => IsIn(entry, "/ca/committees/"));
        foreach (var entry in wanted)
        {
            using var stream = entry.Open();
            var bytes = new byte[Math.Min(entry.Length, MaxEntryBytes + 1)];
            ReadOne(entry.Name, bytes[..stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)]);
        }

        return true;

        static bool IsIn(ZipArchiveEntry entry, string folder) => $"/{entry.FullName}".Contains(folder, StringComparison.Ordinal);
    }

    private void ReadOne(string name, byte[] bytes)
    {
        if (bytes.Length > MaxEntryBytes)
        {
            budget.SpendBytes(bytes.Length);
            Skip($"{name} is larger than any of Open States’ files.");
            return;
        }

        var sheets = Sheets.Of(bytes, budget);
        if (budget.Refusal is { } refusal)
            throw new InvalidDataException(refusal.Sentence);
        if (!sheets.Any(ReadTable) && !ReadYaml(Encoding.UTF8.GetString(bytes)))
            Skip($"{name} is neither Open States’ ca.csv nor one of their YAML files of a person or committee.");
    }

    /// <summary>What can't be read may have been a committee, which then isn't gone.</summary>
    private void Skip(string why)
    {
        Notes.Add(why);
        HasAllCommittees = false;
    }

    private bool ReadTable(SheetContent sheet)
    {
        var rows = sheet.Rows.SkipWhile(row => !row.Cells.Any(cell => Heading(cell) == "current district")).ToList();
        if (rows.Count == 0)
            return false;
        if (sheet.OpenQuoteLine is { } line)
            Skip($"Line {line} has a quote that is not closed, so it and the lines after it are not read.");
        var columns = Array.ConvertAll(rows[0].Cells, Heading);
        foreach (var row in rows.Skip(1))
        {
            var contact = new Contact(
                Cell("capitol voice"), Cell("capitol address"), Cell("district voice"), Cell("district address"), Cell("email"), "");
            AddPerson(Cell("id"), Cell("name"), Cell("family name"), Cell("current chamber"), Cell("current district"), contact);

            string Cell(string column) => row.Cells.ElementAtOrDefault(Array.IndexOf(columns, column)) ?? "";
        }

        return true;

        static string Heading(string cell) => SearchText.Of(cell).Trim();
    }

    private bool ReadYaml(string text)
    {
        if (Parse(text.TrimStart('\uFEFF')) is not { } root)
            return false;
        if (Text(root, "id").StartsWith("ocd-organization/", StringComparison.Ordinal))
            AddCommittee(root);
        else if (!Text(root, "id").StartsWith("ocd-person/", StringComparison.Ordinal))
            return false;
        else
            AddPerson(root);
        return true;
    }

    /// <summary>By their role that has no end, or else the one that ends last.</summary>
    private void AddPerson(YamlMappingNode root)
    {
        var role = Items(root, "roles").Where(IsCalifornian)
            .MaxBy(one => Text(one, "end_date") is [_, ..] day ? day : "9999", StringComparer.Ordinal);
        AddPerson(
            Text(root, "id"), Text(root, "name"), Text(root, "family_name"), Text(role, "type"), Text(role, "district"), Offices(root));
    }

    private void AddPerson(string id, string name, string surname, string chamber, string district, Contact contact)
    {
        if (ChamberOf(chamber) is { } house && int.TryParse(district, null, out var number)
            && new District(house, number) is { Exists: true } seat)
            People.Add(new(id, name, surname.Length > 0 ? surname : name, seat, contact));
        else
            Notes.Add($"{name} has no district of California’s Assembly or Senate.");
    }

    private void AddCommittee(YamlMappingNode root)
    {
        if (ChamberOf(Text(root, "chamber")) is { } chamber && IsCalifornian(root) && Text(root, "classification") != "subcommittee")
        {
            var members = Items(root, "members").Select(one => (Text(one, "person_id"), Text(one, "name"), Text(one, "role")));
            Committees.Add(new(chamber, Text(root, "name"), [.. members]));
        }
        else
        {
            Notes.Add($"“{Text(root, "name")}” is a joint committee, a subcommittee or another state’s. The hub has no count for it.");
        }
    }

    private static Contact Offices(YamlMappingNode person)
    {
        var offices = Items(person, "offices").ToList();
        var capitol = offices.Find(office => Text(office, "classification") == "capitol");
        var others = offices.FindAll(office => !ReferenceEquals(office, capitol));
        var district = others.FirstOrDefault();
        var more = others.Skip(1).Select(office => $"{LegislatorWords.Phone(Text(office, "voice"))} {Text(office, "address")}".Trim());
        return new(Text(capitol, "voice"), Text(capitol, "address"), Text(district, "voice"), Text(district, "address"),
            Text(person, "email"), string.Join('\n', more));
    }

    /// <summary>Null for what isn't YAML, or is nested or cross-referenced as Open States' files never are.</summary>
    private static YamlMappingNode? Parse(string text)
    {
        try
        {
            var (parser, depth) = (new Parser(new StringReader(text)), 0);
            while (parser.MoveNext())
            {
                if (parser.Current is AnchorAlias || (depth += parser.Current!.NestingIncrease) > MaxDepth)
                    return null;
            }

            var yaml = new YamlStream();
            yaml.Load(new StringReader(text));
            return yaml.Documents.FirstOrDefault()?.RootNode as YamlMappingNode;
        }
        catch (Exception mistake) when (mistake is YamlException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }

    private static bool IsCalifornian(YamlMappingNode node) =>
        Text(node, "jurisdiction") is var place && (place == "" || place.Contains("/state:ca/government", StringComparison.Ordinal));

    private static Chamber? ChamberOf(string word) => word.ToLowerInvariant() switch
    {
        "lower" or "assembly" => Chamber.Assembly,
        "upper" or "senate" => Chamber.Senate,
        _ => null,
    };

    private static string Text(YamlMappingNode? node, string key) =>
        node is not null && node.Children.TryGetValue(key, out var value) ? PlainText.Line((value as YamlScalarNode)?.Value) : "";

    private static IEnumerable<YamlMappingNode> Items(YamlMappingNode node, string key) =>
        node.Children.TryGetValue(key, out var value) && value is YamlSequenceNode list ? list.OfType<YamlMappingNode>() : [];
}
