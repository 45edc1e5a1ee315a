using System.Buffers;
using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text;
using System.Text.RegularExpressions;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace CalCities.Collab.Bench;

/// <summary>
/// A page with its circuit, as blazor.web.js would hold it, without a browser: it takes every rendering and answers every
/// call of a script with nothing.
/// </summary>
internal sealed partial class LivePage(Line line) : IAsyncDisposable, IInvocationBinder
{
    private const string PauseCall = "pause";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>The circuits' own protocol, which ASP.NET Core keeps to itself.</summary>
    private static readonly IHubProtocol BlazorPack = (IHubProtocol)Activator.CreateInstance(
        typeof(CircuitOptions).Assembly.GetType("Microsoft.AspNetCore.Components.Server.BlazorPack.BlazorPackHubProtocol", true)!, true)!;

    private static readonly Dictionary<string, Type[]> Calls = new(StringComparer.Ordinal)
    {
        ["JS.RenderBatch"] = [typeof(int), typeof(byte[])],
        ["JS.BeginInvokeJS"] = [typeof(long), typeof(string), typeof(string), typeof(int), typeof(long), typeof(int)],
        ["JS.EndInvokeDotNet"] = [typeof(string), typeof(bool), typeof(string)],
        ["JS.SavePersistedState"] = [typeof(string), typeof(string), typeof(string)],
        ["JS.Error"] = [typeof(string)],
    };

    private readonly TaskCompletionSource<object?> started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource paused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Wanted? wanted;
    private byte[] unread = [];
    private bool isGreeted;
    private long scriptObjects;
    private long discussion;

    /// <summary>Renderings so far.</summary>
    public long Batches { get; private set; }

    /// <summary>Bytes of renderings and rows so far, before compression.</summary>
    public long Bytes { get; private set; }

    /// <summary>The size of the prerendered page.</summary>
    public long HtmlBytes { get; private init; }

    /// <summary>Loads a page and starts its circuit; returns when a rendering held the text.</summary>
    public static async Task<LivePage> Open(Uri host, HubSession member, HttpClient http, string path, string text)
    {
        var address = new Uri(host, path);
        using var request = new HttpRequestMessage(HttpMethod.Get, address) { Headers = { { "Cookie", member.Cookies.GetCookieHeader(host) } } };
        using var answer = await http.SendAsync(request);
        var html = await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        var roots = Roots().Matches(html).Select(match => match.Groups[1].Value)
            .Where(json => json.Contains("\"type\":\"server\"", StringComparison.Ordinal))
            .Select((root, i) => $$"""{"type":"add","ssrComponentId":{{i + 1}},"marker":{{root}}}""").ToArray();
        if (roots.Length == 0)
            throw new InvalidOperationException($"{path} has no interactive part.");

        var page = new LivePage(await Line.Open(host, "/_blazor", member.Cookies, compresses: true)) { HtmlBytes = html.Length };
        try
        {
            var rendered = page.Sees(text);
            await page.Start(address);
            await page.Send("UpdateRootComponents", $$"""{"batchId":1,"operations":[{{string.Join(',', roots)}}]}""", State().Match(html).Groups[1].Value);
            await rendered;
            return page;
        }
        catch
        {
            await page.DisposeAsync();
            throw;
        }
    }

    /// <summary>The moment (<see cref="Stopwatch"/>) at which a rendering or a row holds this text.</summary>
    public Task<long> Sees(string text)
    {
        var wait = new Wanted(Encoding.UTF8.GetBytes(text));
        wanted = wait;
        return wait.Seen.Task.WaitAsync(Limit);
    }

    /// <summary>Says, as reading.js does, that the posts of these numbers were on the screen.</summary>
    public Task HasRead(IEnumerable<int> numbers) =>
        Send("BeginInvokeDotNetFromJS", "1", null, "MarkPostsRead", discussion, $"[[{string.Join(',', numbers)}]]");

    /// <summary>Gives up its circuit and its connection, as Blazor.pauseCircuit does.</summary>
    public async Task Pause()
    {
        await Send(new InvocationMessage(PauseCall, "PauseCircuit", []));
        await paused.Task.WaitAsync(Limit);
        await DisposeAsync();
    }

    /// <summary>Tells the host that its tab is closed, as blazor.web.js does, and hangs up.</summary>
    public async Task Close(Uri host, HttpClient http)
    {
        using var form = new FormUrlEncodedContent([new("circuitId", (string?)await started.Task.WaitAsync(Limit))]);
        form.Headers.Add("Origin", host.GetLeftPart(UriPartial.Authority));
        using var answer = (await http.PostAsync(new Uri(host, "/_blazor/disconnect"), form)).EnsureSuccessStatusCode();
        await DisposeAsync();
    }

