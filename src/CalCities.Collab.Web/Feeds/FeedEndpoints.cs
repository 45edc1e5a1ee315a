using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Briefings;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Calendars;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using Microsoft.Net.Http.Headers;

namespace CalCities.Collab.Feeds;

/// <summary>
/// Calendars, Atom and server-sent events, by an address with a member's key in it. What they tell is what that member may see at that moment; an address whose
/// key or subject opens nothing is answered like any that doesn't exist.
/// </summary>
internal static class FeedEndpoints
{
    /// <summary>Committees announce their hearings some days ahead, a few some weeks.</summary>
    private const int DaysOfHearings = 45;

    /// <summary>How far back a member's calendar goes.</summary>
    private static readonly TimeSpan PastMeetings = TimeSpan.FromDays(2 * 366);

    /// <summary>So often a quiet stream says that it lives, and its key is asked again.</summary>
    private static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(20);

    public static void MapFeeds(this WebApplication app)
    {
        app.MapGet("/feeds/{key}/calendar.ics", async (HttpContext http, string key, FeedKeys keys, LiveTopics topics, MeetingQueries meetings, HearingQueries hearings, TimeProvider clock) =>
        {
            if (await keys.Open(key) is not { } viewer)
                return Results.NotFound();
            var (following, followingVersion, _) = await topics.Read(FollowingId.Of(viewer.Member), viewer, http.RequestAborted);
            var mine = (await meetings.Since(PastMeetings, http.RequestAborted)).Rows.Where(row =>
                MeetingFact.MayBeSeenBy(viewer.Profile, row.Group)
                && (following?.Follows(SubjectId.Of(row.Group.Stream)) == true || (viewer.Profile.RoleIn(row.Group) is not null && following?.Mutes(row.Group) != true)));
            var entries = await EntriesOf(http, viewer, mine);
            // Only measures that staff entered have a day of their own; there are few.
            foreach (var bill in (following?.Followed.Subjects ?? []).Select(subject => new SubjectId(subject)).Where(subject => subject.Type == SubjectId.Bill).Select(subject => new BillId(subject.Key)).Where(id => BillNumber.Of(id)?.Kind is not null))
            {
                var measure = await topics.Read(bill, viewer, http.RequestAborted);
                if (measure.View is { } view && CalendarItem.Of(view, measure.Version) is { } due)
                    entries.Add(due);
            }

            var today = California.Day(clock.GetUtcNow());
            foreach (var row in (await hearings.Between(today, today.AddDays(DaysOfHearings), http.RequestAborted)).Rows)
            {
                var followed = row.Bills.Where(bill => following?.Follows(SubjectId.Of(bill.Bill.Stream)) == true).ToList();
                if (followed.Count == 0)
                    continue;
                var hearing = await topics.Read(row.Hearing, viewer, http.RequestAborted);
                if (hearing is not { View: { } view, ChangedAt: { } changed })
                    continue;
                // Whether it is canceled for her also depends on what she follows.
                var heard = CalendarItem.Of(row, followed, view, hearing.Version + followingVersion, changed);
                entries.Add(heard);
                if (!row.Hearing.IsFloor)
                    entries.Add(heard.ForLettersTo(row));
            }

            return Calendar(http, "CalCities Collab", [.. entries, .. await BriefingsOf(http, viewer, clock.GetUtcNow())]);
        });

        app.MapGet("/feeds/{key}/groups/{group}.ics", GroupCalendar);
        app.MapGet("/meetings/{id}/calendar.ics", OneMeeting);

        app.MapGet("/feeds/{key}/bills/{bill}.atom", async (HttpContext http, string key, string bill, FeedKeys keys, LiveTopics topics, HearingQueries hearings) =>
        {
            if (BillNumber.Of(new(bill)) is null || await keys.Open(key) is not { } viewer)
                return Results.NotFound();
            await using var reader = await BillReader.Open(topics, hearings, new(bill), viewer.Member, http.RequestAborted);
            return await reader.Read() is not { } read ? Results.NotFound()
                : Tagged(BillFeed.Atom(read.Bill, read.Entries, new Uri(OriginOf(http) + http.Request.Path), OriginOf(http), DemoOf(http)),
                    "application/atom+xml; charset=utf-8");
        });

        app.MapGet("/feeds/{key}/bills/{bill}/events", async (HttpContext http, string key, string bill, FeedKeys keys, LiveTopics topics, HearingQueries hearings, OpenStreams open, IHostApplicationLifetime host, TimeProvider clock) =>
        {
            if (BillNumber.Of(new(bill)) is null || await keys.Open(key) is not { } viewer)
                return Results.NotFound();
            var ending = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, host.ApplicationStopping);
            http.Response.RegisterForDispose(ending);
            var reader = await BillReader.Open(topics, hearings, new(bill), viewer.Member, ending.Token);
            http.Response.RegisterForDisposeAsync(reader);
            if (await reader.Read() is null)
                return Results.NotFound();
            if (open.TryOpen(viewer.Member.Value, http.Connection.RemoteIpAddress) is not { } place)
                return Results.StatusCode(StatusCodes.Status429TooManyRequests);
            http.Response.RegisterForDispose(place);
            return TypedResults.ServerSentEvents(Events(reader, async () => await keys.Open(key) is not null, http.Request.Headers["Last-Event-ID"].ToString(), clock, ending.Token));
        });
    }

    private static async Task<IResult> GroupCalendar(
        HttpContext http, string key, string group, FeedKeys keys, GroupQueries groups, MeetingQueries meetings, DiscreetNotices discreet)
    {
        if (await keys.Open(key) is not { } viewer || !MeetingFact.MayBeSeenBy(viewer.Profile, new(group)))
            return Results.NotFound();
        if ((await groups.All()).FirstOrDefault(row => row.Group.Value == group) is not { } found)
            return Results.NotFound();
        var name = await discreet.MayBeInCalendar(viewer, found.Group) ? found.Name : "CalCities Collab";
        return Calendar(http, name, await EntriesOf(http, viewer, (await meetings.Of(found.Group, http.RequestAborted)).Rows));
    }

    /// <summary>A hidden seat's meetings only hold their time, since others may read a calendar.</summary>
    private static async Task<List<CalendarItem>> EntriesOf(HttpContext http, Viewer viewer, IEnumerable<MeetingRow> rows)
    {
        var discreet = http.RequestServices.GetRequiredService<DiscreetNotices>();
        var known = rows.Where(row => row.MayBeKnownTo(viewer.Profile)).ToList();
        HashSet<GroupId> named = [];
        foreach (var group in known.Select(row => row.Group).Distinct())
        {
            if (await discreet.MayBeInCalendar(viewer, group))
                named.Add(group);
        }

        if (known.TrueForAll(row => named.Contains(row.Group)))
            return known.ConvertAll(row => CalendarItem.Of(row, OriginOf(http)));
        var secret = await http.RequestServices.GetRequiredService<IAccountBook>().KeyForIds(http.RequestAborted);
        return known.ConvertAll(row => named.Contains(row.Group) ? CalendarItem.Of(row, OriginOf(http)) : Unnamed(row));

        // The id is the same in every download. No guess of the meeting can be checked against it, and no two members share it.
        CalendarItem Unnamed(MeetingRow row) => CalendarItem.Of(row, OriginOf(http)) with
        {
            Id = $"meeting-{secret.Digest($"calendar/{viewer.Member}/{row.Meeting}")}",
            Title = "League meeting",
            Place = "",
            Words = "The details are in the hub.",
            Path = "/meetings",
        };
    }

    /// <summary>What is new after the last event that the reader had, and then what comes; "here" when nothing does. Ends with the key, and when the bill can't be read.</summary>
    private static async IAsyncEnumerable<SseItem<BillFeedEntry?>> Events(BillReader reader, Func<Task<bool>> holds, string last, TimeProvider clock, [EnumeratorCancellation] CancellationToken cancel)
    {
        HashSet<string>? sent = null;
        while (!cancel.IsCancellationRequested && await holds() && await reader.Read() is { } read)
        {
            // Without a last event one wants what happens from now on.
            var isFirst = sent is null;
            sent ??= [.. read.Entries.Where(entry => last.Length == 0 || string.CompareOrdinal(entry.Place, last) <= 0).Select(entry => entry.Id)];
            foreach (var entry in read.Entries.Where(entry => sent.Add(entry.Id)))
                yield return new(entry, "bill") { EventId = entry.Place };

            if (isFirst || !await reader.Moved(Heartbeat, clock, cancel))
                yield return new(null, "here");
        }
    }

    /// <summary>Those of the last month and later in which the member has a place.</summary>
    private static async Task<List<CalendarItem>> BriefingsOf(HttpContext http, Viewer viewer, DateTimeOffset now)
    {
        var (services, who) = (http.RequestServices, new Actor.Person(viewer.Member, viewer.Profile));
        List<CalendarItem> entries = [];
        foreach (var row in (await services.GetRequiredService<BriefingQueries>().Of(viewer.Member)).Coming(now.AddMonths(-1)))
        {
            var briefing = await services.GetRequiredService<Reception>().LookSettled(row.Id, who);
            entries.Add(BriefingWords.EntryOf(row.Id, briefing, briefing.Of(who)!, OriginOf(http)));
        }
        return entries;
    }

    private static async Task<IResult> OneMeeting(HttpContext http, string id, LiveTopics topics, MeetingQueries meetings)
    {
        if (await http.Viewer() is not { } viewer || await MeetingFiles.Look(topics, http, id) is not { Plan: { } plan } view)
            return Results.NotFound();
        var rows = (await meetings.Of(plan.Group, http.RequestAborted)).Rows.Where(row => row.Meeting == view.Meeting);
        return Calendar(http, name: null, await EntriesOf(http, viewer, rows));
    }

    private static IResult Calendar(HttpContext http, string? name, IEnumerable<CalendarItem> entries)
    {
        var demo = DemoOf(http);
        var label = name is null ? null : demo.Labeled(name);
        var text = CalendarText.Of(label, entries.Select(entry => entry.Labeled(demo)), OriginOf(http));
        return Tagged(Encoding.UTF8.GetBytes(text), "text/calendar; charset=utf-8");
    }

    private static Demonstration DemoOf(HttpContext http) => http.RequestServices.GetRequiredService<Demonstration>();

    /// <summary>Asked for again, it is sent only when it reads otherwise.</summary>
    private static IResult Tagged(byte[] content, string type) =>
        Results.Bytes(content, type, entityTag: new EntityTagHeaderValue($"\"{Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(content).AsSpan(0, 16))}\""));

    private static string OriginOf(HttpContext http) => $"{http.Request.Scheme}://{http.Request.Host}";
}
