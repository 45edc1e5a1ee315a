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
    private PrivateNotes? notes;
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
            if (model is { Notes.IsUnsaved: true })
                await model.Notes.SaveChanges();
        }
        finally
        {
            await base.DisposeAsync();
        }
    }

    /// <summary>Reads the names on the group's roster. An adjourned meeting also gets the names that its minutes use.</summary>
    private async Task<SeatNames> ReadNames(GroupId group, MeetingView? adjourned, CancellationToken cancel)
    {
        var names = await SeatNames.Read(Groups, group, await Cities.All(cancel));
        return adjourned is null ? names : names.With(await MinutesPaper.NamesOf(adjourned, Streams, cancel));
    }

    protected override async Task Follow()
    {
        var id = new MeetingId(Id);
        if (model?.Meeting != id)
            StartOver(id);

        isMissing = !id.IsAcceptable;
        if (isMissing)
            return;

        watch = await Watch(id, present: true);
        UpdateModel();
        if (BelongsInGallery())
            Navigation.NavigateTo($"/meetings/{id}/watch", forceLoad: true, replace: true);

        if (watch.View is { Plan: { } plan } view)
        {
            await FollowRosterAndNotes(id, plan.Group, view);
            if (watch.Viewer is { } viewer && MeetingRights.MayManage(viewer.Profile, plan.Group))
                await FollowMeetingsAndElections(plan.Group);
        }

        minutesWatches = [];
        foreach (var earlierMeeting in MinutesToApprove())
            minutesWatches[earlierMeeting] = await Watch(earlierMeeting);
        UpdateModel();
    }

    private void StartOver(MeetingId id)
    {
        model = new MeetingModel(id, (commandId, command) => Send(id, commandId, command), changed: StateHasChanged);
        watch = null;
        roster = null;
        meetings = null;
        elections = null;
        notes = null;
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

        // Pages that ask for the same topic and name share one result, so an adjourned meeting's roster needs a name of its own.
        var name = adjourned is null ? "roster" : $"roster of {id}";
        roster = await WatchIndex(topic: $"groups/{group}", name, cancel => ReadNames(group, adjourned, cancel), ShowToEveryone);
        notes = id.IsPractice ? null : await PrivateNotes.Read(NoteGrains, Me, id, ShowChange);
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
        model!.Note(answered);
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
        return room.Plan.Items.Select(item => item.Text.Recommends?.Approves).OfType<MeetingId>();
    }

    protected override void ShowChange()
    {
        var hasChanged = UpdateModel();
        if (hasChanged)
            StateHasChanged();
    }

    private bool IsStillLoading()
    {
        if (watch is null)
            return true;

        var hasAnswered = watch.View is not null || watch.State == LiveState.Live;
        var wasShownBefore = model!.Room is not null;
        return !hasAnswered && !wasShownBefore;
    }

    /// <summary>Passes the latest watched values to the model. Returns false if the page would look the same.</summary>
    private bool UpdateModel()
    {
        if (watch is not { View: { Plan: not null } view, Viewer: { } viewer })
        {
            // A meeting that has loaded but can't be shown either doesn't exist or is hidden from her.
            isMissing = !IsStillLoading();
            return true;
        }

        var minutes = minutesWatches.Values.Select(minutesWatch => minutesWatch.View).OfType<MeetingView>().ToImmutableList();

        // The old list is kept while its items are the same, so that the model sees no change.
        if (!minutes.SequenceEqual(minutesViews, ReferenceEqualityComparer.Instance))
            minutesViews = minutes;

        var isHere = watch.Presence.Contains(new(Me, PresenceSignal.Here));
        var sources = new MeetingSources(viewer, watch.State, isHere)
        {
            Roster = roster?.Result,
            Meetings = meetings?.Result,
            Elections = elections?.Result,
            EarlierMinutes = minutesViews,
            Notes = notes,
            NotesByItem = notes?.ByItem,
        };
        var wasMissing = isMissing;
        isMissing = false;
        var hasChanged = model!.Show(view, sources, watch.Presence, Clock.GetUtcNow());
        return hasChanged || wasMissing;
    }
}
