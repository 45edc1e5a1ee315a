using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;
using Position = CalCities.Collab.Voting.Position;

namespace CalCities.Collab.Bills;

/// <summary>Where the pages of a bill and its hearing ask or warn, so that nobody is misled.</summary>
public sealed class BillPageWarningsTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static DateOnly Today => California.Day(TestClock.Now);
    private GroupId housing;
    private MemberId staff, davis;

    private BillId Bill => OwnBill.Number.Id;

    protected override async Task Begin()
    {
        housing = await Hub.Found("hced", "Housing");
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        davis = await Hub.Join("davis", "Mayor", "Davis");
        await Do(Bill, new BillCommand.Observe(OwnBill));
    }

    [Fact]
    public async Task A_member_outside_the_committee_reads_that_it_is_discussing_the_bill_and_nothing_of_its_thread()
    {
        var thread = new ThreadId("ours");
        await SignIn(davis);
        var page = Render<BillDiscussion>(p => p.Add(c => c.Bill, Bill));
        await Shows(page, ".empty", "No discussion yet. Committee members can start one.");

        await Send<ThreadCommand, ThreadEvent>(staff, thread, new ThreadCommand.Open(housing, Bill, "Our strategy", Readers.GroupOnly));
        await Shows(page, ".empty", "Housing is discussing this bill in a discussion that only the group and league staff can read.");
        Assert.DoesNotContain("strategy", page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(thread.Value, page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_a_letter_was_sent_the_page_says_so_before_another_one_to_the_same_committee()
    {
        await Send<PositionCommand, PositionEvent>(
            staff, PositionId.Of(Bill), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3"));
        LetterCommand[] commands =
        [
            new LetterCommand.Begin(new(AddresseeKind.Committee, "CX15", "Assembly Local Government Committee"), "City of Davis"),
            .. LetterText.FieldsOf(LetterText.Blank).Select(field => new LetterCommand.Fill(1, field.Name, "Trees.")),
            new LetterCommand.Fill(1, LetterText.Signer, "Mayor"), new LetterCommand.Authorise(1, new(AuthorityKind.Council, Today)),
            new LetterCommand.Finish(1), new LetterCommand.MarkSent(1, California.Day(TestClock.Now)),
        ];
        foreach (var command in commands)
            await Send(davis, CityLettersId.Of(new("davis"), Bill), command);
        await SignIn(davis);

        var page = Render<BillLetters>(p => p.Add(c => c.Bill, SomeBills.After(OwnBill)));

        await Shows(page, "form [role=note]", "Your city already sent its letter to the Assembly Local Government Committee.");
        await Shows(page, "form button:not(.primary)", "Write another letter");
        await page.InvokeAsync(() => page.Find("#letter-to").Change(page.FindAll("#letter-to option")[1].GetAttribute("value")));
        await Shows(page, "form [role=note]");
        await Shows(page, "form button.primary", "Write our city’s letter");
    }

    [Theory]
    [InlineData("CX15", "1:30", "Saved. Lists and calendars show 1:30 p.m.")]
    [InlineData("CX10", "Upon adjournment", "Saved. With no start time, calendars show it as an all-day event.")]
    public async Task Staff_read_how_a_hearings_time_was_understood(string committee, string typed, string answer)
    {
        await SignIn(staff);
        var hearing = HearingId.Of(committee, Today.AddDays(7));
        var page = Render<EditHearing>(p => p.Add(c => c.Hearing, hearing).Add(c => c.View, HearingView.Nothing));

        await page.InvokeAsync(() => page.Find("#keep-time").Change(typed));
        await page.InvokeAsync(() => page.Find("form").Submit());

        await Shows(page, "[role=status]", answer);
    }

    [Fact]
    public async Task A_count_that_contradicts_the_result_is_questioned_before_anyone_sees_it()
    {
        var hearing = HearingId.Of("CX15", Today.AddDays(-1));
        await Do(hearing, new HearingCommand.Observe("", [new("9 a.m.", "", "")], [new(Bill, null, HearingStatus.Set, null)]));
        await SignIn(staff);
        var page = Render<HearingReportPage>(p => p.Add(c => c.Id, hearing.Value));
        await Press(page, $"Report on {OwnBill.Number}");

        await Report("Passed", "3", "9");
        await Shows(page, ".desk .refusal", "A motion needs more ayes than noes to pass. Are the two counts swapped? "
            + "Correct them, or go back and report “Failed”.");
        await Press(page, "No, go back");
        await Report("Failed", "9", "3");
        await Shows(page, ".desk .refusal", "It failed with more ayes than noes? That happens when the ayes are not a majority of "
            + "all members. Check the counts, then confirm.");
        await Shows(page, ".moments b");
        await Press(page, "Yes, it failed 9–3");
        await Shows(page, ".moments b", "Failed 9–3");

        async Task Report(string result, string ayes, string noes)
        {
            await Press(page, result);
            await page.InvokeAsync(() => page.Find("#ayes").Change(ayes));
            await page.InvokeAsync(() => page.Find("#noes").Change(noes));
            await Press(page, "Yes, report it");
        }
    }

    private static async Task Press<T>(IRenderedComponent<T> page, string name) where T : IComponent
    {
        await page.WaitForAssertionAsync(
            () => Assert.Contains(name, page.FindAll("button:not([aria-disabled])").Select(Words), StringComparer.Ordinal), Patience);
        await page.InvokeAsync(() => page.FindAll("button").First(button => Words(button) == name).Click());
    }

    private async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(
            Caller.InProcess(by), to, new CommandId(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
}
