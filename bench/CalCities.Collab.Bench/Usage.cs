using System.Globalization;

namespace CalCities.Collab.Bench;

/// <summary>What a program has spent, as its <see cref="UsageReport"/> tells it.</summary>
internal sealed record Usage(TimeSpan Processor, long Memory)
{
    public static Usage operator -(Usage after, Usage before) => new(after.Processor - before.Processor, after.Memory - before.Memory);

    public static Usage Parse(string line)
    {
        long[] numbers = [.. line.Split(' ').Select(number => long.Parse(number, CultureInfo.InvariantCulture))];
        return new(TimeSpan.FromTicks(numbers[0]), numbers[1]);
    }
}
