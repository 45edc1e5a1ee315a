using System.Buffers.Text;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace CalCities.Collab.Bench;

/// <summary>Event streams on plain sockets. Each notes when it got which count of Yes.</summary>
internal sealed class Gallery : IDisposable
{
    /// <summary>The hub limits the streams of one address.</summary>
    private const int ForAnAddress = 2_500;

    private readonly Seat[] seats;

    private Gallery(int size) => seats = new Seat[size];

    /// <summary>The last event with a tally that the first of them got.</summary>
    public string LastEvent { get; private set; } = "";

    public static async Task<Gallery> Open(Uri server, string path, int size, Func<int, string> cookie)
    {
        var gallery = new Gallery(size);
        await Parallel.ForAsync(0, size, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (i, cancel) =>
        {
            var seat = gallery.seats[i] = new(new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp));
            seat.Socket.Bind(new IPEndPoint(new IPAddress([127, 0, 0, (byte)(2 + (i / ForAnAddress))]), 0));
            await seat.Socket.ConnectAsync(IPAddress.Loopback, server.Port, cancel);
            var request = $"GET {path} HTTP/1.1\r\nHost: {server.Authority}\r\nCookie: {cookie(i)}\r\n\r\n";
            await seat.Socket.SendAsync(Encoding.ASCII.GetBytes(request), cancel);
            _ = gallery.Listen(seat);
            await seat.IsIn.Task.WaitAsync(TimeSpan.FromMinutes(1), cancel);
        });
        return gallery;
    }

    /// <summary>Waits until all show this count, and returns what each got since the last call.</summary>
    public async Task<(int Yes, long At)[][]> Until(int yes)
    {
        using var beat = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!Array.TrueForAll(seats, seat => seat.Yes == yes))
            await beat.WaitForNextTickAsync(patience.Token);
        (int, long)[][] got = [.. seats.Select(seat => seat.Got.ToArray())];
        Array.ForEach(seats, seat => seat.Got.Clear());
        return got;
    }

    public void Dispose() => Array.ForEach(seats, seat => seat?.Socket.Dispose());

    /// <summary>The first number of a seat chart's sentence, which is its count of Yes. Null in other events.</summary>
    private static int? YesIn(ReadOnlySpan<byte> events)
    {
        var from = events.LastIndexOf("standing"u8);
        if (from < 0)
            return null;

        var element = events[from..];
        var sentence = element[(element.IndexOf((byte)'>') + 1)..];
        return Utf8Parser.TryParse(sentence, out int yes, out _) ? yes : null;
    }

    private async Task Listen(Seat seat)
    {
        var buffer = new byte[8_192];
        while (await seat.Socket.ReceiveAsync(buffer) is > 0 and var length)
        {
            if (!seat.IsIn.Task.IsCompleted && buffer.AsSpan(0, length).IndexOf("isWhole"u8) >= 0)
            {
                seat.IsIn.SetResult();
            }
            else if (YesIn(buffer.AsSpan(0, length)) is { } yes)
            {
                seat.Got.Add((yes, Stopwatch.GetTimestamp()));
                if (seat == seats[0])
                    LastEvent = Encoding.UTF8.GetString(buffer, 0, length);
                seat.Yes = yes;
            }
        }
    }

    private sealed class Seat(Socket socket)
    {
        public Socket Socket => socket;

        public TaskCompletionSource IsIn { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public List<(int Yes, long At)> Got { get; } = [];

        public int Yes { get; set; }
    }
}
