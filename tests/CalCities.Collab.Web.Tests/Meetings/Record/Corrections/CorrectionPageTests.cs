using AngleSharp.Dom;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>The clerk presses a wrong fact in the minutes, the chair confirms, and pages, lists and the ledger follow.</summary>
public sealed class CorrectionPageTests(WholeHost host) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private SittingBody body = null!;
    private MemberId clerk;
    private HttpClient clerks = null!, chairs = null!;

    private string Minutes => $"/meetings/{body.Meeting}/record";

    private string Corrections => $"/meetings/{body.Meeting}/correct";

    /// <summary>Two to one, by spoken votes, and adjourned.</summary>
    public async ValueTask InitializeAsync()
    {
        body = await SittingBody.On(host);
        clerk = await host.Join($"{body.Group}-clerk", "Committee Clerk", null, Duty.Clerk);
        await body.OpenVote();
        foreach (var (seat, choice) in new[] { (body.Chair, Choice.No), (body.Ana, Choice.Yes), (body.Ben, Choice.Yes) })
            await body.Do(clerk, new MeetingCommand.EnterBallot(1, seat, choice, 1, Replaces: false));
        await body.Do(body.Chair, new MeetingCommand.CloseVote(1));
        await body.Do(body.Chair, new MeetingCommand.Adjourn());
        (clerks, chairs) = (await host.Browser(clerk), await host.Browser(body.Chair));
    }

    public ValueTask DisposeAsync()
    {
        clerks.Dispose();
        chairs.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_corrected_ballot_changes_the_minutes_and_the_ledger_only_once_the_chair_confirms_it()
    {
        var preview = await Choose("Carried 2–1", "A member’s vote is wrong", ("seat", body.Ben.Value), ("choice", "No"));
        Assert.Contains("voted down “plant more trees”", preview.Says(".changed-result")[0], StringComparison.Ordinal);
        await clerks.Press(preview, "Ask the chair to confirm", ("reason", "Misheard"));

        Assert.Contains("Carried 2–1", (await chairs.Read(Minutes)).Says(".minutes")[0], StringComparison.Ordinal);
        Assert.Equal(["Withdraw it"], (await clerks.Read(Corrections)).Says("main button"));
        Assert.NotNull((await chairs.Read("/")).QuerySelector($"a[href='{Corrections}']"));
        using var members = await host.Browser(body.Ben);
        Assert.Equal([CorrectionRefusals.OnlyOfficersCorrect.Sentence], (await members.Read(Corrections)).Says(".empty"));
        await chairs.Press(await chairs.Read(Corrections), "Confirm the correction");

        var minutes = (await members.Read(Minutes)).Says(".minutes")[0];
        Assert.Matches("Corrected results.*Mayor, Biggs, voted No in vote 1.*Reason: Misheard.*Call to order.*Failed 1–2", minutes);
        Assert.Null((await chairs.Read("/")).QuerySelector($"a[href='{Corrections}']"));
        Assert.Contains("was corrected where it names you", (await members.Read("/inbox")).Says("main")[0], StringComparison.Ordinal);
        var ledger = (await members.Read($"/ledger?of={body.Meeting.Stream}")).Says("main")[0];
        Assert.Matches("voted down.*adopted.*superseded", ledger);
    }

    [Fact]
    public async Task A_meeting_is_listed_on_the_day_it_was_held_and_one_that_was_adjourned_by_mistake_sits_again()
    {
        var yesterday = California.Day(TestClock.Now).AddDays(-1);
        Assert.Equal((California.Day(TestClock.Now), MeetingStage.Adjourned), await Listed());
        var refused = await Choose("Present (3)", "Someone is marked present who was absent", ("seat", body.Ana.Value));
        Assert.Equal([CorrectionRefusals.NotThere("Mayor, Arcata", "make a motion").Sentence], refused.Says(".refusal"));

        await Confirm(await Choose("Mayor, Davis, called", "The day or the time is wrong", ("day", $"{yesterday:O}"), ("time", "08:00")));
        await Confirm(await Choose("The meeting was adjourned", "The meeting was adjourned by mistake"));

        Assert.Equal((yesterday, MeetingStage.InSession), await Listed());
        Assert.True(await host.Services.GetRequiredService<MeetingQueries>().IsCheckedIn(body.Ana));
        await body.Do(body.Chair, new MeetingCommand.Recess());
    }

    [Fact]
    public async Task A_forgotten_recusal_is_added_and_can_be_taken_out_again()
    {
        (string, string)[] whose = [("seat", body.Chair.Value), ("item", "1")];

        await Confirm(await Choose("1. ", "A recusal is missing, or its interest is wrong", [.. whose, ("interest", "Sells trees")]));
        Assert.Matches("Recusal. Mayor, Davis.*Sells trees.*Carried 2–0", (await chairs.Read(Minutes)).Says(".minutes")[0]);

        await Confirm(await Choose("Recusal", "A member was not recused", whose));
        Assert.DoesNotContain("Recusal.", (await chairs.Read(Minutes)).Says(".minutes")[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_without_an_office_cannot_be_said_to_have_called_the_meeting_to_order()
    {
        var refused = await Choose("Mayor, Davis, called", "Someone else called the meeting to order", ("seat", body.Ben.Value));

        Assert.Equal([CorrectionRefusals.CouldNotPreside.Sentence], refused.Says(".refusal"));
    }

    [Fact]
    public async Task A_motion_to_refer_gets_the_group_that_was_meant()
    {
        foreach (var name in new[] { "Parks", "Water" })
        {
            var found = new GroupCommand.Found(name, GroupKind.PolicyCommittee, "Its bills");
            await host.Do(new GroupId(name.ToLowerInvariant()), found);
        }

        await Confirm(await Choose("The meeting was adjourned", "The meeting was adjourned by mistake"));
        await Confirm(await Choose("Motion", "This motion was never made"));
        await body.Do(clerk, new MeetingCommand.MakeMotion(body.Ana, MotionKind.Refer, new(null, "", "")) { RefersTo = new("parks") });

        await Confirm(await Choose("Motion", "It was to another group", ("to", "water")));

        Assert.Contains("to refer the item to Water", (await chairs.Read(Minutes)).Says(".minutes")[0], StringComparison.Ordinal);
    }

    private async Task<(DateOnly, MeetingStage)> Listed()
    {
        await body.CaughtUp();
        var row = (await host.Services.GetRequiredService<MeetingQueries>().Of(body.Group)).Rows.Single();
        return (California.Day(row.Starts), row.Stage);
    }

    private async Task Confirm(IDocument preview)
    {
        await clerks.Press(preview, "Ask the chair to confirm", ("reason", "A slip"));
        await chairs.Press(await chairs.Read(Corrections), "Confirm the correction");
    }

    /// <summary>Presses Correct beside a paragraph, and sends one of the forms as a browser does.</summary>
    private async Task<IDocument> Choose(string paragraph, string form, params (string Name, string Value)[] fields)
    {
        var link = (await clerks.Read($"{Minutes}?edit=on")).QuerySelectorAll("a")
            .Single(a => a.TextContent.Trim().StartsWith($"Correct “{paragraph}", StringComparison.Ordinal));
        var found = (await clerks.Read(link.GetAttribute("href")!)).QuerySelector($"form[aria-label='{form}']")!;
        var hidden = found.QuerySelectorAll("input[type=hidden]")
            .Select(input => (Name: input.GetAttribute("name")!, Value: input.GetAttribute("value") ?? ""));
        Assert.All(fields, field => Assert.NotNull(found.QuerySelector($"[name='{field.Name}']")));
        var query = string.Join('&', hidden.Concat(fields).Select(field => $"{field.Name}={Uri.EscapeDataString(field.Value)}"));
        return await clerks.Read($"{Corrections}?{query}");
    }
}
