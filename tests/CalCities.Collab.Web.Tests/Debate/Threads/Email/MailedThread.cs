using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Email;
using MimeKit;

namespace CalCities.Collab.Threads;

/// <summary>What came of a reply: its post, and the hub's answer to its author.</summary>
internal sealed record ReplyResult(PostView? Post, ReceivedMail? Answer)
{
    /// <summary>The email that only says that it was posted, and offers her buttons.</summary>
    public ReceivedMail? Confirmation { get; init; }

    public string? Words => Post?.Text!.Body;

    public bool Waits => Answer?.Text.Contains(WaitingEmails.Path, StringComparison.Ordinal) == true;

    public string Link => Answer!.Link(WaitingEmails.Path).PathAndQuery;
}

/// <summary>A discussion in a group of its own, and the email that brought its first post to the mayor of Biggs.</summary>
internal sealed record MailedThread(EmailLeague Hub, MailedGroup Group, ReceivedMail Email)
{
    public static async Task<MailedThread> Start(EmailLeague hub, string title, string words, MailedGroup? group = null)
    {
        group ??= await hub.NewGroup();
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Open(group.Id, null, title, Readers.AllMembers));
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Post(new("first"), null, null, Stance.None, words, []));
        return new(hub, group, await hub.Next(group.Ben, title));
    }

    public async Task<List<PostView>> Replies() => [.. (await Hub.Seen(Group.Chair, Group.Thread)).Posts.Skip(1)];

    public async Task<ReplyResult> Send(MimeMessage reply)
    {
        var before = (await Replies()).Count;
        await Hub.Receive(reply);
        var emails = (await NewEmails()).ToLookup(email => email.Subject == "Your reply was posted");
        return new((await Replies()).Skip(before).SingleOrDefault(), emails[false].SingleOrDefault())
        {
            Confirmation = emails[true].LastOrDefault(),
        };
    }

    /// <summary>All that are due to her. None is still on its way once a marker has come that was queued when none was due.</summary>
    public async Task<List<ReceivedMail>> NewEmails()
    {
        List<ReceivedMail> emails = [];
        for (var isAnyDue = true; isAnyDue;)
        {
            isAnyDue = (await Hub.Get<MailPreview>().WaitingFor(Group.Ben)).Any();
            await Hub.Get<IOutbox>().Send(new(null, "test", Email.To, "Marker", "", DateTimeOffset.MaxValue));
            while (await Hub.Server.NextTo(Email.To) is { Subject: not "Marker" } email)
                emails.Add(email);
        }

        return emails;
    }
}
