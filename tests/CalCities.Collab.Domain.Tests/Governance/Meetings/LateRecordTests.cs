using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The clerk enters a meeting from paper, and the chair confirms it.</summary>
public sealed class LateRecordTests
{
    private static readonly DateTimeOffset Ended = Starts.AddHours(2), Later = Starts.AddDays(20);
    private static readonly BeginLateRecord Begin = new(Starts, Ended, Chair.Member);
    private static readonly FakeMeeting Listed = Listing(Posted);
    private static readonly FakeMeeting Entered = Listed.Do(Clerk, new EnterLateItem(new(4, Vote((Ben, SeatVote.No)))));
    private static readonly FakeMeeting Submitted = Submit(Entered);

    [Fact]
    public void A_meeting_held_on_paper_has_minutes_with_its_own_times_that_say_how_they_were_made()
    {
        var calendar = Vote() with { Words = OperativeWords.AdoptCalendar };
        var meeting = Listed.Do(Clerk, new EnterLateItem(new(1, null))).Do(Clerk, new EnterLateItem(new(2, calendar)))
            .Do(Clerk, new EnterLateItem(new(3, Vote() with { Words = new(null, "", "Adopt the work program") }) { PulledBy = Cal.Member }))
            .Do(Clerk, new EnterLateItem(new(4, Vote((Ben, SeatVote.No), (Cal, SeatVote.Recused)))));

        var minutes = ActionMinutesTests.Read(Confirm(Submit(meeting)));

        Assert.Equal(
            ["# 1. Welcome", "# Consent calendar", "# 3. Work program", "# 4. SB 54: Solid waste", "# Adjournment"],
            minutes.Where(text => text[0] == '#').Skip(2));
        Assert.Superset(
            new HashSet<string>(StringComparer.Ordinal)
            {
                "This meeting was recorded on paper, and entered later by Committee Clerk. Mayor, Davis, confirmed it on March 11, 2025.",
                "Council Member, Colusa, pulled item 3 (Work program) from the consent calendar.",
                "Carried 3–1 by roll call. The vote was taken on paper on March 18, 2025. Ayes (3): Arcata, Davis, Ojai. Noes (1): Biggs. "
                + "Abstain: None. Recused (1): Colusa. Absent: None.",
                "The meeting was adjourned at 12:00 p.m.",
            },
            minutes.ToHashSet(StringComparer.Ordinal));
    }

    [Fact]
    public void Nothing_counts_until_the_chair_confirms_it()
    {
        Assert.IsType<Meeting.Planned>(Submitted.State);
        Assert.DoesNotContain(Submitted.Log, recorded => recorded.Event is MeetingEvent.Resolved or MeetingEvent.VoteClosed);

        var confirmed = Confirm(Submitted);

        Assert.IsType<Meeting.Adjourned>(confirmed.State);
        Assert.Single(confirmed.Log, recorded => recorded.Event is MeetingEvent.Resolved);
        Assert.Equal(Starts.AddHours(1), Assert.Single(BillDecision.AllOf(confirmed.Plan(), confirmed.Now())).At);
        confirmed.When(new ConfirmLateRecord(Version(Submitted)), Chair).ThenRefused(LateRecordRefusals.NotSubmitted);
    }

    [Fact]
    public void It_takes_the_clerk_to_enter_it_and_an_officer_to_confirm_it() => Assert.All(Everyone, person =>
    {
        Assert.Equal(person == Clerk ? null : LateRecordRefusals.OnlyTheClerkEnters, Posted.At(Later).RefusalOf(person, Begin));
        Assert.Equal(person == Chair || person == ViceChair ? null : LateRecordRefusals.OnlyTheChairConfirms,
            Submitted.RefusalOf(person, new ConfirmLateRecord(Version(Submitted))));
    });

    [Fact]
    public void The_chair_confirms_only_what_the_clerk_submitted_and_she_read()
    {
        var seen = new ConfirmLateRecord(Version(Submitted));
        var changed = Submitted.Do(Clerk, new EnterLateItem(new(1, null)));

        Entered.When(seen, Chair).ThenRefused(LateRecordRefusals.NotSubmitted);
        changed.When(seen, Chair).ThenRefused(LateRecordRefusals.NotSubmitted);
        Submit(changed).When(seen, Chair).ThenRefused(LateRecordRefusals.Changed);
        changed.When(new DiscardLateRecord(seen.Seen), Clerk).ThenRefused(LateRecordRefusals.Changed);
    }

