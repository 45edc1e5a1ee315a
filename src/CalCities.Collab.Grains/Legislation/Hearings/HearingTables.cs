using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Extracts;

namespace CalCities.Collab.Hearings;

/// <summary>An extract's hearings, agendas and floor files, read and checked.</summary>
internal sealed class HearingTables
{
    private const int MaxReported = 1_000;

    private readonly ExtractSource source;
    private readonly Dictionary<string, string> names = new(StringComparer.Ordinal);
    private readonly HashSet<string> inactiveSections = new(StringComparer.Ordinal);
    private readonly Dictionary<HearingId, List<Sitting>> sittings = [];
    private readonly Dictionary<HearingId, List<BillListing>> listed = [];
    private readonly HashSet<(BillId Bill, DateOnly Day)> onEitherFile = [];
    private readonly HashSet<BillId> withSkippedRows = [];

    public HearingTables(ExtractSource source)
    {
        this.source = source;
        source.Read(ExtractTable.Location, ReadLocation, (_, _) => { });   // the import of bills reports this table's damaged rows
        Read(ExtractTable.Agenda, ReadAgenda);   // before the floor file, which needs to know the days without a session
        Read(ExtractTable.Hearing, ReadHearing);
        Read(ExtractTable.DailyFile, ReadFileItem);
    }

    /// <summary>The hearings and floor sessions for which a bill is set.</summary>
    public IEnumerable<HearingId> Hearings => listed.Keys;

    public List<RefusedRow> Refused { get; } = [];

    /// <summary>Sittings and bills are sorted, because the order of a table's rows means nothing and changes.</summary>
    public (string Committee, ImmutableArray<Sitting>? Sittings, ImmutableArray<BillListing> Bills) Of(HearingId hearing)
    {
        var bills = (listed.GetValueOrDefault(hearing) ?? [])
            .OrderBy(bill => bill.Item ?? int.MaxValue).ThenBy(bill => bill.Bill.Value, StringComparer.Ordinal);
        return (names.GetValueOrDefault(hearing.Committee) ?? "",
            sittings.TryGetValue(hearing, out var ofDay) ? HearingClock.InOrder(ofDay) : null,
            [.. bills.DistinctBy(bill => bill.Bill)]);
    }

    /// <summary>Whether a stored bill comes off a hearing for which this full extract doesn't list it.</summary>
    public bool Removes(HearingId hearing, BillId bill, DateOnly today)
    {
        if (HasNoSession(hearing))
            return true;
        if (withSkippedRows.Contains(bill))
            return false;
        // A row in another section or the other house disproves the listing, even for a past day. A missing row doesn't.
        if (hearing.IsFloor && onEitherFile.Contains((bill, hearing.Day)))
            return true;
        return hearing.Day >= today && source.Has(hearing.IsFloor ? ExtractTable.DailyFile : ExtractTable.Hearing);
    }

    /// <summary>Where a removed bill went: the committee's first day on which it is new, or else its next day that lists it.</summary>
    public BillListing Elsewhere(HearingId left, BillId bill, IReadOnlyDictionary<string, KnownHearing> known)
    {
        // A bill stays on the floor file day after day, so another day there is not a move.
        if (left.IsFloor)
            return new(bill, null, HearingStatus.Gone, null);
        var days = from pair in listed
                   let other = pair.Key
                   where other.Committee == left.Committee && other.Day != left.Day && pair.Value.Any(seen => seen.Bill == bill)
                   let wasListed = known.GetValueOrDefault(other.Value)?.Listed.Contains(bill.Value) is true
                   where !wasListed || other.Day > left.Day
                   orderby wasListed, other.Day
                   select (DateOnly?)other.Day;
        return days.FirstOrDefault() is { } day ? new(bill, null, HearingStatus.Moved, day) : new(bill, null, HearingStatus.Gone, null);
    }

    /// <summary>The agenda has rows for this floor and day, and none is a session.</summary>
    private bool HasNoSession(HearingId hearing) => sittings.GetValueOrDefault(hearing) is [];

    private void Read(ExtractTable table, Func<ExtractRow, string?> readRow) => source.Read(table, readRow, (row, fields) =>
    {
        if (Refused.Count < MaxReported)
            Refused.Add(row);
        if (table.Find("bill_id", fields) is { } bill)
            withSkippedRows.Add(new(bill));
    });

