using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

using FakeHearing = FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent>;

/// <summary>Counts and votes by name in a committee of twelve, and who plans to report them.</summary>
public sealed class RollByNameTests
{
    private static readonly HearingId Id = new("CX15-2025-03-11");
    private static readonly BillId Trees = SomeBills.Number.Id, Taxes = new("202520260SB9002");
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Mayor = By.Person("mayor", new Seat(new("eq"), Role.Member));

    private static readonly FakeHearing NoMembers = Do(new(Id.Stream), By.TheHub, new HearingCommand.Observe(
        SomeCommittee.Name, [new("9 a.m.", "", "")], [new(Trees, 1, default, null), new(Taxes, 2, default, null)]));

    private static readonly FakeHearing Open = NoMembers.Knowing(LegislatureId.California.Stream, SomeCommittee.Fact());
    private static readonly FakeHearing SixToThree = Do(Open, Staff, SomeCommittee.Marks(Trees, 6, 3));

    [Fact]
    public void Totals_are_checked_against_the_committees_size()
    {
        Open.When(Totals(MomentKind.Passed, 72, 2), Staff).ThenRefused(HearingRefusals.TooManyVotes(12));
        Open.When(Totals(MomentKind.OnCall, 7, 6), Staff).ThenRefused(HearingRefusals.TooManyVotes(12));
        NoMembers.When(Totals(MomentKind.Passed, 72, 2), Staff).ThenRefused(HearingRefusals.TooManyVotes(40));
        Open.When(Totals(MomentKind.Passed, 6, 3), Staff).ThenRefused(HearingRefusals.NoMajority(7, 12));
        Open.When(Totals(MomentKind.Failed, 8, 2), Staff).ThenRefused(HearingRefusals.EnoughAyes(7));
        Assert.Equal("Passed 7–5 (reported, not confirmed)", Words(Do(Open, Mayor, Totals(MomentKind.Passed, 7, 5))));
        Assert.Equal("Failed 4–3; it needed 7 (confirmed by staff)", Words(Do(Open, Staff, Totals(MomentKind.Failed, 4, 3))));
    }

    [Fact]
    public void A_roll_stays_open_on_call_while_other_bills_are_heard()
    {
        var later = Do(SixToThree, Staff,
            Roll(MomentKind.OnCall, 6, 3), new HearingCommand.Report(Taxes, new(MomentKind.ItemUp, null, null, "")));
        var added = Do(later, Staff, Mark(12, Ballot.Aye), Mark(9, Ballot.NotVoting));

        Assert.Equal((Taxes, Trees), (later.State.UpNow!.Bill, added.State.UpNow!.Bill));
        Assert.Equal(new(7, 2, [], true, true), OpenRoll.Of(added.State.Find(Trees)!)! with { Votes = [] });
        Assert.Equal("Passed 7–2 (confirmed by staff)", Words(Do(added, Staff, Roll(MomentKind.Passed, 7, 2))));
    }

    [Fact]
    public void A_result_is_taken_only_for_the_count_that_the_reporter_saw()
    {
        SixToThree.When(Roll(MomentKind.Passed, 7, 3), Staff).ThenRefused(HearingRefusals.RollChanged);
        SixToThree.When(Roll(MomentKind.Passed, 6, 3), Staff).ThenRefused(HearingRefusals.NoMajority(7, 12));
        Open.When(Roll(MomentKind.Failed, 0, 0), Staff).ThenRefused(HearingRefusals.NoVotesYet);
        Do(SixToThree, Staff, Mark(12, Ballot.Aye)).When(Roll(MomentKind.Failed, 7, 3), Staff).ThenRefused(HearingRefusals.EnoughAyes(7));
    }

