using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads.Attachments;

/// <summary>
/// Records who got a file of a group-only thread. A photo is fetched with every look at its post, so a host notes each member and file
/// once a day. Admins read the audit and no such thread, so it names no title and no file name.
/// </summary>
internal sealed class DownloadAudit(IAudit audit, TimeProvider clock)
{
    private const int MaxRemembered = 20_000;

    private readonly BoundedCache noted = new(MaxRemembered);

    public async Task Note(MemberId member, GroupId group, string address)
    {
        var key = (member, address, California.Day(clock.GetUtcNow()));
        if (noted.Get<string>(key) is not null)
            return;
        await audit.Note(member.Value, AuditActions.FileDownloaded, $"A group-only file of {group}: {address}");
        noted.Set(key, address);
    }
}
