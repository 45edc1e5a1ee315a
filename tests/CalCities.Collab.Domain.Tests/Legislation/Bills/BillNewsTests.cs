namespace CalCities.Collab.Bills;

/// <summary>What of a bill is told to those who follow it, and that it is told once however the Legislature says it.</summary>
public sealed class BillNewsTests
{
    [Theory]
    [InlineData("Set for hearing April 15.", "Committee", "CX10", "In Committee Process", BillNewsKind.HearingSet, "HearingSet:2025-04-15:2025-04-01", "CX10")]
    [InlineData("April 15 hearing postponed by committee.", "Committee", "CX10", "In Committee Process", BillNewsKind.HearingPostponed, "HearingPostponed:2025-04-15:2025-04-01", "CX10")]
    [InlineData("April 15 set for first hearing canceled at the request of author.", "Committee", "CX10", "In Committee Process", BillNewsKind.HearingCanceled, "HearingCanceled:2025-04-15:2025-04-01", "CX10")]
    [InlineData("May 12 hearing: Placed on APPR. suspense file.", "Committee", "CX25", "In Committee Process", BillNewsKind.OnSuspense, "OnSuspense:2025-05-12:2025-04-01", "CX25")]
    [InlineData("Read third time. Passed. Ordered to the Senate. (Ayes 77. Noes 0. Page 1200.)", "Floor", null, "Passed", BillNewsKind.PassedHouse, "PassedHouse:Assembly:2025-04-01", null)]
    [InlineData("Approved by the Governor.", null, null, "Signed by Governor", null, null, null)]
    [InlineData("Chaptered by Secretary of State - Chapter 623, Statutes of 2025.", null, null, "Chaptered", BillNewsKind.Chaptered, "Chaptered", null)]
    [InlineData("Vetoed by Governor.", null, null, "Vetoed", BillNewsKind.Vetoed, "Vetoed", null)]
    [InlineData("From Assembly without further action.", null, null, "Died", BillNewsKind.Died, "Died", null)]
    [InlineData("Enrolled and presented to the Governor at 4 p.m.", null, null, "Enrolled", BillNewsKind.Enrolled, "Enrolled", null)]
    [InlineData("Read first time. To print.", "Desk", null, "Pending Referral", null, null, null)]
    [InlineData("Referred to Com. on L. GOV.", "Committee", "CX16", "In Committee Process", null, null, null)]
    public void An_action_is_told_by_what_it_does_to_the_bill(string text, string? secondary, string? location, string status, BillNewsKind? kind, string? key, string? committee)
    {
        var told = new BillEvent.HistoryTold([new(new(2025, 4, 1), 1, text, null, "Assembly", secondary, location, status)]).News;

        Assert.Equal(kind is { } what ? [(what, key!, committee)] : [], told.Select(news => (news.Kind, news.Key, news.Committee)));
    }

    /// <summary>In the Legislature's own words.</summary>
    [Theory]
    [InlineData("In committee: Set, first hearing. Hearing canceled at the request of author.", "CX18", BillNewsKind.HearingCanceled, "HearingCanceled:2025-07-01", "CX18")]
    [InlineData("In committee: Hearing postponed by committee.", "CX18", BillNewsKind.HearingPostponed, "HearingPostponed:2025-07-01", "CX18")]
    [InlineData("In committee: Set, first hearing. Referred to APPR. suspense file.", "CX25", BillNewsKind.OnSuspense, "OnSuspense:2025-07-01", "CX25")]
    [InlineData("In committee: Referred to suspense file.", "CS61", BillNewsKind.OnSuspense, "OnSuspense:2025-07-01", "CS61")]
    [InlineData("In committee: Set, first hearing. Failed passage.", "CX18", BillNewsKind.FailedInCommittee, "FailedInCommittee:2025-07-01", "CX18")]
    [InlineData("In committee: Set, first hearing. Failed passage. Reconsideration granted.", "CX18", BillNewsKind.FailedInCommittee, "FailedInCommittee:2025-07-01", "CX18")]
    [InlineData("In committee: Held under submission.", "CX25", BillNewsKind.HeldInCommittee, "HeldInCommittee:2025-07-01", "CX25")]
    [InlineData("May 16 hearing: Held in committee and under submission.", "CS61", BillNewsKind.HeldInCommittee, "HeldInCommittee:2025-05-16", "CS61")]
    [InlineData("From committee: Do pass and re-refer to Com. on PUB. S. (Ayes 15. Noes 0.) (July 8). Re-referred to Com. on PUB. S.", "CS72", BillNewsKind.PassedCommittee, "PassedCommittee:2025-07-08", "CS48")]
    [InlineData("From committee: Amend, and do pass as amended and re-refer to Com. on APPR. (Ayes 6. Noes 0.) (July 15).", "CS61", BillNewsKind.PassedCommittee, "PassedCommittee:2025-07-15", "CS48")]
    [InlineData("From committee: Be adopted. Ordered to Third Reading. (Ayes 11. Noes 0.) (June 30).", "CS61", BillNewsKind.PassedCommittee, "PassedCommittee:2025-06-30", "CS48")]
    [InlineData("From committee: That the Senate amendments be concurred in. (Ayes 20. Noes 0.) (September 11).", "CS61", BillNewsKind.PassedCommittee, "PassedCommittee:2025-09-11", "CS48")]
    [InlineData("From committee: Be ordered to second reading pursuant to Senate Rule 28.8.", "CS61", BillNewsKind.PassedCommittee, "PassedCommittee:2025-07-01", "CS48")]
    [InlineData("From committee with author's amendments. Read second time and amended. Re-referred to Com. on RLS.", "CS58", null, null, null)]
    [InlineData("From committee chair, with author's amendments: Amend, and re-refer to Com. on L. GOV. Read second time and amended.", "CX15", null, null, null)]
    public void What_a_committee_did_is_told_with_its_day_and_also_to_those_who_follow_that_committee(string text, string location, BillNewsKind? kind, string? key, string? committee)
    {
        var told = new BillEvent.HistoryTold([Referred, new(new(2025, 7, 1), 2, text, null, "Senate", "Committee", location, "In Committee Process")]).News;

        Assert.Equal(kind is { } what ? [(what, key!, committee)] : [], told.Select(news => (news.Kind, news.Key, news.Committee)));
    }

