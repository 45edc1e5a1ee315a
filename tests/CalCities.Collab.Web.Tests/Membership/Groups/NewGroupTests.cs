namespace CalCities.Collab.Groups;

[Quick]
public sealed class NewGroupTests
{
    private static readonly GroupRow[] Known = [new(new("water"), "Renamed since", GroupKind.Caucus, "", 0)];

    [Theory]
    [InlineData("Water & Drought", GroupKind.Caucus, "water-drought")]
    [InlineData("Water", GroupKind.Caucus, "water-[0-9a-f]{8}")]
    [InlineData("华人", GroupKind.Caucus, "[0-9a-f]{8}")]
    [InlineData("President", GroupKind.Caucus, "president-[0-9a-f]{8}")]
    [InlineData("Board", GroupKind.Caucus, "board-[0-9a-f]{8}")]
    [InlineData("Board", GroupKind.Board, "board")]
    [InlineData("Public safety", GroupKind.PolicyCommittee, "ps")]
    [InlineData("Cities of the northern coast and of the mountains that work together on water", GroupKind.Caucus, "cities-.{1,53}")]
    public void A_new_group_takes_no_address_that_means_something_else(string name, GroupKind kind, string address) =>
        Assert.Matches($"^{address}$", NewGroup.IdOf(name, kind, "draft", Known).Value);
}
