using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>A hearing: what deciding rests on and what pages show. Bills stand in file order; committee is its name, empty where only its code is known.</summary>
public sealed record HearingView(string Committee, ImmutableArray<Sitting> Sittings, Arrangement? ByStaff, ImmutableArray<BillHeard> Bills, int LastEntry) : IView<HearingView, HearingEvent>
{
    public static HearingView Nothing { get; } = new("", [], null, [], 0);

    /// <summary>Null until a reminder of its letter deadline is set or sent.</summary>
    public LetterReminder? Reminder { get; init; }

    /// <summary>The staff who have said that they will report from it.</summary>
    public ImmutableArray<HearingReporter> Reporters { get; init; } = [];

    /// <summary>The link to its video stream; empty until staff give one.</summary>
    public string Video { get; init; } = "";

    /// <summary>The bill on which a member's vote was entered since the last report.</summary>
    public BillId? Calling { get; init; }

    public int MarkCount { get; init; }

    /// <summary>When and where, staff's words before the Legislature's.</summary>
    public ImmutableArray<Sitting> When => ByStaff is not { } words || (words.Time.Length == 0 && words.Room.Length == 0 && words.Note.Length == 0) ? Sittings
        : Sittings is [var first, .. var more] ? [new(Or(words.Time, first.Time), Or(words.Room, first.Room), Or(words.Note, first.Note)), .. more]
        : [new(words.Time, words.Room, words.Note)];

    public bool IsCancelled => ByStaff is { IsCancelled: true };

    /// <summary>
    /// The bill whose roll is being called, or that came up last. Once it is done, one that is still spoken of, as when a call is lifted.
    /// </summary>
    public BillHeard? UpNow =>
        new[] { Calling is { } called ? Find(called) : null, Bills.MaxBy(bill => bill.CameUp), Bills.MaxBy(bill => bill.Last?.Entry) }
            .FirstOrDefault(bill => bill is { Last: not null, IsDone: false, IsOfficial: false });

    /// <summary>The bills that have not come up, in file order from the last one that did. Those that were passed over come last.</summary>
    public IEnumerable<BillHeard> Waiting()
    {
        var last = Bills.MaxBy(bill => bill.CameUp) is { CameUp: not null } came ? Bills.IndexOf(came) : 0;
        return Bills.Skip(last).Concat(Bills.Take(last))
            .Where(bill => bill is { Standing: HearingStatus.Set, Last: null, IsOfficial: false });
    }

    /// <summary>Members' reports that staff have yet to confirm, oldest first. A confirmed result settles those before it.</summary>
    public IEnumerable<(BillHeard Bill, HearingEntry Entry)> Unconfirmed() =>
        from bill in Bills
        where !bill.NeedsNoConfirming
        from entry in bill.Entries
        where entry is { IsConfirmed: false, StruckBy: null }
        orderby entry.Entry
        select (bill, entry);

    public BillHeard? Find(BillId bill) => Bills.FirstOrDefault(heard => heard.Bill == bill);

    /// <summary>What staff last entered for a bill, in words; empty if they entered nothing.</summary>
    public string StaffEntryOn(BillId bill) =>
        Find(bill) is { ByStaff: { } status } heard ? new SeenBill(bill, heard.Item, status, heard.MovedTo).InWords() : "";

    public BillHeard BillOf(int entry) => Bills.First(bill => bill.Entries.Any(one => one.Entry == entry));

    /// <summary>The bills whose outcome an event of this hearing may have changed.</summary>
    public IEnumerable<BillId> BillsOf(HearingEvent happened) => happened switch
    {
        HearingEvent.Reported e => [e.Bill],
        HearingEvent.ResultsReported e => e.Results.Select(result => result.Bill),
        HearingEvent.Confirmed e => [BillOf(e.Entry).Bill],
        HearingEvent.Struck e => [BillOf(e.Entry).Bill],
        HearingEvent.RollCalled e => [e.Bill],
        HearingEvent.RecordTaken e => [e.Bill],
        _ => [],
    };

    /// <summary>By when letters must be there: as staff say of this hearing, otherwise by the committee's rule.</summary>
    public DateTimeOffset LettersDue(HearingId hearing, LetterRules rules) => ByStaff?.LettersDue ?? rules.Of(hearing.Committee).DueFor(hearing.Day);

    public static HearingView Blank(StreamId stream) => Nothing;

