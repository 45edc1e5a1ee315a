using static CalCities.Collab.Legislators.SomeLegislators;

namespace CalCities.Collab.Legislators;

using FakeLegislature = FakeAggregate<LegislatureDecider, LegislatureView, LegislatureCommand, LegislatureEvent>;

public sealed class CommitteeRosterTests
{
    private const string Next = "20272028";

    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly LegislatorId Primero = new("1"), Segundo = new("2");

    private static readonly LegislativeCommittee Rules = new(Chamber.Assembly, "Rules",
        [new(Primero, "Uno Primero", CommitteeRole.Chair), new(null, "Chuy Quinto", CommitteeRole.Member)]);

    private static readonly LegislatureCommand.ImportDetails Import = new([], [Rules], HasAllCommittees: false);

    private static readonly LegislatureCommand.Observe NextSession =
        new([Row("AD4", "Uno Primero", years: Next), Row("AD27", "Dos Segundo", years: Next)]);

    private static readonly UnmatchedLegislator Quinto =
        new("Chuy Quinto", "Quinto", new(Chamber.Assembly, 5), "ocd-person/5", Contact.None with { CapitolPhone = "916-555-0105" });

    [Fact]
    public void The_seat_of_a_member_who_moved_to_the_Senate_counts_until_staff_take_them_off()
    {
        var moved = new LegislatureCommand.Observe([Row("AD4", ""), Row("SD4", "Uno Primero")]);

        Assert.Equal("20252026, 2 seats: Chuy Quinto?; left: Uno Primero", Shown(Import, moved));
        Assert.Equal("20252026, 1 seats: Chuy Quinto?; left: ", Shown(Import, moved, Seat(Primero, CommitteeRole.NotAMember)));
    }

    [Fact]
    public void A_list_and_its_corrections_are_of_their_session_until_an_import_brings_a_new_member()
    {
        LegislatureCommand[] before = [Import, Seat(Segundo, CommitteeRole.Member), NextSession];
        var other = Import with { Committees = [Rules with { Name = "Water" }] };
        var named = Import with { Committees = [Rules with { Members = [Rules.Members[0], new(null, "Otro Sexto", default)] }] };

        Assert.Equal("20252026, 3 seats: Uno Primero, Chuy Quinto?, Dos Segundo; left: ", Shown([.. before, other]));
        Assert.Equal("20252026, 3 seats: Uno Primero, Chuy Quinto?, Dos Segundo; left: ", Shown([.. before, Import]));
        Assert.Equal("20272028, 2 seats: Uno Primero, Otro Sexto?; left: ", Shown([.. before, named]));
        Assert.Equal("20272028, 3 seats: Uno Primero, Otro Sexto?, Dos Segundo; left: ",
            Shown([.. before, named, Seat(Segundo, CommitteeRole.Member)]));
    }

    [Fact]
    public void A_list_that_an_earlier_version_stored_is_of_the_session_at_that_time()
    {
        var stored = After().Given(new LegislatureEvent.CommitteesImported([Rules])).When(NextSession, By.TheHub).After;

        Assert.Equal(Years, stored.State.Lookup().Committees.Single().Years);
    }

    [Fact]
    public void A_name_links_once_a_legislator_of_that_name_arrives() =>
        Assert.Equal("20252026, 2 seats: Uno Primero, Chuy Quinto; left: ",
            Shown(Import, new LegislatureCommand.Observe([Row("AD5", "Chuy Quinto")])));

    [Theory]
    [InlineData("AD5", "Jesus Quinto", true)]
    [InlineData("AD6", "Jesus Quinto", false)]
    [InlineData("AD5", "Otro Sexto", false)]
    public void Someone_left_out_gets_their_offices_and_seats_when_district_and_surname_fit(string seat, string name, bool fits)
    {
        var known = After(Import with { Unmatched = [Quinto] }, new LegislatureCommand.Observe([Row(seat, name)])).State.Lookup();
        var arrived = known.Find(new("4"))!;

        Assert.Equal((fits, fits, fits), (arrived.Contact == Quinto.Contact, known.SeatsOf(arrived).Any(), known.View.Unmatched.IsEmpty));
    }

    private static LegislatureCommand.CorrectSeat Seat(LegislatorId who, CommitteeRole role) =>
        new(new(Chamber.Assembly, "Rules", who, role), IsRemoved: false);

    private static FakeLegislature After(params LegislatureCommand[] commands) => commands.Prepend(Three)
        .Aggregate(Nobody, (known, command) => known.When(command, command is LegislatureCommand.Observe ? By.TheHub : Staff).After);

    /// <summary>A question mark follows a name that isn't linked.</summary>
    private static string Shown(params LegislatureCommand[] commands)
    {
        var roster = After(commands).State.Lookup().Committee(Chamber.Assembly, "Rules")!;
        var members = string.Join(", ", roster.Members.Select(one => one.Legislator is null ? $"{one.Name}?" : one.Name));
        return $"{roster.Years}, {roster.Seats} seats: {members}; left: {string.Join(", ", roster.Departed.Select(one => one.Name))}";
    }
}