    [Fact]
    public void An_entry_is_removed_and_a_record_discarded_without_a_trace_in_the_meeting()
    {
        Assert.Empty(Entered.Do(Clerk, new RemoveLateItem(Version(Entered))).Plan().LateRecord!.Items);
        Assert.Equal(Kinds.Write(Posted.Plan()), Kinds.Write(Entered.Do(Clerk, new DiscardLateRecord(Version(Entered))).Plan()));
    }

    [Fact]
    public void After_an_outage_the_rest_follows_what_the_hub_recorded_and_comes_before_the_adjournment()
    {
        var sitting = InSession.At(Starts).Do(Chair, new CallItem(1));

        Assert.All([sitting, sitting.Do(Chair, new Adjourn())], before =>
        {
            var after = Confirm(Submit(before.At(Later).Do(Clerk, Begin).Do(Clerk, new EnterLateItem(new(4, Vote())))));

            var minutes = ActionMinutesTests.Read(after).ToList();
            var marked = minutes.FindIndex(text => text.StartsWith("What follows was recorded on paper", StringComparison.Ordinal));
            Assert.InRange(marked, minutes.IndexOf("# 1. Welcome"), minutes.IndexOf("# 4. SB 54: Solid waste"));
            Assert.StartsWith("The meeting was adjourned at 12:00 p.m.", minutes[^1], StringComparison.Ordinal);
            Assert.Single(minutes, "# Adjournment");
            Assert.IsType<Meeting.Adjourned>(after.State);
        });
    }

    [Theory]
    [InlineData(new[] { 1 }, false)]
    [InlineData(new[] { 4, 1 }, true)]
    [InlineData(new[] { 1, 4 }, true)]
    public void An_item_that_was_up_at_the_outage_is_finished_only_if_the_record_has_it(int[] entered, bool isFinished)
    {
        var record = entered.Aggregate(OnSb54.At(Later).Do(Clerk, Begin),
            (meeting, item) => meeting.Do(Clerk, new EnterLateItem(new(item, null))));

        var after = Confirm(Submit(record));

        Assert.Equal(isFinished, after.Now().Business.IsFinished(4));
        Assert.Equal(isFinished, ActionMinutesTests.Read(after).Contains("Nothing was decided, and the item was continued."));
    }

    [Fact]
    public void What_the_rules_would_have_refused_in_the_room_is_refused_with_the_items_number()
    {
        LateVote[] wrong =
        [
            Vote() with { Seconder = null },
            Vote((Ben, SeatVote.Absent), (Cal, SeatVote.Absent), (ViceChair, SeatVote.Absent)) with { Seconder = Chair.Member },
            Vote((Ana, SeatVote.Recused)),
        ];

        Assert.All(wrong, vote =>
            Assert.StartsWith("Item 4: ", Listed.RefusalOf(Clerk, new EnterLateItem(new(4, vote)))?.Sentence, StringComparison.Ordinal));
        Assert.NotNull(Listed.RefusalOf(Clerk, new EnterLateItem(new(5, Vote()))));
        Assert.NotNull(Entered.RefusalOf(Clerk, new EnterLateItem(new(4, Vote()))));
    }

