using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>What every board and page shows alike of a hearing, worked out once a host and view.</summary>
internal sealed class SharedHearing
{
    /// <summary>The hearing's own page shows all.</summary>
    private const int MaxDone = 8;

    private static readonly Memo<HearingView, SharedHearing> Known = new();
    private static readonly Memo<HearingView, IReadOnlyList<(BillId Bill, string Words)>> Told = new();

    private SharedHearing(HearingView view)
    {
        UpNow = view.UpNow;
        Done =
        [
            .. view.Bills.Where(heard => heard.LastReport is not null && heard != UpNow)
                .OrderByDescending(heard => heard.LastReport!.Number)
                .Take(MaxDone).Select(heard => (heard, HearingWords.LastOf(heard))),
        ];
    }

    /// <inheritdoc cref="HearingView.UpNow" />
    public BillHeard? UpNow { get; }

    /// <summary>The other bills that were spoken of last, the latest first, each with its last word.</summary>
    public ImmutableArray<(BillHeard Heard, string Words)> Done { get; }

    public static SharedHearing Of(HearingView view) => Known.Get(view, static view => new(view));

    /// <summary>What was reported or taken back, the latest first: "AB 306: Passed 9–4", "AB 306: taken back: Passed 9–4".</summary>
    public static IReadOnlyList<(BillId Bill, string Words)> Since(HearingView known, HearingView now) => Told.Get(known, now, _ =>
    [
        .. from heard in now.Bills.Except(known.Bills)
           let told = known.Find(heard.Bill)?.Reports ?? []
           from entry in heard.Reports
           where told.All(old => old.Number != entry.Number || (old.TakenBackBy is null && entry.TakenBackBy is not null))
           orderby entry.Number descending
           let words = entry.TakenBackBy is null ? HearingWords.Of(entry) : $"taken back: {HearingWords.Of(entry.Moment)}"
           select (heard.Bill, $"{heard.Number}: {words}"),
    ]);
}
