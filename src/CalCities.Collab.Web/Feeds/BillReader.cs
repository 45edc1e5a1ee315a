using System.Threading.Channels;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Feeds;

/// <summary>One reader's look at a bill, its hearings and the position on it, for as long as it is open.</summary>
internal sealed class BillReader : IAsyncDisposable
{
    private readonly Channel<bool> news = Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private StreamWatch<BillVisibility, BillView, BillEvent> bill = null!;
    private StreamWatch<PositionVisibility, PositionView, PositionEvent>? position;
    private IndexWatch<HearingList>? hearings;
    private ImmutableArray<Recorded<BillEvent>> told = [];
    private long upTo;

    private BillReader()
    {
    }

    public static async Task<BillReader> Open(LiveTopics topics, HearingQueries hearings, BillId bill, MemberId member, CancellationToken cancel)
    {
        var reader = new BillReader();
        reader.bill = await topics.Open(bill, member, reader.Step, announcePresence: false, cancel);
        try
        {
            reader.position = await topics.Open(PositionId.Of(bill), member, reader.Step, announcePresence: false, cancel);
            reader.hearings = await topics.WatchIndex(HearingQueries.TopicOf(bill), "rows", stop => hearings.Of(bill, stop), static (_, all) => all, member, reader.Step, cancel);
            await Task.WhenAll(reader.bill.CatchUp(cancel), reader.position.CatchUp(cancel));
            return reader;
        }
        catch
        {
            await reader.DisposeAsync();
            throw;
        }
    }

    /// <summary>The bill and what its feed tells now; null when the reader may not know of it, or it isn't there.</summary>
    public async Task<(BillView Bill, ImmutableArray<BillFeedEntry> Entries)?> Read()
    {
        while (bill.View is not null && upTo < bill.Version && await bill.EventsAfter(upTo) is [.., var last] next)
        {
            told = [.. told, .. next.Select(one => one.Event).OfType<Recorded<BillEvent>>()];
            upTo = last.Version;
        }

        return bill.View is { Number: not null } view ? (view, BillFeed.Of(view, told, hearings!.Result ?? new([]), position!.View)) : null;
    }

    /// <summary>Waits until something has changed, so long at most; false when nothing has.</summary>
    public async Task<bool> Moved(TimeSpan atMost, TimeProvider clock, CancellationToken cancel)
    {
        using var late = new CancellationTokenSource(atMost, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancel);
        try
        {
            return await news.Reader.ReadAsync(either.Token);
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await bill.DisposeAsync();
        if (position is not null)
            await position.DisposeAsync();
        if (hearings is not null)
            await hearings.DisposeAsync();
    }

    private Task Step(Action take)
    {
        take();
        news.Writer.TryWrite(true);
        return Task.CompletedTask;
    }
}
