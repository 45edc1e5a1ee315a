using CalCities.Collab.Voting;
using static CalCities.Collab.Threads.DebatePast;
using static CalCities.Collab.Threads.ThreadCommand;
using static CalCities.Collab.Threads.ThreadPast;

namespace CalCities.Collab.Threads;

public sealed class StrawPollTests
{
    private static readonly OpenPoll OfOne = new("Which deadline?", PollKind.OneChoice, ["60 days", "90 days", "180 days"]);
    private static readonly OpenPoll OfDates = new("When can you meet?", PollKind.Dates, ["2027-01-14T09:30", "2027-01-12"]);

    [Fact]
    public void Blank_and_repeated_choices_are_left_out_and_dates_are_put_in_order()
    {
        Debated.When(new OpenPoll(" Which? ", PollKind.SeveralChoices, ["b", "", " a ", "b"]), Staff)
            .ThenRecorded(new ThreadEvent.PollOpened(1, Line(Staff), "Which?", PollKind.SeveralChoices, ["b", "a"]));
        Debated.When(OfDates, Author)
            .ThenRecorded(
                new ThreadEvent.PollOpened(1, Line(Author), OfDates.Question, PollKind.Dates, ["2027-01-12", "2027-01-14T09:30"]));
    }

    [Theory]
    [InlineData("", PollKind.OneChoice, "a|b")]
    [InlineData("Which?", PollKind.OneChoice, "a|a")]
    [InlineData("Which?", PollKind.OneChoice, "1|2|3|4|5|6|7|8|9")]
    [InlineData("Which?", (PollKind)7, "a|b")]
    [InlineData("When?", PollKind.Dates, "2027-01-12|Tuesday")]
    [InlineData("When?", PollKind.Dates, "2027-01-12|2027-02-30")]
    [InlineData("When?", PollKind.Dates, "2027-01-12|2027-01-13T25:00")]
    public void What_is_no_poll_is_refused(string question, PollKind kind, string choices) =>
        Debated.When(new OpenPoll(question, kind, [.. choices.Split('|')]), Author).ThenRefused(ProposalRefusals.BadPoll);

    [Theory]
    [InlineData("2025-01-12", "Jan 12, 2025")]
    [InlineData("2025-03-10", "Mar 10, 2025")]
    [InlineData("2025-03-11T06:00", "Mar 11, 2025 at 6:00 a.m.")]
    [InlineData("2025-03-11T16:00", null)]
    [InlineData("2025-03-11", null)]
    public void A_date_that_is_past_in_California_is_refused_by_name(string date, string? named) => Assert.Equal(
        named is null ? null : ProposalRefusals.PastDate(named),
        Debated.When(OfDates with { Choices = OfDates.Choices.Add(date) }, Author).Decision.Refusal);

    [Fact]
    public void A_corrected_poll_of_dates_keeps_the_answers_for_the_dates_that_stay()
    {
        var asked = Debated.After(Author, OfDates).After(Chair, new AnswerPoll(1, [0, 1])).After(Neighbour, new AnswerPoll(1, [1]));
        var correction = OfDates with { Choices = ["2027-01-12", "2027-01-14T10:00", "2027-01-05"], Replaces = 1 };

        var corrected = asked.After(Author, correction);

        var polls = corrected.View().Polls;
        Assert.Equal([true, false], polls.Select(poll => poll.IsRemoved));
        Assert.Equal([0, 1, 0], polls[1].Poll.Counts);
        Assert.Equal([(Chair.Member.Value, 1)], polls[1].Answers.Select(answer => (answer.Key, answer.Value.Picks.Single())));
        corrected.When(new AnswerPoll(1, [0]), Neighbour).ThenRefused(ProposalRefusals.PollGone);
        corrected.When(correction, Chair).ThenRefused(ProposalRefusals.PollGone);
        asked.When(correction, Neighbour).ThenRefused(ProposalRefusals.OnlyAuthorChairOrStaff);
    }

    [Fact]
    public void A_correction_may_keep_a_date_that_has_passed() =>
        Debated.GivenBy(Author, new ThreadEvent.PollOpened(1, Line(Author), "When?", PollKind.Dates, ["2025-01-12", "2027-01-12"]))
            .After(Author, OfDates with { Choices = ["2025-01-12", "2027-01-13"], Replaces = 1 });

    [Fact]
    public void Any_other_corrected_poll_starts_without_answers() => Assert.Empty(
        Debated.After(Author, OfOne).After(Chair, new AnswerPoll(1, [0])).After(Author, OfOne with { Replaces = 1 })
            .View().Polls[1].Answers);

    [Fact]
    public void A_thread_holds_only_so_many_polls() =>
        Enumerable.Range(0, StrawPoll.MaxInThread).Aggregate(Debated, (thread, _) => thread.After(Author, OfOne))
            .When(OfOne, Author).ThenRefused(ProposalRefusals.TooManyPolls);

