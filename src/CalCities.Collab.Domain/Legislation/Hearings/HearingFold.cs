using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>
/// What each event does to a <see cref="HearingView"/>, in the grain and on every host that shows the hearing. Stored events keep two
/// older words: a report's number is its Entry, and a report that is taken back is Struck.
/// </summary>
internal static class HearingFold
{
    public static HearingView After(HearingView view, Recorded<HearingEvent> recorded) => recorded.Event switch
    {
        // The Legislature's schedule gives the committee's name, and the hearing's times and rooms.
        HearingEvent.Announced e => view with { Committee = HearingView.FirstNonEmpty(e.Committee, view.Committee), Sittings = e.Sittings },

        // Staff have corrected the hearing's time or room, or canceled it.
        HearingEvent.Arranged { Words: var arrangement } => view with { StaffArrangement = arrangement },

        // This follows an Announced or Arranged event that changed the time or room. It only triggers notices.
        HearingEvent.Rearranged => view,

        HearingEvent.Listed e => Listed(view, e),
        HearingEvent.VoteMarked e => VoteMarked(view, e),
        HearingEvent.Reported e => Reported(view, e, recorded),
        HearingEvent.ResultsReported e => ResultsReported(view, e, recorded),
        HearingEvent.Confirmed e => Confirmed(view, e, recorded),
        HearingEvent.Struck e => Struck(view, e, recorded),
        HearingEvent.RollCalled e => RollCalled(view, e, recorded),
        HearingEvent.RecordTaken e => RecordTaken(view, e, recorded),
        HearingEvent.VideoSet e => view with { Video = e.Address },
        HearingEvent.ReporterAdded e => view with { Reporters = view.Reporters.Add(new HearingReporter(e.Member, e.By)) },
        HearingEvent.ReporterRemoved e => view with { Reporters = view.Reporters.RemoveAll(one => one.Member == e.Member) },
        HearingEvent.LetterReminderSet e => LetterReminderSet(view, e),
        HearingEvent.LettersDueSoon e => view with { Reminder = LetterReminder.After(view.Reminder, e) },
    };

    private static HearingView LetterReminderSet(HearingView view, HearingEvent.LetterReminderSet e)
    {
        var wasEverSent = view.Reminder is { WasEverSent: true };
        return view with { Reminder = new LetterReminder(e.Due, SentFor: [], wasEverSent) };
    }

    private static HearingView Listed(HearingView view, HearingEvent.Listed e)
    {
        var unchanged = view.Bills.Where(known => e.Bills.All(listed => listed.Bill != known.Bill));
        var changed = from listed in e.Bills
                      let before = FindOrCreate(view, listed.Bill, billNumber: listed.Number)
                      select BillListingFold.After(before, e.Source, listed, view.IsCancelled);
        return view with { Bills = InFileOrder(unchanged.Concat(changed)) };
    }

    private static HearingView VoteMarked(HearingView view, HearingEvent.VoteMarked e)
    {
        var bill = e.Mark.ApplyTo(view.Find(e.Bill)!);
        return WithBill(view, bill) with { BillInRollCall = e.Bill, EnteredVoteCount = view.EnteredVoteCount + 1 };
    }

    private static HearingView Reported(HearingView view, HearingEvent.Reported e, Recorded<HearingEvent> recorded)
    {
        var report = new HearingReport(
            Number: e.Entry, e.Moment, recorded.Time, recorded.Actor.Member, e.By, e.IsConfirmed, TakenBackBy: null)
        {
            Seats = e.Seats,
            Votes = e.Votes ?? [],
        };
        var before = view.Find(e.Bill)!;
        var after = before with { Reports = before.Reports.Add(report) };
        return WithNewOutcome(view, after, recorded) with { LastReportNumber = e.Entry, BillInRollCall = null };
    }

    private static HearingView ResultsReported(HearingView view, HearingEvent.ResultsReported e, Recorded<HearingEvent> recorded)
    {
        foreach (var result in e.Results)
        {
            var report = new HearingEvent.Reported(result.Entry, result.Bill, result.Moment, IsConfirmed: true, e.By);
            view = Reported(view, report, recorded);
        }

        return view;
    }

    private static HearingView Confirmed(HearingView view, HearingEvent.Confirmed e, Recorded<HearingEvent> recorded)
    {
        var bill = view.BillWithReport(e.Entry).WithReportChanged(e.Entry, report => report with { IsConfirmed = true });
        return WithNewOutcome(view, bill, recorded);
    }

    /// <summary>A report that is taken back stays in the list, marked with who took it back.</summary>
    private static HearingView Struck(HearingView view, HearingEvent.Struck e, Recorded<HearingEvent> recorded)
    {
        var bill = view.BillWithReport(e.Entry).WithReportChanged(e.Entry, report => report with { TakenBackBy = e.By });

        // Taking back the only report of a roll call also removes the legislators' votes that were entered for it.
        if (!RollMark.HasResultOrOpenRoll(bill))
            bill = RollMark.WithoutVotesOfRoll(bill, isRemovedByStaff: e.By.Duty == Duty.Staff);
        return WithNewOutcome(view, bill, recorded);
    }

    private static HearingView RollCalled(HearingView view, HearingEvent.RollCalled e, Recorded<HearingEvent> recorded)
    {
        var hearing = new HearingId(recorded.Stream.Key);
        var bill = FindOrCreate(view, e.Bill, billNumber: e.Number).WithRoll(hearing, e.Roll);
        return WithNewOutcome(view, bill, recorded);
    }

    /// <summary>Stores the Legislature's own record of what happened to a bill in this hearing.</summary>
    private static HearingView RecordTaken(HearingView view, HearingEvent.RecordTaken e, Recorded<HearingEvent> recorded)
    {
        var withCommittee = view with { Committee = HearingView.FirstNonEmpty(view.Committee, e.Record.Committee) };
        var bill = FindOrCreate(view, e.Bill, billNumber: e.Number) with { Record = e.Record };
        return WithNewOutcome(withCommittee, bill, recorded);
    }

    /// <summary>Puts a changed bill into the view, with its outcome worked out again.</summary>
    private static HearingView WithNewOutcome(HearingView view, BillHeard bill, Recorded<HearingEvent> recorded)
    {
        var updated = bill with { Outcome = Outcomes.Of(bill.Reports, bill.Record) };

        // RollCalled events are only in old logs, and followers were never notified of them.
        if (recorded.Event is HearingEvent.RollCalled)
            return WithBill(view, updated);

        // The bill remembers its latest news, which is a new or corrected confirmed result. ResultNotices sends that to followers.
        return WithBill(view, updated with { LatestNews = OutcomeNews.After(updated, recorded.Version) });
    }

    private static HearingView WithBill(HearingView view, BillHeard bill)
    {
        if (view.Find(bill.Bill) is { } known)
            return view with { Bills = view.Bills.Replace(known, bill) };
        return view with { Bills = InFileOrder(view.Bills.Add(bill)) };
    }

    private static BillHeard FindOrCreate(HearingView view, BillId bill, string billNumber) =>
        view.Find(bill) ?? BillHeard.New(bill, billNumber);

    /// <summary>Sorts by place in the file, which is the hearing's agenda. Bills without a place come last, by kind and number.</summary>
    private static ImmutableArray<BillHeard> InFileOrder(IEnumerable<BillHeard> bills) =>
    [
        .. bills
            .OrderBy(bill => bill.Item ?? int.MaxValue)
            .ThenBy(bill => bill.Bill.Number?.Measure, StringComparer.Ordinal)
            .ThenBy(bill => bill.Bill.Number?.Number),
    ];
}
