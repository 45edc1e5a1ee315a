using System.Text.RegularExpressions;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;

namespace CalCities.Collab;

/// <summary>Runs the commands of docs/run/recovery.md, loses the server after a meeting, and recovers on a new one.</summary>
[Long]
public sealed class LostServerTests : IDisposable
{
    private const string PasswordTwice = "a long password\na long password\n";

    private readonly string mounted = Directory.CreateTempSubdirectory("collab-copies-").FullName;
    private readonly Uri address = new($"http://127.0.0.1:{HostProcess.FreePort()}");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string FillInSettings => $"""
        sed -i 's|^urls.*|urls = {address}|; /^Demo:/d' /etc/collab/collab.ini
        printf '%s\n' Demo:Enabled=true Demo:Small=true Demo:Actors=false Cluster:SiloPort={HostProcess.FreePort()} >>/etc/collab/collab.ini
        """;

    public void Dispose() => Directory.Delete(mounted, recursive: true);

    [Fact]
    public async Task On_SQLite_restic_brings_back_the_settings_and_a_meeting_whose_copy_had_finished()
    {
        Needs.Program("restic (restic)", "restic");
        var (sshd, port, secret) = (Needs.Program("OpenSSH (openssh-server)", "sshd"), HostProcess.FreePort(), Guid.NewGuid());
        var findOtherMachine = $"""
            printf 'Host *\nHostName 127.0.0.1\nPort {port}\n' >/etc/ssh/ssh_config
            printf '#!/bin/sh\ncase $1 in *yes/no*) echo yes ;; *) echo {secret} ;; esac\n' >$SSH_ASKPASS && chmod 755 $SSH_ASKPASS
            """;
        await using var other = await ThrowawayMachine.Start(mounted);
        await other.Run($"""
            useradd --create-home copies && echo copies:{secret} | chpasswd && ssh-keygen -A
            {sshd} -f /dev/null -o ListenAddress=127.0.0.1:{port} -o AllowUsers=copies -o 'Subsystem sftp internal-sftp'
            """);
        Evidence evidence;
        await using (var lost = await ThrowawayMachine.Start(mounted))
        {
            await lost.Run($"{FillInSettings}\n{findOtherMachine}");
            await Follow(lost, "Set up restic", PasswordTwice);
            await AdminSees("The latest backup is copied");
            evidence = await HoldMeeting();
            await AdminSees("collab-extra-", "The latest backup is copied");
        }

        await using var next = await ThrowawayMachine.Start(mounted);
        await next.Run(findOtherMachine);
        var refusal = await next.Run("! collab-restic connect copies@copies.example.org", "a typo\na typo\n");
        Assert.Contains("have another password", refusal, StringComparison.Ordinal);
        await Follow(next, "Restore from restic", PasswordTwice);

        await IsBack(next, evidence);
        await AdminSees("No backup is copied until");
        await ReleaseEmail();
        await AdminSees("The latest backup is copied");
    }

    [Fact]
    public async Task On_PostgreSQL_pgBackRest_brings_back_a_meeting_that_ended_a_minute_before()
    {
        Needs.Program("pgBackRest (pgbackrest)", "pgbackrest");
        const string UsePostgres = """
            sed -i 's|Data Source=.*|Host=/var/run/postgresql;Database=collab;Username=collab|' /etc/collab/collab.ini
            systemctl start postgresql
            """;
        Evidence evidence;
        await using (var lost = await ThrowawayMachine.Start(mounted))
        {
            var makeDatabase = Blocks("install.md", "From nothing to a league")[1];
            await lost.Run($"{FillInSettings}\n{UsePostgres}\n{makeDatabase}\nsystemctl start collab");
            await AdminSees("The hub knows of no copy");
            await Follow(lost, "Set up pgBackRest");
            await AdminSees("PostgreSQL last archived");
            evidence = await HoldMeeting();
            await Polling.Throughout(TimeSpan.FromMinutes(1), async () => Assert.NotEmpty(await Read(evidence.Session, evidence.Votes)));
        }

        await using var next = await ThrowawayMachine.Start(mounted);
        await next.Run($"{FillInSettings}\n{UsePostgres}\n{Blocks("recovery.md", "Set up pgBackRest")[0]}");
        await Follow(next, "Restore from pgBackRest");

        await IsBack(next, evidence);
        await AdminSees("PostgreSQL last archived");
    }

