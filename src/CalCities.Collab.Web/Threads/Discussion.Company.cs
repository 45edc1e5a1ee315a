using CalCities.Collab.Members;

namespace CalCities.Collab.Threads;

// Who is here and who is writing, and what a screen reader hears of new posts.
public sealed partial class Discussion
{
    /// <summary>A screen reader hears of new posts as a count, no more often.</summary>
    internal static readonly TimeSpan AnnounceEvery = TimeSpan.FromSeconds(10);
    private ITimer? announcing;
    private long heardUpTo;
    private int unheard;
    private int here;
    private Dictionary<MemberId, string> names = [];
    private string announcement = "", writing = "", hereNames = "";

    private void Hear()
    {
        if (view!.Version == heardUpTo)
            return;
        for (var i = view.Posts.Count - 1; i >= 0 && view.Posts[i].Version > heardUpTo; i--)
            unheard += view.Posts[i].Author == Me ? 0 : 1;
        heardUpTo = view.Version;
        if (unheard > 0)
            announcing ??= Clock.CreateTimer(_ => _ = InvokeAsync(Announce), null, TimeSpan.Zero, AnnounceEvery);
    }

    /// <summary>Says how many came since it was last said; after a while of silence the next is said at once.</summary>
    private void Announce()
    {
        if (Gone.IsCancellationRequested)
            return;
        // The same words again would not be a change, and so not be said.
        announcement = unheard > 0 ? Counted(unheard, "new post", "new posts") + (announcement.EndsWith('\u00a0') ? "" : "\u00a0") : "";
        if (unheard == 0)
        {
            announcing?.Dispose();
            announcing = null;
        }

        unheard = 0;
        StateHasChanged();
    }

    private void Present()
    {
        var passing = thread!.Passing;
        var unknown = passing.Select(p => p.Member).Where(member => !names.ContainsKey(member)).Distinct().ToArray();
        if (unknown.Length > 0)
        {
            foreach (var member in unknown)
                names[member] = view!.Posts.FindLast(post => post.Author == member)?.By.DisplayName ?? "";
            _ = Learn([.. unknown.Where(member => names[member].Length == 0)]);
        }

        here = passing.Select(p => p.Member).Distinct().Count();
        hereNames = string.Join("; ", passing.Select(p => names.GetValueOrDefault(p.Member, "")).Where(name => name.Length > 0)
            .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
        var writers = passing.Where(p => p.Member != Me && string.Equals(p.Kind, Kernel.Passing.Writing, StringComparison.Ordinal))
            .Select(p => names.GetValueOrDefault(p.Member, "")).Where(name => name.Length > 0)
            .Distinct(StringComparer.Ordinal).ToArray();
        writing = writers switch
        {
            [] => "",
            [var one] => $"{one} is writing …",
            [var one, var two] => $"{one} and {two} are writing …",
            _ => $"{writers.Length} people are writing …",
        };
    }

    private async Task Learn(MemberId[] members)
    {
        if (members.Length == 0)
            return;
        var found = await Queries.Names(members, Gone);
        await InvokeAsync(() =>
        {
            foreach (var (member, name) in found)
                names[member] = name;
            StateHasChanged();
        });
    }
}
