using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Hearings;

/// <summary>The rules of a hearing: the Legislature's lists, its histories and staff say what is to be heard; who is in the room says what happens.</summary>
public sealed class HearingDecider : IDecider<HearingView, HearingCommand, HearingEvent>
{
    /// <summary>On a day of the suspense file a committee took up 830 bills (August 2024).</summary>
    public const int MaxBills = 2_000;

    /// <summary>Ten for each bill of an ordinary hearing, and room for the suspense file.</summary>
    public const int MaxEntries = 5_000;

    /// <summary>Members' votes entered by name: a large committee's roll on several hundred bills.</summary>
    public const int MaxMarks = 10_000;

    public const int MaxWordsLength = 300;

    /// <summary>Both houses together have 120 members.</summary>
    public const int MaxVotes = 120;

    public static HearingView Initial => HearingView.Nothing;

    public static int FoldVersion => 9;

    public static Decision<HearingEvent> Decide(HearingView state, HearingCommand command, Circumstances given)
    {
        var hearing = new HearingId(given.To.Key);
        var today = California.Day(given.Time);
        return (command, given.Actor) switch
        {
            _ when !hearing.IsReal => HearingRefusals.NoSuchHearing,
            (HearingCommand.Observe, _) when HearingRights.Observe.Against(Relations.Of(given.Actor)) is { } refusal => refusal,
            (HearingCommand.Tell or HearingCommand.TakeRoll or HearingCommand.TakeRecord or HearingCommand.CheckLetters, _)
                when HearingRights.Tell.Against(Relations.Of(given.Actor)) is { } refusal => refusal,
            (HearingCommand.Arrange or HearingCommand.List or HearingCommand.Confirm or HearingCommand.ReportResults
                or HearingCommand.Volunteer or HearingCommand.RemoveReporter, _)
                when HearingRights.Keep.Against(Relations.Of(given.Actor)) is { } refusal => refusal,

            (HearingCommand.Observe c, _) => Observe(state, c),
            (HearingCommand.Tell c, _) => List(state, ListSource.History, [c.Bill], null),
            (HearingCommand.CheckLetters, _) => LetterReminder.Check(state, hearing, given),
            (HearingCommand.TakeRecord c, _) => TakeRecord(state, c),
            (HearingCommand.TakeRoll c, _) => c.Bill.Number is not { } number ? HearingRefusals.NoSuchBill
                : state.Find(c.Bill)?.Record?.RollCalls.Contains(c.Roll.At(hearing)) is true ? Decision<HearingEvent>.Accept()
                : new HearingEvent.RollCalled(c.Bill, number.ToString(), c.Roll),

            (HearingCommand.Arrange or HearingCommand.List or HearingCommand.Volunteer, _) when hearing.Day < today =>
                HearingRefusals.InThePast,
            (HearingCommand.Arrange c, Actor.Person by) => Arrange(state, c.Words, hearing, Line(by)),
            (HearingCommand.List c, Actor.Person by) => given.Fact<BillFact>(c.Bill.Bill.Stream) is null ? HearingRefusals.NoSuchBill
                : !Enum.IsDefined(c.Bill.Says) || c.Bill.Item is < 1 or > MaxBills ? HearingRefusals.BadWords
                : c.Bill.Says == HearingStanding.Moved && !(c.Bill.MovedTo > hearing.Day) ? HearingRefusals.DayMissing
                : List(state, ListSource.Staff, [c.Bill], Line(by)),

            (HearingCommand.Volunteer, Actor.Person by) => state.Reporters.Any(one => one.Member == by.Member)
                ? Decision<HearingEvent>.Accept()
                : new HearingEvent.ReporterAdded(by.Member, Line(by)),
            (HearingCommand.RemoveReporter c, Actor.Person by) => state.Reporters.Any(one => one.Member == c.Member)
                ? new HearingEvent.ReporterRemoved(c.Member, Line(by))
                : Decision<HearingEvent>.Accept(),

            (HearingCommand.Report c, Actor.Person by) => new RoomReports(state, hearing, by, given).Report(c),
            (HearingCommand.MarkVote c, Actor.Person by) => new RoomReports(state, hearing, by, given).MarkVote(c),
            (HearingCommand.ReportRoll c, Actor.Person by) => new RoomReports(state, hearing, by, given).ReportRoll(c),
            (HearingCommand.ReportResults c, Actor.Person by) => hearing.Day > today
                ? HearingRefusals.NotYet
                : SuspenseResults.Decide(state, hearing, c.Marks, Line(by), given.Time),
            (HearingCommand.Confirm c, Actor.Person by) => Standing(state, c.Entry) is not { } entry ? HearingRefusals.NoSuchEntry
                : entry.IsConfirmed ? Decision<HearingEvent>.Accept()
                : new HearingEvent.Confirmed(c.Entry, Line(by)),
            (HearingCommand.Strike c, Actor.Person by) => Standing(state, c.Entry) is not { } entry ? HearingRefusals.NoSuchEntry
                : !HearingRights.MayStrike(new Viewer(by.Member, by.Standing), entry) ? HearingRefusals.NotYours
                : new HearingEvent.Struck(c.Entry, Line(by)),
            (HearingCommand.Report or HearingCommand.MarkVote or HearingCommand.ReportRoll or HearingCommand.Strike, _) =>
                HearingRefusals.OnlyMembers,

            _ => throw new UnreachableException($"No rule for {command.GetType().Name}."),
        };
    }

