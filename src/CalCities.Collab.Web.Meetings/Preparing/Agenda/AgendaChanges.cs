using System.Globalization;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>An item of one of two agendas or of both, side by side: what became of it ("Added", "Removed", "Changed", "Moved"), and its words before and now.</summary>
internal sealed record AgendaChange(string What, ImmutableArray<PaperRun> Before, ImmutableArray<PaperRun> Now)
{
    /// <summary>What changed from one posting of an agenda to the next: title, time and place, then removed items, then in the order of the agenda as it is now.</summary>
    public static ImmutableArray<AgendaChange> Between(PostedAgenda before, PostedAgenda now)
    {
        var stayed = Stayed(before, now);
        return
        [
            .. Line("Title", before.Title, now.Title), .. Line("Time and place", WhenAndWhere(before.Starts, before.Place), WhenAndWhere(now.Starts, now.Place)),
            .. before.Letterhead is null ? [] : Line("Notices", NoticesOf(before), NoticesOf(now)),
            .. before.Items.Index().Where(at => now.Items.All(item => item.Item != at.Item.Item))
                .Select(at => new AgendaChange("Removed", [new PaperRun(WordsOf(at.Index, at.Item), PaperLook.Struck)], [])),
            .. now.Items.Index().Select(at => Of(before, at.Index, at.Item, stayed.Contains(at.Item.Item))).OfType<AgendaChange>(),
            .. now.Items.Index().SelectMany(at => OfFiles(before.Items.FirstOrDefault(was => was.Item == at.Item.Item), at.Index, at.Item)),
        ];
    }

    /// <summary>"Nov 23, 2026, 1:30 p.m.; 1400 K Street, Sacramento; with captions".</summary>
    public static string WhenAndWhere(DateTimeOffset starts, Place place) => string.Join("; ", new[]
    {
        California.Appointment(starts), string.Join(", ", new[] { place.Room, place.Address }.Where(part => part.Length > 0)), place.Video,
        place.Telephone.Length > 0 ? $"telephone {place.Telephone}" : "", place.HasCaptions ? "with captions" : "",
    }.Where(part => part.Length > 0));

    private static IEnumerable<AgendaChange> Line(string what, string before, string now)
    {
        var (left, right) = WordChanges.Of(before, now);
        return before == now ? [] : [new(what, left, right)];
    }

    private static AgendaChange? Of(PostedAgenda before, int place, AgendaItem item, bool stayed)
    {
        var was = before.Items.Index().Where(at => at.Item.Item == item.Item).Select(at => ((int Place, AgendaItem Item)?)at).FirstOrDefault();
        if (was is not { } old)
            return new("Added", [], [new PaperRun(WordsOf(place, item), PaperLook.Added)]);
        if (TextOf(old.Item) == TextOf(item))
            return stayed ? null : new("Moved", [new PaperRun(WordsOf(old.Place, old.Item))], [new PaperRun(WordsOf(place, item))]);
        var (left, right) = WordChanges.Of(TextOf(old.Item), TextOf(item));
        return new(stayed ? "Changed" : "Changed and moved", [new(NumberOf(old.Place)), .. left], [new(NumberOf(place)), .. right]);
    }

    /// <summary>Only public files are named. Another file under the name of one that is gone has replaced it.</summary>
    private static IEnumerable<AgendaChange> OfFiles(AgendaItem? was, int place, AgendaItem item)
    {
        var (before, now) = (was?.Text.PublicFiles() ?? [], item.Text.PublicFiles());
        var gone = before.Where(old => !now.Any(file => file.Has(old.Hash))).ToList();
        foreach (var file in now)
        {
            if (before.FirstOrDefault(old => old.Has(file.Hash)) is { } same)
            {
                if (Words(same) != Words(file))
                    yield return new("File changed", [new(Words(same), PaperLook.Struck)], [new(Words(file), PaperLook.Added)]);
            }
            else if (gone.Find(old => old.Name == file.Name) is { } replaced && gone.Remove(replaced))
            {
                yield return new("File replaced", [new(Words(replaced), PaperLook.Struck)], [new(Words(file), PaperLook.Added)]);
            }
            else
            {
                yield return new("File added", [], [new(Words(file), PaperLook.Added)]);
            }
        }

        foreach (var file in gone)
            yield return new("File removed", [new(Words(file), PaperLook.Struck)], []);
        var oldOrder = before.Where(old => now.Any(file => file.Has(old.Hash))).ToArray();
        var newOrder = now.Where(file => before.Any(old => old.Has(file.Hash))).ToArray();
        if (oldOrder.Zip(newOrder).Any(pair => !pair.First.Has(pair.Second.Hash)))
            yield return new("Files reordered", [new(Names(oldOrder))], [new(Names(newOrder))]);
        foreach (var note in was is null ? [] : ItemFiles.WithdrawnFrom(was))
            yield return new("File withdrawn", [new(NumberOf(place) + note)], []);

        string Words(ItemFile file) => $"{NumberOf(place)}{item.Text.Title}: {file.Name} ({ItemFiles.Describe(file)})";

        string Names(ItemFile[] files) => $"{NumberOf(place)}{item.Text.Title}: {string.Join(", ", files.Select(file => file.Name))}";
    }

    /// <summary>The items that kept their order among each other: the longest row of them; all others were moved.</summary>
    private static ImmutableHashSet<int> Stayed(PostedAgenda before, PostedAgenda now)
    {
        var places = before.Items.Index().ToDictionary(at => at.Item.Item, at => at.Index);
        var items = now.Items.Where(item => places.ContainsKey(item.Item)).Select(item => item.Item).ToArray();
        var (best, from) = (new int[items.Length], new int[items.Length]);
        var end = -1;
        for (var at = 0; at < items.Length; at++)
        {
            (best[at], from[at]) = (1, -1);
            for (var earlier = 0; earlier < at; earlier++)
                if (places[items[earlier]] < places[items[at]] && best[earlier] + 1 > best[at])
                    (best[at], from[at]) = (best[earlier] + 1, earlier);
            if (end < 0 || best[at] >= best[end])
                end = at;
        }

        var stayed = ImmutableHashSet.CreateBuilder<int>();
        for (; end >= 0; end = from[end])
            stayed.Add(items[end]);
        return stayed.ToImmutable();
    }

    private static string NoticesOf(PostedAgenda posted) =>
        posted.Letterhead is { } text ? $"{text.League}. {text.OpenMeetings} {text.Comment} {text.Accommodations}" : "";

    private static string NumberOf(int place) => string.Create(CultureInfo.InvariantCulture, $"{place + 1}. ");

    private static string WordsOf(int place, AgendaItem item) => NumberOf(place) + TextOf(item);

    /// <summary>All that the posted agenda says of an item, as one line.</summary>
    private static string TextOf(AgendaItem item)
    {
        string[] parts =
        [
            MeetingWords.TitleOf(item), MeetingWords.Of(item.Text.Kind), MeetingWords.Recommended(item) ?? "",
            MeetingWords.PresenterAndTime(item.Text), .. MeetingWords.Paragraphs(item.Text.Description),
            .. item.Text.Motions().Select(MeetingWords.Of),
            .. item.Text.Attachments.Select(paper => $"{paper.Name} ({paper.Address})"),
        ];
        return string.Join(" · ", parts.Where(part => part.Length > 0));
    }
}
