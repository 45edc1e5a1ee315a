namespace CalCities.Collab.Threads;

/// <summary>
/// What one member has begun and how far they have read, for nobody but them; its key is the member's id. Of all this only the latest
/// matters, so it is Orleans grain storage and no log. A draft is stored before the answer.
/// </summary>
[Alias("threads.IDeskGrain")]
public interface IDraftsAndMarksGrain : IGrainWithStringKey
{
    /// <summary>The longest text of a draft, four posts' worth: what one pastes too long is kept until one has shortened it.</summary>
    public const int MaxTextLength = 4 * ThreadDecider.MaxBodyLength;

    /// <summary>The draft at a place (a thread, or a post that is being edited), or null.</summary>
    [Alias("Draft")]
    Task<Draft?> Draft(string place);

    /// <summary>All of the member's drafts, the one last changed last.</summary>
    [Alias("Drafts")]
    Task<ImmutableList<Draft>> AllDrafts();

    /// <summary>Keeps a draft unless a later revision of that place is kept already; an empty one is put away. False: too long, or no place.</summary>
    [Alias("Save")]
    Task<bool> Save(Draft draft);

    /// <summary>Counts a file that the member is about to upload; false if there have been too many in the last ten minutes.</summary>
    [Alias("CountUpload")]
    Task<bool> CountUpload();

    /// <summary>Puts a draft away, if the one at that place is still of this command.</summary>
    [Alias("PutAway")]
    Task Delete(string place, CommandId command);

    /// <summary>What the member has read of each of these threads.</summary>
    [Alias("ReadIn")]
    Task<ImmutableDictionary<ThreadId, Versions>> ReadIn(ImmutableArray<ThreadId> threads);

    /// <summary>The member has read these versions too. A host that is killed may lose the last minute's marks.</summary>
    [Alias("MarkSeen")]
    Task MarkRead(ThreadId thread, Versions seen);

    /// <summary>Puts back what the member had read.</summary>
    [Alias("SetRead")]
    Task SetRead(ThreadId thread, Versions read);

    /// <summary>The post of this version is new again.</summary>
    [Alias("MarkUnread")]
    Task MarkUnread(ThreadId thread, long version);
}

/// <summary>
/// A post that isn't sent yet. Revision grows with each change (the writer's clock in milliseconds). The command and post ids are the
/// draft's from its first word on, so sending it twice posts once.
/// </summary>
[GenerateSerializer, Immutable, Alias("threads.draft")]
public sealed record Draft(
    string Place, long Revision, CommandId Command, PostId Post, string Text, Stance Stance, PostId? InReplyTo, Quote? Quote,
    ImmutableArray<MemberId> Mentions)
{
    /// <summary>Files that are stored already; null for none.</summary>
    [Id(9)]
    public ImmutableArray<Attachment>? Attachments { get; init; }

    /// <summary>For an edit, which of the post's texts it was begun from; 0 is the first.</summary>
    [Id(10)]
    public int? Replaces { get; init; }
}

