using System.Globalization;
using CalCities.Collab.Backups;
using CalCities.Collab.Extracts;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.Papers;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Admin;

/// <summary>Tries what the settings name, for the command “check” and its page. It changes nothing, and needs no running hub.</summary>
internal sealed class SetupCheck(IConfigurationRoot settings, TimeProvider clock)
{
    /// <summary>The log grows by some megabytes a day; a copy of it must still fit.</summary>
    private const long TightBytes = 2L * 1024 * 1024 * 1024;

    /// <summary>Sign-on providers forgive five minutes; a time server keeps clocks within milliseconds.</summary>
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(30);

    private MailSettings Mail => MailLinks.WithHubAddress(settings.GetSection("Mail").Get<MailSettings>() ?? new(), settings);

    /// <summary>What is set, in the order of the manual.</summary>
    public IEnumerable<(string Name, string Value)> Given =>
        from setting in HubSettings.All
        let value = setting.In(settings)
        where value is not null
        select (setting.Name, setting.Shown(value));

    /// <summary>With a wrong value nothing is tried: the hub would not start.</summary>
    public async Task<IReadOnlyList<Finding>> Run(CancellationToken cancel)
    {
        if (SettingsCheck.Problems(settings).ToList() is { Count: > 0 } problems)
            return [new("Settings", Verdict.Problem, [.. problems, .. SettingsCheck.Slips(settings)])];
        var (mail, proxy, stored) = (OfMail(cancel), ProxyCheck.Run(settings, cancel), OfDatabase(cancel));
        return [OfSettings(), .. await stored, await mail, .. await OfMailboxes(cancel), await proxy, .. OfFonts()];
    }

    /// <summary>Null when the mail server took it; otherwise why not.</summary>
    public Task<string?> SendTestMail(string to, CancellationToken cancel) => MailProbe.SendTest(Mail, to, cancel);

    internal static Finding OfClock(DateTimeOffset now, DatabaseSeen? database)
    {
        const string Mend = "Set the clock by a time server (NTP).";
        if (database?.ServerTime is { } theirs && (now - theirs).Duration() > MaxSkew)
            return new("Clock", Verdict.Problem, $"It is {Utc(now)} here and {Utc(theirs)} on the database server.", Mend);
        if (database?.NewestEvent is { } newest && newest - now > MaxSkew)
            return new("Clock", Verdict.Problem, $"It is {Utc(now)} here, but the last event was recorded at {Utc(newest)}.", Mend);
        return new("Clock", Verdict.Good, $"It is {Utc(now)}.");
    }

    private Finding OfSettings()
    {
        List<string> lines = [.. SettingsCheck.Slips(settings)];
        if (Demonstration.Asked(settings))
            lines.Add("This is a demonstration: anyone on this computer can sign in as anyone.");
        lines.AddRange(
            from setting in HubSettings.All
            where setting.IsExpected && setting.In(settings) is null && !(setting.Name == "Mail:Host" && Mail.IsSet)
            select $"{setting.Name} is not set. {setting.Without}");
        return lines.Count > 0 ? new("Settings", Verdict.Check, lines) : new("Settings", Verdict.Good, "Nothing is missing.");
    }

    private async Task<Finding[]> OfDatabase(CancellationToken cancel)
    {
        try
        {
            var database = HubDatabaseSetting.From(settings);
            var seen = await DatabaseProbe.Look(database, cancel);
            var holds = seen.Events > 0 ? $"{seen.Events:N0} events" : "no events yet";
            return [new("Database", Verdict.Good, $"{database}, with {holds}."), OfDisk(database), OfClock(clock.GetUtcNow(), seen)];
        }
        catch (HubDatabaseException refusal)
        {
            return [new("Database", Verdict.Problem, refusal.Message)];
        }
    }

    private Finding OfDisk(HubDatabaseSetting database)
    {
        (string Setting, string? Folder)[] named =
        [
            ("ConnectionStrings:Hub", Path.GetDirectoryName(database.File)),
            ("Backups:Folder", BackupSettings.FolderIn(settings, Demonstration.Asked(settings))),
            ("Extracts:Folder", settings["Extracts:Folder"] ?? ExtractOptions.FolderFor(database)),
            ("Mail:PickupFolder", settings["Mail:PickupFolder"]),
        ];
        var found = named.Where(one => !string.IsNullOrEmpty(one.Folder)).Select(one => OfFolder(one.Setting, one.Folder!)).ToList();
        if (database.IsPostgres)
            found.Add((Verdict.Good, "Check the space for the database on its server."));
        return new("Disk", found.Max(folder => folder.Verdict), [.. found.Select(folder => folder.Line)]);
    }

