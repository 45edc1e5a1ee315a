using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using System.Text;
using MimeKit;

namespace CalCities.Collab.Testing;

/// <summary>A small mail server on loopback, as far as a client that sends plain mails can tell: it takes them in, or refuses as it is told to.</summary>
public sealed class MailServer : IAsyncDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource end = new();
    private readonly Channel<ReceivedMail> received = Channel.CreateUnbounded<ReceivedMail>();
    private readonly List<ReceivedMail> passedOver = [];
    private readonly Task serving;

    public MailServer()
    {
        listener.Start();
        serving = Serve();
    }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    /// <summary>What it answers to an address: null takes it, "550 No such mailbox" refuses it for good, "451 Later" for now.</summary>
    public Func<string, string?> Refuses { get; set; } = _ => null;

    /// <summary>What it answers to the sender's address.</summary>
    public string AnswerToSender { get; set; } = "250 ok";

    /// <summary>What it answers once it has a mail's text, instead of taking it; null takes it.</summary>
    public string? RefusesText { get; set; }

    /// <summary>Its filter: a mail that has come in is answered only when this is done.</summary>
    public Task Filter { get; set; } = Task.CompletedTask;

    /// <summary>Whether it lets in who signs in with these words (PLAIN or XOAUTH2, decoded); null: it offers no sign-in.</summary>
    public Func<string, bool>? LetsIn { get; set; }

    /// <summary>It offers STARTTLS and no sign-in, as Postfix does on port 587 before encryption. It can't encrypt.</summary>
    public bool WantsEncryption { get; set; }

    /// <summary>The addresses that were offered, refused ones too.</summary>
    public ConcurrentQueue<string> Offered { get; } = new();

    /// <summary>The name with which the last client greeted it.</summary>
    public string? Greeting { get; private set; }

    /// <summary>The hub's settings for it.</summary>
    public (string Key, string Value)[] Settings =>
        [("Mail:Host", "127.0.0.1"), ("Mail:Port", $"{Port}"), ("Mail:UseTls", "false"), ("Mail:From", "CalCities Collab <hub@league.example>")];

    /// <summary>The next mail that comes in.</summary>
    public async Task<ReceivedMail> Next(CancellationToken cancel = default)
    {
        using var soon = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        soon.CancelAfter(Effort.Patience);
        return await received.Reader.ReadAsync(soon.Token);
    }

    /// <summary>The next mail to this address whose subject holds these words. Others are kept for later calls.</summary>
    public async Task<ReceivedMail> NextTo(string address, string subject = "")
    {
        while (true)
        {
            if (passedOver.Find(mail => mail.To == address && mail.Subject.Contains(subject, StringComparison.Ordinal)) is { } found)
            {
                passedOver.Remove(found);
                return found;
            }

            passedOver.Add(await Next());
        }
    }

    /// <summary>The subjects of the mails to this address that <see cref="NextTo"/> has passed over.</summary>
    public IEnumerable<string> PassedOver(string address) => passedOver.Where(mail => mail.To == address).Select(mail => mail.Subject);

    /// <summary>Whether none has come in that nobody has read.</summary>
    public bool IsEmpty => received.Reader.Count == 0;

    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await serving;
        listener.Stop();
        end.Dispose();
    }

    private async Task Serve()
    {
        try
        {
            while (true)
                _ = Talk(await listener.AcceptTcpClientAsync(end.Token));
        }
        catch (OperationCanceledException)
        {
            // The test is over.
        }
    }

    private async Task Talk(TcpClient client)
    {
        using var held = client;
        try
        {
            await using var stream = client.GetStream();
            using var reader = new StreamReader(stream, Encoding.UTF8);
            await using var writer = new StreamWriter(stream, new UTF8Encoding(false)) { AutoFlush = true, NewLine = "\r\n" };
            await writer.WriteLineAsync("220 mail.example");
            List<string> to = [];
            while (await reader.ReadLineAsync(end.Token) is { } line)
            {
                if (line.Split(' ') is ["EHLO" or "HELO", var name])
                    Greeting = name;
                var answer = line.ToUpperInvariant() switch
                {
                    ['E', ..] when WantsEncryption => "250-mail.example\r\n250 STARTTLS",
                    ['E' or 'H', ..] => LetsIn is null ? "250 mail.example" : "250-mail.example\r\n250 AUTH PLAIN XOAUTH2",
                    ['A', 'U', ..] => SignIn(line),
                    ['M', 'A', ..] => AnswerToSender,
                    ['R', 'C', ..] => Offer(line, to),
                    "DATA" => "354 go on",
                    "QUIT" => "221 bye",
                    _ => "250 ok",
                };
                await writer.WriteLineAsync(answer);
                if (answer.StartsWith("221", StringComparison.Ordinal))
                    return;
                if (!answer.StartsWith("354", StringComparison.Ordinal))
                    continue;
                var text = new StringBuilder();
                while (await reader.ReadLineAsync(end.Token) is { } part and not ".")
                    text.Append(part.StartsWith('.') ? part[1..] : part).Append('\n');
                if (!Ascii.IsValid(text.ToString()))
                {
                    await writer.WriteLineAsync("554 Eight bits, and 8BITMIME was not offered");
                    continue;
                }
                if (RefusesText is { } refusal)
                {
                    to.Clear();
                    await writer.WriteLineAsync(refusal);
                    continue;
                }
                received.Writer.TryWrite(ReceivedMail.Of(to[0], text.ToString()));
                to.Clear();
                await Filter.WaitAsync(end.Token);
                await writer.WriteLineAsync("250 taken");
            }
        }
        catch (Exception gone) when (gone is OperationCanceledException or IOException)
        {
            // The client went, or the test is over.
        }
    }

    private string SignIn(string line) =>
        LetsIn!(Encoding.UTF8.GetString(Convert.FromBase64String(line.Split(' ')[2]))) ? "235 in" : "535 5.7.3 Authentication unsuccessful";

    private string Offer(string line, List<string> to)
    {
        var address = line[(line.IndexOf('<', StringComparison.Ordinal) + 1)..line.IndexOf('>', StringComparison.Ordinal)];
        Offered.Enqueue(address);
        if (Refuses(address) is { } refusal)
            return refusal;
        to.Add(address);
        return "250 ok";
    }
}

/// <summary>A mail that came in: to whom, its heading, its text.</summary>
public sealed record ReceivedMail(string To, string Subject, string Text)
{
    public MimeMessage Message { get; private init; } = null!;

    public static ReceivedMail Of(string to, string raw)
    {
        using var sent = new MemoryStream(Encoding.ASCII.GetBytes(raw));
        var message = MimeMessage.Load(sent);
        return new(to, message.Subject!, message.TextBody!.ReplaceLineEndings("\n")) { Message = message };
    }

    /// <summary>The first address in the text that holds this.</summary>
    public Uri Link(string holding) =>
        new(Text.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries).First(word => word.StartsWith("http", StringComparison.Ordinal) && word.Contains(holding, StringComparison.Ordinal)));
}