/// <inheritdoc />
[GrainType("desk")]
internal sealed class DraftsAndMarksGrain(
    [PersistentState("drafts", GrainLog.StorageName)] IPersistentState<DeskDrafts> drafts,
    [PersistentState("marks", GrainLog.StorageName)] IPersistentState<DeskMarks> marks,
    TimeProvider clock) : Grain, IDraftsAndMarksGrain
{
    /// <summary>Someone who begins more forgets the first; the oldest goes.</summary>
    public const int MaxDrafts = 20;

    /// <summary>A session's threads of someone who follows everything; the least recently read goes.</summary>
    public const int MaxMarks = 500;

    public const int MaxPlaceLength = 120;

    /// <summary>In ten minutes: six posts full of files. A file that is never posted takes room for 30 days.</summary>
    public const int MaxUploads = 30;

    private static readonly TimeSpan UploadWindow = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan StoreMarksEvery = TimeSpan.FromMinutes(1);

    private readonly Queue<long> uploads = new();
    private long? marksStoredAt;
    private IGrainTimer? storingMarks;

    public Task<Draft?> Draft(string place) => Task.FromResult(drafts.State.Drafts.Find(draft => string.Equals(draft.Place, place, StringComparison.Ordinal)));

    public Task<ImmutableList<Draft>> AllDrafts() => Task.FromResult(drafts.State.Drafts);

    public async Task<bool> Save(Draft draft)
    {
        if (draft.Place is not { Length: > 0 and <= MaxPlaceLength } || draft.Text is not { Length: <= IDraftsAndMarksGrain.MaxTextLength } || draft.Mentions is { IsDefault: false, Length: > ThreadDecider.MaxMentions })
            return false;
        var before = await Draft(draft.Place);
        if (before is not null && (before.Revision >= draft.Revision))
            return true;
        await Store(draft);
        return true;
    }

    public Task<bool> CountUpload()
    {
        while (uploads.TryPeek(out var oldest) && clock.GetElapsedTime(oldest) >= UploadWindow)
            uploads.Dequeue();
        if (uploads.Count >= MaxUploads)
            return Task.FromResult(false);
        uploads.Enqueue(clock.GetTimestamp());
        return Task.FromResult(true);
    }

    public async Task Delete(string place, CommandId command)
    {
        var kept = drafts.State.Drafts.RemoveAll(draft => string.Equals(draft.Place, place, StringComparison.Ordinal) && draft.Command == command);
        if (kept.Count == drafts.State.Drafts.Count)
            return;
        drafts.State = new DeskDrafts(kept);
        await drafts.WriteStateAsync();
    }

    public Task<ImmutableDictionary<ThreadId, Versions>> ReadIn(ImmutableArray<ThreadId> threads) =>
        Task.FromResult(threads.Distinct().ToImmutableDictionary(thread => thread, ReadOf));

    public Task MarkRead(ThreadId thread, Versions seen) => SetRead(thread, ReadOf(thread).With(seen.Runs));

    public Task MarkUnread(ThreadId thread, long version) => SetRead(thread, ReadOf(thread).Without(version));

    public async Task SetRead(ThreadId thread, Versions read)
    {
        if (read.Runs.SequenceEqual(ReadOf(thread).Runs))
            return;
        var kept = marks.State.Marks.RemoveAll(mark => mark.Thread == thread).Add(new DeskMark(thread, 0) { Read = read });
        marks.State = new DeskMarks(kept.Count > MaxMarks ? kept.RemoveAt(0) : kept);
        if (marksStoredAt is { } last && StoreMarksEvery - clock.GetElapsedTime(last) is { Ticks: > 0 } wait)
            storingMarks ??= this.RegisterGrainTimer(StoreMarks, wait, StoreMarksEvery);
        else
            await StoreMarks();
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        storingMarks is null ? Task.CompletedTask : StoreMarks();

    private async Task StoreMarks()
    {
        await marks.WriteStateAsync();
        storingMarks?.Dispose();
        (marksStoredAt, storingMarks) = (clock.GetTimestamp(), null);
    }

    private Task Store(Draft draft)
    {
        var kept = drafts.State.Drafts.RemoveAll(other => string.Equals(other.Place, draft.Place, StringComparison.Ordinal));
        if (draft is not { Text: "", InReplyTo: null, Quote: null, Stance: Stance.None, Attachments: null })
            kept = kept.Add(draft);
        drafts.State = new DeskDrafts(kept.Count > MaxDrafts ? kept.RemoveAt(0) : kept);
        return drafts.WriteStateAsync();
    }

    private Versions ReadOf(ThreadId thread) =>
        marks.State.Marks.Find(mark => mark.Thread == thread) is { } mark ? mark.Read ?? Versions.UpTo(mark.Version) : Versions.None;
}

/// <summary>Drafts, the one last changed last.</summary>
[GenerateSerializer, Immutable, Alias("threads.desk-drafts")]
internal sealed record DeskDrafts(ImmutableList<Draft> Drafts)
{
    public DeskDrafts() : this([]) { }
}

/// <summary>Read marks, the thread last read last.</summary>
[GenerateSerializer, Immutable, Alias("threads.desk-marks")]
internal sealed record DeskMarks(ImmutableList<DeskMark> Marks)
{
    public DeskMarks() : this([]) { }
}

/// <summary>What was read of a thread. A mark of the first released format has no runs, and means all up to its version.</summary>
[GenerateSerializer, Immutable, Alias("threads.desk-mark")]
internal sealed record DeskMark(ThreadId Thread, long Version)
{
    [Id(2)]
    public Versions? Read { get; init; }
}
