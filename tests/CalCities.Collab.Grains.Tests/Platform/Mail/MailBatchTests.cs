using System.Globalization;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Mail;

public sealed class MailBatchTests
{
    private const int Members = 60, Posts = 50;

    private readonly FakeTimeProvider clock = new(TestClock.Now);

    [Theory, InlineData("SQLite", 1), InlineData("PostgreSQL", 10)]
    public async Task At_30_emails_a_minute_no_post_of_a_debate_is_15_minutes_late_and_no_sign_in_link_waits(string kind, int postsAtOnce)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        await using var server = new MailServer();
        var outbox = new Outbox(hub.Services.GetRequiredService<StateSource>(), hub.Grains, clock);
        var settings = new MailSettings { Host = "127.0.0.1", Port = server.Port, UseTls = false, From = "hub@league.example" };
        settings.PerMinute = 30;
        var sender = new MailSender(outbox, new([new PostsWriter()]), hub.Services.GetRequiredService<SentLog>(),
            hub.Services.GetRequiredService<MessageIds>(), Options.Create(settings), clock, NullLogger<MailSender>.Instance);
        List<DateTimeOffset> posted = [];
        List<(string To, int Post, TimeSpan Late)> got = [];

        for (var step = 0; posted.Count < Posts || await outbox.Waiting() > 0; step++)
        {
            for (var i = 0; i < postsAtOnce && posted.Count < Posts; i++)
                await Post();
            var asksForLink = step % 4 == 3;
            if (asksForLink)
                await outbox.Send(new(new MemberId("m0"), MailKinds.SignIn, "m0@city.example", "Sign in", "Link", DateTimeOffset.MaxValue));
            await sender.SendDue();
            Assert.Equal(asksForLink ? 1 : 0, await Collect());
            clock.Advance(TimeSpan.FromSeconds(15));
        }

        Assert.Equal((Members * Posts, Members * Posts), (got.Count, got.DistinctBy(one => (one.To, one.Post)).Count()));
        Assert.InRange(got.Max(one => one.Late), TimeSpan.Zero, TimeSpan.FromMinutes(15));
        TestContext.Current.TestOutputHelper?.WriteLine($"The latest post came after {got.Max(one => one.Late)}.");

        async Task Post()
        {
            foreach (var member in Enumerable.Range(0, Members).Select(n => FormattableString.Invariant($"m{n}")))
            {
                await outbox.Send(new(new MemberId(member), "post", "", new Told(member, [posted.Count], "rates"), DateTimeOffset.MaxValue)
                {
                    NotBefore = clock.GetUtcNow().AddSeconds(settings.MentionWaitSeconds),
                });
            }

            posted.Add(clock.GetUtcNow());
        }

        async Task<int> Collect()
        {
            var links = 0;
            while (!server.IsEmpty)
            {
                var mail = await server.Next();
                links += mail.Subject == "Sign in" ? 1 : 0;
                var posts = mail.Subject == "Sign in" ? [] : mail.Text.Split(' ').Select(n => int.Parse(n, CultureInfo.InvariantCulture));
                got.AddRange(posts.Select(post => (mail.To, post, clock.GetUtcNow() - posted[post])));
            }

            return links;
        }
    }

    [Theory, InlineData("SQLite"), InlineData("PostgreSQL")]
    public async Task Short_messages_join_the_first_of_their_batch_when_its_wait_ends(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        await using var server = new MailServer();
        var outbox = new Outbox(hub.Services.GetRequiredService<StateSource>(), hub.Grains, clock);
        var settings = new MailSettings { Host = "127.0.0.1", Port = server.Port, UseTls = false, From = "hub@league.example" };
        var sender = new MailSender(outbox, new([new PostsWriter()]), hub.Services.GetRequiredService<SentLog>(),
            hub.Services.GetRequiredService<MessageIds>(), Options.Create(settings), clock, NullLogger<MailSender>.Instance);
        await outbox.SendAll([DueIn(60, "housing"), DueIn(90, "water"), DueIn(110, "housing")]);

        clock.Advance(TimeSpan.FromSeconds(60));
        await sender.SendDue();

        Assert.Equal(("60 110", 1), ((await server.Next()).Text.Trim(), await outbox.Waiting()));

        OutgoingMail DueIn(int seconds, string batch) =>
            new(new MemberId("ana"), "result", "", new Told("ana", [seconds], batch) { TakesWholeBatch = true }, DateTimeOffset.MaxValue)
            {
                NotBefore = clock.GetUtcNow().AddSeconds(seconds),
            };
    }

    [MailType("test.posts.v1")]
    private sealed record Told(string Member, ImmutableArray<int> Posts, string? Batch) : IBatchedMessage
    {
        public bool TakesWholeBatch { get; init; }

        public IMailMessage Combine(IEnumerable<IBatchedMessage> messages) =>
            new Told(Member, [.. messages.Cast<Told>().SelectMany(one => one.Posts)], Batch: null);
    }

    private sealed class PostsWriter : MailWriter<Told>
    {
        public override Task<WrittenMail?> Write(Told message) =>
            Task.FromResult<WrittenMail?>(new($"{message.Member}@city.example", "Posts", string.Join(' ', message.Posts)));
    }
}
