using CalCities.Collab.Accounts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Records;
using CalCities.Collab.Testing;
using CalCities.Collab.Weekly;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Hearings;

/// <summary>Steps for tests of hearings' emails, with a mail server and a clock that begins on a Monday morning.</summary>
public abstract class HearingMailSteps : IAsyncLifetime
{
    private readonly MailServer server = new();

    protected static DateOnly Monday { get; } = California.Day(TestClock.Start);

    protected LaterClock Clock { get; } = new();

    protected WholeHost Host { get; private set; } = null!;

    protected MemberId Staff { get; private set; }

    public async ValueTask InitializeAsync()
    {
        Host = await WholeHost.StartWith(all => all.AddSingleton<TimeProvider>(Clock),
        [
            .. server.Settings.Select(setting => $"--{setting.Key}={setting.Value}"), "--Mail:Links=https://hub.example",
            "--Mail:MentionWaitSeconds=0",
        ]);
        Staff = await Host.Join("staff", "Legislative staff", null, Duty.Staff);
        await Sent();
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await Host.DisposeAsync();
        await server.DisposeAsync();
    }

    protected T Get<T>() where T : notnull => Host.Services.GetRequiredService<T>();

    protected IInboxGrain InboxOf(MemberId member) => Host.Grains.GetGrain<IInboxGrain>(member.Value);

    protected async Task<MemberId> Mayor(string city, MailChoices choices)
    {
        var member = await Host.Join(city.ToLowerInvariant(), "Mayor", city);
        await Get<IAccountBook>().Save([(member, $"{member}@city.example")]);
        await Get<AccountDirectory>().NoteSignedIn(member, TestClock.Now);
        await InboxOf(member).Choose(choices);
        return member;
    }

    protected async Task<BillId> Bill(int number)
    {
        var seen = SomeBills.Observed with { Number = new("20252026", 0, "AB", number), RollCalls = [] };
        await Host.Do(seen.Number.Id, new BillCommand.Observe(seen));
        return seen.Number.Id;
    }

    protected Task List(HearingId hearing, string name, string time, params IEnumerable<BillId> bills) => Host.Do(hearing,
        new HearingCommand.Observe(name, [new(time, "Room 447", "")],
            [.. bills.Select(bill => new BillListing(bill, null, default, null))]));

    protected Task Follow(MemberId member, BillId bill) =>
        Do(member, FollowingId.Of(member), new FollowingCommand.Follow(SubjectId.Of(bill.Stream)));

    /// <summary>Whoever puts a bill on a list follows it, until they do this.</summary>
    protected Task Unfollow(MemberId member, BillId bill) =>
        Do(member, FollowingId.Of(member), new FollowingCommand.Unfollow(SubjectId.Of(bill.Stream)));

    protected async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Host.Dispatcher.Execute(Caller.InProcess(by), to, new($"{Guid.NewGuid():N}"), command));

    protected async Task CaughtUp() => await Host.CaughtUp(await Get<RecordQueries>().Head(default));

    /// <summary>Every email that has become due, by address. Two hosts ask each source at once, as in a cluster.</summary>
    protected async Task<ReceivedMail[]> Sent()
    {
        await CaughtUp();
        var sources = Host.Services.GetServices<IMailSource>().Where(source => source is InboxMailSource or WeeklyMailSource).ToList();
        await Task.WhenAll(sources.Concat(sources).Select(source => source.QueueDue(default)));
        // The sender takes the weekly email that expires last after all others. Those queued in one millisecond expire together.
        Clock.Later += TimeSpan.FromMilliseconds(1);
        await Get<IOutbox>().Send(new(null, MailKinds.Weekly, "last@city.example", "Last", "The end.", DateTimeOffset.MaxValue));
        List<ReceivedMail> mails = [];
        while (await server.Next() is { Subject: not "Last" } mail)
            mails.Add(mail);
        return [.. mails.OrderBy(mail => mail.To, StringComparer.Ordinal)];
    }
}
