using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Briefings.Attendees;

/// <summary>A row that names someone who could be registered.</summary>
internal sealed record PartnerRow(RosterSheet Sheet, int Line, string Email, Listed Person)
{
    public string Place => Sheet.Name is "" ? $"line {Line}" : $"line {Line} of “{Sheet.Name}”";
}

/// <summary>Someone whom the list would register, with a place or on the waiting list.</summary>
internal sealed record PartnerBooking(PartnerRow Row, bool HasPlace)
{
    public override string ToString()
    {
        var who = Row.Person.Particulars;
        return $"{who.Name}, {who.Organization}, {Row.Email}{(who.License is "" ? "" : $", license {who.License}")}"
            + (who.HasNeeds ? $" (needs: {who.OtherNeeds})" : "") + (HasPlace ? "" : " (waiting list)");
    }
}

/// <summary>One sheet's part of the preview.</summary>
internal sealed record PartnerSheet(RosterSheet Sheet, ListPreview Preview, ImmutableArray<string> Taken, ImmutableArray<string> Skipped);

/// <summary>
/// Whom a list would register. <see cref="ListReader"/> reads it, and the briefing's own decider says who gets in, so the preview
/// promises what pressing the button does.
/// </summary>
internal sealed record PartnerListPreview(ListPreview File, ImmutableArray<PartnerSheet> Sheets, ImmutableArray<PartnerBooking> Bookings)
{
    public static readonly FileKind FileKind = FileKind.ForPreview("partner-list", RosterFile.MaxBytes);

    private const string Register = "register", Skip = "skip";
    private const string NoAddresses = "No column holds email addresses. Match the columns below, or add one.";

    /// <summary>Why the briefing would take none of it.</summary>
    public Refusal? Refusal { get; init; }

    public bool IsReady => !Bookings.IsEmpty && Sheets.All(sheet => sheet.Preview.Summary is not null);

    public BriefingCommand.Enter Command => new([.. Bookings.Select(booking => booking.Row.Person)]);

    /// <summary>The same for the same people with the same places.</summary>
    public string Fingerprint => $"{Convert.ToHexString(Kinds.OfTheHub.Fingerprint(Command))}-{Bookings.Count(one => one.HasPlace)}";

    public static async Task<PartnerListPreview> Of(
        byte[] file, RosterDraft draft, IReadOnlyDictionary<string, string> answers, BriefingView briefing, DecisionContext context,
        Reception reception, IGrainFactory grains, CancellationToken cancel)
    {
        var ofFile = new RosterFindings(answers);
        List<(ListTable Table, RosterFindings Findings)> tables = [];
        List<PartnerRow> rows = [];
        foreach (var sheet in ListReader.SheetsOf(file, PartnerListColumns.Known, ofFile, new(cancel), offersAll: true))
        {
            var findings = new RosterFindings(RosterDraft.AnswersFor(sheet.Name, answers));
            var table = await ListReader.Read(sheet, findings, grains);
            tables.Add((table, findings));
            if (!table.Lines.IsEmpty && !table.Kinds.Contains("email", StringComparer.Ordinal))
            {
                findings.ProblemOfFile(Math.Max(1, sheet.HeadingLine), NoAddresses);
                continue;
            }
            // One more than a briefing takes is enough for its refusal.
            foreach (var line in table.Lines.TakeWhile(_ => rows.Count <= Registering.MaxPeople))
            {
                if (ParticularsOf(line, draft.Partner, findings) is not { } who)
                    continue;
                var attendee = await reception.AttendeeAt(new(draft.Briefing!), line["email"]);
                if (attendee.IsGuest() || await reception.RecipientOf(attendee) is not null)
                    rows.Add(new(sheet, line.Line, line["email"], new(attendee, who)));
                else
                    findings.Problem(line.Line, null, $"{who.Name} has a suspended account. Reinstate it first.");
            }
        }

        var decision = BriefingDecider.Decide(briefing, new BriefingCommand.Enter([.. rows.Select(row => row.Person)]), context);
        if (decision.Refusal is { } refusal)
            return new(ListPreview.Of(ofFile), [], []) { Refusal = refusal };
        var places = decision.Events.OfType<BriefingEvent.Registered>().ToDictionary(one => one.Attendee, one => one.HasPlace);
        List<PartnerBooking> bookings = [];
        foreach (var row in rows)
        {
            var findings = tables.Find(one => ReferenceEquals(one.Table.Sheet, row.Sheet)).Findings;
            if (places.Remove(row.Person.Attendee, out var hasPlace))
                bookings.Add(new(row, hasPlace));
            else
                findings.Problem(row.Line, null, WhyNot(row, briefing, bookings));
        }
        return new(ListPreview.Of(ofFile), [.. tables.Select(one => PartOf(one.Table, one.Findings, bookings))], [.. bookings]);
    }

