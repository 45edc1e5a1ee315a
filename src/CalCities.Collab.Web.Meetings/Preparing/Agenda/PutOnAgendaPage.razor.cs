using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions;
using CalCities.Collab.Security;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>
/// Takes the bills that staff have selected to a meeting. A press goes into the address before it does anything, and the meeting
/// records what it did. So after a lost host the page comes back to the same press, and can finish or undo it. Nothing of the advice
/// is copied: items and discussions read it from the bill's position.
/// </summary>
public sealed partial class PutOnAgendaPage
{
    private readonly Sending sending = new();
    private List<(BillView Bill, Watch<PositionView> Position)> bills = [];
    private IndexWatch<MeetingList>? meetings;
    private Watch<MeetingView>? target;
    private ImmutableArray<GroupRow> bodies = [];
    private Attempt? attempt;
    private string chosen = "";
    private string? said, undone, followedBills;
    private bool publishes, isBusy;

    [SupplyParameterFromQuery(Name = "bills")] private string? Bills { get; set; }
    [SupplyParameterFromQuery(Name = "group")] private string? Group { get; set; }
    [SupplyParameterFromQuery(Name = "meeting")] private string? MeetingInAddress { get; set; }
    [SupplyParameterFromQuery(Name = "press")] private string? PressInAddress { get; set; }
    [SupplyParameterFromQuery(Name = "was")] private string? MarksInAddress { get; set; }
    [SupplyParameterFromQuery(Name = "publish")] private string? PublishInAddress { get; set; }

    [Inject] private LiveTopics Streams { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private ThreadQueries Threads { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private List<BillId> Asked =>
        [.. (Bills ?? "").Split(',').Select(text => MarkInLink.BillOf(text).Number?.Id).OfType<BillId>().Distinct()];

    private string NewMeeting => $"/meetings/new?bills={Uri.EscapeDataString(Bills ?? "")}&group={Uri.EscapeDataString(Group ?? "")}";

    /// <summary>What the meeting has recorded of the press; null while it has nothing.</summary>
    private PutPress? Pressed => target?.View?.Plan is { } plan ? PutPress.In(plan, attempt?.Press) : null;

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
        if (followedBills != Bills)
            ReadAddress();
        List<(BillView, Watch<PositionView>)> found = [];
        foreach (var id in Asked.Take(PutOnAgendaLink.MaxBills))
        {
            if ((await Watch(id)).View is { Number: not null } bill)
                found.Add((bill, await Watch(PositionId.Of(id))));
        }

        bills = found;
        bodies = [.. (await Groups.All()).Where(row => row.Power is GroupPower.Recommends or GroupPower.Decides)];
        target = attempt is null ? null : await Watch(attempt.Meeting);
        meetings = await WatchIndex(MeetingQueries.TopicOfAll, "planned", Meetings.Planned, MeetingList.For);
        if (chosen.Length == 0)
            chosen = Choices.Find(row => row.Group.Value == Group || Choices.Count == 1)?.Meeting.Value ?? "";
    }

    private void ReadAddress()
    {
        followedBills = Bills;
        chosen = MeetingInAddress ?? "";
        publishes = PublishInAddress == "1";
        attempt = null;
        if (new MeetingId(chosen) is { IsAcceptable: true } meeting && PressInAddress is { Length: > 0 } press)
            attempt = new(meeting, press, MarkInLink.Parse(MarksInAddress));
    }

    private Task WriteAddress(Attempt? next)
    {
        attempt = next;
        var address = Navigation.GetUriWithQueryParameters(new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["meeting"] = chosen,
            ["publish"] = publishes ? "1" : null,
            ["press"] = next?.Press,
            ["was"] = next is { MarksBefore.Count: > 0 } ? MarkInLink.Join(next.MarksBefore) : null,
        });
        Navigation.NavigateTo(address, replace: true);
        return FollowAgain();
    }

    private string SentenceOf(PutPress press)
    {
        if (press.IsUndone)
            return isBusy ? "Undoing …" : "Undo was cut short. Press it again to finish.";
        var thereAlready = Asked.Where(bill => press.Added.All(item => item.Text.Bill != bill)).ToList();
        return PutOnAgendaWords.Of(target!.View!.Plan!, press.Added.Length, thereAlready);
    }

    private async Task OneAtATime(Func<Task> work)
    {
        if (isBusy)
            return;
        isBusy = true;
        said = null;
        try
        {
            await work();
        }
        finally
        {
            isBusy = false;
        }
    }

