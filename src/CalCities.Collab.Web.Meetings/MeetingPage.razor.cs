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

    /// <summary>A tab can be closed while the keyboard is still in the notes for the minutes.</summary>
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

    private async Task<SeatNames> ReadNames(GroupId group, MeetingView? past, CancellationToken cancel)
    {
        var names = await SeatNames.Read(Groups, group, await Cities.All(cancel));
        return past is null ? names : names.With(await MinutesPaper.NamesOf(past, Streams, cancel));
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
        Update();
        if (IsOnlyWatching())
            Navigation.NavigateTo($"/meetings/{id}/watch", forceLoad: true, replace: true);
        if (watch.View is { Plan: { } plan } view)
            await FollowRosterAndNotes(id, plan.Group, view);
        if (watch is { View.Plan.Group: var group, Viewer.Profile: var profile } && MeetingRights.MayManage(profile, group))
            await FollowMeetingsAndElections(group);

        minutesWatches = [];
        foreach (var minutes in MinutesToApprove())
            minutesWatches[minutes] = await Watch(minutes);
        Update();
    }

    private void StartOver(MeetingId id)
    {
        model = new MeetingModel(id, (commandId, command) => Send(id, commandId, command), StateHasChanged);
        watch = null;
        roster = null;
        meetings = null;
        elections = null;
        notes = null;
    }

    /// <summary>Someone without a part in the meeting gets the lighter page, unless she asked for this one.</summary>
    private bool IsOnlyWatching()
    {
        if (watch is not { View: { } view, Viewer: { } viewer })
            return false;

        var wantsFullPage = new Uri(Navigation.Uri).Query.Contains("view=full", StringComparison.Ordinal);
        return MeetingVisibility.OnlyWatches(viewer, view) && !wantsFullPage;
    }

    private async Task FollowRosterAndNotes(MeetingId id, GroupId group, MeetingView view)
    {
        var past = view.State is Meeting.Adjourned ? view : null;
        var name = past is null ? "roster" : $"roster of {id}";
        roster = await WatchIndex($"groups/{group}", name, cancel => ReadNames(group, past, cancel), (_, found) => found);
        notes = id.IsPractice ? null : await PrivateNotes.Read(NoteGrains, Me, id, ShowChange);
    }

    private async Task FollowMeetingsAndElections(GroupId group)
    {
        meetings = await WatchIndex(MeetingQueries.TopicOf(group), "later", cancel => Meetings.Of(group, cancel), MeetingList.For);
        elections = await WatchIndex(ElectionQueries.TopicOfAll, "unfinished", Elections.Unfinished, (_, found) => found);
    }

    /// <summary>A person's own command shows at once, although the pages of a full hall hear of changes only now and then.</summary>
    private async Task<Outcome> Send(MeetingId meeting, CommandId id, MeetingCommand command)
    {
        var outcome = await Execute(meeting, id, command);
        ShowChange();
        return outcome;
    }

    private void ShowAnswer(AnsweredPress answered)
    {
        Update();
        model!.Note(answered);
        StateHasChanged();
    }

    /// <summary>Watches any minutes that are newly needed: they were added to the agenda, or this member now presides.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        if (!MinutesToApprove().All(minutesWatches.ContainsKey))
            await FollowAgain();
    }

    private IEnumerable<MeetingId> MinutesToApprove() => model?.Room is { Role.HasStage: true } room
        ? room.Plan.Items.Select(item => item.Text.Recommends?.Approves).OfType<MeetingId>()
        : [];

    protected override void ShowChange()
    {
        if (Update())
            StateHasChanged();
    }

    /// <summary>Passes what is watched to the model. False if the page would look the same.</summary>
    private bool Update()
    {
        if (watch is not { View: { Plan: not null } view, Viewer: { } viewer })
        {
            // There is nothing to show. Unless the meeting is still loading, it doesn't exist or is hidden from her.
            var hasLoaded = watch is { View: not null } or { State: LiveState.Live };
            var wasShown = watch is not null && model!.Room is not null;
            isMissing = hasLoaded || wasShown;
            return true;
        }

        var minutes = minutesWatches.Values.Select(one => one.View).OfType<MeetingView>().ToImmutableList();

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
