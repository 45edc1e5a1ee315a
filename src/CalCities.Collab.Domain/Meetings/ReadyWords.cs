using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>A main motion in ready words, as it is named on its button.</summary>
public sealed record ReadyMotion(string Name, MotionWords Words);

/// <summary>The main motions that are made again and again on what is up, in the words in which they are made: to enter one while it is spoken takes a press.</summary>
public static class ReadyWords
{
    private static readonly ImmutableArray<Position> Plain = [Position.Support, Position.Oppose, Position.Watch, Position.NoPosition];

    /// <summary>Those that are in order: not a position where the body has decided one.</summary>
    public static IEnumerable<ReadyMotion> Of(MeetingPlan plan, Session session) =>
        All(plan, session).Where(ready => Parliamentarian.AgainstPosition(session, Move.Make(MotionKind.Main), ready.Words) is null);

    private static IEnumerable<ReadyMotion> All(MeetingPlan plan, Session session) =>
        session is not { Item: { } number, Floor.Item: { } up } || plan.Find(number) is not { Text: var item, Source: var source } ? []
        : up.Kind == ItemKind.Consent ? plan.OnCalendar(session).Any() ? [Said("Adopt the consent calendar")] : []
        :
        [
            .. item.Recommends is { } words ? [new ReadyMotion($"Move the {(source is null ? "staff " : "")}recommendation: {MotionText.Of(words)}", words)] : Array.Empty<ReadyMotion>(),
            .. session.Nominees.Select(name => Said($"Elect {name}")),
            .. item.Bill is not null && session.Power is GroupPower.Recommends or GroupPower.Decides
                ? Plain.Where(position => item.Recommends is not { Condition: "" } known || known.Position != position).Select(position => new ReadyMotion(MotionText.Of(position), new MotionWords(position, "", "")))
                : item.Recommends is null && session.Nominees.IsEmpty ? [Said("Approve it as presented")] : [],
        ];

    private static ReadyMotion Said(string words) => new(words, new MotionWords(null, "", words));
}
