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
    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private LiveTopics LiveTopics { get; set; } = null!;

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

    private Task SaveNotesForMinutes() =>
        model is { MinutesNotes.IsUnsaved: true } ? model.MinutesNotes.SaveChanges() : Task.CompletedTask;

    /// <summary>Reads the names on the group's roster. An adjourned meeting also gets the names that its minutes use.</summary>
    private async Task<SeatNames> ReadNames(GroupId group, MeetingView? adjourned, CancellationToken cancel)
    {
        var names = await SeatNames.Read(Groups, group, await Cities.All(cancel));
        return adjourned is null ? names : names.With(await MinutesPaper.NamesOf(adjourned, LiveTopics, cancel));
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
        privateNotes = id.IsPractice ? null : await PrivateNotes.Read(Grains, Me, id, ShowChange);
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

    /// <summary>Passes the latest watched values to the model. Returns false if the page would look the same.</summary>
    private bool UpdateModel()
    {
        if (watch is not { View: { Plan: not null } view, Viewer: { } viewer })
        {
            // There is nothing to show. Unless the meeting is still loading, it doesn't exist or is hidden from her.
            var hasLoaded = watch is { View: not null } or { State: LiveState.Live };
            var wasShownUntilNow = model?.Room is not null;
            isMissing |= hasLoaded || wasShownUntilNow;
            return true;
        }

        var wasMissing = isMissing;
        isMissing = false;
        var hasChanged = model!.Show(view, GatherSources(watch, viewer), watch.Presence, Clock.GetUtcNow());
        return hasChanged || wasMissing;
    }

    /// <summary>The model compares these sources with the previous ones, and has the whole page drawn again if they differ.</summary>
    private MeetingSources GatherSources(Watch<MeetingView> meeting, Viewer viewer)
    {
        var isBrowserConnected = meeting.Presence.Contains(new(Me, PresenceSignal.Here));
        return new MeetingSources(viewer, meeting.State, isBrowserConnected)
        {
            Roster = roster?.Result,
            Meetings = meetings?.Result,
            Elections = elections?.Result,
            EarlierMinutes = CurrentMinutesViews(),
            PrivateNotes = privateNotes,
            PrivateNotesSnapshot = privateNotes?.ByItem,
        };
    }

    /// <summary>Returns the same list object for as long as the views in it are the same.</summary>
    private ImmutableList<MeetingView> CurrentMinutesViews()
    {
        var views = minutesWatches.Values.Select(minutesWatch => minutesWatch.View).OfType<MeetingView>().ToImmutableList();
        if (!views.SequenceEqual(minutesViews, ReferenceEqualityComparer.Instance))
            minutesViews = views;
        return minutesViews;
    }
}
