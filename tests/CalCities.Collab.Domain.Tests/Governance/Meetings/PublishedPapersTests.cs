using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What an agenda and minutes need before a clerk can post them.</summary>
public sealed class PublishedPapersTests
{
    private static readonly FakeMeeting Adjourned = InSession.Do(Chair, new Adjourn());
    private static readonly ApproveMinutes Approval = new(new("july"), 1, Eq, "July", Starts);

    private static readonly ItemText Described = Item(ItemKind.Action, "Work program") with
    {
        Description = "Sets the year’s priorities. ",
        Presenter = "Legislative Advocate",
        Time = "20 minutes",
    };

    [Fact]
    public void A_change_that_leaves_out_the_description_keeps_it_and_an_empty_one_removes_it()
    {
        var added = Scheduled.Do(Clerk, new AddItem(Described));

        var kept = added.Do(Clerk, new ChangeItem(1, Item(ItemKind.Action, "Priorities"))).Plan().Items[0].Text;
        var removed = added.Do(Clerk, new ChangeItem(1, Described with { Description = "", Time = " " })).Plan().Items[0].Text;

        Assert.Equal(("Sets the year’s priorities.", "Legislative Advocate", "20 minutes"), (kept.Description, kept.Presenter, kept.Time));
        Assert.Equal((null, "Legislative Advocate", null), (removed.Description, removed.Presenter, removed.Time));
    }

    [Fact]
    public void Too_long_a_description_presenter_or_time_is_refused()
    {
        var words = new string('a', MeetingLimits.MaxDescriptionLength + 1);

        Scheduled.When(new AddItem(Described with { Description = words }), Clerk).ThenRefused(AgendaRefusals.BadDescription);
        Scheduled.When(new AddItem(Described with { Presenter = words }), Clerk).ThenRefused(AgendaRefusals.BadPresenterOrTime);
        Scheduled.When(new AddItem(Described with { Time = words }), Clerk).ThenRefused(AgendaRefusals.BadPresenterOrTime);
    }

    [Fact]
    public void A_posted_agenda_keeps_its_notices_until_it_is_posted_again()
    {
        var changed = Letterhead.Usual with { Comment = "Fill in a card." };
        var posted = With(Scheduled, Letterhead.Usual).Do(Clerk, new AddItem(Described)).Do(Clerk, new PostAgenda());

        posted.When(new PostAgenda(), Clerk).ThenNothing();
        var again = With(posted, changed).Do(Clerk, new PostAgenda());

        Assert.Equal([Letterhead.Usual, changed], again.Plan().Postings.Select(posting => posting.Letterhead));

        static FakeMeeting With(FakeMeeting meeting, Letterhead text) =>
            meeting.KnowingNow(LetterheadId.League.Stream, new LetterheadFact(text));
    }

    [Fact]
    public void Staff_and_the_leagues_clerk_edit_the_notices()
    {
        var league = new FakeAggregate<LetterheadDecider, Letterhead, LetterheadCommand, LetterheadEvent>(LetterheadId.League.Stream);
        var change = new LetterheadCommand.Change(" Cal Cities ", "Open to all.", "", "Call us.");

        Assert.All([Staff, Clerk], person =>
            league.When(change, person).ThenRecorded(new LetterheadEvent.Changed(new("Cal Cities", "Open to all.", "", "Call us."))));
        league.When(change, Chair).ThenRefused(LetterheadRefusals.StaffOnly);
        league.When(change with { League = " " }, Staff).ThenRefused(LetterheadRefusals.BadLeagueName);
        league.When(change with { Comment = new('a', Letterhead.MaxNoticeLength + 1) }, Staff)
            .ThenRefused(LetterheadRefusals.NoticeTooLong);
        (league with { Stream = new LetterheadId("other").Stream }).When(change, Staff).ThenRefused(LetterheadRefusals.NoSuchLetterhead);
    }

