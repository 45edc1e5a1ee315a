using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Letters;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Dapper;

namespace CalCities.Collab.Inbox;

/// <summary>Notices that ask the reader for something, where new types of notice begin, and a full inbox.</summary>
public abstract partial class InboxContract
{
    private static readonly MotionWords Support = new(Position.Support, "", "");

    [Fact]
    public async Task A_report_waits_for_staff_and_once_they_confirm_it_the_bill_s_followers_hear_the_result()
    {
        var (staff, hearing) = (await hub!.Join("staff", "Advocate", null, Duty.Staff), HearingId.Of("CX15", Today));
        await Follow(oakland, $"bill/{Trees}");
        await Program(hearing, new HearingCommand.Observe("Local Government", null, [new(Trees, null, HearingStatus.Set, null)]));
        await Do(member, hearing, new HearingCommand.Report(Trees, new(MomentKind.ItemUp, null, null, "")));
        await Do(member, hearing, new HearingCommand.Report(Trees, new(MomentKind.Passed, 7, 1, "Do pass")));
        Assert.Equal(["AB 9001: Passed 7–1: Do pass", "AB 9001: Item is up"], await Excerpts(staff, HearingNotices.ReportWaits));
        Assert.Empty(await Excerpts(oakland, ResultNotices.Result));

        await Do(staff, hearing, new HearingCommand.Confirm(2));
        Assert.Empty(await Excerpts(staff, HearingNotices.ReportWaits));
        Assert.StartsWith("Confirmed by", Assert.Single(await Excerpts(oakland, ResultNotices.Result)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_amendment_that_makes_a_position_stale_is_told_to_staff_and_the_chair_until_it_is_confirmed()
    {
        await hub!.Found("board", "Board of Directors", GroupKind.Board);
        var president = await hub.Join("president", "Mayor", "Fresno", Duty.None, (GroupId.Board, Role.Chair));
        var staff = await hub.Join("staff", "Advocate", null, Duty.Staff);
        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(Support, "Urban forests, p. 4"));

        var first = SomeBills.Observed.Versions!.Value[0];
        var amended = first with { Id = "20250AB900198AMD", Order = 98, Date = Today, Action = "Amended Assembly" };
        await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(1), Versions = [amended, first] });

        foreach (var reviewer in new[] { staff, president })
            Assert.Equal(["Support (under existing policy)"], await Excerpts(reviewer, PositionNotices.Stale));
        Assert.Empty(await Excerpts(chair, PositionNotices.Stale));
        await Do(staff, PositionId.Of(Trees), new PositionCommand.Confirm("Only a date changed.", "Board policy 4"));
        Assert.Empty(await Excerpts(president, PositionNotices.Stale));
    }

    [Fact]
    public async Task Cities_that_follow_a_bill_or_were_asked_are_reminded_of_its_letter_deadline_until_they_send_one()
    {
        var (staff, hearing) = (await hub!.Join("staff", "Advocate", null, Duty.Staff), HearingId.Of("CX15", Today.AddDays(30)));
        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(Support, "Urban forests, p. 4"));
        await Do(staff, AlertId.Of(Trees), new AlertCommand.Call("Write.", Soon, ["Redwood Empire"], [new(member, "Redwood Empire")]));
        var colleague = await hub.Join("davis-manager", "City Manager", "Davis");
        foreach (var who in new[] { oakland, colleague, staff, follower })
            await Follow(who, $"bill/{Trees}");
        await SendLetter(chair, "davis");
        var due = Soon.AddDays(-6);
        clock.Later = TimeSpan.FromDays(-10);
        await Program(hearing, new HearingCommand.Observe("Local Government", null, [new(Trees, null, HearingStatus.Set, null)]));
        await Do(staff, hearing, new HearingCommand.Arrange(new("", "", "", due, false)));
        Assert.Empty(await Excerpts(oakland, HearingNotices.LetterDue));

        clock.Later = TimeSpan.Zero;
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (await Excerpts(oakland, HearingNotices.LetterDue) is [])
            patience.Token.ThrowIfCancellationRequested();

