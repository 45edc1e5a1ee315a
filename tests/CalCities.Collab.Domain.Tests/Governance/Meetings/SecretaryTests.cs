using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A caucus of five meets without a clerk. Its secretary and its chair do that work, and vote too.</summary>
public sealed class SecretaryTests
{
    private static readonly GroupId Caucus = new("womens");

    private static readonly Actor.Person
        President = Person("president", "Davis", Role.Chair), Vice = Person("vice", "Ojai", Role.ViceChair),
        Secretary = Person("secretary", "Arcata", Role.Member, isSecretary: true),
        Bea = Person("bea", "Biggs", Role.Member), Cora = Person("cora", "Colusa", Role.Member);

    private static readonly ImmutableArray<Actor.Person> Members = [President, Vice, Secretary, Bea, Cora];
    private static readonly MotionWords Trees = new(null, "", "plant more trees");
    private static readonly BeginLateRecord Begin = new(Starts, Starts.AddHours(1), President.Member);

    public static TheoryData<string, Role, bool, bool> Keepers => new()
    {
        { "womens", Role.Chair, false, true },
        { "womens", Role.Member, true, true },
        { "womens", Role.ViceChair, true, true },
        { "womens", Role.ViceChair, false, false },
        { "womens", Role.Member, false, false },
        { "womens", Role.Guest, true, false },
        { "los-angeles-county", Role.Chair, false, true },
        { "eq", Role.Chair, false, false },
        { "board", Role.Chair, false, false },
        { "general-assembly", Role.Chair, false, false },
        { "general-resolutions-committee", Role.Chair, false, false },
    };

    [Theory, MemberData(nameof(Keepers))]
    public void The_chair_and_the_secretary_keep_the_minutes_of_a_group_that_makes_no_league_policy(
        string slug, Role role, bool isSecretary, bool may)
    {
        var profile = new Profile("Mayor", "Davis", Duty.None, [new Seat(new(slug), role) { IsSecretary = isSecretary }]);

        Assert.Equal(may, MeetingRights.MayCorrect(profile, new(slug)));
        Assert.False(MeetingRights.MayCorrect(profile, new("latino")));
    }

    [Fact]
    public void The_secretary_runs_a_whole_meeting_for_members_without_devices_and_casts_her_own_vote()
    {
        var voted = new[] { President, Vice, Bea, Cora }.Aggregate(Open().Do(Secretary, Votes(Secretary, Choice.No)),
            (meeting, member) => meeting.Do(Secretary, Aloud(member, Choice.Yes)));

        var over = voted.Do(Secretary, new CloseVote(1)).Do(Secretary, new FinishItem()).Do(Secretary, new Adjourn());

        var result = Assert.Single(over.Now().Results);
        Assert.Equal(President.Member, over.Now().Roll.Presiding);
        Assert.Equal((4, 1, 0), (result.Why!.Count.Yes, result.Why.Count.No, result.Why.Count.Abstain));
        Assert.False(over.View().BallotOf(1, Secretary.Member)!.IsEntered);
        Assert.True(over.View().BallotOf(1, Cora.Member)!.IsEntered);
    }

    [Fact]
    public void The_secretary_s_own_row_in_a_roll_that_she_called_can_be_corrected_by_her_alone()
    {
        var closed = Members.Aggregate(Open(), (meeting, one) => meeting.Do(Secretary, Aloud(one, Choice.Yes)))
            .Do(Secretary, new CloseVote(1));
        var onDevices = Open().AllVote(1, 1, [.. Members.Select(one => (one, Choice.Yes))]).Do(Secretary, new CloseVote(1));
        var moved = closed.Log.Single(step => step.Event is MeetingEvent.Moved).Version;
        var wording = new ProposeCorrection(new RecordCorrection.Wording(moved, Trees with { Text = "plant oaks" }), "A slip");
        var ballot = new ProposeCorrection(new RecordCorrection.Ballot(1, Secretary.Member, Choice.No), "A slip");

        Assert.Equal("plant oaks", Confirmed(wording, results: 1).Motion.Words.Text);
        Assert.Equal(1, Confirmed(ballot, results: 0).Why!.Count.No);
        closed.When(wording, President).ThenRefused(CorrectionRefusals.OwnBallot("Mayor, Arcata", 1));
        closed.When(ballot, President).ThenRefused(CorrectionRefusals.OwnBallot("Mayor, Arcata", 1));
        onDevices.When(ballot, Secretary).ThenRefused(CorrectionRefusals.OwnBallot("Mayor, Arcata", 1));

        VoteDone Confirmed(ProposeCorrection proposal, int results) => closed.Do(Secretary, proposal)
            .Do(President, new ConfirmCorrection(closed.Log[^1].Version + 1, results)).Now().Results[0];
    }

