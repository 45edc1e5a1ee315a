using AngleSharp.Html.Parser;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Records;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Threads.ThreadCommand;

namespace CalCities.Collab.LeagueYears;

public sealed class ArchivedDiscussionTests : HearingMailSteps
{
    private static readonly ThreadId Thread = new("wells");

    [Fact]
    public async Task A_discussion_without_posts_is_archived_with_the_stances_conditions_and_answers_of_each_year()
    {
        var group = new GroupId("water");
        await Host.Do(group, new GroupCommand.Found("Water", GroupKind.Department, ""));
        var davis = await Host.Join("davis", "Mayor", "Davis", Duty.None, (group, Role.Chair));
        var ojai = await Host.Join("ojai", "Mayor", "Ojai", Duty.None, (group, Role.Member));
        var clerk = await Host.Join("clerk", "League clerk", null, Duty.Clerk);
        await CaughtUp();
        (MemberId By, ThreadCommand Command)[] steps =
        [
            (davis, new Open(group, null, "Wells", Readers.AllMembers)), (davis, new SetStance(Stance.For)),
            (ojai, new SetStance(Stance.IfAmended)), (ojai, new NameCondition("Exempt small cities")),
            (davis, new NameCondition("Quillwort")), (davis, new RemoveCondition(1)),
            (davis, new Propose(null, new(null, "", "to study wells"))), (ojai, new Sound(1, 1, ProposalAnswer.OnlyWithChange)),
            (davis, new OpenPoll("How deep?", PollKind.OneChoice, ["Deep", "Shallow"])), (ojai, new AnswerPoll(2, [1])),
        ];
        foreach (var (by, command) in steps)
            await Do(by, Thread, command);
        Clock.Later = TimeSpan.FromDays(366);
        await Do(ojai, Thread, new SetStance(Stance.Against));
        await CaughtUp();
        using var browser = await Host.Browser(clerk);

        Assert.Equal(
            [
                "Stances", "Support (1): Mayor, Davis", "If amended (1): Mayor, Ojai", "Oppose (0): Nobody",
                "Conditions", "Condition 1, named by Mayor, Ojai: Exempt small cities", "Needed by (1): Mayor, Ojai",
                "Motion proposed by Mayor, Davis", new MotionWords(null, "", "to study wells").InWords(), "Needs a change (1): Mayor, Ojai",
                "Straw poll by Mayor, Davis", "How deep?", "Deep (0): Nobody", "Shallow (1): Mayor, Ojai",
            ],
            await Lines(browser, Monday.Year));
        Assert.Equal(
            [
                "Stances", "Support (1): Mayor, Davis", "If amended (0): Nobody", "Oppose (1): Mayor, Ojai",
                "Conditions", "Condition 1, named by Mayor, Ojai: Exempt small cities", "Needed by (0): Nobody",
            ],
            (await Lines(browser, California.Day(Clock.GetUtcNow()).Year)).Take(7));
    }

    private static async Task<List<string>> Lines(HttpClient clerk, int year)
    {
        var archive = await RecordFiles.Download(clerk, "/admin/year", ("year", FormattableString.Invariant($"{year}")));
        using var page = await new HtmlParser().ParseDocumentAsync(archive["discussions/Wells (wells)/discussion.html"]);
        var lines = page.QuerySelectorAll("main :is(h2, h3, h4, p)").Select(line => PlainText.Line(line.TextContent));
        return [.. lines.SkipWhile(line => line != "Stances")];
    }
}
