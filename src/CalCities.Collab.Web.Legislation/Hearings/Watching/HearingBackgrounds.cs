using System.Collections.Frozen;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>Reads the subjects of a hearing's bills and the league's positions on them, once for the crowd that opens its page.</summary>
public sealed class HearingBackgrounds(HearingQueries hearings, BillQueries bills, CityPositionQueries cities, LiveTopics topics)
{
    /// <summary>A position that changes during a hearing is shown within this time.</summary>
    private static readonly TimeSpan FreshFor = TimeSpan.FromSeconds(10);

    private static readonly Actor AsTheHub = new Actor.Program("hearing");

    private readonly Memo<(HearingId, long), Task<HearingBackground>> known = new(capacity: 2);

    public Task<HearingBackground> Of(HearingId hearing, HearingView view, DateTimeOffset now) =>
        known.Get(view, (hearing, now.UtcTicks / FreshFor.Ticks), _ => ReadWithCities(hearing, view));

    private async Task<HearingBackground> ReadWithCities(HearingId hearing, HearingView view)
    {
        var background = await Read(hearing, view);
        var recorded = await cities.RecordedOn(view.Bills.Select(bill => bill.Bill));
        return background with { CityPositions = await CitySide.OfCities(recorded, async bill => (await PositionOn(bill)).Value) };
    }

    private async Task<HearingBackground> Read(HearingId hearing, HearingView view)
    {
        var row = (await hearings.Between(hearing.Day, hearing.Day)).Rows.FirstOrDefault(one => one.Hearing == hearing);
        var named = await bills.Named([.. view.Bills.Select(bill => bill.Bill)]);
        var positions = await Task.WhenAll((row?.Bills ?? []).Where(bill => bill.ByLeague).Select(bill => PositionOn(bill.Bill)));
        var legislature = await topics.Legislature(CancellationToken.None);
        return new(row, named.ToFrozenDictionary(bill => bill.Id, bill => bill.Subject), positions.ToFrozenDictionary(),
            legislature, HearingMembers.Of(hearing, view, legislature));
    }

    private async Task<KeyValuePair<BillId, WatchedPosition>> PositionOn(BillId bill) => new(bill, new(
        await topics.ReadAs(PositionId.Of(bill), AsTheHub),
        (await topics.ReadAs(bill, AsTheHub)).Prints));
}
