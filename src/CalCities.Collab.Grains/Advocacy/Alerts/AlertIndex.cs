using System.Text.Json;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Alerts;

/// <summary>Who is asked to act and has not answered. Topics: a member's id.</summary>
internal sealed class AlertIndex(IEventStore store, Kinds kinds) : IIndex
{
    private const string AddMember =
        "insert into alert_members (member, bill, alert) values (@member, @bill, @alert) on conflict (member, bill, alert) do nothing";

    private const string RemoveMember = "delete from alert_members where member = @member and bill = @bill and alert = @alert";

    private readonly ViewCache views = new(store, kinds);

    public string Name => "alerts";

    public int Version => 3;

    public IReadOnlyList<string> Tables => ["alerts", "alert_members"];

    public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var recorded in events)
        {
            if (recorded.Event is AlertEvent happened)
                Project(recorded.With(happened), await views.After<AlertView, AlertEvent>(recorded.With(happened), cancel), batch);
        }
    }

    private static void Project(Recorded<AlertEvent> recorded, AlertView view, IndexBatch batch)
    {
        var alert = view.Find(recorded.Event.AlertNumber())!;
        if (recorded.Event is AlertEvent.Called)
        {
            foreach (var asked in alert.Members)
                batch.Run(AddMember, new { member = asked.Member.Value, bill = recorded.Stream.Key, alert = alert.Id });
        }

        if (recorded.Event.IsAnswer() && recorded.Actor.Member is { } member)
        {
            var row = new { member = member.Value, bill = recorded.Stream.Key, alert = alert.Id };
            batch.Run(alert.AnswerOf(member) is null ? AddMember : RemoveMember, row);
            batch.Touch(member.Value);
            return;
        }

        batch.Run(
            """
            insert into alerts (bill, alert, number, ask, due, ended, request) values (@bill, @Id, @Number, @Ask, @due, @ended, @request)
            on conflict (bill, alert) do update set ask = excluded.ask, due = excluded.due, ended = excluded.ended
            """,
            new
            {
                bill = recorded.Stream.Key,
                alert.Id,
                view.Number,
                alert.Ask,
                due = alert.Due.ToUnixTimeMilliseconds(),
                ended = alert.End is null ? 0 : 1,
                request = JsonSerializer.Serialize(alert.Request, Kinds.Json),
            });
        batch.TouchFound("select member from alert_members where bill = @key", recorded.Stream.Key);
    }
}
