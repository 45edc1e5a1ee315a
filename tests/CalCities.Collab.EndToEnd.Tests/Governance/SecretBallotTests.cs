using System.Collections.Concurrent;
using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Elections;
using Microsoft.Data.Sqlite;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The demonstration's secret election, from keys to download. It has a hub of its own, since the roster changes.</summary>
public sealed class SecretBallotTests(Chromium chromium)
{
    private const string Election = "/elections/secret-president";

    private static readonly Lock Holding = new();
    private static Task<byte[]>? held;

    /// <summary>All that the browsers sent to the hub, and all that their circuits got.</summary>
    private readonly ConcurrentQueue<string> sent = [], received = [];

    [Fact]
    public async Task Five_vote_and_two_inspectors_count_and_no_table_log_or_message_holds_a_choice_or_a_sheets_code() =>
        Assert.Contains("""{"result":[[1,3]]}""", Encoding.Latin1.GetString(await Held()), StringComparison.Ordinal);

    [Fact, Long]
    public async Task Belenios_accepts_the_download_and_refuses_it_with_a_changed_proof_or_result()
    {
        Needs.Program("Belenios 2.0 to 3.3 (belenios-tool)", "belenios-tool");
        var archive = await Held();

        var (passed, output) = BeleniosTool.Verify(archive);

        Assert.True(passed, output);
        Assert.True(BeleniosTool.Verify(Changed(archive, "no such text", "")).Passed);
        Assert.False(BeleniosTool.Verify(Changed(archive, "[[1,3]]", "[[3,1]]")).Passed);
        var proof = Encoding.Latin1.GetString(archive).Split("\"decryption_proofs\":[[{\"challenge\":\"")[1][..40];
        Assert.False(BeleniosTool.Verify(Changed(archive, proof, proof[..^1] + (proof[^1] == '0' ? '1' : '0'))).Passed);
    }

