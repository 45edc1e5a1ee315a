using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Letters;

/// <summary>What a letter can still do, by where the bill is and by the day.</summary>
public sealed class LetterWayTests
{
    private static readonly DateOnly Thursday = new(2025, 4, 10);

    private static BillPlace Before(string house, string? secondary, string? location, string status) => new(house, secondary, location, status, "", null, null);

    [Fact]
    public void A_committee_hears_it_and_the_page_says_by_when_the_letter_must_be_there()
    {
        // Assembly Local Government: Thursday of the week before the hearing, 5 p.m.
        var way = LetterWay.Now(Heard("April 16"), California.At(Thursday, new(16, 0)));

        Assert.Equal(new Addressee(AddresseeKind.Committee, "CX15", "Assembly Local Government Committee"), way.To);
        Assert.Equal("The Assembly Local Government Committee hears it on Apr 16, 2025. Letters are due Apr 10, 2025, 5:00 p.m. (estimated).", way.Words);
        Assert.Empty(way.Still);
    }

    /// <summary>The Assembly announces no hearing in a bill's history; staff may have set another hour for letters.</summary>
    [Fact]
    public void A_hearing_that_the_hub_knows_counts_before_the_history()
    {
        var due = California.At(Thursday, new(12, 0));
        HearingList Known(HearingStatus standing) => new([new(new("CX15-2025-04-23"), "Assembly Local Government", new(9, 30), "", false, due, true, null, 1, [new(SomeBills.Number.Id, "AB 9001", standing, null, true, true)])]);

        Assert.Equal((due, "The Assembly Local Government Committee hears it on Apr 23, 2025. Letters are due Apr 10, 2025, 12:00 p.m."), Of(HearingStatus.Set));
        Assert.Equal("The Assembly Local Government Committee hears it on Apr 16, 2025. Letters are due Apr 10, 2025, 5:00 p.m. (estimated).", Of(HearingStatus.Postponed).Words);
        // The history still says that it is set for the day on which staff have called it off.
        Assert.StartsWith("The Assembly Local Government Committee has the bill; no hearing is announced.", Of(HearingStatus.Cancelled, "April 23").Words, StringComparison.Ordinal);

        (DateTimeOffset? Due, string Words) Of(HearingStatus standing, string told = "April 16") => LetterWay.Now(Heard(told), California.At(Thursday, new(9, 0)), Known(standing)) is var way ? (way.Due, way.Words) : default;
    }

    [Fact]
    public void After_the_deadline_it_says_what_is_still_possible()
    {
        var way = LetterWay.Now(Heard("April 16"), California.At(Thursday, new(17, 1)));

        Assert.Equal("Letters to the Assembly Local Government Committee were due Apr 10, 2025, 5:00 p.m. (estimated); it hears the bill on Apr 16, 2025.", way.Words);
        Assert.Equal(3, way.Still.Length);
        Assert.NotNull(way.To);   // the letter can still be sent
    }

    [Fact]
    public void Without_a_hearing_the_committee_s_rule_is_given_as_an_estimate_until_staff_check_it()
    {
        var bill = SomeBills.After(SomeBills.Observed);
        const string Words = "The Assembly Local Government Committee has the bill; no hearing is announced. "
            + "Letters are due Thursday of the week before the hearing, 5 p.m.";

        Assert.Equal([$"{Words} (estimated).", Words], [CheckedIn(2024), CheckedIn(2025)]);

        string CheckedIn(int year) => LetterWay.Now(bill, California.At(Thursday, new(9, 0)),
            rules: new(LetterRules.Initial.ByStaff.Add("CX15", LetterRules.Initial.Of("CX15") with { Year = year }))).Words;
    }

