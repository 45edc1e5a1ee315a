using CalCities.Collab.Accounts;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Front;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace CalCities.Collab.Briefings;

public sealed partial class BriefingPagesTests
{
    [Fact]
    public async Task The_calendar_entry_is_an_alternative_to_the_text_and_no_attachment()
    {
        await Announce(id);
        using var guest = await Register("clerk");

        var mail = await MailTo("clerk", "Registered");

        Assert.Equal("multipart/alternative", mail.Body!.ContentType.MimeType);
        Assert.Equal(
            [("text/plain", null, null), ("text/html", null, null), ("text/calendar", "REQUEST", null)],
            from part in mail.BodyParts.OfType<TextPart>()
            select (part.ContentType.MimeType, (string?)part.ContentType.Parameters["method"], (string?)part.FileName));
    }

    [Fact]
    public async Task One_mailbox_gets_six_links_an_hour_however_its_address_is_spelled_and_others_still_get_theirs()
    {
        await Announce(id);
        using var visitor = await league.Host.Browser(null);
        var page = await visitor.Read(Page);
        for (var tag = 1; tag <= 9; tag++)
            page = await visitor.Press(page, "Email me my link", ("email", $"one+{tag}@{id}.example"));
        using var other = await Register("clerk");
        await MailTo("clerk", "Registered");

        Assert.Equal(6, league.Mails.GetFiles("*.eml").Select(file => $"{MimeMessage.Load(file.FullName).To}")
            .Count(to => to.StartsWith("one+", StringComparison.Ordinal) && to.Contains(id.Value, StringComparison.Ordinal)));
        Assert.Contains("no new one was sent", page.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_suspended_members_place_goes_to_the_next_in_line_and_reinstated_they_are_in_line_again()
    {
        await LinkOfMember("controller", toGuests: true);
        using var waiting = await Register("clerk");

        await ShutOut("controller", "suspended");
        await MailTo("clerk", "You have a place");
        await league.ByStaff(new MemberId("controller"), new MemberCommand.Reinstate());

        Assert.Contains("number 1 in line", (await MailTo("controller", "Waiting list")).TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ending_all_sessions_ends_unused_sign_in_links_too_and_a_new_briefing_link_works()
    {
        await LinkOfMember("recorder", toGuests: true);
        var entries = league.Host.Grains.GetGrain<IEntryGrain>("recorder");
        var unused = await entries.Issue(EntryKind.Mail, "recorder");

        await ShutOut("recorder", "signed out");

        Assert.Equal(EntryState.Expired, (await entries.Look(unused!.Secret)).State);
        using var browser = await league.Host.Browser(null);
        await browser.Press(await browser.Read(Page), "Email me my link", ("email", $"recorder@{id}.example"));
        Assert.Equal(["You have a place"], (await browser.Read(LinkIn(await MailTo("recorder", "Your link")))).Says("h2").Take(1));
    }

    [Fact]
    public async Task Staff_who_correct_a_partner_and_a_question_are_asked_and_people_and_answers_follow()
    {
        var plan = SomeBriefings.At(new(Year, 1, 10, 18, 0, 0, default), places: 3);
        plan = plan with { Admission = plan.Admission with { Partners = [new("Countys", 2)], Questions = ["Your roll?"] } };
        await league.ByStaff(id, new BriefingCommand.Announce(plan, 0));
        using var early = await league.Official("supervisor");
        using var late = await league.Official("sheriff");
        await early.Press(await early.Read(Page), "Accept and register", ("partner", "Countys"), ("reply-Your roll?", "Chair"));
        var openForm = await late.Read(Page);

        var asked = await league.Staff.Press(
            await league.Staff.Read($"/admin/briefings?id={id}"), "Save and announce",
            ("partners", "Counties: 2"), ("questions", "Your role?"));
        Assert.Equal(["What became of the partner “Countys”?", "What became of the question “Your roll?”?"], asked.Says("#renames label"));
        var saved = await league.Staff.Press(asked, "Save and announce", ("rename-0", "=Counties"), ("rename-1", "=Your role?"));

        Assert.Equal(["Counties"], saved.Says("[aria-labelledby=partner] tbody th"));
        Assert.Equal("Chair", (await early.Read(Page)).QuerySelector("#reply-0")!.GetAttribute("value"));
        var stale = await late.Press(openForm, "Accept and register", ("partner", "Countys"), ("reply-Your roll?", "Deputy"));
        Assert.Contains("“Deputy”", stale.Body!.TextContent, StringComparison.Ordinal);
        Assert.Empty(stale.Says("#own"));
    }

    private async Task Until(Func<BriefingView, bool> holds)
    {
        using var limit = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!holds(await league.Host.Services.GetRequiredService<Reception>().Look(id, who: null)))
            await poll.WaitForNextTickAsync(limit.Token);
    }
}
