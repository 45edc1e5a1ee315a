using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads.Writing;

/// <summary>Where a post about a bill goes: a group's open thread on it, or (no <see cref="Thread"/>) one that the post opens.</summary>
public sealed record BillThread(BillId? Bill, GroupId Group, string GroupName, string Title, Readers Readers, ThreadId? Thread)
{
    /// <summary>The agenda item that the post is about. It opens the item's own thread, whatever others the bill has.</summary>
    public AgendaPlace? Item { get; init; }

    /// <summary>Tells the writer where the post goes. The writing box names its readers.</summary>
    public string Sentence =>
        Thread is null ? $"Your post starts the discussion “{Title}” in {GroupName}." : $"Your post goes to “{Title}” in {GroupName}.";

    /// <summary>
    /// One for each group in which someone may write and either has a seat or finds an open thread. The default is first: open threads
    /// come before new ones, then the groups in the order given.
    /// </summary>
    public static ImmutableArray<BillThread> Choices(Profile profile, BillRow bill, IEnumerable<GroupRow> groups, ThreadList threads) =>
    [
        .. from one in groups
           where ThreadRights.MayWrite(profile, one.Group)
           let open = threads.Rows.FirstOrDefault(row => row.Group == one.Group && !row.IsClosed)
           where open is not null || profile.RoleIn(one.Group) is not null
           orderby open is null
           select open is null
               ? new BillThread(bill.Id, one.Group, one.Name, TitleFor(bill), Readers.GroupOnly, null)
               : new BillThread(bill.Id, one.Group, one.Name, open.Title, open.Readers, open.Thread),
    ];

    /// <summary>
    /// The thread to post in, or why none could be opened. It never has other readers than <see cref="Readers"/> says. Two people who
    /// open it at once get the same one.
    /// </summary>
    /// <param name="execute">Sends the writer's command to a thread.</param>
    public async Task<(ThreadId Thread, Outcome? Failure)> FindOrOpen(
        IGrainFactory grains, ThreadQueries queries, Func<ThreadId, CommandId, ThreadCommand, Task<Outcome>> execute)
    {
        if (Thread is { } known && await grains.FactOf(known) is { } now && (now.Group, now.Bill) == (Group, Bill))
            return (known, null);
        var listed = Item is null && Bill is { } bill ? (await queries.On(bill)).Rows : [];
        if (listed.FirstOrDefault(row => row.Group == Group && row.Readers == Readers && !row.IsClosed) is { } opened)
            return (opened.Thread, null);

        // Each further round needs another thread that exists, so this ends.
        for (var number = 1; ; number++)
        {
            var thread = IdOf(number);
            if (listed.Any(row => row.Thread == thread))
                continue;
            var open = new ThreadCommand.Open(Group, Bill, Title, Readers) { ForItem = Item };
            var outcome = await execute(thread, new(Guid.NewGuid().ToString("N")), open);
            if (outcome is Outcome.Recorded)
                return (thread, null);

            // Programs choose their own ids, so a thread under this one may be anyone's.
            if (await grains.SettledFactOf(thread) is not { } there)
                return (thread, outcome);
            if (there.Group == Group && there.Bill == Bill && there.Readers == Readers && !there.IsRemoved)
                return (thread, null);
        }
    }

    /// <summary>The id of the group's first, second or later thread that is opened this way: everyone arrives at the same.</summary>
    public ThreadId IdOf(int number) => Item?.NewThread(Group, number) ?? DerivedThreadId.Of($"{Bill?.Value}", Group, number);

    private static string TitleFor(BillRow bill) =>
        PostWords.Short($"{bill.Number}: {bill.Subject}".TrimEnd('.', ' ', ':'), ThreadDecider.MaxTitleLength);
}