    public static TheoryData<string, string?, string?, string, string?, string> Places => new()
    {
        { "Senate", "Floor", "Third Reading", "In Floor Process", "Senate", "The Senate votes on it next." },
        { "Assembly", "Desk", null, "Pending Referral", null, "No committee has the bill yet." },
        { "Governor", null, null, "Enrolled", "Governor", "The bill is headed to the Governor" },
        { "Assembly", "E&E", "Enrollment", "Passed", "Governor", "The bill is headed to the Governor" },
        { "Assembly", "E&E", "Engrossing", "In Desk Process", null, "The bill is between steps." },
        { "Governor", null, null, "Vetoed", null, "AB 9001 was vetoed." },
        { "Secretary of State", null, null, "Chaptered", null, "AB 9001 is now law." },
        { "Assembly", "Committee", "CX15", "Died", null, "AB 9001 has died." },
    };

    [Theory, MemberData(nameof(Places))]
    public void Who_has_the_bill_is_written_to(string house, string? secondary, string? location, string status, string? to, string words)
    {
        var way = LetterWay.Now(SomeBills.After(SomeBills.Observed) with { Place = Before(house, secondary, location, status) }, California.At(Thursday, new(9, 0)));

        Assert.Equal(to, way.To?.Name);
        Assert.StartsWith(words, way.Words, StringComparison.Ordinal);
    }

    [Fact]
    public void After_a_veto_nobody_is_sent_to_the_floor_where_the_bill_waits()
    {
        var way = LetterWay.Now(SomeBills.After(SomeBills.Observed, SomeBills.Vetoed), California.At(new(2025, 10, 15), new(9, 0)));

        Assert.Equal((null, "AB 9001 was vetoed. Letters are closed."), (way.To, way.Words));
    }

