using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Bills;

/// <summary>
/// All that is known of a bill. Deciding what is new in an observation compares it with everything known, so this is the decider's state
/// as well as what pages show. Number is null before the hub knows the bill. Versions stand latest first, roll calls and history in time.
/// </summary>
public sealed record BillView(
    BillNumber? Number,
    string Subject,
    BillPlace? Place,
    ImmutableArray<BillAuthor> Authors,
    ImmutableArray<BillVersion> Versions,
    ImmutableArray<BillAction> History,
    ImmutableArray<RollCall> RollCalls,
    ImmutableSortedDictionary<string, Committee> Committees,
    DateTime AsOf) : IView<BillView, BillEvent>
{
    /// <summary>When the hub first knew of each version, by its id: a decision is bound to the text that people could know of when they took it.</summary>
    public ImmutableSortedDictionary<string, DateTimeOffset> KnownSince { get; init; } = ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    /// <summary>The words of the prints whose texts the hub has, by the version's id.</summary>
    public ImmutableSortedDictionary<string, PrintWords> Words { get; init; } = ImmutableSortedDictionary.Create<string, PrintWords>(StringComparer.Ordinal);

    /// <summary>When other words took the place of a version's known ones, by its id.</summary>
    public ImmutableSortedDictionary<string, DateTimeOffset> Corrected { get; init; } = ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    /// <summary>The Governor's, with a veto or a signature.</summary>
    public GovernorsMessage? Message { get; init; }

    /// <summary>What staff know of it, where they entered it; null for the Legislature's own measures.</summary>
    public MeasureFacts? Facts { get; init; }

    /// <summary>When staff last said so.</summary>
    public DateTimeOffset FactsSince { get; init; }

    /// <summary>The texts of versions that staff entered, by the version's id.</summary>
    public ImmutableSortedDictionary<string, MeasureFile> Files { get; init; } = ImmutableSortedDictionary.Create<string, MeasureFile>(StringComparer.Ordinal);

    /// <summary>Rows of its history that the Legislature has rescinded. They are not in History, and count for nothing.</summary>
    public ImmutableArray<BillAction> Rescinded { get; init; } = [];

    /// <summary>It came from an extract, and is not one of the demonstration's.</summary>
    public bool IsImported { get; init; }

    public SessionEnd? SessionEnd { get; init; }

    /// <summary>What the staff of committees and floors wrote about it, the latest first.</summary>
    public ImmutableArray<BillAnalysis> Analyses { get; init; } = [];

    /// <summary>The deadline that it missed. It holds until its history changes.</summary>
    public MissedDeadline? Missed { get; init; }

    /// <summary>Staff's last word on whether a version is a gut-and-amend, by the version's id.</summary>
    public ImmutableSortedDictionary<string, BillEvent.RewriteRuled> Rulings { get; init; } =
        ImmutableSortedDictionary.Create<string, BillEvent.RewriteRuled>(StringComparer.Ordinal);

    /// <summary>The hearings that were given their record. They get its corrections however late those come.</summary>
    public ImmutableArray<Hearings.HearingId> Heard { get; init; } = [];

    /// <summary>What it goes on as, since staff renumbered it or tied it to a bill.</summary>
    public BillId? Successor { get; init; }

    /// <summary>The measures that go on as this one.</summary>
    public ImmutableArray<BillId> Predecessors { get; init; } = [];

    /// <summary>The programs that tell of bills, as the log names them.</summary>
    public const string ImportProgram = "import", DemoProgram = "demo";

    public static BillView Unknown { get; } =
        new(null, "", null, [], [], [], [], ImmutableSortedDictionary.Create<string, Committee>(StringComparer.Ordinal), default);

    public static BillView Blank(StreamId stream) => Unknown;

    public static BillView Fold(BillView view, Recorded<BillEvent> recorded)
    {
        var next = Fold(view, recorded.Event, recorded.Time);
        if (RemovesMadeUpVotes(recorded.Event, recorded.Actor))
            next = next with { RollCalls = next.RollCalls.RemoveAll(call => call.MotionId == RollCall.MadeUp) };
        if (MarksAsImported(recorded.Event, recorded.Actor) is not { } isImported)
            return next;
        // The demonstration's past lies before the import, and its positions must bind to the versions of their day.
        if (view.IsImported && !isImported)
            next = next with { KnownSince = next.KnownSince.SetItems(next.Versions.Select(KnownSincePrinted)) };
        return next with { IsImported = isImported };
    }

    private static KeyValuePair<string, DateTimeOffset> KnownSincePrinted(BillVersion version) =>
        new(version.Id, California.At(version.Date, TimeOnly.MinValue));

    public static bool RemovesMadeUpVotes(BillEvent happened, ActorName by) =>
        happened is BillEvent.Observed && by.Program == ImportProgram;

    /// <summary>A bill is imported from when an import introduces it until the demonstration takes it over. Null: no change.</summary>
    public static bool? MarksAsImported(BillEvent happened, ActorName by) => (happened, by.Program) switch
    {
        (BillEvent.Introduced, ImportProgram) => true,
        (BillEvent.Placed, DemoProgram) => false,
        _ => null,
    };

    internal static BillView Fold(BillView view, BillEvent happened, DateTimeOffset at) => happened switch
    {
        BillEvent.Introduced e => view with { Number = e.Number },
        BillEvent.Titled e => view with { Subject = e.Subject },
        BillEvent.Authored e => view with { Authors = e.Authors },
        BillEvent.Placed e => view with { Place = e.Place, SessionEnd = null },
        BillEvent.SessionEnded e => view with { SessionEnd = e.End },
        BillEvent.Printed e => view with
        {
            Versions = [.. view.Versions.Where(v => v.Id != e.Version.Id).Append(e.Version).OrderBy(v => v.Order).ThenBy(v => v.Id, StringComparer.Ordinal)],
            KnownSince = view.KnownSince.ContainsKey(e.Version.Id) ? view.KnownSince : view.KnownSince.Add(e.Version.Id, at),
        },
        BillEvent.Worded e => view with
        {
            Words = view.Words.SetItems(e.Prints.Select(words => KeyValuePair.Create(words.Version, words))),
            Corrected = view.Corrected.SetItems(from words in e.Prints where view.Words.GetValueOrDefault(words.Version) is { } known && known.Text != words.Text select KeyValuePair.Create(words.Version, at)),
        },
        BillEvent.Analyzed e => view with { Analyses = BillAnalysis.After(view.Analyses, e.Analyses) },
        BillEvent.MessageSent e => view with { Message = e.Message },
        BillEvent.HistoryTold e => view with { History = e.Actions, Rescinded = e.Rescinded ?? [], Missed = null },
        BillEvent.DeadlineChecked e => view with { Missed = e.Missed },
        BillEvent.RewriteRuled e => view with { Rulings = view.Rulings.SetItem(e.Version, e) },
        BillEvent.NewsRetracted => view,
        BillEvent.Heard e => view with { Heard = [.. view.Heard.Union(e.Records.Select(record => record.Hearing))] },
        BillEvent.RollCalled e => view with
        {
            RollCalls = [.. view.RollCalls.Where(r => !r.IsSameAs(e.RollCall) && !r.IsSameAs(e.RollCall with { MotionId = e.Corrects ?? e.RollCall.MotionId })).Append(e.RollCall)
                .OrderBy(r => r.Date).ThenBy(r => r.Location, StringComparer.Ordinal).ThenBy(r => r.Sequence).ThenBy(r => r.MotionId)],
        },
        BillEvent.CommitteesNamed e => view with { Committees = view.Committees.SetItems(e.Committees.Select(c => KeyValuePair.Create(c.Code, c))) },
        BillEvent.Observed e => view with { AsOf = e.AsOf },
        BillEvent.Described e => view with { Facts = e.Facts, FactsSince = at },
        BillEvent.Filed e => view with { Files = view.Files.SetItem(e.Version, e.File) },
        BillEvent.Renumbered e => view with { Successor = e.To, Predecessors = view.Predecessors.Remove(e.To) },
        BillEvent.Untied => view with { Successor = null },
        BillEvent.TookOver { IsUndone: true } e => view with { Predecessors = view.Predecessors.Remove(e.From) },
        BillEvent.TookOver e =>
            view with { Predecessors = view.Predecessors.Add(e.From), Successor = view.Successor == e.From ? null : view.Successor },
    };

    /// <summary>The versions that the hub knows, the latest first, each with the moment from which it knew it.</summary>
    public ImmutableArray<BillPrint> Prints => [.. Versions.Select(version => new BillPrint(version.Id, version.Order, version.Date, version.Action ?? "", version.Subject ?? "", KnownSince[version.Id])
    {
        Text = Words.GetValueOrDefault(version.Id)?.Text ?? "",
        Relating = Words.GetValueOrDefault(version.Id)?.Relating ?? "",
        Corrected = Corrected.TryGetValue(version.Id, out var at) ? at : null,
        Outline = Words.GetValueOrDefault(version.Id)?.Outline,
        IsRuledRewrite = Rulings.GetValueOrDefault(version.Id)?.IsRewrite,
    })];

    /// <summary>Whether a version made another bill of it ("gut and amend").</summary>
    public bool IsAnotherSince(string version) =>
        Prints.SkipWhile(later => later.Id != version).Take(2).ToArray() is [var print, var before] && Rewrites.Since(before, [print]);

    /// <summary>The status with which it ended ("Vetoed"), null while it hasn't. Its history tells: a vetoed bill's place is its house's floor again.</summary>
    public string? End => EndOf(History, Place) ?? SessionEnd?.Status();

    /// <summary>The status in the Legislature's own terms, which programs read and filter by.</summary>
    public string? OfficialStatus => End ?? Place?.Status;

    /// <summary>The end that the Legislature itself recorded. Old sessions have no statuses, only chapters.</summary>
    public static string? EndOf(IEnumerable<BillAction> history, BillPlace? place) =>
        history.Select(action => action.Status).Append(place?.Status)
            .LastOrDefault(status => status is not null && BillNewsIn.Ending(status) is not null)
        ?? (place?.Chapter is null ? null : "Chaptered");

    /// <summary>The authors in the first place: "Ramos", "Gabriel and Wiener"; empty when not told.</summary>
    public string AuthorNames => NamesOf(Authors);

    /// <summary>The names of those who lead, the primary first.</summary>
    public static string NamesOf(IEnumerable<BillAuthor> authors)
    {
        string[] names = [.. from author in authors where author.As is Authorship.Author orderby author.IsPrimary descending select author.Name];
        return names is [.. var first, var last] && first.Length > 0 ? $"{string.Join(", ", first)} and {last}" : string.Concat(names);
    }

    /// <summary>The name of a committee or floor, its code where no extract has told the name.</summary>
    public string NameOf(string location) =>
        Committees.TryGetValue(location, out var committee) ? committee.Name : location switch
        {
            "AFLOOR" or "SFLOOR" => "Floor",
            _ => BillPlaces.OnItsWayTo(this) is { } next && next.Code == location ? next.Name : location,
        };

    /// <summary>Its place, with the committee that has it or that it was just sent to.</summary>
    public BillPlace? PlaceNow() => BillPlaces.Now(this);

    /// <summary>Its <see cref="BillStatus"/> in words.</summary>
    public string Whereabouts => BillStatus.Of(this).Words;
}

/// <summary>What the Legislature says of a bill is public: every member sees all of it.</summary>
public sealed class BillVisibility : IActorVisibility<BillView, BillEvent>
{
    public static BillView? For(Viewer viewer, BillView view) => view;
    public static BillView For(Actor? who, BillView view) => view;
    public static Recorded<BillEvent>? For(Viewer viewer, BillView view, Recorded<BillEvent> recorded) =>
        recorded.Event is BillEvent.TookOver e
            ? recorded with { Event = e with { Threads = [], Followers = [], Meetings = [] } }
            : recorded;
}
