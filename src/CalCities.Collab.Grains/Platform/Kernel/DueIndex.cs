using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

/// <summary>
/// The deadlines that are set, a row for each rule and key. <see cref="DeadlineLoop"/> sends a row and deletes it. A rebuild brings
/// sent rows back; they are sent again with the same ids, so none is recorded twice.
/// </summary>
internal sealed class DueIndex(IEnumerable<DeadlineLine> rules, Kinds kinds, ILogger<DueIndex> logger) : IIndex
{
    public const string IndexName = "due";

    private const string Upsert =
        """
        insert into due (rule, key, at, stream, kind, body, position, part, member)
        values (@Rule, @Key, @at, @Stream, @Kind, @Body, @Position, @Part, @Member)
        on conflict (rule, key) do update set at = excluded.at, stream = excluded.stream, kind = excluded.kind, body = excluded.body,
            position = excluded.position, part = excluded.part, member = excluded.member
        """;

    public string Name => IndexName;
    public int Version => 1;
    public IReadOnlyList<string> Tables => ["due"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        foreach (var rule in rules)
            Project(rule, recorded, batch);
    }

    /// <summary>If the rule throws, the event is parked, and other rules go on.</summary>
    public void Project(DeadlineLine rule, Recorded<object> recorded, IndexBatch batch)
    {
        try
        {
            foreach (var (key, time, row) in rule.Follow(recorded, kinds))
            {
                // A time in the past counts as the event's own, so the deadline can't overtake one that was already due.
                var at = Math.Max(time.ToUnixTimeMilliseconds(), recorded.Time.ToUnixTimeMilliseconds());
                if (row is null)
                    batch.Run("delete from due where rule = @rule and key = @key", new { rule = rule.Name, key });
                else
                    batch.Run(Upsert, new { row.Rule, row.Key, at, row.Stream, row.Kind, row.Body, row.Position, row.Part, row.Member });
            }
        }
        catch (RuleFailedException failure)
        {
            batch.Run(ParkedSteps.Save, ParkedStep.OfEvent(rule.Name, recorded).Failed(failure, logger) with { DueKey = "" });
        }
    }
}