    [Theory]
    [InlineData("2025-05-14", "The Governor has until May 14, 2025 to sign", 0)]
    [InlineData("2025-05-15", "The signing period ended on May 14, 2025.", 2)]
    public void The_Governor_s_days_are_counted_from_the_presentation(string today, string words, int still)
    {
        var bill = SomeBills.After(SomeBills.Observed with
        {
            AsOf = SomeBills.Observed.AsOf.AddDays(90),
            Place = Before("Governor", null, null, "Enrolled"),
            History = SomeBills.Observed.History!.Value.Add(SomeBills.Action(2025, 5, 2, 4, "Enrolled and presented to the Governor at 3 p.m.", "Governor", null, null, "Enrolled")),
        });

        var way = LetterWay.Now(bill, California.At(DateOnly.ParseExact(today, "yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture), new(12, 0)));

        Assert.StartsWith(words, way.Words, StringComparison.Ordinal);
        Assert.Equal(still, way.Still.Length);
    }

    [Fact]
    public void A_resolution_never_goes_to_the_Governor()
    {
        var bill = SomeBills.After(SomeBills.Observed);

        Assert.Equal(["Assembly Local Government Committee", "Assembly", "Senate", "Governor"], LetterWay.All(bill, default).Select(to => to.Name));
        Assert.DoesNotContain(LetterWay.Governor, LetterWay.All(bill with { Number = bill.Number! with { Measure = "ACR" } }, default));
    }

    [Fact]
    public void A_committee_that_is_to_hear_it_next_can_be_written_to_already()
    {
        HearingRow Hears(string hearing, string committee, HearingStatus standing) =>
            new(new(hearing), committee, null, "", false, California.At(Thursday, new(12, 0)), true, null, 1, [new(SomeBills.Number.Id, "AB 9001", standing, null, true, true)]);
        HearingList known = new(
        [
            Hears("CX25-2025-04-09", "Assembly Appropriations", HearingStatus.Set), Hears("CX15-2025-04-16", "Assembly Local Government", HearingStatus.Set),
            Hears("CX08-2025-04-23", "Assembly Housing", HearingStatus.Postponed), Hears("CX25-2025-04-30", "Assembly Appropriations", HearingStatus.Set),
        ]);

        Assert.Equal(["Assembly Local Government Committee", "Assembly", "Senate", "Governor", "Assembly Appropriations Committee"],
            LetterWay.All(SomeBills.After(SomeBills.Observed), California.At(Thursday, new(9, 0)), known).Select(to => to.Name));
        Assert.DoesNotContain("Assembly Appropriations Committee",
            LetterWay.All(SomeBills.After(SomeBills.Observed), California.At(Thursday, new(9, 0)), known with { Rows = known.Rows.RemoveAt(3) }).Select(to => to.Name));
    }

    [Fact]
    public void Nobody_is_promised_a_letter_on_what_no_committee_will_ever_have()
    {
        var bill = SomeBills.After(SomeBills.Observed);
        var adopted = LetterWay.Now(bill with { Number = bill.Number! with { Measure = "ACR" }, Place = Before("Assembly", "E&E", "Enrollment", "Passed") }, default);
        var rule = LetterWay.Now(bill with { Number = bill.Number! with { Measure = "RULE" }, Place = Before("", null, null, "Under way"), Facts = new("Air Resources Board", "", null, "") }, default);

        Assert.Equal((null, "ACR 9001 was adopted. Letters are closed."), (adopted.To, adopted.Words));
        Assert.Equal((null, "Letters open once league staff say who gets them."), (rule.To, rule.Words));
    }

    [Theory]
    [InlineData("Committee", "CX15", " The Assembly Local Government Committee has the bill.")]
    [InlineData("Floor", null, " The Assembly has the bill.")]
    public void A_hearing_today_is_named_wherever_the_last_extract_has_the_bill(string secondary, string? location, string rest)
    {
        var bill = SomeBills.After(SomeBills.Observed) with { Place = Before("Assembly", secondary, location, "In Committee Process") };

        Assert.Equal($"The Assembly Housing Committee hears it today.{rest}", LetterWay.Now(bill, Noon, InHousing(Thursday)).Words);
    }

    [Fact]
    public void Another_committees_hearing_is_named_also_when_letters_to_it_are_late() => Assert.EndsWith(
        "The Assembly Housing Committee hears it on Apr 11, 2025; letters to it were due Apr 3, 2025, 12:00 p.m.",
        LetterWay.Now(SomeBills.After(SomeBills.Observed), Noon, InHousing(Thursday.AddDays(1))).Words, StringComparison.Ordinal);

    [Fact]
    public void A_bill_that_waits_for_referral_and_has_a_hearing_takes_letters_to_that_committee()
    {
        var bill = SomeBills.After(SomeBills.Observed) with { Place = Before("Assembly", "Desk", null, "Pending Referral") };

        Assert.Equal("Assembly Housing Committee", LetterWay.Now(bill, Noon, InHousing(Thursday.AddDays(1))).To?.Name);
    }

    [Theory]
    [InlineData(OutcomeKind.Passed, null)]
    [InlineData(OutcomeKind.Failed, null)]
    [InlineData(OutcomeKind.OnSuspense, "CX15")]
    [InlineData(OutcomeKind.TestimonyOnly, "CX15")]
    public void A_committee_that_is_done_with_the_bill_gets_no_new_letter(OutcomeKind result, string? to)
    {
        var row = InHousing(Thursday).Rows[0] with { Hearing = HearingId.Of("CX15", Thursday), Committee = "Assembly Local Government" };
        HearingList heard = new([row with { Bills = [row.Bills[0] with { Outcome = new(result, Certainty.Confirmed, null, null) }] }]);
        var bill = SomeBills.After(SomeBills.Observed);

        Assert.Equal(to, LetterWay.Now(bill, Noon, heard).To?.Code);
        Assert.Equal(result != OutcomeKind.Passed, LetterWay.All(bill, Noon, heard).Any(one => one.Code == "CX15"));
    }

    private static DateTimeOffset Noon => California.At(Thursday, new(12, 0));

    private static HearingList InHousing(DateOnly day) => new(
    [
        new(HearingId.Of("CX10", day), "Assembly Housing", null, "", false, Noon.AddDays(-7), true, null, 1,
            [new(SomeBills.Number.Id, "AB 9001", HearingStatus.Set, null, true, true)]),
    ]);

    private static BillView Heard(string day) => SomeBills.After(SomeBills.Observed with
    {
        AsOf = SomeBills.Observed.AsOf.AddDays(1),
        History = SomeBills.Observed.History!.Value.Add(SomeBills.Action(2025, 3, 20, 4, $"Set for hearing {day}.", "Assembly", "Committee", "CX15", "In Committee Process")),
    });
}
