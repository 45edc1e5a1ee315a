using static CalCities.Collab.Threads.DebatePast;
using static CalCities.Collab.Threads.ThreadCommand;
using static CalCities.Collab.Threads.ThreadPast;

namespace CalCities.Collab.Threads;

using FakeThread = FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

public sealed class SummaryAndAnswerTests
{
    private static readonly FakeThread Asked = Posted.After(Neighbour, Say(Second, "Who pays?", Stance.Question))
        .After(Staff, Say(Third, "The applicant.", answering: Second));

    [Theory]
    [InlineData("See #1 and (#3), then #1 again.", "first third")]
    [InlineData("#2", "second")]
    [InlineData("See https://hub.example/threads/t1#post-third.", "third")]
    [InlineData("Another thread: /threads/t2#post-other", "")]
    [InlineData("AB#2, &#3;, www.example.org/#1, ##2 and #2nd cite nothing.", "")]
    public void A_summary_cites_posts_by_number_or_by_link(string text, string cited)
    {
        var posts = cited.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(id => new PostId(id));
        Asked.When(new Summarize(text, 0, 2), Staff).ThenRecorded(new ThreadEvent.Summarized(Line(Staff), text, [.. posts], 2));
        Assert.Equal(text, string.Concat(Citations.Parts(text).Select(part => part.Text)));
    }

    [Fact]
    public void An_outcome_asks_before_it_replaces_another_chairs() =>
        Posted.After(ViceChair, new Close { Outcome = "Theirs" })
            .AsksBeforeReplacing("Theirs", Chair, seen => new Close { Outcome = "Mine", Replaces = seen });

    [Fact]
    public void A_summary_that_cites_a_missing_or_removed_post_is_refused_by_its_number()
    {
        Asked.When(new Summarize("See #4.", 0, 3), Chair).ThenRefused(ThreadRefusals.CitesUnknownPost(4));
        Hidden.When(new Summarize("See #1.", 0, 1), Chair).ThenRefused(ThreadRefusals.CitesRemovedPost(1, PostState.Hidden));
        Withdrawn.When(new Summarize("/threads/t1#post-first", 0, 1), Chair)
            .ThenRefused(ThreadRefusals.CitesRemovedPost(1, PostState.Withdrawn));
    }

    [Fact]
    public void A_summary_is_the_chair_s_or_staff_s_and_has_its_limits()
    {
        Asked.When(new Summarize("Mine", 0, 3), Author).ThenRefused(ThreadRefusals.OnlyChairOrStaffSummarize);
        Asked.When(new Summarize(new string('s', Summary.MaxLength + 1), 0, 3), Chair).ThenRefused(ThreadRefusals.SummaryTooLong);
        Assert.Equal(3, Asked.After(Chair, new Summarize("All of it", 0, 99)).View().Summary!.Covers);

        var numbers = Enumerable.Range(1, Citations.Max + 1).ToArray();
        Opened.GivenBy(Author, numbers.Select(number => Says(Author, new($"p{number}"), "a")))
            .When(new Summarize(string.Join(' ', numbers.Select(number => $"#{number}")), 0, 0), Chair)
            .ThenRefused(ThreadRefusals.TooManyCitations);
    }

    [Fact]
    public void Nobody_overwrites_a_summary_that_they_have_not_seen()
    {
        var written = Asked.After(Staff, new Summarize("Staff’s", 0, 3));
        written.When(new Summarize("The chair’s", 0, 3), Chair).ThenRefused(ThreadRefusals.SummaryChanged);
        Assert.Null(written.After(Chair, new Summarize(" ", 1, 3)).View().Summary);
    }

    [Fact]
    public void A_summary_is_withheld_from_members_while_a_post_that_it_cites_is_hidden()
    {
        var hidden = Asked.After(Staff, new Summarize("Costs, says #1.", 0, 3)).After(Chair, new Hide(First, "Why"));
        Assert.Equal(["", "Costs, says #1."], new[] { Neighbour, Chair }.Select(person => hidden.SeenBy(person).Summary!.Text));
        Assert.Equal("Costs, says #1.", hidden.After(Chair, new Unhide(First)).SeenBy(Neighbour).Summary!.Text);
    }

    [Theory]
    [InlineData("eq-member-02", true)]
    [InlineData("eq-vice-chair", true)]
    [InlineData("staff", true)]
    [InlineData("eq-member-01", false)]
    public void The_asker_the_chair_or_staff_mark_the_answer(string who, bool may) =>
        Assert.Equal(may ? null : ThreadRefusals.NotYourQuestion, Asked.When(new MarkAnswer(Second, Third), Person(who)).Decision.Refusal);