    [Fact]
    public void A_failure_with_the_listed_majority_that_was_reported_as_totals_can_get_its_names()
    {
        var hearing = Do(Open, Staff, Totals(MomentKind.Failed, 7, 0));
        foreach (var seat in Enumerable.Range(1, 7))
            hearing = Do(hearing, Staff, Mark(seat, Ballot.Aye));

        var named = Do(hearing, Staff, Roll(MomentKind.Failed, 7, 0));

        Assert.Equal(7, named.State.Find(Trees)!.LastReport!.Votes.Count(vote => vote.Ballot == Ballot.Aye));
    }

    [Fact]
    public void A_late_vote_changes_neither_a_result_nor_the_roll_after_a_reconsideration()
    {
        var failed = Do(SixToThree, Staff, Roll(MomentKind.Failed, 6, 3));
        var again = Do(failed, Staff, Totals(MomentKind.ReconsiderationGranted, null, null));
        var record = new OfficialRecord(Id, "", [SomeCommittee.Roll(Id.Day, 1, "Do pass.", 7, 3)], null);

        failed.When(Mark(12, Ballot.Aye), Staff).ThenRefused(HearingRefusals.ResultIsIn);
        again.When(Mark(12, Ballot.Aye), Staff).ThenRefused(HearingRefusals.RollChanged);
        Assert.Empty(RollMark.VotesOn(again.State.Find(Trees)!));
        Do(SixToThree, By.Rule, new HearingCommand.TakeRecord(Trees, record))
            .When(Mark(12, Ballot.Aye), Staff).ThenRefused(HearingRefusals.IsOfficial);
    }

    [Fact]
    public void Names_that_come_after_the_same_totals_stand_beside_them_and_other_names_are_refused()
    {
        var totals = Do(Do(Open, Mayor, Mark(1, Ballot.Aye)), Staff, Totals(MomentKind.Passed, 7, 4));
        var marked = Do(totals, Mayor, SomeCommittee.Marks(Trees, 7, 4));

        var named = Do(marked, Mayor, Roll(MomentKind.Passed, 7, 4));

        var bill = named.State.Find(Trees)!;
        Assert.Equal((12, Certainty.Reported), (bill.Outcome!.Votes.Length, bill.Outcome.Certainty));
        Assert.Equal((0, Certainty.Confirmed), (bill.ConfirmedOutcome()!.Votes.Length, bill.ConfirmedOutcome()!.Certainty));
        var confirmed = Do(named, Staff, new HearingCommand.Confirm(bill.LastReport!.Number));
        Assert.Equal(12, confirmed.State.Find(Trees)!.ConfirmedOutcome()!.Votes.Length);
        Do(marked, Mayor, Mark(12, Ballot.Aye)).When(Roll(MomentKind.Passed, 8, 4), Mayor).ThenRefused(HearingRefusals.ResultIsIn);
    }

    [Fact]
    public void Undoing_a_result_keeps_its_votes_and_taking_back_the_roll_drops_them()
    {
        var undone = Do(SixToThree, Staff, Roll(MomentKind.Failed, 6, 3), new HearingCommand.Strike(2));

        Assert.Equal(9, OpenRoll.Of(undone.State.Find(Trees)!)!.Votes.Length);
        Assert.Empty(Do(undone, Staff, new HearingCommand.Strike(1)).State.Find(Trees)!.Marks);
    }

    [Fact]
    public void Typed_totals_hold_until_the_names_have_caught_up() => Assert.Equal(
        new(6, 3, [], true, true), OpenRoll.Of(Do(Open, Staff, Totals(MomentKind.OnCall, 6, 3), Mark(12, Ballot.Aye)).State.Find(Trees)!));

    [Fact]
    public void A_vote_needs_a_member_of_the_committee_and_a_reporter_who_may_enter_it()
    {
        Open.When(Mark(13, Ballot.Aye), Staff).ThenRefused(HearingRefusals.NotOnCommittee);
        NoMembers.When(Mark(1, Ballot.Aye), Staff).ThenRefused(HearingRefusals.MembersNotConfirmed);
        Open.When(Mark(1, Ballot.Aye), By.Person("guest", Duty.Follower)).ThenRefused(HearingRefusals.OnlyMembers);
        SixToThree.When(Mark(1, Ballot.No), Mayor).ThenRefused(HearingRefusals.NotYours);
        SixToThree.When(Mark(1, Ballot.Aye), Mayor).ThenNothing();
        Assert.False(OpenRoll.Of(Do(SixToThree, Mayor, Mark(12, Ballot.Aye)).State.Find(Trees)!)!.IsConfirmed);
    }