    [Fact]
    public void The_minutes_say_who_the_secretary_is() => Assert.Contains(
        ActionMinutesTests.Read(Called()), text => text.Contains("Mayor, Arcata (Secretary)", StringComparison.Ordinal));

    [Fact]
    public void The_log_says_that_the_secretary_entered_it()
    {
        var entered = Open().Do(Secretary, Aloud(Bea, Choice.Yes));

        Assert.Equal("Mayor, Biggs: Yes (entered by the secretary)", entered.View().Record[^1].Text);
        Assert.DoesNotContain(entered.View().Record, line => line.Text.Contains("clerk", StringComparison.Ordinal));
        Assert.DoesNotContain(ActionMinutesTests.Read(entered), text => text.StartsWith("Staff present", StringComparison.Ordinal));
        Assert.True(entered.View().BallotOf(1, Bea.Member)!.IsEnteredBySecretary);
        Assert.Equal(EnteredBy.Chair, entered.Now().Roll.EntryOf(Bea.Member, President.NameInLog));
    }

    [Fact]
    public void Neither_replaces_or_corrects_a_ballot_that_a_member_cast_herself() => Assert.All([Secretary, President], keeper =>
    {
        var voted = Members.Aggregate(Open(), (meeting, member) => meeting.Do(member, Votes(member, Choice.Yes)));

        voted.When(Votes(Bea, Choice.No), keeper).ThenRefused(MeetingRefusals.NotYourSeat);
        voted.When(Aloud(Bea, Choice.No) with { Replaces = true }, keeper).ThenRefused(EntryRefusals.VotedOnDevice);
        voted.When(new TakeOutBallot(1, Bea.Member, Choice.Yes), keeper).ThenNothing();
        voted.When(new MarkSilent(1, Bea.Member, Silence.Unreachable), keeper).ThenRefused(MeetingRefusals.VotedAlready);
    });

    [Fact]
    public void The_secretary_sees_no_hidden_ballot_even_after_she_voids_the_vote()
    {
        var voted = Open(TallyPolicy.AfterClose).Do(Bea, Votes(Bea, Choice.No));

        var seen = MeetingVisibility.For(Viewer(Secretary), voted.View())!;

        Assert.Null(seen.BallotOf(1, Bea.Member));
        Assert.Empty(seen.Session!.Vote!.Ballots);
        var voided = voted.Do(Secretary, new VoidVote(1, "Wrong words"));
        Assert.Null(MeetingVisibility.For(Viewer(Secretary), voided.View())!.BallotOf(1, Bea.Member));
    }

    [Fact]
    public void The_secretary_takes_the_chairs_steps_only_while_she_is_present_and_not_recused()
    {
        Called().Do(Secretary, new StepOut(Secretary.Member)).When(new FinishItem(), Secretary).ThenRefused(MeetingRefusals.NotPresent);
        Called().Do(Secretary, new Recuse(Secretary.Member, 1, "I own a nursery"))
            .When(new FinishItem(), Secretary).ThenRefused(MeetingRefusals.SeatRecused);
        Called().When(new FinishItem(), Bea).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
    }

    [Fact]
    public void The_secretary_enters_whom_the_members_name_to_preside()
    {
        var leaderless = Called().Do(Secretary, new Leave(President.Member)).Do(Secretary, new Leave(Vice.Member));

        Assert.Equal(Bea.Member, leaderless.Do(Secretary, new NameProTem(Bea.Member)).Now().Roll.Presiding);
    }