    [Fact]
    public void Only_a_question_has_an_answer_which_is_another_post()
    {
        Asked.When(new MarkAnswer(First, Third), Chair).ThenRefused(ThreadRefusals.NotAQuestion);
        Asked.When(new MarkAnswer(Second, Second), Chair).ThenRefused(ThreadRefusals.AnswersItself);
        Asked.After(Staff, new Withdraw(Third)).When(new MarkAnswer(Second, Third), Chair).ThenRefused(ThreadRefusals.PostWithdrawn);
    }

    [Fact]
    public void A_question_is_open_until_an_answer_that_everyone_can_read_is_marked()
    {
        var answered = Asked.After(Neighbour, new MarkAnswer(Second, Third));
        Assert.Equal((1, 0), Counts(Asked));
        Assert.Equal((0, 1), Counts(answered));
        Assert.Equal((1, 0), Counts(answered.After(Chair, new Hide(Third, "Why"))));
        Assert.Equal((1, 0), Counts(answered.After(Chair, new MarkAnswer(Second, null))));
        Assert.Equal((0, 0), Counts(Asked.After(Neighbour, new Withdraw(Second))));
        Assert.Equal([1, 0, 0], answered.After(Chair, new MarkAnswer(Second, First)).View().Posts.Select(post => post.AnswerOf.Length));

        static (int, int) Counts(FakeThread thread) =>
            (OpenQuestions.Of(thread.View()).Open.Length, OpenQuestions.Of(thread.View()).Answered);
    }

    [Fact]
    public void A_press_never_replaces_an_answer_that_its_page_did_not_show()
    {
        var answered = Asked.After(Neighbour, new MarkAnswer(Second, Third));
        var press = new MarkAnswer(Second, First) { KnownAtPress = new(0, []) };

        answered.When(press, Chair).ThenRefused(ThreadRefusals.AnsweredMeanwhile);
        answered.When(press with { Answer = Third }, Chair).ThenNothing();
        answered.After(Staff, new Withdraw(Third)).When(press, Chair)
            .ThenRecorded(new ThreadEvent.AnswerMarked(Second, First, Line(Chair)));
    }

    [Fact]
    public void Unmarking_an_answer_reopens_only_the_questions_that_the_sender_may_mark()
    {
        var other = new PostId("other");
        var answered = Asked.After(Author, Say(other, "And when?", Stance.Question))
            .After(Chair, new MarkAnswer(Second, Third)).After(Chair, new MarkAnswer(other, Third));

        answered.When(new UnmarkAnswer(Third), Chair).ThenRecorded(
            new ThreadEvent.AnswerMarked(other, null, Line(Chair)), new ThreadEvent.AnswerMarked(Second, null, Line(Chair)));
        answered.When(new UnmarkAnswer(Third), Neighbour).ThenRecorded(new ThreadEvent.AnswerMarked(Second, null, Line(Neighbour)))
            .When(new UnmarkAnswer(Third), Neighbour).ThenRefused(ThreadRefusals.NotYourQuestion);
        answered.When(new UnmarkAnswer(First), Chair).ThenNothing();
        answered.When(new UnmarkAnswer(First), Neighbour).ThenNothing();
        Posted.When(new UnmarkAnswer(First), Neighbour).ThenRefused(ThreadRefusals.NotYourQuestion);
        answered.When(new UnmarkAnswer(new PostId("unknown")), Chair).ThenRefused(ThreadRefusals.NoSuchPost);
    }

    [Fact]
    public void Closing_says_what_came_of_it_and_the_chair_can_correct_that()
    {
        var closed = Posted.When(new Close { Outcome = " We  suport it. " }, Chair)
            .ThenRecorded(new ThreadEvent.Closed(Line(Chair)), new ThreadEvent.OutcomeStated(Line(Chair), "We suport it."));
        closed.When(new Close(), Chair).ThenNothing();
        Assert.Equal("We support it.", closed.After(ViceChair, new Close { Outcome = "We support it." }).View().Closing!.Outcome);
        Assert.Equal("", closed.After(Chair, new Reopen()).After(Chair, new Close()).View().Closing!.Outcome);
        Posted.When(new Close { Outcome = new string('o', ThreadDecider.MaxOutcomeLength + 1) }, Chair)
            .ThenRefused(ThreadRefusals.OutcomeTooLong);
        Assert.Equal("{}", Kinds.Write(new Close()));
    }

    [Fact]
    public void An_unknown_post_cannot_be_the_answer() =>
        Asked.When(new MarkAnswer(Second, new PostId("unknown")), Chair).ThenRefused(ThreadRefusals.NoSuchPost);
}
