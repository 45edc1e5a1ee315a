using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Inbox;

/// <summary>The inbox through the real dispatcher, grains, log and feed, on either database.</summary>
public abstract partial class InboxContract(string database) : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq"), Ps = new("ps");
    private static readonly MeetingId June = new("june");
    private static readonly ThreadId Rates = new("rates");
    private static readonly BillId Trees = SomeBills.Number.Id;
    private static readonly Place Hall = new("1400 K Street, Sacramento", "", "", "", true);
    private static readonly DateTimeOffset Soon = DateTimeOffset.FromUnixTimeMilliseconds(TestClock.Now.AddDays(7).ToUnixTimeMilliseconds());
    private readonly LaterClock clock = new();
    private KeptDatabase kept = null!;
    private GrainHost? hub;
    private MemberId chair, member, oakland, follower, clerk;
    private int sent;

    private InboxQueries Queries => hub!.Services.GetRequiredService<InboxQueries>();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        hub = await Start();
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("ps", "Public Safety");
        chair = await hub.Join("eq-chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        member = await hub.Join("eq-member-01", "Council Member", "Arcata", Duty.None, (Eq, Role.Member));
        oakland = await hub.Join("ps-chair", "Mayor", "Oakland", Duty.None, (Ps, Role.Chair));
        follower = await hub.Join("follower", "Council Member", "Danville", Duty.Follower);
        clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await See(SomeBills.Observed);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (hub is not null)
            await hub.DisposeAsync();
        if (kept is not null)
            await kept.DisposeAsync();
    }

    [Fact]
    public async Task Whoever_sits_in_a_group_hears_of_its_meeting_unasked_and_others_if_they_follow_it()
    {
        await Follow(follower, "group/eq");
        await Do(clerk, June, new MeetingCommand.Schedule(Eq, "June meeting", false, Soon, Hall));
        await Do(clerk, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(clerk, June, new MeetingCommand.PostAgenda());
        await Do(chair, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Informational, "Parks", null, null, [])));
        await Do(chair, June, new MeetingCommand.PostAgenda());
        await Do(clerk, June, new MeetingCommand.Rearrange("June meeting, later", Soon.AddDays(1), Hall));
        await Do(clerk, June, new MeetingCommand.Cancel("No quorum"));

        NoticeType[] all = [MeetingNotices.Canceled, MeetingNotices.Changed, MeetingNotices.AgendaRevised, MeetingNotices.AgendaPosted];
        Assert.Equal([.. all, GroupNotices.SeatGiven], (await Of(member)).Select(row => row.Type));
        Assert.Equal(all, (await Of(follower)).Select(row => row.Type));
        Assert.Equal([.. all.Where(news => news != MeetingNotices.AgendaRevised), GroupNotices.SeatGiven], await Seen(chair));
        Assert.Equal([GroupNotices.SeatGiven], (await Of(oakland)).Select(row => row.Type));
        var canceled = new Notice(MeetingNotices.Canceled, new("meeting/june"), "June meeting, later",
            "“June meeting, later” is canceled.", "/meetings/june");
        var excerpt = $"Environmental Quality, {California.Appointment(Soon.AddDays(1))}: No quorum";
        Assert.Equal(canceled with { Excerpt = excerpt, Group = Eq }, (await Of(follower))[0].Notice);
        Assert.Same((await Of(member))[0].Notice, (await Of(follower))[0].Notice);
    }

    [Fact]
    public async Task A_member_who_mutes_a_group_or_leaves_it_hears_no_more_of_its_meetings()
    {
        await Do(member, FollowingId.Of(member), new FollowingCommand.Mute(Eq));
        await Program(Eq, new GroupCommand.VacateSeat(chair));
        await Do(clerk, June, new MeetingCommand.Schedule(Eq, "June meeting", false, Soon, Hall));
        await Do(clerk, June, new MeetingCommand.Cancel("First"));
        Assert.DoesNotContain(MeetingNotices.Canceled, (await Of(member)).Select(row => row.Type));
        Assert.Equal([GroupNotices.SeatEnded, GroupNotices.SeatGiven], (await Of(chair)).Select(row => row.Type));

        await Do(member, FollowingId.Of(member), new FollowingCommand.Unmute(Eq));
        var july = new MeetingId("july");
        await Do(clerk, july, new MeetingCommand.Schedule(Eq, "July meeting", false, Soon, Hall));
        await Do(clerk, july, new MeetingCommand.Cancel("Second"));
        Assert.EndsWith(": Second", (await Of(member))[0].Excerpt, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Whoever_muted_a_group_and_left_it_hears_of_its_meetings_once_they_follow_it()
    {
        await Do(member, FollowingId.Of(member), new FollowingCommand.Mute(Eq));
        await Program(Eq, new GroupCommand.VacateSeat(member));
        await Follow(member, "group/eq");
        await Do(clerk, June, new MeetingCommand.Schedule(Eq, "June meeting", false, Soon, Hall));
        await Do(clerk, June, new MeetingCommand.Cancel("No quorum"));
        Assert.EndsWith(": No quorum", (await Of(member))[0].Excerpt, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_is_told_to_the_body_by_what_it_was_about_and_taken_back_once_it_is_void()
    {
        await Do(clerk, June, new MeetingCommand.Schedule(Eq, "June meeting", false, Soon, Hall));
        await Do(clerk, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(clerk, June, new MeetingCommand.PostAgenda());
        await Do(clerk, June, new MeetingCommand.OpenRoll(Eq));
        await Do(chair, June, new MeetingCommand.CheckIn(chair, chair, false));
        await Do(member, June, new MeetingCommand.CheckIn(member, member, false));
        await Do(chair, June, new MeetingCommand.CallToOrder());
        await Do(chair, June, new MeetingCommand.CallItem(1));
        await Do(member, June, new MeetingCommand.MakeMotion(member, MotionKind.Main, new MotionWords(null, "", "buy bins")));
        await Do(chair, June, new MeetingCommand.SecondMotion(1, chair));
        await Do(chair, June, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await Do(chair, June, new MeetingCommand.Cast(1, chair, Choice.Yes, 1));
        await Do(member, June, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        Assert.DoesNotContain(MeetingNotices.Result, (await Of(member)).Select(row => row.Type));
        await Do(chair, June, new MeetingCommand.CloseVote(1));
        var result = (await Of(member))[0];
        Assert.Equal(("Environmental Quality adopted “buy bins” on “Bins”.", "2 Yes, 0 No."),
            (result.Notice.Sentence, result.Excerpt));

        await Do(chair, June, new MeetingCommand.VoidVote(1, "Called wrongly"));
        Assert.Equal(result.Notice.AsWithdrawal(), Assert.Single(await Of(member), row => row.Type == MeetingNotices.Result).Notice);
    }

    [Fact]
    public async Task A_post_is_told_once_to_each_as_what_it_is_to_them()
    {
        await Do(chair, Rates, new ThreadCommand.Open(Eq, null, "Rates", Readers.AllMembers));
        foreach (var who in new[] { chair, member, clerk, oakland })
            await Follow(who, "thread/rates");
        await Do(member, Rates, new ThreadCommand.Post(new("one"), null, null, Stance.None, "What of\n\n bins?", []));
        await Do(chair, Rates, new ThreadCommand.Post(new("two"), new("one"), null, Stance.None, "Ask @Clerk", [clerk]));

        Assert.Equal([ThreadNotices.Mentioned, ThreadNotices.Posted], (await Of(clerk)).Select(row => row.Type));
        Assert.Equal([ThreadNotices.Replied], (await Of(member)).Select(row => row.Type).Except([GroupNotices.SeatGiven]));
        Assert.Equal([ThreadNotices.Posted, ThreadNotices.Posted, GroupNotices.SeatGiven], (await Of(oakland)).Select(row => row.Type));
        Assert.Equal([ThreadNotices.Started, GroupNotices.SeatGiven], (await Of(chair)).Select(row => row.Type));
        var first = (await Of(oakland))[1];
        var posted = new Notice(ThreadNotices.Posted, new("thread/rates"), "Rates",
            "Council Member, Arcata posted in “Rates”.", "/threads/rates#post-one");
        Assert.Equal(new(first.Position, 0, 2, first.At, posted with { Excerpt = "What of bins?", Key = "post/one", Group = Eq }), first);

        // Who is mentioned again by an edit was told already; who is mentioned only now is told now.
        await Do(chair, Rates, new ThreadCommand.Edit(new("two"), "Ask @Clerk or @Mayor, Oakland", [clerk, oakland]));
        Assert.Equal([ThreadNotices.Mentioned, ThreadNotices.Posted], (await Of(clerk)).Select(row => row.Type));
        Assert.Equal("Ask @Clerk or @Mayor, Oakland", (await Of(clerk))[0].Excerpt);
        var newly = (await Of(oakland))[0];
        Assert.Equal((ThreadNotices.Mentioned, "Ask @Clerk or @Mayor, Oakland"), (newly.Type, newly.Excerpt));

        // Nobody reads there what can't be read in the thread.
        await Do(chair, Rates, new ThreadCommand.Hide(new("two"), "Off topic"));
        Assert.Equal([ThreadNotices.Posted], (await Of(clerk)).Select(row => row.Type));
        Assert.Equal([ThreadNotices.Posted, GroupNotices.SeatGiven], (await Of(oakland)).Select(row => row.Type));
        await Do(chair, Rates, new ThreadCommand.Unhide(new("two")));
        Assert.Equal([ThreadNotices.Mentioned, ThreadNotices.Posted], (await Of(clerk)).Select(row => row.Type));
    }

    [SqliteFact]
    public async Task A_thread_that_is_opened_on_a_bill_or_in_a_group_that_one_follows_is_told_once()
    {
        await Follow(oakland, "group/eq");
        await Follow(oakland, $"bill/{Trees}");
        await Do(chair, Rates, new ThreadCommand.Open(Eq, Trees, "Rates", Readers.AllMembers));
        Assert.Equal([ThreadNotices.Opened, GroupNotices.SeatGiven], await Seen(oakland));
        Assert.Equal(1, (await Of(oakland))[0].Version);   // read with the thread
    }

    [Fact]
    public async Task A_bill_that_changes_is_told_once_to_who_follows_it_or_the_committee_that_has_it()
    {
        await Follow(oakland, $"bill/{Trees}");
        await Follow(follower, "committee/CX15");
        await Follow(chair, "committee/CX99");
        var set = On(Today.AddDays(-3), 4, $"Set for hearing {InWords(Today)}.", "Assembly", "Committee", "CX15", "In Committee Process");
        var reported = On(Today, 5, $"From committee: Do pass. (Ayes 9. Noes 0.) ({InWords(Today)}).", "Assembly", "Floor", "Second Reading", "In Floor Process");
        var amended = new BillVersion("20250AB900198AMD", 98, Today.AddDays(-2), "Amended Assembly", "Street trees: grants.", "Majority", false, true, false, false, false);
        var later = SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(30), History = SomeBills.Observed.History!.Value.Add(set), Versions = [amended, .. SomeBills.Observed.Versions!.Value] };
        await See(later);
        // The same again, with a page that the Legislature added and more told of the print.
        await See(later with
        {
            AsOf = later.AsOf.AddDays(1),
            Versions = [amended with { Urgency = true }, .. SomeBills.Observed.Versions!.Value],
            History = [.. SomeBills.Observed.History!.Value, set, reported, On(Today, 6, "Read third time. Passed. (Ayes 77. Noes 0.)", "Assembly", "Floor", null, "Passed")],
        });
        await See(later with
        {
            AsOf = later.AsOf.AddDays(2),
            History = [.. SomeBills.Observed.History!.Value, set, reported, On(Today, 6, "Read third time. Passed. (Ayes 77. Noes 0. Page 9.)", "Assembly", "Floor", null, "Passed"),
                On(Today, 7, "Chaptered by Secretary of State - Chapter 1, Statutes of 2025.", "Secretary of State", null, null, "Chaptered")],
            Place = new("Secretary of State", null, null, "Chaptered", "Chaptered", new(2025, "1", false, 0), null),
        });

        Assert.Equal(["Chaptered", "PassedHouse", "HearingSet", "print"],
            (await Of(oakland)).Where(row => row.Kind == InboxKind.Bills).Select(row => row.Notice.Key.Split(':')[0]));
        Assert.Equal("AB 9001: Passed 9–0.", Assert.Single(await Of(oakland), row => row.Type == ResultNotices.Result).Notice.Sentence);
        Assert.Equal([ResultNotices.OfCommittee, BillNotices.Changed], (await Of(follower)).Select(row => row.Type));
        Assert.Equal([GroupNotices.SeatGiven], (await Of(chair)).Select(row => row.Type));

        await Do(oakland, FollowingId.Of(oakland), new FollowingCommand.Unfollow(new($"bill/{Trees}")));
        await See(later with { AsOf = later.AsOf.AddDays(3), Place = later.Place with { Status = "Died" } });
        Assert.Equal(4, (await Of(oakland)).Count(row => row.Kind == InboxKind.Bills));
    }

    [SqliteFact]
    public async Task What_a_bill_went_through_before_is_told_to_nobody_and_what_is_new_to_all()
    {
        await Follow(oakland, $"bill/{Trees}");
        await Follow(follower, "committee/CX15");
        ImmutableArray<BillAction> past =
        [
            .. SomeBills.Observed.History!, On(Today.AddDays(-40), 4, $"Set for hearing {InWords(Today.AddDays(-30))}.", "Assembly", "Committee", "CX15", "In Committee Process"),
            On(Today.AddDays(-30), 5, "In committee: Held under submission.", "Assembly", "Committee", "CX15", "In Committee Process"),
        ];
        var whole = SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(1), History = past, Versions = [new("20250AB900198AMD", 98, Today.AddDays(-35), "Amended Assembly", "Street trees: grants.", null, null, null, null, null, null), .. SomeBills.Observed.Versions!.Value] };
        await See(whole);
        Assert.Empty(await ToldOfBills(oakland));
        Assert.Empty(await ToldOfBills(follower));

        var set = On(Today, 6, $"Set for hearing {InWords(Today.AddDays(9))}.", "Assembly", "Committee", "CX15", "In Committee Process");
        await See(whole with { AsOf = whole.AsOf.AddDays(1), History = past.Add(set) });
        Assert.Equal([set.Text], await ToldOfBills(oakland));
        Assert.Equal([set.Text], await ToldOfBills(follower));
    }

    /// <summary>One that was told without its committee is the one that the list has then; two that are listed are two.</summary>
    [SqliteFact]
    public async Task Of_two_committees_that_hear_a_bill_on_one_day_each_is_told()
    {
        await Follow(oakland, $"bill/{Trees}");
        await Follow(follower, "committee/CX10");
        var (day, later) = (Today.AddDays(8), Today.AddDays(15));
        foreach (var says in new[] { HearingStatus.Set, HearingStatus.Gone })
            foreach (var committee in new[] { "CX15", "CX10" })
                await Lists(committee, day, says);
        string[] gone = [$"{InWords(day)} hearing no longer scheduled.", $"Set for hearing {InWords(day)}."];
        Assert.Equal([gone[0], gone[0], gone[1], gone[1]], await ToldOfBills(oakland));
        Assert.Equal(gone, await ToldOfBills(follower));

        var waits = On(Today, 4, $"Set for hearing {InWords(later)} in HOUSING pending receipt.", "Assembly", "Committee", "CX15", "In Committee Process");
        await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(1), History = SomeBills.Observed.History!.Value.Add(waits) });
        await Lists("CX10", later, HearingStatus.Set);
        Assert.Equal([waits.Text, .. gone], (await ToldOfBills(oakland)).Distinct());
        var set = $"Set for hearing {InWords(later)}.";
        Assert.Equal(set, (await ToldOfBills(follower))[0]);
        await Lists("CX15", later, HearingStatus.Set);
        Assert.Equal([set, waits.Text], (await ToldOfBills(oakland))[..2]);

        Task Lists(string committee, DateOnly on, HearingStatus says) => Program(HearingId.Of(committee, on), new HearingCommand.Observe("", null, [new(Trees, null, says, null)]));
    }

    /// <summary>The bill's history, the Legislature's table and staff all tell of the same hearing.</summary>
    [Fact]
    public async Task A_hearing_that_is_set_moved_or_cancelled_is_told_once_whoever_tells_it()
    {
        await Follow(oakland, $"bill/{Trees}");
        var staff = await hub!.Join("staff", "Advocate", null, Duty.Staff);
        var today = California.Day(TestClock.Now);
        var (first, second) = (HearingId.Of("CX15", today.AddDays(8)), HearingId.Of("CX15", today.AddDays(15)));
        var asOf = today.ToDateTime(TimeOnly.MinValue);
        ImmutableArray<BillAction> history = [.. SomeBills.Observed.History!, Action("Set for hearing {0}.")];

        await See(SomeBills.Observed with { AsOf = asOf, History = history });
        await Program(first, Table(HearingStatus.Set, null));
        Assert.Equal([$"Set for hearing {Day(first)}."], await Told());

        await Program(first, Table(HearingStatus.Moved, second.Day));
        await Program(second, Table(HearingStatus.Set, null));
        Assert.Equal([$"{Day(first)} hearing moved to {Day(second)}.", $"Set for hearing {Day(first)}."], await Told());

        // The history says why, and says the old words again with it.
        history = [.. history, Action("{0} hearing postponed by committee.")];
        await See(SomeBills.Observed with { AsOf = asOf.AddHours(1), History = history });
        Assert.Equal(2, (await Told()).Length);

        await Do(staff, second, new HearingCommand.Arrange(new("", "", "", null, true)));
        await Do(staff, second, new HearingCommand.Arrange(new("", "", "", null, false)));
        await Program(HearingId.Of("CX15", today.AddDays(-3)), Table(HearingStatus.Set, null));
        Assert.Equal([$"Set for hearing {Day(second)}.", $"{Day(second)} hearing canceled."], (await Told())[..2]);
        Assert.Equal(4, (await Told()).Length);

        async Task<string[]> Told() => [.. (await Of(oakland)).Where(row => row.Kind == InboxKind.Bills).Select(row => row.Excerpt)];
        BillAction Action(string words) => SomeBills.Action(today.Year, today.Month, today.Day, 9, string.Format(System.Globalization.CultureInfo.InvariantCulture, words, Day(first)), "Assembly", "Committee", "CX15", "In Committee Process");
        static string Day(HearingId hearing) => hearing.Day.ToString("MMMM d", System.Globalization.CultureInfo.InvariantCulture);
        static HearingCommand.Observe Table(HearingStatus says, DateOnly? movedTo) => new("Local Government", null, [new(Trees, null, says, movedTo)]);
    }

    [SqliteFact]
    public async Task Whoever_follows_a_bill_hears_of_another_hour_or_room_of_its_hearing()
    {
        await Follow(oakland, $"bill/{Trees}");
        var (staff, hearing) = (await hub!.Join("staff", "Advocate", null, Duty.Staff), HearingId.Of("CX15", Today.AddDays(8)));
        await Program(hearing, new HearingCommand.Observe("Local Government", [new("1:30 p.m.", "Room 447", "")], [new(Trees, null, HearingStatus.Set, null)]));

        await Do(staff, hearing, new HearingCommand.Arrange(new("9 a.m.", "", "", null, false)));

        Assert.Equal([$"{InWords(hearing.Day)} hearing, now: 9 a.m., Room 447.", $"Set for hearing {InWords(hearing.Day)}."], await ToldOfBills(oakland));
    }

    [Fact]
    public async Task Whoever_follows_a_bill_hears_the_position_that_is_in_force_and_no_other()
    {
        await Follow(oakland, $"bill/{Trees}");
        await hub!.Found("board", "Board of Directors", GroupKind.Board);
        var (staff, position) = (await hub.Join("staff", "Advocate", null, Duty.Staff), PositionId.Of(Trees));
        await Do(staff, position, new PositionCommand.Recommend(new MotionWords(Position.Watch, "", ""), "Costs."));
        await Do(staff, position, new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Decided(Eq, Position.Concerns, 0);
        Assert.Equal(["Support (under existing policy)"], await ToldOfBills(oakland));

        const int Mistaken = 4;
        await Decided(GroupId.Board, Position.SupportIfAmended, 0);
        await Decided(GroupId.Board, Position.Watch, 7);
        await Decided(GroupId.Board, Position.Oppose, 60);
        Assert.Equal(["Support if amended: fees stay (Board of Directors)"], await ToldOfBills(oakland));

        await Do(staff, position, new PositionCommand.TakeBackEntry(Mistaken, "Another bill's"));
        Assert.Equal(["", "Watch (Board of Directors)"], await ToldOfBills(oakland));   // a withdrawal has no excerpt

        Task Decided(GroupId by, Position taken, int daysAgo) => Do(staff, position,
            new PositionCommand.EnterDecision(by, new MotionWords(taken, taken == Position.SupportIfAmended ? "fees stay" : "", ""), Today.AddDays(-daysAgo), SomeBills.Observed.Versions!.Value[0].Id, "Minutes, p. 2", false));
    }

    [SqliteFact]
    public async Task Whoever_follows_a_bill_hears_of_the_Board_s_vote_until_it_is_void()
    {
        await Follow(oakland, $"bill/{Trees}");
        await hub!.Found("board", "Board of Directors", GroupKind.Board);
        (chair, member) = (await hub.Join("president", "Mayor", "Fresno", Duty.None, (GroupId.Board, Role.Chair)), await hub.Join("director", "Mayor", "Biggs", Duty.None, (GroupId.Board, Role.Member)));
        await PutTreesToAVote(VoteMethod.RollCall, GroupId.Board);
        await Do(chair, June, new MeetingCommand.Cast(1, chair, Choice.Yes, 1));
        await Do(member, June, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Do(chair, June, new MeetingCommand.CloseVote(1));
        Assert.Equal(["Support (Board of Directors)"], await ToldOfBills(oakland));

        await Do(chair, June, new MeetingCommand.VoidVote(1, "Called wrongly"));
        Assert.True(Assert.Single(await Of(oakland), row => row.Kind == InboxKind.Bills).IsWithdrawal);
    }

    /// <summary>With the host ended before the rule has followed, and the list made anew: told once, and to the same.</summary>
    [Fact]
    public async Task Whoever_debated_voted_or_wrote_on_a_bill_hears_once_what_was_asked_and_what_came_of_it()
    {
        var staff = await hub!.Join("staff", "Staff", null, Duty.Staff);
        await Follow(follower, $"bill/{Trees}");
        var debater = await hub.Join("eq-member-02", "Mayor", "Biggs", Duty.None, (Eq, Role.Member));
        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Follow(debater, $"bill/{Trees}");
        await Do(chair, Rates, new ThreadCommand.Open(Eq, Trees, "Trees", Readers.AllMembers));
        await Do(debater, Rates, new ThreadCommand.Post(new("one"), null, null, Stance.None, "We plant.", []));
        foreach (var command in new LetterCommand[]
                 {
                     new LetterCommand.Begin(new(AddresseeKind.Floor, "AFLOOR", "Assembly"), "City of Oakland"), new LetterCommand.Fill(1, "What your city asks, and why", "Plant."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
                     new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))), new LetterCommand.Finish(1),
                 })
            await Do(oakland, CityLettersId.Of(new("oakland"), Trees), command);
        await Do(member, CityLettersId.Of(new("arcata"), Trees), new LetterCommand.StandApart(new MotionWords(Position.Oppose, "", ""), new(AuthorityKind.Council, new(2025, 3, 4))));
        await PutTreesToAVote(VoteMethod.RollCall);
        await Do(member, June, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Do(chair, June, new MeetingCommand.CallAgain(1, chair));
        await Do(chair, June, new MeetingCommand.MarkSilent(1, chair, Silence.NotVoting));
        await Do(chair, June, new MeetingCommand.CloseVote(1));

        var chaptered = SomeBills.Observed with
        {
            AsOf = SomeBills.Observed.AsOf.AddDays(200),
            History = SomeBills.Observed.History!.Value.Add(On(Today, 4, "Chaptered by Secretary of State - Chapter 7, Statutes of 2025.", "Secretary of State", null, null, "Chaptered")),
            Place = new("Secretary of State", null, null, "Chaptered", "Chaptered", new(2025, "7", false, 0), null),
        };
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), Trees, new("ends"), new BillCommand.Observe(chaptered), Cancel));
        await Restart();
        await See(chaptered with { AsOf = chaptered.AsOf.AddDays(1), History = chaptered.History.Value.Add(SomeBills.Action(2025, 10, 2, 5, "Printed again.", null, null, null, null)) });

        foreach (var (who, city) in new[] { (debater, ""), (member, " Your city’s was Oppose."), (oakland, " Your city’s was Support.") })
        {
            var told = Assert.Single(await Of(who), IsEnd);
            Assert.Equal("AB 9001, which you worked on, was chaptered.", told.Notice.Sentence);
            Assert.Equal($"The league’s position was Support (under existing policy).{city} {chaptered.History!.Value[^1].Text}",
                told.Excerpt);
        }

        Assert.DoesNotContain(PositionNotices.Outcome, (await Of(chair)).Select(row => row.Type));
        Assert.Equal([BillNotices.Changed, PositionNotices.Taken], (await Seen(follower)).Except([ThreadNotices.Opened]));
        var before = await Rows();
        await Database.Write((connection, transaction) => connection.ExecuteAsync("update checkpoints set version = version - 1 where name = 'index:inbox'", transaction: transaction));
        await Restart();
        await hub.CaughtUp();
        Assert.Equal(before, await Rows());
    }

    [Fact]
    public async Task What_the_league_and_a_city_asked_of_a_bill_before_it_was_made_another_one_is_no_part_of_its_outcome()
    {
        var staff = await hub!.Join("staff", "Staff", null, Duty.Staff);
        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Do(member, CityLettersId.Of(new("arcata"), Trees), new LetterCommand.StandApart(new MotionWords(Position.Oppose, "", ""), new(AuthorityKind.Council, new(2025, 3, 4))));

        await See(SomeBills.Observed with
        {
            AsOf = SomeBills.Observed.AsOf.AddDays(200),
            Versions = [new("20250AB900198AMD", 98, new(2025, 6, 23), "Amended Senate", "Sweepstakes.", null, null, null, null, null, null), .. SomeBills.Observed.Versions!.Value],
            Place = new("Assembly", null, null, "Died", "Died", null, null),
        });

        Assert.Equal(["The league had taken no position on its final text. Died"],
            (await Of(member)).Where(IsEnd).Select(row => row.Excerpt));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task By_unanimous_consent_everyone_there_has_voted_and_after_an_objection_only_who_answers_the_roll(bool objects)
    {
        await Program(Eq, new GroupCommand.SetRules(BodyRules.OfTheLeague with { ObjectionSeconds = 0 }));
        await PutTreesToAVote(VoteMethod.UnanimousConsent);
        if (objects)
        {
            await Do(member, June, new MeetingCommand.Object(1, member));
            await Do(member, June, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
            await Do(chair, June, new MeetingCommand.CallAgain(1, chair));
            await Do(chair, June, new MeetingCommand.MarkSilent(1, chair, Silence.NotVoting));
        }

        await Do(chair, June, new MeetingCommand.CloseVote(1));
        await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(200), Place = new("Assembly", null, null, "Died", "Died", null, null) });

        Assert.Contains(PositionNotices.Outcome, (await Of(member)).Select(row => row.Type));
        Assert.Equal(!objects, (await Of(chair)).Any(row => row.Type == PositionNotices.Outcome));
    }

    [SqliteFact]
    public async Task By_a_show_of_hands_everyone_there_has_voted()
    {
        await PutTreesToAVote(VoteMethod.HandCount);
        await Do(clerk, June, new MeetingCommand.EnterHands(1, 2, 0, 0));
        await Do(chair, June, new MeetingCommand.CloseVote(1));
        await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(200), Place = new("Assembly", null, null, "Died", "Died", null, null) });

        foreach (var who in new[] { member, chair })
            Assert.Contains(PositionNotices.Outcome, (await Of(who)).Select(row => row.Type));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Whoever_had_left_or_takes_no_part_in_the_item_has_not_voted_by_a_show_of_hands(bool leaves)
    {
        var third = await hub!.Join("eq-member-02", "Mayor", "Biggs", Duty.None, (Eq, Role.Member));
        await PutTreesToAVote(VoteMethod.HandCount, before: async () =>
        {
            await Do(third, June, new MeetingCommand.CheckIn(third, third, false));
            await Do(third, June, leaves ? new MeetingCommand.StepOut(third) : new MeetingCommand.Recuse(third, 1, "Owns a nursery"));
        });
        await Do(clerk, June, new MeetingCommand.EnterHands(1, 2, 0, 0));
        await Do(chair, June, new MeetingCommand.CloseVote(1));
        await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(200), Place = new("Assembly", null, null, "Died", "Died", null, null) });

        Assert.Contains(PositionNotices.Outcome, (await Of(member)).Select(row => row.Type));
        Assert.DoesNotContain(PositionNotices.Outcome, (await Of(third)).Select(row => row.Type));
    }

    /// <summary>Bills that ended before there was a rule for it have a position that tells nothing.</summary>
    [SqliteFact]
    public async Task Whoever_took_part_hears_of_a_bill_s_end_from_the_bill_until_its_position_tells_it()
    {
        await Follow(member, $"bill/{Trees}");
        await Do(chair, Rates, new ThreadCommand.Open(Eq, Trees, "Trees", Readers.AllMembers));
        await Do(member, Rates, new ThreadCommand.Post(new("one"), null, null, Stance.None, "We plant.", []));
        await hub!.CaughtUp();

        await MoveRule(1_000_000);
        await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(200), Place = new("Assembly", null, null, "Died", "Died", null, null) });
        Assert.Equal([BillNotices.Changed], await Ends());

        await MoveRule(-1_000_000);
        Assert.Equal([PositionNotices.Outcome], await Ends());

        async Task<IEnumerable<NoticeType>> Ends() => (await Of(member)).Where(IsEnd).Select(row => row.Type);

        // Beyond the end of the log it follows nothing.
        async Task MoveRule(long by)
        {
            await Database.Write((connection, transaction) => connection.ExecuteAsync("update checkpoints set position = position + @by where name = 'policy:conclude-position-when-ended'", new { by }, transaction));
            await Restart();
        }
    }

    [Fact]
    public async Task An_end_that_staff_take_back_is_told_no_more_and_anew_when_it_comes()
    {
        var (staff, rule) = (await hub!.Join("staff", "Staff", null, Duty.Staff), new BillNumber("20252026", 0, "RULE", 1));
        await Do(staff, rule.Id, new BillCommand.Enter(rule, "Small engines", new("Air Resources Board", "2026-07", null, "")));
        await Follow(follower, $"bill/{rule.Id}");
        await Do(chair, Rates, new ThreadCommand.Open(Eq, rule.Id, "Engines", Readers.AllMembers));
        await Do(member, Rates, new ThreadCommand.Post(new("one"), null, null, Stance.None, "We mow.", []));

        Assert.Equal(["Adopted by the board"], await Told("Adopted by the board", MeasureEnd.Adopted));
        Assert.Empty(await Told("It was another rulemaking", MeasureEnd.TakenBack));
        Assert.Equal(["Adopted after all"], await Told("Adopted after all", MeasureEnd.Adopted));

        async Task<IEnumerable<string>> Told(string words, MeasureEnd end)
        {
            await Do(staff, rule.Id, new BillCommand.Note(California.Day(TestClock.Now), words, end));
            var (followed, tookPart) = (await Ends(follower), await Ends(member));
            Assert.Equal([.. followed.Select(end => $"The league had taken no position on its final text. {end}")], tookPart);
            return followed;
        }

        async Task<string[]> Ends(MemberId who) =>
            [.. (await Of(who)).Where(row => IsEnd(row) && !row.IsWithdrawal).Select(row => row.Excerpt)];
    }

    /// <summary>With the host ended in between: nobody hears it twice, nobody misses it, and it goes when the position does.</summary>
    [Fact]
    public async Task Whoever_the_league_asks_to_act_hears_of_it_once_until_nobody_is_asked_any_more()
    {
        var staff = await hub!.Join("staff", "Staff", null, Duty.Staff);
        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Do(staff, AlertId.Of(Trees), new AlertCommand.Call("Call your senator.", Soon, ["East Bay"], [new(member, "Redwood Empire"), new(oakland, "East Bay")]));
        await Restart();
        foreach (var who in new[] { member, oakland })
        {
            var told = Assert.Single(await Of(who), row => row.Type == AlertNotices.Called);
            Assert.Equal(("AB 9001", InboxKind.Alerts, Soon), (told.Notice.Title, told.Kind, told.Due));
            Assert.EndsWith(": Open it to see what to do.", told.Excerpt, StringComparison.Ordinal);
        }

        var asked = hub!.Services.GetRequiredService<AlertQueries>();
        await Do(oakland, AlertId.Of(Trees), new AlertCommand.Answer(1, AlertAnswer.Met));
        await hub.CaughtUp();
        Assert.Equal((1, 0, 0), (await Asked(member), await Asked(oakland), await Asked(chair)));
        Assert.Empty((await asked.Of(member, Soon, Cancel)).Rows);   // too late

        await Do(staff, PositionId.Of(Trees), new PositionCommand.PutOnBallot("Proposition 33"));
        Assert.DoesNotContain(AlertNotices.Called, (await Of(member)).Select(row => row.Type));
        Assert.Equal(0, await Asked(member));

        async Task<int> Asked(MemberId who) => (await asked.Of(who, Soon.AddHours(-1), Cancel)).Rows.Length;
    }

    [SqliteFact]
    public async Task Whose_seat_is_given_or_ended_hears_of_it_and_whoever_acts_on_themselves_does_not()
    {
        await Do(oakland, Ps, new GroupCommand.VacateSeat(oakland), Refused: true);
        await Program(Eq, new GroupCommand.FillSeat(oakland, Role.ViceChair));
        await Program(Eq, new GroupCommand.VacateSeat(oakland));
        Assert.Equal(
            [
                "Your seat in Environmental Quality has ended, but you can still follow the group.",
                "You joined Environmental Quality as vice chair, so see what is coming up there.",
                "You joined Public Safety as chair, so see what is coming up there.",
            ], (await Of(oakland)).Select(row => row.Notice.Sentence));
    }

    [SqliteFact]
    public async Task Whoever_loses_the_right_to_read_a_thread_finds_nothing_of_it_any_more()
    {
        await Do(chair, Rates, new ThreadCommand.Open(Eq, null, "Rates", Readers.GroupOnly));
        await Follow(member, "thread/rates");
        await Do(chair, Rates, new ThreadCommand.Post(new("one"), null, null, Stance.None, "Between us, @Council Member, Arcata", [member]));
        Assert.Equal([ThreadNotices.Mentioned], (await Seen(member)).Except([GroupNotices.SeatGiven]));

        await Program(Eq, new GroupCommand.VacateSeat(member));
        await Do(chair, Rates, new ThreadCommand.Post(new("two"), null, null, Stance.None, "More", []));
        await hub!.CaughtUp();

        Assert.Equal([GroupNotices.SeatEnded, GroupNotices.SeatGiven], await Seen(member));
    }

    /// <summary>The feed is cut off in the midst and goes on, is read twice, and is made anew: each is told of each event once.</summary>
    [Fact]
    public async Task Each_member_is_told_of_each_event_once_however_often_the_feed_is_read()
    {
        await Do(chair, Rates, new ThreadCommand.Open(Eq, null, "Rates", Readers.GroupOnly));
        foreach (var who in new[] { chair, member, clerk })
            await Follow(who, "thread/rates");
        await Task.WhenAll(Enumerable.Range(0, 60).Select(i => Do(i % 2 == 0 ? chair : member, Rates, new ThreadCommand.Post(new($"p{i}"), null, null, Stance.None, i % 10 == 0 ? $"Post {i} @Clerk" : $"Post {i}", i % 10 == 0 ? [clerk] : []))));
        // Without waiting for the feed: it is wherever it is.
        await Restart();
        await Do(chair, Rates, new ThreadCommand.Post(new("last"), null, null, Stance.None, "Last", []));
        await hub!.CaughtUp();
        var before = await Rows();
        Assert.Equal(61, (await Of(clerk)).Length);
        Assert.Equal(6, (await Of(clerk)).Count(row => row.Type == ThreadNotices.Mentioned));
        Assert.Equal(30 + 1, (await Of(member)).Count(row => row.Notice.Address.Contains("#post-", StringComparison.Ordinal)));

        // A list of another version is made anew.
        await Database.Write((connection, transaction) => connection.ExecuteAsync("update checkpoints set version = version - 1 where name = 'index:inbox'", transaction: transaction));
        await Restart();
        await hub.CaughtUp();
        Assert.Equal(before, await Rows());

        await hub.DisposeAsync();
        hub = null;
        var findings = await kept.Keeper.Verify(Cancel);
        Assert.Equal((0, null), (findings.Faults, findings.FirstFault));
    }

    [SqliteFact]
    public async Task What_was_read_stays_read_and_marks_never_go_back()
    {
        var inbox = hub!.Grains.GetGrain<IInboxGrain>(member.Value);
        await inbox.MarkRead("thread/rates/Threads", 40);
        await inbox.MarkRead("thread/rates/Threads", 30);
        await inbox.MarkAllRead(20);
        await inbox.MarkAllRead(10);
        await Restart();

        var marks = await hub!.Grains.GetGrain<IInboxGrain>(member.Value).Marks();
        Assert.Equal((20, 40, 1), (marks.UpTo, marks.Things["thread/rates/Threads"], marks.Things.Count));
        await hub.Grains.GetGrain<IInboxGrain>(member.Value).MarkAllRead(41);
        Assert.Equal((41, 0), (await hub.Grains.GetGrain<IInboxGrain>(member.Value).Marks()) switch { var now => (now.UpTo, now.Things.Count) });
    }

    [Fact]
    public async Task Who_is_edited_out_of_a_post_is_told_only_what_they_would_have_been_told_without_the_mention()
    {
        await Do(chair, Rates, new ThreadCommand.Open(Eq, null, "Rates", Readers.AllMembers));
        await Do(member, Rates, new ThreadCommand.Post(new("one"), null, null, Stance.None, "Bins?", []));
        await Follow(member, "thread/rates");
        await Follow(follower, "thread/rates");
        await Do(chair, Rates, new ThreadCommand.Post(new("two"), new("one"), null, Stance.None,
            "@Council Member, Arcata @Council Member, Danville @Mayor, Oakland @Clerk", [member, follower, oakland, clerk]));

        await Do(chair, Rates, new ThreadCommand.Edit(new("two"), "@Clerk", [clerk]));

        Assert.Equal([ThreadNotices.Replied, GroupNotices.SeatGiven], await Seen(member));
        Assert.Equal([ThreadNotices.Posted], await Seen(follower));
        Assert.Equal([GroupNotices.SeatGiven], await Seen(oakland));
        Assert.Equal([ThreadNotices.Mentioned], await Seen(clerk));
    }

    [SqliteFact]
    public async Task Marks_of_more_than_the_inbox_shows_are_forgotten_the_oldest_first()
    {
        var inbox = hub!.Grains.GetGrain<IInboxGrain>(member.Value);
        for (var i = 1; i <= InboxGrain.MaxThings + 1; i++)
            await inbox.MarkRead($"thread/t-{i}/Threads", i);

        var marks = await inbox.Marks();
        Assert.Equal((InboxGrain.MaxThings, false, true), (marks.Things.Count, marks.Things.ContainsKey("thread/t-1/Threads"), marks.Things.ContainsKey("thread/t-2/Threads")));
    }

    private IHubDatabase Database => hub!.Services.GetRequiredService<IHubDatabase>();

    private Task<GrainHost> Start() =>
        GrainHost.Start(kept.ConnectionString, builder => builder.Services.AddSingleton<TimeProvider>(clock));

    private async Task Restart()
    {
        await hub!.DisposeAsync();
        hub = await Start();
    }

    private async Task<ImmutableArray<InboxRow>> Of(MemberId who)
    {
        await hub!.CaughtUp();
        return (await Queries.Of(who, Cancel)).Rows;
    }

    /// <summary>What they are told of bills, in words.</summary>
    private async Task<string[]> ToldOfBills(MemberId who) =>
        [.. (await Of(who)).Where(row => row.Kind == InboxKind.Bills).Select(row => row.Excerpt)];

    private static bool IsEnd(InboxRow row) => row.Type == BillNotices.Changed || row.Type == PositionNotices.Outcome;

    private static DateOnly Today => California.Day(TestClock.Now);

    private static string InWords(DateOnly day) => day.ToString("MMMM d", System.Globalization.CultureInfo.InvariantCulture);

    private static BillAction On(DateOnly day, int sequence, string text, string? house, string? secondary, string? location, string? status) =>
        SomeBills.Action(day.Year, day.Month, day.Day, sequence, text, house, secondary, location, status);

    /// <summary>What they are handed with the profile that they have now.</summary>
    private async Task<IEnumerable<NoticeType>> Seen(MemberId who)
    {
        var list = new InboxList(await Of(who));
        var profile = ((MemberFact)(await hub!.Grains.GetGrain<IMemberGrain>(who.Value).GetFact()).Fact!).Profile;
        return InboxList.For(new(who, profile), list).Rows.Select(row => row.Type);
    }

    private async Task<ImmutableArray<(long, int, string, int)>> Rows() => await Database.Read(async connection =>
        (await connection.QueryAsync<(long, int, string, int)>("select position, item, member, notice from inbox order by 1, 2, 3"))
        .ToImmutableArray());

    private Task Follow(MemberId who, string subject) => Do(who, FollowingId.Of(who), new FollowingCommand.Follow(new(subject)));

    private Task See(BillObservation seen) => Program(seen.Number.Id, new BillCommand.Observe(seen));

    private async Task Program<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand
    {
        Assert.IsType<Outcome.Recorded>(await hub!.Dispatcher.Execute(new Actor.Program("test"), to, new CommandId($"p{++sent}"), command, Cancel));
        await hub.CaughtUp();
    }

    /// <summary>The chair and a member meet, as the environmental committee or this body, and vote on supporting the bill.</summary>
    private async Task PutTreesToAVote(VoteMethod method, GroupId? body = null, Func<Task>? before = null)
    {
        await Do(clerk, June, new MeetingCommand.Schedule(body ?? Eq, "June meeting", false, Soon, Hall));
        await Do(clerk, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Trees", Trees, null, [])));
        await Do(clerk, June, new MeetingCommand.PostAgenda());
        await Do(clerk, June, new MeetingCommand.OpenRoll(body ?? Eq));
        await Do(chair, June, new MeetingCommand.CheckIn(chair, chair, false));
        await Do(member, June, new MeetingCommand.CheckIn(member, member, false));
        await (before?.Invoke() ?? Task.CompletedTask);
        await Do(chair, June, new MeetingCommand.CallToOrder());
        await Do(chair, June, new MeetingCommand.CallItem(1));
        await Do(member, June, new MeetingCommand.MakeMotion(member, MotionKind.Main, new MotionWords(Position.Support, "", "")));
        await Do(chair, June, new MeetingCommand.SecondMotion(1, chair));
        await Do(chair, June, new MeetingCommand.OpenVote(1, method));
    }

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command, bool Refused = false) where TCommand : class, ICommand
    {
        var outcome = await hub!.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId($"c{Interlocked.Increment(ref sent)}"), command, Cancel);
        if (Refused)
            Assert.IsType<Outcome.Refused>(outcome);
        else
            Assert.IsType<Outcome.Recorded>(outcome);
    }
}

public sealed class SqliteInboxTests() : InboxContract("SQLite");

public sealed class PostgresInboxTests() : InboxContract("PostgreSQL");