    public static HearingView Fold(HearingView view, Recorded<HearingEvent> recorded) => recorded.Event switch
    {
        HearingEvent.Announced e => view with { Committee = Or(e.Committee, view.Committee), Sittings = e.Sittings },
        HearingEvent.Arranged e => view with { ByStaff = e.Words },
        HearingEvent.Rearranged => view,
        HearingEvent.Listed e => view with
        {
            Bills = InOrder(view.Bills.Where(known => e.Bills.All(bill => bill.Bill != known.Bill)).Concat(e.Bills.Select(bill => view.After(e.Source, bill)))),
        },
        HearingEvent.Reported e => view.WithReport(e, recorded),
        HearingEvent.ResultsReported e => e.Results.Aggregate(view, (before, result) =>
            before.WithReport(new(result.Entry, result.Bill, result.Moment, true, e.By), recorded)),
        HearingEvent.Confirmed e =>
            view.Weighed(view.BillOf(e.Entry).WithEntry(e.Entry, entry => entry with { IsConfirmed = true }), recorded),
        HearingEvent.Struck e => view.Weighed(
            RollMark.AfterStrike(view.BillOf(e.Entry).WithEntry(e.Entry, entry => entry with { StruckBy = e.By }), e.By), recorded),
        HearingEvent.RollCalled e =>
            view.Weighed((view.Find(e.Bill) ?? BillHeard.New(e.Bill, e.Number)).WithRoll(new(recorded.Stream.Key), e.Roll), recorded),
        HearingEvent.RecordTaken e => (view with { Committee = Or(view.Committee, e.Record.Committee) })
            .Weighed((view.Find(e.Bill) ?? BillHeard.New(e.Bill, e.Number)) with { Record = e.Record }, recorded),
        HearingEvent.VoteMarked e => view.With(e.Mark.On(view.Find(e.Bill)!)) with { Calling = e.Bill, MarkCount = view.MarkCount + 1 },
        HearingEvent.VideoSet e => view with { Video = e.Address },
        HearingEvent.ReporterAdded e => view with { Reporters = view.Reporters.Add(new(e.Member, e.By)) },
        HearingEvent.ReporterRemoved e => view with { Reporters = view.Reporters.RemoveAll(one => one.Member == e.Member) },
        HearingEvent.LetterReminderSet e => view with { Reminder = new(e.Due, [], view.Reminder is { WasEverSent: true }) },
        HearingEvent.LettersDueSoon e => view with { Reminder = LetterReminder.After(view.Reminder, e) },
    };

    /// <summary>A bill that staff's word takes off while the whole hearing is off went off with it.</summary>
    private BillHeard After(ListSource source, ListedBill told)
    {
        var known = Find(told.Bill) ?? BillHeard.New(told.Bill, told.Number);
        var after = known.ListedBy(source, told).AsRecorded(told.Now);
        return after.ByStaff == known.ByStaff ? after : after with { IsOffWithHearing = IsCancelled && after.ByStaff == HearingStatus.Cancelled };
    }

    private HearingView WithReport(HearingEvent.Reported e, Recorded<HearingEvent> recorded)
    {
        var entry = new HearingEntry(e.Entry, e.Moment, recorded.Time, recorded.Actor.Member, e.By, e.IsConfirmed, null)
        {
            Seats = e.Seats,
            Votes = e.Votes ?? [],
        };
        var bill = Find(e.Bill)!;
        return Weighed(bill with { Entries = bill.Entries.Add(entry) }, recorded) with { LastEntry = e.Entry, Calling = null };
    }

    /// <summary>Works out the bill's outcome anew. A roll call that was stored singly told nobody, so it still doesn't.</summary>
    private HearingView Weighed(BillHeard bill, Recorded<HearingEvent> recorded) => With(bill with
    {
        Outcome = Outcomes.Of(bill.Entries, bill.Record),
        Told = recorded.Event is HearingEvent.RollCalled ? bill.Told : ToldOutcome.After(bill, recorded.Version),
    });

    private HearingView With(BillHeard bill) =>
        this with { Bills = Find(bill.Bill) is { } known ? Bills.Replace(known, bill) : InOrder(Bills.Add(bill)) };

    /// <summary>Bills without a known place in the file come after the others, as the files have them: by kind and number.</summary>
    private static ImmutableArray<BillHeard> InOrder(IEnumerable<BillHeard> bills) =>
        [.. bills.OrderBy(bill => bill.Item ?? int.MaxValue).ThenBy(bill => bill.Bill.Number?.Measure, StringComparer.Ordinal).ThenBy(bill => bill.Bill.Number?.Number)];

    private static string Or(string words, string otherwise) => words.Length > 0 ? words : otherwise;
}

public sealed record HearingReporter(MemberId Member, Byline By);

/// <summary>What the Legislature does is public, and so is what members tell of it: everyone with standing sees all.</summary>
public sealed class HearingVisibility : IVisibility<HearingView, HearingEvent>
{
    public static HearingView? For(Viewer viewer, HearingView view) => view == HearingView.Nothing ? null : view;

    /// <summary>Null for the public.</summary>
    public static HearingAudience? AudienceOf(Actor? who)
    {
        if (who is not Actor.Person person)
            return null;
        return HearingRights.MayManage(person.Profile) ? HearingAudience.Staff : HearingAudience.Members;
    }

    public static Recorded<HearingEvent>? For(Viewer viewer, HearingView view, Recorded<HearingEvent> recorded) => recorded;
}

/// <summary>Both see the same hearing. Staff are also shown how many reports wait for them.</summary>
public enum HearingAudience
{
    Members,
    Staff,
}
