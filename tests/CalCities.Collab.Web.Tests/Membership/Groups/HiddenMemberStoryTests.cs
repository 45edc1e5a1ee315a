using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.Applications;
using CalCities.Collab.Cities;
using CalCities.Collab.Feeds;
using CalCities.Collab.Front;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using MimeKit;

namespace CalCities.Collab.Groups;

/// <summary>
/// A mayor with an assistant joins a private caucus, applies for a committee through it, is appointed, and has a week of its discussions
/// and meetings. Her mailbox, her assistant, the other officers and visitors never get its name with hers.
/// </summary>
public sealed class HiddenMemberStoryTests : IAsyncLifetime
{
    private const string Name = "Quillwort", Assistant = "front-desk@city.example", Street = "12 Laurel Court";

    private static readonly GroupId Caucus = new("quillwort"), Valley = new("valley"), Eq = new("eq");
    private static readonly CityId Isleton = new("isleton");
    private static readonly RoundId Round = new("committees");
    private static readonly MeetingId Gathering = new("quillwort-winter");

    private readonly EmailLeague hub = new();
    private readonly List<ReceivedMail> mails = [];
    private MemberId her, chair, divisionChair, staff;
    private int markers;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private DateTimeOffset Now => hub.Clock.GetUtcNow();

    public async ValueTask InitializeAsync()
    {
        await hub.InitializeAsync();
        await hub.Host.Do(Valley, new GroupCommand.Found("Valley", GroupKind.Division, ""));
        await hub.Host.Do(Caucus, new GroupCommand.Found(Name, GroupKind.Caucus, ""));
        await hub.Host.Do(Caucus, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Order = RulesOfOrder.RobertSmallBoard }));
        await hub.Host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        await hub.Host.Do(Eq, new GroupCommand.Allot(new(Caucus.Value), 1));
        await hub.Host.Do(Isleton, new CityCommand.Register("Isleton", "Sacramento", Valley));
        await hub.Host.Do(Isleton, new CityCommand.Admit(California.Day(Now).AddYears(-1)));
        her = await hub.Host.Join("isleton-mayor", "Mayor", "Isleton", Duty.None, (Valley, Role.Member));
        chair = await hub.Host.Join("colusa-mayor", "Mayor", "Colusa", Duty.None, (Caucus, Role.Chair));
        divisionChair = await hub.Host.Join("galt-mayor", "Mayor", "Galt", Duty.None, (Valley, Role.Chair));
        staff = await hub.Host.Join("staff", "Legislative Advocate", null, Duty.Staff);
        await hub.Get<IAccountBook>().Save([(her, EmailLeague.AddressOf(her))]);
        await hub.Get<AccountDirectory>().NoteInvited(her, Now);
        await Inbox.Choose(MailChoices.Usual with { Assistant = Assistant, QuietFrom = 0, QuietUntil = 0 });
        await hub.QueueDue();
    }

    private IInboxGrain Inbox => hub.Host.Grains.GetGrain<IInboxGrain>(her.Value);

    public ValueTask DisposeAsync() => hub.DisposeAsync();

    [Fact]
    public async Task Nobody_outside_gets_the_caucuss_name_with_hers_until_she_chooses_it_for_her_own_mailbox()
    {
        await Join();
        await ApplyAndBeAppointed();
        await SpendAWeek();
        await WriteToTheHub();

        var discreet = mails.FindAll(mail => mail.Subject == DiscreetNotices.Sentence);
        Assert.Contains(mails, mail => mail.To == Assistant);
        Assert.NotEmpty(discreet);
        Assert.DoesNotContain(discreet, mail => mail.To == Assistant);
        Assert.Empty(from mail in mails where NamesTheCaucus(Whole(mail)) select $"{mail.To}: {mail.Subject}");
        await ItsLinksLeadOnOnlyForHer(discreet);
        await OutsidersAndVisitorsFindNothing();
        Assert.False(NamesTheCaucus(await HerCalendar()));
        Assert.Contains("SUMMARY:League meeting", await HerCalendar(), StringComparison.Ordinal);
        await HerCalendarFileKeepsAnIdOfItsOwn();

        mails.Clear();
        await Inbox.NameCaucus(Caucus.Value, OutgoingMail.IdOf(EmailLeague.AddressOf(her)));
        await hub.Do(chair, new MeetingId("quillwort-spring"), Schedule(Caucus, "Spring gathering"));
        await Deliver();

        Assert.Equal([EmailLeague.AddressOf(her)], from mail in mails where NamesTheCaucus(Whole(mail)) select mail.To);
        Assert.True(NamesTheCaucus(await HerCalendar()));
    }

    private static bool NamesTheCaucus(string text) =>
        text.Contains(Name, StringComparison.OrdinalIgnoreCase) || text.Contains(Street, StringComparison.Ordinal);

    /// <summary>Every header, and every part decoded.</summary>
    private static string Whole(ReceivedMail mail)
    {
        var text = new StringBuilder().AppendJoin('\n', mail.Message.Headers.Select(header => header.Value));
        foreach (var part in mail.Message.BodyParts.OfType<MimePart>())
        {
            using var reader = new StreamReader(part.Content!.Open());
            text.Append(part.FileName).Append(reader.ReadToEnd());
        }

        return text.ToString();
    }

    private MeetingCommand.Schedule Schedule(GroupId group, string title) => new(
        group, title, false, Now.AddDays(7), new(group == Caucus ? Street : "1400 K Street", "", "", "", true));

    private async Task Join()
    {
        await hub.Do(her, RoundId.ToJoin(Caucus), new RoundCommand.AskToJoin(Caucus, Isleton));
        await hub.Do(chair, RoundId.ToJoin(Caucus), JoinRequests.Decline(Caucus, her));
        await Deliver();
        await hub.Do(chair, RoundId.ToJoin(Caucus), JoinRequests.Approve(Caucus, her));
        await Deliver();

        using var visitor = await hub.Host.Browser(null);
        using var asked = await visitor.Submit("/signin", "/signin/mail", ("email", EmailLeague.AddressOf(her)),
            ("returnUrl", $"/groups/{Caucus}"));
        await Collect(mail => mail.Text.Contains("/signin/link/", StringComparison.Ordinal));
    }

    private async Task ApplyAndBeAppointed()
    {
        var today = California.Day(Now);
        var plan = new RoundPlan("Committees", Purpose.PolicyCommittees, [Eq], today, today.AddDays(9), ForNextTerm: false);
        await hub.Do(staff, Round, new RoundCommand.Open(plan));
        await hub.CaughtUp();
        using HttpClient own = await hub.Host.Browser(her), officer = await hub.Host.Browser(divisionChair);
        var form = await own.Read($"/apply/{Round}");
        Assert.Equal(["None", Name], form.Says("select[name*=Caucus i] option"));
        Assert.Empty(form.Says("select[name*=Caucus i] option[selected]"));

        await hub.Do(her, Round, new RoundCommand.Apply(Isleton, [Eq], [Valley, Caucus], "Water.", HasServed: false));
        var desk = await officer.Read($"/appointments/{Round}/{Valley}");
        Assert.Contains("Pass on to the next reviewer", desk.Says("label"));
        await hub.Do(divisionChair, Round, new RoundCommand.Pass(her, new(Valley.Value)));
        Assert.Contains("Mayor, Isleton Passed on", (await officer.Read($"/appointments/{Round}/{Valley}")).Says("li"));
        await Deliver();
        await hub.Do(chair, Round, new RoundCommand.Appoint(her, new(Caucus.Value), new(Eq, Role.Member, NextTerm: false)));
        await Deliver();
    }

    private async Task SpendAWeek()
    {
        var thread = new ThreadId("quillwort-talk");
        (MemberId By, MeetingCommand Command)[] meeting =
        [
            (chair, new MeetingCommand.OpenRoll(Caucus)), (chair, new MeetingCommand.CheckIn(chair, chair, false)),
            (her, new MeetingCommand.CheckIn(her, her, false)), (chair, new MeetingCommand.CallToOrder()),
            (chair, new MeetingCommand.CallItem(1)),
            (her, new MeetingCommand.MakeMotion(her, MotionKind.Main, new MotionWords(null, "", "to write"))),
            (chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), (chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1)),
            (her, new MeetingCommand.Cast(1, her, Choice.Yes, 1)), (chair, new MeetingCommand.CloseVote(1)),
            (chair, new MeetingCommand.Adjourn()),
        ];
        Func<Task>[] days =
        [
            () => hub.Do(chair, Gathering, Schedule(Caucus, "Winter gathering")),
            () => hub.Do(chair, thread, new ThreadCommand.Open(Caucus, null, $"{Name} dues", Readers.GroupOnly)
            {
                FirstPost = new(new("first"), null, null, Stance.None, "@Mayor, Isleton", [her]),
            }),
            () => hub.Do(chair, Gathering, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Dues", null, null, []))),
            () => hub.Do(chair, Gathering, new MeetingCommand.PostAgenda()),
            async () => await hub.Do(chair, Gathering, new MeetingCommand.SendReminder((await hub.Seen(chair, Gathering)).Plan!.Starts)),
            async () =>
            {
                foreach (var (by, command) in meeting)
                    await hub.Do(by, Gathering, command);
            },
            () => hub.Do(staff, Caucus, new GroupCommand.FillSeat(her, Role.ViceChair)),
        ];
        foreach (var day in days)
        {
            await day();
            await Deliver();
            hub.Clock.Later += TimeSpan.FromDays(1);
        }

        await Deliver();
    }

    /// <summary>Anyone can send these in her name. An outsider who guesses a meeting's id learns nothing of it either.</summary>
    private async Task WriteToTheHub()
    {
        await hub.Get<IAccountBook>().Save([(divisionChair, EmailLeague.AddressOf(divisionChair))]);
        var invitation = mails.Last(mail => mail.To == Assistant);
        foreach (var address in new[] { her, divisionChair }.Select(EmailLeague.AddressOf))
        {
            using var answer = invitation.Respond("ACCEPTED", address);
            var entry = answer.BodyParts.OfType<MimeKit.TextPart>().Last();
            entry.Text = entry.Text.Replace($"marker-{markers}", Gathering.Value, StringComparison.Ordinal);
            await hub.Receive(answer);
            await Collect(mail => mail.To == address && mail.Subject == "Your answer was not recorded");
        }

        Assert.DoesNotContain(mails, mail => Whole(mail).Contains("Winter gathering", StringComparison.Ordinal));
    }

    private async Task ItsLinksLeadOnOnlyForHer(List<ReceivedMail> discreet)
    {
        // The tests' sessions are dated by the clock that wasn't turned.
        hub.Clock.Later = TimeSpan.Zero;
        using HttpClient own = await hub.Host.Browser(her), other = await hub.Host.Browser(divisionChair);
        List<string?> hers = [];
        foreach (var mail in discreet)
        {
            using HttpResponseMessage forHer = await own.Open(mail.Link(DiscreetNotices.Path).PathAndQuery),
                forOther = await other.Open(mail.Link(DiscreetNotices.Path).PathAndQuery);
            hers.Add(forHer.Headers.Location?.OriginalString);
            Assert.Equal("/inbox", forOther.Headers.Location?.OriginalString);
            Assert.False(NamesTheCaucus((await other.Read(mail.Link(StopLinks.Path).PathAndQuery)).Body!.TextContent));
        }

        Assert.Contains($"/meetings/{Gathering}", hers);
    }

    private async Task OutsidersAndVisitorsFindNothing()
    {
        using HttpClient outsider = await hub.Host.Browser(divisionChair), visitor = await hub.Host.Browser(null);
        Assert.Contains("Appointed by: A caucus", (await outsider.Read($"/people/{her}")).Says("span"));
        string[] aboutHer = [$"/people/{her}", $"/groups/{Eq}?tab=people", $"/appointments/{Round}/{Valley}", "/inbox", "/ledger"];
        foreach (var page in aboutHer)
            Assert.False(NamesTheCaucus((await outsider.Read(page)).Body!.InnerHtml), page);

        string[] aboutIt =
        [
            $"/league/{Caucus}", $"/groups/{Caucus}?tab=people", $"/groups/{Caucus}?tab=meetings", $"/agendas/{Gathering}",
            $"/agendas/{Gathering}/packet", $"/meetings/{Gathering}", $"/meetings/{Gathering}/watch", "/meetings?tab=past",
        ];
        foreach (var (browser, page) in from browser in new[] { outsider, visitor } from page in aboutIt select (browser, page))
        {
            using var answer = await browser.Open(page);
            var text = await answer.Text();
            Assert.All(["Isleton", Street, "Winter gathering"], word => Assert.False(text.Contains(word, StringComparison.Ordinal), page));
        }

        using var own = await hub.Host.Browser(her);
        var agenda = (await own.Read($"/agendas/{Gathering}")).Body!.TextContent;
        Assert.Contains(Street, agenda, StringComparison.Ordinal);
        Assert.DoesNotContain("The public may attend", agenda, StringComparison.Ordinal);
    }

    private async Task HerCalendarFileKeepsAnIdOfItsOwn()
    {
        var id = await IdInDownload(her);

        Assert.Equal(id, await IdInDownload(her));
        Assert.Contains(id, await HerCalendar(), StringComparison.Ordinal);
        Assert.NotEqual(id, await IdInDownload(chair), StringComparer.Ordinal);

        async Task<string> IdInDownload(MemberId member)
        {
            using var browser = await hub.Host.Browser(member);
            var file = await browser.GetStringAsync(new Uri($"/meetings/{Gathering}/calendar.ics", UriKind.Relative), Cancel);
            Assert.False(member == her && NamesTheCaucus(file));
            return file.Split('\n').Single(line => line.StartsWith("UID:", StringComparison.Ordinal));
        }
    }

    private async Task<string> HerCalendar()
    {
        using var anyone = await hub.Host.Browser(null);
        return await anyone.GetStringAsync(new Uri($"/feeds/{await hub.Get<FeedKeys>().Of(her)}/calendar.ics", UriKind.Relative), Cancel);
    }

    /// <summary>Collects what is due. An invitation of her division, which she and her assistant both get, marks the end.</summary>
    private async Task Deliver()
    {
        await hub.QueueDue();
        await hub.QueueDue();
        var title = $"Marker {++markers}.";
        await hub.Do(divisionChair, new MeetingId($"marker-{markers}"), Schedule(Valley, title));
        await hub.QueueDue();
        foreach (var address in new[] { EmailLeague.AddressOf(her), Assistant })
            await Collect(mail => mail.To == address && mail.Subject.Contains(title, StringComparison.Ordinal));
    }

    private async Task Collect(Predicate<ReceivedMail> last)
    {
        while (!mails.Exists(last))
            mails.Add(await hub.Server.Next(Cancel));
    }
}