        var reminder = $"Due {California.Appointment(due)}, for the {InWords(hearing.Day)} Assembly Local Government hearing.";
        Assert.Equal([reminder], await Excerpts(oakland, HearingNotices.LetterDue));
        Assert.Equal([reminder], await Excerpts(member, HearingNotices.LetterDue));
        foreach (var who in new[] { colleague, staff, follower })
            Assert.Empty(await Excerpts(who, HearingNotices.LetterDue));
        await SendLetter(oakland, "oakland");
        Assert.Empty(await Excerpts(oakland, HearingNotices.LetterDue));
        await Program(hearing, new HearingCommand.Observe("", null, [new(Trees, null, HearingStatus.Cancelled, null)]));
        Assert.Empty(await Excerpts(member, HearingNotices.LetterDue));
    }

    [Fact]
    public async Task A_new_type_of_notice_begins_at_the_upgrade_also_after_a_rebuild_and_a_restore()
    {
        await Do(chair, Rates, new ThreadCommand.Open(Eq, null, "Rates", Readers.AllMembers));
        await Post("before");
        await Rebuild("delete from checkpoints where name like 'notice:%'");   // as a release without these types left it
        await Post("after");
        Assert.Equal(["after"], await Excerpts(chair, ThreadNotices.PostedInOwnThread));

        await Rebuild("select 1");
        Assert.Equal(["after"], await Excerpts(chair, ThreadNotices.PostedInOwnThread));

        await hub!.DisposeAsync();
        hub = null;
        var folder = Directory.CreateTempSubdirectory("collab-notices-");
        var archive = Path.Combine(folder.FullName, "hub.zip");
        await kept.Keeper.BackUp(archive, Cancel);
        await kept.DisposeAsync();
        kept = await KeptDatabase.Bare(database);
        await kept.Keeper.Restore(archive, Cancel);
        folder.Delete(recursive: true);
        hub = await Start();
        Assert.Equal(["after"], await Excerpts(chair, ThreadNotices.PostedInOwnThread));

        async Task Rebuild(string sql)
        {
            const string Outdate = "update checkpoints set version = version - 1 where name = 'index:inbox'";
            await hub!.CaughtUp();
            await Database.Write((connection, transaction) => connection.ExecuteAsync($"{sql}; {Outdate}", transaction: transaction));
            await Restart();
        }
    }

    [Fact]
    public async Task A_busy_thread_and_many_bills_push_nothing_out_and_older_notices_are_on_the_next_page()
    {
        await Do(chair, Rates, new ThreadCommand.Open(Eq, null, "Rates", Readers.AllMembers));
        await Follow(oakland, "thread/rates");
        await Follow(oakland, "committee/CX15");
        await Task.WhenAll(Enumerable.Range(0, InboxQueries.MaxEventsInEntry + 1).Select(i => Post($"post-{i}")));
        var bills = Enumerable.Range(1, InboxQueries.PageSize + 1)
            .Select(number => new BillListing(new BillNumber("20252026", 0, "SB", number).Id, null, HearingStatus.Set, null));
        await Program(HearingId.Of("CX15", Today.AddDays(30)), new HearingCommand.Observe("Local Government", null, [.. bills]));

        var (first, second) = (await Queries.Of(oakland, Cancel), await Queries.Of(oakland, page: 2, Cancel));

        Assert.Equal(
            [(BillNotices.Changed, 100), (ThreadNotices.Posted, 500), (GroupNotices.SeatGiven, 1)],
            first.Rows.CountBy(row => row.Type).Select(count => (count.Key, count.Value)));
        Assert.Equal([first.Rows[^2]], first.Rows.Where(row => row.HasEarlier));
        Assert.DoesNotContain(Assert.Single(second.Rows), first.Rows);
        Assert.Equal((true, false), (first.HasOlder, second.HasOlder));
    }

    private Task Post(string text) => Do(member, Rates, new ThreadCommand.Post(new(text), null, null, Stance.None, text, []));

    private async Task SendLetter(MemberId by, string city)
    {
        LetterCommand[] steps =
        [
            new LetterCommand.Begin(new(AddresseeKind.Committee, "CX15", "Assembly Local Government Committee"), $"City of {city}"),
            new LetterCommand.Fill(1, "What your city asks, and why", "Plant."),
            new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
            new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))),
            new LetterCommand.Finish(1),
            new LetterCommand.MarkSent(1, Today),
        ];
        foreach (var step in steps)
            await Do(by, CityLettersId.Of(new(city), Trees), step);
    }

    private async Task<string[]> Excerpts(MemberId who, NoticeType type) =>
        [.. (await Of(who)).Where(row => row.Type == type).Select(row => row.Excerpt)];
}