    /// <summary>Null for a row that is skipped, or asked about. Without an organization or city, someone is of the partner's.</summary>
    private static Particulars? ParticularsOf(RosterLine line, string partner, RosterFindings findings)
    {
        var (email, name, status) = (line["email"], TypedName.OfPerson(line["name"]), line["status"]);
        var isComing = PartnerListColumns.IsComing(status) ?? AskIfComing(line, findings);
        var organization = new[] { line["organization"], line["city"], partner }
            .FirstOrDefault(known => !PlainText.IsBlank(known), "Not given");
        var needs = PartnerListColumns.NeedIn(line["needs"]);
        if (isComing is null)
            return null;
        if (isComing is false)
            return Skipped("status", $"{(name is "" ? email : name)} is marked “{status}”.");
        if (email is "")
            return Skipped("email", $"{(name is "" ? "This row" : name)} has no email address.");
        if (EmailAddress.Read(email) is null)
            return Skipped("email", $"“{email}” isn’t one email address. Write it like clerk@city.example.");
        if (PlainText.IsBlank(name))
            return Skipped("name", $"{email} has no name. Add one, or match the column that holds it.");
        (string Column, string Text)[] texts =
            [("name", name), ("organization", organization), ("needs", needs), ("license", line["license"])];
        if (Array.Find(texts, one => one.Text.Length > Planning.MaxLine).Column is { } tooLong)
            return Skipped(tooLong, $"The row for {email} has a cell longer than {Planning.MaxLine} characters. Shorten it.");
        return Particulars.Of(name, organization, partner) with { OtherNeeds = needs, License = line["license"] };

        Particulars? Skipped(string column, string why)
        {
            findings.Problem(line.Line, column, why);
            return null;
        }
    }

    private static bool? AskIfComing(RosterLine line, RosterFindings findings)
    {
        var question = new RosterQuestion($"status:{TypedName.Key(line["status"])}",
            $"The status is “{line["status"]}”. Should these people be registered?",
            [new(Register, "Register them"), new(Skip, "Skip them")]);
        return findings.Ask(question, line.Line) is { } answer ? answer == Register : null;
    }

    /// <summary>Why the decider passed over a row.</summary>
    private static string WhyNot(PartnerRow row, BriefingView briefing, List<PartnerBooking> before)
    {
        const string Namesake = "If this is another person, add a middle name or initial.";
        var (attendee, who) = row.Person;
        var likeness = who.Likeness;
        var why = briefing.Find(attendee)?.Booking switch
        {
            Booking.Canceled => "canceled an earlier registration, and can register again on the briefing’s page.",
            Booking.Waiting => "is on the waiting list already.",
            not null => "is registered already.",
            _ when before.Find(one => one.Row.Person.Attendee == attendee) is { } first =>
                $"repeats the email address of {first.Row.Place}.",
            _ when before.Find(one => one.Row.Person.Particulars.Likeness == likeness) is { } first =>
                $"repeats the name and organization of {first.Row.Place}. {Namesake}",
            _ => $"has the name and organization of someone who is registered under another address. {Namesake}",
        };
        return $"{who.Name} {why}{(who.HasNeeds ? $" This row’s need, “{who.OtherNeeds}”, is not saved." : "")}";
    }

    /// <summary>A row with a problem is skipped and the rest are registered; only a problem of the whole sheet stops the list.</summary>
    private static PartnerSheet PartOf(ListTable table, RosterFindings findings, List<PartnerBooking> bookings)
    {
        var taken = bookings.FindAll(one => ReferenceEquals(one.Row.Sheet, table.Sheet));
        var problems = findings.AllProblems.Select(table.Named).ToLookup(problem => problem.IsOfRow);
        var preview = new ListPreview([.. problems[false]], [.. findings.Questions], [.. findings.Notes])
        {
            Columns = table.Columns,
            HeadingsKey = table.Sheet.HeadingsKey,
            Summary = findings.Open == problems[true].Count() ? table.Summary(taken.Count) : null,
        };
        return new(table.Sheet, preview, [.. taken.Select(one => one.ToString())], [.. problems[true].Select(one => one.ToString())]);
    }
}
