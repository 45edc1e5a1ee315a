using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.CityActions;
using CalCities.Collab.Inbox;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>An alert's email has all that it takes to act: the position, staff's words, and the letter's link or the call card.</summary>
internal sealed class AlertEmails(LiveTopics topics, CityActionQueries actions) : INoticeEmails
{
    public string SubjectType => "alert";

    public static string Deadline(DateTimeOffset due) => $"Please act by {California.Appointment(due)}.";

    /// <summary>The part that is the same for every reader.</summary>
    public static MailBlock[] Request(MotionWords words, string ask, DateTimeOffset due) =>
    [
        MailBlock.Paragraph($"{AlertWords.Position(words)} {Deadline(due)}"),
        MailBlock.Quote("League staff", "action alert", ask, PostText.OfRequest(ask).Value),
    ];

    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        var id = new BillId(rows[0].Notice.Subject.Key);
        var bill = (await topics.Read(id, reader.Viewer)).View;
        var usual = NoticeEmail.Of(reader, rows) with { Context = bill is { Number: not null } ? BillNames.WithSubject(bill) : "" };
        if (rows[^1].Type != AlertNotices.Called)
            return usual;
        var (view, record) = ((await topics.Read(AlertId.Of(id), reader.Viewer)).View ?? AlertView.Nothing, await actions.On(id));
        var open = rows.Select(row => AlertNotices.AlertOf(row.Notice, view)).OfType<Alert>().DistinctBy(alert => alert.Id)
            .Where(alert => alert.End is null && record.LetterFor(alert.Request, reader.Viewer.Profile.Home, bill?.Prints ?? []) is null)
            .ToList();
        if (open.Count == 0)
            return null;
        var legislature = await topics.Legislature(CancellationToken.None);
        var recorded = await RecordedPosition(id, reader.Viewer);
        var isOnlyTheAlert = rows is [var only] && !AlertNotices.IsNewDeadline(only.Notice);
        var heading = usual.Heading;
        List<MailBlock> blocks = [];
        foreach (var alert in open)
        {
            var own = recorded?.IfDifferent(alert.Words, bill?.Prints ?? []);
            if (isOnlyTheAlert && own is null)
                heading = alert.Subject ?? heading;
            blocks.AddRange(own is null ? Request(alert.Words, alert.Ask, alert.Due) : [OwnRequest(alert, own)]);
            blocks.AddRange(CallCard(alert, own, reader, legislature));
        }

        return usual with { Heading = heading, Blocks = [.. blocks], Button = Button(open, reader) };
    }

    /// <summary>It leaves out staff's words, which ask for what the reader's city doesn't want.</summary>
    private static MailBlock OwnRequest(Alert alert, MotionWords own)
    {
        var step = PositionFact.Asks(own.Position) ? $"Speak for your city’s position. {Deadline(alert.Due)}" : "No action is needed.";
        return MailBlock.Paragraph($"{AlertWords.Difference(own, alert.Words)} {step}");
    }

    private async Task<OwnPosition?> RecordedPosition(BillId bill, Viewer reader)
    {
        if (reader.Profile.Home is not { } city)
            return null;
        return (await topics.Read(CityLettersId.Of(city, bill), reader)).View?.Own;
    }

    private static IEnumerable<MailBlock> CallCard(Alert alert, MotionWords? own, MailReader reader, Legislature legislature)
    {
        var position = (own ?? alert.Words).Position!.Value;
        if (alert.Script is not { } script || !PositionFact.Asks(position))
            yield break;
        foreach (var target in alert.TargetsOf(reader.Viewer.Member))
        {
            var numbers = AlertWords.Phones(legislature.Find(target.Legislator)?.Contact ?? Contact.None)
                .Select(one => new MailLink($"Call {one.Office}: {LegislatorWords.Phone(one.Phone)}", LegislatorWords.Dial(one.Phone)!))
                .ToList();
            yield return MailBlock.Paragraph($"Your {target.Name} votes on it: {script.Body}.");
            if (numbers.Count > 0)
                yield return MailBlock.Links(numbers);
        }

        var asksForAye = PositionFact.AsksForAye(position);
        var opening = AlertWords.Opening(reader.Viewer.Profile, $"{alert.Request.Bill.Number}", asksForAye);
        yield return MailBlock.Paragraph("What to say:");
        yield return MailBlock.Bullets([opening, .. AlertWords.Points(script, own)]);
    }

    private static MailLink Button(List<Alert> open, MailReader reader)
    {
        var (alert, profile) = (open[^1], reader.Viewer.Profile);
        if (open is [{ Letter: { } letter }] && profile.Home is { } city && LetterRights.MayWriteFor(profile, city))
            return reader.Link("Write your city’s letter", LetterWords.WriteAddress(alert.Request.Bill, letter.Body));
        return reader.Link(alert.Script is null ? "Respond in the hub" : "Tell staff that you called", $"/alerts/{alert.Request.Bill}");
    }
}
