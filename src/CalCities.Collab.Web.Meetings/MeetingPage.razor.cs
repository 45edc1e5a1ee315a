using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Record.Minutes;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings;

/// <summary>Watches one meeting for <see cref="MeetingModel"/>, and draws it as the chair's stage or a member's page.</summary>
public sealed partial class MeetingPage : LiveComponent
{
    private Watch<MeetingView>? watch;
    private IndexWatch<SeatNames>? roster;
    private IndexWatch<MeetingList>? meetings;
    private IndexWatch<ElectionList>? elections;

    /// <summary>The earlier meetings whose minutes this meeting is to approve.</summary>
    private Dictionary<MeetingId, Watch<MeetingView>> minutesWatches = [];

    private ImmutableList<MeetingView> minutesViews = [];
    private PrivateNotes? privateNotes;
    private MeetingModel? model;
    private bool isMissing;

    [Parameter, EditorRequired] public required string Id { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private ElectionQueries Elections { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;
    [Inject] private IGrainFactory NoteGrains { get; set; } = null!;
    [Inject] private LiveTopics Streams { get; set; } = null!;

    /// <summary>Saves the notes for the minutes, since a tab can be closed while someone is still typing them.</summary>
    public override async ValueTask DisposeAsync()
    {
        try
        {
            await SaveNotesForMinutes();
        }
        finally
        {
            await base.DisposeAsync();
        }
    }

    private Task SaveNotesForMinutes() => model is { Notes.IsUnsaved: true } ? model.Notes.SaveChanges() : Task.CompletedTask;

    /// <summary>Reads the names on the group's roster. An adjourned meeting also gets the names that its minutes use.</summary>
    private async Task<SeatNames> ReadNames(GroupId group, MeetingView? adjourned, CancellationToken cancel)
    {
        var names = await SeatNames.Read(Groups, group, await Cities.All(cancel));
        return adjourned is null ? names : names.With(await MinutesPaper.NamesOf(adjourned, Streams, cancel));
    }

    /// <summary>Starts this page's watches. It runs again when a parameter changes, and after FollowAgain.</summary>
    protected override async Task Follow()
    {
        var id = new MeetingId(Id);
        if (model?.Meeting != id)
            await StartOver(id);

        isMissing = !id.IsAcceptable;
        if (isMissing)
            return;

        watch = await Watch(id, announcePresence: true);
        UpdateModel();
        if (BelongsInGallery())
            Navigation.NavigateTo($"/meetings/{id}/watch", forceLoad: true, replace: true);

        if (watch.View is { Plan: { } plan } view)
        {
            await FollowRosterAndNotes(id, plan.Group, view);
            if (watch.Viewer is { } viewer && MeetingRights.MayManage(viewer.Profile, plan.Group))
                await FollowMeetingsAndElections(plan.Group);
        }

        Dictionary<MeetingId, Watch<MeetingView>> earlierMeetings = [];
        foreach (var earlierMeeting in MinutesToApprove())
            earlierMeetings[earlierMeeting] = await Watch(earlierMeeting);
        minutesWatches = earlierMeetings;
        UpdateModel();
    }

    private async Task StartOver(MeetingId id)
    {
        await SaveNotesForMinutes();
        model = new MeetingModel(id, (commandId, command) => Send(id, commandId, command), changed: StateHasChanged);
        watch = null;
        roster = null;
        meetings = null;
        elections = null;
        privateNotes = null;
    }

    /// <summary>The gallery is the spectators' page. A spectator belongs there, unless she asked for the full page.</summary>
    private bool BelongsInGallery()
    {
        if (watch is not { View: { } view, Viewer: { } viewer })
            return false;

        var wantsFullPage = new Uri(Navigation.Uri).Query.Contains("view=full", StringComparison.Ordinal);
        return MeetingVisibility.OnlyWatches(viewer, view) && !wantsFullPage;
    }

    private async Task FollowRosterAndNotes(MeetingId id, GroupId group, MeetingView view)
    {
        var adjourned = view.State is Meeting.Adjourned ? view : null;

        // Pages with the same key share one result. An adjourned meeting adds names to the roster, so it needs a key of its own.
        var cacheKey = adjourned is null ? "roster" : $"roster of {id}";
        roster = await WatchIndex(topic: $"groups/{group}", cacheKey, cancel => ReadNames(group, adjourned, cancel), ShowToEveryone);
        privateNotes = id.IsPractice ? null : await PrivateNotes.Read(NoteGrains, Me, id, ShowChange);
    }

    private async Task FollowMeetingsAndElections(GroupId group)
    {
        var topic = MeetingQueries.TopicOf(group);
        meetings = await WatchIndex(topic, name: "meetings", cancel => Meetings.Of(group, cancel), visibility: MeetingList.For);
        elections = await WatchIndex(ElectionQueries.TopicOfAll, name: "unfinished", Elections.Unfinished, ShowToEveryone);
    }

    private static T ShowToEveryone<T>(Viewer viewer, T list) => list;

    /// <summary>The sender sees her own command at once, even in a large meeting, where pages are updated only at intervals.</summary>
    private async Task<Outcome> Send(MeetingId meeting, CommandId id, MeetingCommand command)
    {
        var outcome = await Execute(meeting, id, command);
        ShowChange();
        return outcome;
    }

    private void ShowAnswer(AnsweredPress answered)
    {
        UpdateModel();
        model!.ShowPressOutcome(answered);
        StateHasChanged();
    }

    /// <summary>Starts watching more minutes when their approval is added to the agenda, or when this member takes the chair.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        var areAllWatched = MinutesToApprove().All(minutesWatches.ContainsKey);
        if (!areAllWatched)
            await FollowAgain();
    }

    /// <summary>The earlier meetings whose minutes are on the agenda for approval. Only the chair's stage needs them.</summary>
    private IEnumerable<MeetingId> MinutesToApprove()
    {
        if (model?.Room is not { Role.HasStage: true } room)
            return [];

        // An item's recommended motion can be to approve an earlier meeting's minutes.
        var recommendedMotions = room.Plan.Items.Select(item => item.Text.Recommends);
        return recommendedMotions.Select(motion => motion?.Approves).OfType<MeetingId>();
    }

    protected override void ShowChange()
    {
        var hasChanged = UpdateModel();
        if (hasChanged)
            StateHasChanged();
    }

    /// <summary>Tells a meeting that doesn't exist, or is hidden from her, from one that is still loading.</summary>
    private bool IsKnownToBeMissing()
    {
        if (watch is null)
            return false;

        var hasLoaded = watch.View is not null || watch.State == LiveState.Live;
        var wasShownUntilNow = model!.Room is not null;
        return hasLoaded || wasShownUntilNow;
    }

    /// <summary>Passes the latest watched values to the model. Returns false if the page would look the same.</summary>
    private bool UpdateModel()
    {
        if (watch is not { View: { Plan: not null } view, Viewer: { } viewer })
        {
            isMissing = IsKnownToBeMissing();
            return true;
        }

        var minutes = minutesWatches.Values.Select(minutesWatch => minutesWatch.View).OfType<MeetingView>().ToImmutableList();

        // The old list is kept while its items are the same, so that the model sees no change.
        if (!minutes.SequenceEqual(minutesViews, ReferenceEqualityComparer.Instance))
            minutesViews = minutes;

        // The model is given this only so that it sees a change, and renders everything, when her browser reconnects.
        var isConnected = watch.Presence.Contains(new(Me, PresenceSignal.Here));
        var sources = new MeetingSources(viewer, watch.State, isConnected)
        {
            Roster = roster?.Result,
            Meetings = meetings?.Result,
            Elections = elections?.Result,
            EarlierMinutes = minutesViews,
            PrivateNotes = privateNotes,

            // The notes change in place, so the model needs this snapshot of them to see a change.
            NotesByItem = privateNotes?.ByItem,
        };
        var wasMissing = isMissing;
        isMissing = false;
        var hasChanged = model!.Show(view, sources, watch.Presence, Clock.GetUtcNow());
        return hasChanged || wasMissing;
    }
}
