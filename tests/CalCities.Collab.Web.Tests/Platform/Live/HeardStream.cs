using System.Net.ServerSentEvents;
using System.Text.Json;

namespace CalCities.Collab.Live;

/// <summary>A broadcast as a page gets it.</summary>
internal sealed class HeardStream(HttpResponseMessage answer, IAsyncEnumerator<SseItem<string>> events) : IDisposable
{
    /// <summary>With the first event that has parts, or whatever ends the stream before it.</summary>
    public string First { get; private set; } = "";

    public static async Task<HeardStream> Open(HttpClient browser, string address)
    {
        var answer = await browser.GetAsync(new Uri(address, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
        var parser = SseParser.Create(await answer.Content.ReadAsStreamAsync());
        var heard = new HeardStream(answer, parser.EnumerateAsync().GetAsyncEnumerator());
        heard.First = await heard.Next();
        return heard;
    }

    /// <summary>The HTML of the next patch, or the name of the event that ends the stream.</summary>
    public async Task<string> Next()
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (await events.MoveNextAsync().AsTask().WaitAsync(patience.Token))
        {
            if (events.Current.EventType is "time" or "beat")
                continue;
            if (events.Current.EventType != "message")
                return events.Current.EventType;
            using var patch = JsonDocument.Parse(events.Current.Data);
            return string.Concat(patch.RootElement.GetProperty("parts").EnumerateObject().Select(part => part.Value.GetString()));
        }

        throw new EndOfStreamException();
    }

    public async Task<string> Until(string words)
    {
        while (true)
        {
            if (await Next() is var patch && patch.Contains(words, StringComparison.Ordinal))
                return patch;
        }
    }

    public void Dispose() => answer.Dispose();
}
