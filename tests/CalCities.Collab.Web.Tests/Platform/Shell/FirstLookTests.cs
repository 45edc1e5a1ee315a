using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Groups;
using CalCities.Collab.Records;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Shell;

/// <summary>What the server's HTML of a live page holds, for a browser that runs no script.</summary>
public sealed class FirstLookTests(WholeHost host) : IClassFixture<WholeHost>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_thread_is_read_in_the_HTML_which_is_never_kept_and_marks_nothing_as_read()
    {
        var (thread, member) = await Discuss("water", "Davis");
        using var browser = await host.Browser(member);

        var page = await browser.FirstLook($"/threads/{thread}");

        Assert.Equal("Rates of water · CalCities Collab", page.Owner!.Title);
        Assert.Equal("Between us <b>only</b>.", page.QuerySelector(".post .words")!.TextContent.Trim());
        using var answer = await browser.Open($"/threads/{thread}");
        Assert.True(answer.Headers.CacheControl!.NoStore);
        var marks = await host.Grains.GetGrain<IDraftsAndMarksGrain>(member.Value).ReadIn([thread]);
        Assert.False(marks[thread].Contains(2));
    }

    [Fact]
    public async Task A_thread_that_one_may_not_see_reads_like_one_that_is_not_there()
    {
        var (thread, _) = await Discuss("power", "Arcata");
        using var outsider = await host.Browser(await host.Join("outsider", "Mayor", "Biggs"));

        Assert.Equal(await Told("never"), await Told(thread.Value));

        async Task<string> Told(string id)
        {
            var page = await outsider.FirstLook($"/threads/{id}");
            Assert.DoesNotMatch("Rates of|Between us", page.Owner!.DocumentElement.OuterHtml);
            return page.Owner.Title + page.InnerHtml.Replace(id, "", StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("/groups", "first-look", "_framework/blazor", "forms", "resend-changes", "presses", "rows", "clock", "tab-title", "pause",
        "translation")]
    [InlineData("/me", "signin")]
    [InlineData("/welcome")]
    public async Task A_page_names_only_the_scripts_that_it_uses_and_all_but_its_font_comes_compressed(string page, params string[] scripts)
    {
        Needs.ReleaseBuild();
        using var browser = await host.Browser(await host.Join($"reader-of-{page[1..]}", "Mayor", "Colusa"));
        using var answer = await browser.Open(page);
        var html = await new HtmlParser().ParseDocumentAsync(await answer.Text(), Cancel);

        string[] ofEveryPage = ["shell", "menus", "drafts", "unsent", "form-drafts", "limits", "paste", "input-method", "places"];
        Assert.Equal(scripts.Concat(ofEveryPage).Order(StringComparer.Ordinal),
            html.QuerySelectorAll("script[src]").Select(script => script.GetAttribute("src")!.Split('.')[0]).Order(StringComparer.Ordinal));
        browser.DefaultRequestHeaders.Add("Accept-Encoding", "br");
        var named = html.QuerySelectorAll("script[src], link[rel=stylesheet], link[rel=icon]");
        foreach (var file in named.Select(one => one.GetAttribute("src") ?? one.GetAttribute("href")).Append("icons.svg"))
        {
            using var sent = await browser.GetAsync(new Uri(host.Address, file), Cancel);
            Assert.Equal((file, "br"), (file, sent.Content.Headers.ContentEncoding.SingleOrDefault()));
        }
    }

    private async Task<(ThreadId, MemberId)> Discuss(string subject, string city)
    {
        var (group, thread) = (new GroupId(subject), new ThreadId($"on-{subject}"));
        await host.Do(group, new GroupCommand.Found(subject, GroupKind.PolicyCommittee, ""));
        var member = await host.Join($"{subject}-chair", "Mayor", city, Duty.None, (group, Role.Chair));
        await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
        await Send("open", new ThreadCommand.Open(group, null, $"Rates of {subject}", Readers.GroupOnly));
        await Send("post", new ThreadCommand.Post(new("one"), null, null, Stance.None, "Between us <b>only</b>.", []));
        return (thread, member);

        async Task Send(string id, ThreadCommand command) => Assert.IsType<Outcome.Recorded>(
            await host.Dispatcher.Execute(Caller.InProcess(member), thread, new(id), command, Cancel));
    }
}

internal static class FirstLooks
{
    /// <summary>The main part of a live page's HTML. A host that is cold and busy may run out of patience: it is asked again.</summary>
    public static async Task<IElement> FirstLook(this HttpClient browser, string page)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (!patience.IsCancellationRequested)
        {
            using var answer = await browser.Open(page);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            var main = (await new HtmlParser().ParseDocumentAsync(await answer.Text())).QuerySelector("#first-look main")!;
            if (main.QuerySelector(".skeleton") is null)
                return main;
        }

        throw new InvalidOperationException($"{page} comes without its content.");
    }
}
