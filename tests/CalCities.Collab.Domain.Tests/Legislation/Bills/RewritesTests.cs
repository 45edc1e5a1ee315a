using CalCities.Collab.Positions;

namespace CalCities.Collab.Bills;

using FakeBill = FakeAggregate<BillDecider, BillView, BillCommand, BillEvent>;

public sealed class RewritesTests
{
    private const string Trees = "Street trees: grants.", Fares = "Transit: fares.", Amended = "20250AB900198AMD";

    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Import = new Actor.Program("import");

    private static readonly PrintOutline Planting = Outline("Section 4799.12 of the Public Resources Code", "Cities plant shade trees.");
    private static readonly PrintOutline Riding = Outline("Section 99155 of the Public Utilities Code", "Students ride buses free.");

    private static readonly BillVersion First = SomeBills.Observed.Versions!.Value[0];
    private static readonly BillVersion Second = First with { Id = Amended, Order = 98, Action = "Amended Assembly", Subject = Fares };
    private static readonly BillObservation Retitled = SomeBills.Observed with { Versions = [First, Second] };

    private static readonly FakeBill Gutted =
        new FakeBill(SomeBills.Number.Id.Stream).When(new BillCommand.Observe(Retitled), Import).After;

    [Theory]
    [InlineData("Housing element: review.", "Housing elements: review.", false)]
    [InlineData("School finance:  necessary small schools.", "School finance: necessary small schools.", false)]
    [InlineData("California Mentor Peer Review Program for Teachers.",
        "California Peer Assistance and Review Program for Teachers.", false)]
    [InlineData("Housing.", "Housing: accessory dwelling units.", false)]
    [InlineData("Housing element: review.", "Housing: rent control.", true)]
    [InlineData("Gaming: Tribal-state gaming compacts.", "Gambling: operation of a contest or sweepstakes.", true)]
    public void Without_texts_the_subjects_words_decide(string before, string now, bool isRewrite) =>
        Assert.Equal(isRewrite, Rewrites.Since(Print(99, before), [Print(98, now)]));

    [Theory]
    [InlineData(true, false, false, false)]
    [InlineData(false, true, false, false)]
    [InlineData(false, false, true, false)]
    [InlineData(true, true, false, true)]
    [InlineData(true, false, true, true)]
    [InlineData(false, true, true, true)]
    public void With_texts_two_of_subject_sections_and_words_must_change(bool subject, bool sections, bool words, bool isRewrite)
    {
        var outline = new PrintOutline((sections ? Riding : Planting).Sections, (words ? Riding : Planting).Keywords);

        Assert.Equal(isRewrite, Rewrites.Since(Print(99, Trees, Planting), [Print(98, subject ? Fares : Trees, outline)]));
    }

    [Fact]
    public void An_omnibus_bill_that_gains_sections_at_its_front_stays_the_same_bill()
    {
        var before = Omnibus(100, 50) with { Keywords = Planting.Keywords };
        var now = Omnibus(1, 149) with { Keywords = Riding.Keywords };

        Assert.False(Rewrites.Since(Print(99, Trees, before), [Print(98, Trees, now)]));
    }

    [Theory]
    [InlineData(39, true)]
    [InlineData(40, false)]
    [InlineData(41, true)]
    [InlineData(PrintOutline.MaxSections - 1, true)]
    [InlineData(PrintOutline.MaxSections + 1, false)]
    public void An_outline_says_when_it_may_lack_sections(int count, bool hasAll) =>
        Assert.Equal(hasAll, Omnibus(1, count).HasAllSections());

    [Fact]
    public void An_outline_has_the_sections_and_the_words_that_tell_bills_apart() =>
        Assert.Equal(new("Public Resources Code 4799.12", "citi;plant;shade;tree"), Planting);

    [Fact]
    public void Staff_overrule_the_hub_either_way_and_the_position_follows()
    {
        var ordinary = Gutted.When(new BillCommand.RuleOnRewrite(Amended, IsRewrite: false, "Only the title changed."), Staff);
        var again = ordinary.After.When(new BillCommand.RuleOnRewrite(Amended, IsRewrite: true, "The text changed too."), Staff);

        Assert.Equal([Freshness.Replaced, Freshness.Stale, Freshness.Replaced],
            new[] { Gutted, ordinary.After, again.After }.Select(bill => FreshnessOf.Print(First.Id, bill.State.Prints)));
        Assert.Equal($"replaced:{Amended}", ordinary.Decision.Events.OfType<BillEvent.NewsRetracted>().Single().Retracted.Single().Key);
        Assert.Equal(BillNewsKind.Replaced, again.Decision.Events.SelectMany(told => told.News).Single().Kind);
        ordinary.After.When(new BillCommand.Observe(Retitled), Import).ThenNothing();
    }

    [Fact]
    public void Texts_that_come_later_can_take_a_gut_and_amend_back()
    {
        var worded =
            Retitled with { Words = [new(First.Id, "a", "") { Outline = Planting }, new(Amended, "b", "") { Outline = Planting }] };

        var told = Gutted.When(new BillCommand.Observe(worded), Import);

        Assert.Single(told.Decision.Events.OfType<BillEvent.NewsRetracted>());
        Assert.Equal((Amended, ""), (Rewrites.Last(Gutted.State.Prints), Rewrites.Last(told.After.State.Prints)));
    }

    [Fact]
    public void A_ruling_replaces_only_the_one_that_its_sender_saw()
    {
        var ruled = Gutted.When(new BillCommand.RuleOnRewrite(Amended, IsRewrite: false, "Same."), Staff).After;
        var other = new BillCommand.RuleOnRewrite(Amended, IsRewrite: true, "Another bill.");

        ruled.When(other with { Replaces = "" }, Staff).ThenRefused(Edits.SavedMeanwhile);
        var replaced = ruled.When(other with { Replaces = "An ordinary amendment: Same." }, Staff).After;
        Assert.Equal("A gut-and-amend: Another bill.", Rewrites.RulingOn(replaced.State, Amended));
    }

    [Fact]
    public void A_ruling_needs_staff_an_amendment_and_a_reason()
    {
        Gutted.When(new BillCommand.RuleOnRewrite(Amended, false, "Same."), By.Person("mayor")).ThenRefused(BillRefusals.OnlyStaffRule);
        Gutted.When(new BillCommand.RuleOnRewrite(First.Id, false, "Same."), Staff).ThenRefused(BillRefusals.NotAnAmendment);
        Gutted.When(new BillCommand.RuleOnRewrite(Amended, false, " "), Staff).ThenRefused(BillRefusals.RulingReason);
    }

    private static BillPrint Print(int order, string subject, PrintOutline? outline = null) =>
        new($"v{order}", order, default, "Amended", subject, default) { Outline = outline };

    private static PrintOutline Omnibus(int first, int count)
    {
        var leads = Enumerable.Range(first, count)
            .Select(number => FormattableString.Invariant($"Section {number} of the Education Code is amended to read:"));
        return PrintOutline.Of(new("", "", [], [.. leads.Select(lead => new BillSection("SEC. 1.", lead, []))]));
    }

    private static PrintOutline Outline(string section, string words) =>
        PrintOutline.Of(new("", "", [], [new("SECTION 1.", $"{section} is amended to read:", [$"This bill shall require that {words}"])]));
}
