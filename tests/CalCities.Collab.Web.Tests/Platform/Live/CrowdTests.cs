using CalCities.Collab.Groups;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings;
using static CalCities.Collab.Live.MemoryLog;

namespace CalCities.Collab.Live;

/// <summary>A topic that hundreds have open.</summary>
[Quick]
public sealed class CrowdTests
{
    private const int Pages = 500;

    private static readonly int Full = SharedStream<GroupView, GroupEvent>.MaxPresent;
    private static readonly TimeSpan Pause = Pages * PresenceList.PauseForEachPage;
    private static readonly GroupId Eq = new("eq");

    private readonly MemoryLog log = new();
    private readonly MemberId chair;
    private readonly MemoryStream<GroupEvent> group;

    public CrowdTests()
    {
        (chair, group) = (log.Join("eq-chair"), log.Of<GroupEvent>(Eq.Stream));
        group.Append(chair, new GroupEvent.Founded("Environmental Quality", GroupKind.PolicyCommittee, "Air, water and climate."));
    }

    [Fact]
    public async Task In_a_crowd_who_comes_is_told_once_a_second_and_an_event_at_once()
    {
        var pages = await Open(Pages);
        group.Append(chair, new GroupEvent.SeatFilled(chair, Role.Chair));
        await Told(() => pages.All(page => page.Version == 2));

        var (came, began) = (0, log.Clock.GetTimestamp());
        HashSet<int> shown = [];
        await Until(() =>
        {
            _ = group.Signal(new PresenceSignal(new MemberId($"m{came++}"), PresenceSignal.Here));
            log.Clock.Advance(ChangeNotifier.Interval);
            shown.Add(pages[0].Presence.Length);
            return shown.Count > 3;
        });
        Assert.True(log.Clock.GetElapsedTime(began) >= Pause, $"Told three times while {came} came.");

        log.Clock.Advance(ChangeNotifier.Interval);
        group.Append(chair, new GroupEvent.SeatFilled(new("m0"), Role.Member));
        log.Clock.Advance(ChangeNotifier.Interval);
        await Until(() => pages.All(page => page.Version == 3));
    }

    [Fact]
    public async Task A_meeting_lists_more_people_than_other_streams()
    {
        var assembly = new MeetingId("assembly").Stream;
        var topic = log.Topics.Join<MeetingView, MeetingEvent>(assembly, new OneTimeReader());
        await topic.Ready;

        foreach (var number in Enumerable.Range(0, Full + 1))
            await log.Of<MeetingEvent>(assembly).Signal(new PresenceSignal(new($"m{number}"), PresenceSignal.Here));

        Assert.Equal(Full + 1, topic.Presence.Current.Length);
    }

    [Fact]
    public async Task An_event_does_not_bring_forward_who_came_so_that_marks_no_hidden_ballot()
    {
        await Open(Pages);
        await using var program = await log.Topics.Open(Eq, chair, Take, false, default);
        program.NotifyAtOnce();
        await group.Signal(new PresenceSignal(new("first"), PresenceSignal.Here));
        await group.Signal(new PresenceSignal(new("second"), PresenceSignal.Here));

        group.Append(chair, new GroupEvent.SeatFilled(chair, Role.Chair));
        await Until(() => program.Version == 2);

        Assert.Equal([new PresenceSignal(new("first"), PresenceSignal.Here)], program.Presence);
        await Told(() => program.Presence.Length == 2);
    }

    [Fact]
    public async Task A_full_hall_still_sees_who_is_writing()
    {
        var page = (await Open(1))[0];
        for (var i = 0; i < Full; i++)
            await group.Signal(new PresenceSignal(new MemberId($"m{i}"), PresenceSignal.Here));

        await group.Signal(new PresenceSignal(chair, PresenceSignal.Writing));

        await Told(() => page.Presence.Contains(new PresenceSignal(chair, PresenceSignal.Writing)));
    }

    [Fact]
    public async Task A_meeting_knows_of_a_delegate_who_comes_after_a_thousand_guests()
    {
        var stream = new MeetingId("assembly").Stream;
        var topic = log.Topics.Join<MeetingView, MeetingEvent>(stream, new OneTimeReader());
        await topic.Ready;
        for (var i = 0; i < Full; i++)
            await log.Of<MeetingEvent>(stream).Signal(new PresenceSignal(new MemberId($"m{i}"), PresenceSignal.Here));

        topic.Presence.Arrive(chair);

        await Until(() => topic.Presence.Current.Contains(new PresenceSignal(chair, PresenceSignal.Here)));
    }

    [Fact]
    public async Task A_program_is_told_of_each_event_while_the_clock_stands_and_pages_wait()
    {
        var page = (await Open(1))[0];
        await using var program = await log.Topics.Open(Eq, chair, Take, false, default);
        program.NotifyAtOnce();

        for (var version = 2; version <= 10; version++)
        {
            group.Append(chair, new GroupEvent.SeatFilled(new MemberId($"m{version}"), Role.Member));
            await Until(() => program.Version == version);
        }

        await Told(() => page.Version == 10);
    }

    private static Task Take(Action step)
    {
        step();
        return Task.CompletedTask;
    }

    private Task<Watch<GroupView>[]> Open(int pages) => Task.WhenAll(Enumerable.Range(0, pages)
        .Select(_ => log.Topics.Watch(Eq, chair, Take)));

    private Task Told(Func<bool> reached) => Until(() =>
    {
        log.Clock.Advance(ChangeNotifier.Interval);
        return reached();
    });
}
