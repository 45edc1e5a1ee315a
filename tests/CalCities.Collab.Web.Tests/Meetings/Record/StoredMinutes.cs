using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using Microsoft.Data.Sqlite;

namespace CalCities.Collab.Meetings;

/// <summary>The minutes, result cards and ballots of every meeting in a SQLite file, as one text.</summary>
internal static class StoredMinutes
{
    public static MeetingView[] Views(string database) => [.. Events(database).GroupBy(recorded => recorded.Stream)
        .Select(log => log.Aggregate(MeetingView.Blank(log.Key), MeetingView.Fold))];

    /// <param name="laterColumns">How many columns the ballots' file has gained since the release. They are left out.</param>
    public static string Logs(IEnumerable<MeetingView> views, int laterColumns)
    {
        var text = new StringBuilder();
        foreach (var view in views)
        {
            text.Append(Text(view, MinutesText.Of(view, FrozenDictionary<string, string>.Empty), ResultPaper.Of(view, LedgerView.Empty)));
            var rows = Encoding.UTF8.GetString(VotesFile.Of(view)).TrimStart('\uFEFF').ReplaceLineEndings("\n").TrimEnd('\n');
            text.AppendJoin('\n', rows.Split('\n').Select(row => string.Join(',', row.Split(',')[..^laterColumns]))).Append('\n');
        }

        return text.ToString();
    }

    public static string ActionMinutes(IEnumerable<MeetingView> views) =>
        string.Concat(views.Select(view => Text(view, new MinutesPaper(view, FrozenDictionary<MemberId, Byline>.Empty).Paper)));

    private static string Text(MeetingView view, params Paper[] papers) =>
        $"=== {view.Plan!.Title}\n{string.Join('\n', papers.SelectMany(paper => paper.Parts).Select(Line))}\n";

    private static string Line(PaperPart part) => part switch
    {
        PaperPart.Heading heading => $"# {heading.Text}",
        PaperPart.Paragraph paragraph => string.Concat(paragraph.Runs.Select(run => run.Text)),
        PaperPart.Roll roll => string.Join('\n', roll.Entries.Prepend(roll.Caption)),
        PaperPart.Points points => string.Join('\n', points.Items.Select(runs => $"- {string.Concat(runs.Select(run => run.Text))}")),
        PaperPart.NewPage => "---",
        _ => throw new InvalidOperationException($"These minutes had no {part.GetType().Name}."),
    };

    private static IEnumerable<Recorded<MeetingEvent>> Events(string database)
    {
        using var connection = new SqliteConnection($"Data Source={database};Pooling=False");
        connection.Open();
        using var query = connection.CreateCommand();
        query.CommandText = """
            select substr(stream, 9), version, position, command, part, actor, time, kind, body
            from events where stream like 'meeting/%' order by stream, version
            """;
        using var row = query.ExecuteReader();
        while (row.Read())
        {
            yield return new(
                new MeetingId(row.GetString(0)).Stream, row.GetInt64(1), row.GetInt64(2), new(row.GetString(3)), row.GetInt32(4),
                JsonSerializer.Deserialize<ActorName>(row.GetString(5), Kinds.Json)!,
                DateTimeOffset.Parse(row.GetString(6), CultureInfo.InvariantCulture),
                Kinds.OfTheHub.Read<MeetingEvent>(row.GetString(7), row.GetString(8)));
        }
    }
}
