namespace CalCities.Collab.Weekly;

/// <summary>The last week whose emails are all in the outbox. Its key is <see cref="Key"/>. Its names are stored, so they stay.</summary>
[Alias("hearings.IWeeklyMailProgressGrain")]
public interface IWeeklyMailProgressGrain : IGrainWithStringKey
{
    public const string Key = "weekly-hearings";

    /// <summary>False for the first week that is asked about: a hub that has just begun to send mail starts next Monday.</summary>
    [Alias("IsDue")]
    Task<bool> IsDue(DateOnly monday);

    [Alias("MarkQueued")]
    Task MarkQueued(DateOnly monday);
}

[GenerateSerializer, Alias("hearings.weekly-mail-progress")]
internal sealed class WeeklyMailProgress
{
    [Id(0)] public int MondayNumber { get; set; }
}

[GrainType("weekly-hearings")]
internal sealed class WeeklyMailProgressGrain(
    [PersistentState("weekly-hearings", GrainLog.StorageName)] IPersistentState<WeeklyMailProgress> progress)
    : Grain, IWeeklyMailProgressGrain
{
    public async Task<bool> IsDue(DateOnly monday)
    {
        if (progress.State.MondayNumber == 0)
            await MarkQueued(monday);
        return monday.DayNumber > progress.State.MondayNumber;
    }

    public async Task MarkQueued(DateOnly monday)
    {
        if (monday.DayNumber <= progress.State.MondayNumber)
            return;
        progress.State.MondayNumber = monday.DayNumber;
        await progress.WriteStateAsync();
    }
}
