using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Bills;

public sealed class BillNoticesTests
{
    private static readonly BillId Trees = SomeBills.Number.Id;

    [Theory]
    [InlineData(14, false, true)]
    [InlineData(15, false, false)]
    [InlineData(15, true, true)]
    public void An_amendment_is_news_for_two_weeks_or_when_staff_enter_it_and_is_always_remembered(int age, bool byStaff, bool isTold)
    {
        var day = California.Day(By.Start).AddDays(-age);
        var print = new BillVersion("98AMD", 98, day, "Amended", null, null, null, null, null, null, null);
        var actor = byStaff ? By.Person("staff", Duty.Staff) : By.TheHub;

        var actions = BillNotices.When(Now<BillEvent>(Trees.Stream, new BillEvent.Printed(print), actor));

        var tell = actions.Cast<NoticeAction.Notify>().ToList();
        Assert.Equal([(isTold, "print:98AMD", new ToldOnce()), (isTold, "print:98AMD", new ToldOnce("agenda"))],
            tell.Select(one => (!one.To.IsNobody, one.Notice.Key, one.Once)));
        Assert.All(tell, one => Assert.Equal($"/bills/{Trees}/changes", one.Notice.Address));
    }

    [Fact]
    public void A_moved_hearing_is_told_to_the_followers_of_the_bill_and_of_the_committee_and_implies_the_new_date()
    {
        var actions = Listed("CX15-2025-03-18", HearingStatus.Moved);

        const string Sentence = "The hearing on AB 9001 was moved. Check the new date.";
        Assert.Equal(
            [$"tell followers/bill/{Trees}: {Sentence}", $"tell followers/committee/CX15 except followers/bill/{Trees}: {Sentence}"],
            actions.Lines());
        var once = new ToldOnce { Topic = new("hearing/2025-03-18/CX15", "off"), Implies = new("hearing/2025-03-25/CX15", "set") };
        Assert.Equal([once, once with { Scope = "committee" }], actions.Cast<NoticeAction.Notify>().Select(tell => tell.Once));
    }

    [Theory, InlineData("CX15-2025-03-10"), InlineData("AFLOOR-2025-03-18")]
    public void A_past_hearing_and_a_floor_session_are_not_told(string hearing) => Assert.Empty(Listed(hearing, HearingStatus.Set));

    private static NoticeAction[] Listed(string hearing, HearingStatus standing)
    {
        var listed = new HearingEvent.Listed(ListSource.Extract, [new(Trees, "AB 9001", null, standing, new(2025, 3, 25), standing)], null);
        return [.. BillNotices.When(Now<HearingEvent>(new HearingId(hearing).Stream, listed, By.TheHub))];
    }

    private static Recorded<TEvent> Now<TEvent>(StreamId stream, TEvent happened, Actor by) =>
        new(stream, 2, 2, new("now"), 0, by.NameInLog, By.Start, happened);
}