    [Fact]
    public void Whoever_entered_any_of_a_record_from_paper_does_not_confirm_it()
    {
        Actor.Person[] Confirmers(FakeMeeting meeting) => [.. Members.Where(one => meeting.RefusalOf(one, Confirm(meeting)) is null)];
        var byBoth = FromPaper(President, Secretary);

        Assert.Equal([President, Vice], Confirmers(FromPaper(Secretary, Secretary)));
        Assert.Equal([Vice, Secretary], Confirmers(FromPaper(President, President)));
        Assert.Equal([Vice], Confirmers(byBoth));
        byBoth.When(Confirm(byBoth), President).ThenRefused(LateRecordRefusals.EnteredItYourself);
    }

    [Fact]
    public void The_other_officers_are_asked_to_confirm_what_the_chair_entered()
    {
        var submitted = FromPaper(President, President);

        var told = Assert.IsType<NoticeAction.Notify>(Assert.Single(LateRecordNotices.When(submitted.Log[^1], submitted.View())));

        Assert.Equal("Mayor, Davis entered “June meeting” from paper. Read the record and confirm it.", told.Notice.Sentence);
        Assert.Equal(Secretary.Member, Assert.IsType<MeetingEvent.LateRecordSubmitted>(submitted.Log[^1].Event).Secretary);
    }

    private static FakeMeeting Planned(TallyPolicy tally = TallyPolicy.Live)
    {
        var group = new GroupFact("Women’s Caucus", GroupKind.Caucus)
        {
            Rules = BodyRules.OfTheLeague with { Tally = tally },
            Secretary = Secretary.Member,
            Seats = Members.ToImmutableSortedDictionary(
                one => one.Member.Value, one => new Held(one.Profile.Seats[0].Role, null, null), StringComparer.Ordinal),
        };
        var known = new FakeMeeting(new MeetingId("june").Stream).Knowing(Caucus.Stream, group);
        return Members.Aggregate(known, (meeting, one) => meeting.Knowing(one.Member.Stream, new MemberFact(one.Profile)))
            .Do(Secretary, new Schedule(Caucus, "June meeting", false, Starts, Hall))
            .Do(Secretary, new AddItem(Item(ItemKind.Action, "Trees"))).Do(Secretary, new PostAgenda());
    }

    private static FakeMeeting Called(TallyPolicy tally = TallyPolicy.Live) =>
        Members.Aggregate(Planned(tally).Do(Secretary, new OpenRoll(Caucus)),
                (meeting, one) => meeting.Do(Secretary, new CheckIn(one.Member, one.Member, false)))
            .Do(Secretary, new CallToOrder()).Do(Secretary, new CallItem(1));

    private static FakeMeeting Open(TallyPolicy tally = TallyPolicy.Live) => Called(tally)
        .Do(Secretary, Moves(Secretary, MotionKind.Main, Trees) with { SecondedBy = Bea.Member })
        .Do(Secretary, new OpenVote(1, VoteMethod.RollCall));

    private static FakeMeeting FromPaper(Actor.Person begins, Actor.Person submits)
    {
        var listed = Planned().At(Starts.AddDays(1)).Do(begins, Begin)
            .Do(submits, new ListLateAttendance([.. Members.Select(one => new LateAttendee(one.Member, one.Member, false))], []));
        return listed.Do(submits, new SubmitLateRecord(listed.Plan().LateRecord!.Version));
    }

    private static ConfirmLateRecord Confirm(FakeMeeting meeting) => new(meeting.Plan().LateRecord!.Version);

    private static EnterBallot Aloud(Actor.Person member, Choice choice) => new(1, member.Member, choice, 1, false);

    private static Actor.Person Person(string slug, string city, Role role, bool isSecretary = false) =>
        new(new(slug), new("Mayor", city, Duty.None, [new Seat(Caucus, role) { IsSecretary = isSecretary }]));
}
