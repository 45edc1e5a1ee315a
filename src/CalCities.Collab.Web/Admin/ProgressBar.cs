using System.Globalization;

namespace CalCities.Collab.Admin;

/// <summary>One line that is drawn over itself. Only a terminal gets it: scripts take anything on standard error for a fault.</summary>
internal sealed class ProgressBar
{
    private const int Width = 30;

    private readonly bool isTerminal = !Console.IsErrorRedirected;
    private readonly Lock guard = new();
    private string drawn = "";
    private bool isEnded = true;

    public void Show(string doing, long done, long of)
    {
        if (!isTerminal)
            return;
        var percent = of == 0 ? 100 : (int)Math.Clamp(100 * done / of, 0, 100);
        var bar = new string('#', percent * Width / 100).PadRight(Width, '.');
        var line = string.Create(CultureInfo.InvariantCulture, $"{doing,-13} [{bar}] {percent,3} %");
        lock (guard)
        {
            if (line == drawn)
                return;
            (drawn, isEnded) = (line, percent == 100);
            Console.Error.Write($"\r{line}{(isEnded ? Environment.NewLine : "")}");
        }
    }

    public void End()
    {
        if (!isEnded)
            Console.Error.WriteLine();
        isEnded = true;
    }
}
