using Bunit;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

// Proposed motions and polls on a thread's page.
public sealed partial class DiscussionTests
{
    private const string FirstWording = "Ask the county to hold a hearing within 180 days and to pay for the bins";

    [Fact]
    public async Task A_post_becomes_a_motion_and_never_overwrites_what_was_typed()
    {
        await Say(chair, "p1", "Ask the **county** to pay.");
        await Say(chair, "p2", string.Concat(Enumerable.Repeat("Rates follow costs. ", 60)));
        var page = await Show(member, ".motions");

        await Deliver(page, RowRequest.For(new("p2"), RowAction.Propose));
        Assert.Contains("only its beginning is filled in", Words(page.Find(".motions .stale")), StringComparison.Ordinal);
        await Enter(page, "#propose-wording", "My own words");
        await Deliver(page, RowRequest.For(new("p1"), RowAction.Propose));
        Assert.Equal("My own words", page.Find("#propose-wording").GetAttribute("value"));

        await Tap(page, ".motions", "Replace it with post #1");
        await SubmitForm(page, "Propose a motion");
        await Reads(page, "#motion-1 .wording", "Ask the county to pay.");
        Assert.Equal($"/threads/{Bins}#post-p1", page.Find("#motion-1 a").GetAttribute("href"));
    }

    [Fact]
    public async Task A_suggestion_against_changed_wording_is_refused_keeps_its_text_and_goes_through_the_second_time()
    {
        var mine = FirstWording.Replace("180", "90", StringComparison.Ordinal);
        await Do(chair, new ThreadCommand.Propose(null, InWords(FirstWording)));
        var page = await Show(member, "#motion-1");
        await Tap(page, "#motion-1", "Suggest a change");
        await Enter(page, "#change-1-wording", mine);
        await Do(chair, new ThreadCommand.Reword(1, 1, InWords($"{FirstWording} twice")));
        await Reads(page, "#motion-1 form .stale ins", "[added: twice]");

        await SubmitForm(page, "Suggest a change");
        await Reads(page, "#motion-1 [role=alert]", ProposalRefusals.WordingChanged.Sentence);
        Assert.Equal(mine, page.Find("#change-1-wording").GetAttribute("value"));
        await SubmitForm(page, "Suggest a change");
        await Reads(page, ".suggestion del", "[removed: 180]", "[removed: twice]");
    }

