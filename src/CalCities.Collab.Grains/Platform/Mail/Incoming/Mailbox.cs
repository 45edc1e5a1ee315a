using MailKit;
using MailKit.Net.Imap;
using MailKit.Search;
using MailKit.Security;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>An open connection to the hub's mailbox. What is in its inbox is still to be handled, whoever has looked at it.</summary>
internal sealed class Mailbox : IDisposable
{
    public const string Handled = "Hub handled", SetAside = "Hub set aside";

    private const int EncryptedPort = 993;

    private readonly ImapClient client = new() { Timeout = 60_000 };
    private readonly Dictionary<string, IMailFolder> folders = new(StringComparer.Ordinal);

    private Mailbox() => client.ServerCertificateValidationCallback = (_, _, chain, errors) => PatientSmtpClient.IsTrusted(chain, errors);

    private IMailFolder Inbox => client.Inbox!;

    /// <exception cref="MailSetupException">It can't be opened.</exception>
    public static async Task<Mailbox> Open(MailSettings mail, MailboxSettings account, MailTokens tokens, CancellationToken cancel)
    {
        var mailbox = new Mailbox();
        try
        {
            await mailbox.Connect(mail, account, cancel);
            await mailbox.SignIn(mail, account, tokens, cancel);
            return mailbox;
        }
        catch
        {
            mailbox.Dispose();
            throw;
        }
    }

    /// <summary>The oldest first.</summary>
    public async Task<IEnumerable<IMessageSummary>> Waiting(CancellationToken cancel)
    {
        const MessageSummaryItems Wanted = MessageSummaryItems.UniqueId | MessageSummaryItems.Size | MessageSummaryItems.Flags;
        await client.NoOpAsync(cancel);
        var all = Inbox.Count == 0 ? [] : await Inbox.FetchAsync(0, -1, Wanted, cancel);
        return all.Where(one => one.Flags?.HasFlag(MessageFlags.Deleted) != true);
    }

    /// <exception cref="FormatException">It is no email.</exception>
    public async Task<MimeMessage> Read(UniqueId id, bool headersOnly, CancellationToken cancel) =>
        headersOnly ? new MimeMessage(await Inbox.GetHeadersAsync(id, cancel)) : await Inbox.GetMessageAsync(id, cancel);

    public async Task Move(UniqueId id, string folder, CancellationToken cancel)
    {
        if (!folders.TryGetValue(folder, out var target))
        {
            var top = client.GetFolder(client.PersonalNamespaces[0]);
            var existing = (await top.GetSubfoldersAsync(subscribedOnly: false, cancel)).FirstOrDefault(one => one.Name == folder);
            folders[folder] = target = existing ?? (await top.CreateAsync(folder, isMessageFolder: true, cancel))!;
        }

        await Inbox.MoveToAsync(id, target, cancel);
    }

    public void Dispose() => client.Dispose();

    private async Task Connect(MailSettings mail, MailboxSettings inbox, CancellationToken cancel)
    {
        // The Sent folder of a known provider is reached without the settings under Mail:Inbox.
        var check = inbox == mail.Inbox ? "Mail:Inbox:Host, Mail:Inbox:Port and the firewall" : "the firewall";
        var where = FormattableString.Invariant($"{inbox.Host}:{inbox.Port}");
        var encryption = inbox.Port == EncryptedPort ? SecureSocketOptions.SslOnConnect : SecureSocketOptions.StartTls;
        try
        {
            await client.ConnectAsync(inbox.Host, inbox.Port, inbox.UseTls ? encryption : SecureSocketOptions.None, cancel);
        }
        catch (Exception failure) when (failure is SslHandshakeException or NotSupportedException)
        {
            throw new MailSetupException(
                $"The IMAP server {where} offers no encryption that this machine trusts. Check {check}.",
                failure.InnerException?.Message ?? "");
        }
        catch (Exception failure) when (PatientSmtpClient.IsOfTheLine(failure) || failure is ArgumentException or FormatException)
        {
            throw new MailSetupException($"No IMAP server answers at {where}. Check {check}.", failure.Message);
        }
    }

