using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.BillLists.BillListCommand;
using static CalCities.Collab.BillLists.BillListEvent;

namespace CalCities.Collab.BillLists;

using FakeList = FakeAggregate<BillListDecider, BillListView, BillListCommand, BillListEvent>;

public sealed class BillListDeciderTests
{
    private static readonly GroupId Eq = new("eq");
    private static readonly Sharing InDavis = Sharing.With(new CityId("davis")), InEq = Sharing.With(Eq);
    private static readonly BillId Ab1 = new("202520260AB1"), Sb2 = new("202520260SB2");

    private static readonly Actor.Person Analyst = Official("analyst", "Davis", Duty.None, new Seat(Eq, Role.Member)),
        Manager = Official("manager", "Davis", Duty.None), Stranger = Official("stranger", "Ojai", Duty.None);

    private static readonly Actor.Person Mayor = new(new("mayor"),
        new Profile("Mayor", "Davis", Duty.None, []) { Body = new LocalBody(new("davis"), LocalBody.Council) });

    private static readonly FakeList Nothing = new FakeList(new BillListId("l1").Stream)
        .Knowing(Ab1.Stream, new BillFact("AB 1", "Water")).Knowing(Sb2.Stream, new BillFact("SB 2", "Housing"))
        .Knowing(Eq.Stream, new GroupFact("Environmental Quality", GroupKind.PolicyCommittee))
        .Knowing(Manager.Member.Stream, new MemberFact(Manager.Profile))
        .Knowing(Stranger.Member.Stream, new MemberFact(Stranger.Profile));

    private static readonly FakeList OfDavis = ListOf(Analyst, InDavis);
    private static readonly FakeList WithNote = OfDavis.When(Note("First", 0), Analyst).After;

    [Theory]
    [InlineData("private", true)]
    [InlineData("city/davis", true)]
    [InlineData("group/eq", true)]
    [InlineData("city/ojai", false)]
    [InlineData("group/ps", false)]
    public void A_list_is_private_or_shared_with_ones_own_city_or_group(string key, bool isAllowed)
    {
        var decided = Nothing.Knowing(new GroupId("ps").Stream, new GroupFact("Public Safety", GroupKind.PolicyCommittee))
            .When(new Create(" Our  bills ", Sharing.OfKey(key)), Analyst);

        if (isAllowed)
            decided.ThenRecorded(new Created("Our bills", Analyst.Member, Sharing.OfKey(key)));
        else
            decided.ThenRefused(BillListRefusals.BadSharing);
    }

    [Theory]
    [InlineData("private", "analyst", "Davis", Duty.None, null, true)]
    [InlineData("private", "other", "Davis", Duty.CityClerk, Role.Chair, false)]
    [InlineData("private", "other", null, Duty.Staff, null, false)]
    [InlineData("private", "other", null, Duty.Admin, null, false)]
    [InlineData("city/davis", "other", "Davis", Duty.None, null, true)]
    [InlineData("city/davis", "other", "Davis", Duty.Follower, null, false)]
    [InlineData("city/davis", "other", null, Duty.Staff, null, false)]
    [InlineData("city/davis", "analyst", "Ojai", Duty.None, Role.Member, false)]    // its creator has moved
    [InlineData("group/eq", "other", "Ojai", Duty.None, Role.Alternate, true)]
    [InlineData("group/eq", "other", null, Duty.Staff, null, true)]
    [InlineData("group/eq", "other", "Ojai", Duty.None, Role.Guest, false)]
    [InlineData("group/eq", "other", null, Duty.Admin, Role.Member, false)]
    [InlineData("group/eq", "analyst", "Davis", Duty.None, null, false)]            // its creator's seat has ended
    public void Only_those_who_have_a_list_now_read_and_change_it(string key, string slug, string? city, Duty duty, Role? role, bool has)
    {
        var list = ListOf(Analyst, Sharing.OfKey(key));
        var person = Official(slug, city, duty, role is { } held ? [new Seat(Eq, held)] : []);

        Assert.Equal(
            (has, has, has ? null : BillListRefusals.NoSuchList),
            (BillListVisibility.For(person.Looking(), list.State) is not null,
                BillListVisibility.For(person.Looking(), list.State, list.Log[^1]) is not null,
                list.When(new Remove([Ab1]), person).Decision.Refusal));
    }

