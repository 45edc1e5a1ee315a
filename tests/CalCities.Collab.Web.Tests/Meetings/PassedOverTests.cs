using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

/// <summary>What is drawn anew of the pages that hundreds have open, on a real hub.</summary>
public sealed class PassedOverTests : PagesOnAHub
{
    private MemberId guest;

    protected override async Task Begin() => guest = await Hub.Join("guest", "Council Member", "Danville", Duty.Follower);

    [Fact]
    public async Task A_ballot_draws_the_tally_and_not_the_floor_and_what_all_may_see_draws_both()
    {
        var vote = await OpenVote.InSession(Hub, 4);
        await vote.Put();
        await SignIn(guest);
        var page = Render<MeetingPage>(p => p.Add(x => x.Id, vote.Meeting.Value));
        await page.WaitForStateAsync(() => page.FindComponents<FloorCard>() is [{ Instance.Room.Names.Count: > 0 }], Patience);
        var rooms = new HashSet<Room>(ReferenceEqualityComparer.Instance);

        foreach (var (voted, elector) in vote.Electors.Index())
        {
            await vote.Do(elector, vote.Cast(elector, Choice.Abstain));
            await Counts($"0 yes, 0 no, {voted + 1} abstaining, {3 - voted} to vote");
            rooms.Add(page.FindComponent<FloorCard>().Instance.Room);
        }

        Assert.InRange(rooms.Count, 1, 2);   // its own arrival may draw a page once more
        await vote.Do(vote.Electors[3], new MeetingCommand.StepOut(vote.Electors[3]));
        await Shows(page, ".quorum-words", "Quorum: 3 of 4 present, 3 needed");

        Task Counts(string label) =>
            page.WaitForAssertionAsync(() => Assert.Equal(label, page.Find(".standing").TextContent.Split('.')[0]), Patience);
    }

    [Theory]
    [InlineData("guest")]
    [InlineData("elector-0001")]
    [InlineData("elector-0003")]
    public async Task A_page_that_stays_open_through_a_vote_reads_like_one_that_is_opened_then(string viewer)
    {
        var vote = await OpenVote.InSession(Hub, 4);
        var (chair, seats) = (vote.Chair, vote.Electors);
        await SignIn(new(viewer));
        var kept = Open();
        Func<Task>[] steps =
        [
            vote.Put,
            () => vote.Do(seats[2], vote.Cast(seats[2], Choice.Yes)),
            () => vote.Do(seats[3], new MeetingCommand.StepOut(seats[3])),
            () => vote.Do(seats[2], vote.Cast(seats[2], Choice.No)),
            () => vote.MarkSilent(seats[1]),
            // In one step: the name that is called, the chair's, stays on an open page until the chair moves on.
            async () =>
            {
                await vote.Do(chair, vote.Cast(chair, Choice.No));
                await vote.Do(chair, new MeetingCommand.CloseVote(vote.Vote));
            },
            vote.Finish,
        ];

        foreach (var step in steps)
        {
            await step();
            var version = (await Hub.Grains.GetGrain<IFactGrain>(GrainId.Create("meeting", vote.Meeting.Value)).GetFact()).Version;
            await kept.WaitForStateAsync(() => RoomOn(kept)?.View.Version == version, Patience);
            var opened = Open();
            // Either page may be the last to load a part, and a wait looks again only when its own page is drawn.
            await await Task.WhenAny(opened.WaitForAssertionAsync(AreAlike, Patience), kept.WaitForAssertionAsync(AreAlike, Patience));

            void AreAlike() => Assert.Equal(Text(opened), Text(kept));
        }

        IRenderedComponent<MeetingPage> Open() => Render<MeetingPage>(p => p.Add(x => x.Id, vote.Meeting.Value));

        static Room? RoomOn(IRenderedComponent<MeetingPage> page) =>
            page.FindComponents<MemberRoom>().Select(room => room.Instance.Room)
                .Concat(page.FindComponents<Floor.Chairing.ChairStage>().Select(stage => stage.Instance.Room)).FirstOrDefault();

        // What is said to a screen reader tells of changes, so a new page says less.
        static string Text(IRenderedComponent<MeetingPage> page) => string.Join('\n', page.FindAll(".room > :not(.vh)").Select(Words));
    }

    [Fact]
    public async Task A_report_draws_its_own_bill_of_a_hearing_and_no_other()
    {
        var hearing = HearingId.Of("CX15", California.Day(TestClock.Now));
        var staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        var bills = Enumerable.Range(1, 3).Select(more => new BillId($"{SomeBills.Number.Id.Value[..^1]}{more}")).ToList();
        var listed = bills.Select(bill => new BillListing(bill, null, HearingStatus.Set, null));
        await Do(hearing, new HearingCommand.Observe("", [], [.. listed]));
        foreach (var earlier in new[] { bills[0], bills[2] })
        {
            await Report(earlier, MomentKind.ItemUp);
            await Report(earlier, MomentKind.Held);
        }
        await Report(bills[1], MomentKind.ItemUp);
        await Hub.Grains.GetGrain<IHearingNotesGrain>(guest.Value).Save(new(hearing, bills[1], 5, "Ours"));
        await SignIn(guest);
        var page = Render<HearingReportPage>(p => p.Add(x => x.Id, hearing.Value));
        await Shows(page, "ol.agenda .now .note", "Your note: Ours");   // what a page loads last
        var before = Templates();

        await Report(bills[1], MomentKind.Held);

        await Shows(page, "ol.agenda .now");
        Assert.Equal([true, false, true], Templates().Zip(before, ReferenceEquals));

        // A row makes a new template each time it renders. Its RenderCount would also count its children, which load on their own.
        List<object?> Templates() => [.. page.FindComponents<ReportedBill>().Select(row => row.FindComponent<Moments>().Instance.Beside)];

        async Task Report(BillId bill, MomentKind kind) => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(
            Caller.InProcess(staff), hearing, new($"{kind}-{bill}"),
            (HearingCommand)new HearingCommand.Report(bill, new(kind, null, null, ""))));
    }
}
