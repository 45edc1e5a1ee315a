using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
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
    private Dictionary<MeetingId, Watch<MeetingView>> earlier = [];
    private ImmutableList<MeetingView> earlierViews = [];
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
        {
            model = new(id, (commandId, command) => Show(Execute(id, commandId, command)), press => Show(Receive(press)), StateHasChanged);
            (watch, roster, meetings, elections, notes) = (null, null, null, null, null);
        }

        isMissing = !id.IsAcceptable;
        if (isMissing)
            return;

        watch = await Watch(id, present: true);
        Update();
        var wantsAll = new Uri(Navigation.Uri).Query.Contains("view=full", StringComparison.Ordinal);
        if (watch is { View: { } view, Viewer: { } viewer } && MeetingVisibility.OnlyWatches(viewer, view) && !wantsAll)
            Navigation.NavigateTo($"/meetings/{id}/watch", forceLoad: true, replace: true);
        if (watch.View is { Plan: { } plan } shown)
        {
            var past = shown.State is Meeting.Adjourned ? shown : null;
            roster = await WatchIndex($"groups/{plan.Group}", past is null ? "roster" : $"roster of {id}",
                cancel => ReadNames(plan.Group, past, cancel), (_, found) => found);
            notes = id.IsPractice ? null : await PrivateNotes.Read(NoteGrains, Me, id, ShowChange);
        }

        if (watch is { View.Plan.Group: var group, Viewer.Profile: var profile } && MeetingRights.MayManage(profile, group))
        {
            meetings = await WatchIndex(MeetingQueries.TopicOf(group), "later", cancel => Meetings.Of(group, cancel), MeetingList.For);
            elections = await WatchIndex(ElectionQueries.TopicOfAll, "unfinished", Elections.Unfinished, (_, found) => found);
        }

        earlier = [];
        foreach (var minutes in MinutesToApprove())
            earlier[minutes] = await Watch(minutes);
        Update();

        // What one has done shows at once, however rarely the pages of a full hall are told.
        async Task<Outcome> Show(Task<Outcome> sending)
        {
            var outcome = await sending;
            ShowChange();
            return outcome;
        }
    }

    /// <summary>Minutes can join the agenda, and a member can be named to preside.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        if (!MinutesToApprove().All(earlier.ContainsKey))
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
            isMissing = watch is { View: not null } or { State: LiveState.Live } || (watch is not null && model!.Room is not null);
            return true;
        }

        var minutes = earlier.Values.Select(one => one.View).OfType<MeetingView>().ToImmutableList();
        if (!minutes.SequenceEqual(earlierViews, ReferenceEqualityComparer.Instance))
            earlierViews = minutes;
        var sources = new MeetingSources(viewer, watch.State, watch.Presence.Contains(new(Me, PresenceSignal.Here)))
        {
            Roster = roster?.Result,
            Meetings = meetings?.Result,
            Elections = elections?.Result,
            EarlierMinutes = earlierViews,
            Notes = notes,
            NotesByItem = notes?.ByItem,
        };
        var wasMissing = isMissing;
        isMissing = false;
        return model!.Show(view, sources, watch.Presence, Clock.GetUtcNow()) || wasMissing;
    }
}
