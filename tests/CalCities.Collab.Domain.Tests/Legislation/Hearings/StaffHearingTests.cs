using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

using FakeCommittee = FakeAggregate<CommitteeDecider, CommitteeState, CommitteeCommand, CommitteeEvent>;
using FakeHearing = FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent>;

/// <summary>A hearing of a committee of twelve that the Legislature's table doesn't list.</summary>
public sealed class StaffHearingTests
{
    private static readonly HearingId Id = new("CX15-2025-03-11");
    private static readonly BillId Trees = SomeBills.Number.Id;
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly BillListing Set = new(Trees, null, HearingStatus.Set, null);
    private static readonly Arrangement AtEight = Arrangement.None with { Time = "8 a.m." };

    private static readonly FakeHearing Blank = new FakeHearing(Id.Stream)
        .Knowing(LegislatureId.California.Stream, SomeCommittee.Fact())
        .Knowing(Trees.Stream, new BillFact("AB 9001", "Street trees: grants."));

    private static readonly FakeHearing Entered = Do(Blank, new HearingCommand.List(Set), new HearingCommand.Arrange(AtEight));

    [Fact]
    public void Its_counts_are_checked_against_the_committees_size() =>
        Entered.When(Passed(3, 2), Staff).ThenRefused(HearingRefusals.NoMajority(7, 12));

    [Fact]
    public void It_has_a_roll_call_by_name()
    {
        var result = new HearingCommand.ReportRoll(Trees, 0, Passed(7, 2).Moment);

        var outcome = Do(Entered, [.. SomeCommittee.Marks(Trees, 7, 2), result]).State.Find(Trees)!.Outcome!;

        Assert.Equal(("Passed 7–2", 12), (outcome.InWords(), outcome.Votes.Length));
    }

    [Fact]
    public void One_that_only_the_bills_history_announced_is_checked_too() =>
        Do(Blank.When(new HearingCommand.ListFromHistory(Set), By.Rule).After, new HearingCommand.Arrange(AtEight))
            .When(Passed(3, 2), Staff).ThenRefused(HearingRefusals.NoMajority(7, 12));

    [Fact]
    public void A_subcommittees_count_is_not_held_against_its_parents_size()
    {
        var heard = Do(Entered, new HearingCommand.Arrange(AtEight with { IsSubcommittee = true }), Passed(3, 2));

        Assert.Equal("Passed 3–2", heard.State.Find(Trees)!.Outcome!.InWords());
    }

    [Fact]
    public void Its_settings_replace_only_what_their_sender_saw()
    {
        var saved = Do(Entered, new HearingCommand.SetVideo("https://video.example/1"));
        var arrange = new HearingCommand.Arrange(Arrangement.None with { Room = "Room 126" });
        var video = new HearingCommand.SetVideo("https://video.example/2");
        var postpone = new HearingCommand.List(Set with { Says = HearingStatus.Postponed });

        saved.When(arrange with { Replaces = "" }, Staff).ThenRefused(Edits.SavedMeanwhile);
        saved.When(video with { Replaces = "" }, Staff).ThenRefused(Edits.SavedMeanwhile);
        saved.When(postpone with { Replaces = "" }, Staff).ThenRefused(Edits.SavedMeanwhile);

        var after = Do(saved, arrange with { Replaces = "Time: 8 a.m." }, video with { Replaces = "https://video.example/1" },
            postpone with { Replaces = "AB 9001: to be heard" }).State;
        Assert.Equal(["Room: Room 126", video.Address, "AB 9001: postponed"],
            [after.StaffArrangement!.InWords(), after.Video, after.DescribeStaffStatus(Trees)]);
    }

    [Fact]
    public void A_letter_rule_replaces_only_the_one_that_its_sender_saw()
    {
        var theirs = new CommitteeCommand.SetLetterRule(LetterDay.BusinessDaysBefore(2), new(12, 0), ListedWords.Unsaid, "");
        var saved = new FakeCommittee(new CommitteeId("CX15").Stream).When(theirs, Staff).After;
        var mine = theirs with { Hour = new(17, 0) };

        saved.When(mine with { Replaces = LetterRules.Initial.Of("CX15").InWords() }, Staff).ThenRefused(Edits.SavedMeanwhile);
        Assert.Equal(mine.Hour, saved.When(mine with { Replaces = saved.State.Letters!.InWords() }, Staff).After.State.Letters!.Hour);
    }

    private static HearingCommand.Report Passed(int ayes, int noes) => new(Trees, new(MomentKind.Passed, ayes, noes, ""));

    private static FakeHearing Do(FakeHearing hearing, params HearingCommand[] commands)
    {
        foreach (var command in commands)
        {
            var decided = hearing.When(command, Staff);
            Assert.Null(decided.Decision.Refusal);
            hearing = decided.After;
        }

        return hearing;
    }
}
