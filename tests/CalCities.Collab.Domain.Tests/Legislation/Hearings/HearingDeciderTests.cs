using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Hearings;

using FakeHearing = FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent>;

public sealed class HearingDeciderTests
{
    private static readonly BillId Trees = new("202520260AB9001"), Taxes = new("202520260SB9002");

    /// <summary>By.Start is the morning of March 11 in California.</summary>
    private static readonly HearingId Today = new("CX15-2025-03-11"), NextWeek = new("CX15-2025-03-18");

    private static readonly Actor
        Staff = By.Person("staff", Duty.Staff), Mayor = By.Person("mayor", new Seat(new("eq"), Role.Member)), Other = By.Person("other", new Seat(new("ps"), Role.Chair)),
        Director = By.Person("director", new Seat(GroupId.Board, Role.Member)), Clerk = By.Person("clerk", Duty.Clerk);

    private static readonly Byline Line = new("Staff", null, null, Duty.Staff), OfMayor = new("Council Member", "Davis", null, Duty.None);

    private static readonly FakeHearing
        Morning = Known(Today).Do(By.TheHub, Seen(Trees, Taxes)),
        Open = Morning.At(California.At(Today.Day, new(13, 30))),
        Ahead = Known(NextWeek).Do(By.TheHub, Seen(Trees, Taxes));

    [Fact]
    public void What_the_Legislature_lists_is_recorded_once_and_then_what_is_new() =>
        Known(NextWeek).When(new HearingCommand.Observe("Local Government", [new("1:30 p.m.", "State Capitol, Room 447", "")], [Set(Trees)]), By.TheHub)
            .ThenRecorded(
                new HearingEvent.Announced("Local Government", [new("1:30 p.m.", "State Capitol, Room 447", "")]),
                new HearingEvent.Listed(ListSource.Extract, [new(Trees, "AB 9001", null, HearingStatus.Set, null, HearingStatus.Set)], null))
            .When(new HearingCommand.Observe("Local Government", null, [Set(Trees), Set(Taxes)]), By.TheHub)
            .ThenRecorded(new HearingEvent.Listed(ListSource.Extract, [new(Taxes, "SB 9002", null, HearingStatus.Set, null, HearingStatus.Set)], null))
            .When(new HearingCommand.Observe("", null, [Set(Trees)]), By.TheHub).ThenNothing();

    /// <summary>What the table, the history and staff say of a bill's hearing, in any order, and what it comes to.</summary>
    [Theory]
    [InlineData(HearingStatus.Set, null, null, HearingStatus.Set)]
    [InlineData(HearingStatus.Set, HearingStatus.Postponed, null, HearingStatus.Postponed)]   // still in the table
    [InlineData(HearingStatus.Gone, HearingStatus.Set, null, HearingStatus.Gone)]             // set once, and not any more
    [InlineData(HearingStatus.Gone, HearingStatus.Cancelled, null, HearingStatus.Cancelled)]
    [InlineData(null, HearingStatus.Set, null, HearingStatus.Set)]                              // the table lags behind
    [InlineData(HearingStatus.Moved, HearingStatus.Set, null, HearingStatus.Moved)]
    [InlineData(HearingStatus.Set, null, HearingStatus.Cancelled, HearingStatus.Cancelled)]
    public void Sources_that_differ_come_to_one_standing_in_whatever_order_they_speak(HearingStatus? table, HearingStatus? history, HearingStatus? staff, HearingStatus now)
    {
        (Actor, HearingCommand)[] said =
        [
            .. table is { } a ? [(By.TheHub, new HearingCommand.Observe("", null, [new(Trees, null, a, null)]))] : Array.Empty<(Actor, HearingCommand)>(),
            .. history is { } b
                ? [(By.Rule, new HearingCommand.ListFromHistory(new(Trees, null, b, null)))]
                : Array.Empty<(Actor, HearingCommand)>(),
            .. staff is { } c ? [(Staff, new HearingCommand.List(new(Trees, null, c, null)))] : Array.Empty<(Actor, HearingCommand)>(),
        ];

        foreach (var order in new[] { said, [.. said.Reverse()] })
            Assert.Equal(now, order.Aggregate(Known(NextWeek), (hearing, word) => hearing.Do(word.Item1, word.Item2)).State.Find(Trees)!.Status);
    }

