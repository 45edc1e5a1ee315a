using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What each sees of a meeting, and of an open roll call by the body's rule.</summary>
public sealed class MeetingVisibilityTests
{
    [Fact]
    public void Everyone_with_standing_sees_the_meeting_and_nobody_one_that_was_not_scheduled() =>
        Assert.All(Everyone, person =>
        {
            Assert.Same(Posted.View() is var view ? view : null, MeetingVisibility.For(Viewer(person), view));
            Assert.Null(MeetingVisibility.For(Viewer(person), Nothing.View()));
        });

    [Theory]
    [InlineData(TallyPolicy.Live, true, true)]
    [InlineData(TallyPolicy.AfterOwnVote, true, false)]
    [InlineData(TallyPolicy.AfterClose, false, false)]
    public void How_an_open_roll_call_stands_is_seen_as_the_body_s_rule_has_it(TallyPolicy policy, bool whoVoted, bool whoDidNot)
    {
        var meeting = Under(policy);
        var view = meeting.View();
        foreach (var (person, sees) in new[] { (Ana, whoVoted), (Ben, whoVoted), (Cal, whoDidNot), (Chair, whoDidNot), (Clerk, policy == TallyPolicy.Live), (Staff, policy == TallyPolicy.Live), (Follower, policy == TallyPolicy.Live) })
        {
            var seen = MeetingVisibility.For(Viewer(person), view)!;
            Assert.Equal(!sees, seen.IsTallyHidden);
            string[] expected = sees ? ["m1", "m2"] : person == Ana ? ["m1"] : person == Ben ? ["m2"] : [];
            Assert.Equal(expected, seen.Session!.Vote!.Ballots.Keys);
            Assert.Equal(expected.Contains("m1", StringComparer.Ordinal), seen.BallotOf(1, Ana.Member) is not null);
            Assert.Equal(expected.Contains("m2", StringComparer.Ordinal), seen.BallotOf(1, Ben.Member) is not null);
            Assert.Equal(sees, seen.Record.Any(line => line.IsTally));
            // Events are told up to the opening, or all: one's own ballot would have a version, by which the others' could be counted.
            var last = sees ? meeting.Log[^1] : meeting.Log.Single(recorded => recorded.Event is MeetingEvent.VoteOpened);
            Assert.Equal(last.Version, Math.Min(meeting.Log.Length, MeetingVisibility.ApiVersionLimit(Viewer(person), view)));
            Assert.All(meeting.Log, recorded => Assert.Equal(recorded.Version <= last.Version, MeetingVisibility.For(Viewer(person), view, recorded) is not null));
        }
    }

    [Fact]
    public void Chair_and_clerk_see_whom_to_call_though_not_how_the_others_voted()
    {
        var view = Under(TallyPolicy.AfterClose).View();
        Assert.Equal(["chair", "m3", "vice"], MeetingVisibility.For(Viewer(Clerk), view)!.Awaited.Select(seat => seat.Value));
        Assert.Equal(["chair", "m3", "vice"], MeetingVisibility.For(Viewer(Chair), view)!.Awaited.Select(seat => seat.Value));
        Assert.Empty(MeetingVisibility.For(Viewer(Cal), view)!.Awaited);
        Assert.Equal(3, view.Awaited.Length);
    }

