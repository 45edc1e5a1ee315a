using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using static System.FormattableString;

namespace CalCities.Collab.Legislators;

using FakeHearing = FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent>;
using FakeLegislature = FakeAggregate<LegislatureDecider, LegislatureView, LegislatureCommand, LegislatureEvent>;

/// <summary>Assembly Appropriations has fifteen members in 2025–26, and four of them don't return.</summary>
public sealed class CommitteeSessionTests
{
    private const string Old = "20252026", Next = "20272028", Name = "Appropriations";

    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly BillId Bond = new("202720280AB1");
    private static readonly DateTimeOffset January = Noon(2027, 1, 20), March = Noon(2027, 3, 1);

    private static readonly LegislativeCommittee Fifteen = Of(1, 15), Eleven = Of(1, 11), Renamed = Of(5, 15);

    private static readonly FakeLegislature Seated = Do(SomeLegislators.Nobody, Extract(Old));
    private static readonly FakeLegislature NoList = Do(Seated, Extract(Next)).At(January);
    private static readonly FakeLegislature OldList = Do(Seated, Import(Fifteen), Extract(Next)).At(January);

    [Fact]
    public void A_list_that_gained_nobody_keeps_its_session_and_refuses_no_count()
    {
        var known = Do(OldList, Import(Eleven, Chamber.Assembly));

        Assert.Equal("20252026, 11 seats, no majority", Shown(known));
        Assert.Null(Report(known, MomentKind.Passed, 11, 4));
        Assert.Null(Report(known, MomentKind.Failed, 7, 4));
        Assert.Equal("20252026, 11 seats, no majority", Shown(Do(known.At(March), Import(Eleven))));
    }

    [Fact]
    public void An_old_list_gives_no_majority_for_a_new_bill_before_the_new_legislators_arrive() =>
        Assert.Equal("20252026, 15 seats, no majority", Shown(Do(Seated, Import(Fifteen))));

    [Theory]
    [InlineData(2026, 12, 1, null, "20252026, 11 seats, no majority")]
    [InlineData(2027, 1, 31, null, "20252026, 11 seats, no majority")]
    [InlineData(2027, 1, 31, Chamber.Senate, "20252026, 11 seats, no majority")]
    [InlineData(2027, 1, 31, Chamber.Assembly, "20272028, 11 seats, needs 6")]
    [InlineData(2027, 2, 1, null, "20272028, 11 seats, needs 6")]
    [InlineData(2028, 1, 10, null, "20272028, 11 seats, needs 6")]
    public void A_first_import_in_a_sessions_first_two_months_is_current_only_if_staff_say_so_of_its_house(
        int year, int month, int day, Chamber? current, string shown) =>
        Assert.Equal(shown, Shown(Do(NoList.At(Noon(year, month, day)), Import(Eleven, current))));

    [Fact]
    public void A_new_name_makes_a_list_current_from_February_and_before_then_if_staff_say_so()
    {
        Assert.Equal("20252026, 15 seats, no majority", Shown(Do(OldList, Import(Renamed))));
        Assert.Equal("20272028, 15 seats, needs 8", Shown(Do(OldList, Import(Renamed, Chamber.Assembly))));
        Assert.Equal("20272028, 15 seats, needs 8", Shown(Do(OldList.At(March), Import(Renamed))));
    }

    [Fact]
    public void A_list_that_only_loses_members_during_a_session_gives_no_majority_until_it_gains_one()
    {
        var shrunk = Do(NoList.At(March), Import(Of(1, 8)), Import(Of(1, 7)), Import(Of(1, 7)));

        Assert.Equal("20272028, 7 seats, no majority", Shown(shrunk));
        Assert.Equal("20272028, 8 seats, needs 5", Shown(Do(shrunk, Import(Of(2, 8)))));
    }

    [Fact]
    public void A_list_that_an_earlier_release_stamped_as_current_is_unconfirmed_where_nobody_could_know()
    {
        var stamped = Stamped(OldList.State, Eleven, January);
        var named = OldList.When(Import(Renamed, Chamber.Assembly), Staff).After.Log[^1];

        Assert.Equal("20272028, 11 seats, no majority", Shown(Stamped(NoList.State, Eleven, January)));
        Assert.Equal("20272028, 11 seats, no majority", Shown(stamped));
        Assert.Equal("20272028, 11 seats, no majority", Shown(Stamped(stamped, Eleven, March)));
        Assert.Equal("20272028, 15 seats, needs 8", Shown(Stamped(OldList.State, Renamed, March)));
        Assert.True(new CommitteeDating(stamped, Next, California.Day(January)).MustAsk(Renamed));
        Assert.Equal("20272028, 15 seats, needs 8", Shown(LegislatureView.Fold(stamped, named with { Time = January })));

        static LegislatureView Stamped(LegislatureView view, LegislativeCommittee list, DateTimeOffset time)
        {
            var stored = NoList.Given(new LegislatureEvent.CommitteesImported([list with { Years = Next }])).Log[^1];
            return LegislatureView.Fold(view, stored with { Time = time });
        }
    }