    /// <summary>Staff who take back that a hearing is cancelled say so of each of its bills.</summary>
    [Fact]
    public void What_staff_say_is_set_is_so_until_the_Legislature_calls_it_off_anew()
    {
        var (postponed, gone) = (new BillListing(Trees, null, HearingStatus.Postponed, null), new BillListing(Trees, null, HearingStatus.Gone, null));
        var set = Ahead.Do(By.Rule, new HearingCommand.ListFromHistory(postponed)).Do(Staff, new HearingCommand.List(Set(Trees)));

        set.When(new HearingCommand.ListFromHistory(postponed), By.Rule).ThenNothing();
        Assert.Equal(HearingStatus.Set, set.State.Find(Trees)!.Status);
        set.Do(By.Rule, new HearingCommand.ListFromHistory(Set(Trees))).When(new HearingCommand.ListFromHistory(postponed), By.Rule)
            .ThenRecorded(new HearingEvent.Listed(ListSource.History, [new(Trees, "AB 9001", null, HearingStatus.Postponed, null, HearingStatus.Postponed)], null));

        var backOn = Ahead.Do(Staff, new HearingCommand.Arrange(new("", "", "", null, true))).Do(Staff, new HearingCommand.Arrange(new("", "", "", null, false)));
        Assert.Equal(HearingStatus.Gone, backOn.Do(By.TheHub, new HearingCommand.Observe("", null, [gone])).State.Find(Trees)!.Status);
    }

    [Fact]
    public void A_source_that_repeats_itself_records_nothing() =>
        Ahead.Do(By.Rule, new HearingCommand.ListFromHistory(new(Trees, null, HearingStatus.Postponed, null)))
            .When(new HearingCommand.Observe("Local Government", null, [Set(Trees), Set(Taxes)]), By.TheHub).ThenNothing();

    [Fact]
    public void Staff_arrange_a_hearing_and_cancel_it_with_all_its_bills()
    {
        var arranged = Ahead.Do(Staff, new HearingCommand.Arrange(new("2 p.m.", "", "", By.Start.AddDays(2), false)));
        Assert.Equal(new Sitting("2 p.m.", "Room 447", ""), arranged.State.CorrectedSittings.Single());
        Assert.Equal(By.Start.AddDays(2), arranged.State.LettersDue(NextWeek, LetterRules.Initial));

        var off = arranged.Do(Staff, new HearingCommand.Arrange(new("2 p.m.", "", "", null, true)));
        Assert.True(off.State.IsCancelled);
        Assert.Equal([HearingStatus.Cancelled, HearingStatus.Cancelled], off.State.Bills.Select(bill => bill.Status));

        var on = off.Do(Staff, new HearingCommand.Arrange(new("", "", "", null, false)));
        Assert.False(on.State.IsCancelled);
        Assert.Equal([HearingStatus.Set, HearingStatus.Set], on.State.Bills.Select(bill => bill.Status));
        Assert.Equal(LetterRules.Initial.Of("CX15").DueFor(NextWeek.Day), on.State.LettersDue(NextWeek, LetterRules.Initial));
    }