    [Fact]
    public void Staff_take_a_hearing_once_and_can_be_taken_off_it()
    {
        var taken = Do(Open, Staff, new HearingCommand.Volunteer());

        Assert.Equal([new MemberId("staff")], taken.State.Reporters.Select(one => one.Member));
        taken.When(new HearingCommand.Volunteer(), Staff).ThenNothing();
        taken.When(new HearingCommand.RemoveReporter(new("staff")), Mayor).ThenRefused(HearingRefusals.OnlyStaff);
        Assert.Empty(Do(taken, Staff, new HearingCommand.RemoveReporter(new("staff"))).State.Reporters);
    }

    [Fact]
    public void Staff_name_a_colleague_as_the_reporter_and_nobody_else()
    {
        var (colleague, mayor) = (By.Person("lobbyist", Duty.Staff).Looking(), Mayor.Looking());
        var known = Open.Knowing(colleague.Member.Stream, new MemberFact(colleague.Profile))
            .Knowing(mayor.Member.Stream, new MemberFact(mayor.Profile));

        known.When(new HearingCommand.NameReporter(colleague.Member), Staff)
            .ThenRecorded(new HearingEvent.ReporterAdded(colleague.Member, Byline.Of(colleague.Profile, Groups.GroupId.Board)))
            .When(new HearingCommand.NameReporter(colleague.Member), Staff).ThenNothing();
        known.When(new HearingCommand.NameReporter(mayor.Member), Staff).ThenRefused(HearingRefusals.ReporterNotOnStaff);
        known.When(new HearingCommand.NameReporter(colleague.Member), Mayor).ThenRefused(HearingRefusals.OnlyStaff);
    }

    [Fact]
    public void Staff_give_and_remove_the_link_to_the_stream()
    {
        var longest = "https://video.example/".PadRight(HearingDecider.MaxLinkLength, 'a');
        var linked = Do(Open, Staff, new HearingCommand.SetVideo($" {longest} "));

        Assert.Equal(longest, linked.State.Video);
        Assert.Equal("", Do(linked, Staff, new HearingCommand.SetVideo("")).State.Video);
        linked.When(new HearingCommand.SetVideo(longest), Staff).ThenNothing();
        Open.When(new HearingCommand.SetVideo(longest), Mayor).ThenRefused(HearingRefusals.OnlyStaff);
        foreach (var bad in new[] { $"{longest}a", "video.example", "http://video.example", "javascript:void(0)" })
            Open.When(new HearingCommand.SetVideo(bad), Staff).ThenRefused(HearingRefusals.BadVideo);
    }

    private static string Words(FakeHearing hearing) => hearing.State.Find(Trees)!.Outcome!.WithCertainty();

    private static HearingCommand.MarkVote Mark(int district, Ballot ballot) => new(Trees, 0, SomeCommittee.KeyOf(district), ballot);

    private static HearingCommand.ReportRoll Roll(MomentKind kind, int ayes, int noes) => new(Trees, 0, new(kind, ayes, noes, ""));

    private static HearingCommand.Report Totals(MomentKind kind, int? ayes, int? noes) => new(Trees, new(kind, ayes, noes, ""));

    private static FakeHearing Do(FakeHearing hearing, Actor by, params IEnumerable<HearingCommand> commands) =>
        commands.Aggregate(hearing, (before, command) =>
        {
            var decided = before.When(command, by);
            Assert.Null(decided.Decision.Refusal);
            return decided.After;
        });
}
