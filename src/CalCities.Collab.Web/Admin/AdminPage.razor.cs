using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Design;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.Records;
using CalCities.Collab.Rosters;
using CalCities.Collab.Security;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Admin;

/// <summary>How the hub runs, a row for each thing that can need someone.</summary>
public sealed partial class AdminPage
{
    /// <summary>What one works through in a morning; the rest follows when these are settled.</summary>
    private const int MailsShown = 20;

    /// <summary>The failures of one rule mostly have one cause.</summary>
    private const int FailuresShown = 5;

    /// <summary>The log grows by some megabytes a day; a copy of it must still fit.</summary>
    private const long TightBytes = 2L * 1024 * 1024 * 1024;

    /// <summary>Lists follow within a second; a minute is a large import, or a standstill.</summary>
    private static readonly TimeSpan LongLag = TimeSpan.FromMinutes(1);

    /// <summary>By then people have made anew what they missed.</summary>
    private static readonly TimeSpan LossShownFor = TimeSpan.FromDays(14);

    private bool all;
    private IReadOnlyList<StatusRow> checks = [];

    [Inject] private AuditQueries Audit { get; set; } = default!;
    [Inject] private BillQueries Bills { get; set; } = default!;
    [Inject] private MemberQueries People { get; set; } = default!;
    [Inject] private RosterQueries Rosters { get; set; } = default!;
    [Inject] private RecordQueries Records { get; set; } = default!;
    [Inject] private LagQueries Lags { get; set; } = default!;
    [Inject] private RefusedCommandQueries RefusedCommands { get; set; } = default!;
    [Inject] private ParkedSteps Parked { get; set; } = default!;
    [Inject] private IAudit AuditLog { get; set; } = default!;
    [Inject] private DenialNotes Denied { get; set; } = default!;
    [Inject] private HealthCheckService Health { get; set; } = default!;
    [Inject] private HubDatabaseSetting Database { get; set; } = default!;
    [Inject] private DiskRoom Disk { get; set; } = default!;
    [Inject] private StateLoss Loss { get; set; } = default!;
    [Inject] private OpenCircuits Circuits { get; set; } = default!;
    [Inject] private IOutbox Outbox { get; set; } = default!;
    [Inject] private IOptions<MailSettings> Mailing { get; set; } = default!;
    [Inject] private IncomingLog Incoming { get; set; } = default!;
    [Inject] private MailLinks Links { get; set; } = default!;
    [Inject] private UnusedLinks Unused { get; set; } = default!;

    protected override FormHandler[] Handlers =>
    [
        On<RetryInput>(Retry), On<BackupInput>(BackUp), On<ReleaseInput>(Release), On<PlaceHoldInput>(PlaceHold),
        On<LiftHoldInput>(LiftHold),
    ];

    private string? Done => Asked("done") switch
    {
        "retry" => "Retrying. Reload in a few seconds to see the result.",
        "backup" => "A backup was requested.",
        "released" => "Email is released.",
        "released-before" => "Email had already been released. The audit says by whom.",
        "hold-placed" => "The legal hold is on. Ask your email provider to hold the hub’s mailbox too.",
        "hold-lifted" => "The legal hold is lifted.",
        "hold-lifted-before" => "That hold had already been lifted. The audit says by whom.",
        _ => null,
    };

    private bool MayOperate => Viewer is not null && AdminRights.MayOperate(Viewer.Profile);

    protected override async Task Load()
    {
        all = Viewer is not null && AdminRights.SeesEverything(Viewer.Profile);
        checks = await Checks().ToListAsync();
    }

    private async Task<bool> IsDenied(string button)
    {
        if (MayOperate)
            return false;
        await Denied.Note(Viewer!.Member, $"{button} on /admin.");
        Refuse(AdminRefusals.OnlyAdmins);
        return true;
    }

    private async Task Retry(RetryInput input)
    {
        if (await IsDenied("Retry"))
            return;
        if (await Parked.Retry(input.Rule) is > 0 and var count)
            await AuditLog.Note(Viewer!.Member.Value, AuditActions.StepsRetried, $"{input.Rule}: {Number(count)} failed.");
        Navigation.NavigateTo("/admin?done=retry");
    }