    private static string[] Blocks(string page, string heading)
    {
        var section = File.ReadAllText(Path.Combine(Repository.Root, "docs", "run", page)).Split("\n## ")
            .Single(part => part.StartsWith(heading, StringComparison.Ordinal));
        return [.. section.Split("```").Where((_, place) => place % 2 == 1)];
    }

    private static Task<string> Follow(ThrowawayMachine machine, string heading, string typed = "") =>
        machine.Run(string.Concat(Blocks("recovery.md", heading)), typed);

    private async Task<Evidence> HoldMeeting()
    {
        await using var committee = await SmallCommittee.Found(address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        foreach (var member in SmallCommittee.Members.Append(new(SmallCommittee.Chair)))
            await committee.Do(new MeetingCommand.Cast(1, member, Choice.Yes, 1), SmallCommittee.Clerk);
        await committee.Do(new MeetingCommand.CloseVote(1));
        await committee.Do(new MeetingCommand.Adjourn());
        var (session, ledger) = (await HubSession.SignIn(address, SmallCommittee.Clerk), await KeptLedger.Of(address));
        Assert.Equal(EntryKind.VoteClosed, ledger.Entries.Last().Kind);
        return new(session, committee.Meeting, await Read(session, $"/meetings/{committee.Meeting}/votes.csv"), ledger);
    }

    private async Task IsBack(ThrowawayMachine machine, Evidence before)
    {
        await AdminSees("Email is held");
        var (session, ledger) = (await HubSession.SignIn(address, SmallCommittee.Clerk), await KeptLedger.Of(address));

        Assert.Equal(5, Regex.Count(before.Ballots, ",Yes"));
        Assert.Equal(before.Ballots, await Read(session, before.Votes));
        await using var clerk = await session.Connect(Cancel);
        var log = await clerk.Follow(before.Meeting.Stream, 0, Cancel).TakeWhile(message => message.Event is not null).ToListAsync(Cancel);
        Assert.Contains(log, message => message.Event!.Kind == "meetings.adjourned.v1");
        Assert.Empty(await Read(before.Session, before.Votes));
        Assert.Equal($"{before.Ledger.Keys}{ledger.Key}\n", ledger.Keys);
        await machine.Run("cat >/tmp/head; collab verify --head /tmp/head", before.Ledger.Head);
        foreach (var held in new[] { before.Ledger, ledger })
        {
            var receipt = held.Receipts[before.Ledger.Receipts.Count - 1];
            await machine.Run($"cat >/tmp/receipt; collab verify-proof /tmp/receipt --key '{held.Key}'", receipt);
        }
    }

    private async Task AdminSees(params string[] phrases)
    {
        await Polling.Until("the hub is ready", async () => await Read(HubSession.Anonymous(address), "/health/ready") != "", slowness: 4);
        var admin = await HubSession.SignIn(address, "admin");
        await Polling.Until($"/admin says: {phrases[^1]}", async () =>
            await Read(admin, "/admin") is var page && phrases.All(phrase => page.Contains(phrase, StringComparison.Ordinal)));
    }

    private async Task ReleaseEmail()
    {
        var admin = await HubSession.SignIn(address, "admin");
        var field = (await Read(admin, "/admin")).Split("__RequestVerificationToken")[1];
        var token = field.Split("value=\"")[1].Split('"')[0];
        using var handler = new HttpClientHandler { CookieContainer = admin.Cookies };
        using var browser = new HttpClient(handler);
        using var form = new FormUrlEncodedContent(
            [new("__RequestVerificationToken", token), new("_handler", "ReleaseInput"), new("shown", "0")]);
        using var answer = await browser.PostAsync(new Uri(address, "/admin"), form, Cancel);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>Empty if the hub refuses it or doesn't answer.</summary>
    private async Task<string> Read(HubSession session, string path)
    {
        using var handler = new HttpClientHandler { CookieContainer = session.Cookies, AllowAutoRedirect = false };
        using var browser = new HttpClient(handler);
        try
        {
            return await browser.GetStringAsync(new Uri(address, path), Cancel);
        }
        catch (HttpRequestException)
        {
            return "";
        }
    }

    /// <summary>What the clerk has kept of a meeting.</summary>
    private sealed record Evidence(HubSession Session, MeetingId Meeting, string Ballots, KeptLedger Ledger)
    {
        public string Votes => $"/meetings/{Meeting}/votes.csv";
    }
}
