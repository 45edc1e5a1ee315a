namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Why an item's discussion can't be chosen, or bills can't be put on an agenda.</summary>
public static class DiscussionRefusals
{
    public static readonly Refusal OnlyChairOrStaffChoose = new("OnlyChairOrStaffChoose",
        "Only the group’s chairs and league staff choose an item’s discussion. Ask one of them.");

    public static readonly Refusal OnlyTheHubRecords = new("OnlyTheHubRecords",
        "The hub records an item’s first discussion. A chair or league staff can choose another on the meeting’s page.");

    public static readonly Refusal RecusedFromChoosing = new("RecusedFromChoosing",
        "You are recused from this item. Another chair or league staff can choose its discussion.");

    public static readonly Refusal NotTheGroupsDiscussion = new("NotTheGroupsDiscussion",
        "That discussion was removed or isn’t this group’s. Choose another, or start a new one.");

    public static readonly Refusal DiscussionOfAnotherBill = new("DiscussionOfAnotherBill",
        "That discussion is about another bill. Choose one about this item’s bill, or start a new one.");

    public static readonly Refusal DiscussionChosenMeanwhile = new("DiscussionChosenMeanwhile",
        "The item’s discussion changed while you were choosing. Check which it is now. To replace it, press the button again.");

    public static readonly Refusal BelongsToItem = new("BelongsToItem",
        "This is the discussion of an item on an agenda. First have a chair or league staff choose another one for that item.");

    public static readonly Refusal BadPress = new("BadPress", "This address is incomplete. Select the bills again.");
}
