using CalCities.Collab.BillLists;
using CalCities.Collab.Cities;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Demo;

/// <summary>The list that the city of Environmental Quality's chair keeps. Without SB 594, which the tour asks to follow.</summary>
internal static class DemoBillLists
{
    public static readonly BillListId List = new("city-priorities");

    private const string Mayor = "eq-chair";

    public static IEnumerable<(string, BillListCommand)> Acts => Commands().Select(command => (Mayor, command));

    private static BillListCommand[] Commands() =>
    [
        new BillListCommand.Create("City priorities", Sharing.With(CityId.OfName(Personas.Find(Mayor)!.City!))),
        new BillListCommand.Add(
        [
            Tagged("SB346", "revenue"), Tagged("AB306", "housing", "building code"), Tagged("SB72", "water"),
            Tagged("AB2002", "housing", "grants"), Tagged("SB239", "open meetings"),
        ]),
        Noted("SB346", "Ask Finance whether our occupancy tax ordinance needs a change.", Position.Support),
        Noted("AB2002", "Planning to estimate what we could apply for.", Position.Watch) with { Owner = new(new(Mayor)) },
    ];

    private static NewBill Tagged(string bill, params string[] tags) => new(DemoPositions.Bill(bill)) { Tags = [.. tags] };

    private static BillListCommand.Edit Noted(string bill, string note, Position position) =>
        new([DemoPositions.Bill(bill)]) { Note = new(note, 0), Position = new(position) };
}
