using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Asking;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Two bills on a committee's agenda, each with staff's advice and a discussion, as "Put on the agenda" leaves them.</summary>
[Collection(nameof(EmailLeague))]
public sealed class BillsOnAgendaTests(EmailLeague hub) : IAsyncLifetime
{
    private const string Asking = "Where do you stand";
    private static readonly DateTimeOffset Starts = TestClock.Start.AddDays(10);
    private readonly BillObservation[] bills = [OwnBills.Next(), OwnBills.Next()];
    private MailedGroup group = null!;
    private MemberId staff;

    private MeetingId Meeting => new(group.Id.Value);

    public async ValueTask InitializeAsync()
    {
        group = await hub.NewGroup();
        staff = await hub.Host.Join($"{group.Id}-staff", "Legislative Advocate", null, Duty.Staff);
        await hub.Do(staff, Meeting, new MeetingCommand.Schedule(group.Id, "June meeting", false, Starts, new("Hall", "", "", "", true)));
        await hub.Next(group.Ana, "You are invited");
        foreach (var (place, bill) in bills.Index())
        {
            await hub.Host.Do(Bill(place), new BillCommand.Observe(bill));
            await Recommend(place, Position.Support);
            var item = new ItemText(ItemKind.Action, $"Item {place}", Bill(place), null, []) { PublishesAdvice = place == 1 };
            var open = new ThreadCommand.Open(group.Id, Bill(place), item.Title, Readers.GroupOnly) { IsForAgenda = true };
            await hub.Do(staff, Thread(place), open);
            await hub.Do(staff, Meeting, new MeetingCommand.AddItem(item));
        }

        await hub.CaughtUp();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task One_email_has_both_analyses_and_sets_each_stance_and_the_reminder_has_only_what_is_missing()
    {
        using HttpClient anyone = await hub.Host.Browser(null), own = await hub.Host.Browser(group.Ana);
        await Ask(isReminder: false);
        var email = await hub.Next(group.Ana, Asking);
        await hub.Next(group.Ben, Asking);
        Assert.Matches("(?s)Item 0.*Staff recommend: Support.*Analysis 0.*Oppose: .*Item 1.*Analysis 1.*Oppose: ", email.Text);
        Assert.Contains("Take your stance on this and 1 more", (await own.Read("/")).Says("main")[0], StringComparison.Ordinal);

        await anyone.Press(await anyone.Read(email.Link("?pick=2").PathAndQuery), "Confirm: Oppose");
        foreach (var place in new[] { 0, 1 })
            await hub.Do(group.Ben, Thread(place), new ThreadCommand.SetStance(Stance.For));
        await hub.Do(group.Ben, Thread(0), new ThreadCommand.Post(new("p1"), null, null, Stance.For, "Good bill.", []));
        await Ask(isReminder: true);

        var reminder = await hub.Next(group.Ana, "Reminder");
        Assert.Equal(Stance.Against, (await hub.Seen(group.Ana, Thread(0))).StanceOf(group.Ana));
        Assert.Equal((false, true), (Has(reminder.Text, "Item 0"), Has(reminder.Text, "Item 1")));
        await hub.Do(staff, Meeting, new MeetingCommand.Cancel("No quorum"));
        await hub.Next(group.Ana, "canceled");
        await hub.Next(group.Ben, "canceled");
        Assert.DoesNotContain(hub.Server.PassedOver(EmailLeague.AddressOf(group.Ben)), subject => Has(subject, Asking));
        Assert.DoesNotContain(hub.Server.PassedOver(email.To), subject => Has(subject, "New discussion"));
    }

    [Fact]
    public async Task An_item_follows_staffs_advice_until_it_is_posted_and_the_public_gets_only_what_staff_publish()
    {
        using HttpClient anyone = await hub.Host.Browser(null), member = await hub.Host.Browser(group.Ana);
        await Task.WhenAll(Recommend(0, Position.Oppose), Recommend(1, Position.Watch));
        await hub.CaughtUp();
        Assert.Matches("Staff: Oppose Members only.*Staff: Watch Public once posted", await Agenda());

        await hub.Do(staff, Meeting, new MeetingCommand.PostAgenda());
        await Recommend(0, Position.Neutral);
        await hub.CaughtUp();

        Assert.Matches("Staff: Oppose Members only.*Since the posting, staff recommend: Neutral.*Staff: Watch", await Agenda());
        var posted = (await anyone.Read($"/agendas/{Meeting}")).Says("main")[0];
        Assert.Equal((true, false, false), (Has(posted, "Watch"), Has(posted, "Oppose"), Has(posted, "Analysis")));
        Assert.Matches("Staff recommend: Neutral.*Analysis 0", (await member.Read($"/threads/{Thread(0)}")).Says(".staff-advice")[0]);

        async Task<string> Agenda() => (await member.Read($"/meetings/{Meeting}")).Says("ol.agenda")[0];
    }

    [Fact]
    public async Task A_gut_and_amend_reaches_the_members_while_the_bill_is_on_their_agenda()
    {
        using var member = await hub.Host.Browser(group.Ana);
        await hub.Do(staff, Meeting, new MeetingCommand.RemoveItem(2));

        foreach (var (place, bill) in bills.Index())
        {
            var first = SomeBills.After(bill).Versions[0];
            var latest = first with { Id = $"20250AB{bill.Number.Number}98AMD", Order = 98 };
            await hub.Host.Do(Bill(place), new BillCommand.Observe(bill with { Versions = [latest, first] }));
            await hub.Do(staff, Bill(place), new BillCommand.RuleOnRewrite(latest.Id, IsRewrite: true, "It is about the coast now."));
        }

        await hub.CaughtUp();
        var inbox = (await member.Read("/inbox")).Says("main")[0];
        Assert.Equal([true, false], bills.Select(bill => Has(inbox, $"{bill.Number} was amended into a different bill")));
    }

    [Fact]
    public async Task The_request_to_answer_a_motion_and_its_link_end_when_the_meeting_adopts_it()
    {
        using HttpClient anyone = await hub.Host.Browser(null), own = await hub.Host.Browser(group.Ana);
        var words = new MotionWords(Position.Oppose, "", "");
        await hub.Do(group.Chair, Thread(0), new ThreadCommand.Propose(null, words));
        await hub.Do(group.Chair, Thread(0), new ThreadCommand.SendToAgenda(1, 1, "Item 0", "", []));
        await hub.Do(group.Chair, Thread(0), new ThreadCommand.AskGroup(GroupQuestion.Motion(1), California.Day(Starts).AddDays(3)));
        var page = await anyone.Read((await hub.Next(group.Ana, "asks you to answer")).Link(AnswerLinks.Path).AbsolutePath);
        Assert.Matches("Answer a motion", await Today());

        await Adopt(words);

        Assert.DoesNotMatch("Answer a motion|asks you to answer", await Today());
        Assert.Equal(["This answer was not recorded."], (await anyone.Press(page, "Yes")).Errors());

        async Task<string> Today() => (await own.Read("/")).Says(".queue")[0];
    }

    private static bool Has(string text, string part) => text.Contains(part, StringComparison.Ordinal);

    private BillId Bill(int place) => bills[place].Number.Id;

    private ThreadId Thread(int place) => new($"{group.Id}-{place}");

    private Task Recommend(int place, Position position) =>
        hub.Do(staff, PositionId.Of(Bill(place)), new PositionCommand.Recommend(new(position, "", ""), $"Analysis {place}"));

    private Task Ask(bool isReminder) => hub.Do(staff, Meeting, new MeetingCommand.AskForStances([Thread(0), Thread(1)], isReminder));

    private async Task Adopt(MotionWords words)
    {
        var (chair, ben) = (group.Chair, group.Ben);
        (MemberId, MeetingCommand)[] steps =
        [
            (chair, new MeetingCommand.PostAgenda()), (chair, new MeetingCommand.OpenRoll(group.Id)),
            (chair, new MeetingCommand.CheckIn(chair, chair, false)), (ben, new MeetingCommand.CheckIn(ben, ben, false)),
            (chair, new MeetingCommand.CallToOrder()), (chair, new MeetingCommand.CallItem(1)),
            (ben, new MeetingCommand.MakeMotion(ben, MotionKind.Main, words)), (chair, new MeetingCommand.SecondMotion(1, chair)),
            (chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), (ben, new MeetingCommand.Cast(1, ben, Choice.Yes, 1)),
            (chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1)), (chair, new MeetingCommand.CloseVote(1)),
        ];
        foreach (var (by, command) in steps)
            await hub.Do(by, Meeting, command);
        await hub.CaughtUp();
    }
}
