using CalCities.Collab.Kernel;

namespace CalCities.Collab.Bills;

/// <summary>
/// How far one member has read the changes of their bills; its key is the member's id. Like a thread's read marks it is grain storage,
/// since only its latest value matters. No page uses it; it stays for programs written against a release.
/// </summary>
[Alias("bills.INewsMarkGrain")]
public interface INewsMarkGrain : IGrainWithStringKey
{
    /// <summary>Null before their first look.</summary>
    [Alias("Mark")]
    Task<NewsMark?> Mark();

    /// <summary>Stores this mark unless there is one, and returns the one that holds.</summary>
    [Alias("Begin")]
    Task<NewsMark> Begin(NewsMark first);

    /// <summary>The member has read this too. Returns all that they have read.</summary>
    [Alias("Add")]
    Task<NewsMark> Add(NewsMark read);

    /// <summary>Goes back to an earlier mark.</summary>
    [Alias("Restore")]
    Task<NewsMark> Restore(NewsMark earlier);
}

/// <inheritdoc />
[GrainType("news-mark")]
internal sealed class NewsMarkGrain([PersistentState("news-mark", GrainLog.StorageName)] IPersistentState<StoredNewsMark> stored)
    : Grain, INewsMarkGrain
{
    public Task<NewsMark?> Mark() => Task.FromResult(stored.State.Mark);

    public async Task<NewsMark> Begin(NewsMark first) => stored.State.Mark ?? await Restore(first);

    public Task<NewsMark> Add(NewsMark read) => Restore((stored.State.Mark ?? read).Plus(read));

    public async Task<NewsMark> Restore(NewsMark earlier)
    {
        stored.State = new(earlier);
        await stored.WriteStateAsync();
        return earlier;
    }
}

[GenerateSerializer, Immutable, Alias("bills.stored-news-mark")]
internal sealed record StoredNewsMark(NewsMark? Mark)
{
    public StoredNewsMark() : this(Mark: null) { }
}
