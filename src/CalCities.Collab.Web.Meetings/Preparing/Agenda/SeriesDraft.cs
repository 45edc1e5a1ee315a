using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing.Scheduling;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>The dates of a series of meetings while someone looks them over, before any is scheduled.</summary>
public sealed class SeriesDraft
{
    /// <summary>Meetings have no end time, so two that start less than this apart are taken to overlap.</summary>
    private static readonly TimeSpan UsualLength = TimeSpan.FromHours(2);

    private readonly List<Entry> entries = [];
    private (DateOnly? First, Repeat Repeat) listed;

    public Repeat Repeat { get; set; }

    public IReadOnlyList<Entry> Entries => entries;

    /// <summary>
    /// The id under which a group's meeting at this time is scheduled in a series, or null if it has one then already. Every run arrives
    /// at the same id, so two runs can't both schedule it. The id of a meeting that was canceled or moved since is passed over.
    /// </summary>
    public static async Task<MeetingId?> FreeId(IGrainFactory grains, GroupId group, DateTimeOffset starts)
    {
        for (var attempt = 0; ; attempt++)
        {
            var slot = FormattableString.Invariant($"{group.Value}/{starts.ToUnixTimeSeconds()}/{attempt}");
            var id = new MeetingId($"m-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(slot)), 0, 8)}");
            if (await grains.FactOf(id) is not { } taken)
                return id;
            if (taken.Group == group && taken.Starts == starts && !taken.IsCancelled)
                return null;
        }
    }

    public static MeetingRow? Scheduled(MeetingList meetings, GroupId group, DateTimeOffset starts) =>
        meetings.Rows.FirstOrDefault(row => row.Group == group && row.Starts == starts && row.Stage != MeetingStage.Cancelled);

    /// <summary>What to check about a date. None of it stops the meeting from being scheduled.</summary>
    public static IEnumerable<string> Warnings(MeetingList meetings, GroupId group, DateTimeOffset starts)
    {
        var day = California.Day(starts);
        if (California.IsHoliday(day))
            yield return "This is a state holiday.";
        foreach (var row in meetings.Rows.Where(row => row.Stage == MeetingStage.Planned || row.IsLive))
        {
            if (row.Group == group && California.Day(row.Starts) == day)
                yield return $"This group already meets that day at {California.Time(row.Starts)}";
            else if ((row.Starts - starts).Duration() < UsualLength)
                yield return $"{row.GroupName} meets at {California.Time(row.Starts)}";
        }
    }

    /// <summary>Lists the dates again if the first one or the rule has changed. Dates that were entered one by one are kept.</summary>
    public void StartFrom(DateOnly? first)
    {
        if (!MeetingSeries.Fits(first, Repeat) && first is not null)
            Repeat = Repeat.Monthly;
        if (listed == (first, Repeat))
            return;
        var keepsDates = (listed.Repeat, Repeat) is (Repeat.OnChosenDates, Repeat.OnChosenDates) && entries.Count > 0;
        listed = (first, Repeat);
        if (keepsDates)
        {
            entries[0].Day = first;
            return;
        }

        entries.Clear();
        if (first is { } day)
            entries.AddRange(MeetingSeries.Dates(day, Repeat).Select(date => new Entry { Day = date }));
    }

    public void Add()
    {
        if (entries.Count < MeetingSeries.MaxDates)
            entries.Add(new());
    }

    /// <summary>One meeting of the series. Its time is null while it is the usual one.</summary>
    public sealed class Entry
    {
        public bool IsChosen { get; set; } = true;
        public DateOnly? Day { get; set; }
        public TimeOnly? Time { get; set; }

        public DateTimeOffset? Starts(TimeOnly? usual) => new MeetingFields.Values { Day = Day, Time = Time ?? usual }.Starts;
    }
}