    [Fact]
    public void What_does_not_fit_is_refused()
    {
        (BillListCommand Command, Refusal Refusal)[] cases =
        [
            (new Create("Again", Sharing.Private), BillListRefusals.ListExists),
            (new Rename(" "), BillListRefusals.BadListName),
            (new Rename(new string('a', BillListDecider.MaxNameLength + 1)), BillListRefusals.BadListName),
            (new Share(InEq), BillListRefusals.OnlyCreatorShares),
            (new Delete(), BillListRefusals.NotYoursToDelete),
            (new Add([new(new("202520260AB999"))]), BillListRefusals.NoSuchBillToList),
            (new Edit([new("202520260AB999")]), BillListRefusals.NotOnList),
            (new Edit([Ab1]) { AddTags = ["a, b"] }, BillListRefusals.BadTags),
            (new Edit([Ab1]) { AddTags = [new string('a', ListTags.MaxLength + 1)] }, BillListRefusals.BadTags),
            (new Edit([Ab1]) { AddTags = [.. "abcdefghijklm".Select(letter => letter.ToString())] }, BillListRefusals.BadTags),
            (Note(new string('a', BillListDecider.MaxNoteLength + 1), 0), BillListRefusals.NoteTooLong),
            (Note("Both", 0) with { Bills = [Ab1, Sb2] }, BillListRefusals.NoteForOneBill),
            (new Edit([Ab1]) { Position = new((Position)99) }, BillListRefusals.BadListPosition),
            (new Edit([Ab1]) { Owner = new(Stranger.Member) }, BillListRefusals.OwnerLacksList),
        ];

        Assert.All(cases, one => OfDavis.When(one.Command, Manager).ThenRefused(one.Refusal));
    }

    [Fact]
    public void A_list_holds_a_thousand_bills()
    {
        var almost = Nothing.Given(new Created("Full", Analyst.Member, Sharing.Private))
            .Given(Enumerable.Range(3, BillListDecider.MaxBills - 1).Select(number => new Added(new($"202520260AB{number}"))));

        almost.When(new Add([new(Ab1), new(Ab1)]), Analyst).ThenRecorded(new Added(Ab1));
        almost.When(new Add([new(Ab1), new(Sb2)]), Analyst).ThenRefused(BillListRefusals.ListFull);
    }

    [Fact]
    public void A_note_is_replaced_only_by_someone_who_has_read_it()
    {
        WithNote.When(Note("Second", 0), Manager).ThenRefused(BillListRefusals.NoteChanged);
        WithNote.When(Note("First", 0), Manager).ThenNothing();
        WithNote.When(Note("Second", 1), Manager).ThenRecorded(new Noted(Ab1, "Second", Signed(Manager)));
    }

    [Fact]
    public void Tags_are_added_and_removed_whatever_their_case_and_others_stay() =>
        OfDavis.Given(new Tagged(Ab1, ["Water", "Budget"]))
            .When(new Edit([Ab1, Sb2]) { AddTags = ["water", " Fire "], RemoveTags = ["BUDGET"] }, Manager)
            .ThenRecorded(new Tagged(Ab1, ["Water", "Fire"]), new Tagged(Sb2, ["water", "Fire"]));

    [Fact]
    public void A_removed_bill_comes_back_with_its_note() => Assert.Equal("First",
        WithNote.When(new Remove([Ab1]), Manager).ThenRecorded(new Removed(Ab1))
            .When(new Add([new(Ab1), new(Sb2) { Note = "Already there" }]), Manager).ThenRecorded(new Added(Ab1)).State.Find(Ab1)!.Note);

    [Fact]
    public void A_deleted_list_is_closed_until_its_creator_or_the_city_clerk_restores_it()
    {
        var deleted = WithNote.When(new Delete(), Analyst).ThenRecorded(new Deleted());

        Assert.Null(BillListVisibility.For(Manager.Looking(), deleted.State));
        deleted.When(Note("Late", 1), Analyst).ThenRefused(BillListRefusals.ListDeleted);
        var restored = deleted.When(new Restore(), Official("clerk", "Davis", Duty.CityClerk)).ThenRecorded(new Restored());
        Assert.Equal("First", BillListVisibility.For(Manager.Looking(), restored.State)!.Find(Ab1)!.Note);
    }

    [Fact]
    public void New_readers_see_neither_earlier_notes_nor_removed_bills()
    {
        var shared = ListOf(Analyst, Sharing.Private).When(Note("For my eyes", 0), Analyst).After.When(new Remove([Ab1]), Analyst).After
            .When(new Share(InDavis), Analyst).ThenRecorded(new Shared(InDavis));

        Assert.Equal([shared.Log[^1]], shared.Log.Where(one => BillListVisibility.For(Manager.Looking(), shared.State, one) is not null));
        Assert.Equal("", shared.When(new Add([new(Ab1)]), Manager).After.State.Find(Ab1)!.Note);
    }

    [Fact]
    public void A_note_or_position_on_a_shared_list_joins_the_conversation_on_its_bill()
    {
        static ConversationTopic? Joins(ICommand command, Sharing sharing) =>
            command.ConversationTopicIn(Nothing.Stream, new BillListFact(sharing));

        Assert.Equal(new(null, Ab1.Value), Joins(Note("Oppose it", 0), InDavis));
        Assert.Equal(new(Eq, Ab1.Value), Joins(new Edit([Ab1]) { Position = new(Position.Oppose) }, InEq));
        Assert.Null(Joins(Note("Oppose it", 0), Sharing.Private));
        Assert.Null(Joins(Note("", 1) with { Position = new(null), AddTags = ["water"] }, InDavis));
    }