    [Fact]
    public void Of_a_hidden_tie_only_who_presides_and_breaks_it_is_told_and_only_once_all_others_are_accounted_for()
    {
        FakeMeeting Even(bool breaksTies) => Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = TallyPolicy.AfterClose, ChairBreaksTies = breaksTies } })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, (ViceChair, Choice.Yes), (Ana, Choice.No));
        Actor.Person[] Told(FakeMeeting meeting) =>
            [.. Everyone.Where(person => MeetingVisibility.For(Viewer(person), meeting.View())!.IsTied)];
        var tied = Even(breaksTies: true).AllVote(1, 1, (Ben, Choice.Yes), (Cal, Choice.No));
        Assert.Equal([Chair], Told(tied));
        Assert.Equal([Chair], Told(tied.Do(Chair, Votes(Chair, Choice.Yes))));   // it may still be changed
        Assert.Empty(Told(Even(breaksTies: true)));
        Assert.Empty(Told(tied.Do(Cal, Votes(Cal, Choice.Yes))));
        Assert.Empty(Told(Even(breaksTies: false).AllVote(1, 1, (Ben, Choice.Yes), (Cal, Choice.No))));
    }

    [Fact]
    public void A_page_is_told_nothing_of_a_hidden_roll_call_but_its_own_ballot_the_turnout_and_the_keepers_whom_to_call()
    {
        foreach (var policy in Enum.GetValues<TallyPolicy>())
        {
            var (before, after) = (Under(policy), Under(policy).Do(Cal, Votes(Cal, Choice.Yes)));
            long PageVersion(Actor.Person person, FakeMeeting meeting) => MeetingVisibility.PageVersion(Viewer(person), meeting.View(), meeting.Log.Length);
            var told = new[] { Chair, Clerk, Ana, Cal, ViceChair, Staff, Follower }.Where(person => PageVersion(person, before) != PageVersion(person, after)).ToArray();
            Actor.Person[] withSeatOrRoll = [Chair, Clerk, Ana, Cal, ViceChair];
            Assert.Equal(policy == TallyPolicy.Live ? [.. withSeatOrRoll, Staff, Follower] : withSeatOrRoll, told);
            // What all may see is told with its own version, and so is one's own ballot, changed or entered by the clerk.
            Assert.All(Everyone, person => Assert.Equal(after.Log.Length + 1, PageVersion(person, after.Do(Ana, new MeetingCommand.RaisePoint(Ana.Member, "A point")))));
            var entered = after.Do(Clerk, Votes(Ana, Choice.No));
            Assert.Equal(after.Log.Length + 1, PageVersion(Ana, entered));
            Assert.Equal(after.Log.Length + 2, PageVersion(Ana, entered.Do(Clerk, new MeetingCommand.TakeOutBallot(1, Ana.Member, Choice.No))));   // their own again
        }
    }

    /// <summary>Whatever is kept of a vote later: nothing in it may differ by what others did.</summary>
    [Fact]
    public void An_open_vote_that_is_hidden_reads_the_same_whoever_voted_in_it()
    {
        var opened = Under(TallyPolicy.AfterClose);
        var called = opened.Do(Cal, Votes(Cal, Choice.Yes)).Do(Cal, Votes(Cal, Choice.No)).Do(Clerk, Votes(Ana, Choice.No)).Do(Clerk, Votes(ViceChair, Choice.Yes));
        foreach (var person in new[] { Follower, Staff })
            Assert.Equal(Read(person, opened), Read(person, called));

        static string Read(Actor.Person person, FakeMeeting meeting) => JsonSerializer.Serialize(MeetingVisibility.For(Viewer(person), meeting.View())!.Session!.Vote, Kinds.Json);
    }

    [Fact]
    public void Hands_that_are_counted_while_the_tally_is_hidden_are_told_nobody_with_a_seat_or_without()
    {
        var counted = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = TallyPolicy.AfterClose } })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount)).Do(Clerk, new MeetingCommand.EnterHands(1, 3, 2, 0));
        Assert.All(Everyone, person => Assert.Null(MeetingVisibility.For(Viewer(person), counted.View(), counted.Log[^1])));
        var closed = counted.Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.All(Everyone, person => Assert.NotNull(MeetingVisibility.For(Viewer(person), closed.View(), counted.Log[^1])));
    }

    [Fact]
    public void The_record_doesn_t_say_who_had_voted_in_a_void_vote_whose_ballots_are_hidden()
    {
        string Recused(TallyPolicy policy) => Under(policy).Do(Chair, new MeetingCommand.VoidVote(1, "Miscalled")).Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Owns a landfill")).View().Record[^1].Text;
        Assert.EndsWith(": Owns a landfill", Recused(TallyPolicy.AfterClose), StringComparison.Ordinal);
        Assert.EndsWith("(voted on it before, in vote 1: marked there)", Recused(TallyPolicy.Live), StringComparison.Ordinal);
    }

    [Fact]
    public void A_result_says_what_it_means_and_who_entered_or_changed_a_vote_stands_beside_it()
    {
        FakeMeeting Closed(Choice choice) => Debated.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Ana, Votes(Ana, Choice.Abstain))
            .AllVote(1, 1, (Chair, choice), (ViceChair, choice), (Ben, choice), (Cal, choice)).Do(Clerk, Votes(Ana, choice)).Do(Chair, new MeetingCommand.CloseVote(1));
        string Meaning(FakeMeeting meeting) => MotionEffects.Meaning(meeting.Plan(), meeting.Now(), meeting.Now().Results[^1]);

        Assert.Equal("The committee recommends “Support” on SB 54.", Meaning(Closed(Choice.Yes)));
        Assert.Equal("The motion fails and nothing is recommended.", Meaning(Closed(Choice.No)));
        Assert.Equal("Its ballots don’t count, and the motion is pending again.",
            Meaning(Closed(Choice.No).Do(Chair, new MeetingCommand.VoidVote(1, "Nobody heard it"))));
        var record = Closed(Choice.No).View().Record.Select(line => line.Text).ToArray();
        Assert.Contains("Mayor, Arcata: No in place of Abstain (entered by the clerk)", record);
        Assert.Contains("Vote 1 closed. Not adopted: 0 Yes, 5 No. The motion fails and nothing is recommended.", record[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void A_spoken_motion_is_entered_with_its_second_at_once_or_not_at_all()
    {
        MeetingCommand.MakeMotion Spoken(Actor.Person mover, Actor.Person second) => Moves(mover, MotionKind.Main, SupportIt) with { SecondedBy = second.Member };
        Assert.Equal("OwnMotion", OnSb54.RefusalOf(Clerk, Spoken(Ana, Ana))!.Code);
        foreach (var (by, mark) in new[] { (Clerk, " (entered by the clerk)"), (Chair, " (entered by the chair)") })
        {
            var entered = OnSb54.Do(by, Spoken(Ana, Ben));
            Assert.Equal(($"Mayor, Arcata{mark}", $"Council Member, Biggs{mark}"), (entered.Now().Top!.MovedBy, entered.Now().Top!.SecondedBy));
            Assert.Equal((Ana.Member, Ben.Member), (entered.Now().Top!.Mover, entered.Now().Top!.Second!.Value));
            Assert.Equal([$"Moved by Mayor, Arcata{mark}, a basic motion: “Support”", $"Seconded by Council Member, Biggs{mark}"], entered.View().Record.TakeLast(2).Select(line => line.Text));
            entered.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        }

        Assert.Equal(MeetingRefusals.NotYourSeat, OnSb54.RefusalOf(Ana, Spoken(Ana, Ben)));   // a member seconds for nobody else
    }

    [Fact]
    public void A_motion_may_need_more_than_the_bodys_rule_asks_and_never_less()
    {
        var twoThirdsOfPresent = Threshold.TwoThirds with { Base = VoteBase.Present };
        MeetingCommand.OpenVote Needs(Threshold threshold) => new(1, VoteMethod.RollCall) { Needs = threshold };
        var open = Debated.Do(Chair, Needs(twoThirdsOfPresent)).AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.Yes), (Ben, Choice.Abstain), (Cal, Choice.Abstain)).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Equal(
            "It needed 4 of 5 votes and got 3. "
            + "The rule is at least two thirds of the members present (as stated by the chair for this motion).",
            open.Now().Results[^1].Why!.Sentences[1]);
        foreach (var less in new[] { Threshold.Majority with { Exceed = false }, Threshold.Majority with { Share = new(1, 3) }, Threshold.Majority with { Share = new(3, 2) }, Threshold.TwoThirds with { Abstentions = Abstentions.AsYes } })
            Assert.Equal(MeetingRefusals.NeedsLess, Debated.RefusalOf(Chair, Needs(less)));
        Assert.All(Threshold.Usual, threshold => Assert.True(threshold.AsksAtLeast(threshold) && threshold.AsksAtLeast(Threshold.Majority)));
        Assert.Equal(Threshold.Usual.Length - 1, Threshold.Majority.Beyond().Length);
        var abstentionsCount = Threshold.Majority with { Abstentions = Abstentions.AsNo };
        Assert.Equal(Threshold.Majority.Beyond().Select(more => more with { Abstentions = Abstentions.AsNo }), abstentionsCount.Beyond());
        Assert.All(abstentionsCount.Beyond(), more => Assert.True(more.AsksAtLeast(abstentionsCount)));
        Assert.False(Threshold.TwoThirds.AsksAtLeast(twoThirdsOfPresent));
    }

    [Fact]
    public void What_a_body_asks_by_a_rule_of_its_own_is_cited_as_that_and_not_as_the_rules_of_order()
    {
        string Cited(Threshold main, MotionKind kind) => Parliamentarian.RuleOf(RollOf(EqGroup with { Rules = EqGroup.Rules with { Main = main } }).Now(), kind).Cite;
        Assert.Equal("Rosenberg's Rules, The Basic Motion", Cited(Threshold.Majority, MotionKind.Main));
        Assert.Equal("this body's own rule", Cited(Threshold.TwoThirds, MotionKind.Main));
        Assert.Equal("this body's own rule", Cited(Threshold.TwoThirds, MotionKind.Substitute));
        Assert.Equal("Rosenberg's Rules, Motion to Table", Cited(Threshold.TwoThirds, MotionKind.Table));
    }

    [Fact]
    public void Once_closed_everyone_sees_every_ballot_with_its_receipt()
    {
        var closed = Under(TallyPolicy.AfterClose).AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Cal, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(1));
        var seen = MeetingVisibility.For(Viewer(Follower), closed.View())!;
        Assert.Equal(5, seen.Session!.Results[^1].Vote.Ballots.Count);
        Assert.All(Seated, person => Assert.Matches("^[0-9A-F]{4}-[0-9A-F]{4}$", seen.BallotOf(1, person.Member)!.Receipt));
        Assert.Equal(5, Seated.Select(person => seen.BallotOf(1, person.Member)!.Receipt).Distinct(StringComparer.Ordinal).Count());
        Assert.All(closed.Log, recorded => Assert.NotNull(MeetingVisibility.For(Viewer(Follower), closed.View(), recorded)));
    }

    [Theory]
    [InlineData(true, 7, "4F58-2554")]
    [InlineData(true, 9, "4F58-2554")]
    [InlineData(false, 7, "DEE9-6506")]   // as it was written down when the log had no others
    public void A_receipt_is_the_same_however_many_voted_before_and_one_of_an_old_log_stays_as_it_was(bool isBlind, long version, string receipt) =>
        Assert.Equal(receipt, Receipts.Of(new Recorded<MeetingEvent>(new("meeting", "june"), version, version, new("ana:ballot"), 0, Ana.NameInLog, By.Start,
            new MeetingEvent.Voted(1, Ana.Member, Choice.Yes) { HasBlindReceipt = isBlind })));

    [Fact]
    public void Who_speaks_by_the_clerks_entry_is_marked_so_and_who_asked_themselves_is_not()
    {
        var asked = Debated.Do(Clerk, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Ben, new MeetingCommand.AskToSpeak(Ben.Member, Side.For)).Do(Clerk, new MeetingCommand.AddSpeaker("A resident", ""));
        Assert.Equal([EnteredBy.Clerk, EnteredBy.Themselves, EnteredBy.Themselves], asked.Now().Speakers.Waiting.Select(speaker => speaker.Entered));
        var spoke = asked.Do(Chair, new MeetingCommand.Recognise(1, 60)).Do(Chair, new MeetingCommand.Recognise(2, 60));
        Assert.Equal(["Mayor, Arcata (entered by the clerk) spoke", "Council Member, Biggs spoke"], spoke.View().Record.TakeLast(2).Select(line => line.Text));
        Assert.Equal(EnteredBy.Clerk, asked.Do(Clerk, new MeetingCommand.RaisePoint(Ana.Member, "Nobody can hear")).Now().Business.Point!.Entered);
        // Whoever sits there later, the motion stays theirs.
        var handed = Debated.Do(Ana, new MeetingCommand.Leave(Ana.Member)).Do(Alternate, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false));
        Assert.Equal(("Mayor, Arcata", "Council Member, Biggs"), (handed.Now().Top!.MovedBy, handed.Now().Top!.SecondedBy));
    }

    [Fact]
    public void What_the_clerk_entered_says_so_in_the_ballot_and_in_the_record()
    {
        var entered = VoteOpen.Do(Clerk, Votes(Ana, Choice.No)).Do(Ben, Votes(Ben, Choice.Yes)).View();
        Assert.True(entered.BallotOf(1, Ana.Member)!.IsEntered);
        Assert.False(entered.BallotOf(1, Ben.Member)!.IsEntered);
        Assert.Contains(entered.Record, line => line.Text is "Mayor, Arcata: No (entered by the clerk)");
        Assert.True(VoteOpen.Do(Ana, Votes(Ana, Choice.Yes)).Do(Ana, Votes(Ana, Choice.No)).View().BallotOf(1, Ana.Member)!.Before is Choice.Yes);
    }

    [Fact]
    public void The_record_tells_the_meeting_in_words()
    {
        var told = Debated.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1))
            .Do(Chair, new MeetingCommand.Adjourn()).View().Record.Select(line => line.Text).ToArray();
        Assert.Contains("Roll opened by Committee Clerk: 5 seats filled, 1 vacant", told);
        Assert.Contains("Called to order by Mayor, Davis; present 5, quorum 4", told);
        Assert.Contains("Item 4 called: Solid waste", told);
        Assert.Contains("Moved by Mayor, Arcata, a basic motion: “Support”", told);
        Assert.Contains("Seconded by Council Member, Biggs", told);
        Assert.Contains("Vote 1 opened, roll call: “Support”", told);
        Assert.Equal("Adjourned", told[^1]);
        Assert.Contains(told, line => line.StartsWith("Vote 1 closed. Adopted: 5 Yes", StringComparison.Ordinal));
    }

    [Fact]
    public void What_yes_and_no_do_is_said_for_every_kind_of_motion() =>
        Assert.All(Enum.GetValues<MotionKind>(), kind =>
        {
            var motion = new StatedMotion(2, 4, Ana.Member, kind, SupportIt, 1, null, []) { To = new(Eq, "Environmental Quality") };
            var (yes, no) = MotionEffects.Effects(motion, motion with { Motion = 1, Words = new MotionWords(Position.Oppose, "", "") }, "SB 54", GroupPower.Recommends, "The committee");
            Assert.EndsWith(".", yes, StringComparison.Ordinal);
            Assert.EndsWith(".", no, StringComparison.Ordinal);
            Assert.NotEqual(yes, no);
        });

    [Fact]
    public void A_recommendation_and_a_decision_are_said_as_what_they_are()
    {
        var motion = new StatedMotion(1, 4, Ana.Member, MotionKind.Main, new MotionWords(Position.Oppose, "", ""), 1, null, []);
        Assert.Equal(("The committee recommends “Oppose” on SB 54.", "the motion fails and nothing is recommended."), MotionEffects.Effects(motion, null, "SB 54", GroupPower.Recommends, "The committee"));
        Assert.Equal(("The Board takes the position “Oppose” on SB 54.", "the motion fails and no new position is taken."), MotionEffects.Effects(motion, null, "SB 54", GroupPower.Decides, "The Board"));
    }

    /// <summary>An open roll call in which Ana has voted Yes and Ben No.</summary>
    internal static FakeMeeting Under(TallyPolicy policy) =>
        Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = policy } })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Ana, Votes(Ana, Choice.Yes)).Do(Ben, Votes(Ben, Choice.No));
}
