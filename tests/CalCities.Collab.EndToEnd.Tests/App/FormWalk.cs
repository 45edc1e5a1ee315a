using System.Text.Json;
using System.Text.RegularExpressions;

namespace CalCities.Collab;

/// <summary>A page on the walk, whose forms are found and tried.</summary>
/// <param name="Other">The same page about another subject.</param>
internal sealed record FormStop(string Persona, string Address, string? Other = null)
{
    /// <summary>
    /// Buttons that open a form, by how their names begin. ">" leads from one to the next. After "each", the first two rows that have
    /// such a button are two subjects.
    /// </summary>
    public string[] Opens { get; init; } = [];

    /// <summary>Forms to submit before the others, which would take them off the page.</summary>
    public string[] First { get; init; } = [];
}

/// <summary>Tries the forms of pages with form-walk.js, and knows which of the source's forms it has submitted.</summary>
internal sealed partial class FormWalk(Uri host, Chromium chromium) : IAsyncDisposable
{
    private const string Each = "each ";

    private readonly Dictionary<string, Visitor> visitors = [];
    private readonly HashSet<string> submitted = [];

    public List<string> Faults { get; } = [];

    public async Task Try(FormStop stop)
    {
        var page = (await VisitorOf(stop.Persona)).Page;
        // A host that is cold and busy sends a page without the parts that it has not read within three seconds.
        await Polling.Until($"{stop.Address} comes with its content", async () =>
        {
            await page.GotoAsync(stop.Address);
            return await page.Locator("#first-look .skeleton").CountAsync() == 0;
        });
        var opened = stop.Opens.Select(path => new
        {
            buttons = path.Replace(Each, "", StringComparison.Ordinal).Split('>'),
            hasRows = path.StartsWith(Each, StringComparison.Ordinal),
        });
        var report = await page.EvaluateAsync<JsonElement>(
            "stop => walk(stop)", new { other = stop.Other, opened = opened.ToArray(), first = stop.First, skipped = submitted.ToArray() });
        submitted.UnionWith(Texts("pressed"));
        Faults.AddRange(Texts("faults").Select(fault => $"{stop.Persona} at {stop.Address}: {fault}"));

        IEnumerable<string> Texts(string name) => report.GetProperty(name).EnumerateArray().Select(text => text.GetString()!);
    }

    /// <summary>Each SendForm of the source that was not submitted, as its file's name and its label as it is written there.</summary>
    /// <param name="samples">By file, one label of a form that is given its label from elsewhere.</param>
    public IEnumerable<string> Missed(IReadOnlyDictionary<string, string> samples) =>
        from file in Repository.Sources("src", ".razor")
        let name = Path.GetFileNameWithoutExtension(file.Path)
        from form in file.Text.Split("<SendForm ").Skip(1)
        let label = Label().Match(form).Groups["label"].Value
        where !TextsOf(label).DefaultIfEmpty(samples.GetValueOrDefault(name, label)).Any(WasSubmitted)
        select $"{name}: {label}";

    public async ValueTask DisposeAsync()
    {
        foreach (var visitor in visitors.Values)
            await visitor.DisposeAsync();
    }

    private static IEnumerable<string> TextsOf(string label) =>
        label.StartsWith('@') ? Quoted().Matches(label).Select(text => text.Groups["text"].Value) : [label];

    private bool WasSubmitted(string text)
    {
        var pattern = $"^{string.Join(".+", Placeholder().Split(text).Select(Regex.Escape))}$";
        return submitted.Any(label => Regex.IsMatch(label, pattern));
    }

    private async Task<Visitor> VisitorOf(string persona)
    {
        if (visitors.TryGetValue(persona, out var known))
            return known;
        var visitor = visitors[persona] = await chromium.Visit(host, new(ReadsWhilePrerendering: true));
        await visitor.Page.AddInitScriptAsync($"{Finger.Script} window.patience = {(long)Effort.Patience.TotalMilliseconds};");
        var script = Path.Combine(Repository.Root, "tests", "CalCities.Collab.EndToEnd.Tests", "App", "form-walk.js");
        await visitor.Page.AddInitScriptAsync(scriptPath: script);
        await visitor.SignIn(persona, "/health/live");
        return visitor;
    }

    [GeneratedRegex("""Label="(?<label>@\(.*?\)|[^"]*)"\s""")]
    private static partial Regex Label();

    [GeneratedRegex("\"(?<text>[^\"]*)\"")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Placeholder();
}