    private async Task SignIn(MailSettings mail, MailboxSettings account, MailTokens tokens, CancellationToken cancel)
    {
        var user = new[] { account.UserName, account.Address, mail.Account }.FirstOrDefault(one => one is [_, ..]) ?? "";
        var byToken = mail.OAuth.IsSet && account.Password.Length == 0;
        try
        {
            if (byToken)
                await client.AuthenticateAsync(new SaslMechanismOAuth2(user, await tokens.Get(mail.OAuth, cancel)), cancel);
            else
                await client.AuthenticateAsync(user, account.Password.Length > 0 ? account.Password : mail.Password, cancel);
            await Inbox.OpenAsync(FolderAccess.ReadWrite, cancel);
        }
        catch (Exception failure)
            when (failure is AuthenticationException or NotSupportedException || PatientSmtpClient.IsOfTheLine(failure))
        {
            tokens.Forget();
            if (!client.IsSecure && client.Capabilities.Contains(ImapCapability.LoginDisabled))
                throw new MailSetupException("The IMAP server takes no password without encryption. Set Mail:Inbox:UseTls to true.");
            var section = account == mail.Inbox ? "Mail:Inbox" : "Mail";
            var check = byToken ? "that the application may read this mailbox by IMAP" : $"{section}:Password";
            throw new MailSetupException($"The mailbox did not open for {user}. Check {section}:UserName, and {check}.", failure.Message);
        }
    }

    /// <summary>Headers that are fetched at once. A mailbox may hold years of email when the hub first looks.</summary>
    private const int AtOnce = 500;

    private static readonly string[] SortingHeaders = ["Message-ID", "To", "Cc", MimeMessages.IdHeader];

    /// <summary>For servers that don't mark their folders (RFC 6154).</summary>
    private static readonly Dictionary<FolderAttributes, string[]> UsualNames = new()
    {
        [FolderAttributes.Sent] = ["Sent", "Sent Items", "Sent Mail"],
        [FolderAttributes.Trash] = ["Trash", "Deleted Items"],
        [FolderAttributes.Junk] = ["Junk", "Junk Email", "Spam"],
    };

    /// <summary>Emails that were looked at and left alone, so that their headers are fetched once.</summary>
    public HashSet<(string Folder, uint Validity, uint Id)> LeftAlone { private get; set; } = [];

    private readonly Dictionary<FolderAttributes, IMailFolder?> byUse = [];

    private bool IsGmail => client.Capabilities.Contains(ImapCapability.GMailExt1);

    /// <exception cref="MailSetupException">The account may only read it.</exception>
    public static async Task OpenToDelete(IMailFolder folder, CancellationToken cancel)
    {
        if (await folder.OpenAsync(FolderAccess.ReadWrite, cancel) != FolderAccess.ReadWrite)
            throw new MailSetupException($"The folder {folder.FullName} is read-only.");
    }

    public async Task<IMailFolder?> Find(FolderAttributes use, CancellationToken cancel)
    {
        if (byUse.GetValueOrDefault(use) is { } known)
            return known;
        var all = await client.GetFoldersAsync(client.PersonalNamespaces[0], StatusItems.None, subscribedOnly: false, cancel);
        return byUse[use] = all.FirstOrDefault(one => one.Attributes.HasFlag(use))
            ?? all.FirstOrDefault(one => UsualNames[use].Contains(one.FullName, StringComparer.OrdinalIgnoreCase));
    }

    /// <exception cref="MailSetupException">It is Gmail, which deletes only from its Trash, and that is hidden.</exception>
    public async Task<IMailFolder?> FindTrash(CancellationToken cancel) => await Find(FolderAttributes.Trash, cancel)
        ?? (IsGmail ? throw new MailSetupException("The mailbox doesn’t show its Trash to IMAP.") : null);