    [Fact]
    public void Another_hour_or_room_is_told_with_the_bills_that_are_to_be_heard_then()
    {
        var (moved, room) = (new Sitting("9 a.m.", "Room 126", ""), new Arrangement("", "Room 126", "", null, false));

        Ahead.When(new HearingCommand.Observe("", [moved], []), By.TheHub).ThenRecorded(new HearingEvent.Announced("", [moved]), new HearingEvent.Rearranged([moved], [Trees, Taxes]));
        Ahead.Do(Staff, new HearingCommand.List(new(Taxes, null, HearingStatus.Postponed, null))).When(new HearingCommand.Arrange(room), Staff)
            .ThenRecorded(new HearingEvent.Arranged(room, Line), new HearingEvent.Rearranged([new("1:30 p.m.", "Room 126", "")], [Trees]))
            .When(new HearingCommand.Arrange(room with { Note = "Bring water" }), Staff).ThenRecorded(new HearingEvent.Arranged(room with { Note = "Bring water" }, Line));
    }

    [Fact]
    public void A_days_news_of_one_sitting_leaves_the_others_and_a_whole_session_replaces_them()
    {
        Sitting first = new("9 a.m.", "Room 126", ""), second = new("Upon call of the chair", "Room 1100", ""), moved = second with { Room = "Room 2100" };
        var known = Ahead.Do(By.TheHub, new HearingCommand.Observe("", [first, second], []));

        Assert.Equal([first, moved], known.Do(By.TheHub, new HearingCommand.Observe("", [moved], []) { IsNews = true }).State.Sittings);
        Assert.Equal([moved], known.Do(By.TheHub, new HearingCommand.Observe("", [moved], [])).State.Sittings);
    }

    [Fact]
    public void Staff_who_correct_the_day_that_a_bill_was_moved_to_take_back_the_wrong_one()
    {
        var (wrong, right) = (NextWeek.Day.AddDays(7), NextWeek.Day.AddDays(8));
        var moved = Ahead.Do(Staff, new HearingCommand.List(new(Trees, null, HearingStatus.Moved, wrong)));

        moved.When(new HearingCommand.List(new(Trees, null, HearingStatus.Moved, right)), Staff)
            .ThenRecorded(new HearingEvent.Listed(ListSource.Staff, [new(Trees, "AB 9001", null, HearingStatus.Moved, right, HearingStatus.Moved) { NotOn = wrong }], Line));
        moved.When(new HearingCommand.List(Set(Trees)), Staff)
            .ThenRecorded(new HearingEvent.Listed(ListSource.Staff, [new(Trees, "AB 9001", null, HearingStatus.Set, null, HearingStatus.Set) { NotOn = wrong }], Line));

        // There it stands only where the Legislature lists it itself.
        var (there, gone) = (Known(HearingId.Of("CX15", wrong)).Do(By.Rule, new HearingCommand.ListFromHistory(Set(Trees))), new HearingCommand.ListFromHistory(new(Trees, null, HearingStatus.Gone, null)));
        Assert.Equal(HearingStatus.Gone, there.Do(By.Rule, gone).State.Find(Trees)!.Status);
        Assert.Equal(HearingStatus.Set, there.Do(By.TheHub, Seen(Trees)).Do(By.Rule, gone).State.Find(Trees)!.Status);
    }

    [Fact]
    public void The_day_that_the_Legislature_names_takes_back_another_one_of_staff_s()
    {
        var (wrong, right) = (NextWeek.Day.AddDays(7), NextWeek.Day.AddDays(8));
        var moved = Ahead.Do(Staff, new HearingCommand.List(new(Trees, null, HearingStatus.Moved, wrong)));

        moved.When(new HearingCommand.Observe("", null, [new(Trees, null, HearingStatus.Moved, right)]), By.TheHub)
            .ThenRecorded(new HearingEvent.Listed(ListSource.Extract, [new(Trees, "AB 9001", null, HearingStatus.Moved, right, HearingStatus.Moved) { NotOn = wrong }], null));
        moved.When(new HearingCommand.Observe("", null, [new(Trees, null, HearingStatus.Gone, null)]), By.TheHub)
            .ThenRecorded(new HearingEvent.Listed(ListSource.Extract, [new(Trees, "AB 9001", null, HearingStatus.Gone, null, HearingStatus.Moved)], null));
    }

