namespace CalCities.Collab.Mail;

[Quick]
public sealed class SentCopiesTests
{
    private static readonly DateTimeOffset Noon = new(2026, 11, 23, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(false, new[] { 0 })]
    [InlineData(true, new[] { 0, 105, 165, 1_005, 7_305 })]
    public void The_Sent_folder_is_swept_at_the_start_and_after_sending_and_is_otherwise_left_alone(bool sends, int[] expected)
    {
        var sent = Noon.AddSeconds(102);
        DateTimeOffset? swept = null;
        List<int> sweeps = [];

        for (var second = 0; second < 24 * 60 * 60; second += 5)
        {
            var now = Noon.AddSeconds(second);
            if (!SentCopies.IsDue(swept, sends && now >= sent ? sent : null, now))
                continue;
            swept = now;
            sweeps.Add(second);
        }

        Assert.Equal(expected, sweeps);
    }
}