    public static HearingView Fold(HearingView state, Recorded<HearingEvent> recorded) => HearingView.Fold(state, recorded);

    /// <summary>
    /// A result needs a hearing that is under way: its hour has come, or the room has reported from it. Against a scheduled hour only
    /// staff's word counts. Null where a result can be reported.
    /// </summary>
    public static Refusal? AgainstResult(HearingView state, HearingId hearing, Members.Standing by, DateTimeOffset now)
    {
        if (state.IsCancelled)
            return HearingRefusals.CalledOff;
        var hour = state.When.Min(sitting => HearingClock.In(sitting.Time));
        if (now >= California.At(hearing.Day, hour ?? TimeOnly.MaxValue))
            return null;
        var anyReportCounts = hour is null || HearingRights.MayKeep(by);
        var reports = state.Bills.SelectMany(bill => bill.Entries).Where(entry => entry.StruckBy is null);
        return reports.Any(entry => anyReportCounts || entry.IsConfirmed) ? null : HearingRefusals.NotUnderWay;
    }

    private static Decision<HearingEvent> Observe(HearingView state, HearingCommand.Observe c)
    {
        var listed = List(state, ListSource.Extract, c.Bills, null);
        if (listed.Refusal is not null)
            return listed;
        var sittings = c.Sittings is not { } told ? state.Sittings
            // One of several is told anew: by its hour or its room it is known which.
            : c.IsNews && told.Length < state.Sittings.Length ? HearingClock.InOrder([.. told, .. state.Sittings.Where(known => !told.Any(now => now.Time == known.Time || now.Room == known.Room))])
            : told;
        var isNew = (c.Committee.Length > 0 && c.Committee != state.Committee) || !sittings.SequenceEqual(state.Sittings);
        var before = state with { Sittings = [.. state.Sittings.Select(known => WithRoomFromNote(known, sittings))] };
        HearingEvent[] announced = isNew ? [new HearingEvent.Announced(c.Committee, sittings)] : [];
        return Decision<HearingEvent>.Accept([.. announced, .. Rearranged(before, state with { Sittings = sittings }), .. listed.Events]);
    }

    /// <summary>Earlier versions stored a room as the start of the note. Reading it as the room now is no change of room.</summary>
    private static Sitting WithRoomFromNote(Sitting known, ImmutableArray<Sitting> now) => known.Room.Length > 0 ? known : known with
    {
        Room = now.FirstOrDefault(one => one.Room.Length > 0 && known.Note.StartsWith(one.Room, StringComparison.Ordinal))?.Room ?? "",
    };

    /// <summary>Who follows a bill goes where and when they were told: of another hour or room they hear, of the first they read.</summary>
    private static HearingEvent.Rearranged[] Rearranged(HearingView before, HearingView after)
    {
        ImmutableArray<BillId> bills = [.. from bill in before.Bills where bill.Standing == HearingStanding.Set select bill.Bill];
        return !after.IsCancelled && !bills.IsEmpty && Told(before) is { Length: > 0 } told && Told(after) is { Length: > 0 } now && !now.SequenceEqual(told) ? [new(after.When, bills)] : [];

        static (string, string)[] Told(HearingView view) => [.. from sitting in view.When where sitting.Time.Length > 0 || sitting.Room.Length > 0 select (sitting.Time, sitting.Room)];
    }