    [Fact]
    public void With_a_hearing_that_is_on_again_only_those_bills_are_that_went_off_with_it()
    {
        var off = Ahead.Do(Staff, new HearingCommand.List(new(Taxes, null, HearingStatus.Cancelled, null))).Do(Staff, new HearingCommand.Arrange(new("", "", "", null, true)));

        off.When(new HearingCommand.Arrange(new("", "", "", null, false)), Staff).ThenRecorded(
            new HearingEvent.Arranged(new("", "", "", null, false), Line), new HearingEvent.Listed(ListSource.Staff, [new(Trees, "AB 9001", null, HearingStatus.Set, null, HearingStatus.Set)], Line));
    }

    [Fact]
    public void A_bill_that_comes_late_onto_the_list_of_a_cancelled_hearing_is_off_with_it_until_it_is_on_again()
    {
        var off = Known(NextWeek).Do(By.TheHub, Seen(Trees)).Do(Staff, new HearingCommand.Arrange(new("", "", "", null, true)));

        var late = off.When(new HearingCommand.Observe("", null, [Set(Taxes)]), By.TheHub)
            .ThenRecorded(new HearingEvent.Listed(ListSource.Extract, [new(Taxes, "SB 9002", null, HearingStatus.Set, null, HearingStatus.Cancelled)], null));

        Assert.Equal(HearingStatus.Cancelled, late.State.Find(Taxes)!.Status);
        late.When(new HearingCommand.Observe("", null, [Set(Taxes)]), By.TheHub).ThenNothing();
        Assert.Equal(HearingStatus.Set, late.Do(Staff, new HearingCommand.Arrange(new("", "", "", null, false))).State.Find(Taxes)!.Status);
    }

    [Fact]
    public void A_bill_that_comes_back_onto_the_list_of_a_cancelled_hearing_is_off_with_it_unless_staff_say_otherwise()
    {
        var listed = new HearingCommand.Observe("", null, [Set(Taxes)]);
        var off = Ahead.Do(By.TheHub, new HearingCommand.Observe("", null, [new(Taxes, null, HearingStatus.Gone, null)])).Do(Staff, new HearingCommand.Arrange(new("", "", "", null, true)));

        var back = off.When(listed, By.TheHub).ThenRecorded(new HearingEvent.Listed(ListSource.Extract, [new(Taxes, "SB 9002", null, HearingStatus.Set, null, HearingStatus.Cancelled)], null));

        Assert.Equal(HearingStatus.Cancelled, back.State.Find(Taxes)!.Status);
        back.When(listed, By.TheHub).ThenNothing();
        Assert.Equal(HearingStatus.Set, back.Do(Staff, new HearingCommand.Arrange(new("", "", "", null, false))).State.Find(Taxes)!.Status);
        Assert.Equal(HearingStatus.Set, off.Do(Staff, new HearingCommand.List(Set(Taxes))).Do(By.TheHub, listed).State.Find(Taxes)!.Status);
    }

    /// <summary>Before, such a bill was told as set; the log keeps that for ever.</summary>
    [Fact]
    public void What_was_recorded_as_set_on_a_cancelled_hearing_stays_so() =>
        Assert.Equal(HearingStatus.Set, Known(NextWeek).Given(new HearingEvent.Arranged(new("", "", "", null, true), Line),
            new HearingEvent.Listed(ListSource.Extract, [new(Taxes, "SB 9002", null, HearingStatus.Set, null, HearingStatus.Set)], null)).State.Find(Taxes)!.Status);

