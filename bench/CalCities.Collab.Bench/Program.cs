using System.Globalization;
using CalCities.Collab.Bench;

CalCities.Collab.TestClock.FollowMachine();
return args switch
{
    ["append"] => await Printed(Appends.Measure),
    ["pages"] => await Printed(() => Pages.Measure((100, 60), (1_000, 60), (5_000, 60), (1_000, 1_000), (1_000, 8_000))),
    ["pages", var pages, var posts] when Number(pages, Pages.Fewest, Pages.Most) is { } many && Number(posts, 1, Pages.MostPosts) is { } each =>
        await Printed(() => Pages.Measure((many, each))),
    ["browsers"] => await Printed(() => Browsers.Measure(Browsers.Usual)),
    ["followers"] => await Printed(() => Followers.Measure(Followers.Usual)),
    ["followers", var followers] when Number(followers, Followers.Fewest, Followers.Most) is { } many =>
        await Printed(() => Followers.Measure(many)),
    ["bare-hub", var port] => await BareHub.Serve(port),
    ["storing-hub", var port] => await StoringHub.Serve(port),
    ["bare-stream", var port] => await BareStream.Serve(port),
    ["watchers", var watchers] when Number(watchers, 1, Watchers.Most) is { } many => await Printed(() => Watchers.Measure(many)),
    ["ballots"] => await Printed(() => Ballots.Measure(Ballots.Usual, Ballots.UsualFollowers)),
    ["ballots", var electors, var followers] when Number(electors, Ballots.Fewest, Ballots.Most) is { } many && Number(followers, 0, many) is { } following =>
        await Printed(() => Ballots.Measure(many, following)),
    ["roll-call"] => await Printed(() => RollCall.Measure(RollCall.Delegates, RollCall.Guests, RollCall.Delegates)),
    ["roll-call", var electors, var guests]
        when Number(electors, RollCall.Fewest, Ballots.Most) is { } many && Number(guests, 1, Ballots.Most) is { } looking =>
        await Printed(() => RollCall.Measure(many, looking, 0)),
    ["churn"] => await Printed(Churn.Measure),
    ["committee"] => await Printed(CommitteePages.Measure),
    ["walk"] => await Printed(() => Walk.Measure(Walk.Parts, "")),
    ["walk", var part] when Walk.Parts.Contains(part) => await Printed(() => Walk.Measure([part], "")),
    ["walk", var part, var pattern] when Walk.Parts.Contains(part) => await Printed(() => Walk.Measure([part], pattern)),
    ["hosts"] => await Printed(Hosts.Measure),
    ["failover"] => await Printed(() => Failover.Measure(RollCall.Delegates)),
    ["failover", var electors] when Number(electors, Failover.Fewest, Ballots.Most) is { } many =>
        await Printed(() => Failover.Measure(many)),
    ["votes"] => await Printed(VotePages.Measure),
    ["ranked"] => await Printed(RankedBallots.Measure),
    ["secret"] => await Printed(EncryptedBallots.Measure),
    ["extract"] => await Printed(() => Extracts.Measure(Extracts.Usual, null)),
    ["extract", var bills] when Number(bills, Extracts.Fewest, Extracts.Usual) is { } many => await Printed(() => Extracts.Measure(many, null)),
    ["extract", var bills, var database] when Number(bills, Extracts.Fewest, Extracts.Usual) is { } many => await Printed(() => Extracts.Measure(many, database)),
    ["search", var times, var store and ("SQLite" or "PostgreSQL")] when Number(times, 1, Searches.MostTimes) is { } many =>
        await Printed(() => Searches.Measure(many, store)),
    _ => Help(),
};

static async Task<int> Printed(Func<Task> measure)
{
    Console.WriteLine(FormattableString.Invariant($"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm} UTC, {Environment.ProcessorCount} processors, .NET {Environment.Version}, load average {(await File.ReadAllTextAsync("/proc/loadavg")).Split(' ')[0]} at the start."));
    await measure();
    return 0;
}

static int? Number(string text, int least, int most) =>
    int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most ? number : null;

static int Help()
{
    Console.Error.WriteLine(FormattableString.Invariant($"""
        bench append                        commands a second beside raw appends
        bench pages [PAGES POSTS]           live pages of one thread: up to {Pages.Most} pages and {Pages.MostPosts} posts
        bench browsers                      five people in Chromium among {Browsers.Usual} driven pages
        bench followers [FOLLOWERS]         /hubs/live beside SignalR and Socket.IO, bare and storing: up to {Followers.Most} followers
        bench ballots [ELECTORS FOLLOWERS]  one vote through the hub: up to {Ballots.Most} electors, and programs that follow the tally
        bench roll-call [ELECTORS GUESTS]   one vote before live meeting pages
        bench churn                         the host's memory as 300 pages are opened and ended, twelve times
        bench committee                     the memory of a meeting's page with its discussion
        bench watchers WATCHERS             one vote before a gallery, beside a bare event stream and Socket.IO: up to {Watchers.Most}
        bench extract [BILLS [DATABASE]]    imports of a made session: up to {Extracts.Usual} bills, on SQLite or an empty PostgreSQL
        bench walk [PART [PATTERN]]         everything at a league's size and at ten times that; a part is {string.Join(", ", Walk.Parts)}
        bench hosts                         ballots on one host and across two, and loading their meeting; needs PostgreSQL
        bench failover [ELECTORS]           a roll call while the host that holds its meeting is killed; needs PostgreSQL
        bench votes                         the pages of legislators and counts, with 800,000 votes
        bench ranked                        476 delegates rank eight candidates at once, beside a roll call
        bench secret                        476 secret ballots in a minute, beside a roll call; and one on a slow phone
        bench search TIMES STORE            searches in one and in up to {Searches.MostTimes} sessions, on SQLite or PostgreSQL
        """));
    return 2;
}
