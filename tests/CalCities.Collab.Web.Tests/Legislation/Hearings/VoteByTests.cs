using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Hearings;

public sealed class VoteByTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly HearingId Hearing = HearingId.Of("CS75", California.Day(TestClock.Now).AddDays(30));

    protected override async Task Begin()
    {
        await DoOnce(Bill, new BillCommand.Observe(SomeBills.Observed));
        await DoOnce(Hearing, new HearingCommand.Observe("Senate Housing", [], [new(Bill, 1, HearingStatus.Set, null)]));
        await SignIn(await Hub.Join("davis", "Mayor", "Davis"));
        await Hub.CaughtUp();
    }

    [Theory]
    [InlineData(-7 * 24)]
    [InlineData(-1, "That leaves little time after this meeting.")]
    [InlineData(1, "That is before this meeting.")]
    public async Task An_agenda_warns_when_letters_are_due_before_its_meeting_or_soon_after(int hoursAfterDue, params string[] warnings)
    {
        var meets = LetterRules.Initial.Of(Hearing.Committee).DueFor(Hearing.Day).AddHours(hoursAfterDue);
        var clock = Render<VoteBy>(given => given.Add(one => one.Bill, Bill).Add(one => one.Meets, meets));

        await clock.WaitForElementAsync(".vote-by", Patience);
        await Shows(clock, ".warns", warnings);
    }
}
