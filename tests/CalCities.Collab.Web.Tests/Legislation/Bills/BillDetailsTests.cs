using AngleSharp.Dom;
using Bunit;
using CalCities.Collab.Design;

namespace CalCities.Collab.Bills;

/// <summary>What the page of a bill shows, found as a screen reader finds it.</summary>
[Quick]
public sealed class BillDetailsTests : BunitContext
{
    private static readonly BillView Bill = SomeBills.After(SomeBills.Observed with
    {
        Authors =
        [
            .. SomeBills.Observed.Authors!.Value,
            new BillAuthor("Compañero", "Senate", Authorship.Author, false, 9, "REP"),
            new BillAuthor("Tercero", "Senate", Authorship.Coauthor, false, 1, "REP"),
        ],
    });

    [Fact]
    public void The_steps_say_in_words_what_their_colours_show()
    {
        var page = Status(Bill);

        Assert.Equal(
        [
            "Introduced Feb 19 , done", "Assembly policy Local Government Mar 3 , now", "Assembly fiscal , to come", "Assembly floor , to come",
            "Senate policy , to come", "Senate fiscal , to come", "Senate floor , to come", "Governor , to come",
        ], page.FindAll("ol.steps li").Select(Text));
        Assert.Equal(["Assembly policy Local Government Mar 3 , now"], page.FindAll("[aria-current=step]").Select(Text));
    }

    [Fact]
    public void A_step_that_was_left_out_says_so_and_what_a_dead_bill_did_not_reach_is_no_longer_to_come()
    {
        var died = SomeBills.Action(2026, 2, 2, 9, "Died on floor.", "Assembly", "Floor", null, "Died");
        var page = Status(Bill with { History = [.. Bill.History, died] });

        Assert.Equal(
        [
            "Introduced Feb 19 , done", "Assembly policy Feb 2, 2026 , done", "Assembly fiscal skipped",
            "Assembly floor Died Feb 2, 2026 , stopped here",
            "Senate policy , not reached", "Senate fiscal , not reached", "Senate floor , not reached", "Governor , not reached",
        ], page.FindAll("ol.steps li").Select(Text));
    }

    [Fact]
    public void Of_many_authors_the_heading_names_the_first_and_the_text_tab_has_all()
    {
        BillAuthor[] more =
            [new("Cuarta", "Assembly", Authorship.Author, false, 3, "D"), new("Quinto", "Senate", Authorship.Author, false, 4, "D")];
        var many = Bill with { Authors = [.. Bill.Authors, .. more] };

        Assert.Equal("Primero and Compañero", Authors(Bill, isWhole: false));
        Assert.Equal("Primero and 3 others", Authors(many, isWhole: false));
        Assert.Equal("Authors Primero, Compañero, Cuarta and Quinto Coauthors (1) Tercero", Authors(many, isWhole: true));
    }