    [Fact]
    public void A_new_answer_replaces_the_earlier_one_and_none_takes_it_back()
    {
        var asked = Debated.After(Author, OfOne with { Kind = PollKind.SeveralChoices })
            .After(Chair, new AnswerPoll(1, [2, 0, 2])).After(Neighbour, new AnswerPoll(1, [0]));
        Assert.Equal([2, 0, 1], asked.View().Polls[0].Poll.Counts);
        asked.When(new AnswerPoll(1, [0, 2]), Chair).ThenNothing();
        Assert.Equal([1, 1, 0], asked.After(Chair, new AnswerPoll(1, [1])).View().Polls[0].Poll.Counts);
        Assert.Equal([Neighbour.Member.Value], asked.After(Chair, new AnswerPoll(1, [])).View().Polls[0].Answers.Keys);
    }

    [Theory]
    [InlineData(PollKind.SeveralChoices, 0, true, 0, 2)]
    [InlineData(PollKind.OneChoice, 0, true, 0)]
    [InlineData(PollKind.SeveralChoices, 2, false)]
    [InlineData(PollKind.OneChoice, 2, false)]
    public void A_pick_changes_one_choice_of_the_recorded_answer(PollKind kind, int choice, bool isPicked, params int[] picks)
    {
        var answered = Debated.After(Author, OfOne with { Kind = kind }).After(Chair, new AnswerPoll(1, [2]));

        answered.When(new Pick(1, choice, isPicked), Chair).ThenRecorded(new ThreadEvent.PollAnswered(1, Line(Chair), [.. picks]))
            .When(new Pick(1, choice, isPicked), Chair).ThenNothing();
    }

    [Fact]
    public void A_pick_follows_the_rules_of_an_answer()
    {
        var asked = Debated.After(Author, OfOne);

        asked.When(new Pick(2, 0, IsPicked: true), Chair).ThenRefused(ProposalRefusals.PollGone);
        asked.When(new Pick(1, 3, IsPicked: true), Chair).ThenRefused(ProposalRefusals.BadAnswer);
        asked.When(new Pick(1, 0, IsPicked: true), Staff).ThenRefused(ProposalRefusals.OnlyMembersAnswer);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(3)]
    [InlineData(-1)]
    public void A_poll_of_one_choice_takes_one_of_its_choices(params int[] picks) =>
        Debated.After(Author, OfOne).When(new AnswerPoll(1, [.. picks]), Chair).ThenRefused(ProposalRefusals.BadAnswer);

    [Fact]
    public void Staff_pick_dates_but_take_no_side()
    {
        var asked = Debated.After(Author, OfOne).After(Author, OfDates);
        asked.When(new AnswerPoll(1, [0]), Staff).ThenRefused(ProposalRefusals.OnlyMembersAnswer);
        asked.When(new AnswerPoll(2, [0, 1]), Staff).ThenRecorded(new ThreadEvent.PollAnswered(2, Line(Staff), [0, 1]));
        asked.WithFellow(Author).When(new AnswerPoll(1, [0]), Neighbour).ThenRefused(ThreadRefusals.AddressesOwnCouncil);
    }

    [Fact]
    public void With_soundings_off_only_dates_are_polled()
    {
        var off = Debated.After(Author, OfOne).KnowingNow(Eq.Stream, Committee with { SoundingsAreOff = true });
        off.When(OfOne, Author).ThenRefused(ProposalRefusals.SoundingsOff);
        off.When(new AnswerPoll(1, [0]), Chair).ThenRefused(ProposalRefusals.SoundingsOff);
        off.After(Author, OfDates).After(Chair, new AnswerPoll(2, [0]));
    }

    [Fact]
    public void Its_asker_the_chair_or_staff_close_reopen_and_remove_a_poll()
    {
        var asked = Debated.After(Author, OfOne);
        asked.When(new SetPoll(1, IsOpen: false), Neighbour).ThenRefused(ProposalRefusals.OnlyAuthorChairOrStaff);
        var closed = asked.After(Author, new SetPoll(1, IsOpen: false));
        closed.When(new AnswerPoll(1, [0]), Neighbour).ThenRefused(ProposalRefusals.PollClosed);
        closed.After(Chair, new SetPoll(1, IsOpen: true)).After(Neighbour, new AnswerPoll(1, [0]));

        var removed = asked.After(Staff, new RemovePoll(1));
        removed.When(new AnswerPoll(1, [0]), Neighbour).ThenRefused(ProposalRefusals.PollGone);
        Assert.Equal("", removed.View().Polls[0].Poll.Words);
        Assert.Null(ThreadVisibility.For(Viewer(Neighbour), removed.View(), removed.Log[^2]));
    }
}
