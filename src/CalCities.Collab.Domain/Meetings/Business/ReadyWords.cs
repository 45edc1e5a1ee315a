using System.Collections.Immutable;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>A main motion in ready words, as it is named on its button.</summary>
public sealed record ReadyMotion(string Name, MotionWords Words);

/// <summary>The main motions that are made again and again on what is up: to enter one while it is spoken takes a press.</summary>
public static class ReadyWords
{
    private static readonly ImmutableArray<Position> Plain = [Position.Support, Position.Oppose, Position.Watch, Position.NoPosition];

    /// <summary>Those that are in order: no position where the body takes none, or has decided one.</summary>
    public static IEnumerable<ReadyMotion> Of(MeetingPlan plan, Session session) =>
        All(plan, session).Where(ready => Parliamentarian.AgainstPosition(session, Move.Make(MotionKind.Main), ready.Words) is null);

    private static List<ReadyMotion> All(MeetingPlan plan, Session session)
    {
        if (session.Item is not { } number || plan.Find(number) is not { } item)
            return [];
        if (!session.Business.IsOnCalendar)
            return On(item, session);
        return plan.OnCalendar(session).Any() ? [Said("Adopt the consent calendar")] : [];
    }

    private static List<ReadyMotion> On(AgendaItem item, Session session)
    {
        List<ReadyMotion> ready = [];
        var (recommended, whose) = (item.Text.Recommends, item.Source is null ? "staff " : "");
        if (recommended is not null && (recommended.Position is null || Parliamentarian.TakesPositions(session)))
            ready.Add(new($"Move the {whose}recommendation: {MotionText.Of(recommended)}", recommended));
        if (recommended is { Approves: not null, Position: null, AsCorrected: false })
        {
            var corrected = recommended with { Text = $"{recommended.Text.TrimEnd('.')}, as corrected", AsCorrected = true };
            ready.Add(new("Approve the minutes as corrected", corrected));
        }

        ready.AddRange(session.Business.Nominees.Select(name => Said($"Elect {name}")));
        var others = Plain.Where(position => recommended is not { Condition: "" } || recommended.Position != position);
        if (item.Text.Bill is not null && Parliamentarian.TakesPositions(session))
            ready.AddRange(others.Select(position => new ReadyMotion(MotionText.Of(position), new(position, "", ""))));
        return ready.Count > 0 ? ready : [Said("Approve it as presented")];
    }

    private static ReadyMotion Said(string words) => new(words, new(null, "", words));
}
