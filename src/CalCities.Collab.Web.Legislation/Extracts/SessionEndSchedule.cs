using CalCities.Collab.Bills;

namespace CalCities.Collab.Extracts;

/// <summary>Ends a session's bills when its last day has passed, whether or not an extract comes, and follows the calendar.</summary>
internal sealed class SessionEndSchedule(
    SessionEnds ends, DeadlineChecks deadlines, IGrainFactory grains, TimeProvider clock, ILogger<SessionEndSchedule> logger)
    : PeriodicJob(TimeSpan.FromMinutes(1), clock, logger)
{
    protected override async Task RunOnce(CancellationToken cancel)
    {
        // An import does this itself when it has told all bills.
        if ((await grains.GetGrain<IImportGrain>(IImportGrain.Key).State()).Now is not null)
            return;
        await ends.Record(cancel);
        await deadlines.Correct(cancel);
    }
}