    [Fact]
    public void A_roll_call_counts_those_listed_as_not_voting_and_says_when_the_motion_was_not_on_the_bill()
    {
        var call = Bill.RollCalls[0];
        call = call with { Motion = "Lay on the table.", Votes = [.. call.Votes!.Value, new("Cuarta", Ballot.NotVoting)] };

        Assert.EndsWith("Ayes 2, noes 1, not voting 1 · motion passed Lay on the table.",
            Text(Render<BillRollCalls>(p => p.Add(c => c.Bill, Bill with { RollCalls = [call] })).Find("summary")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_roll_call_opens_to_who_voted_how() =>
        Assert.Equal(
            "Assembly Local Government Mar 3, 2025 Ayes 2, noes 1, not voting 0 · motion passed Ayes (2) Primero, Segundo Noes (1) Tercero",
            Text(Render<BillRollCalls>(p => p.Add(c => c.Bill, Bill)).Find("details.rollcall")));

    [Fact]
    public void The_history_stands_newest_first_and_a_long_one_keeps_the_rest_a_click_away()
    {
        var actions = Enumerable.Range(1, 10)
            .Select(i => SomeBills.Action(2025, 3, i, i, $"Action {i}.", "Assembly", "Desk", null, "Pending Referral"));
        var page = History(Bill with { History = [.. actions] });

        Assert.Equal(["Mar 10, 2025 Action 10.", "Mar 9, 2025 Action 9."], page.FindAll("tbody tr").Take(2).Select(Text));
        Assert.All(page.FindAll("table"), table => Assert.Equal(["Date", "Action"], table.QuerySelectorAll("th[scope=col]").Select(Text)));
        Assert.Equal(["2 earlier actions"], page.FindAll("summary").Select(Text));
        Assert.Equal(["Mar 2, 2025 Action 2.", "Mar 1, 2025 Action 1."], page.FindAll("details tbody tr").Select(Text));
    }

    [Fact]
    public void The_version_that_made_another_bill_of_it_says_so_and_what_it_was_about_before()
    {
        var replaced = Bill.Versions[0] with { Id = "20250AB900198AMD", Order = 98, Action = "Amended Senate", Date = new DateOnly(2025, 6, 23), Subject = "Sweepstakes." };
        var first = SomeBills.Observed;
        var later = first with { AsOf = first.AsOf.AddDays(112), Subject = replaced.Subject, Versions = [replaced, Bill.Versions[0]] };
        var page = Versions(SomeBills.After(first, later));

        Assert.Equal(["Amended Senate Jun 23, 2025 ⚠ A different bill from here on (a “gut and amend”)",
            "Introduced Feb 19, 2025 Subject at the time: Street trees: grants."],
            page.FindAll("li").Select(Text));
    }

    [Fact]
    public void A_bill_of_which_little_is_told_says_what_will_stand_where()
    {
        var bare = SomeBills.After(SomeBills.Observed with { Subject = null, Authors = null, Versions = null, History = null });

        Assert.Equal("AB 9001", BillNames.WithSubject(bare));
        Assert.Equal("No version has been published yet.", Text(Versions(bare).Find("p.empty")));
        Assert.Single(History(bare).FindAll("p.empty"));
    }

    [Fact]
    public void What_the_extract_says_is_shown_as_text_and_never_as_markup()
    {
        var page = History(Bill with { History = [SomeBills.Action(2025, 3, 1, 1, "<script>alert(1)</script>", null, null, null, null)] });

        Assert.Empty(page.FindAll("img, script"));
        Assert.Equal("<script>alert(1)</script>", Text(page.Find("td:last-child")));
    }

    [Fact]
    public void A_rescinded_row_appears_in_the_history_in_its_place_and_marked()
    {
        var page = History(Bill with { Rescinded = [SomeBills.Action(2025, 2, 25, 2, "Died.", "Assembly", "Desk", null, "Died")] });

        Assert.Equal(
            ["Referred to Com. on L. GOV.", "Rescinded Died.", "From printer. May be heard in committee March 22."],
            page.FindAll("td:last-child").Take(3).Select(Text));
    }

    [Theory]
    [InlineData(SessionResult.Unconfirmed, "Session ended Nov 30, 2026", true)]
    [InlineData(SessionResult.Died, "Dead Session ended Nov 30, 2026", false)]
    public void After_its_session_the_status_says_so_with_the_last_known_step(SessionResult result, string status, bool mayHaveMoved)
    {
        var page = Status(Bill with { SessionEnd = new(new(2026, 11, 30), "Referred.", new(2025, 3, 3), result) });

        Assert.Equal(status, Text(page.Find(".now-at")));
        Assert.Equal("Last known step, Mar 3, 2025: Referred.", page.Find(".last-step").TextContent);
        Assert.Equal(mayHaveMoved, page.Markup.Contains("may have moved since", StringComparison.Ordinal));
        Assert.Empty(page.FindAll("[aria-current]"));
    }

    [Theory]
    [InlineData(11, "Next deadline, Mar 11, 2025: last day to pass the first house.")]
    [InlineData(10, "Its deadline was Mar 10, 2025: last day to pass the first house. The hub has not heard whether it met it.")]
    public void The_status_names_the_deadline_that_the_bill_must_meet(int day, string sentence) => Assert.Equal(
        $"{sentence} All deadlines", Text(Status(Bill, new CalendarEntry(CalendarDate.Floor, new(2025, 3, day))).Find(".next-deadline")));

    private IRenderedComponent<BillStatusCard> Status(BillView bill, params CalendarEntry[] dates)
    {
        var (today, calendar) = (new DateOnly(2025, 3, 11), new LegislativeCalendar([.. dates], 1));
        return Render<BillStatusCard>(card => card.Add(one => one.Bill, bill).Add(one => one.Today, today)
            .Add(one => one.Calendar, calendar)
            .Add(one => one.Outlook, BillOutlook.Of(bill, [], calendar, Kernel.California.EndOf(today))));
    }

    private IRenderedComponent<BillHistory> History(BillView bill) => Render<BillHistory>(p => p.Add(c => c.Bill, bill));

    private IRenderedComponent<BillVersions> Versions(BillView bill) => Render<BillVersions>(p => p.Add(c => c.Bill, bill));

    private string Authors(BillView bill, bool isWhole) => Text(Render<Card>(card => card.Add(c => c.Id, "card").Add(c => c.Title, "")
        .AddChildContent<BillAuthors>(p => p.Add(c => c.Bill, bill).Add(c => c.IsWhole, isWhole))).Find("section"));

    /// <summary>The words of an element, those of different elements apart.</summary>
    internal static string Text(IElement element) =>
        string.Join(' ', element.Descendants<IText>().SelectMany(text => text.Data.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
}
