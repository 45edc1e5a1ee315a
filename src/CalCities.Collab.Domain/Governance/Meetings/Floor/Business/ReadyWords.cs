using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A main motion in ready words, as it is named on its button.</summary>
public sealed record ReadyMotion(string Name, MotionWords Words)
{
    /// <summary>Its words were prepared in a thread.</summary>
    public bool IsProposed { get; init; }
}

/// <summary>The main motions that are made again and again on what is up: to enter one while it is spoken takes a press.</summary>
public static class ReadyWords
{
    private static readonly ImmutableArray<Position> Plain = [Position.Support, Position.Oppose, Position.Watch, Position.NoPosition];

    /// <summary>Those that are in order: no position where the body takes none, or has decided one.</summary>
    /// <param name="waiting">Proposed motions on the bill that is up, which are on no item of this agenda.</param>
    public static IEnumerable<ReadyMotion> Of(MeetingPlan plan, Session session, params IEnumerable<MotionWords> waiting) =>
        All(plan, session, waiting)
            .Where(ready => Parliamentarian.ValidatePosition(session, Move.Make(MotionKind.Main), ready.Words) is null);

    /// <summary>Those for an item that is not up, as when a vote is entered from paper.</summary>
    public static IEnumerable<ReadyMotion> Of(MeetingPlan plan, AgendaItem item, bool takesPositions) =>
        item.Text.Resolution is { } resolution ? On(resolution, plan.Group) : On(plan, item, takesPositions, [], []);

    /// <summary>The proposed motions that compete with the pending ones.</summary>
    public static IEnumerable<ReadyMotion> Substitutes(MeetingPlan plan, Session session, params IEnumerable<MotionWords> waiting) =>
        from ready in All(plan, session, waiting)
        where ready.IsProposed && session.Business.Motions.All(pending => pending.Words != ready.Words)
        where Parliamentarian.ValidatePosition(session, Move.Make(MotionKind.Substitute), ready.Words) is null
        select ready with { Name = $"Move the proposed motion as a substitute: {MotionText.Of(ready.Words)}" };

    /// <summary>The motion on an item that recommends nothing.</summary>
    public static string AsPresented(AgendaItem item) => $"Approve ‘{item.Text.Title.TrimEnd('.')}’ as presented";

    private static List<ReadyMotion> All(MeetingPlan plan, Session session, IEnumerable<MotionWords> waiting)
    {
        if (session.Item is not { } number || plan.Find(number) is not { } item)
            return [];
        if (item.Text.Resolution is { } resolution)
            return On(resolution, plan.Group);
        if (!session.Business.IsOnCalendar)
            return On(plan, item, Parliamentarian.TakesPositions(session), session.Business.Nominees, waiting);
        return plan.OnCalendar(session).Any() ? [Said(OperativeWords.AdoptCalendar.Text)] : [];
    }

    private static List<ReadyMotion> On(
        MeetingPlan plan, AgendaItem item, bool takesPositions, ImmutableArray<string> nominees, IEnumerable<MotionWords> waiting)
    {
        List<ReadyMotion> ready =
        [
            .. from words in item.Text.Motions().Select(motion => motion.Words).Concat(waiting).Distinct()
               where words.Position is null || takesPositions
               select new ReadyMotion($"Move the proposed motion: {MotionText.Of(words)}", words) { IsProposed = true },
        ];
        var hasStaff = takesPositions || !plan.Group.KeepsOwnRecord();
        var (recommended, whose) = (item.Text.Recommends, hasStaff && item.IsWrittenByStaff() ? "staff " : "");
        if (recommended is not null && (recommended.Position is null || takesPositions))
            ready.Add(new($"Move the {whose}recommendation: {MotionText.Of(recommended)}", recommended));
        else if (recommended is not null)
            ready.Add(Said($"Agree with the {whose}recommendation: {MotionText.Of(recommended)}"));
        if (recommended is { Approves: not null, Position: null, AsCorrected: false })
        {
            ready.Add(new("Approve the minutes as corrected", OperativeWords.Of(item.Text, recommended with { AsCorrected = true })));
        }

        ready.AddRange(nominees.Select(name => Said($"Elect {name}")));
        var others = Plain.Where(position => recommended is not { Condition: "" } || recommended.Position != position);
        if (item.Text.Bill is not null && takesPositions)
            ready.AddRange(others.Select(position => new ReadyMotion(MotionText.Of(position), new(position, "", ""))));
        return ready.Count > 0 ? ready : [Said(AsPresented(item))];
    }

    private static List<ReadyMotion> On(ResolutionText resolution, GroupId body)
    {
        var ready = resolution.Verdicts(body).Select(verdict => resolution.Words(body, verdict, LineChanges.None))
            .Select(words => new ReadyMotion(words.Text, words)).ToList();
        if (resolution.Carried.IsEmpty)
            return ready;
        var (name, amended) = (ready[0].Name, resolution.Words(body, Verdict.Approve, resolution.Carried));
        return [new($"{name} as amended in committee", amended), ready[0] with { Name = $"{name} as submitted" }, .. ready[1..]];
    }

    private static ReadyMotion Said(string words) => new(words, new(null, "", words));
}
