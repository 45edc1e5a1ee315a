using CalCities.Collab.Cities;
using CalCities.Collab.Desks;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings.Preparing.PlannedAbsences;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Conditions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Preparing.Checklist;

public sealed partial class ReadyDesk
{
    private readonly Sending sending = new();
    private Watch<MeetingView>? meeting;
    private (GroupView? Group, Expected Expected) counted = (null, Expected.Nobody);
    private CityDivisions? divisions;
    private Readiness? readiness;
    private int chosen;
    private bool isByDivision;

    [Parameter, EditorRequired] public required string Id { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    protected override async Task Follow()
    {
        var watch = await Watch(new MeetingId(Id));
        if (watch is not { View.Plan: { Group: var slug } plan, Viewer: { } viewer } || !MeetingRights.MayManage(viewer.Profile, slug)
            || (await Watch(slug)).View is not { } group)
        {
            (meeting, readiness) = (watch, null);
            return;
        }

        if (!ReferenceEquals(counted.Group, group))
            counted = (group, await Expected.Read(group, Groups));
        divisions ??= await CityDivisions.Read(Cities, Groups, Gone);
        List<DebatedItem> items = [];
        foreach (var item in plan.Items)
        {
            if (plan.DiscussionOf(item.Item) is { } recorded && (await Watch(recorded)).View is { } thread)
                items.Add(new(item, thread, SharedConditions.Of(thread, group)));
        }

        (meeting, readiness) = (watch, Readiness.Of(plan, counted.Expected, divisions, items.DistinctBy(item => item.Thread.Id)));
        if (chosen == 0)
            chosen = items.MaxBy(item => item.Thread.Stances.Count)?.Item.Item ?? 0;
    }

    private static DeskColumn<ReadyMember>[] ColumnsOf(Readiness ready) =>
    [
        new("Member", row => row.Person.DisplayName) { Link = row => $"/people/{row.Person.Member}" },
        new("Coming", row => row.Answer switch { Rsvp.Coming => "Yes", Rsvp.NotComing => "No", _ => "No answer" }) { CanGroup = true },
        .. ready.Items.DistinctBy(item => item.Name, StringComparer.Ordinal)
            .Select(item => new DeskColumn<ReadyMember>(item.Name, row => Readiness.StanceOf(row, item)) { CanGroup = true }),
        new("Division", row => row.Division) { CanGroup = true },
        new("City size", row => row.CitySize) { CanGroup = true, SortBy = row => CitySizes.InOrder.IndexOf(row.CitySize) },
    ];

    private List<(string, int, StanceTally)> Breakdown(Readiness ready, DebatedItem item)
    {
        var groups = isByDivision
            ? ready.Members.GroupBy(member => member.Division, StringComparer.Ordinal)
                .OrderBy(members => members.Key, SearchText.Alphabetical)
            : ready.Members.GroupBy(member => member.CitySize, StringComparer.Ordinal)
                .OrderBy(members => CitySizes.InOrder.IndexOf(members.Key));
        return [.. groups.Select(members => (members.Key, members.Count(), Readiness.Tally(members, item)))];
    }

    private Task<bool> Remind(Readiness ready) => sending.Send<MeetingCommand>(
        new MeetingCommand.AskForStances([.. ready.Items.Select(item => item.Thread.Id)], IsReminder: true),
        (id, command) => Execute(new MeetingId(Id), id, command),
        "Each member who lacks a stance gets one email, with the items that she hasn’t answered.");
}