    private async Task Put()
    {
        if (Choices.Find(row => row.Meeting.Value == chosen) is not { } meeting)
        {
            sending.Refuse("Choose the meeting.", "to-meeting");
            return;
        }

        // A press that was cut short goes on under its key, and so finds the discussions that it has opened.
        var begun = attempt ?? new(meeting.Meeting, Guid.NewGuid().ToString("N")[..20], await MarksToChange());
        begun = begun with { Meeting = meeting.Meeting };
        undone = null;
        await WriteAddress(begun);
        List<BillToPut> put = [];
        var refusal = await Track(begun) ?? await FindOrOpenDiscussions(begun, put);
        said = null;
        if (refusal is not null)
            sending.Refuse(refusal.Sentence);
        else if (await Send(begun.Meeting, new MeetingCommand.PutBills(begun.Press, [.. put])))
            return;

        // The meeting has none of it, so the steps before are taken back. Where the outcome is unknown, a second press goes on.
        if ((refusal ?? sending.Refused) == WebRefusals.NotReached)
            return;
        await RemoveDiscussions(meeting.Group, [.. put.Where(bill => bill.IsOpened).Select(bill => bill.Discussion)]);
        await Untrack(begun, kept: []);
        await WriteAddress(null);
    }

    /// <summary>Adds each bill with its discussion to the list, until one is refused.</summary>
    private async Task<Refusal?> FindOrOpenDiscussions(Attempt begun, List<BillToPut> put)
    {
        if (await PlanOf(begun.Meeting) is not { } plan)
            return MeetingRefusals.NoSuchMeeting;
        var open = (await Threads.OpenIn(plan.Group, Gone)).Rows;
        foreach (var (bill, _) in bills)
        {
            var id = bill.Number!.Id;
            var title = PostWords.Short(BillNames.WithSubject(bill), MeetingLimits.MaxTitleLength);
            var text = new ItemText(ItemKind.Action, title, id, Recommends: null, []) { PublishesAdvice = publishes };
            var item = plan.Items.FirstOrDefault(known => known.Text.Bill == id) ?? new AgendaItem(0, text, bill.Number.ToString());
            var own = DerivedThreadId.Of($"{begun.Press}/{id}", plan.Group, number: 1);
            var found = ItemDiscussions.Find(begun.Meeting, plan, item, await StillOpen(open, id), isBeingWritten: true);
            var thread = plan.DiscussionOf(item.Item) ?? found ?? own;
            if (await Grains.FactOf(own) is not null)
                thread = own;
            else if (thread == own && await Open(own, plan.Group, item) is { } refusal)
                return refusal;
            put.Add(new(text, thread, IsOpened: thread == own));
        }

        return null;
    }

    /// <summary>The list may still have a discussion that Undo has just removed.</summary>
    private async Task<DiscussionsFact> StillOpen(ImmutableArray<ThreadRow> listed, BillId bill)
    {
        List<OpenDiscussion> open = [];
        foreach (var row in listed.Where(row => row.Bill == bill))
        {
            if (await Grains.FactOf(row.Thread) is { IsRemoved: false })
                open.Add(new(row.Thread, bill, row.Readers));
        }

        return new([.. open], Earlier: []);
    }

    private Task<Refusal?> Open(ThreadId thread, GroupId group, AgendaItem item)
    {
        var open = new ThreadCommand.Open(group, item.Text.Bill, ItemThreads.TitleFor(item), Readers.GroupOnly) { IsForAgenda = true };
        return Try<ThreadCommand, ThreadEvent>(thread, open);
    }

    /// <summary>The present marks of the bills that came from the review, and that this press is to track.</summary>
    private async Task<List<MarkInLink>> MarksToChange()
    {
        List<MarkInLink> before = [];
        foreach (var wanted in MarkInLink.Parse(Bills))
        {
            var review = (await Streams.Read(wanted.Review, meetings!.Viewer, Gone)).View ?? BillReview.Empty;
            if (review.MarkOf(wanted.Area, wanted.Mark.Bill) is { } now && now != wanted.Mark)
                before.Add(wanted with { Mark = now });
        }

        return before;
    }

    private async Task<Refusal?> Track(Attempt begun)
    {
        var changes = from wanted in MarkInLink.Parse(Bills)
                      join before in begun.MarksBefore on wanted.Mark.Bill equals before.Mark.Bill
                      group new MarkChange(wanted.Mark, before.Mark.Verdict) by (wanted.Review, wanted.Area);
        foreach (var inArea in changes)
        {
            var mark = new BillReviewCommand.Mark(inArea.Key.Area, [.. inArea]);
            if (await Try<BillReviewCommand, BillReviewEvent>(inArea.Key.Review, mark) is { } refusal)
                return refusal;
        }

        return null;
    }

    private async Task<Refusal?> Try<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await ExecuteOneOfMany(to, command, waiting => said = waiting);
        return outcome is Outcome.Recorded ? null : (outcome as Outcome.Refused)?.Refusal ?? WebRefusals.NotReached;
    }

    private async Task<MeetingPlan?> PlanOf(MeetingId meeting) => (await Streams.Read(meeting, meetings!.Viewer, Gone)).View?.Plan;

    private Task<bool> Send(MeetingId meeting, MeetingCommand command) =>
        sending.Send(command, (id, sent) => Execute(meeting, id, sent), "");

    /// <summary>One press, and the marks that its bills had in the review before it tracked them.</summary>
    private sealed record Attempt(MeetingId Meeting, string Press, IReadOnlyList<MarkInLink> MarksBefore);
}
