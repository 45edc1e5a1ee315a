using System.Collections.Frozen;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings;

/// <summary>How the people of a group's roster are named; shared by all who look.</summary>
internal sealed record SeatNames(FrozenDictionary<string, string> ByMember, FrozenDictionary<string, string> Divisions)
{
    /// <summary>Where each stands on the body's roster, which is the order of its roll: chair, vice chair, then by city.</summary>
    public FrozenDictionary<string, int> Order { get; private init; } = FrozenDictionary<string, int>.Empty;

    public static FrozenDictionary<string, string> None => FrozenDictionary<string, string>.Empty;

    public static SeatNames Of(IReadOnlyCollection<RosterRow> rows) => Of(rows, [], []);

    /// <summary>As <see cref="MeetingSeat.Called"/> on the roll: where cities vote, the city first.</summary>
    private static string NameOf(RosterRow row) => row is { By.IsCity: true, City: { } city } ? $"{city} ({row.Name ?? row.Office})" : row.DisplayName;

    /// <summary>Divisions: those of the cities that the roster's people come from.</summary>
    public static SeatNames Of(IReadOnlyCollection<RosterRow> rows, IEnumerable<CityRow> cities, IEnumerable<GroupRow> groups)
    {
        var names = groups.ToDictionary(row => row.Group, row => row.Name);
        var divisions = cities.Where(city => names.ContainsKey(city.Division)).DistinctBy(city => city.Name, StringComparer.Ordinal).ToDictionary(city => city.Name, city => names[city.Division], StringComparer.Ordinal);
        return new(rows.ToFrozenDictionary(row => row.Member.Value, NameOf, StringComparer.Ordinal),
            rows.Where(row => row.City is { } city && divisions.ContainsKey(city)).ToFrozenDictionary(row => row.Member.Value, row => divisions[row.City!], StringComparer.Ordinal))
        {
            Order = rows.Index().ToFrozenDictionary(row => row.Item.Member.Value, row => row.Index, StringComparer.Ordinal),
        };
    }
}

/// <summary>The room of one meeting: before it the agenda, in it floor, vote, speakers and roll, after it the record.</summary>
public sealed partial class MeetingPage : LiveComponent
{
    private Watch<MeetingView>? watch;
    private IndexWatch<SeatNames>? roster;
    private IndexWatch<MeetingList>? meetings;
    private Room? room;
    private bool looked;
    private string actsFor = "";
    private int lastVote;
    private ITimer? resting;
    private long looks;
    private Spoken? spoken;
    private MotionNeeds needs = new();
    private ElementReference told;
    private string said = "";
    private bool isTelling;

    [Parameter, EditorRequired] public required string Id { get; set; }

    private bool IsPresent => room?.Mine is { Attendance: Attendance.Present };

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;

    protected override async Task Follow()
    {
        var id = new MeetingId(Id);
        if (!id.IsAcceptable)
        {
            (watch, looked) = (null, true);
            return;
        }

        watch = await Watch<MeetingSight, MeetingView, MeetingEvent>(id.Stream, present: true);
        looked = true;
        if (watch.View?.Plan is { } plan)
            roster = await WatchIndex($"groups/{plan.Group}", "roster", async cancel => SeatNames.Of(await Named(plan.Group), await Cities.All(cancel), await Groups.All()), (_, found) => found);
        if (watch is { View.Plan.Group: var group, Viewer.Standing: var standing } && MeetingRights.MayKeep(standing, group))
            meetings = await WatchIndex(MeetingQueries.TopicOf(group), "later", cancel => Meetings.Of(group, cancel), (_, found) => found);
        Look();
    }

    /// <summary>The body's roster, and who leads it from outside.</summary>
    private async Task<List<RosterRow>> Named(GroupId group) =>
        [.. (await Groups.Roster(group)).Concat(group == GroupId.Assembly ? await Groups.Leaders() : []).DistinctBy(row => row.Member)];

    /// <summary>In a hall of hundreds each ballot would have every page drawn anew, and the drawing keep the ballots waiting.</summary>
    private const int Hall = 150;

    private static readonly TimeSpan HallLooksEvery = TimeSpan.FromSeconds(1);

    protected override bool ShouldRender()
    {
        var before = room;
        Look();
        if (before?.Session is not { Vote: { } then, Roll.Seats.Count: > Hall } || room?.Session?.Vote is not { } now || now.Vote != then.Vote || now.Method != then.Method || IsMine(before, room, now.Vote))
            return Looked();
        var left = HallLooksEvery - Clock.GetElapsedTime(looks);
        if (left <= TimeSpan.Zero)
            return Looked();
        resting ??= Clock.CreateTimer(_ => _ = InvokeAsync(StateHasChanged), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        resting.Change(left, Timeout.InfiniteTimeSpan);
        return false;
    }

    private bool Looked()
    {
        looks = Clock.GetTimestamp();
        return true;
    }

    /// <summary>Something of this person's own has changed: that shows at once.</summary>
    private static bool IsMine(Room before, Room now, int vote) =>
        before.Mine != now.Mine || now.MayPreside || now.KeepsRoll || now.Mine is { Seat.Holder: var seat } && before.View.BallotOf(vote, seat) != now.View.BallotOf(vote, seat);

    public override ValueTask DisposeAsync()
    {
        resting?.Dispose();
        return base.DisposeAsync();
    }

    private void Say(string sentence)
    {
        (said, isTelling) = (sentence, true);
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
            room = null;
            return;
        }

        // Whom the clerk entered something for last is not whom the next vote is for.
        if (view.Session is { Votes.LastVote: var vote } && vote != lastVote)
            (lastVote, actsFor) = (vote, "");
        // Each meeting counts its motions from 1.
        if (room?.View.Meeting != view.Meeting)
            (needs, spoken) = (new(StateHasChanged), null);
        var connected = watch.Passing.Select(passing => passing.Member.Value).ToHashSet(StringComparer.Ordinal);
        room = new Room(view, Me, viewer.Standing, Clock.GetUtcNow(), roster?.Result?.ByMember ?? SeatNames.None, connected, (command, act) => Execute(view.Meeting, command, act))
        {
            Divisions = roster?.Result?.Divisions ?? SeatNames.None,
            Order = roster?.Result?.Order ?? FrozenDictionary<string, int>.Empty,
            GroupMeetings = meetings?.Result?.Rows ?? [],
            Needs = needs,
            Say = Say,
            ActsFor = actsFor.Length > 0 ? new MemberId(actsFor) : null,
        };
        spoken = Spoken.After(spoken, room);
    }
}