    private (Verdict Verdict, string Line) OfFolder(string setting, string folder)
    {
        if (!PackagedService.IsUsed(settings))
            return TryFolder(setting, folder);
        if (PackagedService.ValidateWriting(setting, folder) is { } closed)
            return (Verdict.Problem, closed);
        return TryFolder(setting, PackagedService.FullPath(folder));
    }

    /// <summary>The hub makes a folder that is missing, so the nearest one that is there must take a file.</summary>
    private static (Verdict Verdict, string Line) TryFolder(string setting, string folder)
    {
        var nearest = new DirectoryInfo(Path.TrimEndingDirectorySeparator(folder));
        while (nearest is { Exists: false, Parent: { } above })
        {
            if (File.Exists(nearest.FullName))
                return (Verdict.Problem, $"{nearest.FullName} is a file, but {setting} needs a folder there. Move the file away.");
            nearest = above;
        }
        try
        {
            using (var trial = File.Create(Path.Combine(nearest.FullName, $".check-{Guid.NewGuid():N}"), 0, FileOptions.DeleteOnClose))
                trial.WriteByte(0);
            var free = new DriveInfo(nearest.FullName).AvailableFreeSpace;
            var line = $"{folder} has {free / 1_000_000:N0} MB free.";
            return free < TightBytes ? (Verdict.Check, $"{line} That is little: free up space.") : (Verdict.Good, line);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var cause = failure is UnauthorizedAccessException ? $"Let the user {Environment.UserName} write there." : failure.Message;
            return (Verdict.Problem, $"Nothing can be written to {folder}. {cause}");
        }
    }

    private async Task<Finding> OfMail(CancellationToken cancel)
    {
        var mail = Mail;
        if (!mail.IsSet)
            return new("Email", Verdict.Check, "Not tried: Mail:Host is not set.");
        if (mail.Host.Length == 0)
            return new("Email", Verdict.Good, $"Emails are left in {mail.PickupFolder} for another program to send.");
        if (await MailProbe.Reach(mail, cancel) is { } problem)
            return new("Email", Verdict.Problem, problem);
        var limit = mail.DailyLimit is { } most ? FormattableString.Invariant($" The hub sends up to {most:N0} emails in 24 hours.") : "";
        return new("Email", Verdict.Good, $"{mail.Host} answers on port {mail.Port}. Bounces go to {mail.From}.{limit}");
    }

    private async Task<List<Finding>> OfMailboxes(CancellationToken cancel)
    {
        var mail = Mail;
        List<Finding> found = mail.Inbox.Host.Length > 0 ? [await OfInbox(mail, cancel)] : [];
        // With other providers, the Sent folder is in the mailbox that has just been tried.
        if (!mail.KeepsCopies && found is [{ Verdict: Verdict.Problem }])
            return found;
        if (await MailProbe.ReachSentFolder(mail, cancel) is { } problem)
            found.Add(new("Sent folder", Verdict.Problem, problem));
        else if (mail.KeepsCopies)
            found.Add(new("Sent folder", Verdict.Good, "The hub can delete its emails from it."));
        return found;
    }

    private static async Task<Finding> OfInbox(MailSettings mail, CancellationToken cancel)
    {
        if (await MailProbe.ReachMailbox(mail, cancel) is { } problem)
            return new("Mailbox", Verdict.Problem, problem);
        var opens = $"The mailbox opens. Email to {mail.AddressFor("anything")} must arrive in it too.";
        const string Unchecked = "Members must confirm every reply and every answer to an invitation. If your mail server checks senders, "
            + "set Mail:Inbox:CheckedBy to the name that begins its Authentication-Results header.";
        return mail.Inbox.Checker is null ? new("Mailbox", Verdict.Check, opens, Unchecked) : new("Mailbox", Verdict.Good, opens);
    }

    private Finding[] OfFonts()
    {
        if (settings["Papers:Fonts"] is not { Length: > 0 } folder)
            return [];
        if (PackagedService.IsUsed(settings) && PackagedService.ValidateReading("Papers:Fonts", folder) is { } closed)
            return [new("PDF files", Verdict.Problem, closed)];
        if (PaperFonts.Find(folder, []) is null)
            return [new("PDF files", Verdict.Check, $"Papers:Fonts is ignored: {folder} has neither DejaVu Sans nor Liberation Sans.")];
        return [new("PDF files", Verdict.Good, $"They use the fonts in {folder}.")];
    }

    private static string Utc(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
}