    [Fact]
    public void Only_staff_keep_the_list_and_of_days_that_are_not_over()
    {
        var list = new HearingCommand.List(Set(Trees));
        var arrange = new HearingCommand.Arrange(new("9 a.m.", "", "", null, false));

        Ahead.When(list, Mayor).ThenRefused(HearingRefusals.OnlyStaff);
        Ahead.When(arrange, By.Person("admin", Duty.Admin)).ThenRefused(HearingRefusals.OnlyStaff);
        Ahead.When(new HearingCommand.List(new(new("202520260AB1"), null, HearingStatus.Set, null)), Staff).ThenRefused(HearingRefusals.NoSuchBill);
        Ahead.When(new HearingCommand.List(new(Trees, null, HearingStatus.Moved, NextWeek.Day)), Staff).ThenRefused(HearingRefusals.DayMissing);
        Ahead.When(new HearingCommand.List(new(Trees, 0, HearingStatus.Set, null)), Staff).ThenRefused(HearingRefusals.BadWords);
        Ahead.When(new HearingCommand.Arrange(new(new string('x', 301), "", "", null, false)), Staff).ThenRefused(HearingRefusals.BadWords);
        Ahead.When(new HearingCommand.Arrange(new("", "", "", By.Start.AddDays(9), false)), Staff).ThenRefused(HearingRefusals.BadWords);
        Ahead.When(new HearingCommand.Observe("", null, []), Staff).ThenRefused(HearingRefusals.OnlyTheHub);
        Ahead.When(new HearingCommand.ListFromHistory(Set(Trees)), Staff).ThenRefused(HearingRefusals.OnlyTheHub);
        Known(new("CX15-2025-03-10")).When(list, Staff).ThenRefused(HearingRefusals.InThePast);
        Known(new("CX15-2025-03-10")).When(arrange, Staff).ThenRefused(HearingRefusals.InThePast);
        foreach (var none in new[] { "x", "CX15-2025-02-30", "CX15-2025-3-1", "CZ01-2025-03-11" })
            Known(new(none)).When(list, Staff).ThenRefused(HearingRefusals.NoSuchHearing);
    }

    [Fact]
    public void Who_is_in_the_room_reports_and_staff_confirm()
    {
        var up = new Moment(MomentKind.ItemUp, null, null, "");

        var told = Open.When(new HearingCommand.Report(Trees, up), Mayor).ThenRecorded(new HearingEvent.Reported(1, Trees, up, false, OfMayor));
        Assert.Equal(Trees, told.State.UpNow!.Bill);
        told.When(new HearingCommand.Confirm(1), Mayor).ThenRefused(HearingRefusals.OnlyStaff);
        told.When(new HearingCommand.Confirm(2), Staff).ThenRefused(HearingRefusals.NoSuchEntry);
        told.When(new HearingCommand.Confirm(1), Staff).ThenRecorded(new HearingEvent.Confirmed(1, Line) { Bill = Trees }).When(new HearingCommand.Confirm(1), Staff).ThenNothing();
        Open.When(new HearingCommand.Report(Trees, up), Staff).ThenRecorded(new HearingEvent.Reported(1, Trees, up, true, Line));
    }

    [Fact]
    public void Two_who_report_the_same_report_it_once_and_staff_s_repeat_confirms_it()
    {
        var told = Open.Do(Mayor, Report(Trees, MomentKind.RollOpened));

        told.When(Report(Trees, MomentKind.RollOpened), Other).ThenNothing();
        told.When(Report(Trees, MomentKind.RollOpened), Staff).ThenRecorded(new HearingEvent.Confirmed(1, Line) { Bill = Trees }).When(Report(Trees, MomentKind.RollOpened), Staff).ThenNothing();
    }

    [Fact]
    public void The_bill_that_came_up_last_is_up_whatever_is_told_late_of_another_until_its_result_or_its_official_roll_call()
    {
        var second = Open.Do(Mayor, Report(Trees, MomentKind.ItemUp)).Do(Mayor, Report(Trees, MomentKind.OnCall)).Do(Mayor, Report(Taxes, MomentKind.ItemUp));
        Assert.Equal(Taxes, second.Do(Other, Report(Trees, MomentKind.Passed)).State.UpNow!.Bill);
        Assert.Equal(Taxes, Open.Do(Mayor, Report(Taxes, MomentKind.ItemUp)).Do(Other, Report(Trees, MomentKind.Passed)).State.UpNow!.Bill);   // the first word of it
        Assert.Null(second.Given(new HearingEvent.RollCalled(Taxes, "SB 9002", new(8, 1, 1, true, "Do pass"))).State.UpNow);

        var done = second.Do(Mayor, Report(Taxes, MomentKind.Passed));
        Assert.Null(done.State.UpNow);
        Assert.Equal(Trees, done.Do(Mayor, Report(Trees, MomentKind.VotesSoFar, 5, 4)).State.UpNow!.Bill);   // the call is lifted
    }

