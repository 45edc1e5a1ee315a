using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Conferences;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Letters;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Security;

namespace CalCities.Collab.Shell;

/// <summary>Forms that their pages don't offer to this person, or not with these values.</summary>
public sealed class RefusedFormsTests(SmallLeague league) : IClassFixture<SmallLeague>
{
    [Theory]
    [InlineData("/league/latino", "JoinInput")]
    [InlineData("/league/latino", "AskInput")]
    [InlineData("/league/latino", "WithdrawInput")]
    [InlineData("/league/latino", "LeaveInput")]
    [InlineData("/roadmap", "DatesInput")]
    public async Task A_visitor_who_sends_a_members_form_to_a_public_page_is_told_to_sign_in(string page, string model)
    {
        using var answer = await league.Anyone.Submit("/signin", page, ("_handler", model), ("start", "2024-12-10"));

        Assert.Equal([WebRefusals.SignInFirst.Sentence], await answer.Errors());
    }

    [Fact]
    public Task Someone_without_a_city_cannot_join_a_caucus() =>
        league.Staff.AssertRefused(GroupRefusals.OnlyOfficials, "/league/latino", "JoinInput");

    [Fact]
    public Task The_minutes_of_an_unknown_meeting_cannot_be_finished() =>
        league.Staff.AssertRefused(MeetingRefusals.NoSuchMeeting, "/meetings/no%20such/record", "FinishInput");

    [Fact]
    public async Task A_conference_needs_meetings_and_deadlines_only_a_sponsor_drafts_and_a_draft_cannot_change_the_bylaws()
    {
        const string Plan = "/admin/conference";
        await Schedule(new("resolutions"), GroupKind.ResolutionsCommittee, days: 100);
        await Schedule(GroupId.Assembly, GroupKind.GeneralAssembly, days: 101);
        (string, string)[] terms =
            [("title", "Fall"), ("concurrences", "1"), ("petition-percent", "10"), ("member-cities", "9"), ("petition-hours", "24")];
        await league.Staff.AssertRefused(ConferenceRefusals.BadMeetings, Plan, "PlanInput", terms);
        terms = [.. terms, ("committee-meeting", "resolutions"), ("assembly-meeting", GroupId.Assembly.Value)];
        await league.Staff.AssertRefused(ConferenceRefusals.BadDeadlines, Plan, "PlanInput", [.. terms, ("submit-by", "9999-12-31")]);
        using var planned = await league.Staff.Post(Plan, "PlanInput", terms);
        Assert.Empty(await planned.Errors());
        var conference = planned.LeadsTo()!.Split('=')[1];
        var draft = $"/conferences/{conference}/draft";
        using HttpClient sponsor = await league.Official("Mayor"), other = await league.Official("Manager");

        await other.AssertRefused(ConferenceRefusals.OnlySponsors, draft, "DraftInput", ("version", "0"), ("sponsor", "body:eq"));
        await sponsor.Press(await sponsor.Read(draft), "Save the draft",
            ("sponsor", "self"), ("title", "Trees"), ("text", "WHEREAS, trees give shade;\n\nRESOLVED, that cities plant them."));

        Assert.Equal([ConferenceRefusals.OnlyTheSponsor.Sentence], (await other.Read($"{draft}?edit=1")).Says("main .card"));
        Assert.Equal(["Save the draft"], (await sponsor.Read($"{draft}?edit=1")).Says("main .card button"));

        var edition = await league.Staff.Read($"/admin/library?conference={conference}&resolution=1");
        edition = await league.Staff.Press(edition, "Preview", Edition("Bylaws"));
        Assert.Equal([ConferenceRefusals.NoBylawsAdopted.Sentence], (await league.Staff.Press(edition, "Publish this edition")).Errors());
        Assert.Equal(HttpStatusCode.NotFound, await league.Anyone.StatusOf("/library/bylaws"));

        async Task Schedule(GroupId group, GroupKind kind, int days)
        {
            await league.Host.Do(group, new GroupCommand.Found(group.Value, kind, "Resolutions."));
            await league.ByStaff(new MeetingId(group.Value),
                new MeetingCommand.Schedule(group, "Meeting", false, TestClock.Now.AddDays(days), new("Hall", "", "", "", true)));
        }
    }

    [Fact]
    public async Task A_document_is_not_previewed_with_a_future_date_or_the_title_of_another()
    {
        var empty = await league.Staff.Read("/admin/library");
        await league.Staff.Press(await league.Staff.Press(empty, "Preview", Edition("Travel policy")), "Publish this edition");

        var early = await league.Staff.Press(empty, "Preview", Edition("Gift policy", adopted: "2999-01-01"));
        var twice = await league.Staff.Press(empty, "Preview", Edition("TRAVEL POLICY"));

        Assert.Equal([$"adopted: {DocumentRefusals.BadDate.Sentence}"], early.Errors());
        Assert.Equal([$"title: {DocumentRefusals.NotNext.Sentence}"], twice.Errors());
        Assert.All([early, twice], page => Assert.Equal(["Preview"], page.Says("main form button")));
    }

    [Fact]
    public async Task A_clerk_gives_no_code_to_someone_without_an_email_address()
    {
        await league.Host.Join("no-address", "Mayor", "Davis");
        using var clerk = await league.Host.Browser(await league.Host.Join("clerk", "Clerk", null, Duty.Clerk));
        await league.CaughtUp();

        await clerk.AssertRefused(AccountRefusals.NobodyThere, "/codes", "CodeInput", ("member", "no-address"));
    }

    [Fact]
    public async Task No_vote_is_entered_from_paper_before_the_record_is_begun()
    {
        await league.ByStaff(new MeetingId("june"),
            new MeetingCommand.Schedule(SmallLeague.Eq, "June", false, TestClock.Now.AddDays(7), new("Hall", "", "", "", true)));

        await league.Staff.AssertRefused(LateRecordRefusals.NotBegun, "/meetings/june/paper", "VoteInput",
            ("item", "1"), ("others", "Yes"));
    }

    [Fact]
    public async Task There_is_no_record_of_letters_on_something_that_is_not_a_bill()
    {
        using var answer = await league.Staff.Submit("/me", "/letters/nothing/record");

        Assert.Equal((HttpStatusCode.NotFound, LetterRefusals.NoSuchMeasure.Sentence), (answer.StatusCode, await answer.Reason()));
    }

    private static (string, object)[] Edition(string title, string adopted = "2022-05-13") =>
        [("title", title), ("shelf", "StandingPolicies"), ("adopted", adopted), ("text", "Keep receipts.")];
}
