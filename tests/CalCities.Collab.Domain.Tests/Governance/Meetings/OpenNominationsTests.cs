using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>Where an officer can't be elected on the floor.</summary>
public sealed class OpenNominationsTests
{
    private static readonly GroupFact Division = EqGroup with { Kind = GroupKind.Division };
    private static readonly OpenNominations ForDirector = new(new("Director", Role.Member));

    [Fact]
    public void Not_on_the_consent_calendar() =>
        Opened(RollOf(Division)).Do(Chair, new CallItem(2)).When(ForDirector, Chair).ThenRefused(FloorElectionRefusals.OnCalendar);

    [Fact]
    public void Not_where_the_agenda_was_posted_late()
    {
        var scheduled = Around(Division).Do(Chair, new Schedule(Eq, "June meeting", false, By.Start.AddHours(1), Hall));

        Opened(Prepared(scheduled).Do(Clerk, new OpenRoll(Eq))).Do(Chair, new CallItem(4))
            .When(ForDirector, Chair).ThenRefused(FloorElectionRefusals.AgendaWasLate);
    }

    [Fact]
    public void Not_where_officers_are_appointed_or_cities_vote_or_several_hold_the_office()
    {
        Refusal? In(GroupFact group) => OnSb54.KnowingNow(Eq.Stream, group).RefusalOf(Chair, ForDirector);

        Assert.Null(In(Division));
        Assert.Equal(ElectionRefusals.Appointed, In(EqGroup));
        Assert.Equal(FloorElectionRefusals.CitiesVote, In(EqGroup with { Kind = GroupKind.GeneralAssembly }));
        Assert.Equal(FloorElectionRefusals.SeveralSeats,
            In(Division with { Officers = [new(Ana.Member, Role.Member, "Director", false)] }));
    }
}
