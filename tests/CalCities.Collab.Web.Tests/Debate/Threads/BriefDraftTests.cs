using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Referrals;

namespace CalCities.Collab.Threads;

using FakeThread = FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

/// <summary>The brief that is drafted for the chair.</summary>
[Quick]
public sealed class BriefDraftTests
{
    private const string Stances = "Stances in the discussion, which are not a vote\nSupport 3, If amended 0, Oppose 3.\n\n"
        + "A post from each side\n- Support: “My view.” (post #1)\n- Oppose: “My view.” (post #4)";

    private const string Common =
        "Posts that at least half of every side agreed with\n- “As [a member] says, cost is No. 1.” (post #7)";

    private static readonly GroupId Eq = new("eq");
    private static readonly PostId Shared = new("shared");
    private static readonly Actor.Person Chair = Person("Davis", Role.Chair);
    private static readonly Actor.Person[] Members = [.. "Arcata Biggs Colusa Galt Ione Ojai".Split(' ').Select(city => Person(city))];

    private static readonly FakeThread Empty = new FakeThread(new ThreadId("t1").Stream)
        .Knowing(Eq.Stream, new GroupFact("Environmental Quality", GroupKind.PolicyCommittee))
        .When(new ThreadCommand.Open(Eq, null, "Our quarrel with the hauler", Readers.GroupOnly), Chair).After;

    private static readonly FakeThread Sides = Members.Index().Aggregate(Empty, (thread, at) => Do(thread, at.Item,
        new ThreadCommand.Post(new(at.Item.Member.Value), null, null, at.Index < 3 ? Stance.For : Stance.Against, "My view.", [])));

    private static readonly FakeThread Agreed = Members.Aggregate(
        Do(Sides, Chair, new ThreadCommand.Post(Shared, null, null, Stance.None, "As Mayor, Galt says, **cost** is #1.", [])),
        (thread, member) => Do(thread, member, new ThreadCommand.Agree(Shared)));

    private static readonly FakeThread Summarized =
        Do(Agreed, Chair, new ThreadCommand.Summarize("Mayor, Biggs wants **a deadline** (#2).\n\nOthers don’t.", 0, 7));

