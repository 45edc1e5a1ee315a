namespace CalCities.Collab.Meetings.Record;

/// <summary>A member disputes only what is in their own name, even after their seat has ended.</summary>
public sealed class StatementRights : IRights
{
    public static readonly Right Dispute = new("an entry in one’s own name; minutes not yet final", ActorKinds.Oneself,
        DisputeRefusals.NoSuchEntry, "meetings.dispute-entry", "meetings.drop-correction");

    public static readonly Right Send = new("under way", ActorKinds.Rule, MeetingRefusals.OnlyTheHub, "meetings.send-statements");

    public static ImmutableArray<Right> Rows { get; } = [Dispute, Send];
}
