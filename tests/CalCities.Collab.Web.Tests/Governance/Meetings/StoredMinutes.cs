using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Ledger;
using CalCities.Collab.Papers;
using Microsoft.Data.Sqlite;

namespace CalCities.Collab.Meetings;

/// <summary>The minutes, result cards and ballots of every meeting in a SQLite file, as one text.</summary>
internal static class StoredMinutes
{
    public static IEnumerable<MeetingView> Views(string database) => Events(database).GroupBy(recorded => recorded.Stream)
        .Select(log => log.Aggregate(MeetingView.Blank(log.Key), MeetingView.Fold));

    public static string Of(string database)
    {
        var text = new StringBuilder();
        foreach (var view in Views(database))
        {
            Paper[] papers = [MinutesText.Of(view, FrozenDictionary<string, string>.Empty), ResultPaper.Of(view, LedgerView.Empty)];
            text.Append("=== ").Append(view.Plan!.Title).Append('\n');
            text.AppendJoin('\n', papers.SelectMany(paper => paper.Parts).Select(Line)).Append('\n');
            var rows = Encoding.UTF8.GetString(MeetingFiles.VotesOf(view)).TrimStart('\uFEFF').ReplaceLineEndings("\n").TrimEnd('\n');
            text.AppendJoin('\n', rows.Split('\n').Select(ReleasedColumns)).Append('\n');
        }

        return text.ToString();
    }

    /// <summary>Without the last two, item and bill, which no release had.</summary>
    private static string ReleasedColumns(string row) => string.Join(',', row.Split(',')[..^2]);

    private static string Line(PaperPart part) => part switch
    {
        PaperPart.Heading heading => $"# {heading.Text}",
        PaperPart.Paragraph paragraph => string.Concat(paragraph.Runs.Select(run => run.Text)),
        PaperPart.Roll roll => string.Join('\n', roll.Entries.Prepend(roll.Caption)),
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