    /// <summary>Replaces a text of the same length, and mends every hash and checksum, so that only the mathematics can object.</summary>
    private static byte[] Changed(byte[] archive, string was, string now)
    {
        const int Block = 512;
        var tar = Encoding.Latin1.GetString(archive);
        var (changes, mended) = (new List<(string Was, string Now)> { (was, now) }, new StringBuilder());
        for (var at = 0; at < tar.Length;)
        {
            var size = Convert.ToInt32(tar.Substring(at + 124, 11), 8);
            var (before, padded) = (tar.Substring(at + Block, size), (size + Block - 1) / Block * Block);
            var after = Apply(before);
            changes.Add((Hash(before), Hash(after)));
            var header = Apply(tar.Substring(at, Block));
            var checksum = (header[..148] + header[156..]).Sum(letter => letter) + (8 * ' ');
            var digits = header[148..156].TakeWhile(char.IsAsciiDigit).Count();
            mended.Append(header[..148]).Append(Convert.ToString(checksum, 8).PadLeft(digits, '0')).Append(header[(148 + digits)..]);
            mended.Append(after.PadRight(padded, '\0'));
            at += Block + padded;
        }

        return Encoding.Latin1.GetBytes(mended.ToString());

        string Apply(string text) => changes.Aggregate(text, (done, one) => done.Replace(one.Was, one.Now, StringComparison.Ordinal));

        static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.Latin1.GetBytes(text)));
    }

    /// <summary>The election is held once for both tests.</summary>
    private Task<byte[]> Held()
    {
        lock (Holding)
            return held ??= Hold();
    }

    private async Task<byte[]> Hold()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await HostProcess.Start(database, SmallDemo.Settings);
        await using var staff = await Enter(host, "staff", Election);
        await using var first = await Enter(host, "eq-member-32", $"{Election}/inspect");
        await using var second = await Enter(host, "hced-member-32", $"{Election}/inspect");
        await using var away = await Enter(host, "rt-member-32", $"{Election}/inspect");

        var lost = await MakeKey(first, "Make my key");
        await Open(first, "A sheet is lost");
        string[] codes = [await MakeKey(first, "Make a new key"), await MakeKey(second, "Make my key"), await MakeKey(away, "Make my key")];
        await Trial(first, codes[0], codes[2]);
        await Trial(away, codes[2].ToLowerInvariant().Replace('-', ' '), codes[1]);
        await Press(staff, "Open voting");
        await Expect(staff.Page.GetByRole(AriaRole.Alert)).ToHaveTextAsync(SecretRefusals.InspectorsNotReady.Sentence);
        await Expect(staff.Page.GetByText("Trial not passed yet")).ToHaveCountAsync(1);
        await Press(second, "Go on to the trial");
        await Type(second, (codes[1][0] == '2' ? '3' : '2') + codes[1][1..], lost);
        await Expect(second.Page.GetByText("This code is mistyped.")).ToBeVisibleAsync();
        await Expect(second.Page.GetByText("from another election, or replaced")).ToBeVisibleAsync();
        Assert.Empty(await second.SeriousBarriers());
        await Type(second, codes[1], codes[0]);
        await Expect(staff.Page.GetByText("Ready", new() { Exact = true })).ToHaveCountAsync(3);
        await Button(staff, "Open voting").PressAsync("Enter");

        await Vote(away, "choice-1");
        await away.Leave();
        await Vote(first, "choice-0");
        await Vote(second, "choice-blank");
        await VoteOverABrokenLine(host);
        await using var last = await Enter(host, "cs-member-32", Election);
        await Vote(last, "choice-1");
        Assert.Equal(404, (await first.Page.APIRequest.GetAsync($"{Election}/encrypted-ballots")).Status);
        await Press(staff, "Close voting");
        await Press(staff, "Yes, close voting");

        await Count(first, codes[0], codes[2]);
        await Expect(first.Page.GetByText("One more sheet is needed.")).ToBeVisibleAsync();
        Assert.Equal(404, (await staff.Page.APIRequest.GetAsync($"{Election}/encrypted-ballots")).Status);
        Assert.Equal(404, (await last.Page.APIRequest.GetAsync($"{Election}/election.bel")).Status);
        await Count(second, codes[1]);
        await Press(staff, "Declare the result");
        await Expect(Part(last, "Result")).ToContainTextAsync("Ballots: 5, 1 of them for no candidate.");
        var archive = await Download(last);
        var certified = Assert.Single((await KeptLedger.Of(host.Address)).Entries, entry => !entry.Races.IsEmpty);
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(archive)), certified.Races[0].Totals!.Archive);
        Assert.True(Assert.Single(Ledger.EntryRecount.Of(certified)).Agrees);

        await Task.WhenAll(staff.Leave(), first.Leave(), second.Leave(), last.Leave());
        await host.Stop();
        await FindNoSecrets(database, host, [lost, .. codes]);
        return archive;
    }

    private async Task<Visitor> Enter(HostProcess host, string persona, string page)
    {
        var visitor = await chromium.Visit(host.Address, persona == "staff" ? new() : new(390, 844));
        visitor.Page.Request += (_, request) => sent.Enqueue($"{request.Url} {request.PostData}");
        visitor.Page.WebSocket += (_, socket) =>
        {
            socket.FrameSent += (_, frame) => sent.Enqueue(frame.Text ?? Encoding.Latin1.GetString(frame.Binary!));
            socket.FrameReceived += (_, frame) => received.Enqueue(frame.Text ?? Encoding.Latin1.GetString(frame.Binary!));
        };
        await visitor.SignIn(persona, page);
        return visitor;
    }

    private static async Task<string> MakeKey(Visitor inspector, string button)
    {
        await Press(inspector, button);
        await Expect(Button(inspector, "I have both copies")).ToBeEnabledAsync();
        var code = await inspector.Page.Locator("[data-part=code]").First.InnerTextAsync();
        await Button(inspector, "I have both copies").PressAsync("Enter");
        await Expect(inspector.Page.GetByRole(AriaRole.Heading, new() { Name = "Hand over one copy" })).ToBeFocusedAsync();
        await Expect(inspector.Page.GetByText(code)).ToHaveCountAsync(0);
        return code;
    }

    private static async Task Trial(Visitor inspector, string own, string handed)
    {
        await Press(inspector, "Go on to the trial");
        await Type(inspector, own, handed);
        await Expect(Part(inspector, "You are ready")).ToBeVisibleAsync();
    }

    private static async Task Count(Visitor inspector, params string[] codes)
    {
        await inspector.Page.GetByRole(AriaRole.Link, new() { Name = "Your steps as an inspector" }).ClickAsync();
        await Type(inspector, codes);
    }

    /// <summary>A tab that goes to the background stores its drafts, so that is tried first.</summary>
    private static Task<string> Stored(Visitor visitor) => visitor.Page.EvaluateAsync<string>("""
        () => { document.dispatchEvent(new Event('visibilitychange')); return JSON.stringify([sessionStorage, localStorage]); }
        """);

    /// <summary>Types sheets and sends them.</summary>
    private static async Task Type(Visitor inspector, params string[] codes)
    {
        var fields = inspector.Page.GetByRole(AriaRole.Textbox, new() { Name = "sheet" });
        await Expect(fields).ToHaveCountAsync(codes.Length);
        foreach (var (place, code) in codes.Index())
            await fields.Nth(place).FillAsync(code);
        var stored = await Stored(inspector);
        Assert.All(codes, code => Assert.DoesNotContain(code, stored, StringComparison.Ordinal));
        await fields.Last.PressAsync("Enter");
    }

    private async Task Vote(Visitor voter, string choice)
    {
        await voter.Page.GotoAsync(Election);
        await Expect(Button(voter, "Cast ballot")).ToBeEnabledAsync();
        Assert.Empty(await voter.SeriousBarriers());
        var events = BlazorEvents();
        await voter.Page.Locator($"[value={choice}]").CheckAsync();
        await Button(voter, "Cast ballot").DblClickAsync();
        await Expect(voter.Page.GetByText("Your ballot is cast.")).ToBeVisibleAsync();
        // An event names its handler by a number, which would tell the choice without any words.
        Assert.Equal(events, BlazorEvents());
    }

    /// <summary>The ballot is lost on its way. The reloaded page sends the same bytes again.</summary>
    private async Task VoteOverABrokenLine(HostProcess host)
    {
        await using var voter = await Enter(host, "ps-member-32", Election);
        await Press(voter, "Cast ballot");
        await Expect(voter.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Mark a candidate");
        var stored = await Stored(voter);
        await voter.Page.Locator("[value=choice-1]").CheckAsync();
        Assert.Equal(stored, await Stored(voter));
        await voter.Page.Locator("button.me").ClickAsync();
        await Press(voter, "Sign out");
        await Press(voter, "Stay signed in");
        await voter.Page.EvaluateAsync("() => { WebSocket.prototype.send = () => { }; }");
        await Button(voter, "Cast ballot").PressAsync("Enter");
        await Expect(voter.Page.GetByText("It isn’t cast yet")).ToBeVisibleAsync();
        var ballot = await voter.Page.EvaluateAsync<string>(
            "() => JSON.parse(Object.entries(sessionStorage).find(([key]) => key.startsWith('unanswered'))[1])[0].command.ballot");

        await voter.Page.ReloadAsync();

        var tracker = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(ballot))).TrimEnd('=');
        await Expect(voter.Page.GetByText(tracker)).ToBeVisibleAsync();
        await voter.Page.GotoAsync("/inbox");
        await OnPage.InInbox(voter, voter.Page.GetByText(tracker));
        await voter.Leave();
    }

    private int BlazorEvents() => sent.Count(frame => frame.Contains("DispatchEventAsync", StringComparison.Ordinal));

    private static async Task<byte[]> Download(Visitor member)
    {
        await Open(member, "Check this count");
        Assert.Empty(await member.SeriousBarriers());
        var archive = await Get("Download the election (.bel)");
        await Expect(member.Page.GetByText(Convert.ToHexStringLower(SHA256.HashData(archive)))).ToBeVisibleAsync();
        Assert.Equal(5, Encoding.UTF8.GetString(await Get("Download who voted")).Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
        return archive;

        async Task<byte[]> Get(string link)
        {
            var address = await member.Page.GetByRole(AriaRole.Link, new() { Name = link }).GetAttributeAsync("href");
            return await (await member.Page.APIRequest.GetAsync(address!)).BodyAsync();
        }
    }

    private async Task FindNoSecrets(HubDatabase database, HostProcess host, string[] codes)
    {
        string[] files = [Path.Combine(database.Folder, "collab.db"), Path.Combine(database.Folder, "collab.db-state")];
        var cells = (await Task.WhenAll(files.Select(Cells))).SelectMany(table => table).ToList();
        var keys = codes.SelectMany(code => new[] { code, code.Replace('-', ' '), string.Concat(code.Split('-')), SecretOf(code) });

        // The search reads what it should: the stored ballots, and the browsers' events and ballots.
        Assert.NotEqual(0, BlazorEvents());
        Assert.All<IEnumerable<string>>([cells, sent], texts => Assert.NotEmpty(Holds(texts, "individual_proofs")));
        Assert.Empty(keys.SelectMany(key => Holds([.. cells, host.Output, .. sent, .. received], key)));
        Assert.Empty(Holds([.. cells, host.Output, .. sent], "choice-"));
        var events = await database.Rows("select body from events where stream like '%secret-president'");
        Assert.Equal((5, 0), (Holds(events, "tracker").Count(), Holds(events, "marks").Count()));

        static IEnumerable<string> Holds(IEnumerable<string> texts, string secret) =>
            texts.Where(text => text.Contains(secret, StringComparison.OrdinalIgnoreCase));

        // The private key that belenios-sheet.js derives, in decimal.
        static string SecretOf(string code) =>
            new Org.BouncyCastle.Math.BigInteger(1, SHA384.HashData(Encoding.UTF8.GetBytes($"inspector-key|{code}")))
                .Mod(TestInspector.Order).ToString();
    }

    /// <summary>Every value in every table of a database, with the stored files unpacked.</summary>
    private static async Task<List<string>> Cells(string file)
    {
        await using var connection = new SqliteConnection($"Data Source={file};Mode=ReadOnly;Pooling=False");
        await connection.OpenAsync();
        List<string> cells = [];
        foreach (var table in await Read("select name from sqlite_master where type = 'table'"))
            cells.AddRange(await Read($"select * from \"{table}\""));
        return cells;

        async Task<List<string>> Read(string sql)
        {
            await using var command = new SqliteCommand(sql, connection);
            await using var rows = await command.ExecuteReaderAsync();
            List<string> values = [];
            while (await rows.ReadAsync())
                values.AddRange(Enumerable.Range(0, rows.FieldCount).Select(column => TextOf(rows.GetValue(column))));
            return values;
        }

        static string TextOf(object value)
        {
            if (value is not byte[] bytes)
                return Convert.ToString(value, CultureInfo.InvariantCulture)!;
            if (bytes is not [0x1f, 0x8b, 8, ..])
                return Encoding.Latin1.GetString(bytes);
            using var unpacked = new StreamReader(new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress), Encoding.Latin1);
            return unpacked.ReadToEnd();
        }
    }
}
