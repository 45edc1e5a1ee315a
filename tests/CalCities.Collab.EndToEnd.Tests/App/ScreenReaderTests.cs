using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab;

/// <summary>What Orca says to a member who uses Chromium by keyboard. A test's output has all of its words.</summary>
[Long]
public sealed class ScreenReaderTests(Chromium chromium) : IAsyncLifetime
{
    private readonly Orca orca = new();
    private readonly Stack<IAsyncDisposable> started = new();
    private Uri host = null!;
    private Visitor member = null!;

    public async ValueTask InitializeAsync()
    {
        await Started(orca).Until("Screen reader on");
        host = Started(await WholeHost.StartDemo(Started(await HubDatabase.ForDemonstration()))).Address;
        member = Started(await Started(new Chromium { Desktop = orca.Desktop }).Visit(host, new(ReadsWhilePrerendering: true)));
        await orca.FocusBrowser();
        await orca.Until("Chromium frame");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var one in started)
            await one.DisposeAsync();
    }

    [Fact]
    public async Task A_member_hears_who_posted_reads_struck_words_as_struck_and_posts()
    {
        var thread = await SmallDemo.OpenThread(host, "Bins");
        await using var other = await chromium.VisitThread(host, "eq-member-03", thread);
        await Open($"/threads/{thread}");

        await other.Paste("We ask for ~~three~~ five bins.");
        await other.PostButton().ClickAsync();
        await orca.Until("New post by Council Member, Monterey");
        await Press("2", "Posts heading");
        await orca.Press("p");
        await Hears("We ask for", "deletion start.", "three.", "deletion end.", "five bins.");

        await Press("alt+w", "Write to the group entry");
        Assert.Matches(@"can read your posts.*Control\+Enter posts it\.", await Said("Focus mode"));
        await orca.Type("Green bins");
        await Press("ctrl+Return", "Posted");
        await other.Posts().GetByText("Green bins").WaitForAsync();
        await orca.Press("Tab");
        await Hears("Post push button.");
    }

    [Fact]
    public async Task A_member_is_called_to_a_vote_and_hears_its_question_the_receipt_the_result_and_the_next_motion()
    {
        await using var committee = await SmallCommittee.Found(host);
        await committee.Meet(SmallCommittee.Moment.Seconded);
        await committee.Do(new MeetingCommand.MakeMotion(SmallCommittee.Members[2], MotionKind.Amend, new(null, "", "Lower the rates")));
        await committee.Do(new MeetingCommand.SecondMotion(2, SmallCommittee.Members[3]));
        await Open($"/threads/{await SmallDemo.OpenThread(host, "Bins")}");
        await member.SendsPresses();

        await committee.Do(new MeetingCommand.OpenVote(2, VoteMethod.RollCall));
        await orca.Until($"Vote now: {committee.Title}");
        await member.TabTo(".live-strip a");
        await orca.Until("Vote now link");
        await Press("Return", "Your ballot");
        Assert.Matches(@"removed: ?Keep\W+added: ?Lower\W+the rates", (await orca.Until("the rates"))[^1]);
        await Press("Tab", "Yes toggle button not pressed");
        await Press("Tab", "No toggle button not pressed");
        await Press("Return", "Recorded: No. Receipt");
        Assert.Contains(await committee.News(), happened => happened is MeetingEvent.Voted { Choice: Choice.No });
        await Press("shift+2", "Vote open heading level 2");
        await Press("shift+2", "Rates heading level 2");
        await orca.Press("p");
        Assert.Matches(@"^\W*removed:\W*Keep\W+added:\W*Lower\W+the rates", await Said("the rates"));

        foreach (var seat in SmallCommittee.Members[1..].Append(new(SmallCommittee.Chair)))
            await committee.Do(new MeetingCommand.Cast(1, seat, Choice.Yes, 1), SmallCommittee.Clerk);
        Assert.DoesNotContain(await orca.Until("5 of 5 in"), words => words.Contains("Recorded", StringComparison.Ordinal));
        await committee.Do(new MeetingCommand.CloseVote(1));
        await orca.Until("Vote 1: adopted.");
        await committee.Do(new MeetingCommand.MakeMotion(SmallCommittee.Members[2], MotionKind.Amend, new(null, "", "Lower the fees")));
        await orca.Until("Motion to amend by Council Member, Monterey (entered by the chair). Read it under the item.");
        await committee.Do(new MeetingCommand.SecondMotion(3, SmallCommittee.Members[3]));
        await Hears("Seconded.");

        await member.TabTo(".member-bar button");
        await Press("Return", "Ask to speak dialog");
        await Press("Tab", "Close push button.");
        await Press("Tab", "For push button.");
        await Press("Return", "You asked to speak.");
    }

    [Fact]
    public async Task A_member_hears_each_report_of_a_hearing_and_each_vote_of_their_own_legislator_once()
    {
        await using var desk = await chromium.Visit(host);
        await desk.SignIn("staff", "/hearings");
        var hearing = await desk.Page.Locator(".urgent h2 a").Last.GetAttributeAsync("href");
        await desk.Page.GotoAsync($"{hearing}/report");
        await Open(hearing!);
        await member.Page.Locator("body[data-listening]").WaitForAsync();
        await Press("1", "Assembly Natural Resources heading");

        foreach (var bill in (string[])["AB 306", "SB 594"])
        {
            await OnPage.Press(desk, $"Report on {bill}");
            await OnPage.Part(desk, $"Report on {bill}").WaitForAsync();
            await OnPage.Press(desk, "Item is up");
            await Hears($"{bill}: Item is up.");
            await desk.Page.GetByText("Enter the roll call by name").ClickAsync();
            await OnPage.Press(desk, "District 23: No");
            await Hears($"{bill}: Roll opened.", $"Your Assemblymember for District 23 voted no on {bill}.");
            await OnPage.Press(desk, "It failed");
            await Hears($"{bill}: Failed 0–1 (confirmed by staff).");
        }

        await OnPage.Press(desk, "Undo this result");
        Assert.StartsWith("SB 594: taken back: Failed", await Said("taken back"), StringComparison.Ordinal);
    }

    private T Started<T>(T one) where T : IAsyncDisposable
    {
        started.Push(one);
        return one;
    }

    private async Task Open(string page)
    {
        await member.SignIn("eq-member-01", page);
        await member.Loaded();
        await orca.Until("Finished loading");
    }

    private async Task Press(string key, string until)
    {
        await orca.Press(key);
        await orca.Until(until);
    }

    /// <summary>Orca says exactly this next.</summary>
    private async Task Hears(params string[] words) => Assert.Equal(string.Join(' ', words), await Said(words[^1]));

    /// <summary>Leaves out the inbox and the opening of a vote, which speak in their own time.</summary>
    private async Task<string> Said(string until)
    {
        var said = await orca.Until(until);
        said.RemoveAll(one => one is "There is something new in your inbox." or "Vote 1 is open. Roll call.");
        return string.Join(' ', said);
    }
}
