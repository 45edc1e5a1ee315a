using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>A real bill as it stood on its last day here. Its texts and analyses, if it has any, are made up.</summary>
internal sealed record DemoBill(
    BillId Bill, string Subject, ImmutableArray<DemoAuthor> Authors, ImmutableArray<string> History, ImmutableArray<DemoText> Texts,
    ImmutableArray<DemoAnalysis> Analyses) : IDemoScene
{
    public DemoBill Before(DateOnly day) => this with { History = History.RemoveAll(step => DayOf(step) >= day) };

    /// <summary>A step that came after the league was founded reaches it the next morning, as an extract would.</summary>
    public IEnumerable<DemoAct> Play(DemoContent content) =>
        from day in History.Select(DayOf).Where(day => day >= content.Founded).Select(day => DemoCalendar.Shift(day, 1)).Distinct()
        select new DemoAct(Kernel.California.At(day, new(7, 30)), null, Bill.Stream,
            async player => await Before(day).Command(content, player, CancellationToken.None));

    /// <summary>What an extract of its last day would have said.</summary>
    public BillObservation Observation(DemoContent content)
    {
        var number = Bill.Number ?? throw new FormatException($"{Bill} is no bill of the Legislature.");
        var told = new BillChronicle(number, content.Committees);
        foreach (var step in History)
            told.Add(step);
        var authors = Authors.Select((author, place) =>
            new BillAuthor(author.Last, number.Origin, Authorship.Author, place == 0, author.District, author.Party)
            {
                FullName = $"{author.First} {author.Last}".Trim(),
            });
        return told.Observation(Subject, [.. authors]) with { RollCalls = content.IsSmall ? null : [.. told.RollCalls] };
    }

    /// <summary>Stores its texts and analyses first.</summary>
    public async Task<BillCommand> Command(DemoContent content, DemoPlayer player, CancellationToken cancel)
    {
        var seen = Observation(content);
        foreach (var (order, text) in Texts)
        {
            var print = seen.Versions!.Value.Single(version => version.Order == order);
            var hash = await player.Store.SaveBillText(text, cancel);
            seen = seen with { Words = [.. seen.Words ?? [], new(print.Id, hash, text.Relating) { Outline = PrintOutline.Of(text) }] };
        }

        foreach (var (index, one) in Analyses.Index())
        {
            var hash = await player.Store.Save(AnalysisFiles.Kind, player.Files.Bytes(one.File), cancel);
            seen = seen with { Analyses = [.. seen.Analyses ?? [], new(index + 1, one.Date, one.House, one.Committee, one.Version, hash)] };
        }

        return new BillCommand.Observe(seen);
    }

    private static DateOnly DayOf(string step) =>
        DateOnly.ParseExact(step.Split(' ')[0], "yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
}

/// <summary>Last is the name that the Legislature uses, which is the whole name where two share a surname.</summary>
internal sealed record DemoAuthor(string First, string Last, int District, string Party);

/// <summary>A committee's code and name in the Legislature's extract, and its short form in a bill's history.</summary>
/// <param name="Districts">Its made-up members; without them, the demonstration picks some.</param>
internal sealed record DemoCommittee(string Code, string Name, string Short, ImmutableArray<int> Districts)
{
    public Committee Committee => new(Code, Code[1] == 'S' ? "Senate" : "Assembly", Name);
}

internal sealed record DemoText(int Print, BillText Text);

internal sealed record DemoAnalysis(DateOnly Date, string House, string Committee, DateOnly Version, string File);
