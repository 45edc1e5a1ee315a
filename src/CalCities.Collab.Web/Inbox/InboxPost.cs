using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using CalCities.Collab.Accounts;
using CalCities.Collab.Kernel;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Inbox;

/// <summary>Mails of the inbox, in plain text, through the outbox that accounts have. Until they go, the outbox knows only the places of their rows: "12/0 14/2".</summary>
internal sealed class InboxPost(
    IOutbox outbox, IAccountBook book, AccountDirectory accounts, InboxReader reader, InboxQueries queries, IGrainFactory grains,
    StopLinks links, MailLinks address, IOptions<MailSettings> settings, TimeProvider clock)
    : IInboxPost, IMailAuthor
{
    private const string OfTheDay = "digest";

    /// <summary>What one reads over a coffee; the inbox shows the rest.</summary>
    private const int MaxInDigest = 40;

    public bool CanWrite => settings.Value.IsSet && address.Origin is not null;

    private string Origin => address.Origin ?? throw new InvalidOperationException(MailLinks.Missing);

    public async Task<bool> Reaches(MemberId member) => await accounts.Of(member) is { Email: not null, SignedIn: not null };

    public async Task<ImmutableArray<InboxRow>> Unread(MemberId member, InboxList list) =>
        [.. (await reader.Read(member, list)).Where(entry => entry.IsUnread).SelectMany(entry => entry.Rows).OrderBy(row => row.Position).ThenBy(row => row.Item)];

    public async Task Send(MemberId member, string id, ImmutableArray<InboxRow> rows, bool isDigest)
    {
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return;
        var alone = isDigest ? null : rows[0];
        var about = string.Join(' ', rows.Select(PlaceOf));
        await outbox.Send(new(member, alone is null ? OfTheDay : KindOf(alone.Kind), to, "", about, alone?.Due ?? DateTimeOffset.MaxValue)
        {
            Id = id,
            NotBefore = alone?.News == InboxNews.Mentioned ? alone.At.AddSeconds(settings.Value.MentionWaitSeconds) : null,
        });
    }

    public async Task<OutgoingMail?> Write(MemberId member, string kind, string about)
    {
        var places = about.Split(' ');
        var told = places.ToHashSet(StringComparer.Ordinal);
        var list = await queries.Within(member, PositionOf(places[0]), PositionOf(places[^1])) ?? throw new InvalidOperationException("The inbox is being rebuilt.");
        if ((await grains.GetGrain<IMemberGrain>(member.Value).Tell()).Fact is not MemberFact { Standing: var standing } || !(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return null;
        ImmutableArray<InboxRow> rows = [.. InboxList.For(new(member, standing), list).Rows.Where(row => told.Contains(PlaceOf(row)) && !(row.Due <= clock.GetUtcNow()))];
        if (rows.IsEmpty)
            return null;
        if (kind == OfTheDay)
            return Digest(member, to, rows);
        // A mention that was edited out may be an answer or a post now, of which the member wants no mail of its own.
        var isWanted = kind == KindOf(rows[0].Kind)
            || (await grains.GetGrain<IInboxGrain>(member.Value).Choices()).WayOf(rows[0].Kind) == MailWay.AtOnce;
        return isWanted ? One(member, to, rows[0]) : null;

        static long PositionOf(string place) => long.Parse(place.Split('/')[0], CultureInfo.InvariantCulture);
    }

    private static string PlaceOf(InboxRow row) => string.Create(CultureInfo.InvariantCulture, $"{row.Position}/{row.Item}");

    private OutgoingMail One(MemberId member, string to, InboxRow row)
    {
        var stop = links.Of(member, row.Kind);
        var entry = new InboxEntry([row], IsUnread: true);
        return new(member, KindOf(row.Kind), to, InboxWords.Title(row),
            $"""
            {Said(entry)}

            {Origin}{InboxWords.Address(entry)}

            --
            You got this because of your email settings, or because it is urgent. Everything is in your inbox: {Origin}/inbox
            No more emails about “{InboxWords.Of(row.Kind)}”: {Origin}{stop}
            Email settings: {Origin}/me/notices
            """, DateTimeOffset.MaxValue)
        { Unsubscribe = Origin + stop };
    }

    private OutgoingMail Digest(MemberId member, string to, ImmutableArray<InboxRow> rows)
    {
        var stop = links.Of(member, null);
        var entries = InboxEntry.Of(new([.. rows.Reverse()]), InboxMarks.None, ImmutableDictionary<Threads.ThreadId, Versions>.Empty);
        var told = string.Join("\n\n", entries.Take(MaxInDigest).Select(entry => $"{Said(entry)}\n{Origin}{InboxWords.Address(entry)}"));
        var more = entries.Length > MaxInDigest ? string.Create(CultureInfo.InvariantCulture, $"\n\nAnd {entries.Length - MaxInDigest} more in your inbox.") : "";
        return new(member, OfTheDay, to, entries.Length == 1 ? InboxWords.Title(entries[0]) : string.Create(CultureInfo.InvariantCulture, $"{entries.Length} updates in CalCities Collab"),
            $"""
            {told}{more}

            --
            This is your daily digest. Everything is in your inbox: {Origin}/inbox
            No more digests: {Origin}{stop}
            Email settings: {Origin}/me/notices
            """, DateTimeOffset.MaxValue)
        { Unsubscribe = Origin + stop };
    }

    private static string Said(InboxEntry entry) => InboxWords.Line(entry.Newest) is { Length: > 0 } line ? $"{InboxWords.Title(entry)}\n{line}" : InboxWords.Title(entry);

    private static string KindOf(InboxKind kind) => $"inbox-{kind.ToString().ToLowerInvariant()}";
}

/// <summary>Addresses that turn off one kind of a member's mails, by a secret that only this hub writes and that does nothing else.</summary>
internal sealed class StopLinks(IDataProtectionProvider protection)
{
    public const string Path = "/inbox/stop/", Page = "/inbox/stopping/";

    private readonly IDataProtector protector = protection.CreateProtector("inbox-stop");

    /// <summary>Of a kind; null: of the digest.</summary>
    public string Of(MemberId member, InboxKind? kind) => $"{Path}{protector.Protect($"{member.Value} {kind?.ToString() ?? "Digest"}")}";

    /// <summary>Whose mails of which kind (null: the digest) a link turns off; null for what this hub never wrote.</summary>
    public (MemberId Member, InboxKind? Kind)? Read(string token)
    {
        try
        {
            return protector.Unprotect(token).Split(' ') is [var member, var kind]
                ? (new(member), Enum.TryParse<InboxKind>(kind, out var known) ? known : null)
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
