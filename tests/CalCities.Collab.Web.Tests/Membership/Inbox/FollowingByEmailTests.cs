using System.Text.RegularExpressions;
using CalCities.Collab.Following;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Inbox;

/// <summary>How much of a debate reaches a member by email.</summary>
[Collection(nameof(EmailLeague))]
public sealed class FollowingByEmailTests(EmailLeague hub) : IAsyncLifetime
{
    private const string Correction = "Correction: Friday.";

    private static readonly string[] Debate = [.. "ABCDEFGHIJKL".Select(letter => $"Point {letter}."), Correction];

    private MailedGroup group = null!;
    private ReceivedMail question = null!;

    private MailSettings Settings => hub.Get<IOptions<MailSettings>>().Value;

    public async ValueTask InitializeAsync()
    {
        group = await hub.NewGroup();
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Open(group.Id, null, "Rates", Readers.GroupOnly));
        await Say("Who pays?");
        question = await hub.Next(group.Ana);
    }

    public ValueTask DisposeAsync()
    {
        Settings.MentionWaitSeconds = 0;
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Whoever_replies_by_email_gets_the_next_thirteen_posts_in_one_email_that_she_can_answer()
    {
        await Reply(question, "Haulers should.");
        await hub.Next(group.Ana, "was posted");
        await Hold(Debate);

        await Release();

        var batch = await hub.Next(group.Ana);
        Assert.Equal(Debate, PostsIn(batch.Text));
        await Reply(batch, "Friday works.");
        Assert.Equal("Friday works.", (await hub.Seen(group.Chair, group.Thread)).Posts[^1].Text!.Body);
    }

    [Fact]
    public async Task One_click_stops_that_discussion_s_posts_even_those_that_wait_until_she_follows_it_again()
    {
        await Reply(question, "Haulers should.");
        await hub.Next(group.Ana, "was posted");
        await Say("Point A.");
        var first = await hub.Next(group.Ana);
        await Hold("Point B.");

        await hub.Unsubscribe(first);

        await Say("Point C.");
        await Say("Point D. @Mayor, Arcata", group.Ana);
        await Release();
        Assert.Equal(["Point D."], PostsIn((await hub.Next(group.Ana)).Text));
        await hub.Do(group.Ana, FollowingId.Of(group.Ana), new FollowingCommand.Follow(SubjectId.Of(group.Thread.Stream)));
        await Say("Point E.");
        Assert.Equal(["Point E."], PostsIn((await hub.Next(group.Ana)).Text));
    }

    [Fact]
    public async Task A_digest_that_is_cut_keeps_the_newest_posts()
    {
        await hub.Do(group.Ana, FollowingId.Of(group.Ana), new FollowingCommand.Follow(SubjectId.Of(group.Thread.Stream)));
        await Hold(Debate);
        var rows = (await hub.Get<InboxQueries>().Latest(group.Ana, Debate.Length)).Rows;

        var digest = await hub.Get<MailPreview>().Write("", new DigestMail(group.Ana, [.. rows.Reverse().Select(NoticeKey.Of)]));

        Assert.Equal(Debate[3..], PostsIn(digest!.Text));
        Assert.Contains("Read 3 earlier posts in the hub.", digest.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_of_the_three_choices_sets_her_groups_and_leaves_her_hours_and_her_own_mix_is_none_of_them()
    {
        using var own = await hub.Host.Browser(group.Ana);
        var page = await own.Press(await own.Read("/me/notices"), "Save", ("way-Bills", "Never"), ("digest-hour", "18"));
        Assert.Null(page.QuerySelector("[name=preset][checked]"));
        Assert.Equal(["Choose one of the three."], (await own.Press(page, "Save my choice")).Errors());
        Assert.NotNull((await own.Press(page, "Save", ("assistant", "nobody"))).QuerySelector("details[open] [aria-invalid=true]"));

        (string, string)[] levels = [("everything", "Every post"), ("least", "Nothing"), ("what-matters", "New discussions and decisions")];
        foreach (var (preset, level) in levels)
        {
            page = await own.Press(page, "Save my choice", ("preset", preset));

            Assert.Equal(preset, page.QuerySelector("[name=preset][checked]")?.GetAttribute("value"));
            Assert.Equal([level, "6 p.m."], page.Says("#groups [selected], #digest-hour [selected]"));
        }
    }

    [Fact]
    public async Task Saving_other_hours_reschedules_what_waits()
    {
        var hour = California.Local(TestClock.Now).Hour;
        await hub.Host.Grains.GetGrain<IInboxGrain>(group.Ana.Value)
            .Choose(MailChoices.Usual with { QuietFrom = hour, QuietUntil = (hour + 2) % 24 });
        await Say("Point A. @Mayor, Arcata", group.Ana);
        await hub.QueueDue();
        using var own = await hub.Host.Browser(group.Ana);

        await own.Press(await own.Read("/me/notices"), "Save", ("quiet-until", hour));

        Assert.Equal(["Point A."], PostsIn((await hub.Next(group.Ana)).Text));
    }

    private static IEnumerable<string> PostsIn(string text) =>
        Regex.Matches(text, $@"Point [A-L]\.|{Correction}").Select(post => post.Value);

    private Task Say(string words, params MemberId[] mentions) => hub.Do(group.Chair, group.Thread,
        new ThreadCommand.Post(new($"{Guid.NewGuid():N}"), null, null, Stance.None, words, [.. mentions]));

    private async Task Reply(ReceivedMail mail, string words)
    {
        using var reply = mail.Reply(words);
        await hub.Receive(reply);
        await hub.QueueDue();
    }

    /// <summary>The emails of these posts, and of later ones, stay in the outbox until <see cref="Release"/>.</summary>
    private async Task Hold(params string[] posts)
    {
        Settings.MentionWaitSeconds = 3_600;
        foreach (var words in posts)
            await Say(words);
        await hub.QueueDue();
    }

    /// <summary>The shared host's clock can't jump, so her emails are made due instead.</summary>
    private async Task Release()
    {
        await hub.QueueDue();
        Settings.MentionWaitSeconds = 0;
        await using var connection = new SqliteConnection($"Data Source={hub.Get<HubDatabaseSetting>().StateFile};Pooling=False");
        await connection.OpenAsync();
        await using var update = connection.CreateCommand();
        update.CommandText = "update outbox set due = 0 where member = @member and due is not null";
        update.Parameters.AddWithValue("member", group.Ana.Value);
        await update.ExecuteNonQueryAsync();
        await hub.Host.Grains.GetGrain<IMailSenderGrain>(IMailSenderGrain.Key).Poke();
    }
}
