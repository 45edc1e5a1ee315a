using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using static CalCities.Collab.Bills.Histories;

namespace CalCities.Collab.Counts;

using FakeCount = FakeAggregate<CountDecider, CountView, CountCommand, CountEvent>;

public sealed class BillRouteTests
{
    private const string InHousing = "Assembly|Committee|CX10|In Committee Process";
    private const string Twice = $"2025-03-10|Re-referred to Coms. on  H. & C.D. and  L. GOV. pursuant to Assembly Rule 96.|{InHousing}";

    private static readonly DateOnly Heard = Day("2025-04-09");
    private static readonly DateTimeOffset Evening = California.At(Heard, new(18, 0));
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);

    private static readonly FakeCount Blank =
        new FakeCount(CountId.Of(SomeBills.Number.Id).Stream).Knowing(SomeBills.Number.Id.Stream, new BillFact("AB 9001", "Trees."));

    [Theory]
    [InlineData(true, "", "CX25", RouteSource.Fiscal)]
    [InlineData(false, "", "", RouteSource.Fiscal)]
    [InlineData(null, "", "", RouteSource.Unknown)]
    [InlineData(null, "Do pass and re-refer to L. GOV.", "CX15", RouteSource.Report)]
    [InlineData(true, "do pass as amended, re-referred to the Committee on Local Government", "CX15 CX25", RouteSource.Report)]
    [InlineData(null, "Do pass to Approps, on consent", "CX25", RouteSource.Report)]
    [InlineData(false, "Re-refer to Com. on Rev. & Tax.", "CX19", RouteSource.Report)]
    [InlineData(false, "The author took amendments to health coverage", "", RouteSource.Fiscal)]
    [InlineData(false, "Re-refer to the select committee", "", RouteSource.Unknown)]
    public void After_a_report_from_the_room_its_words_and_the_fiscal_mark_say_what_is_next(
        bool? isFiscal, string details, string committees, RouteSource source)
    {
        var route = BillRoute.Of(InCommittee(isFiscal), [Passed("CX10", Confirmed with { Details = details })], Evening, CountView.Empty)!;

        Assert.Equal((committees, source, source == RouteSource.Unknown), (Codes(route), route.Source, route.NeedsChoice));
    }

    [Fact]
    public void A_double_referral_names_the_next_committee_until_that_has_had_the_bill()
    {
        var amended = After(Twice, $"2025-03-20|Re-referred to Com. on  H. & C.D.|{InHousing}");
        var second = After(Twice, $"2025-04-01|From committee: Do pass and re-refer to Com. on L. GOV.|{InPolicy}");
        var rescinded = After(Twice, $"2025-03-20|Referral to Com. on L. GOV. rescinded.|{InHousing}");

        Assert.Equal("CX10 CX15 CX25 AFLOOR SFLOOR", Tabs(amended, []));
        Assert.Equal("CX15 CX25 AFLOOR SFLOOR CX10", Tabs(amended, [Passed("CX10", Confirmed)]));
        Assert.Equal("CX25 AFLOOR SFLOOR CX15", Tabs(second, [Passed("CX15", Confirmed)]));
        Assert.Equal("CX25", Codes(BillRoute.Of(rescinded, [], Evening, CountView.Empty)!));
        Assert.Equal("Assembly Appropriations Committee",
            Venue.AllOf(InCommittee(true), [Passed("CX10", Confirmed)], Evening, CountView.Empty).First().InWords);
    }

    [Fact]
    public void The_floor_follows_the_fiscal_committee() =>
        Assert.StartsWith("AFLOOR ", Tabs(After(ToFiscal), [Passed("CX25", Confirmed)]), StringComparison.Ordinal);

    [Fact]
    public void Staff_choose_correct_and_take_back_the_next_committee_until_the_Legislature_says()
    {
        var chosen = Blank.When(new CountCommand.ChooseNext("CX10", "Judiciary", ""), Staff).After;
        var corrected = chosen.When(new CountCommand.ChooseNext("CX10", BillRoute.Floor, "Judiciary"), Staff).After;
        var takenBack = chosen.When(new CountCommand.ChooseNext("CX10", "", "Judiciary"), Staff).After;
        var official = Confirmed with { Certainty = Certainty.Official, Roll = SomeCommittee.Roll(Heard, 1, "Do pass.", 9, 2) };

        Assert.Equal(("CX13", RouteSource.Staff), Route(chosen, Confirmed));
        Assert.Equal(("", RouteSource.Staff), Route(corrected, Confirmed));
        Assert.Equal(("", RouteSource.Unknown), Route(takenBack, Confirmed));
        Assert.Equal(("", RouteSource.Motion), Route(chosen, official));
        Assert.Equal(("CX15 CX25", RouteSource.Motion), Route(chosen, official with { GoesTo = "Local Government, then Appropriations" }));
        chosen.When(new CountCommand.ChooseNext("CX10", "Health", ""), Staff).ThenRefused(Edits.SavedMeanwhile);

        static (string, RouteSource) Route(FakeCount count, HearingOutcome result)
        {
            var route = BillRoute.Of(InCommittee(null), [Passed("CX10", result)], Evening, count.State)!;
            return (Codes(route), route.Source);
        }
    }

    [Theory]
    [InlineData("CX10", "Environmental Quality")]
    [InlineData("CX13", "Judiciary")]
    [InlineData("AFLOOR", "Judiciary")]
    public void The_next_committee_is_another_of_the_same_house(string after, string name) =>
        Blank.When(new CountCommand.ChooseNext(after, name, ""), Staff).ThenRefused(CountRefusals.BadNext);

    private static HearingOutcome Confirmed => new(OutcomeKind.Passed, Certainty.Confirmed, 9, 2);

    private static BillView InCommittee(bool? isFiscal)
    {
        var bill = After($"2025-03-10|Re-referred to Com. on H. & C.D.|{InHousing}");
        return bill with { Versions = [bill.Versions[0] with { Fiscal = isFiscal, Appropriation = null }] };
    }

    private static HearingRow Passed(string committee, HearingOutcome outcome) =>
        new(HearingId.Of(committee, Heard), "Assembly Housing", null, "", false, Evening.AddDays(-7), true, null, 1,
            [new(SomeBills.Number.Id, "AB 9001", HearingStatus.Set, null, true, true) { Outcome = outcome }]);

    private static string Codes(BillRoute route) => string.Join(' ', route.Committees.Select(committee => committee.Code));

    private static string Tabs(BillView bill, HearingRow[] hearings) =>
        string.Join(' ', Venue.AllOf(bill with { RollCalls = [] }, hearings, Evening, CountView.Empty).Select(venue => venue.Location));
}
