using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Threads.Passages;

/// <summary>A passage as a post shows it: its words, where they stand in the bill, and what became of them.</summary>
public sealed record QuotedPassage(string Words, string Source, string Address, PassageStatus Status);

/// <summary>Reads quoted passages from their bills' texts: once a host, and again when the bill has new texts.</summary>
internal sealed class PassageReader(FileStore files)
{
    /// <summary>Characters: some hundred common bills, or twenty of 200 pages.</summary>
    private const long MaxCached = 20_000_000;

    private readonly BoundedCache cache = new(MaxCached);

    /// <summary>Null if the text is not there, or has no words at that place.</summary>
    public Task<QuotedPassage?> Read(Passage passage, BillView bill, CancellationToken cancel)
    {
        var prints = bill.Prints;
        var texts = string.Join(' ', prints.Select(print => $"{print.Id}:{print.Text}:{print.Date.DayNumber}"));
        return InTurn((passage, texts), async () =>
        {
            if (await Text(passage.Text) is not { } text || text.WholeWords(passage.Start, passage.Length) is not { } stretch
                || prints.FirstOrDefault(print => string.Equals(print.Id, passage.Version, StringComparison.Ordinal)) is not { } quoted)
                return null;
            var first = text.FirstOf(stretch);
            string[] parts = [$"{bill.Number}", text.PartOf(first), PrintNames.Of(quoted)];
            var source = string.Join(" · ", parts.Where(part => part.Length > 0));
            var status = await PassageStatus.Of(passage, prints, hash => Change(passage, hash));
            return new QuotedPassage(text.Quote(stretch), source, $"/bills/{passage.Bill}/text/{quoted.Order}#p{first.Start}", status);
        }, cancel);
    }

    /// <summary>The passage in the text with this hash; null if one of the two texts is not there.</summary>
    public Task<PassageChange?> Follow(Passage passage, string hash, CancellationToken cancel) =>
        InTurn(("change", passage, hash), () => Change(passage, hash), cancel);

    private async Task<PassageChange?> Change(Passage passage, string hash)
    {
        if (await Text(passage.Text) is not { } before || before.WholeWords(passage.Start, passage.Length) is not { } stretch)
            return null;
        if (string.Equals(hash, passage.Text, StringComparison.Ordinal))
            return new(PassageFate.Stayed, stretch, []);
        if (await Text(hash) is not { } now)
            return null;
        var tracker = cache.Get<PassageTracker>((passage.Text, hash))
            ?? cache.Set((passage.Text, hash), new PassageTracker(before, now), before.Length + now.Length);
        return tracker.Follow(stretch);
    }

    private async Task<BillParagraphs?> Text(string hash)
    {
        if (cache.Get<BillParagraphs>(hash) is { } known)
            return known;
        if (await files.ReadBillText(hash, CancellationToken.None) is not { } text)
            return null;
        var paragraphs = new BillParagraphs(text);
        return cache.Set(hash, paragraphs, 2L * paragraphs.Length);
    }

    /// <summary>That there is no answer is remembered too, so that a made-up place doesn't make every page wait for its turn.</summary>
    private Task<T?> InTurn<T>(object key, Func<Task<T?>> make, CancellationToken cancel) where T : class =>
        cache.GetOrMake<T>(key, async () => cache.Set(key, await make(), Passage.MaxLength), cancel);
}