    [Fact]
    public void Minutes_are_public_only_while_they_are_final_unless_the_draft_was_published()
    {
        var waiting = Adjourned.Do(Clerk, new PublishMinutes(IncludesDraft: false));
        var (approved, corrected) = (waiting.Do(By.Rule, Approval), waiting.Do(By.Rule, Approval with { AsCorrected = true }));
        (FakeMeeting Meeting, bool IsPublic)[] cases =
        [
            (Adjourned.Do(By.Rule, Approval), false),
            (waiting, false),
            (approved, true),
            (approved.Do(By.Rule, new UndoApproval(Approval.In, 1)), false),
            (approved.Do(Clerk, new WithdrawMinutes()), false),
            (corrected, false),
            (corrected.Do(Clerk, new FinishCorrections()), true),
            (Adjourned.Do(Chair, new PublishMinutes(IncludesDraft: true)), true),
        ];

        Assert.All(cases, one => Assert.Equal(one.IsPublic, ((MeetingFact)MeetingDecider.GetFact(one.Meeting.State)!).HasPublicMinutes));
    }

    [Fact]
    public void Only_those_who_manage_a_meeting_publish_its_minutes_and_never_its_log()
    {
        var publish = new PublishMinutes(IncludesDraft: true);

        Assert.All([Ana, Outsider, Follower], person => Adjourned.When(publish, person).ThenRefused(MeetingRefusals.NotYourMeeting));
        InSession.When(publish, Clerk).ThenRefused(MeetingRefusals.NoMinutesYet);
        Adjourned.Given(new MeetingEvent.MinutesApproved(Approval.In, 1, "July", Starts, 0))
            .When(publish, Clerk).ThenRefused(MinutesRefusals.LogIsForMembers);
    }

    [Fact]
    public void Minutes_that_name_a_hidden_seat_are_not_published()
    {
        var nobody = SeatPrivacy.None;
        var hidden = nobody with { Hidden = nobody.Hidden.Add(Ana.Member.Value), HidesAnyone = true };
        var meeting = Adjourned.KnowingNow(Eq.Stream, EqGroup with { Privacy = hidden with { EverSeated = hidden.Hidden } });

        meeting.When(new PublishMinutes(IncludesDraft: true), Clerk).ThenRefused(MinutesRefusals.NamesHiddenSeats);
    }

    [Fact]
    public void The_minutes_name_the_staff_until_they_are_final()
    {
        var staff = new ListStaff("Executive Director,\r\n\r\nLegislative Advocate");

        Assert.Contains("Staff present: Executive Director; Legislative Advocate.", ActionMinutesTests.Read(Adjourned.Do(Clerk, staff)));
        Adjourned.Do(By.Rule, Approval).When(staff, Clerk).ThenRefused(MeetingRefusals.MinutesApproved);
        Adjourned.When(new ListStaff(new('a', MeetingLimits.MaxWordsLength + 1)), Clerk).ThenRefused(MinutesRefusals.TooManyStaff);
        Assert.NotNull(Adjourned.RefusalOf(Ana, staff));
    }

    [Fact]
    public void The_minutes_tell_a_quorum_lost_and_regained_but_not_one_that_was_short_only_in_a_recess()
    {
        var four = InSession.Do(Cal, new Leave(Cal.Member));
        var lost = four.Do(Ben, new StepOut(Ben.Member)).Do(Ben, new Return(Ben.Member));
        var recessed = four.Do(Chair, new Recess()).Do(Ben, new StepOut(Ben.Member)).Do(Ben, new Return(Ben.Member))
            .Do(Chair, new Resume());

        Assert.Equal(
            [
                "The quorum was lost at 10:00 a.m., with 3 present and 4 required.",
                "The quorum was regained at 10:00 a.m., with 4 present and 4 required.",
            ],
            Changes(lost));
        Assert.Empty(Changes(recessed));

        static IEnumerable<string> Changes(FakeMeeting meeting) =>
            ActionMinutesTests.Read(meeting).Where(text => text.StartsWith("The quorum", StringComparison.Ordinal));
    }
}
