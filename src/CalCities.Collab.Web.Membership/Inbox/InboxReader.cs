using System.Collections.Concurrent;
using CalCities.Collab.Following;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Inbox;

/// <summary>What of a member's inbox is read, and who on this host shows it: a mark made on one page is seen by the member's others at once.</summary>
public sealed class InboxReader(IGrainFactory grains)
{
    private readonly ConcurrentDictionary<MemberId, ImmutableList<Action<bool>>> shown = new();

    /// <summary>
    /// Calls back when this member has read something, here or in a thread, until what is returned is disposed. True means an undo.
    /// </summary>
    public IDisposable Watch(MemberId member, Action<bool> moved)
    {
        shown.AddOrUpdate(member, _ => [moved], (_, others) => others.Add(moved));
        return new Shown(this, member, moved);
    }

    /// <summary>The entries of a list, read apart from unread.</summary>
    public async Task<ImmutableArray<InboxEntry>> Read(MemberId member, InboxList list)
    {
        var subjects = list.Rows.Select(row => row.Notice.Subject).Distinct();
        ImmutableArray<ThreadId> threads = [.. subjects.Where(one => one.Type == SubjectId.Thread).Select(one => new ThreadId(one.Key))];
        var marks = grains.GetGrain<IInboxGrain>(member.Value).Marks();
        var read = threads.IsEmpty
            ? ImmutableDictionary<ThreadId, Versions>.Empty
            : await grains.GetGrain<IDraftsAndMarksGrain>(member.Value).ReadIn(threads);
        return InboxEntry.Of(list, await marks, read);
    }

    public Task<MarkChange> MarkRead(MemberId member, IEnumerable<InboxEntry> entries)
    {
        var newest = entries.Select(entry => entry.Newest).OrderBy(row => row.Position);
        return Mark(member, new(0, InboxMarks.None.Things.SetItems(newest.Select(row => KeyValuePair.Create(row.ReadKey, row.Position)))));
    }

    public Task<MarkChange> MarkAllRead(MemberId member, long position) => Mark(member, InboxMarks.None with { UpTo = position });

    public async Task Undo(MemberId member, MarkChange change)
    {
        await grains.GetGrain<IInboxGrain>(member.Value).Undo(change);
        NotifyMarksChanged(member, isUndo: true);
    }

    /// <summary>Says that a member's marks have moved elsewhere.</summary>
    public void NotifyMarksChanged(MemberId member, bool isUndo = false)
    {
        foreach (var moved in shown.GetValueOrDefault(member, []))
            moved(isUndo);
    }

    private async Task<MarkChange> Mark(MemberId member, InboxMarks read)
    {
        var change = await grains.GetGrain<IInboxGrain>(member.Value).Mark(read);
        NotifyMarksChanged(member);
        return change;
    }

    private void Forget(MemberId member, Action<bool> moved)
    {
        if (shown.AddOrUpdate(member, _ => [], (_, all) => all.Remove(moved)) is { IsEmpty: true } none)
            shown.TryRemove(KeyValuePair.Create(member, none));
    }

    private sealed class Shown(InboxReader reader, MemberId member, Action<bool> moved) : IDisposable
    {
        public void Dispose() => reader.Forget(member, moved);
    }
}
