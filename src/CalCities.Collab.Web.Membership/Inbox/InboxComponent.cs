using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Inbox;

/// <summary>A component that shows the member's inbox live: its entries, counted anew when the list changes or something is read.</summary>
public abstract class InboxComponent : LiveComponent
{
    private InboxList? counted;
    private bool isCounting;
    private bool hasMoved;
    private IDisposable? marks;

    [Inject] private InboxQueries Queries { get; set; } = null!;

    [Inject] protected InboxReader Reader { get; set; } = null!;

    protected IndexWatch<InboxList>? Inbox { get; private set; }

    /// <summary>Which page of the inbox it shows, from 1.</summary>
    protected virtual int PageNumber => 1;

    /// <summary>What stands in it, newest first; null while it isn't known yet.</summary>
    protected ImmutableArray<InboxEntry>? Entries { get; private set; }

    /// <summary>The number on the bell.</summary>
    protected int Unread => InboxEntry.CountUnread(Entries ?? []);

    private int UnreadNotices => Entries?.Where(entry => entry.IsUnread).Sum(entry => entry.Rows.Length) ?? 0;

    protected override async Task Follow()
    {
        marks ??= Reader.Watch(Me, Moved);
        var (member, page) = (Me, PageNumber);
        var name = FormattableString.Invariant($"page-{page}");
        Inbox = await WatchIndex(InboxQueries.TopicOf(member), name, cancel => Queries.Of(member, page, cancel), InboxList.For);
        if (!ReferenceEquals(counted, Inbox.Result))
            await Count();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (Inbox is not null && (hasMoved || !ReferenceEquals(counted, Inbox.Result)) && await Count())
            StateHasChanged();
    }

    /// <summary>Reads what else is shown with these notices, before they are drawn.</summary>
    protected virtual Task Prepare(InboxList list) => Task.CompletedTask;

    /// <summary>Called when the entries have been counted anew.</summary>
    protected virtual void Counted()
    {
    }

    public override async ValueTask DisposeAsync()
    {
        marks?.Dispose();
        await base.DisposeAsync();
    }

    private async Task<bool> Count()
    {
        if (isCounting || Inbox?.Result is not { } list)
            return false;
        isCounting = true;
        try
        {
            (counted, hasMoved) = (null, false);
            await Prepare(list);
            (Entries, counted) = (await Reader.Read(Me, list), list);
            Counted();
        }
        finally
        {
            isCounting = false;
        }

        return true;
    }

    private void Moved(bool isUndo) => _ = InvokeAsync(async () =>
    {
        // Where all is read, only an undo changes anything.
        if ((Unread == 0 && !isCounting && !isUndo) || Gone.IsCancellationRequested)
            return;
        hasMoved = true;
        try
        {
            await KeepTrying(CountAfterMove);
        }
        catch (Exception failure) when (!Gone.IsCancellationRequested) // Nothing awaits this, so the page's error boundary gets it.
        {
            await DispatchExceptionAsync(failure);
        }
    });

    private async Task CountAfterMove()
    {
        var (list, unread) = (counted, UnreadNotices);
        if (await Count() && (hasMoved || !ReferenceEquals(counted, list) || UnreadNotices != unread))
            StateHasChanged();
    }
}
