using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Simulation.Deed;

namespace CalCities.Collab.Simulation;

/// <summary>Short stories about what follows from a correction.</summary>
public sealed class CorrectionConsequenceTests
{
    private const int Eq = 0, Board = 1, Assembly = 2, Support = 0, Oppose = 1, Petition = 0, ByOneVote = 1, Fails = 4, OnConsent = 2;

    private static readonly Actor Clerk = By.Person("clerk", Duty.Clerk);
    private static readonly MemberId Davis = new("davis"), Ojai = new("ojai"), Arcata = new("arcata"), Biggs = new("biggs");
    private static readonly MotionWords Watch = new(Position.Watch, "", "");
    private static readonly StreamId BoardsDocket = DocketId.Of(GroupId.Board).Stream;

    /// <summary>The first meeting that a story schedules for each.</summary>
    private static readonly MeetingId OfEq = new("eq-3"), OfBoard = new("board-3");

    private readonly League league = new();

    private PositionView Ab1 => league.PositionOn(League.Bills[0]);

    [Fact]
    public void The_Board_keeps_a_committee_s_last_recommendation_when_an_earlier_one_is_corrected()
    {
        Play(Eq, (Decide, Support), (Adjourn, 0), (Decide, Oppose), (Adjourn, 0));

        league.CorrectFact(OfEq, new RecordCorrection.Wording(Line<MeetingEvent.Moved>(OfEq), Watch));

        Assert.Equal([Position.Oppose], ForTheBoard());
    }

    [Fact]
    public void A_meeting_s_own_votes_are_not_said_to_rest_on_the_business_that_it_had_left()
    {
        Play(Eq, (Decide, Support));
        Play(Board, (Decide, Support), (Adjourn, 0));
        var done = league.Docket(GroupId.Board).Past.Single();

        var dealtWithAfterAll = new DocketCommand.CorrectMeeting(done.Meeting!.Value, [], [done.Source], [], IsResumed: false);
        Assert.Null(league.Hub.Send(BoardsDocket, dealtWithAfterAll, new Actor.Policy(KeepAgendasWhenMeetingsMove.Name, null)));

        Assert.DoesNotContain("stands as it was taken", Minutes(done.Meeting.Value), StringComparison.Ordinal);
    }

    [Fact]
    public void A_recommendation_that_the_Board_voted_down_does_not_come_back_when_a_later_one_is_withdrawn()
    {
        Play(Eq, (Decide, Support));
        league.Play(new(Decide, Board, Support, Fails));

        Play(Eq, (Decide, Oppose), (Deed.Void, 0));

        Assert.Empty(ForTheBoard());
    }

    [Fact]
    public void A_recommendation_that_staff_took_off_does_not_come_back_when_a_later_one_is_withdrawn()
    {
        Play(Eq, (Decide, Support), (Adjourn, 0));
        Assert.Null(league.Hub.Send(BoardsDocket, new DocketCommand.Strike(1), Clerk));

        Play(Eq, (Decide, Oppose), (Deed.Void, 0));

        Assert.Empty(ForTheBoard());
    }