    private static readonly Dictionary<string, (FakeThread Thread, string Text, string Cites)> Cases = new(StringComparer.Ordinal)
    {
        ["nothing said"] = (Empty, "", ""),
        ["only stances"] = (Sides, Stances, "arcata galt"),
        ["common ground"] = (Agreed, $"{Stances}\n\n{Common}", "shared arcata galt"),
        ["a summary"] =
            (Summarized, $"Summary\n[a member] wants a deadline (post #2).\nOthers don’t.\n\n{Stances}\n\n{Common}",
                "biggs shared arcata galt"),
        ["a withheld summary"] = (Hide(Summarized, "biggs"), $"{Stances}\n\n{Common}", "shared arcata galt"),
        ["hidden common ground"] = (Hide(Agreed, "shared"), Stances, "arcata galt"),
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_draft_names_nobody_and_cites_what_it_draws_from(string name)
    {
        var draft = BriefDraft.Of(View(Cases[name].Thread), []);

        Assert.Equal((Cases[name].Text, Cases[name].Cites), (draft.Text, string.Join(' ', draft.Cites)));
    }

    [Theory]
    [InlineData("biggs", 2)]
    [InlineData("shared", 7)]
    public void A_draft_is_not_approved_unchanged_once_a_post_of_it_is_hidden(string post, int number)
    {
        var draft = BriefDraft.Of(View(Summarized), []);
        var proposed = Do(Summarized, Chair, new ThreadCommand.Propose(null, new(null, "", "Write to the hauler")));
        var sent = Do(proposed, Chair, new ThreadCommand.SendToAgenda(1, 1, "Hauling", draft.Text, draft.Cites));

        Hide(sent, post).When(new ThreadCommand.ApproveBrief(1, draft.Text, []), Chair)
            .ThenRefused(ThreadRefusals.CitesRemovedPost(number, PostState.Hidden));
    }

    [Theory]
    [InlineData("Answers to this wording"), InlineData("Answers to version 1 of the motion")]
    public void A_brief_that_goes_with_new_wording_has_only_the_answers_to_that(string heading)
    {
        Wording wording = new(new(null, "", "Buy bins"), TestClock.Start, null);
        var by = new Byline("Mayor", "Davis", null, default);
        var answers = ImmutableSortedDictionary.Create<string, Sounding>(StringComparer.Ordinal).Add("a", new(1, ProposalAnswer.Can, by));
        var motion = new Proposal(1, new("a"), by, null, [wording, wording], [], answers, null);
        var brief = $"Summary\nMost agree.\n\n{heading}\nYes 1, Needs a change 0, No 0.\n\nThe end";

        Assert.Equal("Summary\nMost agree.\n\nThe end", BriefDraft.WithAnswersTo(motion, brief));
        Assert.Equal("Summary\nMost agree.\n\nAnswers to version 2 of the motion\nYes 0, Needs a change 0, No 1.\n\nThe end",
            BriefDraft.WithAnswersTo(motion with { Soundings = answers.Add("b", new(2, ProposalAnswer.Cannot, by)) }, brief));
    }

    [Fact]
    public void The_views_of_groups_follow_and_however_many_there_are_the_draft_fits()
    {
        ViewInWords caucus = new("Latino Caucus", "If amended", "By its officers", "Hold hearings at night.");
        ImmutableArray<ViewInWords> all = [.. Enumerable.Repeat(caucus with { Reasons = new('x', 2_000) }, 40)];

        Assert.Equal("What our groups say, as advice\n- Latino Caucus: If amended. By its officers. Hold hearings at night.",
            BriefDraft.Of(View(Empty), [caucus]).Text);
        Assert.InRange(BriefDraft.Of(View(Summarized), all).Text.Length, Brief.MaxLength - 100, Brief.MaxLength);
    }

    [Fact]
    public void The_title_of_a_thread_that_only_its_group_reads_is_not_offered()
    {
        var head = View(Empty).Head!;

        Assert.Equal(["Proposed motion", "SB 594: proposed motion", "Our quarrel with the hauler"],
            new[] { head, head with { BillNumber = "SB 594" }, head with { Readers = Readers.AllMembers } }.Select(BriefDraft.TitleOf),
            StringComparer.Ordinal);
    }

    [Fact]
    public void A_post_that_is_hidden_meanwhile_blocks_the_brief_until_the_chair_has_heard_of_it_and_changed_her_text()
    {
        var (form, hidden) = (new BriefForm("Title", BriefDraft.Of(View(Agreed), [])), View(Hide(Agreed, "shared")));
        form.Text += " More.";
        Assert.Contains(Shared, form.CitesFor(hidden));

        form.Refused(hidden, 1);
        Assert.Contains(Shared, form.CitesFor(hidden));
        form.Text = Stances;
        Assert.DoesNotContain(Shared, form.CitesFor(hidden));
    }

    private static Actor.Person Person(string city, Role role = Role.Member) =>
        new(new MemberId(city.ToLowerInvariant()), new Profile("Mayor", city, Duty.None, [new Seat(Eq, role)]));

    private static FakeThread Hide(FakeThread thread, string post) =>
        Do(thread, Chair, new ThreadCommand.Hide(new(post), "Off the subject"));

    private static FakeThread Do(FakeThread thread, Actor by, ThreadCommand command)
    {
        var decided = thread.When(command, by);
        Assert.Null(decided.Decision.Refusal);
        return decided.After;
    }

    private static ThreadView View(FakeThread thread) => thread.Log.Aggregate(ThreadView.Blank(thread.Stream), ThreadView.Fold);
}
