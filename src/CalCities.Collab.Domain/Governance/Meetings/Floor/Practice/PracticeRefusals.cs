namespace CalCities.Collab.Meetings.Floor;

public static class PracticeRefusals
{
    public static readonly Refusal OnlyChairsPractice =
        new(nameof(OnlyChairsPractice), "Only a group’s chair or vice chair can start a practice meeting.");

    public static readonly Refusal TooManyPractices = new(nameof(TooManyPractices),
        $"You can start {PracticeIds.MaxPerDay} practice meetings a day. Continue one of today’s, or start another tomorrow.");

    public static readonly Refusal PracticeKeepsItsTitle = new(nameof(PracticeKeepsItsTitle),
        "A practice meeting keeps its title, time and place. You can change its agenda.");

    public static readonly Refusal NobodyElsePresides = new(nameof(NobodyElsePresides),
        "In a real meeting, you would hand the chair to someone else for this item. In practice only you can preside, so take part in it.");
}