    [Fact]
    public void A_committee_comes_back_to_a_bill()
    {
        var left = Open.Do(Mayor, Report(Trees, MomentKind.ItemUp)).Do(Mayor, Report(Taxes, MomentKind.ItemUp));

        var back = left.When(Report(Trees, MomentKind.ItemUp), Mayor).ThenRecorded(new HearingEvent.Reported(3, Trees, new(MomentKind.ItemUp, null, null, ""), false, OfMayor));

        Assert.Equal(Trees, back.State.UpNow!.Bill);
        back.When(Report(Trees, MomentKind.ItemUp), Other).ThenNothing();
    }

    [Fact]
    public void After_a_result_only_reconsideration_or_a_correction_goes_on()
    {
        var failed = Open.Do(Mayor, Report(Trees, MomentKind.ItemUp)).Do(Mayor, Report(Trees, MomentKind.Failed, 4, 5));

        Open.When(Report(Trees, MomentKind.ReconsiderationGranted), Mayor).ThenRefused(HearingRefusals.NothingToReconsider);
        failed.When(Report(Trees, MomentKind.AuthorPresents), Mayor).ThenRefused(HearingRefusals.ResultIsIn);   // a phone that sends late
        Assert.True(failed.State.Find(Trees)!.HasReportedResult);
        Assert.Null(failed.State.UpNow);

        var again = failed.Do(Other, Report(Trees, MomentKind.ReconsiderationGranted)).Do(Other, Report(Trees, MomentKind.Passed, 5, 4));
        Assert.Equal((MomentKind.Passed, 4), (again.State.Find(Trees)!.LastReport!.Moment.Kind, again.State.Find(Trees)!.Reports.Length));

        failed.When(new HearingCommand.Strike(2), Other).ThenRefused(HearingRefusals.NotYours);
        failed.When(new HearingCommand.Strike(9), Staff).ThenRefused(HearingRefusals.NoSuchEntry);
        var corrected = failed.Do(Mayor, new HearingCommand.Strike(2)).Do(Mayor, Report(Trees, MomentKind.Passed, 5, 4));
        Assert.Equal((MomentKind.Passed, "Council Member, Davis"),
            (corrected.State.Find(Trees)!.LastReport!.Moment.Kind, corrected.State.Find(Trees)!.Reports[1].TakenBackBy!.DisplayName));
        corrected.When(new HearingCommand.Strike(2), Staff).ThenRefused(HearingRefusals.NoSuchEntry);
        Assert.Equal(MomentKind.ItemUp, failed.Do(Staff, new HearingCommand.Strike(2)).State.Find(Trees)!.LastReport!.Moment.Kind);
    }

    [Fact]
    public void Members_report_on_the_day_and_through_the_night_and_staff_add_what_was_missed()
    {
        Ahead.When(Report(Trees, MomentKind.ItemUp), Staff).ThenRefused(HearingRefusals.NotYet);
        Open.At(By.Start.AddDays(1)).Do(Mayor, Report(Trees, MomentKind.Passed));
        Open.At(By.Start.AddDays(2)).When(Report(Trees, MomentKind.Passed), Mayor).ThenRefused(HearingRefusals.Over);
        Open.At(By.Start.AddDays(2)).Do(Staff, Report(Trees, MomentKind.Passed));
    }

