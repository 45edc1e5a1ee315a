using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Records;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>What the public agenda and the API tell of a thread that only its group reads.</summary>
public sealed class PublicBriefTests(WholeHost host) : IClassFixture<WholeHost>
{
    private const string Text = "Most want <b>weekly</b> pickup.";
    private static readonly GroupId Eq = new("eq");
    private static readonly ThreadId Bins = new("bins");
    private static readonly MeetingId June = new("june");
    private int sent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_brief_is_for_the_group_until_the_chair_publishes_it_and_is_gone_when_a_cited_post_is_hidden()
    {
        await host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, "Air"));
        var chair = await host.Join("chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        var outsider = await host.Join("outsider", "Mayor", "Fresno");
        await CaughtUp();
        var starts = TestClock.Now.AddDays(7);
        await Act(chair, June, new MeetingCommand.Schedule(Eq, "June", false, starts, new("Hall", "", "", "", true)));
        await Say(chair, new ThreadCommand.Open(Eq, null, "Our quarrel", Readers.GroupOnly));
        await Say(chair, new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Weekly, please.", []));
        await Say(chair, new ThreadCommand.Propose(null, new(null, "", "Ask for weekly pickup")));
        await Say(chair, new ThreadCommand.SendToAgenda(1, 1, "Pickup", Text, [new("p1")]));
        await Act(chair, June, new MeetingCommand.PostAgenda());

        Assert.Equal(((false, false), (false, false)), (await Agenda(null), await Agenda(outsider)));
        Assert.Equal((null, Text), ((await Ask(outsider)).Brief, (await Ask(chair)).Brief));
        foreach (var address in new[] { "/meetings/june", "/meetings/june/packet.pdf", "/meetings/june/packet" })
            Assert.DoesNotContain("Most want", await Words(outsider, address), StringComparison.Ordinal);
        Assert.DoesNotContain("Most want", await Words(null, "/meetings/june/packet.pdf?for=public"), StringComparison.Ordinal);
        Assert.Contains("Most want", await Words(chair, "/meetings/june"), StringComparison.Ordinal);

        await Say(chair, new ThreadCommand.ApproveBrief(1, Text, [new("p1")]) { PublishesBrief = true });
        Assert.Contains("Most want", await Words(null, "/meetings/june/packet.pdf?for=public"), StringComparison.Ordinal);
        Assert.Equal(((true, false), (true, false), (true, true)), (await Agenda(null), await Agenda(outsider), await Agenda(chair)));
        var told = await Ask(outsider);
        Assert.Equal((null, Text), (told.Thread, told.Brief));
        Assert.Equal("bins", (await Ask(chair)).Thread);

        await Say(chair, new ThreadCommand.Hide(new("p1"), "Private"));
        Assert.Equal(((false, false), (false, true)), (await Agenda(null), await Agenda(chair)));
        var after = await Ask(outsider);
        Assert.Null(after.Brief);
        Assert.NotEqual(told.Tag, after.Tag, StringComparer.Ordinal);
    }

    private async Task<string> Words(MemberId? reader, string address)
    {
        using var browser = await host.Browser(reader);
        if (!address.Contains(".pdf", StringComparison.Ordinal))
            return await browser.GetStringAsync(new Uri(address, UriKind.Relative), Cancel);
        using var pdf = UglyToad.PdfPig.PdfDocument.Open(await browser.GetByteArrayAsync(new Uri(address, UriKind.Relative), Cancel));
        return string.Concat(pdf.GetPages().Select(page => page.Text));
    }

    private async Task<(bool HasBrief, bool HasLink)> Agenda(MemberId? reader)
    {
        using var browser = await host.Browser(reader);
        var page = await browser.GetStringAsync(new Uri("/agendas/june", UriKind.Relative), Cancel);
        Assert.Contains("Proposed motion: Ask for weekly pickup", page, StringComparison.Ordinal);
        Assert.DoesNotContain("quarrel", page, StringComparison.Ordinal);
        return (page.Contains(WebUtility.HtmlEncode(Text), StringComparison.Ordinal),
            page.Contains("/threads/bins", StringComparison.Ordinal));
    }

    private async Task<(string? Thread, string? Brief, string Tag)> Ask(MemberId owner)
    {
        var token = await host.Grains.GetGrain<ITokenGrain>(owner.Value).Make("A test", false, TestClock.Now.AddDays(1));
        using var program = new HttpClient { BaseAddress = host.Address };
        program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token.Secret);
        using var answer = await program.GetAsync(new Uri("/api/v1/meetings/june", UriKind.Relative), Cancel);
        using var body = JsonDocument.Parse(await answer.Content.ReadAsStringAsync(Cancel));
        var debate = body.RootElement.GetProperty("agenda")[0].GetProperty("debates")[0];
        return (debate.GetProperty("thread").GetString(), debate.GetProperty("brief").GetString(), answer.Headers.ETag!.Tag);
    }

    private Task Say(MemberId by, ThreadCommand command) => Act(by, Bins, command);

    private async Task Act<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        Assert.IsType<Outcome.Recorded>(
            await host.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId($"act-{++sent}"), command, Cancel));
        await CaughtUp();
    }

    /// <summary>One policy's command sets off another's, so it waits until the log has stopped growing.</summary>
    private async Task CaughtUp()
    {
        var records = host.Services.GetRequiredService<RecordQueries>();
        for (long reached = -1, head; (head = await records.Head(Cancel)) > reached; reached = head)
            await host.CaughtUp(head);
    }
}
