using System.Net;
using CalCities.Collab.Cities;
using CalCities.Collab.Conversations;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Asking;
using CalCities.Collab.Threads.Email;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>A member who never signs in answers the chair's request, by a link that does nothing else.</summary>
[Collection(nameof(EmailLeague))]
public sealed class AnswerByEmailTests(EmailLeague hub) : IAsyncLifetime
{
    private const string Wording = "Ask the county to pay";
    private static readonly GroupQuestion Motion = GroupQuestion.Motion(1);
    private MailedGroup group = null!;
    private HttpClient anyone = null!;
    private ReceivedMail firstPost = null!;
    private string link = "";

    public async ValueTask InitializeAsync()
    {
        (group, anyone) = (await hub.NewGroup(), await hub.Host.Browser(null));
        var post = new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Counsel says zymurgy.", []);
        await Chair(new ThreadCommand.Open(group.Id, null, "Rates", Readers.GroupOnly) { FirstPost = post });
        firstPost = await hub.Next(group.Ana);
        await Chair(new ThreadCommand.Propose(post.Id, new(null, "", Wording)));
        await hub.Next(group.Ana, "proposed a motion");
        await hub.Do(group.Ben, group.Thread, new ThreadCommand.Sound(1, 1, ProposalAnswer.Cannot));
        link = await Ask(Motion);
    }

