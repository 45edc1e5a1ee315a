using System.Net;

namespace CalCities.Collab.Live.Watching;

/// <summary>How many event streams each person and each address has open on this host.</summary>
public sealed class OpenStreams
{
    /// <summary>Some screens, and a program or two.</summary>
    public const int MaxForPerson = 10;

    /// <summary>The annual conference behind one convention center's address, with two devices each.</summary>
    public const int MaxForAddress = 5_000;

    private readonly Dictionary<object, int> open = [];

    /// <summary>A place for one more, until it is disposed; null when there are too many. The public has no name.</summary>
    public IDisposable? TryOpen(string? person, IPAddress? address)
    {
        object[] counted = [.. new object?[] { person, address }.OfType<object>()];
        lock (open)
        {
            if (counted.Any(key => open.GetValueOrDefault(key) >= (key is string ? MaxForPerson : MaxForAddress)))
                return null;
            foreach (var key in counted)
                open[key] = open.GetValueOrDefault(key) + 1;
        }

        return new Place(this, counted);
    }

    private sealed class Place(OpenStreams streams, object[] counted) : IDisposable
    {
        public void Dispose()
        {
            lock (streams.open)
            {
                foreach (var key in counted)
                {
                    if (--streams.open[key] == 0)
                        streams.open.Remove(key);
                }
            }
        }
    }
}