    private string? ReadLocation(ExtractRow row)
    {
        if (row.OptionalText("inactive_file_flg") == "Y")
            inactiveSections.Add(row.Text("location_code"));
        // "Asm Local Government", "Sen Housing".
        if (row.Text("location_type") == "B" && row.OptionalText("consent_calendar_code") is null
            && row.OptionalText("description") is { Length: > 4 } name)
            names[row.Text("location_code")] = name[4..].Trim();
        return null;
    }

    private string? ReadAgenda(ExtractRow row)
    {
        var hearing = HearingId.Of(row.Text("committee_code"), row.Day("agenda_date"));
        if (!hearing.IsWellFormed)
        {
            source.Unknown.Add(ExtractTable.Agenda, "committee_code", hearing.Committee, "The meeting was not listed.");
            return null;
        }

        if (!sittings.TryGetValue(hearing, out var ofDay))
            sittings[hearing] = ofDay = [];
        if (hearing.IsFloor && !IsSession(Line(row, "committee_desc")))
            return null;
        var time = Line(row, "agenda_time");
        if (HearingClock.IsUnclear(time))
            source.Unknown.Add(ExtractTable.Agenda, "agenda_time", time, "The words are shown, without a start time.");
        var room = string.Join(", Room ", new[] { Line(row, "building_type"), Line(row, "room_num") }.Where(part => part.Length > 0));
        ofDay.Add(AgendaLines.Read(time, room, [Line(row, "line1"), Line(row, "line2"), Line(row, "line3")]));
        return null;
    }

    private bool IsSession(string description)
    {
        if (FloorFile.IsSession(description) is { } isSession)
            return isSession;
        source.Unknown.Add(ExtractTable.Agenda, "committee_desc", description, "It was not listed as a floor session.");
        return false;
    }

    private string? ReadHearing(ExtractRow row)
    {
        var (hearing, bill) = (HearingId.Of(row.Text("location_code"), row.Day("hearing_date")), new BillId(row.Text("bill_id")));
        if (Check(bill, hearing.Day) is { } reason)
            return reason;
        if (!hearing.IsWellFormed || hearing.IsFloor)
        {
            source.Unknown.Add(ExtractTable.Hearing, "location_code", hearing.Committee, EnumeratedColumn.RowSkipped);
            return $"'{hearing.Committee}' is not a committee code";
        }

        Add(hearing, bill, null);
        return null;
    }

    private string? ReadFileItem(ExtractRow row)
    {
        var (bill, day) = (new BillId(row.Text("bill_id")), row.Day("publication_date"));
        if (Check(bill, day) is { } reason)
            return reason;
        onEitherFile.Add((bill, day));
        var floor = HearingId.Of($"{row.Text("location_code")[0]}FLOOR", day);
        if (!IsSetForVote(row) || HasNoSession(floor))
            return null;
        var isNumbered = int.TryParse(Line(row, "file_location"), NumberStyles.None, CultureInfo.InvariantCulture, out var item);
        Add(floor, bill, isNumbered && item > 0 ? item : null);
        return null;
    }

    private bool IsSetForVote(ExtractRow row)
    {
        // A row that names only the floor has its section in file_location, as roll calls do.
        var column = row.Text("location_code") is "AFLOOR" or "SFLOOR" ? "file_location" : "location_code";
        var section = row.OptionalText(column) ?? "";
        if (inactiveSections.Contains(section))
            return false;
        if (FloorFile.IsSetForVote(section) is { } isSet)
            return isSet;
        source.Unknown.Add(ExtractTable.DailyFile, column, section, "The bill was not listed for a floor vote.");
        return false;
    }

    private void Add(HearingId hearing, BillId bill, int? item)
    {
        if (!listed.TryGetValue(hearing, out var bills))
            listed[hearing] = bills = [];
        bills.Add(new(bill, item, HearingStatus.Set, null));
    }

    /// <summary>Why this bill can't be heard on this day, or null if it can.</summary>
    private static string? Check(BillId bill, DateOnly day)
    {
        if (bill.Number is not { Years: var years })
            return $"'{bill.Value}' is not a bill id";
        // A session begins in the December before its first year.
        var year = day.Month == 12 ? day.Year + 1 : day.Year;
        if (year < int.Parse(years[..4], CultureInfo.InvariantCulture) || year > int.Parse(years[4..], CultureInfo.InvariantCulture))
            return $"{day:yyyy-MM-dd} is not in the bill's session";
        return null;
    }

    private static string Line(ExtractRow row, string column) =>
        string.Join(' ', (row.OptionalText(column) ?? "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