    [Fact]
    public void Each_mistake_has_its_own_refusal()
    {
        var (held, vote) = (Posted.At(Later), new EnterLateItem(new(4, Vote())));
        var full = Listed.Given(Enumerable.Repeat(new MeetingEvent.LateItemEntered(new(1, null)), MeetingLimits.MaxItems));
        var approved = Confirm(Submitted).Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", Later));
        var unseated = Entered.KnowingNow(Eq.Stream, EqGroup with { Seats = EqGroup.Seats.Remove(Cal.Member.Value) });
        (FakeMeeting Meeting, MeetingCommand Command, Refusal Refusal)[] cases =
        [
            (Posted, Begin, LateRecordRefusals.NotHeld),
            (Posted.Do(Chair, new Cancel("Storm")).At(Later), Begin, LateRecordRefusals.NotHeld),
            (approved, Begin, MeetingRefusals.MinutesApproved),
            (held, Begin with { Ended = Starts.AddMinutes(-1) }, LateRecordRefusals.BadTimes),
            (held, Begin with { Ended = Later.AddMinutes(1) }, LateRecordRefusals.BadTimes),
            (held, Begin with { Began = Starts.AddYears(-1) }, LateRecordRefusals.BadTimes),
            (held, Begin with { Officer = Outsider.Member }, LateRecordRefusals.NoSuchOfficer),
            (held, vote, LateRecordRefusals.NotBegun),
            (Debated.At(Later).Do(Clerk, Begin), vote, LateRecordRefusals.MotionPending),
            (Listed, new ListLateAttendance([new(Ben.Member, Alternate.Member, false)], []), MeetingRefusals.NotItsAlternate),
            (Listed.Do(Clerk, new ListLateAttendance([], [Chair.Member])), vote, LateRecordRefusals.OfficerNotListed),
            (Listed.Do(Clerk, new ListLateAttendance([], [Cal.Member])), vote, LateRecordRefusals.BallotsDontFit),
            (Listed, new EnterLateItem(new(4, Vote() with { At = Ended.AddMinutes(1) })), LateRecordRefusals.VoteOutsideMeeting),
            (held, Begin with { Officer = new("nobody") }, LateRecordRefusals.NoSuchOfficer),
            (Listed, new EnterLateItem(new(4, Vote() with { Ballots = default })), LateRecordRefusals.BallotsDontFit),
            (Entered, new SubmitLateRecord(Version(Listed)), LateRecordRefusals.Changed),
            (full, vote, LateRecordRefusals.TooManyEntries),
            (unseated, new SubmitLateRecord(Version(Entered)), LateRecordRefusals.SeatGone("Council Member, Colusa")),
        ];

        Assert.All(cases, one => Assert.Equal(one.Refusal.Code, one.Meeting.RefusalOf(Clerk, one.Command)?.Code));
    }

    [Fact]
    public void A_record_is_not_confirmed_once_the_minutes_are_approved()
    {
        var submitted = Submit(InSession.At(Starts).Do(Chair, new Adjourn()).At(Later).Do(Clerk, Begin));

        submitted.Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", Later))
            .When(new ConfirmLateRecord(Version(submitted)), Chair).ThenRefused(MeetingRefusals.MinutesApproved);
    }

    [Fact]
    public void An_alternate_who_was_reassigned_while_the_record_was_entered_cannot_fill_both_seats()
    {
        var forBen = EqGroup.Seats[Alternate.Member.Value] with { AlternateFor = Ben.Member };
        var twice = Listed.Do(Clerk, new ListLateAttendance([new(Ana.Member, Alternate.Member, false)], []))
            .KnowingNow(Eq.Stream, EqGroup with { Seats = EqGroup.Seats.SetItem(Alternate.Member.Value, forBen) })
            .Do(Clerk, new ListLateAttendance([new(Ben.Member, Alternate.Member, false)], []));

        twice.When(new SubmitLateRecord(Version(twice)), Clerk).ThenRefused(MeetingRefusals.SeatedElsewhere);
    }

    private static FakeMeeting Listing(FakeMeeting meeting) => meeting.At(Later).Do(Clerk, Begin)
        .Do(Clerk, new ListLateAttendance([.. Seated.Select(person => new LateAttendee(person.Member, person.Member, false))], []));

    private static long Version(FakeMeeting meeting) => meeting.Plan().LateRecord!.Version;

    private static FakeMeeting Submit(FakeMeeting meeting) => meeting.Do(Clerk, new SubmitLateRecord(Version(meeting)));

    private static FakeMeeting Confirm(FakeMeeting meeting) => meeting.Do(Chair, new ConfirmLateRecord(Version(meeting)));

    /// <summary>To support the bill. Whoever is not named votes Yes.</summary>
    private static LateVote Vote(params (Actor.Person Who, SeatVote Vote)[] others)
    {
        var named = others.ToDictionary(one => one.Who.Member, one => one.Vote);
        var ballots = Seated.Select(person => new LateBallot(person.Member, named.GetValueOrDefault(person.Member, SeatVote.Yes)));
        return new(Starts.AddHours(1), SupportIt, Ana.Member, Ben.Member, [.. ballots], "Owns a hauler");
    }
}
