using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

// The ways in which a bill gets onto the consent calendar without anyone typing a recommendation.
public sealed partial class League
{
    private readonly HashSet<BillId> reviewed = [];

    private void Review(int which, int how)
    {
        var bill = Subjects[which % 2];
        var words = WordsOn(Eq, how);
        Must(PositionId.Of(bill).Stream, new PositionCommand.Recommend(words, "An analysis"), Staff);
        reviewed.Add(bill);
        Tell($"Staff recommend “{words.InWords()}” on {NumberOf(bill)}.");
    }

    /// <summary>The clerk changes nothing but the kind of an item.</summary>
    private void MakeConsent(GroupId body, int which, int how)
    {
        if (Pick(Planned(body), how) is not { } meeting)
            return;
        var forAction = Business(meeting).Where(one => one.Text is { Kind: ItemKind.Action, Resolution: null, Proposed: null });
        if (Pick(forAction.Where(one => !Matter.IsBeforeVoters(one.Text.Bill)), which) is not { } item)
            return;

        var change = new MeetingCommand.ChangeItem(item.Item, item.Text with { Kind = ItemKind.Consent });
        if (!Try(meeting.Meeting.Stream, change, Clerk))
            return;
        Tell($"The clerk of {meeting.Meeting} changes {item.Text.Title} to Consent.");
        var changed = View(meeting.Meeting).Plan!.Find(item.Item)!.Text;
        if (changed is { Bill: { } bill, Recommends: null, PublishesAdvice: false } && reviewed.Contains(bill))
            Seen.Add(new("Staff’s recommendation is dropped", $"{changed.Title} is on the consent calendar without it."));
    }

    /// <summary>An agenda isn't posted with two staff recommendations on a bill, so the clerk gives its items the first.</summary>
    private void SettleRecommendations(MeetingId meeting)
    {
        var recommending = View(meeting).Plan!.Items.Where(item => StaffRecommendations.In(item) is not null || item.Text.PublishesAdvice);
        foreach (var onBill in recommending.GroupBy(item => item.Text.Bill))
        {
            var words = onBill.Select(StaffRecommendations.In).FirstOrDefault(own => own is not null);
            foreach (var item in onBill.Where(one => words is not null && one.Text.Recommends != words))
            {
                var settled = item.Text with { Recommends = words, PublishesAdvice = false };
                if (Try(meeting.Stream, new MeetingCommand.ChangeItem(item.Item, settled), Clerk))
                    Tell($"The clerk of {meeting} changes staff’s recommendation in {item.Text.Title}.");
            }
        }
    }

    private void StoreOldConsent(MeetingId meeting, int how)
    {
        var title = FormattableString.Invariant($"Topic {Model.Written.Count + 1}");
        var bill = Bills[1];
        var clerk = new Byline("Clerk", null, null, Duty.Clerk);
        var item = new AgendaItem(View(meeting).Plan!.LastItem + 1, new(ItemKind.Consent, title, bill, null, []), NumberOf(bill));
        Hub.Store(meeting.Stream, new MeetingEvent.ItemAdded(item, clerk), Clerk);
        Model.Written[title] = bill;
        Tell($"An earlier release put {title} on the consent calendar of {meeting}, without a recommendation.");

        var plan = View(meeting).Plan!;
        if (how % 2 == 0 || plan.Revision == 0 || Hub.Now > plan.Starts.AddHours(-plan.NoticeHours))
            return;
        Hub.Store(meeting.Stream, new MeetingEvent.AgendaPosted(plan.Revision + 1, plan.Items, InTime: true, clerk), Clerk);
        Tell($"It posted that agenda again.");
    }
}
