using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What the hub writes in the action minutes. Bodies approve these words, so a change here needs a new form of minutes.</summary>
public sealed class ActionMinutesTests
{
    private const string AllFive = "Ayes (5): Arcata, Biggs, Colusa, Davis, Ojai. Noes: None. Abstain: None. Absent: None.";

    internal static ImmutableArray<MinutesBlock> Blocks(MeetingView view) =>
        ActionMinutes.Of(view, Everyone.ToDictionary(person => person.Member, person => Byline.Of(person.Profile, Eq)));

    internal static string[] Read(FakeMeeting meeting) => Read(meeting.View());

    [Fact]
    public void A_meeting_reads_item_by_item_with_what_goes_to_the_Board_first()
    {
        var (sixty, ninety) = (Conditional("a hearing within 60 days"), Conditional("a hearing within 90 days"));
        var four = Seated.Remove(Cal);
        var meeting = four.Aggregate(RollOpen, (roll, person) => roll.Do(person, CheckIn(person)))
            .Do(Chair, new MeetingCommand.CallToOrder())
            .Do(Chair, new MeetingCommand.CallItem(1)).Do(Chair, new MeetingCommand.CallItem(2)).WithMotion(Moves(Ana, MotionKind.Main))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent)).At(Starts).Do(Chair, new MeetingCommand.CloseVote(1))
            .Do(Cal, CheckIn(Cal))
            .Do(Chair, new MeetingCommand.CallItem(4)).Do(Chair, new MeetingCommand.OpenStage(Stage.PublicComment))
            .Do(Clerk, new MeetingCommand.AddSpeaker("Public Works Director", "Tulare")).Do(Chair, new MeetingCommand.Recognise(1, 60))
            .Do(Chair, new MeetingCommand.EndSpeech())
            .WithMotion(Moves(Ana, MotionKind.Main, sixty))
            .Do(Cal, new MeetingCommand.AskToSpeak(Cal.Member, Side.Against)).Do(Chair, new MeetingCommand.Recognise(2, 60))
            .Do(Chair, new MeetingCommand.EndSpeech())
            .WithMotion(Moves(Cal, MotionKind.Amend, ninety)).VotedBy(Choice.Yes).After
            .Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall))
            .AllVote(3, 2, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.Yes), (Ben, Choice.No), (Cal, Choice.Abstain))
            .Do(Chair, new MeetingCommand.CloseVote(3)).Do(Ben, new MeetingCommand.Leave(Ben.Member))
            .Do(Chair, new MeetingCommand.Recess()).Do(Chair, new MeetingCommand.Resume()).Do(Chair, new MeetingCommand.Adjourn());

        Assert.Equal(
            [
                "# Recommended to the Board of Directors",
                "SB 54: Solid waste (item 4). Support if amended: a hearing within 90 days.",
                "# Call to order and attendance",
                "Mayor, Davis, called the meeting to order at 10:00 a.m. with 4 of 5 members present. A quorum requires 4 of 6 seats. "
                + "In votes, members are listed by their city.",
                "Present (5): Mayor, Davis (Chair); Vice Mayor, Ojai (Vice Chair); Mayor, Arcata; Council Member, Biggs; "
                + "Council Member, Colusa.",
                "Absent: None.",
                "Arrivals and departures: Council Member, Colusa, arrived at 10:00 a.m. Council Member, Biggs, left at 10:00 a.m.",
                "# 1. Welcome",
                "The item was received without a vote.",
                "# Consent calendar",
                "Item 2. Minutes of May.",
                "Item 3. Work program.",
                "Motion. Moved by Mayor, Arcata, and seconded by Council Member, Biggs, to adopt the consent calendar (items 2 and 3).",
                "Carried by unanimous consent. Absent (1): Colusa.",
                "# 4. SB 54: Solid waste",
                "Public comment. Speaker: Public Works Director, Tulare.",
                "Motion. Moved by Mayor, Arcata, and seconded by Council Member, Biggs, to recommend this position on SB 54: "
                + "“Support if amended: a hearing within 60 days.”",
                "Members who spoke: Council Member, Colusa.",
                "Amendment. Moved by Council Member, Colusa, and seconded by Council Member, Biggs, to strike “60” and insert “90”.",
                $"Carried 5–0 by roll call. {AllFive}",
                "Vote on the main motion, as amended: to recommend this position on SB 54: “Support if amended: a hearing within 90 days.” "
                + "Carried 3–1–1 by roll call. Ayes (3): Arcata, Davis, Ojai. Noes (1): Biggs. Abstain (1): Colusa. Absent: None.",
                "The meeting recessed at 10:00 a.m.",
                "The meeting reconvened at 10:00 a.m.",
                "# Adjournment",
                "Not taken up: item 5 (A late matter).",
                "Continued to the next meeting: item 5 (A late matter).",
                "The meeting was adjourned at 10:00 a.m.",
            ],
            Read(meeting));
    }

    [Fact]
    public void A_tie_fails_and_a_recusal_stands_under_its_item()
    {
        var meeting = InSession.Do(Cal, new MeetingCommand.Recuse(Cal.Member, 4, "I own a landfill"))
            .Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.No), (Ana, Choice.Yes), (Ben, Choice.No))
            .Do(Chair, new MeetingCommand.CloseVote(1));

        Assert.Equal(
            [
                "# 4. SB 54: Solid waste",
                "Recusal. Council Member, Colusa, was recused from item 4: “I own a landfill.”",
                "Motion. Moved by Mayor, Arcata, and seconded by Council Member, Biggs, to recommend this position on SB 54: “Support.”",
                "Failed on a tie, 2–2, by roll call. Ayes (2): Arcata, Davis. Noes (2): Biggs, Ojai. Abstain: None. Recused (1): Colusa. "
                + "Absent: None.",
            ],
            Read(meeting)[^4..]);
        Assert.Equal("# Call to order and attendance", Read(meeting)[0]);
    }

    [Fact]
    public void A_void_vote_carried_nothing_and_goes_to_nobody()
    {
        var minutes = Read(Debated.VotedBy(Choice.Yes).After.Do(Chair, new MeetingCommand.VoidVote(1, "The wrong motion was read")));

        Assert.Equal(
            "Vote voided. A vote by roll call (5–0) was set aside and does not count. The reason: The wrong motion was read.", minutes[^1]);
        Assert.Equal("# Call to order and attendance", minutes[0]);
    }

    [Fact]
    public void A_show_of_hands_has_numbers_and_a_voice_vote_has_none()
    {
        var hands = Debated.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount))
            .Do(Clerk, new MeetingCommand.EnterHands(1, 3, 2, 0)).Do(Chair, new MeetingCommand.CloseVote(1));
        var voice = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { AllowsVoiceVote = true } }))
            .Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main))
            .Do(Cal, new MeetingCommand.StepOut(Cal.Member))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.Voice)).Do(Chair, new MeetingCommand.DeclareVoiceVote(1, false));

        Assert.Equal("Carried 3–2 by show of hands.", Read(hands)[^1]);
        Assert.Equal("Failed by voice vote. Absent (1): Colusa.", Read(voice)[^1]);
    }

    [Fact]
    public void An_excused_member_is_listed_apart_from_the_absent()
    {
        var minutes = Read(Seated[..3].Aggregate(RollOpen, (roll, person) => roll.Do(person, CheckIn(person)))
            .Do(Clerk, new MeetingCommand.Excuse(Cal.Member)));

        Assert.Equal(["Excused (1): Council Member, Colusa.", "Absent (1): Council Member, Biggs."], minutes[^2..]);
    }

    [Fact]
    public void A_corrected_ballot_is_counted_as_corrected_and_told_beside_its_result()
    {
        var others = VoteOpen.AllVote(1, 1, [.. Seated.Remove(Cal).Select(person => (person, Choice.Yes))]);
        var right = others.Do(Clerk, Votes(Cal, Choice.No)).Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[0];
        var meeting = others.Do(Clerk, Votes(Cal, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(1))
            .GivenBy(Clerk, StoredCorrections.ToNo(Cal.Member, right));

        Assert.Equal(
            "Carried 4–1 by roll call. Ayes (4): Arcata, Biggs, Davis, Ojai. Noes (1): Colusa. Abstain: None. Absent: None. "
            + "The vote of Council Member, Colusa was entered as Yes, and Committee Clerk corrected it to No: Misheard.",
            Read(meeting)[^1]);
    }

    [Fact]
    public void A_point_of_order_and_a_motion_without_a_second_are_told()
    {
        var meeting = OnSb54.Do(Ana, Moves(Ana, MotionKind.Main)).Do(Chair, new MeetingCommand.SettleSecond(1, GoesOn: false))
            .Do(Ben, new MeetingCommand.RaisePoint(Ben.Member, "That is not on the agenda"))
            .Do(Chair, new MeetingCommand.RuleOnPoint(false, "It is item 4"));

        Assert.Equal(
            [
                "Motion. Moved by Mayor, Arcata: “so ordered.”",
                "The motion died for lack of a second.",
                "Council Member, Biggs, raised a point of order: “That is not on the agenda.”",
                "The chair ruled the point not well taken: “It is item 4.”",
            ],
            Read(meeting)[^4..]);
    }

    [Fact]
    public void An_item_that_is_finished_after_its_vote_was_voided_is_listed_as_undecided()
    {
        var meeting = Debated.VotedBy(Choice.Yes).After.Do(Chair, new MeetingCommand.VoidVote(1, "Wrong motion"))
            .Do(Ana, new MeetingCommand.WithdrawMotion(1)).Do(Chair, new MeetingCommand.FinishItem())
            .Do(Chair, new MeetingCommand.Adjourn());

        Assert.Contains("The motion “Support” was withdrawn.", Read(meeting));
        Assert.Matches(@"^Continued to the next meeting: .*item 4 \(SB 54: Solid waste\)", Read(meeting)[^2]);
    }

    [Fact]
    public void A_meeting_that_elected_a_new_chair_keeps_its_record_and_the_chair_who_called_it_to_order()
    {
        var seats = EqGroup.Seats.SetItem(Chair.Member.Value, EqGroup.Seats[Ana.Member.Value])
            .SetItem(Ben.Member.Value, EqGroup.Seats[Chair.Member.Value]);
        var former = Chair with { Profile = Chair.Profile with { Seats = Ana.Profile.Seats } };
        var elected = InSession.Do(By.Rule, new MeetingCommand.ReportElection("Elected: Biggs."))
            .KnowingNow(Eq.Stream, EqGroup with { Seats = seats }).Do(By.Rule, new MeetingCommand.ReviseRoll(Eq));

        Assert.Equal(MeetingRefusals.BusinessDone, elected.RefusalOf(Clerk, new MeetingCommand.CloseRoll()));
        var minutes = Read(elected.Do(former, new MeetingCommand.Adjourn()));
        Assert.Contains(minutes, line => line.StartsWith("Present (5): Mayor, Davis (Chair);", StringComparison.Ordinal));
    }

    [Fact]
    public void An_item_of_the_calendar_that_someone_is_recorded_against_has_its_own_result()
    {
        var meeting = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Cal, new MeetingCommand.Except(3, Cal.Member, Choice.No))
            .WithMotion(Moves(Ana, MotionKind.Main)).VotedBy(Choice.Yes).After;

        Assert.Equal(
            [$"Carried 5–0 by roll call. {AllFive}", "On item 3 (Work program), counted separately: Carried 4–1. Noes (1): Colusa."],
            Read(meeting)[^2..]);
    }

    [Fact]
    public void Two_who_attend_from_one_city_are_named_in_full()
    {
        var meeting = Debated.Do(Ana, new MeetingCommand.Leave(Ana.Member))
            .Do(Clerk, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Alternate, Votes(Ana, Choice.No))
            .AllVote(1, 1, [.. Seated.Remove(Ana).Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1));

        Assert.Contains("Noes (1): City Manager, Arcata.", Read(meeting)[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_draft_tells_nothing_of_a_hidden_tally(bool isVoided)
    {
        var open = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = TallyPolicy.AfterClose } }))
            .Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        string[] Seen(FakeMeeting meeting) => Read(MeetingVisibility.For(
            Viewer(Follower), (isVoided ? meeting.Do(Chair, new MeetingCommand.VoidVote(1, "Start again")) : meeting).View())!);

        Assert.Equal(Seen(open), Seen(open.AllVote(1, 1, (Ana, Choice.No), (Ben, Choice.Yes))));
    }

    [Fact]
    public void Any_meeting_has_minutes_with_one_result_a_vote_and_paragraphs_that_the_clerk_can_edit()
    {
        for (var seed = 0; seed < Effort.Of(everyday: 3, gate: 15, full: 3_000); seed++)
        {
            var meeting = new RandomMeeting(seed);
            for (var act = 0; act < 600 && !meeting.HasEnded; act++)
            {
                var (command, context) = meeting.Next();
                foreach (var happened in MeetingDecider.Decide(meeting.View.State, command, context).Events)
                    meeting.Record(happened, context);
            }

            if (meeting.View.Plan is not { } plan)
                continue;
            var blocks = Blocks(meeting.View);
            var results = blocks.Count(block => block is { Kind: MinutesBlockKind.Result, Key.Part: 0, Runs: [{ IsBold: true }, ..] });
            Assert.Distinct(blocks.Select(block => block.Key));
            Assert.Equal((seed, meeting.View.Session?.Results.Length ?? 0), (seed, results));
            Assert.All(blocks.Where(block => block is { Kind: MinutesBlockKind.Paragraph, Changes.IsEmpty: true }),
                block => Assert.True(plan.Minutes.Lines.Contains(block.Key.Line) || meeting.View.State is Meeting.Cancelled, block.Text));
        }
    }

    private static string[] Read(MeetingView view) =>
    [
        .. Blocks(view).Where(block => !block.IsRemoved)
            .Select(block => block.Kind == MinutesBlockKind.Heading ? $"# {block.Text}" : block.Text),
    ];

    private static MotionWords Conditional(string condition) => new(Position.SupportIfAmended, condition, "");

    private static MeetingCommand.CheckIn CheckIn(Actor.Person person) => new(person.Member, person.Member, false);
}