    [Fact]
    public void The_Board_hears_of_a_correction_to_what_it_voted_on_though_the_committee_has_recommended_again()
    {
        Play(Eq, (Decide, Support));
        Play(Board, (Decide, Support));
        Play(Eq, (Decide, Oppose), (Adjourn, 0));

        league.CorrectFact(OfEq, new RecordCorrection.Wording(Line<MeetingEvent.Moved>(OfEq), Watch));

        Assert.Contains("stands as it was taken", Minutes(new("board-4")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_referral_is_announced_once_when_the_motion_under_it_is_corrected()
    {
        Play(Eq, (Deed.Move, Support), (Refer, 0), (Adjourn, 0));

        league.CorrectFact(OfEq, new RecordCorrection.Wording(Line<MeetingEvent.Moved>(OfEq), Watch));

        Assert.Single(league.Hub.Notices, tell => tell.Notice.Type == MeetingNotices.Result);
    }

    [Fact]
    public void A_position_moves_with_its_meeting_s_day_and_stays_the_same_decision()
    {
        Play(Board, (Decide, Support), (Adjourn, 0));
        var was = Ab1.InForce!;

        MoveBack(OfBoard, days: 1);

        Assert.Equal(was with { At = was.At.AddDays(-1) }, Ab1.InForce);
    }

    [Fact]
    public void The_Board_gets_the_other_recommendation_when_a_meeting_turns_out_to_be_the_earlier_one()
    {
        Play(Eq, (Decide, Support), (Adjourn, 0), (Decide, Oppose), (Adjourn, 0));

        MoveBack(new("eq-4"), days: 8);

        Assert.Equal([Position.Support], ForTheBoard());
    }

    [Fact]
    public void A_resolution_s_trail_moves_with_its_meeting_s_day()
    {
        Play(Assembly, (SubmitResolution, Petition), (Decide, 0), (Adjourn, 0));
        var was = league.Conference.Resolutions[0].Actions.Single();

        MoveBack(was.Meeting, days: 1);

        Assert.Equal([was with { At = was.At.AddDays(-1) }], league.Conference.Resolutions[0].Actions);
    }

    [Fact]
    public void That_a_resolution_was_amended_and_left_moves_with_the_day_and_goes_if_it_never_happened()
    {
        Play(Assembly, (SubmitResolution, Petition), (Amend, 0), (Adjourn, 0));
        var was = league.Conference.Resolutions[0].PutOff.Single();

        MoveBack(was.Meeting, days: 1);
        Assert.Equal([was with { At = was.At.AddDays(-1) }], league.Conference.Resolutions[0].PutOff);

        league.CorrectFact(was.Meeting, new RecordCorrection.NeverHappened(Line<MeetingEvent.Moved>(was.Meeting)));
        Assert.Empty(league.Conference.Resolutions[0].PutOff);
    }

    [Fact]
    public void The_main_motion_is_pending_again_when_a_referral_that_was_just_announced_turns_out_to_have_failed()
    {
        Play(Eq, (Deed.Move, Support));
        league.Play(new(Refer, Eq, 0, ByOneVote));

        league.CorrectFact(OfEq, new RecordCorrection.Ballot(1, Ojai, Choice.No));

        Assert.Equal(MotionKind.Main, league.View(OfEq).Session!.Top?.Kind);
        Assert.Empty(league.Docket(League.Housing).Entries);
    }

    [Fact]
    public void A_referral_that_turns_out_to_have_just_carried_ends_its_item()
    {
        league.Play(new(Refer, Eq, 0, Fails));

        league.CorrectFact(OfEq, new RecordCorrection.Ballot(1, Biggs, Choice.Yes));
        Play(Eq, (Adjourn, 0));

        Assert.Equal(["Topic 1 on the docket of housing"], Waiting());
    }

    [Fact]
    public void An_item_from_the_docket_waits_again_when_its_postponement_is_voided_after_the_meeting()
    {
        Play(Eq, (SendMotion, 0), (Postpone, 0), (Adjourn, 0));

        league.CorrectFact(OfEq, new RecordCorrection.Void(1));

        Assert.Equal(["Motion of thread-1 on eq-4"], Waiting());
    }

    [Fact]
    public void A_postponed_motion_that_a_later_vote_settled_stays_settled_when_its_meeting_is_corrected()
    {
        Play(Board, (SendMotion, 0), (WriteItem, 0), (Postpone, 0), (Decide, Support), (Adjourn, 0), (Schedule, 40));

        league.CorrectFact(OfBoard, new RecordCorrection.SentTo(Line<MeetingEvent.Moved>(OfBoard), null, new("board-5")));

        Assert.Empty(Waiting());
        Assert.DoesNotContain("stands as it was taken", Minutes(OfBoard), StringComparison.Ordinal);
    }

    [Fact]
    public void A_postponed_motion_goes_back_to_its_meeting_when_the_vote_that_settled_it_is_voided()
    {
        Play(Eq, (SendMotion, 0), (WriteItem, 0), (Postpone, 0), (Decide, Support), (Adjourn, 0), (Schedule, 0));

        league.CorrectFact(OfEq, new RecordCorrection.Void(2));

        Assert.Equal(["Motion of thread-1 on eq-4", "Topic 1 on eq-5"], Waiting());
    }

    [Fact]
    public void A_proposed_motion_joins_the_item_on_its_bill_that_a_correction_carries_over()
    {
        Play(Eq, (Decide, Support), (Adjourn, 0), (Schedule, 40), (SendMotion, 0));

        league.CorrectFact(OfEq, new RecordCorrection.Void(1));

        var item = Assert.Single(league.View(new("eq-4")).Plan!.Items).Text;
        Assert.Equal(("Topic 1", "Motion of thread-1"), (item.Title, item.Motions().Single().Title));
    }

    [Fact]
    public void A_proposed_motion_that_a_vote_settled_stays_settled_after_a_mistaken_adjournment()
    {
        Play(Eq, (WriteItem, 0), (Post, 0), (SendMotion, 0), (Decide, Support), (Adjourn, 0));

        league.CorrectFact(OfEq, new RecordCorrection.NeverHappened(Line<MeetingEvent.Adjourned>(OfEq)));
        Play(Eq, (Adjourn, 0));

        Assert.Empty(league.Docket(League.Eq).Entries);
    }

    [Fact]
    public void A_referral_goes_to_the_body_that_was_meant_which_cannot_be_its_own()
    {
        Play(Eq, (Refer, 0), (Adjourn, 0));
        var fact = new RecordCorrection.SentTo(Line<MeetingEvent.Moved>(OfEq), GroupId.Board, null);
        Assert.Equal(MeetingRefusals.NoSuchBody, Validate(fact with { Group = League.Eq }));

        league.CorrectFact(OfEq, fact);

        Assert.Equal(["Topic 1 on the docket of board"], Waiting());
    }

    [Fact]
    public void An_item_waits_on_the_docket_when_the_meeting_that_it_was_really_postponed_to_is_over()
    {
        Play(Eq, (Postpone, 0), (Adjourn, 0), (Schedule, 0), (Decide, 0), (Adjourn, 0), (Post, 0));

        league.CorrectFact(OfEq, new RecordCorrection.SentTo(Line<MeetingEvent.Moved>(OfEq), null, new("eq-5")));

        Assert.Equal(["Topic 1 on the docket of eq", "AB 1: recommendation of Environmental Quality on the docket of board"], Waiting());
    }

    [Fact]
    public void A_recusal_from_before_the_call_to_order_stays_when_the_member_s_attendance_is_corrected()
    {
        OpenRoll(Davis, Ojai, Arcata, Biggs);
        Enter(new MeetingCommand.Recuse(Biggs, 1, "Owns land"), new MeetingCommand.CallToOrder());

        league.CorrectFact(OfEq, new RecordCorrection.Attended(Biggs, Biggs, IsRemote: true, null, null));

        Assert.NotNull(league.View(OfEq).Session!.Roll.RecusalOf(Biggs, 1));
    }

    [Fact]
    public void Only_an_officer_can_turn_out_to_have_presided_in_an_officer_s_place()
    {
        Play(Eq, (Decide, Support));

        Assert.Equal(CorrectionRefusals.CouldNotPreside,
            Validate(new RecordCorrection.Presided(Line<MeetingEvent.CalledToOrder>(OfEq), Biggs)));
    }

    [Fact]
    public void The_chair_pro_tem_who_was_meant_also_called_the_meeting_to_order()
    {
        OpenRoll(Arcata, Biggs);
        Enter(new MeetingCommand.NameProTem(Arcata), new MeetingCommand.CallToOrder());

        league.CorrectFact(OfEq, new RecordCorrection.Presided(Line<MeetingEvent.ProTemNamed>(OfEq), Biggs));

        var roll = league.View(OfEq).Session!.Roll;
        Assert.Equal((Biggs, Biggs), (roll.ProTem, roll.Presiding));
    }

    [Fact]
    public void An_item_that_was_pulled_and_called_cannot_go_back_on_the_calendar()
    {
        league.Play(new(WriteItem, Eq, 0, OnConsent));
        OpenRoll(Davis, Ojai, Arcata);
        Enter(new MeetingCommand.CallToOrder(), new MeetingCommand.PullItem(1, Ojai), new MeetingCommand.CallItem(1));

        Assert.Equal(CorrectionRefusals.TakenUpByItself, Validate(new RecordCorrection.NeverHappened(Line<MeetingEvent.ItemPulled>(OfEq))));
    }

    [Fact]
    public void A_forgotten_recusal_from_a_pulled_item_stands_under_that_item_and_not_under_the_calendar()
    {
        league.Play(new(WriteItem, Eq, 0, OnConsent));
        league.Play(new(WriteItem, Eq, 1, OnConsent));
        OpenRoll(Davis, Ojai, Arcata, Biggs);
        Enter(new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(1), new MeetingCommand.PullItem(1, Ojai),
            new MeetingCommand.FinishItem(), new MeetingCommand.CallItem(1));

        league.CorrectFact(OfEq, new RecordCorrection.Recusal(Biggs, 1, "Owns land"));

        Assert.Matches("pulled.* 1. AB 1: Topic 1.*Recusal. Mayor, Biggs", Minutes(OfEq));
    }

    private void Play(int body, params (Deed Deed, int Which)[] steps)
    {
        foreach (var (deed, which) in steps)
            league.Play(new(deed, body, which, How: 0));
    }

    private void OpenRoll(params MemberId[] present)
    {
        Play(Eq, (WriteItem, 0), (Post, 0));
        league.Hub.WaitUntil(league.View(OfEq).Plan!.Starts);
        Enter([new MeetingCommand.OpenRoll(League.Eq), .. present.Select(one => new MeetingCommand.CheckIn(one, one, IsRemote: false))]);
    }

    private void Enter(params MeetingCommand[] commands) =>
        Assert.All(commands, command => Assert.Null(league.Hub.Send(OfEq.Stream, command, Clerk)));

    private Refusal? Validate(RecordCorrection fact) =>
        league.Hub.Send(OfEq.Stream, new MeetingCommand.ProposeCorrection(fact, "A slip"), Clerk);

    private void MoveBack(MeetingId meeting, int days) => league.CorrectFact(meeting,
        new RecordCorrection.Time(Line<MeetingEvent.CalledToOrder>(meeting), ActionMinutes.Began(league.View(meeting)).AddDays(-days)));

    private long Line<TEvent>(MeetingId meeting) => league.Hub.LogOf(meeting.Stream).First(step => step.Event is TEvent).Version;

    private string Minutes(MeetingId meeting) =>
        string.Join(' ', ActionMinutes.Of(league.View(meeting), League.Names).Select(block => block.Text));

    private Position?[] ForTheBoard() => [.. league.Docket(GroupId.Board).Waiting.Select(entry => entry.Item.Recommends?.Position)];

    private string[] Waiting() => [.. BusinessChecks.Places(league).Select(place => $"{place.Item.Title} on {place}")];
}
