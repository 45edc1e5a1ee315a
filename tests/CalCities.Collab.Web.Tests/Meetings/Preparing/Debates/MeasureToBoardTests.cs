using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

/// <summary>Measures and policies that are no bills, on their way to the Board and after its vote.</summary>
public sealed class MeasureToBoardTests : PagesOnAHub
{
    private static readonly BillId Item = new("202520260ITEM1"), Proposition = new("202520260PROP999");
    private static readonly MotionWords Oppose = new(Position.Oppose, "", "");
    private static readonly string[] Cities = ["Davis", "Ojai", "Arcata", "Biggs", "Colusa"];
    private MemberId staff;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private LiveTopics Topics => Services.GetRequiredService<LiveTopics>();

    protected override async Task Begin() => staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);

    [Fact]
    public async Task Staff_see_a_position_that_they_took_alone_and_then_a_vote_that_fell_short()
    {
        await Send(staff, Item, new BillCommand.Enter(Item.Number!, "Local taxes", new("Proponents", "", null, "")));
        await Send(staff, PositionId.Of(Item), new PositionCommand.TakeUnderPolicy(Oppose, "Local revenue"));
        await Send(staff, Item, new BillCommand.Renumber(Proposition));
        await SignIn(staff);
        await Hub.CaughtUp();
        var list = NeedsYou();
        await Says("The position on Proposition 999");
        await Says("Staff took the position alone.");

        await Send(staff, Proposition, new BillCommand.Renumber(Item));
        await BoardVotesThreeToTwo();
        await Send(staff, Item, new BillCommand.Renumber(Proposition));

        await Hub.CaughtUp();
        list = NeedsYou();
        await Says("It was adopted 3–2, and needs at least two thirds of the members present.");

        Task Says(string text) => Queues(list, () => Assert.Contains(text, list.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_discussion_keeps_the_vote_that_was_taken_under_the_old_number()
    {
        var thread = new ThreadId("taxes");
        await Send(staff, Item, new BillCommand.Enter(Item.Number!, "Local taxes", new("Proponents", "", null, "")));
        await BoardVotesThreeToTwo();
        await Send(staff, thread, new ThreadCommand.Open(GroupId.Board, Item, "Taxes", Readers.AllMembers));

        await Send(staff, Item, new BillCommand.Renumber(Proposition));
        await Hub.CaughtUp();

        Assert.Equal("“Oppose”", Assert.Single((await TrailOf(thread)).Steps).Words);
    }

    [Fact]
    public async Task The_discussion_of_a_policy_shows_the_committees_vote_and_then_the_Boards()
    {
        var (thread, book) = (new ThreadId("bridges"), new DocumentId("policy"));
        var words = new MotionWords(null, "", "Fund bridges.") { Policy = new(book, PolicyAction.Amend, 1, "", "", "Fund roads.") };
        await Send(staff, book, new DocumentCommand.AddEdition(new(1, Shelf.StandingPolicies, "Book", new(2024, 1, 1)), "Fund roads."));
        var (committee, board) = (await Convene("eq", GroupKind.PolicyCommittee), await Convene("board", GroupKind.Board));
        await Send(committee.Chair, thread, new ThreadCommand.Open(committee.Group, null, "Bridges", Readers.AllMembers));
        await Send(committee.Chair, thread, new ThreadCommand.Propose(null, words));
        await Send(committee.Chair, thread, new ThreadCommand.SendToAgenda(1, 1, "Bridges", "", []));

        await VoteThreeToTwo(committee, words);
        await VoteThreeToTwo(board, words);

        const string Motion = "“Amend policy 1 to read: Fund bridges.”";
        Assert.Equal([$"Committee adopted {Motion}", $"Board adopted {Motion}"],
            (await TrailOf(thread)).Steps.Select(step => $"{step.Heading} {step.Words}"));
    }

    [Fact]
    public async Task The_Boards_agenda_says_what_a_recommended_budget_item_is_about()
    {
        await Send(staff, Item, new BillCommand.Enter(Item.Number!, "Local taxes.", new("Finance", "", null, "")));
        var (committee, board) = (await Convene("eq", GroupKind.PolicyCommittee), await Convene("board", GroupKind.Board));
        await Chair(committee, new AddItem(new(ItemKind.Action, "Taxes", Item, null, [])));

        await VoteThreeToTwo(committee, Oppose);

        var item = Assert.Single((await Read(board)).Plan!.Items);
        Assert.Equal("Budget item 1 (Local taxes): recommendation of Committee", item.Text.Title);
    }

    [Fact]
    public async Task Once_staff_set_a_simple_majority_three_of_five_adopt_a_position_on_a_proposition()
    {
        await Send(staff, Proposition, new BillCommand.Enter(Proposition.Number!, "Local taxes", new("Proponents", "", null, "")));
        var board = await Convene("board", GroupKind.Board);
        var group = await Topics.ReadAs(board.Group, By.Person("staff", Duty.Staff), Cancel);
        await SignIn(staff);
        var form = Render<GroupRules>(given => given.Add(one => one.View, group));
        await form.WaitForElementAsync("#rules-ballot", Patience);

        await form.InvokeAsync(() => form.Find("#rules-ballot").ChangeAsync($"{Threshold.Usual.IndexOf(Threshold.Majority)}"));
        await form.InvokeAsync(() => form.Find("form").SubmitAsync());
        await Chair(board, new AddItem(new(ItemKind.Action, "Taxes", Proposition, null, [])));
        await VoteThreeToTwo(board, Oppose);

        Assert.True(Assert.Single((await Read(board)).Session!.Results).IsAdopted);
    }

    [Fact]
    public async Task Staff_see_a_bills_subject_before_they_tie_a_measure_to_it()
    {
        await Do(SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed));
        await Send(staff, Item, new BillCommand.Enter(Item.Number!, "Trees", new("Finance", "", null, "")));
        await Hub.CaughtUp();
        var measure = await Topics.ReadAs(Item, null, Cancel);
        await SignIn(staff);
        var forms = Render<RenumberForms>(given => given.Add(one => one.Bill, measure).AddCascadingValue("IsInDialog", true));
        await forms.WaitForElementAsync("#tie-bill", Patience);

        await forms.InvokeAsync(() => forms.Find("#tie-bill").ChangeAsync("ab9001"));
        await forms.InvokeAsync(() => forms.Find("form[aria-label='Find its bill']").SubmitAsync());
        Assert.StartsWith("Street trees: grants", Words(forms.Find("form + .col p")), StringComparison.Ordinal);
        await forms.InvokeAsync(() => forms.Find("form + .col > button").ClickAsync());

        Assert.Equal(SomeBills.Number.Id, (await Topics.ReadAs(Item, null, Cancel)).Successor);
    }

    private Task<DebateTrail> TrailOf(ThreadId thread) => DebateTrail.Read(
        Topics, Hub.Services.GetRequiredService<DebateQueries>(), Hub.Services.GetRequiredService<MeetingQueries>(), thread, Cancel);

    private Task<MeetingView> Read(Body body) => new DebateReading(Topics, Cancel).Meeting(body.Meeting);

    private async Task BoardVotesThreeToTwo()
    {
        var board = await Convene("board", GroupKind.Board);
        await Chair(board, new AddItem(new(ItemKind.Action, "Local taxes", Item, null, [])));
        await VoteThreeToTwo(board, Oppose);
    }

    /// <summary>A body of five mayors, with its next meeting scheduled.</summary>
    private async Task<Body> Convene(string slug, GroupKind kind)
    {
        var body = new Body(await Hub.Found(slug, kind == GroupKind.Board ? "Board" : "Committee", kind), new($"{slug}-june"), []);
        foreach (var (place, city) in Cities.Index())
            body.Seats.Add(await Hub.Join($"{slug}-{place}", "Mayor", city, seats: (body.Group, place == 0 ? Role.Chair : Role.Member)));
        await Chair(body, new Schedule(body.Group, "June meeting", false, TestClock.Now.AddDays(30), new("Hall", "", "", "", false)));
        return body;
    }

    private async Task VoteThreeToTwo(Body body, MotionWords words)
    {
        await Hub.CaughtUp();
        await Chair(body, new PostAgenda(), new OpenRoll(body.Group));
        foreach (var seat in body.Seats)
            await Send(seat, body.Meeting, new CheckIn(seat, seat, false));
        await Chair(body, new CallToOrder(), new CallItem(1),
            new MeetingCommand.MakeMotion(body.Seats[1], MotionKind.Main, words) { SecondedBy = body.Seats[2] },
            new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        foreach (var (place, seat) in body.Seats.Index())
            await Send(seat, body.Meeting, new Cast(1, seat, place < 3 ? Choice.Yes : Choice.No, 1));
        await Chair(body, new CloseVote(1));
        await Hub.CaughtUp();
    }

    private async Task Chair(Body body, params MeetingCommand[] commands)
    {
        foreach (var command in commands)
            await Send(body.Chair, body.Meeting, command);
    }

    private async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Hub.Dispatcher.Execute(Caller.InProcess(by), to, new(Guid.NewGuid().ToString("N")), command, Cancel);
        Assert.True(outcome is Outcome.Recorded, $"{command.GetType().Name}: {outcome}");
    }

    private sealed record Body(GroupId Group, MeetingId Meeting, List<MemberId> Seats)
    {
        public MemberId Chair => Seats[0];
    }
}
