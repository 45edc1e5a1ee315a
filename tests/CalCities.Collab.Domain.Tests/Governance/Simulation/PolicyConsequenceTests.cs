using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Simulation.Deed;

namespace CalCities.Collab.Simulation;

/// <summary>Short stories of a policy's way from a committee into the book, and back out.</summary>
public sealed class PolicyConsequenceTests
{
    private const int Eq = 0, Board = 1;

    private readonly League league = new();

    private MeetingView Last => league.Meetings.Last();

    [Fact]
    public void Two_policies_of_one_committee_both_wait_for_the_Board_until_a_vote_is_voided()
    {
        Play(Eq, WritePolicy, WritePolicy, Decide, Decide);
        Assert.Equal(["Amend policy 1 to read: Wording 1.", "Amend policy 1 to read: Wording 2."], Waiting());

        Play(Eq, Deed.Void);

        Assert.Equal(["Amend policy 1 to read: Wording 1."], Waiting());
        Assert.Equal("Fund roads.", league.Book.WordsOf(1));
    }

    [Fact]
    public void A_position_on_an_item_without_a_bill_waits_for_the_Board_until_its_vote_is_voided()
    {
        Play(Eq, Schedule);
        var item = new ItemText(ItemKind.Consent, "A bill on e-bikes", null, new(Position.Sponsor, "", ""), []);
        league.Hub.Send(Last.Meeting.Stream, new MeetingCommand.AddItem(item), By.Person("clerk", Duty.Clerk));

        Play(Eq, Decide);
        Assert.Equal(["Sponsor"], Waiting());
        Assert.Equal("A bill on e-bikes: recommendation of Environmental Quality", league.Docket(GroupId.Board).Waiting.First().Item.Title);

        Play(Eq, Deed.Void);
        Assert.Empty(Waiting());
    }

    [Fact]
    public void The_book_follows_corrections_of_the_Boards_record_after_the_meeting()
    {
        Play(Eq, WritePolicy, Decide);
        Play(Board, Decide, Adjourn);
        Assert.Equal(("Wording 1.", League.Eq), (league.Book.WordsOf(1), league.Book.Changes.Single().Vote.From));

        CorrectWording("Fund bridges.");
        Assert.Equal("Fund bridges.", league.Book.WordsOf(1));

        league.CorrectFact(Last.Meeting, new RecordCorrection.Void(1));
        Assert.Equal("Fund roads.", league.Book.WordsOf(1));
        Assert.Equal(["Amend policy 1 to read: Wording 1."], Waiting());
    }

    [Fact]
    public void The_Board_gets_a_committees_corrected_wording_and_not_again_for_a_corrected_ballot()
    {
        Play(Eq, WritePolicy, Decide, Adjourn);
        var committee = Last.Meeting;
        CorrectWording("Fund bridges.");
        Assert.Equal(["Amend policy 1 to read: Fund bridges."], Waiting());
        Play(Board, Decide, Adjourn);

        league.CorrectFact(committee, new RecordCorrection.Ballot(1, new("biggs"), Choice.No));

        Assert.Empty(Waiting());
    }

    [Fact]
    public void A_policy_is_not_moved_or_proposed_on_a_bill()
    {
        var words = new MotionWords(null, "", "Fund bridges.") { Policy = new(new("policy"), PolicyAction.Add, 0, "", "", "") };
        var (thread, chair) = (new ThreadId("on-a-bill").Stream, By.Person("davis", new Seat(League.Eq, Role.Chair)));
        Play(Eq, Deed.Move);
        league.Hub.Send(thread, new ThreadCommand.Open(League.Eq, League.Bills[0], "AB 1", Readers.AllMembers), chair);
        var motion = new MeetingCommand.MakeMotion(new("ojai"), MotionKind.Substitute, words);

        Assert.Equal(PolicyMotionRules.NotHere, league.Hub.Send(Last.Meeting.Stream, motion, By.Person("clerk", Duty.Clerk)));
        Assert.Equal(ProposalRefusals.NoPolicyHere, league.Hub.Send(thread, new ThreadCommand.Propose(null, words), chair));
    }

    [Fact]
    public void An_overlong_policy_is_told_a_policys_limit()
    {
        var words = new MotionWords(null, "", new('w', PolicyChange.MaxLength + 1))
        {
            Policy = new(new("policy"), PolicyAction.Add, 0, "", "", ""),
        };
        var item = new ItemText(ItemKind.Action, "Bridges", null, words, []);
        Play(Eq, Schedule);

        var refusal = league.Hub.Send(Last.Meeting.Stream, new MeetingCommand.AddItem(item), By.Person("clerk", Duty.Clerk));

        Assert.Equal("Choose the policy, and enter new wording of up to 3,000 characters.", refusal?.Sentence);
    }

    private void CorrectWording(string text)
    {
        var moved = Last.State.Journal.Steps.Single(step => step.Event is MeetingEvent.Moved);
        var words = ((MeetingEvent.Moved)moved.Event).Words with { Text = text };
        league.CorrectFact(Last.Meeting, new RecordCorrection.Wording(moved.Version, words));
    }

    private string[] Waiting() => [.. league.Docket(GroupId.Board).Waiting.Select(entry => entry.Item.Recommends!.InWords())];

    private void Play(int body, params Deed[] deeds)
    {
        foreach (var deed in deeds)
            league.Play(new(deed, body, 0, 0));
    }
}
