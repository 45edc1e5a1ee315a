using static CalCities.Collab.Bills.SomeBills;

namespace CalCities.Collab.Bills;

public sealed class HearingsInHistoryTests
{
    /// <summary>The words of actions, each a month after the last from March 2025 on, and the hearings that they tell.</summary>
    public static TheoryData<string[], HistoricHearing[]> Histories => new()
    {
        { ["Referred to Com. on L. GOV."], [] },
        { ["Set for hearing March 12."], [On(2025, 3, 12, HearingNews.Set)] },
        { ["Set for hearing April 21 in HOUSING pending receipt."], [new(new(2025, 4, 21), "HOUSING", HearingNews.Set, "Assembly")] },
        {
            ["Set for hearing April 9.", "April 9 hearing postponed by committee.", "Set for hearing May 7."],
            [On(2025, 4, 9, HearingNews.Postponed), On(2025, 5, 7, HearingNews.Set)]
        },
        {
            ["Set for hearing June 16.", "June 16 set for first hearing canceled at the request of author."],
            [On(2025, 6, 16, HearingNews.Canceled)]
        },
        { ["May 11 hearing: Placed on APPR. suspense file."], [On(2025, 5, 11, HearingNews.OnSuspense)] },
        {
            ["May 11 hearing: Placed on APPR. suspense file.", "May 23 hearing: Held in committee and under submission."],
            [On(2025, 5, 11, HearingNews.OnSuspense), On(2025, 5, 23, HearingNews.Held)]
        },
        {
            ["Set for hearing April 2.", "From committee: Do pass and re-refer to Com. on APPR. with recommendation: To Consent Calendar. (Ayes 21. Noes 0.) (April 2). Re-referred to Com. on APPR."],
            [On(2025, 4, 2, HearingNews.Passed)]
        },
        { ["In committee: Set, first hearing. Failed passage. Reconsideration granted."], [On(2025, 3, 3, HearingNews.Failed)] },
        // On another day than the hearing's, which it doesn't tell.
        { ["In committee: Set, first hearing. Hearing canceled at the request of author."], [] },
        { ["Set for hearing January 14."], [On(2025, 1, 14, HearingNews.Set)] },
        { ["Set for hearing February 30.", "Set for hearing Smarch 3.", "Set for hearing soon."], [] },
    };

    [Theory, MemberData(nameof(Histories))]
    public void Hearings_are_told_by_the_words_of_the_history(string[] words, HistoricHearing[] hearings) =>
        Assert.Equal(hearings, HearingsInHistory.Of(After(Observed with
        {
            History = [.. words.Select((text, i) => Action(2025, 3 + i, 3, i + 1, text, "Assembly", "Committee", "CX15", "In Committee Process"))],
        })));

    [Fact]
    public void A_hearing_announced_in_December_for_January_is_in_the_next_year() =>
        Assert.Equal([On(2026, 1, 14, HearingNews.Set)], HearingsInHistory.Of(After(Observed with
        {
            History = [Action(2025, 12, 20, 1, "Set for hearing January 14.", "Assembly", "Committee", "CX15", "In Committee Process")],
        })));

    [Fact]
    public void A_hearing_names_the_house_that_had_the_bill_then() => Assert.Equal(
        ["Assembly Local Government", "Senate committee"],
        HearingsInHistory.Of(After(Observed with
        {
            History =
            [
                Action(2025, 3, 3, 1, "Referred to Com. on L. GOV.", "Assembly", "Committee", "CX15", "In Committee Process"),
                Action(2025, 4, 3, 2, "From committee: Do pass. (April 2).", "Assembly", "Floor", null, "In Floor Process"),
                Action(2025, 6, 3, 3, "Set for hearing June 10.", "Senate", "Rules", null, "Pending Referral"),
            ],
        })).Select(hearing => hearing.FullName));

    private static HistoricHearing On(int year, int month, int day, HearingNews news) =>
        new(new(year, month, day), "Local Government", news, "Assembly");
}