    [Fact]
    public async Task Text_that_was_typed_for_a_motion_outlasts_it_and_can_be_proposed()
    {
        await Do(chair, new ThreadCommand.Propose(null, InWords(FirstWording)));
        var page = await Show(member, "#motion-1");
        await Tap(page, "#motion-1", "Suggest a change");
        await Enter(page, "#change-1-wording", "Ask the state");
        await Do(chair, new ThreadCommand.WithdrawProposal(1));
        await Reads(page, "#motion-1 [type=submit]", "Propose as a new motion");

        await SubmitForm(page, "Suggest a change");
        await Reads(page, ".motions .wording", "Ask the state");
        Assert.DoesNotContain("180 days", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Accepting_a_suggestion_asks_members_again_and_marks_the_suggestions_that_no_longer_apply()
    {
        await Do(chair, new ThreadCommand.Propose(null, InWords(FirstWording)));
        foreach (var days in new[] { "90", "60" })
        {
            var words = InWords(FirstWording.Replace("180", days, StringComparison.Ordinal));
            await Do(member, new ThreadCommand.SuggestChange(1, 1, words, ""));
        }

        await Do(member, new ThreadCommand.Sound(1, 1, ProposalAnswer.OnlyWithChange));
        var page = await Show(chair, "#motion-1");
        await Tap(page, "#card-motion-1", "Yes 0");
        await Reads(page, "#card-motion-1 .option", "Yes 1", "Needs a change 1", "No 0");

        await Tap(page, ".suggestion", "Accept");
        await Reads(page, "#card-motion-1 .option", "Yes 0", "Needs a change 0", "No 0");
        await Reads(page, "#card-motion-1 .answers", "0 of 2 answered. Not counted: 2 members who answered only on earlier wording.");
        await Reads(page, "#card-motion-1 .stale > p", "You answered “Yes” before this change. Please answer again.");
        await Reads(page, ".suggestion .warns",
            "This was suggested for version 1. Those words have changed since, so it no longer applies.");
        await Reads(page, ".suggestion button", "Decline", "Remove");
    }

    [Fact]
    public async Task A_poll_of_dates_is_corrected_and_answered_and_stays_when_soundings_are_turned_off()
    {
        await Do(chair, new ThreadCommand.Propose(null, InWords(FirstWording)));
        await Do(chair, new ThreadCommand.OpenPoll("Who pays?", PollKind.OneChoice, ["County", "City"]));
        await Do(member, new ThreadCommand.OpenPoll("Wen?", PollKind.Dates, ["2027-01-12T14:30", "2027-01-08"]));
        await Do(chair, new ThreadCommand.AnswerPoll(2, [0]));
        var page = await Show(member, "#poll-2");
        await Tap(page, "#poll-2", "Correct the poll");
        await Enter(page, "#poll-question", "When?");
        await SubmitForm(page, "Start a poll");
        await Reads(page, "[id^=poll-] h3", "Who pays?", "When?");

        await Tap(page, "#card-poll-3", "Friday, Jan 8, 2027 1");
        await Tap(page, "#card-poll-3", "Tuesday, Jan 12, 2027, 2:30 p.m. 0");
        await hub.Dispatcher.Execute(Caller.InProcess(chair), Eq, new CommandId("off"), new GroupCommand.AllowSoundings(false));
        await Reads(page, ".question-card .option", "Friday, Jan 8, 2027 2", "Tuesday, Jan 12, 2027, 2:30 p.m. 1");
        Assert.Contains("has turned polls off", Words(page.Find(".motions")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_open_meeting_warning_and_the_way_on_appear_beside_the_sounding()
    {
        var colleague = await Seat("Davis", "Council Member");
        var program = new Actor.Program("test");
        await hub.Dispatcher.Execute(program, Eq, new CommandId("warn"), new GroupCommand.SetGuard(GuardMode.Warn));
        var davis = CityId.OfName("Davis");
        await hub.Dispatcher.Execute(program, davis, new CommandId("city"),
            new CityCommand.Register("Davis", "Yolo", new("sacramento-valley")));
        await hub.Dispatcher.Execute(program, davis, new CommandId("size"), new CityCommand.SizeBody(LocalBody.Council, 5));
        foreach (var one in new[] { chair, colleague })
            await hub.Dispatcher.Execute(program, one, new CommandId("sit"), new MemberCommand.Sit(new(davis, LocalBody.Council)));
        await hub.CaughtUp();
        await Do(chair, new ThreadCommand.Propose(null, InWords(FirstWording)));
        var page = await Show(colleague, "#motion-1");

        await Tap(page, "#card-motion-1", "No 0");
        await Reads(page, "#card-motion-1 [role=alert]", ThreadRefusals.AddressesOwnCouncilWarning.Sentence);
        await Reads(page, "#card-motion-1 [aria-label='Open-meeting law']", "I understand, continue");
    }

    private static MotionWords InWords(string text) => new(null, "", text);

    private static Task Reads(IRenderedComponent<ThreadPage> page, string selector, params string[] texts) =>
        page.WaitForAssertionAsync(() => Assert.Equal(texts, page.FindAll(selector).Select(Words), StringComparer.Ordinal));

    private static Task Tap(IRenderedComponent<ThreadPage> page, string within, string text) => page.InvokeAsync(() =>
    {
        var button = page.FindAll($"{within} button").First(one => Words(one) == text);
        return button.HasAttribute("data-press") ? Press(page, button) : button.ClickAsync(new());
    });

    private static Task Enter(IRenderedComponent<ThreadPage> page, string field, string text) =>
        page.InvokeAsync(() => page.Find(field).ChangeAsync(new ChangeEventArgs { Value = text }));

    private static Task SubmitForm(IRenderedComponent<ThreadPage> page, string label) =>
        page.InvokeAsync(() => page.Find($"form[aria-label='{label}']").SubmitAsync());
}
