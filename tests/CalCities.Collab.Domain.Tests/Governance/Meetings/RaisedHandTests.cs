using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>The chair gives the floor to a member who raised a hand.</summary>
public sealed class RaisedHandTests
{
    private static readonly MeetingCommand.RecognizeMember Hand = new(Ana.Member);

    [Fact]
    public void A_member_who_never_asked_gets_the_floor_in_one_step_and_a_second_press_changes_nothing()
    {
        OnSb54.When(Hand, Chair).ThenRecorded(
            new MeetingEvent.AskedToSpeak(1, Ana.Member, "Mayor, Arcata", "", Side.Comment), new MeetingEvent.Recognised(1, 180));
        OnSb54.Do(Chair, Hand).When(Hand, Chair).ThenNothing();
    }

    [Fact]
    public void A_member_on_the_list_leaves_it_and_the_others_keep_their_places()
    {
        var listed = OnSb54.Do(Ben, new MeetingCommand.AskToSpeak(Ben.Member, Side.For))
            .Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.Against));

        listed.When(Hand, Chair).ThenRecorded(new MeetingEvent.Recognised(2, 180));
        Assert.Equal([Ben.Member], listed.Do(Chair, Hand).Now().Speakers.Waiting.Select(speaker => speaker.Seat!.Value));
    }

    [Fact]
    public void Whoever_had_the_floor_is_done() =>
        OnSb54.Do(Chair, new MeetingCommand.RecognizeMember(Ben.Member)).When(Hand, Chair).ThenRecorded(
            new MeetingEvent.AskedToSpeak(2, Ana.Member, "Mayor, Arcata", "", Side.Comment),
            new MeetingEvent.SpeechEnded(1, 1), new MeetingEvent.Recognised(2, 180));

    [Fact]
    public void Only_the_chair_gives_the_floor_and_only_to_a_member_who_takes_part()
    {
        OnSb54.When(Hand, Staff).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
        OnSb54.When(Hand, ViceChair).ThenRefused(MeetingRefusals.AnotherPresides);
        OnSb54.When(new MeetingCommand.RecognizeMember(Outsider.Member), Chair).ThenRefused(MeetingRefusals.NoSuchSeat);
        OnSb54.Do(Ana, new MeetingCommand.StepOut(Ana.Member)).When(Hand, Chair)
            .ThenRefused(new("NotPresent", "Mayor, Arcata is not present. Check them in on the roll first."));
        OnSb54.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Owns a landfill")).When(Hand, Chair)
            .ThenRefused(new("SeatRecused", "Mayor, Arcata is recused from this item and can't take part in it."));
    }

    [Fact]
    public void Nobody_gets_the_floor_during_a_vote_or_once_debate_is_closed()
    {
        var closed = Debated.WithMotion(Moves(Cal, MotionKind.CallTheQuestion)).VotedBy(Choice.Yes).After;

        Assert.Equal(("VoteOpen", "DebateClosed"), (VoteOpen.RefusalOf(Chair, Hand)?.Code, closed.RefusalOf(Chair, Hand)?.Code));
    }

    [Fact]
    public void A_late_press_does_not_cut_off_a_speaker_whom_the_chair_has_not_seen() =>
        OnSb54.Do(Chair, new MeetingCommand.RecognizeMember(Ben.Member))
            .When(Hand with { On = Scene.For(Hand, OnSb54.Now()) }, Chair)
            .ThenRefused(MeetingRefusals.MovedOn("The speaker has changed"));

    [Fact]
    public void A_refusal_about_another_member_names_them()
    {
        var ask = new MeetingCommand.AskToSpeak(Ana.Member, Side.For);
        var sits = InSession.Do(Ana, new MeetingCommand.Leave(Ana.Member))
            .Do(Clerk, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false));

        OnSb54.Do(Ana, ask).When(ask, Clerk).ThenRefused(MeetingRefusals.OnTheListFor("Mayor, Arcata"));
        RollOpen.When(new MeetingCommand.StepOut(Ana.Member), Clerk).ThenRefused(MeetingRefusals.NotPresentFor("That member"));
        sits.When(new MeetingCommand.Return(Ana.Member), Clerk).ThenRefused(MeetingRefusals.NotSteppedOut);
    }
}
