using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Mail;
using CalCities.Collab.Records;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace CalCities.Collab.Inbox;

/// <summary>A league that sends to a mail server and takes replies. Tests hand it their emails, as the mailbox reader would.</summary>
public sealed class EmailLeague : IAsyncLifetime
{
    public MailServer Server { get; } = new();

    /// <summary>Only a test with a host of its own may turn it.</summary>
    public LaterClock Clock { get; } = new();

    public WholeHost Host { get; private set; } = null!;

    public static string AddressOf(MemberId member) => $"{member}@city.example";

    public async ValueTask InitializeAsync()
    {
        Host = await WholeHost.StartWith(all => all.AddSingleton<TimeProvider>(Clock)
            .PostConfigure<MailSettings>(mail => mail.Inbox.Address = "hub@league.example"),
        [
            .. Server.Settings.Select(setting => $"--{setting.Key}={setting.Value}"), "--Mail:Links=https://hub.example",
            "--Mail:MentionWaitSeconds=0", "--Limits:WritingPerMinute=100000", $"--Mail:Inbox:CheckedBy={MailProgram.Checker}",
        ]);
        await Host.Do(new GroupId("first"), new GroupCommand.Found("First", GroupKind.Caucus, ""));
        await QueueDue();
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        await Server.DisposeAsync();
    }

    public T Get<T>() where T : notnull => Host.Services.GetRequiredService<T>();

    /// <summary>A committee whose three members were invited and have never signed in.</summary>
    public async Task<MailedGroup> NewGroup(string name = "Water")
    {
        var id = new GroupId($"g{Guid.NewGuid():N}"[..12]);
        await Host.Do(id, new GroupCommand.Found(name, GroupKind.PolicyCommittee, ""));
        var group = new MailedGroup(id,
            await Invite("Davis", Role.Chair), await Invite("Arcata", Role.Member), await Invite("Biggs", Role.Member));
        await QueueDue();
        return group;

        async Task<MemberId> Invite(string city, Role role)
        {
            var member = await Host.Join($"{id}-{city.ToLowerInvariant()}", "Mayor", city, Duty.None, (id, role));
            await Get<IAccountBook>().Save([(member, AddressOf(member))]);
            await Get<AccountDirectory>().NoteInvited(member, TestClock.Now);
            return member;
        }
    }

    public async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Host.Dispatcher.Execute(Caller.InProcess(by), to, new($"{Guid.NewGuid():N}"), command));

    public async Task CaughtUp() => await Host.CaughtUp(await Get<RecordQueries>().Head(default));

    /// <summary>The member's next email whose subject holds these words.</summary>
    public async Task<ReceivedMail> Next(MemberId member, string subject = "") => await Next(AddressOf(member), subject);

    public async Task<ReceivedMail> Next(string address, string subject = "")
    {
        await QueueDue();
        return await Server.NextTo(address, subject);
    }

    /// <summary>It is read from its bytes, as from a mailbox.</summary>
    public async Task<MailOutcome> Receive(MimeMessage message)
    {
        using var bytes = new MemoryStream();
        await message.WriteToAsync(bytes);
        bytes.Position = 0;
        using var read = await MimeMessage.LoadAsync(bytes);
        return await Get<IMailDispatcher>().Receive(read);
    }

    /// <summary>As a mail program does with one click (RFC 8058).</summary>
    public async Task Unsubscribe(ReceivedMail mail)
    {
        using var anyone = await Host.Browser(null);
        using var click = new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")]);
        var stop = new Uri(mail.Message.Headers[HeaderId.ListUnsubscribe]!.Trim('<', '>')).PathAndQuery;
        (await anyone.PostAsync(new Uri(stop, UriKind.Relative), click)).EnsureSuccessStatusCode();
    }

    public async Task<TView> Seen<TVisibility, TView, TEvent>(MemberId by, IViewedId<TVisibility, TView, TEvent> id)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        (await Get<Live.LiveTopics>().Read(id, new(by, (await Host.Grains.FactOf(by))!.Profile))).View!;

    public async Task QueueDue()
    {
        await CaughtUp();
        await Host.Grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key).QueueDue();
    }
}

public sealed record MailedGroup(GroupId Id, MemberId Chair, MemberId Ana, MemberId Ben)
{
    public ThreadId Thread => new(Id.Value);
}

[CollectionDefinition(nameof(EmailLeague))]
public sealed class SharesEmailLeague : ICollectionFixture<EmailLeague>;