    /// <summary>A feed's reader would meet old entries as new ones.</summary>
    [Fact]
    public void What_the_hub_learnt_to_read_later_moves_none_of_the_news_that_feeds_have_told() =>
        Assert.Equal([BillNewsKind.PassedHouse, BillNewsKind.PassedCommittee], new BillEvent.HistoryTold(
        [
            Referred,
            new(new(2025, 6, 10), 2, "From committee: Do pass. To Consent Calendar. (Ayes 14. Noes 0.) (June 10).", null, "Senate", "Floor", "Second Reading", "In Floor Process"),
            new(new(2025, 6, 16), 3, "Read third time. Passed. Ordered to the Assembly. (Ayes 36. Noes 0.)", null, "Senate", "Desk", null, "Passed"),
        ]).News.Select(news => news.Kind));

    [Fact]
    public void The_same_action_with_its_page_added_later_has_the_same_key() =>
        Assert.Equal(KeyOf("Read third time. Passed. (Ayes 77. Noes 0.)"), KeyOf("Read third time.  Passed. (Ayes 77. Noes 0. Page 1200.)"));

    [Theory]
    [InlineData(99, "Introduced", 0)]
    [InlineData(98, "Amended Assembly", 1)]
    [InlineData(97, "Enrolled", 0)]
    [InlineData(96, null, 0)]
    public void An_amended_print_is_told_and_no_other(int order, string? action, int told) =>
        Assert.Equal(told, new BillEvent.Printed(new($"v{order}", order, new(2025, 4, 1), action, null, null, null, null, null, null, null)).News.Length);

    [Theory]
    [InlineData("Chaptered", BillNewsKind.Chaptered)]
    [InlineData("Vetoed", BillNewsKind.Vetoed)]
    [InlineData("Died", BillNewsKind.Died)]
    [InlineData("Passed", null)]
    [InlineData(null, null)]
    public void Where_an_extract_has_no_history_the_bills_place_tells_its_end_under_the_same_key(string? status, BillNewsKind? kind) =>
        Assert.Equal(kind is { } what ? [(what, what.ToString())] : [], new BillEvent.Placed(new("Secretary of State", null, null, status, "Chaptered", null, null)).News.Select(news => (news.Kind, news.Key)));

    [Theory]
    [InlineData("Set for hearing April 15.", "2025-04-29", true)]
    [InlineData("Set for hearing April 15.", "2025-04-30", false)]
    [InlineData("Set for hearing June 15.", "2025-06-01", true)]   // it is still to come
    [InlineData("In committee: Held under submission.", "2025-04-15", true)]
    [InlineData("In committee: Held under submission.", "2025-04-16", false)]
    [InlineData("Vetoed by Governor.", "2025-04-16", false)]
    [InlineData("Enrolled and presented to the Governor at 4 p.m.", "2025-04-16", false)]
    [InlineData("Read third time. Passed. (Ayes 77. Noes 0.)", "2025-04-16", false)]
    public void What_happened_more_than_two_weeks_ago_is_no_news(string action, string today, bool isNew)
    {
        var status = action.Split(' ')[0] switch { "Vetoed" => "Vetoed", "Enrolled" => "Enrolled", "Read" => "Passed", _ => "In Committee Process" };
        var told = Assert.Single(new BillEvent.HistoryTold([new(new(2025, 4, 1), 1, action, null, "Assembly", "Committee", "CX15", status)]).News);

        Assert.Equal(isNew, told.IsNewOn(DateOnly.Parse(today, System.Globalization.CultureInfo.InvariantCulture)));
        var printed = new BillEvent.Printed(new("v98", 98, new(2025, 4, 1), "Amended Assembly", null, null, null, null, null, null, null));
        Assert.All(new[] { printed, printed with { IsReplacement = true } }, print => Assert.False(print.News.Single().IsNewOn(new(2025, 4, 16))));
    }

    private static BillAction Referred => new(new(2025, 5, 14), 1, "Referred to Com. on G.O.", null, "Senate", "Committee", "CS48", "In Committee Process");

    private static string KeyOf(string action) => new BillEvent.HistoryTold([new(new(2025, 4, 1), 1, action, null, "Assembly", "Floor", null, "Passed")]).News.Single().Key;
}
