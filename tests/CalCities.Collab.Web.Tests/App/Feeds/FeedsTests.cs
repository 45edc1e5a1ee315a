using System.Net;
using System.Net.ServerSentEvents;
using System.ServiceModel.Syndication;
using System.Text.Json;
using System.Xml;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Records;
using CalCities.Collab.Shell;
using CalCities.Collab.Voting;
using Ical.Net;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Feeds;

/// <summary>Feeds as calendars and readers get them: without a session, by the whole program, read back by parsers that know nothing of it.</summary>
public sealed partial class FeedsTests(WholeHost host) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private static readonly Place Hall = new("1400 K Street, Sacramento", "First floor", "", "", true);
    private static readonly DateTimeOffset Soon = DateTimeOffset.FromUnixTimeSeconds(TestClock.Now.AddDays(9).ToUnixTimeSeconds());
    private static int daysTaken;

    /// <summary>A committee has one hearing a day, so each test has a day of its own.</summary>
    private readonly DateOnly hearingDay = California.Day(Soon).AddDays(Interlocked.Increment(ref daysTaken));
    private readonly OwnIds own = new();
    private readonly BillObservation seen = OwnBills.Next();
    private HttpClient anyone = null!;
    private MemberId davis, staff;
    private int sent;

    private GroupId Eq => new(own["eq"]);
    private GroupId Ps => new(own["ps"]);
    private MeetingId June => new(own["june"]);
    private MeetingId Fire => new(own["fire"]);
    private BillNumber Number => seen.Number;
    private BillId Trees => Number.Id;
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        anyone = await host.Browser(null);
        anyone.DefaultRequestHeaders.Remove("Accept");
        await host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        await host.Do(Ps, new GroupCommand.Found("Public Safety", GroupKind.PolicyCommittee, ""));
        await host.Do(Trees, new BillCommand.Observe(seen));
        staff = await host.Join(own["staff"], "Staff", null, Duty.Staff);
        davis = await host.Join(own["davis"], "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        await Do(staff, June, new MeetingCommand.Schedule(Eq, "June meeting", false, Soon, Hall));
        await Do(staff, Fire, new MeetingCommand.Schedule(Ps, "June meeting", false, Soon, Hall));
    }

    public ValueTask DisposeAsync()
    {
        anyone.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_calendar_shows_the_meetings_of_ones_groups_and_takes_over_what_is_moved_and_cancelled()
    {
        var address = $"/feeds/{await Key()}/calendar.ics";
        var planned = Assert.Single((await Calendar(address)).Events);
        Assert.Equal(("Environmental Quality: June meeting", Soon.UtcDateTime, 0, "CONFIRMED", "First floor, 1400 K Street, Sacramento"), (planned.Summary, planned.Start!.AsUtc, planned.Sequence, planned.Status, planned.Location));

        await Do(staff, June, new MeetingCommand.Rearrange("June meeting", Soon.AddHours(2), Hall));
        var moved = Assert.Single((await Calendar(address)).Events);
        Assert.Equal((planned.Uid, Soon.AddHours(2).UtcDateTime, 1, "CONFIRMED"), (moved.Uid, moved.Start!.AsUtc, moved.Sequence, moved.Status));

        await Do(staff, June, new MeetingCommand.Cancel("No quorum"));
        var cancelled = Assert.Single((await Calendar(address)).Events);
        Assert.Equal((planned.Uid, 2, "CANCELLED"), (cancelled.Uid, cancelled.Sequence, cancelled.Status));
        Assert.Equal("Canceled: Environmental Quality: June meeting", cancelled.Summary);

        // Who follows another group has its meetings too; a group's own calendar has them alone.
        await Do(davis, FollowingId.Of(davis), new FollowingCommand.Follow(SubjectId.Of(Ps.Stream)));
        Assert.Equal(2, (await Calendar(address)).Events.Count);
        Assert.Equal($"meeting-{Fire}@calcities-collab",
            Assert.Single((await Calendar($"/feeds/{await Key()}/groups/{Ps}.ics")).Events).Uid);
    }

    [Fact]
    public async Task Until_when_one_can_comment_on_a_followed_rulemaking_stands_in_the_calendar()
    {
        var rule = new BillNumber("20252026", 0, "RULE", 1);
        await Do(staff, rule.Id, new BillCommand.Enter(rule, "Small engines", new("Air Resources Board", "2026-07", Soon, "")));
        await Do(davis, FollowingId.Of(davis), new FollowingCommand.Follow(SubjectId.Of(rule.Id.Stream)));
        await Do(staff, rule.Id, new BillCommand.Describe("Small engines", new("Air Resources Board", "2026-07", Soon.AddDays(1), "")));

        var due = Assert.Single((await Calendar($"/feeds/{await Key()}/calendar.ics")).Events, entry => entry.Uid!.StartsWith("comments-", StringComparison.Ordinal));
        Assert.Equal(("Rulemaking 1: comments due", Soon.AddDays(1).UtcDateTime, 6), (due.Summary, due.Start!.AsUtc, due.Sequence));
    }

    [Fact]
    public async Task A_hearing_of_a_followed_bill_takes_the_day_until_its_hour_is_known_and_goes_with_the_bill()
    {
        var hearing = HearingId.Of("CX15", hearingDay);
        await host.Do(hearing, new HearingCommand.Observe("", null, [new(Trees, null, HearingStatus.Set, null)]));
        await Do(davis, FollowingId.Of(davis), new FollowingCommand.Follow(SubjectId.Of(Trees.Stream)));
        var listed = await Hearing();
        Assert.Equal(($"{Number}: Assembly Local Government", false, "CONFIRMED"), (listed.Summary, listed.Start!.HasTime, listed.Status));
        var letters = (await Calendar($"/feeds/{await Key()}/calendar.ics")).Events
            .Single(entry => entry.Uid!.StartsWith("letters-", StringComparison.Ordinal));
        var due = LetterRules.Initial.Of("CX15").DueFor(hearing.Day).UtcDateTime;
        Assert.Equal(($"Letters due (estimated) on {Number}: Assembly Local Government", due), (letters.Summary, letters.Start!.AsUtc));

        await Do(staff, hearing, new HearingCommand.Arrange(new("1:30 p.m.", "Room 447", "", null, false)));
        var timed = await Hearing();
        Assert.Equal((listed.Uid, California.At(hearing.Day, new(13, 30)).UtcDateTime, "1:30 p.m. · Room 447"), (timed.Uid, timed.Start!.AsUtc, timed.Location));

        await Do(staff, hearing, new HearingCommand.List(new(Trees, null, HearingStatus.Cancelled, null)));
        var cancelled = await Hearing();
        Assert.Equal((listed.Uid, "CANCELLED", true), (cancelled.Uid, cancelled.Status, cancelled.Sequence > timed.Sequence));

        async Task<Ical.Net.CalendarComponents.CalendarEvent> Hearing() =>
            Assert.Single((await Calendar($"/feeds/{await Key()}/calendar.ics")).Events, entry => entry.Uid!.StartsWith("hearing-", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_calendar_that_reads_the_same_is_not_sent_again()
    {
        var address = new Uri($"/feeds/{await Key()}/calendar.ics", UriKind.Relative);
        using var first = await anyone.GetAsync(address, Cancel);
        using var again = new HttpRequestMessage(HttpMethod.Get, address);
        again.Headers.IfNoneMatch.Add(first.Headers.ETag!);

        Assert.Equal(HttpStatusCode.NotModified, (await anyone.SendAsync(again, Cancel)).StatusCode);
    }

    [Fact]
    public async Task A_guessed_address_a_changed_one_and_that_of_someone_suspended_look_like_none()
    {
        var before = await Key();
        using var browser = await host.Browser(davis);
        Assert.Contains($"feeds/{before}/calendar.ics", WebUtility.HtmlDecode(await (await browser.Open("/me/feeds")).Text()), StringComparison.Ordinal);
        using var changed = await browser.Submit("/me/feeds", "/me/feeds", ("_handler", "NewLinksInput"));
        Assert.Equal((HttpStatusCode.Redirect, "/me/feeds?done=changed"), (changed.StatusCode, changed.Headers.Location?.PathAndQuery));
        var now = await Key();
        Assert.Equal(HttpStatusCode.OK, (await anyone.Open($"/feeds/{now}/calendar.ics")).StatusCode);

        using var unknown = await anyone.Open("/no/such/page");
        foreach (var key in new[] { before, davis.Value, "CfDJ8AAAAAAAAAAAAAAAAAAAAAA", now[..^1] })
            foreach (var what in new[] { "calendar.ics", $"groups/{Eq}.ics", $"bills/{Trees}.atom", $"bills/{Trees}/events" })
                await LooksLike(unknown, $"/feeds/{key}/{what}");
        foreach (var what in new[] { "groups/none.ics", "bills/202520260AB1.atom", "bills/nonsense.atom", "bills/202520260AB1/events" })
            await LooksLike(unknown, $"/feeds/{now}/{what}");

        await host.Do(davis, new MemberCommand.Suspend("Left office"));
        await LooksLike(unknown, $"/feeds/{now}/calendar.ics");
    }

    [Fact]
    public void Of_a_position_that_the_Board_did_not_reaffirm_a_bills_feed_says_so()
    {
        BodyMotion Motion(int motion) => new(new("board"), "Board of Directors", GroupPower.Decides, new("june"), motion, 1, 1);
        PositionEntry Word(int said, ResolutionStatus standing) => new(said, PositionEntryKind.OfABody, new(Position.Support, "", ""), "", "20250AB900199INT", Soon.AddDays(said), null, Motion(said), standing);
        var position = PositionView.Nothing with
        {
            Number = $"{Number}",
            Entries = [Word(1, ResolutionStatus.Adopted), Word(2, ResolutionStatus.Rejected)],
        };

        var told = Assert.Single(BillFeed.Of(SomeBills.After(seen, Amended), [], new([]), position));

        Assert.Equal(($"{Number}: the league’s position was Support",
            "Board of Directors. Support. The Board has since voted No on whether it still stands.", Soon.AddDays(2)),
            (told.Title, told.Words, told.At));
    }

    [Fact]
    public async Task A_bills_feed_tells_what_happened_and_the_league_s_position_only_while_it_is_in_force()
    {
        var address = $"/feeds/{await Key()}/bills/{Trees}.atom";
        await Do(staff, PositionId.Of(Trees), new PositionCommand.Recommend(new MotionWords(Position.Oppose, "", ""), "Costs."));
        Assert.Empty((await Feed(address)).Items);

        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        var taken = Assert.Single((await Feed(address, entries: 1)).Items);
        Assert.Equal($"{Number}: the league’s position is Support", taken.Title.Text);

        await host.Do(Trees, new BillCommand.Observe(Amended));
        var feed = await Feed(address, entries: 2);
        Assert.Equal([$"{Number}: the league’s position is Support", $"{Number}: amended"],
            feed.Items.Select(item => item.Title.Text).Order(StringComparer.Ordinal).Reverse());
        Assert.Contains("has since been amended", Assert.IsType<TextSyndicationContent>(feed.Items.Single(item => item.Title.Text.EndsWith("Support", StringComparison.Ordinal)).Content).Text, StringComparison.Ordinal);
        Assert.Equal(feed.Items.Select(item => item.Id), (await Feed(address)).Items.Select(item => item.Id));
        Assert.Equal(3, feed.Items.Select(item => item.Id).Append(feed.Id).Distinct(StringComparer.Ordinal).Count());

        await Do(staff, PositionId.Of(Trees), new PositionCommand.Confirm("The grants are as before.", "Urban forests, p. 4"));
        var confirmed = await Told("It still applies to the bill as amended.");
        Assert.DoesNotContain(confirmed.Id, feed.Items.Select(item => item.Id).Append(taken.Id));

        var replaced = Amended.Versions!.Value[0] with { Id = "20250AB900197AMD", Order = 97, Subject = "Sweepstakes." };
        await host.Do(Trees, new BillCommand.Observe(Amended with { AsOf = Amended.AsOf.AddDays(1), Subject = replaced.Subject, Versions = Amended.Versions!.Value.Insert(0, replaced) }));
        Assert.Equal([$"{Number}: amended", $"{Number}: amended into a different bill (a “gut and amend”)"],
            (await Feed(address, entries: 3)).Items.Select(item => item.Title.Text).Where(title => title.Contains("amended", StringComparison.Ordinal)).Order(StringComparer.Ordinal));

        // Read again until the host has heard of it.
        async Task<SyndicationItem> Told(string words)
        {
            using var patience = new CancellationTokenSource(Effort.Patience);
            while (true)
            {
                var position = (await Feed(address)).Items.Single(item => item.Title.Text.EndsWith("Support", StringComparison.Ordinal));
                if (((TextSyndicationContent)position.Content).Text.EndsWith(words, StringComparison.Ordinal)
                    || patience.IsCancellationRequested)
                    return position;
            }
        }
    }

    [Fact]
    public async Task A_step_that_is_rescinded_leaves_the_bill_s_feed()
    {
        var address = $"/feeds/{await Key()}/bills/{Trees}.atom";
        var died = SomeBills.Action(2025, 4, 1, 4, "Died.", "Assembly", "Committee", "CX15", "Died");
        await host.Do(Trees, new BillCommand.Observe(seen with { History = seen.History!.Value.Add(died) }));
        Assert.Single((await Feed(address, entries: 1)).Items);

        var history = seen.History!.Value.Add(died with { Text = "Enrolled.", Status = "Enrolled" });
        await host.Do(Trees, new BillCommand.Observe(Amended with { History = history, Rescinded = [died] }));

        var words = (await Feed(address, entries: 2)).Items.Select(item => ((TextSyndicationContent)item.Content).Text);
        Assert.Equal(["Amended Assembly", "Enrolled."], words.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_hearing_of_which_the_bill_s_history_says_nothing_is_in_its_feed_as_it_stands()
    {
        var (address, hearing) = ($"/feeds/{await Key()}/bills/{Trees}.atom", HearingId.Of("CX15", hearingDay));
        await host.Do(hearing, new HearingCommand.Observe("", [new("1:30 p.m.", "Room 447", "")], [new(Trees, null, HearingStatus.Set, null)]));
        await CaughtUp();
        var set = Assert.Single((await Feed(address)).Items);
        Assert.Equal(($"{Number}: hearing set", $"{HearingWords.Day(hearing.Day)}, Assembly Local Government, 1:30 p.m., Room 447"),
            (set.Title.Text, Assert.IsType<TextSyndicationContent>(set.Content).Text));

        await Do(staff, hearing, new HearingCommand.List(new(Trees, null, HearingStatus.Cancelled, null)));
        var cancelled = Assert.Single((await Feed(address)).Items);
        Assert.Equal(($"{Number}: hearing canceled", false), (cancelled.Title.Text, cancelled.Id == set.Id));
    }

    [Fact]
    public async Task Of_two_committees_that_hear_a_bill_on_one_day_its_feed_tells_both_whichever_its_history_names()
    {
        var (today, day) = (California.Day(TestClock.Now), hearingDay);
        var set = SomeBills.Action(today.Year, today.Month, today.Day, 4, FormattableString.Invariant($"Set for hearing {day:MMMM d}."), "Assembly", "Committee", "CX15", "In Committee Process");
        await host.Do(Trees, new BillCommand.Observe(seen with { AsOf = seen.AsOf.AddDays(1), History = seen.History!.Value.Add(set) }));
        foreach (var committee in new[] { "CX15", "CX10" })
            await host.Do(HearingId.Of(committee, day), new HearingCommand.Observe("", null, [new(Trees, null, HearingStatus.Set, null)]));
        await CaughtUp();

        Assert.Equal([$"{HearingWords.Day(day)}, Assembly CX10", set.Text],
            (await Feed($"/feeds/{await Key()}/bills/{Trees}.atom")).Items.Select(item => Assert.IsType<TextSyndicationContent>(item.Content).Text));
    }

    [Fact]
    public async Task An_end_that_staff_took_back_leaves_the_feed_and_a_later_one_is_told()
    {
        var (rule, address) = (new BillNumber("20252026", 0, "RULE", 2), $"/feeds/{await Key()}/bills/202520260RULE2.atom");
        await Do(staff, rule.Id, new BillCommand.Enter(rule, "Small engines", new("Air Resources Board", "2026-07", null, "")));
        await Note("Adopted by the board", MeasureEnd.Adopted);
        await Note("Published", null);
        var mistaken = Assert.Single((await Feed(address)).Items);
        Assert.Equal("Rulemaking 2: adopted", mistaken.Title.Text);

        await Note("It was another rulemaking", MeasureEnd.TakenBack);
        Assert.Empty((await Feed(address)).Items);

        await Note("Adopted after all", MeasureEnd.Adopted);
        var adopted = Assert.Single((await Feed(address)).Items);
        Assert.Equal(("Adopted after all", false), (Assert.IsType<TextSyndicationContent>(adopted.Content).Text, adopted.Id == mistaken.Id));

        Task Note(string words, MeasureEnd? end) => Do(staff, rule.Id, new BillCommand.Note(California.Day(TestClock.Now), words, end));
    }

    [Fact]
    public async Task What_happens_to_a_bill_is_streamed_as_it_happens_and_after_a_break_from_where_it_broke()
    {
        var address = new Uri($"/feeds/{await Key()}/bills/{Trees}/events", UriKind.Relative);
        var hearing = HearingId.Of("CX15", hearingDay);
        string last;
        using (var open = await anyone.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, Cancel))
        {
            Assert.Equal("text/event-stream", open.Content.Headers.ContentType?.MediaType);
            await using var events = SseParser.Create(await open.Content.ReadAsStreamAsync(Cancel)).EnumerateAsync(Cancel).GetAsyncEnumerator(Cancel);
            Assert.True(await events.MoveNextAsync());
            Assert.Equal("here", events.Current.EventType);
            await host.Do(Trees, new BillCommand.Observe(Amended));
            Assert.Equal($"{Number}: amended", await Next(events));
            await host.Do(hearing, new HearingCommand.Observe("", null, [new(Trees, null, HearingStatus.Set, null)]));
            Assert.Equal($"{Number}: hearing set", await Next(events));
            last = events.Current.EventId!;
        }

        // That it was set is told no more.
        await Do(staff, hearing, new HearingCommand.List(new(Trees, null, HearingStatus.Cancelled, null)));
        await Do(staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        using var again = new HttpRequestMessage(HttpMethod.Get, address) { Headers = { { "Last-Event-ID", last } } };
        using var reopened = await anyone.SendAsync(again, HttpCompletionOption.ResponseHeadersRead, Cancel);
        await using var missed = SseParser.Create(await reopened.Content.ReadAsStreamAsync(Cancel)).EnumerateAsync(Cancel).GetAsyncEnumerator(Cancel);
        Assert.Equal([$"{Number}: hearing canceled", $"{Number}: the league’s position is Support"],
            new[] { await Next(missed), await Next(missed) }.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_meeting_by_video_has_its_link_and_its_telephone_in_the_calendar()
    {
        await Do(staff, June, new MeetingCommand.Rearrange("June", Soon, new("", "", "https://video.example/j/1", "916 555 0100", true)));

        var entry = Assert.Single((await Calendar($"/feeds/{await Key()}/calendar.ics")).Events);

        Assert.Equal("Video: https://video.example/j/1 · Telephone: 916 555 0100", entry.Location);
        Assert.Equal("Video: https://video.example/j/1\nTelephone: 916 555 0100\nThe agenda is not posted yet.", entry.Description);
    }

    [Fact]
    public async Task A_decision_of_last_week_that_staff_enter_or_confirm_now_is_streamed_to_who_has_heard_all_before_it()
    {
        await host.Do(GroupId.Board, new GroupCommand.Found("Board of Directors", GroupKind.Board, ""));
        var address = new Uri($"/feeds/{await Key()}/bills/{Trees}/events", UriKind.Relative);
        await Do(staff, PositionId.Of(Trees), new PositionCommand.EnterDecision(GroupId.Board, new MotionWords(Position.Oppose, "", ""), California.Day(TestClock.Now).AddDays(-7), "20250AB900199INT", "Minutes, p. 2", false));
        using var again = new HttpRequestMessage(HttpMethod.Get, address) { Headers = { { "Last-Event-ID", $"{TestClock.Now.AddDays(-1).UtcTicks:D19}-" } } };
        using var reopened = await anyone.SendAsync(again, HttpCompletionOption.ResponseHeadersRead, Cancel);
        await using var missed = SseParser.Create(await reopened.Content.ReadAsStreamAsync(Cancel)).EnumerateAsync(Cancel).GetAsyncEnumerator(Cancel);
        Assert.Equal($"{Number}: the league’s position is Oppose", await Next(missed));

        await host.Do(Trees, new BillCommand.Observe(Amended));
        Assert.Equal([$"{Number}: amended", $"{Number}: the league’s position is Oppose"],
            new[] { await Next(missed), await Next(missed) }.Order(StringComparer.Ordinal));
        var last = missed.Current.EventId;
        await Do(staff, PositionId.Of(Trees), new PositionCommand.Confirm("The grants are as before.", "Minutes, p. 2"));
        Assert.Equal($"{Number}: the league’s position is Oppose", await Next(missed));
        Assert.True(string.CompareOrdinal(missed.Current.EventId, last) > 0);
    }

    private static async Task<string?> Next(IAsyncEnumerator<SseItem<string>> events)
    {
        do
            Assert.True(await events.MoveNextAsync());
        while (events.Current.EventType == "here");
        return JsonDocument.Parse(events.Current.Data).RootElement.GetProperty("title").GetString();
    }

    private BillObservation Amended => seen with
    {
        AsOf = seen.AsOf.AddDays(30),
        Versions = [new BillVersion("20250AB900198AMD", 98, new(2025, 4, 2), "Amended Assembly", "Street trees: grants.",
            "Majority", false, true, false, false, false), .. seen.Versions!.Value],
    };

    /// <summary>As the member's own page has it.</summary>
    private Task<string> Key() => host.Services.GetRequiredService<FeedKeys>().Of(davis);

    private async Task<Calendar> Calendar(string address)
    {
        using var answer = await anyone.Open(address);
        Assert.Equal((HttpStatusCode.OK, "text/calendar"), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        return Ical.Net.Calendar.Load(await answer.Text())!;
    }

    /// <summary>Entries: read again until it has so many, since a host hears of what was recorded a moment later.</summary>
    private async Task<SyndicationFeed> Feed(string address, int entries = 0)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (true)
        {
            using var answer = await anyone.Open(address);
            Assert.Equal((HttpStatusCode.OK, "application/atom+xml"), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
            using var xml = XmlReader.Create(new StringReader(await answer.Text()));
            var feed = SyndicationFeed.Load(xml);
            if (feed.Items.Count() >= entries || patience.IsCancellationRequested)
                return feed;
        }
    }

    private async Task LooksLike(HttpResponseMessage unknown, string address)
    {
        using var answer = await anyone.Open(address);
        Assert.Equal((unknown.StatusCode, await unknown.Text(), Names(unknown)), (answer.StatusCode, await answer.Text(), Names(answer)));

        static string Names(HttpResponseMessage message) => string.Join(' ', message.Headers.Concat(message.Content.Headers).Select(header => header.Key).Order(StringComparer.Ordinal));
    }

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand
    {
        var outcome = Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId($"c{++sent}"), command, Cancel));
        await host.CaughtUp(outcome.Position);
    }
}
