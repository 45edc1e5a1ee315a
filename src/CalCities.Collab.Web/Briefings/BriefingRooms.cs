using System.Runtime.CompilerServices;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;

namespace CalCities.Collab.Briefings;

/// <summary>A room at one moment, and the way to the next. IsBeat: every line is to hear something, or proxies close it.</summary>
internal sealed class RoomMoment(
    BriefingView view, BriefingPhase phase, RoomNews listeners, RoomNews moderators, bool isBeat, Task<RoomMoment> next)
{
    public bool IsBeat => isBeat;

    public Task<RoomMoment> Next => next;

    public BriefingPlan Plan => view.Plan!;

    public bool IsOver => phase == BriefingPhase.Over;

    public Registration? RegistrationOf(Actor who) => view.Of(who);

    public Circle CircleOf(Actor who) => BriefingRights.CircleOf(who, view);

    public RoomNews For(Circle circle) => circle >= Circle.Moderators ? moderators : listeners;
}

/// <summary>The briefings that someone on this host has open. Each is drawn once for all of them, and notes who is present.</summary>
internal sealed class BriefingRooms(
    LiveTopics topics, IDoor door, IServiceScopeFactory scopes, TimeProvider clock, ILogger<BriefingRooms> logger)
{
    /// <summary>A thousand votes in a second are four messages to each listener.</summary>
    private static readonly TimeSpan DrawEvery = TimeSpan.FromMilliseconds(250);

    /// <summary>Three times a minute, so that a line that blinks loses none.</summary>
    private static readonly TimeSpan BeatEvery = TimeSpan.FromSeconds(20);

    private readonly Dictionary<BriefingId, OpenRoom> open = [];

    /// <summary>The room's moments from now on. They are present while they read them.</summary>
    public async IAsyncEnumerable<RoomMoment> Attend(BriefingId id, AttendeeId attendee, [EnumeratorCancellation] CancellationToken cancel)
    {
        var room = Enter(id, attendee);
        try
        {
            for (var moment = await room.Latest.WaitAsync(cancel); ; moment = await moment.Next.WaitAsync(cancel))
                yield return moment;
        }
        finally
        {
            lock (open)
                room.Present.Remove(attendee);
        }
    }

    private static TaskCompletionSource<RoomMoment> NewMoment() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private OpenRoom Enter(BriefingId id, AttendeeId attendee)
    {
        lock (open)
        {
            if (!open.TryGetValue(id, out var room))
            {
                var first = NewMoment();
                open[id] = room = new() { Latest = first.Task };
                using (ExecutionContext.SuppressFlow())
                    _ = Task.Run(() => Keep(id, room, first));
            }
            room.Present.Add(attendee);
            room.HasNewcomer = true;
            return room;
        }
    }

    private async Task Keep(BriefingId id, OpenRoom room, TaskCompletionSource<RoomMoment> next)
    {
        var glance = new Glance();
        var topic = topics.Join<BriefingView, BriefingEvent>(id.Stream, glance);
        try
        {
            await topic.Ready;
            // A renderer asks for scoped services, which the Development environment refuses outside a scope.
            await using var scope = scopes.CreateAsyncScope();
            var listeners = new RoomDrawing(id, Circle.Listeners, scope.ServiceProvider);
            var moderators = new RoomDrawing(id, Circle.Moderators, scope.ServiceProvider);
            var (drawn, beat) = (default((long, BriefingPhase)), clock.GetTimestamp());
            for (; IsAttended(id, room); await Task.Delay(DrawEvery, clock))
            {
                var (view, version, _) = topic.Now;
                var (phase, isBeat) = (view.PhaseAt(clock.GetUtcNow()), clock.GetElapsedTime(beat) >= BeatEvery);
                if (isBeat)
                    beat = clock.GetTimestamp();
                if (phase == BriefingPhase.Live && (isBeat || room.HasNewcomer))
                    NotePresent(id, room);
                if (drawn == (version, phase) && !isBeat)
                    continue;
                var (forListeners, forModerators, due) = (await listeners.Next(view, phase), await moderators.Next(view, phase), next);
                (drawn, next, room.Latest) = ((version, phase), NewMoment(), due.Task);
                due.SetResult(new(view, phase, forListeners, forModerators, isBeat, next.Task));
            }
        }
        catch (Exception failure) // Its listeners' lines end, and they come back to a new room.
        {
            logger.LogError(failure, "The room of {Briefing} stopped.", id);
            lock (open)
                open.Remove(id);
        }
        next.SetCanceled();
        topic.Leave(glance);
    }

    private bool IsAttended(BriefingId id, OpenRoom room)
    {
        lock (open)
            return room.Present.Count > 0 || !open.Remove(id);
    }

    /// <summary>The drawing doesn't wait for it, and what is lost is said again with the next beat.</summary>
    private void NotePresent(BriefingId id, OpenRoom room)
    {
        BriefingCommand present;
        lock (open)
            (present, room.HasNewcomer) = (new BriefingCommand.NotePresent([.. room.Present]), false);
        _ = door.Execute(new Actor.Program("room"), id, new(Guid.NewGuid().ToString("N")), present);
    }

    private sealed class OpenRoom
    {
        public required Task<RoomMoment> Latest { get; set; }

        /// <summary>Once for each open page.</summary>
        public List<AttendeeId> Present { get; } = [];

        public bool HasNewcomer { get; set; }
    }
}
