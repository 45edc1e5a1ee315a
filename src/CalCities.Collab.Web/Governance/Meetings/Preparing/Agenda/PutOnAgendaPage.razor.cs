using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Security;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Takes the bills that staff have selected to a meeting. Each step leaves what is there already, so a second press finishes a first
/// one that was cut short. Nothing of the advice is copied: items and discussions read it from the bill's position.
/// </summary>
public sealed partial class PutOnAgendaPage
{
    private readonly Sending sending = new();
    private readonly List<int> added = [];
    private readonly List<ThreadId> opened = [];
    private List<(BillView Bill, Watch<PositionView> Position)> bills = [];
    private IndexWatch<MeetingList>? meetings;
    private ImmutableArray<GroupRow> bodies = [];
    private Done? done;
    private string chosen = "";
    private string? said;
    private bool publishes, isBusy;

    [SupplyParameterFromQuery(Name = "bills")] private string? Bills { get; set; }
    [SupplyParameterFromQuery(Name = "group")] private string? Group { get; set; }

    [Inject] private LiveTopics Streams { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private ThreadQueries Threads { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private List<BillId> Asked => [.. (Bills ?? "").Split(',').Select(id => new BillId(id).Number?.Id).OfType<BillId>().Distinct()];

    private string NewMeeting => $"/meetings/new?bills={string.Join(',', Asked)}&group={Uri.EscapeDataString(Group ?? "")}";

    private List<MeetingRow> Choices =>
    [
        .. from row in meetings?.Result?.Rows ?? []
           where row.Starts > Clock.GetUtcNow() && bodies.Any(body => body.Group == row.Group)
           orderby row.Starts
           select row,
    ];

    private string? Obstacle => this switch
    {
        { meetings.Viewer.Profile: { } profile } when !PositionRights.MayAdvise(profile) =>
            "Only league staff put bills on an agenda here. A chair adds items on the meeting’s page.",
        { Asked.Count: > PutOnAgendaLink.MaxBills } => $"Select up to {PutOnAgendaLink.MaxBills} bills at a time.",
        { meetings.Result: not null, bills: [] } => "Select the bills first.",
        _ => null,
    };

    protected override async Task Follow()
    {
        List<(BillView, Watch<PositionView>)> found = [];
        foreach (var id in Asked.Take(PutOnAgendaLink.MaxBills))
        {
            if ((await Watch(id)).View is { Number: not null } bill)
                found.Add((bill, await Watch(PositionId.Of(id))));
        }

        (bills, bodies) = (found, [.. (await Groups.All()).Where(row => row.Power is GroupPower.Recommends or GroupPower.Decides)]);
        meetings = await WatchIndex(MeetingQueries.TopicOfAll, "planned", Meetings.Planned, MeetingList.For);
        if (chosen.Length == 0)
            chosen = Choices.Find(row => row.Group.Value == Group || Choices.Count == 1)?.Meeting.Value ?? "";
    }

    private async Task Put()
    {
        if (Choices.Find(row => row.Meeting.Value == chosen) is not { } meeting)
        {
            sending.Refuse("Choose the meeting.", "to-meeting");
            return;
        }

        if (isBusy)
            return;
        (isBusy, said) = (true, null);
        if (await AddItems(meeting.Meeting) is { } plan && await OpenDiscussions(meeting.Meeting, plan) is { } threads
            && await Send(meeting.Meeting, new MeetingCommand.AskForStances(threads, IsReminder: false)))
        {
            var ours = plan.Items.Where(item => added.Contains(item.Item)).Select(item => item.Text.Bill).ToList();
            var thereAlready = bills.Select(one => one.Bill.Number!.Id).Where(bill => !ours.Contains(bill)).ToList();
            done = new(meeting.Meeting, PutOnAgendaWords.Of(plan, bills.Count - thereAlready.Count, thereAlready));
        }

        (isBusy, said) = (false, null);
    }

    /// <summary>The agenda with them, or null if they were refused.</summary>
    private async Task<MeetingPlan?> AddItems(MeetingId meeting)
    {
        var before = await ItemsOf(meeting);
        ImmutableArray<ItemText> items =
        [
            .. from one in bills
               let id = one.Bill.Number!.Id
               where before.All(item => item.Text.Bill != id)
               let title = PostWords.Short(BillNames.WithSubject(one.Bill), MeetingLimits.MaxTitleLength)
               select new ItemText(ItemKind.Action, title, id, Recommends: null, []) { PublishesAdvice = publishes },
        ];
        if (!await Send(meeting, new MeetingCommand.AddItems([], items)))
            return null;
        var plan = await PlanOf(meeting);
        added.AddRange(plan?.Items.Where(item => items.Any(text => text.Bill == item.Text.Bill)).Select(item => item.Item) ?? []);
        return plan;
    }

    private async Task<ImmutableArray<ThreadId>?> OpenDiscussions(MeetingId meeting, MeetingPlan plan)
    {
        var (existing, threads) = (await Threads.OpenIn(plan.Group, Gone), ImmutableArray<ThreadId>.Empty);
        foreach (var item in plan.Items.Where(item => Asked.Any(bill => bill == item.Text.Bill)))
        {
            var target = ItemThreads.NewFor(meeting, plan.Group, plan.GroupName, item) with
            {
                Thread = ItemThreads.Find(existing, meeting, plan.Group, item)?.Thread,
            };
            var (thread, failure) = await target.FindOrOpen(Grains, Threads, Open);
            if (failure is not null)
            {
                var why = (failure as Outcome.Refused)?.Refusal ?? WebRefusals.NotReached;
                sending.Refuse($"The items are on the agenda, but {item.BillNumber} has no discussion yet. {why.Sentence}");
                return null;
            }

            threads = threads.Add(thread);
        }

        return threads;
    }

    private async Task<Outcome> Open(ThreadId thread, CommandId id, ThreadCommand command)
    {
        var outcome = await ExecuteOneOfMany(thread, (ThreadCommand.Open)command with { IsForAgenda = true }, Say);
        if (outcome is Outcome.Recorded)
            opened.Add(thread);
        return outcome;
    }

    /// <summary>What the public has seen stays, and so does what a member has answered.</summary>
    private async Task Undo(Done put)
    {
        var plan = await PlanOf(put.Meeting);
        var posted = plan?.Published.Where(item => added.Contains(item.Item)).ToList() ?? [];
        foreach (var item in added.Where(item => plan?.Find(item) is not null).Except(posted.Select(item => item.Item)))
        {
            if (!await Send(put.Meeting, new MeetingCommand.RemoveItem(item)))
                return;
        }

        var kept = 0;
        foreach (var id in opened)
        {
            var thread = (await Streams.Read(id, meetings!.Viewer, Gone)).View;
            var stays = thread is null || thread.Speakers.Any(member => member != Me)
                || posted.Exists(item => item.Text.Bill == thread.Head!.Bill);
            if (stays || await ExecuteOneOfMany(id, new ThreadCommand.Remove(), Say) is not Outcome.Recorded)
                kept++;
        }

        said = posted.Count + kept == 0
            ? "Undone."
            : $"Undone, but {Plural.Of(posted.Count, "posted item")} and {Plural.Of(kept, "discussion")} in use stay.";
        done = null;
        added.Clear();
        opened.Clear();
    }

    private void Say(string waiting) => said = waiting;

    private async Task<ImmutableArray<AgendaItem>> ItemsOf(MeetingId meeting) => (await PlanOf(meeting))?.Items ?? [];

    private async Task<MeetingPlan?> PlanOf(MeetingId meeting) => (await Streams.Read(meeting, meetings!.Viewer, Gone)).View?.Plan;

    private Task<bool> Send(MeetingId meeting, MeetingCommand command) =>
        sending.Send(command, (id, sent) => Execute(meeting, id, sent), "");

    private sealed record Done(MeetingId Meeting, string Sentence);
}
