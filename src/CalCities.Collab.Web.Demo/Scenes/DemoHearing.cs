using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>A made-up hearing of a real committee. A live one sits at whatever hour the demonstration is visited.</summary>
internal sealed record DemoHearing(
    string Committee, DateOnly Day, string Time, string Room, ImmutableArray<BillId> Bills, ImmutableArray<ScriptedAct> Acts, int Every)
    : IRecurringScene
{
    public HearingId Id => HearingId.Of(Committee, Day);

    public StreamId Stream => Id.Stream;

    public DateOnly LastDay => Day;

    public bool IsLive => Time is "now";

    /// <summary>Its day is in its id.</summary>
    public IRecurringScene Renamed(string suffix) => this;

    public IEnumerable<DemoAct> Play(DemoContent content)
    {
        var local = California.Local(content.Now);
        var time = IsLive ? HearingWords.Time(new TimeOnly(local.Hour, local.Minute / 30 * 30)) : Time;
        var listed = new HearingCommand.Observe(
            content.Committees.First(committee => committee.Code == Committee).Name, [new(time, Room, "Bills heard in file order")],
            [.. Bills.Select((bill, place) => new BillListing(bill, place + 1, HearingStatus.Set, null))]);
        var at = Day < content.FirstDay ? California.At(DemoCalendar.Shift(Day, -7), new(8, 0)) : content.Now;
        return ScriptedAct.Play(Acts, Stream, at).Prepend(new(at, null, Stream, listed));
    }
}
