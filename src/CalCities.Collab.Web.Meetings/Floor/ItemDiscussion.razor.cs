using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// It follows the meeting from item to item, but never away from a half-written post. That stays in its own box until its writer
/// sends it or goes on.
/// </summary>
public sealed partial class ItemDiscussion
{
    /// <summary>A browser hands over what was typed within three seconds, and also once it is back on the line.</summary>
    private static readonly TimeSpan UntilDraftIsSaved = TimeSpan.FromSeconds(5);

    /// <summary>The discussions that her first posts have started, by item. The meeting records each a moment later.</summary>
    private readonly Dictionary<int, ThreadId> started = [];

    /// <summary>A draft is put away only after its post is recorded.</summary>
    private readonly HashSet<PostId> posted = [];

    /// <summary>Where she has been, which includes a discussion that the chair has since replaced.</summary>
    private readonly List<WritingPlace> visited = [];

    /// <summary>The place of the item that is up, and the one on her screen.</summary>
    private WritingPlace? current, shown;

    private List<(WritingPlace Place, string Text)> unsent = [];
    private DateTimeOffset mayBeUnsavedUntil;
    private ITimer? nextLook;
    private ElementReference heading;
    private string? postedElsewhere;
    private bool isAskedFor, hasReadDrafts;

    /// <summary>Her own first post has opened the discussion, and is on its way there.</summary>
    private bool isStarting;

    [Parameter, EditorRequired] public required Room Room { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;

    private AgendaItem? Up => Room is { IsSitting: true, View.Meeting.IsPractice: false } ? Room.Item : null;

    private bool IsLeftBehind => !isStarting && shown?.IsSameAs(current) == false;

    private bool HasOwnWriting => shown is not null || unsent.Count > 0 || postedElsewhere is not null;

    private bool WaitsToBeAsked => !isAskedFor && (Room.IsHall || Room.Plan.Group == GroupId.Assembly);

    private List<MemberId> Unheard => Room.IsSitting
        ? [.. Room.Session!.Speakers.Unheard.Where(seat => Room.Session.Roll.Find(seat) is { IsPresent: true })]
        : [];

    public override ValueTask DisposeAsync()
    {
        nextLook?.Dispose();
        return base.DisposeAsync();
    }

    protected override async Task Follow()
    {
        if (Room.View.Meeting.IsPractice || WaitsToBeAsked)
            return;
        var now = CurrentPlace();
        if (hasReadDrafts && (shown?.IsSameAs(now) ?? now is null))
        {
            current = now;
            shown = now;
            return;
        }

        var drafts = await Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value).AllDrafts();
        var texts = drafts.Where(draft => !posted.Contains(draft.Post) && !string.IsNullOrWhiteSpace(draft.Text))
            .ToDictionary(draft => draft.Place, draft => draft.Text, StringComparer.Ordinal);
        if (current?.IsSameAs(now) == false)
            postedElsewhere = null;
        current = now;
        if (shown is null || !StaysAt(shown, texts))
            shown = now;
        if (shown is not null && !visited.Exists(shown.IsSameAs))
            visited.Add(shown);
        unsent =
        [
            .. from place in visited.Concat(WritingPlace.AllIn(Room)).DistinctBy(place => place.DraftPlace, StringComparer.Ordinal)
               where texts.ContainsKey(place.DraftPlace) && place.DraftPlace != shown?.DraftPlace
               select (place, texts[place.DraftPlace]),
        ];
        hasReadDrafts = true;
    }

    protected override void Reconnected() => NoteWriting();

    private WritingPlace? CurrentPlace()
    {
        if (Up is not { } item)
            return null;
        var thread = Room.Plan.DiscussionOf(item.Item);
        if (thread is null && started.TryGetValue(item.Item, out var own))
            thread = own;
        return WritingPlace.Of(Room, item, thread);
    }

    /// <summary>While her last keys may not be saved yet, it stays and looks again.</summary>
    private bool StaysAt(WritingPlace place, Dictionary<string, string> texts)
    {
        if (IsRecusedFrom(place.Item))
            return false;
        if (texts.ContainsKey(place.DraftPlace))
            return true;
        var wait = mayBeUnsavedUntil - Clock.GetUtcNow();
        if (wait <= TimeSpan.Zero)
            return false;
        nextLook?.Dispose();
        nextLook = Clock.CreateTimer(_ => _ = InvokeAsync(FollowAgain), null, wait, Timeout.InfiniteTimeSpan);
        return true;
    }

    /// <summary>On the consent calendar a member takes part in the rest, so the room's own test isn't enough.</summary>
    private bool IsRecusedFrom(AgendaItem item)
    {
        if (!Room.IsSitting || Room.Session!.Business.IsFinished(item.Item))
            return false;
        return Room.Session.Roll.RecusalOf(Room.Me, item.Item) is not null || (Room.IsRecused && item.Item == Room.Item?.Item);
    }

    private InMeeting SettingOf(Room room, WritingPlace place)
    {
        var item = place.Item.Item;
        var called = room.View.CalledAt(item) ?? room.Now;
        return new(room.View.Meeting, called, room.TakingPartIn(item), IsVoting: room.Session!.Vote is not null)
        {
            Events = ItemEvents.Of(room.View, item),
            Writing = NoteWriting,
            Posted = post => NotePosted(place, post),
        };
    }

    private Task AskFor()
    {
        isAskedFor = true;
        return FollowAgain();
    }

    /// <summary>Null goes back to the item that is up.</summary>
    private async Task GoTo(WritingPlace? place)
    {
        shown = place;
        postedElsewhere = null;
        hasReadDrafts = false;
        mayBeUnsavedUntil = default;
        await heading.FocusAsync();
        await FollowAgain();
    }

    private async Task<Outcome> SendFirstPost(ThreadId to, CommandId id, ThreadCommand command)
    {
        isStarting = true;
        var outcome = await Execute(to, id, command);
        isStarting = command is ThreadCommand.Open && outcome is Outcome.Recorded;
        if (outcome is not Outcome.Recorded)
            StateHasChanged();
        return outcome;
    }

    private void NoteWriting() => mayBeUnsavedUntil = Clock.GetUtcNow() + UntilDraftIsSaved;

    private void NoteStarted(WritingPlace place, ThreadId thread, PostId post)
    {
        started[place.Item.Item] = thread;
        NotePosted(place with { Thread = thread }, post);
    }

    private void NotePosted(WritingPlace place, PostId post)
    {
        posted.Add(post);
        mayBeUnsavedUntil = default;
        if (!place.IsSameAs(CurrentPlace()))
            postedElsewhere = FormattableString.Invariant($"Your earlier text on item {Room.Plan.NumberOf(place.Item.Item)} was posted.");
        if (shown?.IsSameAs(CurrentPlace()) == false)
            _ = InvokeAsync(FollowAgain);
    }
}