    public ValueTask DisposeAsync()
    {
        wanted = null;
        return line.DisposeAsync();
    }

    Type IInvocationBinder.GetReturnType(string invocationId) => invocationId == PauseCall ? typeof(bool) : typeof(string);

    Type IInvocationBinder.GetStreamItemType(string streamId) => typeof(object);

    IReadOnlyList<Type> IInvocationBinder.GetParameterTypes(string methodName) => Calls.GetValueOrDefault(methodName, []);

    private async Task Start(Uri address)
    {
        _ = Listen();
        await line.Send("{\"protocol\":\"blazorpack\",\"version\":1}\u001e"u8.ToArray(), WebSocketMessageType.Binary);
        line.KeepSaying(BlazorPack.GetMessageBytes(PingMessage.Instance), WebSocketMessageType.Binary);
        await Send(new InvocationMessage("0", "StartCircuit", [new Uri(address, "/").ToString(), address.ToString(), "[]", ""]));
        if (await started.Task.WaitAsync(Limit) is null)
            throw new InvalidOperationException("The host refused the circuit.");
    }

    private async Task Listen()
    {
        try
        {
            await line.Listen(Take);
            Fail(new InvalidOperationException("The host closed the circuit."));
        }
        catch (Exception failure) // Whoever waits for this page hears of it.
        {
            Fail(failure);
        }
    }

    private void Take(ReadOnlyMemory<byte> received)
    {
        if (!isGreeted)
            (received, isGreeted) = (received[(received.Span.IndexOf((byte)0x1e) + 1)..], true);
        var rest = new ReadOnlySequence<byte>(unread.Length == 0 ? received : (byte[])[.. unread, .. received.Span]);
        while (BlazorPack.TryParseMessage(ref rest, this, out var message))
            Take(message);
        unread = rest.IsEmpty ? [] : rest.ToArray();
    }

    private void Take(HubMessage message)
    {
        switch (message)
        {
            case CompletionMessage { InvocationId: PauseCall, Result: true }:
                paused.TrySetResult();
                break;
            case InvocationMessage { Target: "JS.SavePersistedState", InvocationId: { } id }:
                _ = Send(CompletionMessage.WithResult(id, true));
                break;
            case CompletionMessage completion:
                started.TrySetResult(completion.Result);
                break;
            case InvocationMessage { Target: "JS.RenderBatch", Arguments: [int batch, byte[] content] }:
                Batches++;
                Show(content);
                _ = Send("OnRenderCompleted", (long)batch, null);
                break;
            case InvocationMessage { Target: "JS.BeginInvokeJS", Arguments: [0L, string function, string rows, ..] }
                when function.StartsWith("patchRows", StringComparison.Ordinal):
                Show(Encoding.UTF8.GetBytes(rows));
                break;
            case InvocationMessage { Target: "JS.BeginInvokeJS", Arguments: [long call and not 0, var name, var given, int result, _, _] }:
                if (name is "follow")
                    discussion = long.Parse(Owner().Match((string)given!).Groups[1].ValueSpan, CultureInfo.InvariantCulture);
                // Null will do for all that these pages ask, but an object of the script's, which is a number to the host.
                var answer = result == 1 ? $$"""{"__jsObjectId":{{++scriptObjects}}}""" : "null";
                _ = Send("EndInvokeJSFromDotNet", call, true, $"[{call},true,{answer}]");
                break;
            case InvocationMessage { Target: "JS.Error" } or InvocationMessage { Target: "JS.EndInvokeDotNet", Arguments: [_, false, _] }:
                Fail(new InvalidOperationException($"The circuit failed: {message}"));
                break;
        }
    }

    private void Show(byte[] content)
    {
        Bytes += content.Length;
        if (wanted is { } wait && content.AsSpan().IndexOf(wait.Text) >= 0)
            wait.Seen.TrySetResult(Stopwatch.GetTimestamp());
    }

    private Task Send(string method, params object?[] arguments) => Send(new InvocationMessage(method, arguments));

    private Task Send(HubMessage message) => line.Send(BlazorPack.GetMessageBytes(message), WebSocketMessageType.Binary);

    private void Fail(Exception failure)
    {
        started.TrySetException(failure);
        wanted?.Seen.TrySetException(failure);
    }

    [GeneratedRegex(@"<!--Blazor:(\{.*?\})-->", RegexOptions.CultureInvariant | RegexOptions.Singleline, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Roots();

    [GeneratedRegex("<!--Blazor-Server-Component-State:([^-]*)-->", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 5000)]
    private static partial Regex State();

    [GeneratedRegex("\"__dotNetObject\":([0-9]+)", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Owner();

    private sealed class Wanted(byte[] text)
    {
        public byte[] Text => text;

        public TaskCompletionSource<long> Seen { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
