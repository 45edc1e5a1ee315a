using static CalCities.Collab.Elections.SomeElection;

namespace CalCities.Collab.Elections;

using FakeElection = FakeAggregate<ElectionDecider, Election, ElectionCommand, ElectionEvent>;

public sealed class CorrectionTests
{
    private static readonly Office Secretary = new("Secretary", 1, Role.Member), Treasurer = new("Treasurer", 1, Role.Member);
    private static readonly FakeElection ForSecretary = Nominated(Plan with { Offices = [Secretary] });

    [Fact]
    public void Candidates_stay_with_their_office_when_another_is_inserted_or_it_is_renamed()
    {
        var inserted = ForSecretary.Do(With(Treasurer, Secretary));
        var renamed = ForSecretary.Do(With(Treasurer, Secretary with { Id = 0, Title = "Recorder" }));

        Assert.Equal([(1, "Treasurer"), (0, "Secretary")], Offices(inserted));
        Assert.Equal([(1, "Treasurer"), (0, "Recorder")], Offices(renamed));
        Assert.Equal([(0, "Recorder")], Offices(ForSecretary.Do(With(Secretary with { Title = "Recorder" }))));
        Assert.Equal([(0, "Secretary"), (2, "Treasurer")], Offices(inserted.Do(With(Secretary)).Do(With(Secretary, Treasurer))));
        Assert.StartsWith(
            "Secretary, round 1.", inserted.Do(Open).Voted(1, 1).Do(new ElectionCommand.Declare(1)).State.Report, StringComparison.Ordinal);

        static IEnumerable<(int, string)> Offices(FakeElection election) =>
            election.State.Plan!.OfficesById().Select(one => (one.Id, one.Office.Title));
    }

    [Fact]
    public void An_office_with_nominees_is_neither_removed_nor_made_another_kind()
    {
        ForSecretary.Refuses(With(Treasurer with { Id = -1 }), ElectionRefusals.OfficeHasNominees);
        ForSecretary.Refuses(With(Secretary with { Role = Role.Chair }), ElectionRefusals.OfficeHasNominees);
    }

    [Fact]
    public void Titles_and_the_term_are_corrected_while_voting_is_open_and_everyone_sees_it()
    {
        var corrected = Plan with { Title = "Officers for 2026", Offices = [new("Chair", 1, Role.Chair)], TermBegins = new(2025, 7, 1) };
        var open = Nominated(Plan).Do(Open);

        Assert.Equal(
            [
                "Staff changed the title from “Officers” to “Officers for 2026”.",
                "Staff changed an office’s title from “President” to “Chair”.",
                "Staff had winners take office on Jul 1, 2025 instead of when it ends.",
            ],
            open.Do(new ElectionCommand.Plan(corrected)).State.Corrections.AsEnumerable());
        open.Refuses(new ElectionCommand.Plan(corrected with { Quorum = 1 }), ElectionRefusals.Frozen);
        open.Refuses(With([.. Plan.Offices, Secretary]), ElectionRefusals.Frozen);
    }

    [Fact]
    public void A_written_ballot_that_opened_under_the_older_rule_keeps_it_when_its_title_is_corrected()
    {
        var plan = Plan with { Offices = [], Question = new("Raise the dues.", QuestionRule.Majority) };
        var open = Blank().Given(new ElectionEvent.Planned(plan, "Caucus", new("Staff", null, null, Duty.Staff)))
            .Do(Open with { Closes = By.Start.AddDays(1) });

        Assert.Equal(0, open.Do(new ElectionCommand.Plan(plan with { Title = "Dues" })).State.Plan!.LeastYes);
    }

    [Fact]
    public void The_term_is_corrected_after_the_result_until_it_begins()
    {
        var (wrong, right) = (Plan with { TermBegins = new(2026, 7, 1) }, new DateOnly(2025, 7, 1));
        var ended = Nominated(wrong).Do(Open).Voted(1, 1).Do(new ElectionCommand.Declare(1));
        var correct = new ElectionCommand.Plan(wrong with { TermBegins = right });

        var (first, moved) = (SeatWhenElected.When(ended.Log[^1])[0], SeatWhenElected.When(ended.Do(correct).Log[^1])[0]);

        Assert.Equal((first.Key, California.At(right, TimeOnly.MinValue)), (moved.Key, moved.At));
        Assert.Equal(Kinds.Write(first.Command!.Command), Kinds.Write(moved.Command!.Command));
        ended.Refuses(new ElectionCommand.Plan(wrong with { Title = "Another" }), ElectionRefusals.HasEnded);
        ended.Refuses(new ElectionCommand.Plan(wrong with { TermBegins = new(2024, 7, 1) }), ElectionRefusals.BadTerm);
        ended.At(first.At).Refuses(correct, ElectionRefusals.HasEnded);
    }

    [Fact]
    public void A_corrected_closing_time_replaces_the_old_one_and_leaves_voters_a_day()
    {
        var open = Nominated(Plan).Do(Open with { Closes = By.Start.AddDays(30) });
        var move = new ElectionCommand.MoveClose(1, By.Start.AddHours(36));
        var (before, moved) = (CloseWhenTimeIsUp.When(open.Log[^1]), open.Do(move));
        var after = CloseWhenTimeIsUp.When(moved.Log[^1]);

        Assert.Equal([before[0].Key, before[1].Key], after.Select(one => one.Key));
        Assert.Null(after[0].Command);
        Assert.Equal(move.Closes, after[1].At);
        moved.When(before[1].Command!.Command, By.Rule).ThenNothing();
        Assert.True(moved.Do(after[1].Command!.Command, By.Rule).State.Rounds[0].HasClosed);
        open.Refuses(move with { Closes = By.Start.AddHours(23) }, ElectionRefusals.TooSoon);
        open.Refuses(move with { Closes = By.Start.AddDays(91) }, ElectionRefusals.BadDeadline);
        open.At(By.Start.AddDays(30)).Refuses(move with { Closes = By.Start.AddDays(40) }, ElectionRefusals.Changed);
    }

    [Fact]
    public void A_closing_time_never_replaces_one_that_its_sender_has_not_seen()
    {
        var first = By.Start.AddDays(30);
        var colleagues = By.Start.AddDays(20);
        var moved = Nominated(Plan).Do(Open with { Closes = first }).Do(new ElectionCommand.MoveClose(1, colleagues));
        var move = new ElectionCommand.MoveClose(1, By.Start.AddDays(10));

        moved.Refuses(move with { Replaces = ElectionCommand.MoveClose.Outline(first) }, ElectionRefusals.CloseMovedMeanwhile(colleagues));
        var saved = moved.Do(move with { Replaces = ElectionCommand.MoveClose.Outline(colleagues) });
        Assert.Equal(move.Closes, saved.State.Rounds[0].Closes);
    }

    private static ElectionCommand.Plan With(params Office[] offices) => new(Plan with { Offices = [.. offices] });
}
