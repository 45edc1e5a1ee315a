using CalCities.Collab.Bills;
using CalCities.Collab.Counts;
using CalCities.Collab.Hearings;
using CalCities.Collab.Letters;

namespace CalCities.Collab.Alerts;

/// <summary>One thing that staff can ask cities for now: a letter to a body, calls before its vote, or something else.</summary>
internal sealed record AlertOption(string Key, string Words, RequestKind Kind, HearingRow? Hearing)
{
    public RequestedLetter? Letter { get; private init; }

    public Venue? Venue { get; private init; }

    /// <summary>Only bodies that have yet to decide, the next one first.</summary>
    public static List<AlertOption> All(BillView bill, HearingList hearings, DateTimeOffset now, CountView count)
    {
        var route = BillRoute.Of(bill, hearings.Rows, now, count);
        var letters =
            from to in Addressees(bill, hearings, now, route)
            let hearing = HearingOf(to.Code, hearings.Rows, now)
            select new AlertOption($"letter/{to.Body()}", $"A letter to {to.InSentence()}", RequestKind.Letter, hearing)
            {
                Letter = new(to.Body(), to.InSentence()),
            };
        var calls =
            from venue in bill.Number!.Kind is null ? Venue.AllOf(bill, hearings.Rows, now, count) : []
            where venue.IsAhead(bill, hearings.Rows, now)
            let hearing = HearingOf(venue.Location, hearings.Rows, now)
            select new AlertOption($"call/{venue.Location}", $"Calls to their legislators: {venue.InWords}", RequestKind.Call, hearing)
            {
                Venue = venue,
            };
        var other = new AlertOption("other", "Something else", RequestKind.Any, HearingOf(null, hearings.Rows, now));
        // The first is chosen in the form, and the floor is not next just because nothing else is known.
        return route is { NeedsChoice: true } ? [other, .. calls] : [.. letters, .. calls, other];
    }

    /// <summary>Letters to the next committee can't wait until the history has the bill there.</summary>
    private static ImmutableArray<Addressee> Addressees(BillView bill, HearingList hearings, DateTimeOffset now, BillRoute? route)
    {
        if (LetterWay.Now(bill, now, hearings).To is not null)
            return LetterWay.All(bill, now, hearings);
        if (route is not { HasLeft: true, Committees: [var next, ..] })
            return [];
        return [new(AddresseeKind.Committee, next.Code, $"{next.Name} Committee")];
    }

    /// <summary>The committee hearing that an alert about this body must come before. Without a body, it is the next one.</summary>
    public static HearingRow? HearingOf(string? body, IEnumerable<HearingRow> hearings, DateTimeOffset now) =>
        BillOutlook.Coming(hearings, now).FirstOrDefault(row => body is null || row.Hearing.Committee == body);

    /// <summary>A deadline to start from: when letters are due, or the evening before the vote. Null without a hearing.</summary>
    public static DateTimeOffset? UsualDue(RequestKind kind, HearingRow? hearing, DateTimeOffset now)
    {
        if (hearing is null)
            return null;
        var latest = AlertEndRules.LatestDue(hearing.Hearing, hearing.Clock, now);
        DateTimeOffset?[] wishes =
        [
            kind == RequestKind.Letter ? hearing.LettersDue : null, California.At(hearing.Hearing.Day.AddDays(-1), new(17, 0)),
            California.Day(latest) == hearing.Hearing.Day ? latest : latest.AddMinutes(-1),
        ];
        return wishes.FirstOrDefault(due => due > now && due <= latest);
    }
}