    private async IAsyncEnumerable<StatusRow> Checks()
    {
        if ((await Health.CheckHealthAsync(check => check.Name != DiskRoom.Check)).Status is not HealthStatus.Healthy)
        {
            yield return new("Hub", Tone.Red, "The database or cluster isn’t responding. Check the program’s output, then reload.");
            yield break;
        }

        if (Database.StateFile is { } file && !File.Exists(file))
        {
            yield return new("State file", Tone.Red, $"{Path.GetFileName(file)} is missing.", $"Lost with it: {StateLoss.Gone}.",
                $"{StateLoss.Remedy} Otherwise restart the hub: it makes a new one.");
            yield break;
        }

        // Members who can't write are told to turn to staff.
        if (Disk.IsFull)
            yield return new("Hub", Tone.Red, "The disk is full: nothing can be saved.", "The hub resumes once there is free space.");
        else if (all)
            yield return await Running();
        await foreach (var row in RecoveryRows())
            yield return row;
        if (await LegalHoldRow() is { } hold)
            yield return hold;
        if (LinksRow(await Unused.Supply()) is { } links)
            yield return links;
        if (all)
        {
            if (Loss.Found is { } found && Clock.GetUtcNow() - found < LossShownFor)
                yield return Replaced(found);
            yield return await Email();
            if (Mailing.Value.Inbox.Host.Length > 0)
                yield return await Mailbox();
            yield return Space();
            yield return new("Load", Tone.Green, $"Open pages on this host: {Number(Circuits.Count)}.");
            yield return await Lists();
        }

        if (await People.WithoutCouncil() is { Length: > 0 and var uncounted })
        {
            yield return new("Open-meeting guard", Tone.Gold, $"Mayors and council members on no council: {Number(uncounted)}.",
                "The guard doesn’t count them. Open Rosters to put them on their councils.");
        }

        if (await Rosters.DoubtfulSeats() is { Length: > 0 and var doubtful })
        {
            yield return new("Council seats to check", Tone.Gold, $"Seats that don’t fit the holder’s office or city: {Number(doubtful)}.",
                "A wrong one can make the open-meeting guard stop a real member. Open Rosters to check them.");
        }

        var import = await Last(AuditActions.Imported);
        var unconfirmed = await Bills.UnconfirmedSessions();
        yield return new("Last import of bills", Due(import is null || !unconfirmed.IsEmpty), [Told(import), .. unconfirmed]);
        var refused = await RefusedCommands.Latest();
        var parked = await Parked.All();
        if (!refused.IsEmpty || parked.IsEmpty)
            yield return new("Automatic steps", Due(!refused.IsEmpty), [.. refused.Select(Told).DefaultIfEmpty("None failed.")]);
        foreach (var steps in parked.GroupBy(step => step.Rule, StringComparer.Ordinal))
            yield return ParkedRule(steps);
    }

    private static StatusRow ParkedRule(IGrouping<string, ParkedStep> steps)
    {
        const string Name = "Parked steps";
        var failed = steps.Where(step => step.Error is not null).ToList();
        if (failed.Count == 0)
            return new(Name, Tone.Gold, $"{steps.Key}: retrying {Number(steps.Count())}.");
        string?[] lines =
        [
            $"{steps.Key}: {Number(failed.Count)} failed, {Number(steps.Count())} parked in all.",
            .. failed.Take(FailuresShown).Select(Told),
            "Nothing is lost. The error is in the program’s output; an admin can retry once it is fixed.",
        ];
        return new(Name, Tone.Red, lines) { Form = new RetryInput(steps.Key) };
    }

    private async Task<StatusRow> Running()
    {
        var sends = Mailing.Value.IsSet;
        return new("Hub", sends && Links.Origin is null ? Tone.Red : Tone.Green,
            $"Running, with {Number(await Records.Head())} events.", sends ? Links.Sentence : null);
    }

    private StatusRow Replaced(DateTimeOffset found) => new("State file", Tone.Red,
        $"{Path.GetFileName(Database.StateFile)} was missing on {California.DateAndTime(found)}, so the hub made a new one.",
        $"Lost with it: {StateLoss.Gone}.", StateLoss.Remedy);

    private async Task<StatusRow> Email()
    {
        var (sends, failed, waiting) = (Mailing.Value.IsSet, await Outbox.Failed(MailsShown), await Outbox.Waiting());
        var held = (await Outbox.WhyWaiting()).RemoveAll(reason => reason.Why is null);
        var copies = await Grains.GetGrain<IMailboxGrain>(IMailboxGrain.Key).SentFolderProblem();
        return new("Email", copies is null ? Due(!sends || !failed.IsEmpty || !held.IsEmpty) : Tone.Red,
        [
            copies, sends ? null : "No mail server is set (Mail:Host).", $"{Number(waiting)} waiting to be sent.",
            .. held.Select(reason => $"{Number(reason.Count)} held up: {reason.Why}"), .. failed.Select(Told),
        ]);
    }

