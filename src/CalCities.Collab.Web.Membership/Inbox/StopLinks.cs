using System.Security.Cryptography;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Inbox;

/// <summary>Which emails a link stops: a kind, a group's, a thread's, the assistant's, or the week's. Otherwise the digest.</summary>
public sealed record StopTarget(MemberId Member)
{
    public InboxKind? Kind { get; init; }

    public GroupId? Group { get; init; }

    public ThreadId? Thread { get; init; }

    public string? Assistant { get; init; }

    public bool IsWeekly { get; init; }
}

/// <summary>Links that turn off some of a member's emails. Only this hub can make their secret, which does nothing else.</summary>
public sealed class StopLinks(IDataProtectionProvider protection, IGrainFactory grains, ICommandDispatcher dispatcher)
{
    public const string Path = "/inbox/stop/", Page = "/inbox/stopping/";

    private readonly IDataProtector protector = protection.CreateProtector("inbox-stop");

    public string Of(StopTarget target) => Path + protector.Protect(target switch
    {
        { Group: { } group } => $"{target.Member.Value} group {group}",
        { Thread: { } thread } => $"{target.Member.Value} thread {thread}",
        { Assistant: { } address } => $"{target.Member.Value} assistant {address}",
        { IsWeekly: true } => $"{target.Member.Value} weekly hearings",
        _ => $"{target.Member.Value} {target.Kind?.ToString() ?? "Digest"}",
    });

    /// <summary>Null for what this hub never wrote.</summary>
    public StopTarget? Read(string token)
    {
        try
        {
            return protector.Unprotect(token).Split(' ') switch
            {
                [var member, "group", var group] => new(new(member)) { Group = new(group) },
                [var member, "thread", var thread] => new(new(member)) { Thread = new(thread) },
                [var member, "assistant", var address] => new(new(member)) { Assistant = address },
                [var member, "weekly", "hearings"] => new(new(member)) { IsWeekly = true },
                [var member, var kind] => new(new(member)) { Kind = Enum.TryParse<InboxKind>(kind, out var known) ? known : null },
                _ => null,
            };
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>False if it could not be saved now.</summary>
    public async Task<bool> Stop(StopTarget target)
    {
        var inbox = grains.GetGrain<IInboxGrain>(target.Member.Value);
        if (target.Group is { } group)
            return await Send(target.Member, new FollowingCommand.Subscribe(group, GroupMail.Nothing));
        if (target.Thread is { } thread)
            return await Send(target.Member, new FollowingCommand.Unfollow(SubjectId.Of(thread.Stream)));

        if (target.IsWeekly)
            await inbox.StopWeekly();
        else if (target.Assistant is null)
            await inbox.Stop(target.Kind);
        else if (await inbox.Choices() is var choices && choices.Assistant == target.Assistant)
            await inbox.Choose(choices with { Assistant = null });
        return true;
    }

    /// <summary>A refusal counts as stopped: without a seat there is nothing left to stop.</summary>
    private async Task<bool> Send(MemberId member, FollowingCommand command) => !Mail.MailOutcome.IsWorthRepeating(
        await dispatcher.Execute(Caller.InProcess(member), FollowingId.Of(member), new($"stop-{Guid.NewGuid():N}"), command));
}
