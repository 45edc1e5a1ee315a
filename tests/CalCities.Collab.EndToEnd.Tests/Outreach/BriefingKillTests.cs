using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CalCities.Collab.Briefings;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace CalCities.Collab;

/// <summary>Half as many people again as there are places register at once, and the host dies in the middle.</summary>
public sealed class BriefingKillTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);
    private static readonly BriefingId Packaging = new("packaging");
    private static readonly int Places = Effort.Of(gate: 60, full: 1_000), People = Places * 3 / 2;

    [Theory]
    [MemberData(nameof(HubDatabase.KindsForKills), MemberType = typeof(HubDatabase))]
    public async Task The_first_to_come_get_the_places_and_everyone_is_told_once(string database)
    {
        using var limit = new CancellationTokenSource();
        await using var hub = await HubDatabase.On(database);
        await using var host = HostProcess.Prepared(
            hub, "--Mail:PickupFolder=mails", "--Mail:From=hub@league.example", "--Mail:Links=https://hub.example");
        var mails = Directory.CreateDirectory(Path.Combine(host.Folder, "mails"));
        var unanswered = new ConcurrentDictionary<string, string>(await Announce(hub));

        await host.StartAndRenew(limit, Limit);
        var rush = Rush();
        await Until(() => unanswered.Count < People * 2 / 3 || rush.IsCompleted);
        await host.Kill();
        await rush;
        await host.StartAndRenew(limit, Limit);
        await Rush();

        Assert.Empty(unanswered);
        var rows = await hub.Rows("select (100000 + version) || ' ' || body from events where kind = 'briefings.registered.v1'");
        var inOrder = rows.Select(row => JsonNode.Parse(row[row.IndexOf(' ')..])!).ToList();
        Assert.Equal(Enumerable.Range(0, People).Select(n => n < Places), inOrder.Select(one => (bool)one["hasPlace"]!));
        await Until(() => mails.GetFiles("*.eml").Length >= People);
        var owed = inOrder.Select((one, n) => $"{one["particulars"]!["name"]} {(n < Places ? "Registered" : "Waiting list")}: Packaging");
        Assert.Equal(owed.Order(StringComparer.Ordinal), mails.GetFiles("*.eml").Select(Read).Order(StringComparer.Ordinal));

        Task Rush() => Parallel.ForEachAsync(unanswered.ToArray(), new ParallelOptions { MaxDegreeOfParallelism = People / 10 },
            async (one, cancel) =>
            {
                if (await Register(host.Address, one.Key, one.Value, cancel))
                    unanswered.TryRemove(one);
            });

        async Task Until(Func<bool> isSo)
        {
            using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
            while (!isSo())
                await poll.WaitForNextTickAsync(limit.Token);
        }
    }

    /// <summary>Gives each person's link, by their address.</summary>
    private static async Task<Dictionary<string, string>> Announce(HubDatabase database)
    {
        await using var hub = await GrainHost.Start(database.ConnectionString, _ => { }, ("Cluster:SiloPort", $"{HostProcess.FreePort()}"));
        await hub.Join("staff", "Staff", null, Duty.Staff);
        var announce = new BriefingCommand.Announce(SomeBriefings.At(TestClock.Now.AddDays(9), Places), 0);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new MemberId("staff"), Packaging, new("announce"), announce));
        var passes = new GuestPasses(hub.Services.GetRequiredService<IDataProtectionProvider>());
        return Enumerable.Range(1, People).Select(n => $"clerk{n}@county.example")
            .ToDictionary(email => email, email => passes.Link(Packaging, AttendeeId.OfGuest(Packaging, email), email));
    }

    /// <summary>False: the host was killed before it answered.</summary>
    private static async Task<bool> Register(Uri host, string email, string link, CancellationToken cancel)
    {
        using var browser = new HttpClient();
        try
        {
            var page = await browser.GetStringAsync(new Uri(host, link), cancel);
            var held = Regex.Matches(page, "name=\"(__RequestVerificationToken|form-id|attendee)\" value=\"([^\"]+)")
                .Select(field => KeyValuePair.Create(field.Groups[1].Value, field.Groups[2].Value)).DistinctBy(field => field.Key);
            using var form = new FormUrlEncodedContent(
                [.. held, new("_handler", nameof(RegistrationInput)), new("name", email), new("organization", "Yolo County")]);
            using var answer = await browser.PostAsync(new Uri(host, $"/briefings/{Packaging}"), form, cancel);
            Assert.Matches("You have a place|You are number", await answer.Content.ReadAsStringAsync(cancel));
            return true;
        }
        catch (Exception cut) when (cut is HttpRequestException or IOException or SocketException)
        {
            return false;
        }
    }

    private static string Read(FileInfo file)
    {
        using var mail = MimeMessage.Load(file.FullName);
        return $"{mail.To.Mailboxes.Single().Address} {mail.Subject}";
    }
}