    [Fact]
    public void A_council_member_shares_no_view_that_was_not_counted()
    {
        var own = ListOf(Mayor, Sharing.Private);
        var both = new Edit([Ab1, Sb2]) { Position = new(Position.Oppose) };

        OfDavis.When(both, Mayor).ThenRefused(BillListRefusals.OneViewAtATime);
        OfDavis.Given(new Removed(Ab1)).When(new Add([new(Ab1) { Note = "Oppose" }]), Mayor).ThenRefused(BillListRefusals.OneViewAtATime);
        own.When(both, Mayor).After.When(new Share(InDavis), Mayor).ThenRefused(BillListRefusals.ViewsNotCounted);
        own.When(new Share(InDavis), Mayor).ThenRecorded(new Shared(InDavis));
    }

    [Fact]
    public void A_council_member_does_not_answer_a_colleagues_note() =>
        WithNote.Knowing(new("conversation", "davis"), new CouncilColleagues([Analyst.Member], Warns: false))
            .When(Note("I agree", 1), Mayor).ThenRefused(BillListRefusals.ColleaguesNote);

    [Fact]
    public void A_new_owner_is_told_and_can_read_that_only_while_they_have_the_list()
    {
        var assigned = OfDavis.When(new Edit([Ab1]) { Owner = new(Manager.Member) }, Analyst)
            .ThenRecorded(new Assigned(Ab1, Manager.Member, Signed(Analyst)));
        var actions = BillListNotices.When(assigned.Log[^1], assigned.State).ToList();

        Assert.Equal(
            [$"retract city/davis/{Ab1}", "tell manager: Analyst, Davis assigned AB 1 on “Ours” to you, and you now follow it."],
            actions.Lines());
        var notice = actions.OfType<NoticeAction.Notify>().Single().Notice;
        Assert.Equal((true, false), (notice.Type.MayRead(Manager.Profile, notice), notice.Type.MayRead(Stranger.Profile, notice)));
    }

    [Fact]
    public void Whoever_adds_a_bill_follows_it_and_so_does_its_owner() => Assert.Equal(
        [("analyst", Ab1), ("analyst", Sb2), ("manager", Sb2)],
        from recorded in OfDavis.When(new Edit([Sb2]) { Owner = new(Manager.Member) }, Analyst).After.Log
        from sent in FollowWhenListed.When(recorded)
        select (sent.To.Key, ((FollowingCommand.FollowBills)sent.Command).Bills.Single()));

    [Fact]
    public void Many_bills_are_followed_and_dropped_at_once_and_only_by_oneself()
    {
        var following = new FakeAggregate<FollowingDecider, Followed, FollowingCommand, FollowingEvent>(new FollowingId("analyst").Stream)
            .Knowing(Ab1.Stream, new BillFact("AB 1", "Water"));
        var subject = SubjectId.Of(Ab1.Stream);

        following.When(new FollowingCommand.FollowBills([Ab1]), Manager).ThenRefused(FollowingRefusals.NotYours);
        following.When(new FollowingCommand.FollowBills([Ab1, Sb2]), Analyst).ThenRefused(FollowingRefusals.NothingToFollow);
        following.When(new FollowingCommand.FollowBills([Ab1, Ab1]), By.Rule).ThenRecorded(new FollowingEvent.Followed(subject))
            .When(new FollowingCommand.UnfollowBills([Ab1, Sb2]), Analyst).ThenRecorded(new FollowingEvent.Unfollowed(subject));
    }

    [Fact]
    public void A_new_list_needs_a_person_and_a_name()
    {
        Nothing.When(new Create("Our bills", Sharing.Private), By.TheHub).ThenRefused(KernelRefusals.NoStanding);
        Nothing.When(new Create(" ", Sharing.Private), Analyst).ThenRefused(BillListRefusals.BadListName);
    }

    [Fact]
    public void A_list_cannot_be_shared_with_another_city_later() =>
        OfDavis.When(new Share(Sharing.With(new CityId("ojai"))), Analyst).ThenRefused(BillListRefusals.BadSharing);

    [Fact]
    public void No_bill_is_added_if_one_has_a_bad_tag() =>
        Nothing.When(new Create("Our bills", InDavis), Analyst).After
            .When(new Add([new(Ab1), new(Sb2) { Tags = ["a, b"] }]), Analyst).ThenRefused(BillListRefusals.BadTags);

    [Fact]
    public void Saving_the_same_name_or_sharing_records_nothing()
    {
        OfDavis.When(new Rename(OfDavis.State.Head!.Name), Analyst).ThenNothing();
        OfDavis.When(new Share(InDavis), Analyst).ThenNothing();
    }

    private static Actor.Person Official(string slug, string? city, Duty duty, params ImmutableArray<Seat> seats) =>
        new(new(slug), new Profile("Analyst", city, duty, seats));

    private static FakeList ListOf(Actor.Person creator, Sharing sharing) =>
        Nothing.GivenBy(creator, new Created("Ours", creator.Member, sharing), new Added(Ab1), new Added(Sb2));

    private static Edit Note(string text, int revision) => new([Ab1]) { Note = new(text, revision) };

    private static Byline Signed(Actor.Person person) => new("Analyst", person.Profile.City, null, Duty.None);
}