    /// <summary>Records of which bills this source says something new. Where a source only repeats itself nothing is recorded, whatever others say.</summary>
    private static Decision<HearingEvent> List(HearingView state, ListSource source, ImmutableArray<SeenBill> seen, Byline? by)
    {
        var told = ImmutableArray.CreateBuilder<ListedBill>();
        foreach (var bill in seen)
        {
            if (bill.Bill.Number is not { } number)
                return HearingRefusals.NoSuchBill;
            var known = state.Find(bill.Bill);
            var listed = new ListedBill(bill.Bill, number.ToString(), bill.Item, bill.Says, bill.MovedTo, default);
            var after = (known ?? BillHeard.New(bill.Bill, listed.Number)).ListedBy(source, listed);
            // What comes late, or again, onto the list of a hearing that staff have called off is off with it, unless they said otherwise of this bill.
            if (after != known)
                told.Add(listed with
                {
                    Now = state.IsCancelled && after is { Standing: HearingStanding.Set, ByStaff: null } ? HearingStanding.Cancelled : after.Standing,
                    // Staff take back the day that they gave, and the Legislature does by naming another.
                    NotOn = (source == ListSource.Staff || bill.MovedTo is not null) && known is { ByStaff: HearingStanding.Moved, MovedTo: var day } && (bill.Says, bill.MovedTo) != (HearingStanding.Moved, day) ? day : null,
                });
        }

        return told.Count == 0 ? Decision<HearingEvent>.Accept()
            : state.Bills.Length + told.Count(bill => state.Find(bill.Bill) is null) > MaxBills ? HearingRefusals.TooMuch
            : new HearingEvent.Listed(source, told.ToImmutable(), by);
    }

    private static Decision<HearingEvent> Arrange(HearingView state, Arrangement words, HearingId hearing, Byline by)
    {
        var clean = words with { Time = PlainText.Line(words.Time), Room = PlainText.Line(words.Room), Note = PlainText.Line(words.Note) };
        return clean.Time.Length > MaxWordsLength || clean.Room.Length > MaxWordsLength || clean.Note.Length > MaxWordsLength || (clean.LettersDue is { } due && California.Day(due) > hearing.Day) ? HearingRefusals.BadWords
            : clean.Time != state.ByStaff?.Time && HearingClock.IsUnclear(clean.Time) ? HearingRefusals.UnclearTime
            : clean == state.ByStaff ? Decision<HearingEvent>.Accept()
            : Decision<HearingEvent>.Accept([new HearingEvent.Arranged(clean, by), .. Rearranged(state, state with { ByStaff = clean }), .. clean.IsCancelled == state.IsCancelled ? [] : CallOff(state, clean.IsCancelled, by).Events]);
    }

    /// <summary>With the hearing all its bills are off, and those that went off with it are on again with it: each bill's own followers hear of it.</summary>
    private static Decision<HearingEvent> CallOff(HearingView state, bool isCancelled, Byline by) => List(state, ListSource.Staff,
        [.. from bill in state.Bills
            where isCancelled ? bill.Standing == HearingStanding.Set : bill.IsOffWithHearing
            select new SeenBill(bill.Bill, null, isCancelled ? HearingStanding.Cancelled : HearingStanding.Set, null)], by);

    private static Decision<HearingEvent> TakeRecord(HearingView state, HearingCommand.TakeRecord c)
    {
        if (c.Bill.Number is not { } number)
            return HearingRefusals.NoSuchBill;
        if (c.Record.SaysTheSameAs(state.Find(c.Bill)?.Record ?? OfficialRecord.Empty(c.Record.Hearing)))
            return Decision<HearingEvent>.Accept();
        return new HearingEvent.RecordTaken(c.Bill, number.ToString(), c.Record);
    }

    private static HearingEntry? Standing(HearingView state, int entry) => state.Bills.SelectMany(bill => bill.Entries).FirstOrDefault(known => known.Entry == entry && known.StruckBy is null);

    private static Byline Line(Actor.Person by) => Byline.Of(by.Standing, GroupId.Board);
}