    /// <summary>Staff see it too, since they let in whoever gets no link.</summary>
    private static StatusRow? LinksRow(LinkSupply supply)
    {
        const string Name = "Sign-in links", Cause = "Someone may be requesting links in members’ names.";
        const string Remedy = "If a member gets none, open Accounts and press Invite again. Passkeys and sign-on still work.";
        return supply switch
        {
            LinkSupply.Short => new(Name, Tone.Gold, $"Unused links have taken a fifth of the day’s emails. {Cause}",
                "Each account now gets one link at a time, which works for a day.", Remedy),
            LinkSupply.None => new(Name, Tone.Red, $"Unused links have taken a third of the day’s emails, so no more are sent. {Cause}",
                Remedy),
            _ => null,
        };
    }

    private async Task<StatusRow> Mailbox()
    {
        if (await Recovery.RestoredTo() is not null)
            return new("Replies by email", Tone.Gold, "The mailbox isn’t read until an admin releases email. Replies wait in it.");
        var (problem, aside) = (await Grains.GetGrain<IMailboxGrain>(IMailboxGrain.Key).Problem(), await Incoming.SetAside(MailsShown));
        return new("Replies by email", problem is null ? Due(aside.Any(mail => Clock.GetUtcNow() - mail.At < LossShownFor)) : Tone.Red,
        [
            problem ?? $"Reading {Mailing.Value.ReplyAddress}.",
            .. aside.Select(mail => $"Set aside on {California.DateAndTime(mail.At)}, from {mail.Sender}: {mail.Why}"),
        ]);
    }

    private StatusRow Space()
    {
        var room = Disk.Measure();
        var isTight = Disk.IsFull || room?.Free < TightBytes;
        return new("Disk space", isTight ? Tone.Red : Tone.Green,
            room is var (free, size) ? $"{Size(free)} free of {Size(size)}." : "Not measured here. Check it on the database server.",
            isTight ? "The hub can’t record anything on a full disk. Free up space or move the database." : null);
    }

    private async Task<StatusRow> Lists()
    {
        var reached = await Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).Reached();
        var lag = await Lags.After(reached.Indexes);
        var behind = lag.Since is { } since
            ? $"Events not listed yet: {Number(lag.Events)}, the oldest from {California.DateAndTime(since)}"
            : null;
        if (Names(reached.Lagging.Where(index => index.IsFailing)) is { Length: > 0 } failing)
        {
            return new("Lists", Tone.Red, $"Stopped by an error: {failing}. {behind}",
                "The hub keeps retrying, and other lists aren’t held up. The error is in the program’s output.");
        }

        if (behind is null)
            return new("Lists", Tone.Green, "Up to date.");
        var isLong = Clock.GetUtcNow() - lag.Since > LongLag;
        return new("Lists", Due(isLong), reached.Lagging.IsEmpty ? behind : $"Catching up: {Names(reached.Lagging)}. {behind}",
            isLong ? "Reload in a minute. If the number doesn’t fall, check the program’s output." : null);

        static string Names(IEnumerable<LaggingIndex> indexes) => string.Join(", ", indexes.Select(index => index.Name));
    }

    private async Task<AuditEntry?> Last(string action) => (await Audit.Before(null, action: action, count: 1)).FirstOrDefault();

    private static Tone Due(bool isDue) => isDue ? Tone.Gold : Tone.Green;

    private static string Number(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private static string Size(long bytes) => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1024.0 * 1024 * 1024):N1} GB");

    private static string Told(AuditEntry? entry) => entry is null ? "None yet." : $"{California.DateAndTime(entry.At)} · {entry.Detail}";

    private static string Told(MailRow mail) =>
        $"Not delivered to {mail.To} ({Mails.Words(mail.Kind)}, {California.DateAndTime(mail.Made)}): {mail.Why}";

    private static string Told(RefusedCommand step) =>
        $"{step.Policy} on {step.Stream}, {California.DateAndTime(step.At)}: {step.Refusal.Sentence}";

    private static string Told(ParkedStep step)
    {
        var failure = $"{California.DateAndTime(DateTimeOffset.FromUnixTimeMilliseconds(step.At))}: {step.Error} on event {step.Position}";
        return step.HoldsWholeRule ? $"{failure}. All later steps of this rule wait for it." : $"{failure}, for {step.Stream}.";
    }

    private sealed record RetryInput(string Rule);
}