    [Fact]
    public void Who_only_follows_keeps_the_hub_or_is_no_person_reports_nothing()
    {
        foreach (var actor in new[] { By.Person("follower", Duty.Follower), By.Person("admin", Duty.Admin), By.TheHub, By.Rule })
            Open.When(Report(Trees, MomentKind.ItemUp), actor).ThenRefused(HearingRefusals.OnlyMembers);
        foreach (var actor in new[] { Mayor, Director, Clerk, Staff })
            Open.Do(actor, Report(Trees, MomentKind.ItemUp));
        Open.When(new HearingCommand.Strike(1), By.TheHub).ThenRefused(HearingRefusals.OnlyMembers);
    }

    [Fact]
    public void A_report_that_can_t_be_is_refused()
    {
        Open.When(Report(new("202520260AB1"), MomentKind.ItemUp), Mayor).ThenRefused(HearingRefusals.NotListed);
        Open.When(Report(Trees, (MomentKind)99), Mayor).ThenRefused(HearingRefusals.UnknownMoment);
        Open.When(new HearingCommand.Report(Trees, null!), Mayor).ThenRefused(HearingRefusals.UnknownMoment);
        Open.When(new HearingCommand.Report(Trees, new(MomentKind.Passed, null, null, new('x', 301))), Mayor)
            .ThenRefused(HearingRefusals.WordsTooLong);
        Open.When(Report(Trees, MomentKind.VotesSoFar), Mayor).ThenRefused(HearingRefusals.BadTotals);
        Open.When(Report(Trees, MomentKind.Passed, 3, null), Mayor).ThenRefused(HearingRefusals.BadTotals);
        Open.When(Report(Trees, MomentKind.Passed, 121, 0), Mayor).ThenRefused(HearingRefusals.BadTotals);
        Open.When(Report(Trees, MomentKind.Passed, 1, -1), Mayor).ThenRefused(HearingRefusals.BadTotals);
    }

    [Fact]
    public void A_hearing_holds_so_many_bills_and_reports()
    {
        Known(NextWeek).When(new HearingCommand.Observe("", null, [.. Enumerable.Range(1, HearingDecider.MaxBills + 1).Select(n => Set(new($"202520260AB{n}")))]), By.TheHub).ThenRefused(HearingRefusals.TooMuch);
        Open.Given(new HearingEvent.Reported(HearingDecider.MaxEntries, Taxes, new(MomentKind.ItemUp, null, null, ""), false, OfMayor)).When(Report(Trees, MomentKind.ItemUp), Mayor).ThenRefused(HearingRefusals.TooMuch);
    }

    [Fact]
    public void The_official_roll_call_stands_above_what_was_reported_and_differences_are_told()
    {
        var roll = new OfficialRoll(8, 1, 1, true, "Do pass");
        var told = Open.Do(Mayor, Report(Trees, MomentKind.Passed, 7, 1));

        var official = told.Given(new HearingEvent.RollCalled(Trees, "AB 9001", roll));
        Assert.Equal(told.State.Find(Trees)!.Outcome, official.State.Find(Trees)!.OverruledOutcome());

        Assert.Null(After(Open.Do(Mayor, Report(Trees, MomentKind.Passed, 8, 1))).OverruledOutcome());
        Assert.Null(After(Open.Do(Mayor, Report(Trees, MomentKind.Passed))).OverruledOutcome());
        Assert.NotNull(After(Open.Do(Mayor, Report(Trees, MomentKind.Failed))).OverruledOutcome());
        Assert.Equal("Passed 8–1 (official)", After(Known(Today)).Outcome!.WithCertainty());   // told before the list

        BillHeard After(FakeHearing room) => room.Given(new HearingEvent.RollCalled(Trees, "AB 9001", roll)).State.Find(Trees)!;
    }

    [Fact]
    public void Bills_stand_in_the_order_of_the_file_or_of_their_numbers() =>
        Assert.Equal(["SB 9002", "AB 700", "AB 9001"],
            Known(NextWeek).Do(By.TheHub, new HearingCommand.Observe("", null, [Set(Trees), Set(new("202520260AB700")), new(Taxes, 1, HearingStatus.Set, null)])).State.Bills.Select(bill => bill.Number));

