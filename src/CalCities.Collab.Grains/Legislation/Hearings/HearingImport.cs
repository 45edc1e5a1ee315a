using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.Bills;
using CalCities.Collab.Extracts;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Hearings;

/// <summary>
/// Takes hearings, agendas and floor files out of an extract: a stream a committee and day, told only where the tables say something else than last time.
/// A bill that a snapshot lists no longer for a day to come was moved, where the same committee lists it anew, or is no longer scheduled.
/// </summary>
internal sealed class HearingImport(IDoor door, HearingQueries queries, IHubDatabase database) : IExtractPart
{
    private const int MaxAtOnce = 64;
    private const int MaxReported = 1_000;

    private static readonly Actor.Program Import = new("import");

    public async Task<Func<CancellationToken, Task<ExtractTold>>> Read(ExtractSource source, IReadOnlySet<string> whole, DateTime asOf, CancellationToken cancel)
    {
        var seen = new Tables(source);
        var known = await queries.Known(cancel);
        var today = DateOnly.FromDateTime(asOf);
        List<(HearingId Hearing, HearingCommand.Observe Told, string Mark)> gone = [], listed = [];
        foreach (var hearing in seen.Hearings.Keys.Union(known.Keys, StringComparer.Ordinal).Select(id => new HearingId(id)))
        {
            var (committee, sittings, bills) = seen.Of(hearing);
            var before = known.GetValueOrDefault(hearing.Value);
            var mark = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(new { committee, sittings, bills }, Kinds.Json)));
            // Other sessions, a table that isn't there, and days that are over say nothing by silence, nor does a bill one of whose rows wasn't taken.
            var missing = hearing.Day < today || !source.Has(hearing.IsFloor ? ExtractTable.DailyFile : ExtractTable.Hearing) ? []
                : (before?.Listed ?? []).Except(bills.Select(bill => bill.Bill.Value)).Except(seen.Damaged)
                    .Select(bill => new BillId(bill)).Where(bill => whole.Contains(bill.Number!.Years)).Select(bill => seen.Elsewhere(hearing, bill, known)).ToImmutableArray();
            if (missing.Length > 0)
                gone.Add((hearing, new("", null, missing), $"{mark}-gone"));
            if (missing.Length > 0 || (mark != before?.Mark && (!bills.IsEmpty || sittings is not null)))
                listed.Add((hearing, new(committee, sittings, bills) { IsNews = whole.Count == 0 }, mark));
        }

        return async stop =>
        {
            var (events, position) = (0L, 0L);
            var refused = new ConcurrentBag<RefusedRow>(seen.Refused);
            var versions = new ConcurrentDictionary<string, long>(known.Select(one => KeyValuePair.Create(one.Key, one.Value.Version)), StringComparer.Ordinal);
            // All that was moved, from whichever hearing, is told before anything that is set anew: its followers hear of one change.
            foreach (var part in new[] { gone, listed })
            {
                await Parallel.ForEachAsync(part, new ParallelOptions { MaxDegreeOfParallelism = MaxAtOnce, CancellationToken = stop }, async (one, stopOne) =>
                {
                    var version = versions.GetValueOrDefault(one.Hearing.Value);
                    var id = new CommandId(string.Create(CultureInfo.InvariantCulture, $"{one.Mark}-{version}"));
                    switch (await door.Execute(Import, one.Hearing, id, one.Told, stopOne))
                    {
                        case Outcome.Recorded recorded:
                            Interlocked.Add(ref events, Math.Max(0, recorded.Version - version));
                            versions[one.Hearing.Value] = recorded.Version;
                            InterlockedMax(ref position, recorded.Position);
                            break;
                        case Outcome.Refused no:
                            refused.Add(new(one.Hearing.Value, 0, no.Refusal.Sentence));
                            return;
                        default:
                            throw new TimeoutException("The log did not answer in time. Import again: it goes on where this one stopped, and nothing is doubled.");
                    }
                });
                await database.Write((connection, transaction) => ExtractMarks.Write(connection, transaction, part.Select(one => new ExtractMark(one.Hearing.Value, one.Mark, null))), stop);
            }

            return new ExtractTold(events, position, refused);
        };
    }

    private static void InterlockedMax(ref long highest, long value)
    {
        for (var seen = Volatile.Read(ref highest); value > seen; seen = Volatile.Read(ref highest))
            Interlocked.CompareExchange(ref highest, value, seen);
    }

    /// <summary>What the extract's tables say of hearings, read and checked.</summary>
    private sealed class Tables
    {
        private readonly Dictionary<string, string> names = new(StringComparer.Ordinal);
        private readonly Dictionary<string, List<Sitting>> sittings = new(StringComparer.Ordinal);

        public Tables(ExtractSource source)
        {
            source.Read(ExtractTable.Location, TakeName, (_, _) => { });   // what is wrong there the bills' import has said
            Read(ExtractTable.Hearing, TakeHearing);
            Read(ExtractTable.DailyFile, TakeFile);
            Read(ExtractTable.Agenda, TakeAgenda);

            void Read(ExtractTable table, Func<ExtractRow, string?> take) => source.Read(table, take, (row, fields) =>
            {
                if (Refused.Count < MaxReported)
                    Refused.Add(row);
                if (table.Find("bill_id", fields) is { } bill)
                    Damaged.Add(bill);
            });
        }

        public Dictionary<string, List<SeenBill>> Hearings { get; } = new(StringComparer.Ordinal);

        public List<RefusedRow> Refused { get; } = [];

        /// <summary>Bills of which a row wasn't taken.</summary>
        public HashSet<string> Damaged { get; } = new(StringComparer.Ordinal);

        /// <summary>Sittings stand by the clock: the order of the table's rows says nothing, and changes.</summary>
        public (string Committee, ImmutableArray<Sitting>? Sittings, ImmutableArray<SeenBill> Bills) Of(HearingId hearing) =>
            (names.GetValueOrDefault(hearing.Committee) ?? "",
                sittings.TryGetValue(hearing.Value, out var told) ? HearingClock.InOrder(told) : null,
                Hearings.TryGetValue(hearing.Value, out var bills) ? [.. bills.DistinctBy(bill => bill.Bill)] : []);

        /// <summary>Where a bill went that was to be heard there: to the same committee's next day on which it is new, otherwise to its next later day that lists it.</summary>
        public SeenBill Elsewhere(HearingId left, BillId bill, IReadOnlyDictionary<string, KnownHearing> known)
        {
            var days = from pair in Hearings
                       let other = new HearingId(pair.Key)
                       where other.Committee == left.Committee && other.Day != left.Day && pair.Value.Any(seen => seen.Bill == bill)
                       let wasListed = known.GetValueOrDefault(pair.Key)?.Listed.Contains(bill.Value) is true
                       where !wasListed || other.Day > left.Day
                       orderby wasListed, other.Day
                       select (DateOnly?)other.Day;
            return days.FirstOrDefault() is { } day ? new(bill, null, HearingStanding.Moved, day) : new(bill, null, HearingStanding.Gone, null);
        }

        private string? TakeName(ExtractRow row)
        {
            // "Asm Local Government", "Sen Housing".
            if (row.Text("location_type") == "B" && row.OptionalText("consent_calendar_code") is null && row.OptionalText("description") is { Length: > 4 } name)
                names[row.Text("location_code")] = name[4..].Trim();
            return null;
        }

        private string? TakeHearing(ExtractRow row) => Add(HearingId.Of(row.Text("location_code"), row.Day("hearing_date")), row.Text("bill_id"), null);

        /// <summary>The file is in the order in which the house takes it up.</summary>
        private string? TakeFile(ExtractRow row)
        {
            var file = row.OptionalText("file_location") ?? row.Text("location_code");
            var floor = HearingId.Of(file.StartsWith('S') ? "SFLOOR" : "AFLOOR", row.Day("publication_date"));
            return Add(floor, row.Text("bill_id"), Hearings.GetValueOrDefault(floor.Value)?.Count + 1 ?? 1);
        }

        private string? Add(HearingId hearing, string id, int? item)
        {
            var bill = new BillId(id);
            if (bill.Number is null)
                return $"'{id}' is not a bill id";
            if (!hearing.IsReal)
                return $"'{hearing.Committee}' is not a committee code";
            // A session begins in the December before its first year.
            var year = hearing.Day.Month == 12 ? hearing.Day.Year + 1 : hearing.Day.Year;
            if (year < int.Parse(bill.Number.Years[..4], CultureInfo.InvariantCulture) || year > int.Parse(bill.Number.Years[4..], CultureInfo.InvariantCulture))
                return $"{hearing.Day:yyyy-MM-dd} is not in the bill's session";
            if (!Hearings.TryGetValue(hearing.Value, out var bills))
                Hearings[hearing.Value] = bills = [];
            bills.Add(new(bill, item, HearingStanding.Set, null));
            return null;
        }

        /// <summary>Agendas name subcommittees and joint hearings too, which have no code of their own in the other tables.</summary>
        private string? TakeAgenda(ExtractRow row)
        {
            var hearing = HearingId.Of(row.Text("committee_code"), row.Day("agenda_date"));
            if (!hearing.IsReal)
                return null;
            if (!sittings.TryGetValue(hearing.Value, out var told))
                sittings[hearing.Value] = told = [];
            string[] lines = [Line(row, "", "line1"), Line(row, "", "line2"), Line(row, "", "line3")];
            told.Add(AgendaLines.Read(Line(row, " ", "agenda_time"), Line(row, ", Room ", "building_type", "room_num"), lines));
            return null;
        }

        private static string Line(ExtractRow row, string between, params ReadOnlySpan<string> columns)
        {
            List<string> parts = [];
            foreach (var column in columns)
            {
                if (string.Join(' ', (row.OptionalText(column) ?? "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)) is { Length: > 0 } text)
                    parts.Add(text);
            }

            return string.Join(between, parts);
        }
    }
}
