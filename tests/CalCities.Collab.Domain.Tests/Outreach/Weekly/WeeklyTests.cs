using CalCities.Collab.Inbox;

namespace CalCities.Collab.Weekly;

public sealed class WeeklyTests
{
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly DateOnly Monday = California.MondayOf(California.Day(By.Start));
    private static readonly FakeAggregate<WeeklyDecider, WeeklyView, WeeklyCommand, WeeklyEvent> None = new(WeeklyId.League.Stream);

    [Fact]
    public void A_week_has_one_paragraph_which_staff_can_correct_and_remove()
    {
        var written = None.When(new WeeklyCommand.WriteParagraph(Monday.AddDays(6), "Welcome back. "), Staff)
            .ThenRecorded(new WeeklyEvent.ParagraphWritten(Monday, "Welcome back."));
        written.When(new WeeklyCommand.WriteParagraph(Monday, "Welcome back."), Staff).ThenNothing();

        Assert.Equal("Hello.", written.When(new WeeklyCommand.WriteParagraph(Monday, "Hello."), Staff).After.State.ParagraphOf(Monday));
        Assert.Equal("", written.When(new WeeklyCommand.WriteParagraph(Monday, " "), Staff).After.State.ParagraphOf(Monday));
        Assert.Equal("", written.State.ParagraphOf(Monday.AddDays(7)));
    }

    [Fact]
    public void Only_staff_write_it_briefly_and_before_its_week_is_over()
    {
        var longest = new string('a', WeeklyDecider.MaxLength);
        None.When(new WeeklyCommand.WriteParagraph(Monday, longest), Staff).ThenRecorded(new WeeklyEvent.ParagraphWritten(Monday, longest));
        None.When(new WeeklyCommand.WriteParagraph(Monday, $"{longest}a"), Staff).ThenRefused(WeeklyRefusals.TooLong);
        None.When(new WeeklyCommand.WriteParagraph(Monday.AddDays(-1), "Late."), Staff).ThenRefused(WeeklyRefusals.WeekIsOver);
        None.When(new WeeklyCommand.WriteParagraph(Monday, "Hi."), By.Person("clerk", Duty.Clerk)).ThenRefused(WeeklyRefusals.OnlyStaff);
    }

    [Fact]
    public void Every_day_is_in_exactly_one_email_and_a_page_has_all_that_its_week_s_email_had()
    {
        var emails = Enumerable.Range(0, 5).Select(week => WeekPeriod.OfEmail(Monday.AddDays(7 * week))).ToList();
        foreach (var day in Enumerable.Range(0, 28).Select(Monday.AddDays))
        {
            var email = Assert.Single(emails, one => one.Has(day));
            Assert.All(Enumerable.Range(0, 7), later => Assert.True(WeekPeriod.OfPage(email.Monday.AddDays(later)).Has(day)));
        }
    }

    [Theory]
    [InlineData(false, null, null, true)]
    [InlineData(false, "mine", false, false)]
    [InlineData(true, null, null, false)]
    [InlineData(true, "mine", null, true)]
    [InlineData(true, null, true, true)]
    public void Everyone_gets_it_until_they_stop_it_but_with_the_least_mail_only_by_asking(
        bool choseLeast, string? hearings, bool? wants, bool gets)
    {
        var choices = MailChoices.Usual with { HasDigest = false, WeeklyHearings = hearings, WantsWeekly = wants };

        Assert.Equal(gets, (choseLeast ? MailPreset.Least.ApplyTo(choices) : choices).GetsWeekly());
    }
}
