using CalCities.Collab.Bills;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings.Preparing.Debates;

namespace CalCities.Collab.Threads;

/// <summary>What a discussion says of its motion before a meeting, and after one.</summary>
[Quick]
public sealed class AgendaForecastTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 3, 18, 0, 0, TimeSpan.Zero);
    private static readonly CalendarEntry Deadline = new(CalendarDate.Floor, new(2026, 3, 27));

    [Theory]
    [InlineData(null, 5, "It will go on the agenda of Mar 8, 2026.", 0)]
    [InlineData(null, 12, "It will go on the agenda of Mar 15, 2026.", 1)]
    [InlineData(null, 20, "It will go on the agenda of Mar 23, 2026.", 2)]
    [InlineData(2, 30, "It will go on the agenda of Apr 2, 2026. The agenda of Mar 5, 2026 is already posted.", 3)]
    [InlineData(null, null, "No meeting’s agenda is open, so it will wait until one is scheduled.", 3)]
    public void It_names_the_meeting_and_the_dates_that_pass_before_it(int? postedIn, int? openIn, string begins, int missed)
    {
        var docket = DocketView.Nothing;
        if (openIn is { } days)
            docket = docket with { Agendas = docket.Agendas.Add("next", Now.AddDays(days)).Add("later", Now.AddDays(90)) };
        if (postedIn is { } posted)
            docket = docket with { Posted = docket.Posted.Add("posted", Now.AddDays(posted)) };
        var id = HearingId.Of("CX16", new(2026, 3, 18));
        var hearing = new HearingRow(id, "Water", null, "", false, LettersDue: Now.AddDays(8), true, null, 1, []);

        var forecast = AgendaForecast.Of(docket, [hearing, hearing with { IsCancelled = true }], Deadline, Now);

        string[] dates = ["Letters to Water are due Mar 11", "Water hears the bill on Mar 18", "The Legislature’s deadline is Mar 27"];
        Assert.StartsWith(begins, forecast.Sentence, StringComparison.Ordinal);
        Assert.Equal(dates[..missed], forecast.Missed.Select(one => one.Split(',')[0]), StringComparer.Ordinal);
    }

    /// <summary>Each step is its body, + or - for adopted or not, and P for a position or S for a motion on the side.</summary>
    [Theory]
    [InlineData("eq+P eq-S", "eq+P")]
    [InlineData("eq-P eq+P eq+S", "eq+P")]
    [InlineData("eq-P eq+S", "eq-P")]
    [InlineData("eq+S eq-S", "eq+S")]
    [InlineData("eq+P board+P board-S", "board+P")]
    [InlineData("eq+P board-P", "eq+P board-P")]
    [InlineData("eq+P board+P end", "board+P end")]
    [InlineData("", "")]
    public void The_headline_leads_with_the_adopted_position(string steps, string headline)
    {
        var outcome = steps.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(step => new OutcomeStep(step, "", "", "", [])
        {
            Body = step == "end" ? null : new GroupId(step[..^2]),
            IsAdopted = step[^2] == '+',
            IsPosition = step[^1] == 'P',
        });

        Assert.Equal(headline, string.Join(' ', OutcomeSteps.Headline([.. outcome]).Select(step => step.Heading)));
    }

    [Fact]
    public void A_recommendation_that_is_adopted_again_is_listed_once()
    {
        var first = new OutcomeStep("Recommended", "Support", "first", "", []) { At = TestClock.Now, Body = new("eq"), IsAdopted = true };

        var shown = OutcomeSteps.WithoutRepeats([first, first with { Source = "second" }, first with { Words = "Oppose" }]);

        Assert.Equal([$"second: This repeats its vote of {California.Date(TestClock.Now)}.", "first: "],
            shown.Select(step => $"{step.Source}: {string.Concat(step.Notes)}"));
    }
}