    public ValueTask DisposeAsync()
    {
        anyone.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Opening_the_link_shows_only_the_question_and_one_press_answers_it_with_a_receipt()
    {
        using var own = await hub.Host.Browser(group.Ana);
        var page = await anyone.Read(link);

        Assert.Equal([Wording], page.Says(".words"));
        Assert.DoesNotMatch("zymurgy|Biggs", page.Body!.TextContent);
        Assert.Null(await Answer());
        Assert.Single((await own.Read("/")).Says("a[href$='#card-motion-1']"));

        var after = await anyone.Press(page, "Needs a change");

        Assert.Contains("Your answer is recorded: “Needs a change”.", after.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal(ProposalAnswer.OnlyWithChange, await Answer());
        Assert.Contains("“Needs a change”", (await hub.Next(group.Ana, "is recorded")).Text, StringComparison.Ordinal);
        Assert.NotEqual(HttpStatusCode.OK, await anyone.StatusOf($"/threads/{group.Thread}"));
        Assert.Empty((await own.Read("/")).Says("a[href$='#card-motion-1']"));
        await anyone.Press(after, "Take back my answer");
        Assert.Null(await Answer());
    }

    [Theory]
    [InlineData("asked anew"), InlineData("hidden"), InlineData("closed"), InlineData("unseated"), InlineData("signed out")]
    [InlineData("soundings off")]
    public async Task A_link_that_has_ended_shows_nothing_and_records_nothing(string how)
    {
        var page = await anyone.Read(link);
        await (how switch
        {
            "asked anew" => Chair(new ThreadCommand.StopAsking(Motion)),
            "hidden" => Chair(new ThreadCommand.Hide(new("p1"), "Privileged")),
            "closed" => Chair(new ThreadCommand.Close()),
            "unseated" => hub.Host.Do(group.Id, new GroupCommand.VacateSeat(group.Ana)),
            "signed out" => hub.Host.Grains.GetGrain<IAccessGrain>(group.Ana.Value).EndAllBut(null),
            _ => hub.Do(group.Chair, group.Id, new GroupCommand.AllowSoundings(false)),
        });
        await hub.CaughtUp();
        if (how == "asked anew")
        {
            await hub.Next(group.Ana, "taken back");
            Assert.Equal([Wording], (await anyone.Read(await Ask(Motion))).Says(".words"));
        }

        var after = await anyone.Press(page, "Yes");

        Assert.Equal(["This answer was not recorded."], after.Errors());
        Assert.DoesNotMatch($"{Wording}|Rates|Water", after.Body!.TextContent);
        Assert.Null(await Answer());
    }

    [Theory]
    [InlineData("hidden"), InlineData("closed")]
    public async Task The_inbox_asks_for_an_answer_only_while_one_can_be_given(string how)
    {
        using var own = await hub.Host.Browser(group.Ana);
        await Chair(new ThreadCommand.RemindGroup(Motion));

        var ended = await InboxAfter(how == "hidden" ? new ThreadCommand.Hide(new("p1"), "Privileged") : new ThreadCommand.Close());

        Assert.DoesNotContain("Reminder:", ended, StringComparison.Ordinal);
        if (how == "hidden")
            await hub.Next(group.Ana, "taken back");
        else
            Assert.DoesNotMatch("asks you to answer|Answer a |taken back", ended);

        var restored = await InboxAfter(how == "hidden" ? new ThreadCommand.Unhide(new("p1")) : new ThreadCommand.Reopen());

        Assert.Contains("Answer a motion by", restored, StringComparison.Ordinal);
        Assert.DoesNotContain("taken back", restored, StringComparison.Ordinal);

        async Task<string> InboxAfter(ThreadCommand command)
        {
            await Chair(command);
            await hub.CaughtUp();
            return (await own.Read("/inbox")).Says("main")[0];
        }
    }

    [Fact]
    public async Task An_answer_to_wording_that_has_changed_is_refused_and_those_who_had_answered_get_a_link()
    {
        var page = await anyone.Read(link);
        await Chair(new ThreadCommand.Reword(1, 1, new(null, "", "Pay it ourselves")));

        page = await anyone.Press(page, "Yes");

        Assert.Equal([ProposalRefusals.WordingChanged.Sentence], page.Errors());
        Assert.Null(await Answer());
        var again = (await hub.Next(group.Ben, "new wording")).Link(AnswerLinks.Path).PathAndQuery;
        Assert.Equal(["Pay it ourselves"], (await anyone.Read(again)).Says(".words"));
    }

    [Fact]
    public async Task An_emailed_answer_passes_the_open_meeting_guard()
    {
        var arcata = CityId.OfName("Arcata");
        if (await hub.Host.Grains.FactOf(arcata) is null)
            await hub.Host.Do(arcata, new CityCommand.Register("Arcata", "Humboldt", new("redwood-empire")));
        await hub.Host.Do(group.Id, new GroupCommand.SetGuard(GuardMode.Warn));
        await hub.Host.Do(arcata, new CityCommand.SizeBody("water", 3));
        var colleague = await hub.Host.Join($"{group.Id}-colleague", "Commissioner", "Arcata", Duty.None, (group.Id, Role.Member));
        foreach (var member in new[] { group.Ana, colleague })
            await hub.Host.Do(member, new MemberCommand.Sit(new(arcata, "water")));
        await hub.CaughtUp();
        await hub.Do(colleague, group.Thread, new ThreadCommand.SetStance(Stance.For));

        var page = await anyone.Press(await anyone.Read(link), "No");

        Assert.Equal([ConversationRefusals.MajorityWarning.Sentence], page.Errors());
        Assert.Null(await Answer());
        await anyone.Press(page, "No", (page.QuerySelector("[type=checkbox]")!.GetAttribute("name")!, "on"));
        Assert.Equal(ProposalAnswer.Cannot, await Answer());
    }

    [Fact]
    public async Task A_poll_of_several_choices_has_a_link_of_its_own_which_a_reminder_repeats()
    {
        await Chair(new ThreadCommand.OpenPoll("Who pays?", PollKind.SeveralChoices, ["City", "County", "State"]));
        await Ask(GroupQuestion.Poll(1));
        await Chair(new ThreadCommand.RemindGroup(GroupQuestion.Poll(1)));
        var page = await anyone.Read((await hub.Next(group.Ana, "Reminder")).Link(AnswerLinks.Path).PathAndQuery);

        await anyone.Press(page, "Send my answer", ("picks", 0), ("picks", 2));

        Assert.Equal("0 2", string.Join(' ', (await hub.Seen(group.Chair, group.Thread)).Polls[0].PicksOf(group.Ana)));
        Assert.Null(await Answer());
    }

    [Fact]
    public async Task A_link_that_is_pasted_into_an_emailed_reply_is_not_posted()
    {
        using var reply = firstPost.Reply($"I used https://hub.example{link} today.");

        await hub.Receive(reply);

        var review = await anyone.Read((await hub.Next(group.Ana, "reply")).Link(WaitingEmails.Path).PathAndQuery);
        Assert.Contains($"I used {MailWords.PrivateLink} today.", review.Body!.TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain(link, review.Body.TextContent, StringComparison.Ordinal);
    }

    private Task Chair(ThreadCommand command) => hub.Do(group.Chair, group.Thread, command);

    private async Task<string> Ask(GroupQuestion question)
    {
        await Chair(new ThreadCommand.AskGroup(question, California.Day(hub.Clock.GetUtcNow()).AddDays(3)));
        return (await hub.Next(group.Ana, "asks you to answer")).Link(AnswerLinks.Path).AbsolutePath;
    }

    private async Task<ProposalAnswer?> Answer() =>
        (await hub.Seen(group.Chair, group.Thread)).Proposals[0].Soundings.GetValueOrDefault(group.Ana.Value)?.Answer;
}