    [Fact]
    public void Staff_complete_a_list_and_confirm_it_and_that_holds_until_an_import_changes_its_members()
    {
        var whole = Do(OldList, [Import(Eleven), .. Enumerable.Range(16, 4).Select(Add)]);
        var confirmed = Do(whole, Check(whole, isConfirmed: true));

        Assert.Equal("20252026, 15 seats, no majority", Shown(whole));
        Assert.Equal("20272028, 15 seats, needs 8", Shown(Do(confirmed, Import(Eleven))));
        Assert.Null(Report(confirmed, MomentKind.Passed, 11, 4));
        Assert.Equal(HearingRefusals.NoMajority(8, 15), Report(confirmed, MomentKind.Passed, 6, 4));
        Assert.Equal("20252026, 14 seats, no majority", Shown(Do(confirmed, Import(Of(1, 10)))));
        Assert.Equal("20252026, 15 seats, no majority", Shown(Do(confirmed, Check(confirmed, isConfirmed: false))));
    }

    [Fact]
    public void A_list_that_staff_are_still_entering_by_hand_refuses_no_count()
    {
        var begun = Do(NoList, Add(1));

        Assert.Null(Report(begun, MomentKind.Passed, 11, 4));
        Assert.Equal("20272028, 1 seats, needs 1", Shown(Do(begun, Check(begun, isConfirmed: true))));
    }

    [Fact]
    public void Only_staff_confirm_a_list_and_only_the_one_that_they_saw()
    {
        var check = Check(OldList, isConfirmed: true);

        OldList.When(check, By.Person("mayor")).ThenRefused(LegislatorRefusals.OnlyStaff);
        Do(OldList, Add(16)).When(check, Staff).ThenRefused(LegislatorRefusals.MembersChanged);
        NoList.When(check, Staff).ThenRefused(LegislatorRefusals.NoMembers);
    }

    [Fact]
    public void A_colleagues_correction_of_a_seat_or_link_of_a_name_is_not_replaced_unseen()
    {
        var link = new NameLink(Next, Chamber.Assembly, "Primero", null, new("1"));
        var known = Do(OldList, Add(16), new LegislatureCommand.LinkName(link, IsRemoved: false));
        var chair = new LegislatureCommand.CorrectSeat(Add(16).Seat with { Role = CommitteeRole.Chair }, IsRemoved: false);

        known.When(chair with { Replaces = "" }, Staff).ThenRefused(LegislatorRefusals.SeatChanged);
        known.When(chair with { IsRemoved = true, Replaces = "Chair" }, Staff).ThenRefused(LegislatorRefusals.SeatChanged);
        known.When(chair with { Replaces = "Member" }, Staff).ThenRecorded(new LegislatureEvent.SeatCorrected(chair.Seat, false));
        known.When(new LegislatureCommand.LinkName(link with { Legislator = new("2") }, IsRemoved: false), Staff)
            .ThenRefused(LegislatorRefusals.LinkedMeanwhile);
    }

    private static DateTimeOffset Noon(int year, int month, int day) => California.At(new(year, month, day), new(12, 0));

    private static string NameOf(int district) => Invariant($"District {district}");

    private static LegislatorId IdOf(int district) => new(Invariant($"{district}"));

    private static LegislativeCommittee Of(int first, int count) => new(Chamber.Assembly, Name,
        [.. Enumerable.Range(first, count).Select(one => new CommitteeMember(IdOf(one), NameOf(one), default))]);

    private static LegislatureCommand.Observe Extract(string years) =>
        new([.. Enumerable.Range(1, 20).Select(one => SomeLegislators.Row(Invariant($"AD{one}"), $"Uno {NameOf(one)}", years: years))]);

    private static LegislatureCommand.ImportDetails Import(LegislativeCommittee list, Chamber? current = null) =>
        new([], [list], HasAllCommittees: true) { CurrentHouses = current is { } house ? [house] : [] };

    private static LegislatureCommand.CorrectSeat Add(int district) =>
        new(new(Chamber.Assembly, Name, IdOf(district), CommitteeRole.Member), IsRemoved: false);

    private static LegislatureCommand.CheckCommittee Check(FakeLegislature known, bool isConfirmed) =>
        new(Chamber.Assembly, Name, isConfirmed, known.State.Lookup().Committees.Single().InWords());

    private static FakeLegislature Do(FakeLegislature known, params LegislatureCommand[] commands)
    {
        foreach (var command in commands)
        {
            var decided = known.When(command, command is LegislatureCommand.Observe ? By.TheHub : Staff);
            Assert.Null(decided.Decision.Refusal);
            known = decided.After;
        }

        return known;
    }

    private static FakeHearing Hearing(LegislatureView known) => new FakeHearing(new HearingId("CX25-2027-01-19").Stream).At(January)
        .When(new HearingCommand.Observe(Name, [], [new(Bond, null, HearingStatus.Set, null)]), By.TheHub).After
        .Knowing(LegislatureId.California.Stream, new LegislatureFact(known));

    private static Refusal? Report(FakeLegislature known, MomentKind kind, int ayes, int noes) =>
        Hearing(known.State).When(new HearingCommand.Report(Bond, new(kind, ayes, noes, "")), Staff).Decision.Refusal;

    private static string Shown(FakeLegislature known) => Shown(known.State);

    private static string Shown(LegislatureView known)
    {
        var hearing = Hearing(known);
        var roster = known.Lookup().Committees.Single();
        var members = HearingMembers.Of(new(hearing.Stream.Key), hearing.State, known.Lookup());
        var majority = members is null ? "no majority" : Invariant($"needs {members.AyesToPass}");
        return Invariant($"{roster.Years}, {roster.Seats} seats, {majority}");
    }
}
