using System.Collections.Concurrent;
using System.Security.Cryptography;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Security;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace CalCities.Collab.Demo;

/// <summary>What one content file holds, or all of them together (docs/develop/demonstration.md).</summary>
internal sealed record DemoContent(
    ImmutableArray<DemoCommittee> Committees, ImmutableArray<DemoBill> Bills, ImmutableArray<DemoScript> Scripts,
    ImmutableArray<DemoThread> Threads, ImmutableArray<DemoMeeting> Meetings, ImmutableArray<DemoLetters> Letters,
    ImmutableArray<DemoHearing> Hearings, ImmutableArray<string> Replies, ImmutableArray<string> Remarks, DemoMeeting? LiveMeeting)
{
    /// <summary>How the command ids of the history begin.</summary>
    public const string Past = "past";

    /// <summary>The day from which its dates count.</summary>
    public DateOnly FirstDay { get; init; }

    public DateOnly Founded => California.Day(new DemoCalendar(FirstDay, Now).Beginning);

    /// <summary>It has no roll calls.</summary>
    public bool IsSmall { get; init; }

    /// <summary>When it was read.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>The bills as they stood when the league was founded.</summary>
    public IEnumerable<DemoBill> FirstBills() =>
        Bills.Select(bill => bill.Before(Founded)).Where(bill => !bill.History.IsEmpty);

    /// <summary>All that happened before the first start, after the bills came in.</summary>
    public IEnumerable<DemoAct> History() => DemoAct.Numbered(
        Past, [.. Scripts, .. Threads, .. Meetings, .. Letters, .. Hearings.Where(one => one.Day < FirstDay), .. Bills], this);

    /// <summary>What comes again when it has passed, in the same order whatever the calendar.</summary>
    public ImmutableArray<IRecurringScene> Recurring() =>
        [.. Meetings.Concat<IRecurringScene>(Scripts).Concat(Hearings).Where(scene => scene.Every > 0)];

    /// <summary>A bill that comes again adds steps and texts. A committee that comes again replaces the first.</summary>
    public DemoContent And(DemoContent more) => new(
        [.. Committees.Where(first => more.Committees.All(again => again.Code != first.Code)), .. more.Committees],
        [
            .. from bill in Bills.Concat(more.Bills)
               group bill by bill.Bill into same
               select same.First() with
               {
                   History = [.. same.SelectMany(one => one.History)],
                   Texts = [.. same.SelectMany(one => one.Texts)],
               },
        ],
        [.. Scripts, .. more.Scripts], [.. Threads, .. more.Threads],
        [.. Meetings, .. more.Meetings], [.. Letters, .. more.Letters], [.. Hearings, .. more.Hearings], [.. Replies, .. more.Replies],
        [.. Remarks, .. more.Remarks], more.LiveMeeting ?? LiveMeeting);
}

/// <summary>The content files, parsed once.</summary>
internal sealed class DemoFiles(string root, bool isSmall)
{
    public static readonly string BesideTheProgram = Path.Combine(AppContext.BaseDirectory, "Demo", "Content");

    private readonly ConcurrentDictionary<string, byte[]> pictures = new(StringComparer.Ordinal);

    private readonly Lazy<ImmutableArray<(string Name, YamlNode Node)>> parsed = new(() =>
    [
        .. from folder in (string[])["base", isSmall ? "small" : "more"]
           from path in Directory.GetFiles(Path.Combine(root, folder), "*.yaml").Order(StringComparer.Ordinal)
           select Parse($"{folder}/{Path.GetFileName(path)}", path),
    ]);

    public bool IsSmall => isSmall;

    /// <summary>The pictures that the content has named so far.</summary>
    public IEnumerable<byte[]> Pictures => pictures.Values;

    /// <exception cref="StartRefusedException">A file has a mistake.</exception>
    public DemoContent Read(DemoCalendar calendar)
    {
        var each = parsed.Value.Select(file => new DemoReader(file.Name, calendar, HashOfPicture).Read<DemoContent>(file.Node));
        return each.Aggregate((all, more) => all.And(more)) with { FirstDay = calendar.FirstDay, Now = calendar.Now, IsSmall = isSmall };
    }

    /// <summary>
    /// Parses the files and compiles their readers on the processor that is idle while the host starts. A mistake in a file is reported
    /// by the next <see cref="Read"/>.
    /// </summary>
    public void ReadAhead(DateTimeOffset now) => Task.Run(() => Read(new(California.Day(now), now))).Ignore();

    public byte[] Bytes(string name) => File.ReadAllBytes(Path.Combine(root, "files", name));

    private string HashOfPicture(string name) => Convert.ToHexStringLower(SHA256.HashData(pictures.GetOrAdd(name, Bytes)));

    private static (string, YamlNode) Parse(string name, string path)
    {
        try
        {
            using var text = File.OpenText(path);
            var yaml = new YamlStream();
            yaml.Load(text);
            return (name, yaml.Documents[0].RootNode);
        }
        catch (YamlException mistake)
        {
            throw new StartRefusedException($"The demonstration could not be filled: {name}, line {mistake.Start.Line}: {mistake.Message}");
        }
    }
}
