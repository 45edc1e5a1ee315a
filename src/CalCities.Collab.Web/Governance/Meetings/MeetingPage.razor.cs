using System.Collections.Frozen;
using System.Collections.Immutable;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings;

/// <summary>The room of one meeting: before it the agenda, in it floor, vote, speakers and roll, after it the record.</summary>
public sealed partial class MeetingPage : LiveComponent
{
    private Watch<MeetingView>? watch;
    private IndexWatch<SeatNames>? roster;
    private IndexWatch<MeetingList>? meetings;
    private IndexWatch<ElectionList>? elections;
    private Room? room;
    private PrivateNotes? notes;
    private bool looked, callsRoll;
    private string actsFor = "";
    private int lastVote;
    private ImmutableArray<Passing> passing;
    private long version;

    /// <summary>A browser that is back on the line has all drawn anew, so that its clocks are set by the present time.</summary>
    private bool isHere;
    private Spoken? spoken;
    private MotionNeeds needs = new();
    private ElementReference told;

    /// <summary>What the last press did. It stays while that holds: leaving with the focus, it would pull the next button away.</summary>
    private (string? Sentence, object? At) said;
    private bool isTelling;

    /// <summary>All that the page rests on but how an open vote stands and who is connected: most of its cards rest on no more.</summary>
    private object setting = new();

    [Parameter, EditorRequired] public required string Id { get; set; }

    private bool IsPresent => room?.Mine is { Attendance: Attendance.Present };

    /// <summary>The packet's address, once there is something in it.</summary>
    private string? Packet => room is { View.Meeting.IsPractice: false, View.State: not Meeting.Cancelled } && room.Plan.Items.Any()
        ? PacketEndpoints.AddressOf(room.View.Meeting, false)
        : null;

    /// <summary>For the chair the floor comes first, unless she is entering a sheet.</summary>
    private bool IsPaperLast => room is { HasConsole: true, Session.Vote: null or { TakenOnPaper: null } };

    private object? Stage => room is { Session: { } now }
        ? (room.View.Meeting, now.Phase, now.Item, now.Vote?.Vote, room.Mine?.Attendance, room.IsRecused)
        : null;

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private ElectionQueries Elections { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;
    [Inject] private IGrainFactory NoteGrains { get; set; } = null!;
    [Inject] private LiveTopics Streams { get; set; } = null!;

    private async Task<SeatNames> ReadNames(GroupId group, MeetingView? past, CancellationToken cancel)
    {
        var names = await SeatNames.Read(Groups, group, await Cities.All(cancel));
        return past is null ? names : names.With(await MinutesPaper.NamesOf(past, Streams, cancel));
    }

    protected override async Task Follow()
    {
        var id = new MeetingId(Id);
        if (!id.IsAcceptable)
        {
            (watch, looked) = (null, true);
            return;
        }

        watch = await Watch(id, present: true);
        looked = true;
        var wantsAll = new Uri(Navigation.Uri).Query.Contains("view=full", StringComparison.Ordinal);
        if (watch is { View: { } view, Viewer: { } viewer } && MeetingSight.OnlyWatches(viewer, view) && !wantsAll)
            Navigation.NavigateTo($"/meetings/{id}/watch", forceLoad: true, replace: true);
        if (watch.View is { Plan: { } plan } shown)
        {
            var past = shown.State is Meeting.Adjourned ? shown : null;
            roster = await WatchIndex($"groups/{plan.Group}", past is null ? "roster" : $"roster of {id}",
                cancel => ReadNames(plan.Group, past, cancel), (_, found) => found);
            notes = id.IsPractice ? null : await PrivateNotes.Read(NoteGrains, Me, id, StateHasChanged);
        }

        if (watch is { View.Plan.Group: var group, Viewer.Standing: var standing } && MeetingRights.MayKeep(standing, group))
        {
            meetings = await WatchIndex(MeetingQueries.TopicOf(group), "later", cancel => Meetings.Of(group, cancel), (_, found) => found);
            elections = await WatchIndex(ElectionQueries.TopicOfAll, "unfinished", Elections.Unfinished, (_, found) => found);
        }
    }

    protected override bool ShouldRender()
    {
        var (before, others) = (Shown, passing);
        Look();
        var onlyGuestsCameOrWent = passing != others && Shown == before && !isTelling;
        return !onlyGuestsCameOrWent;
    }

    private (object Setting, long Version, object? Connected) Shown => (setting, version, room?.Connected);

    /// <summary>What one has done shows at once, however rarely the pages of a full hall are told.</summary>
    private async Task<Outcome> Send(MeetingId meeting, CommandId id, MeetingCommand command)
    {
        var outcome = await Execute(meeting, id, command);
        StateHasChanged();
        return outcome;
    }

    private void SetCallsRoll(bool isOn)
    {
        callsRoll = isOn;
        StateHasChanged();
    }

    private void Say(string sentence)
    {
        Look();
        (said, isTelling) = ((sentence, Stage), true);
        StateHasChanged();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!isTelling)
            return;
        isTelling = false;
        if (room is { IsSitting: true })
            await told.FocusAsync();
    }

    /// <summary>Takes one moment of what is watched: all parts of the page show that one.</summary>
    private void Look()
    {
        if (watch is not { View: { Plan: not null } view, Viewer: { } viewer })
        {
            (room, setting) = (null, new());
            return;
        }

        // Whom the clerk entered something for last is not whom the next vote is for.
        if (view.Session is { Votes.LastVote: var vote } && vote != lastVote)
            (lastVote, actsFor) = (vote, "");
        // Each meeting counts its motions from 1.
        if (room?.View.Meeting != view.Meeting)
            (needs, spoken) = (new(StateHasChanged), null);
        if (passing != watch.Passing)
            isHere = watch.Passing.Contains(new(Me, Passing.Here));
        (passing, version) = (watch.Passing, watch.Version);
        var now = (view.Meeting, view.LastPublic, view.Hidden.Length, viewer, watch.State, isHere,
            roster?.Result, meetings?.Result, elections?.Result, actsFor, notes?.ByItem, callsRoll);
        if (!now.Equals(setting))
            setting = now;
        var connected = view.Session is { } session ? SharedRoll.Connected(session.Roll, passing) : FrozenSet<string>.Empty;
        room = new Room(view, Me, viewer.Standing, Clock.GetUtcNow(), roster?.Result?.ByMember ?? SeatNames.None, connected,
            (id, command) => Send(view.Meeting, id, command))
        {
            Divisions = roster?.Result?.Divisions ?? SeatNames.None,
            Order = roster?.Result?.Order ?? FrozenDictionary<string, int>.Empty,
            GroupMeetings = meetings?.Result?.Rows ?? [],
            OpenElections = [.. (elections?.Result?.Rows ?? []).Where(row => row.Meeting == Id).Select(row => row.Title)],
            Officers = roster?.Result?.Officers ?? [],
            Notes = notes,
            CallsRoll = callsRoll,
            SetCallsRoll = SetCallsRoll,
            Needs = needs,
            Say = Say,
            ActsFor = actsFor.Length > 0 ? new MemberId(actsFor) : null,
        };
        spoken = Spoken.After(spoken, room);
        if (said.At is not null && !said.At.Equals(Stage))
            said = default;
    }
}
