using System.Net;
using System.Text;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Ledger;

/// <summary>The ledger of a whole host, as members and the public meet it.</summary>
public sealed class NotaryTests(WholeHost shared) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private readonly LaterClock clock = new() { Later = TimeSpan.FromDays(-1) };
    private readonly string folder = Directory.CreateTempSubdirectory("collab-ledger-").FullName;
    private WholeHost host = null!;
    private SittingBody body = null!;
    private MemberId clerk;
    private int earlierRows;
    private HttpClient member = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        host = OwnHubAttribute.IsOnThisTest ? await WholeHost.StartWith(all => all.AddSingleton<TimeProvider>(clock)) : shared;
        earlierRows = (await Ledger()).Rows.Count;
        body = await SittingBody.On(host, TallyPolicy.AfterClose);
        clerk = await host.Join($"{body.Group}-clerk", "Clerk", null, Duty.Clerk);
        member = await host.Browser(body.Guest);
    }

    public async ValueTask DisposeAsync()
    {
        member.Dispose();
        if (host != shared)
            await host.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Hidden_ballots_change_nothing_in_the_ledger_and_their_voided_vote_shows_none()
    {
        await body.OpenVote();
        var before = await Results();
        await body.Vote(body.Ana, Choice.Yes);
        await body.Vote(body.Ben, Choice.No);
        Assert.Equal(before, await Results());

        await body.Do(body.Chair, new MeetingCommand.VoidVote(1, "The wrong words were read."));
        var voided = Assert.Single(await Results());
        var entry = EntryReceipt.Read(await ReceiptOf(voided)).Entry;
        Assert.Equal((EntryKind.VoteVoided, 0), (voided.Kind, LedgerEntry.Read(entry).Votes.Length));
        Assert.DoesNotContain("Yes", string.Concat(LedgerEntry.Read(entry).Text), StringComparison.Ordinal);
    }

    [Fact, Everyday]
    public async Task A_corrected_ballot_is_a_new_entry_and_the_old_receipt_still_holds_but_its_page_says_superseded()
    {
        await CloseVote();
        var first = Assert.Single(await Results());
        var receipt = await ReceiptOf(first);
        Assert.DoesNotContain("was superseded", await Read($"/ledger/entries/{first.Number}"), StringComparison.Ordinal);

        var propose = new MeetingCommand.ProposeCorrection(new RecordCorrection.Ballot(1, body.Ben, Choice.No), "Misheard");
        var proposed = await host.Dispatcher.Execute(Caller.InProcess(clerk), body.Meeting, new("correct"), propose, Cancel);
        await body.Do(body.Chair, new MeetingCommand.ConfirmCorrection(Assert.IsType<Outcome.Recorded>(proposed).Version, Results: 0));
        var second = (await Results())[1];
        Assert.Contains("was superseded", await Read($"/ledger/entries/{first.Number}"), StringComparison.Ordinal);
        Assert.Contains("3 Yes, 0 No, 0 Abstain. The recount agrees: adopted.", (await Verify(receipt)).Said, StringComparison.Ordinal);
        var corrected = await Verify(await ReceiptOf(second));
        Assert.Contains("2 Yes, 1 No, 0 Abstain. The recount agrees: adopted.", corrected.Said, StringComparison.Ordinal);
        Assert.DoesNotContain("Entered later", corrected.Said, StringComparison.Ordinal);
        var minutes = WebUtility.HtmlDecode(await Read($"/meetings/{body.Meeting}/record"));
        Assert.Null(TreeHead.FindIn(minutes));
        Assert.Contains($"href=\"/ledger?of={body.Meeting.Stream}\"", minutes, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_vote_that_is_taken_up_again_is_superseded_for_as_long_as_the_reconsideration_stands()
    {
        await CloseVote();
        await body.Do(body.Ana, new MeetingCommand.MakeMotion(body.Ana, MotionKind.Reconsider, new(null, "", "")));
        await body.Do(body.Ben, new MeetingCommand.SecondMotion(2, body.Ben));
        await body.Do(body.Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall));
        foreach (var voter in new[] { body.Chair, body.Ana, body.Ben })
            await body.Do(voter, new MeetingCommand.Cast(2, voter, Choice.Yes, 1));
        await body.Do(body.Chair, new MeetingCommand.CloseVote(2));

        var results = await Results();
        Assert.Equal(results[1], (await Ledger()).Successor(results[0]));
        await body.Do(body.Chair, new MeetingCommand.VoidVote(2, "The mover had not voted with the majority."));
        await body.Do(body.Ben, new MeetingCommand.AgreeToVoid(2));
        Assert.Null((await Ledger()).Successor(results[0]));
    }

    [Fact]
    public async Task The_roll_adds_up_when_a_voter_checks_in_again_under_a_new_office()
    {
        await body.OpenVote();
        foreach (var voter in new[] { body.Chair, body.Ana, body.Ben })
            await body.Vote(voter, Choice.Yes);
        await host.Do(body.Ana, new MemberCommand.Describe(null, "Council Member", "Arcata", Duty.None));
        await body.Do(body.Ana, new MeetingCommand.CheckIn(body.Ana, body.Ana, true));
        await body.Do(body.Chair, new MeetingCommand.CloseVote(1));

        var (code, said) = await Verify(await ReceiptOf(Assert.Single(await Results())));
        Assert.True(code == 0, said);
    }

    [Fact]
    public async Task A_receipt_with_another_entry_place_head_or_key_is_refused_with_the_reason()
    {
        await CloseVote();
        var real = EntryReceipt.Read(await ReceiptOf(Assert.Single(await Results())));
        Assert.Equal(0, (await Verify(real.Write())).Code);
        var reworded = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(real.Entry).Replace("trees", "palms", StringComparison.Ordinal));
        var otherRoot = Convert.ToBase64String(MerkleTree.LeafHash(reworded));
        (EntryReceipt Receipt, string? Key, string Reason)[] forged =
        [
            (real with { Entry = reworded }, null, "not in the ledger that was signed"),
            (real with { Index = 0 }, null, "not in the ledger that was signed"),
            (new(reworded, 0, [], real.Head with { Size = 1, Root = otherRoot }), null, "did not sign its head"),
            (real with { Head = real.Head with { Origin = "other.example.org/ledger/1" } }, null, "/ledger/keys"),
            (real, (await Read("/ledger/key"))[1..], "--key is no key"),
        ];
        foreach (var (receipt, key, reason) in forged)
        {
            var (code, said) = await Verify(receipt.Write(), key);
            Assert.Equal(1, code);
            Assert.Contains(reason, said, StringComparison.Ordinal);
        }
    }

    [Fact, OwnHub]
    public async Task Each_day_gets_one_seal_and_notaries_that_race_enter_a_result_once()
    {
        await CloseVote();
        using var second = new Notary(host.Services, "second.example.org");
        using var third = new Notary(host.Services, "third.example.org");
        await Task.WhenAll(second.CatchUp(Cancel), third.CatchUp(Cancel), Results());
        var before = await Ledger();
        Assert.Single(before.Rows, row => row.Kind == EntryKind.VoteClosed);

        clock.Later = TimeSpan.Zero;
        await Task.WhenAll(second.CatchUp(Cancel), third.CatchUp(Cancel));
        var after = await Ledger();
        Assert.Equal((EntryKind.Seal, 1), (after.Rows[^1].Kind, after.Keys.Length));
        Assert.True(after.Rows.Count > before.Rows.Count);
        Assert.Distinct(after.Rows.Where(row => row.Kind == EntryKind.Seal).Select(row => California.Day(row.Happened)));
    }

    private async Task CloseVote()
    {
        await body.OpenVote();
        await body.Vote(body.Chair, Choice.Yes);
        await body.Vote(body.Ana, Choice.Yes);
        await body.Do(clerk, new MeetingCommand.EnterBallot(1, body.Ben, Choice.Yes, 1, Replaces: false));
        await body.Do(body.Chair, new MeetingCommand.CloseVote(1));
    }

    private Task<LedgerView> Ledger() => host.Services.GetRequiredService<LedgerReader>().For(PastViews.AnyMember, Cancel);

    /// <summary>This test's entries, without the seals, of which a test that runs over midnight sees one more.</summary>
    private async Task<List<LedgerRow>> Results() => [.. (await Ledger()).Rows.Skip(earlierRows).Where(row => row.Kind != EntryKind.Seal)];

    private Task<string> ReceiptOf(LedgerRow row) => Read($"/ledger/entries/{row.Number}/receipt.tlog-proof");

    private Task<string> Read(string address) => member.GetStringAsync(new Uri(address, UriKind.Relative), Cancel);

    private async Task<(int Code, string Said)> Verify(string receipt, string? key = null)
    {
        var file = Path.Combine(folder, "receipt.tlog-proof");
        await File.WriteAllTextAsync(file, receipt, Cancel);
        await using var said = new StringWriter();
        return (await LedgerCommands.VerifyProof(file, key ?? await Read("/ledger/key"), said, said), said.ToString());
    }
}