    /// <summary>
    /// Deletes a folder's chosen emails by way of the Trash, since Gmail keeps in All Mail what is expunged anywhere else. It also finishes
    /// what a crash left in the Trash.
    /// </summary>
    public async Task DeleteForGood(IMailFolder folder, Func<IMessageSummary, bool> isChosen, CancellationToken cancel)
    {
        var trash = await FindTrash(cancel);
        if (trash is not null)
        {
            foreach (var some in (await Choose(folder, isChosen, cancel)).Chunk(AtOnce))
                await folder.MoveToAsync(some, trash, cancel);
        }

        await Expunge(folder, await Choose(folder, isChosen, cancel), cancel);
        if (trash is not null)
            await Expunge(trash, await Choose(trash, isChosen, cancel), cancel);
    }

    /// <summary>Deletes one email from the inbox, in the same way.</summary>
    public async Task DeleteForGood(UniqueId id, CancellationToken cancel)
    {
        if (await Find(FolderAttributes.Trash, cancel) is not { } trash)
        {
            await Expunge(Inbox, [id], cancel);
            return;
        }

        if (await Inbox.MoveToAsync(id, trash, cancel) is not { } moved)
            return;
        await OpenToDelete(trash, cancel);
        await Expunge(trash, [moved], cancel);
        await Inbox.OpenAsync(FolderAccess.ReadWrite, cancel);
    }

    /// <summary>Moves the junk folder's chosen emails to the inbox.</summary>
    public async Task RescueJunk(Func<IMessageSummary, bool> isChosen, CancellationToken cancel)
    {
        if (await Find(FolderAttributes.Junk, cancel) is not { } junk)
            return;
        foreach (var some in (await Choose(junk, isChosen, cancel, MessageSummaryItems.BodyStructure)).Chunk(AtOnce))
            await junk.MoveToAsync(some, Inbox, cancel);
        await Inbox.OpenAsync(FolderAccess.ReadWrite, cancel);
    }

    /// <summary>Only these: someone else may have marked others as deleted. A server may ignore the command without an error.</summary>
    private static async Task Expunge(IMailFolder folder, List<UniqueId> ids, CancellationToken cancel)
    {
        foreach (var some in ids.Chunk(AtOnce))
        {
            await folder.AddFlagsAsync(some, MessageFlags.Deleted, silent: true, cancel);
            await folder.ExpungeAsync(some, cancel);
        }

        if (ids.Count > 0 && (await folder.SearchAsync(SearchQuery.All, cancel)).Intersect(ids).Any())
            throw new MailSetupException($"The server did not delete them from the folder {folder.FullName}.");
    }

    /// <summary>Leaves the folder open. It reads headers itself, since providers search them by whole words, and late.</summary>
    private async Task<List<UniqueId>> Choose(
        IMailFolder folder, Func<IMessageSummary, bool> isChosen, CancellationToken cancel, MessageSummaryItems more = default)
    {
        await folder.OpenAsync(FolderAccess.ReadWrite, cancel);
        var items = more | MessageSummaryItems.UniqueId | (IsGmail ? MessageSummaryItems.GMailLabels : MessageSummaryItems.None);
        var unseen = (await folder.SearchAsync(SearchQuery.All, cancel)).Where(id => !LeftAlone.Contains(KeyOf(id))).ToList();
        List<UniqueId> chosen = [];
        foreach (var some in unseen.Chunk(AtOnce))
        {
            // A server may also report a change to some other email.
            foreach (var email in (await folder.FetchAsync(some, items, SortingHeaders, cancel)).Where(one => one.Headers is not null))
            {
                if (isChosen(email))
                    chosen.Add(email.UniqueId);
                else
                    LeftAlone.Add(KeyOf(email.UniqueId));
            }
        }

        return chosen;

        (string, uint, uint) KeyOf(UniqueId id) => (folder.FullName, folder.UidValidity, id.Id);
    }
}