    [Fact]
    public void Before_its_hour_a_hearing_has_no_result_unless_staff_say_that_it_has_begun()
    {
        foreach (var result in Enum.GetValues<MomentKind>().Where(BillHeard.IsResult))
            Morning.At(California.At(Today.Day, new(13, 29))).When(Report(Trees, result), Mayor).ThenRefused(HearingRefusals.NotUnderWay);
        Morning.When(Report(Trees, MomentKind.Passed), Staff).ThenRefused(HearingRefusals.NotUnderWay);

        var up = Morning.Do(Mayor, Report(Trees, MomentKind.ItemUp));
        up.When(Report(Trees, MomentKind.Passed), Mayor).ThenRefused(HearingRefusals.NotUnderWay);
        up.Do(Staff, Report(Trees, MomentKind.Passed));
        up.Do(Staff, new HearingCommand.Confirm(1)).Do(Mayor, Report(Trees, MomentKind.Passed));
    }

    [Fact]
    public void A_hearing_without_an_hour_begins_with_its_first_report_and_a_canceled_one_never()
    {
        var waiting = Open.Do(Staff, new HearingCommand.Arrange(new("Upon adjournment of Session", "", "", null, false)));
        waiting.When(Report(Trees, MomentKind.Passed), Mayor).ThenRefused(HearingRefusals.NotUnderWay);
        var up = waiting.Do(Mayor, Report(Trees, MomentKind.ItemUp));
        up.Do(Mayor, Report(Trees, MomentKind.Passed));
        up.Do(Mayor, new HearingCommand.Strike(1)).When(Report(Trees, MomentKind.Passed), Mayor).ThenRefused(HearingRefusals.NotUnderWay);

        Open.Do(Staff, new HearingCommand.Arrange(new("", "", "", null, true)))
            .When(Report(Trees, MomentKind.Passed), Mayor).ThenRefused(HearingRefusals.CalledOff);
    }

    [Theory]
    [InlineData("9 a.m.", "09:00")]
    [InlineData("1:30 p.m.", "13:30")]
    [InlineData("9:30am to 12 noon", "09:30")]
    [InlineData("12 noon", "12:00")]
    [InlineData("12:15 P.M. or upon adjournment of Session", "12:15")]
    [InlineData("Upon adjournment of Session", null)]
    [InlineData("Upon adjournment of the 9 a.m. hearing", null)]
    [InlineData("30 minutes after adjournment of Session, not before 2 p.m.", null)]
    [InlineData("13:75 pm", null)]
    [InlineData("", null)]
    public void A_sitting_s_words_name_an_hour_or_none(string words, string? time) =>
        Assert.Equal(time, HearingClock.In(words)?.ToString("HH:mm", System.Globalization.CultureInfo.InvariantCulture));

    private static FakeHearing Known(HearingId hearing) => new FakeHearing(hearing.Stream).Knowing(Trees.Stream, new BillFact("AB 9001", "Street trees")).Knowing(Taxes.Stream, new BillFact("SB 9002", "Taxes"));

    private static BillListing Set(BillId bill) => new(bill, null, HearingStatus.Set, null);

    private static HearingCommand.Observe Seen(params BillId[] bills) => new("Local Government", [new("1:30 p.m.", "Room 447", "")], [.. bills.Select(Set)]);

    private static HearingCommand.Report Report(BillId bill, MomentKind kind, int? ayes = null, int? noes = null) => new(bill, new(kind, ayes, noes, ""));
}

file static class Saying
{
    public static FakeHearing Do(this FakeHearing hearing, Actor by, HearingCommand command)
    {
        var decided = hearing.When(command, by);
        Assert.Null(decided.Decision.Refusal);
        return decided.After;
    }
}
