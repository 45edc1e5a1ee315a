using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using Bunit;
using CalCities.Collab.Accounts;
using CalCities.Collab.Api;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Practice;
using CalCities.Collab.Records;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using DocumentFormat.OpenXml.Packaging;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>A practice meeting in the whole program: its chair sees it marked everywhere, and nobody else sees it anywhere.</summary>
public sealed class PracticeTests : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq");
    private static readonly string[] Pages = ["", "/screen", "/record", "/phone", "/sheets"];
    private static readonly string[] Files = ["/votes.csv", "/minutes.docx", "/minutes.pdf", "/results.pdf"];

    private WholeHost host = null!;
    private MemberId chair, vice;
    private int sent;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.Start();
        await host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, "Air"));
        await host.Do(Eq, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2) }));
        chair = await host.Join("chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        vice = await host.Join("vice", "Mayor", "Ojai", Duty.None, (Eq, Role.ViceChair));
        await CaughtUp();
    }

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public async Task Its_chair_sees_it_marked_on_every_page_and_paper_and_nobody_else_sees_it()
    {
        var practice = await Held();
        using HttpClient own = await host.Browser(chair), other = await host.Browser(vice);

        foreach (var address in Pages.Select(page => $"/meetings/{practice}{page}"))
        {
            var shown = await Get(own, address);
            Assert.Contains("Nothing here counts", shown, StringComparison.Ordinal);
            Assert.Contains("Practice meeting", shown.Split("</title>")[0], StringComparison.Ordinal);
            Assert.DoesNotContain("Ojai", shown, StringComparison.Ordinal);
            Assert.DoesNotContain("not connected", shown, StringComparison.Ordinal);
            Assert.DoesNotContain("(practice)", await Get(other, address), StringComparison.Ordinal);
        }

        var rows = (await Get(own, $"/meetings/{practice}/votes.csv")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.All(rows.Skip(1), row => Assert.Contains("Practice: ", row, StringComparison.Ordinal));
        var paper = new Uri($"/meetings/{practice}/minutes.docx", UriKind.Relative);
        using var word = new MemoryStream(await own.GetByteArrayAsync(paper, Cancel));
        using var minutes = WordprocessingDocument.Open(word, isEditable: false);
        Assert.Contains("Practice meeting", minutes.MainDocumentPart!.Document!.InnerText, StringComparison.Ordinal);
        foreach (var file in Files)
            Assert.StartsWith("NotFound", await Get(other, $"/meetings/{practice}{file}"), StringComparison.Ordinal);
        Assert.Contains("Agenda not found", await Get(own, $"/agendas/{practice}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_program_list_inbox_or_export_tells_of_it_even_to_its_chair()
    {
        var practice = await Held();
        await CaughtUp();
        using var browser = await host.Browser(chair);
        using var program = new HttpClient { BaseAddress = host.Address };
        var token = await host.Grains.GetGrain<ITokenGrain>(chair.Value).Make("A test", mayWrite: true, TestClock.Now.AddDays(1));
        program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token.Secret);
        await using var live = await HubSession.With(host.Address, await host.Cookies(chair)).Connect(Cancel);

        Assert.StartsWith("NotFound", await Get(program, $"/api/v1/meetings/{practice}"), StringComparison.Ordinal);
        Assert.StartsWith("NotFound", await Get(program, $"/api/v1/meetings/{practice}/votes"), StringComparison.Ordinal);
        foreach (var topic in new[] { practice.Stream, new StreamId("meeting", practice.Value) })
        {
            Assert.Equal(TopicMessage.NoneType, (await live.Follow(topic, 0, Cancel).FirstAsync(Cancel)).Type);
            Assert.Equal(TopicMessage.NoneType, (await live.FollowTally(topic, Cancel).FirstAsync(Cancel)).Type);
            Assert.NotEqual(ExecuteAnswer.Recorded, (await live.Execute(topic, "roll", new MeetingCommand.Recess(), Cancel)).Outcome);
        }

        List<string> told = [await Get(program, "/api/v1/meetings")];
        foreach (var page in new[] { "/", "/meetings", "/inbox", "/groups/eq" })
            told.Add(await Get(browser, page));
        using var export = await browser.Submit("/me/record", "/me/record/download");
        var content = await export.Content.ReadAsStreamAsync(Cancel);
        await using var zip = await ZipArchive.CreateAsync(content, ZipArchiveMode.Read, false, null, Cancel);
        foreach (var entry in zip.Entries)
        {
            using var reader = new StreamReader(await entry.OpenAsync(Cancel));
            told.Add(entry.FullName + await reader.ReadToEndAsync(Cancel));
        }

        Assert.All(told, text => Assert.DoesNotContain(practice.Stream.Key, text, StringComparison.Ordinal));
        Assert.All(told, text => Assert.DoesNotContain("Practice meeting", text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Each_press_starts_a_new_one_until_the_days_limit_which_is_stated()
    {
        await using var pages = new BunitContext();
        pages.Services.AddFallbackServiceProvider(host.Services);
        pages.Services.AddScoped<CircuitLine>();
        await host.Grains.SignIn(pages.AddAuthorization(), chair);
        pages.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        var button = pages.Render<PracticeButton>(with => with.Add(p => p.Group, Eq));
        var started = await Task.WhenAll(Enumerable.Range(1, PracticeIds.MaxPerDay - 1).Select(_ => Start()));

        await button.InvokeAsync(() => button.Find("button").ClickAsync(new()));
        var last = PracticePages.MeetingAt(new Uri(pages.Services.GetRequiredService<NavigationManager>().Uri).PathAndQuery);
        Assert.Equal(PracticeIds.MaxPerDay, started.Append(last!.Value).Distinct().Count());

        await button.InvokeAsync(() => button.Find("button").ClickAsync(new()));
        Assert.Equal(PracticeRefusals.TooManyPractices.Sentence, button.Find("[role=alert]").TextContent);
    }

    private static async Task<string> Get(HttpClient client, string address)
    {
        using var answer = await client.GetAsync(new Uri(address, UriKind.Relative), Cancel);
        return $"{answer.StatusCode} {WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync(Cancel))}";
    }

    private async Task<MeetingId> Start()
    {
        var (meeting, outcome) =
            await PracticeStart.AtNextId(host.Grains, chair, TestClock.Now, id => Send(id, PracticeDecider.Start(Eq)));
        Assert.IsType<Outcome.Recorded>(outcome);
        return meeting;
    }

    /// <summary>In session after one vote. The chair enters it all, so that the test waits for no played member.</summary>
    private async Task<MeetingId> Held()
    {
        var (practice, mover) = (await Start(), PracticeCast.Maker);
        MeetingCommand[] steps =
        [
            new MeetingCommand.CheckIn(chair, chair, false), new MeetingCommand.CheckIn(mover, mover, false),
            new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(2),
            new MeetingCommand.MakeMotion(mover, MotionKind.Main, new(null, "", "Adopt it")) { SecondedBy = chair },
            new MeetingCommand.OpenVote(1, VoteMethod.HandCount), new MeetingCommand.EnterHands(1, 2, 0, 0),
            new MeetingCommand.CloseVote(1),
        ];
        foreach (var step in steps)
            Assert.IsType<Outcome.Recorded>(await Send(practice, step));
        return practice;
    }

    private Task<Outcome> Send(MeetingId meeting, MeetingCommand command) =>
        host.Dispatcher.Execute(Caller.InProcess(chair), meeting, new($"act-{Interlocked.Increment(ref sent)}"), command, Cancel);

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
}
