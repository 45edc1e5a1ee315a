using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>A committee of 42 in one picture: on a member's phone, on the chair's tablet, and in the strip of any other page.</summary>
/// <remarks>Its meeting puts a strip on each member's pages, so it has a demonstration of its own.</remarks>
public sealed class OnePictureTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private const string Chair = "eq-chair", Member = "eq-member-02", Reader = "eq-member-03", Convert = "eq-member-04";

    /// <summary>It has 250 characters.</summary>
    private const string Motion =
        "Ask the Board to study what each city pays to clear illegal dumping, to publish the figures by division, "
        + "and to report back in the fall with a proposal for state help that small cities can apply for without hiring a consultant "
        + "or raising local money.";

    /// <summary>The places of the controls in the window.</summary>
    private const string Controls = """
        () => [...document.querySelectorAll('main :is(a[href], button, textarea, summary)')].filter(one => one.checkVisibility())
          .map(one => one.getBoundingClientRect()).map(box => [box.left, box.top, box.right, box.bottom])
        """;

    private const string ClippedNames = """
        () => [...document.querySelectorAll('.seats > button')].filter(name => {
          const box = name.getBoundingClientRect(), list = name.parentElement.getBoundingClientRect();
          return box.bottom > list.bottom + 1 || name.scrollHeight > name.clientHeight + 1 || name.scrollWidth > name.clientWidth;
        }).map(name => name.title)
        """;

    private static readonly GroupId Committee = new("eq");
    private static readonly MeetingId Meeting = new("one-picture");
    private static readonly ThreadId Debate = new("one-picture");

    [Fact]
    public async Task A_motion_goes_from_the_discussion_to_its_result_on_one_screen_of_a_phone_and_of_a_tablet()
    {
        var seats = Cast.Of(Committee);
        await Begin(seats);
        await using var chair = await Enter(Chair, $"/meetings/{Meeting}", new(1180, 820));
        await using var phone = await Enter(Member, $"/meetings/{Meeting}", new(390, 844));
        await using var reader = await Enter(Reader, $"/threads/{Debate}", new(390, 844));
        var stanceBefore = await Button(reader, "Support").BoundingBoxAsync();

        // The chair sees who changed her stance, and takes up the discussion's motion without typing.
        await As(hub.Address, Convert, Debate.Stream, new ThreadCommand.SetStance(Stance.Against), new ThreadCommand.SetStance(Stance.For));
        await Expect(Button(chair, $"Recognize {Name(Convert)}")).ToHaveAccessibleDescriptionAsync("Support, was Oppose");
        await Press(chair, "Take it up");
        await Press(chair, $"{Name(Convert)} moves");
        await Press(phone, "Second");
        await Press(chair, $"Recognize {Name(Reader)}");
        await Expect(reader.Page.Locator(".live-strip")).ToContainTextAsync("You have the floor");
        await Expect(Part(phone, "Speakers")).ToContainTextAsync($"{Name(Reader)} has the floor");
        await FitsOneScreen(phone);
        await ShowsEveryName(chair, seats.Length);
        Assert.InRange(await ControlsBesideNames(chair), 1, 15);

        // The ballot comes where no control was, and the strip's call moves nothing.
        var controlsBefore = await phone.Page.EvaluateAsync<double[][]>(Controls);
        await Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await Expect(reader.Page.Locator(".live-strip")).ToContainTextAsync("Vote now");
        Assert.Equal(stanceBefore!.Y, (await Button(reader, "Support").BoundingBoxAsync())!.Y);
        var ballot = (await phone.Page.Locator(".ballots").BoundingBoxAsync())!;
        Assert.DoesNotContain(controlsBefore, box => box[1] < ballot.Y + ballot.Height && box[3] > ballot.Y);
        await FitsOneScreen(phone);
        await ShowsEveryName(chair, seats.Length);
        await Press(phone, "Yes");
        await Expect(phone.Page.Locator(".receipt")).ToContainTextAsync("Recorded: Yes.");
        Assert.Equal(ballot.Y, (await phone.Page.Locator(".ballots").BoundingBoxAsync())!.Y);

        // A spoken vote is asked for in the bar. Her own ballot, once cast, shows no second Yes meanwhile.
        await Press(chair, "Yes");
        await Part(chair, "Call the roll").Locator($"[data-seat={Convert}]").ClickAsync();
        await Expect(Part(chair, "Next step").Locator(".calling")).ToContainTextAsync($"“{Name(Convert)}, how do you vote?”");
        await Expect(chair.Page.Locator(".ballots")).ToBeHiddenAsync();
        await ShowsEveryName(chair, seats.Length);
        await Press(chair, "Yes for this member");
        await Expect(phone.Page.Locator(".figure")).ToHaveTextAsync("3–0");

        var others = seats.Where(seat => seat.Value is not (Member or Chair or Convert));
        await Do([.. others.Select(seat => new MeetingCommand.Cast(1, seat, Choice.Yes, Wording: 1)), new MeetingCommand.CloseVote(1)]);
        await Expect(Part(phone, "Vote").Locator(".outcome, .figure")).ToHaveTextAsync(["Adopted", $"{seats.Length}–0"]);
        await FitsOneScreen(phone);

        // A longer motion folds.
        var longer = new MotionWords(null, "", $"{Motion} {Motion}");
        await Do(new MeetingCommand.CallItem(2), new MeetingCommand.MakeMotion(seats[5], MotionKind.Main, longer));
        await Expect(Button(phone, "Read the whole motion")).ToBeInViewportAsync();
        await LookAt(phone, "Read the whole motion", whole => Expect(whole).ToContainTextAsync(longer.Text));
        await Task.WhenAll(chair.Leave(), phone.Leave(), reader.Leave());
    }

    /// <summary>The motion, unfolded, and the panel are whole above the bar. Nothing scrolls sideways at any width.</summary>
    private static async Task FitsOneScreen(Visitor phone)
    {
        await Expect(phone.Page.Locator(".words:not(.folded)#ballot-question")).ToContainTextAsync(Motion);
        var panel = (await phone.Page.Locator(".live-panel").BoundingBoxAsync())!;
        var bar = (await Part(phone, "Your actions").BoundingBoxAsync())!;
        Assert.Equal(0, await phone.Page.EvaluateAsync<int>("scrollY"));
        Assert.InRange(panel.Y + panel.Height, 0, bar.Y);
        Assert.Empty(await phone.SeriousBarriers());
        foreach (var width in new[] { 320, 700, 1000, 1400, 1920, 390 })
        {
            await phone.See(new(width, 844));
            Assert.Empty(await phone.LayoutFaults());
        }
    }

    private static async Task ShowsEveryName(Visitor chair, int names)
    {
        await Expect(chair.Page.Locator(".seats > button")).ToHaveCountAsync(names);
        Assert.Empty(await chair.Page.EvaluateAsync<string[]>(ClippedNames));
        await Expect(chair.Page.Locator(".live-panel")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Empty(await chair.LayoutFaults());
        Assert.Empty(await chair.SeriousBarriers());
    }

    private static string Name(string persona) => Personas.Find(persona)!.DisplayName;

    /// <summary>Everyone is present, and the first item is up. Its discussion has a post and a proposed motion.</summary>
    private async Task Begin(ImmutableArray<MemberId> seats)
    {
        await As(hub.Address, Convert, Debate.Stream,
            new ThreadCommand.Open(Committee, null, "Illegal dumping", Readers.GroupOnly),
            new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Our crews clear the same three sites every week.", []),
            new ThreadCommand.Propose(From: null, new(null, "", Motion)));
        await As(hub.Address, Chair, Meeting.Stream,
            new MeetingCommand.Schedule(Committee, "Spring meeting", false, TestClock.Now.AddDays(4), new("Hall", "", "", "", false)),
            new MeetingCommand.AddItem(new(ItemKind.Action, "Illegal dumping", null, null, [])),
            new MeetingCommand.AddItem(new(ItemKind.Action, "Recycling rates", null, null, [])),
            new MeetingCommand.SetDiscussion(1, Debate, Replaces: null),
            new MeetingCommand.PostAgenda(),
            new MeetingCommand.OpenRoll(Committee));
        await Do([.. seats.Select(seat => new MeetingCommand.CheckIn(seat, seat, IsRemote: false))]);
        await As(hub.Address, Chair, Meeting.Stream,
            new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(1), new MeetingCommand.OpenStage(Stage.Report));
    }

    private Task Do(params MeetingCommand[] commands) => As(hub.Address, "clerk", Meeting.Stream, commands);

    /// <summary>Opens a page as a real league has it, without the demonstration's banner.</summary>
    private async Task<Visitor> Enter(string persona, string page, VisitorSettings settings)
    {
        var visitor = await chromium.Visit(hub.Address, settings);
        await visitor.SignIn(persona, page);
        await visitor.Loaded();
        await visitor.Page.EvaluateAsync("document.querySelector('.banner').remove()");
        return visitor;
    }
}
