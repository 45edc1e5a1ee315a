namespace CalCities.Collab.Bills;

/// <summary>A committee, a floor or the Governor.</summary>
/// <param name="Code">"CX25" or "AFLOOR"; empty for the Governor.</param>
/// <param name="Name">"Assembly Appropriations" or "Assembly floor".</param>
public sealed record DecidingBody(string Code, string Name)
{
    public static DecidingBody Governor { get; } = new("", "The Governor");

    public bool IsCommittee() => Code.StartsWith('C');
}

/// <summary>How far a bill's own record has got. Lists store it, so they and the bill's page start from the same.</summary>
/// <param name="Holder">Who has the bill; null between steps.</param>
/// <param name="LastAction">The day of the history's last row.</param>
/// <param name="StepsDone">Of its <see cref="BillSteps"/>, without those that it skips.</param>
public sealed record BillProgress(BillStatus Status, DecidingBody? Holder, DateOnly? LastAction, int StepsDone, int Steps)
{
    public static BillProgress Unknown { get; } = new(new(BillState.Unknown, ""), null, null, 0, 0);

    /// <summary>The last hearing that the history announces for the committee that has the bill.</summary>
    public DateOnly? Announced { get; init; }

    /// <summary>When the Governor got it.</summary>
    public DateOnly? Presented { get; init; }

    public static BillProgress Of(BillView bill)
    {
        var status = BillStatus.Of(bill);
        if (bill.Number is null || bill.Facts is not null)
            return Unknown with { Status = status };
        var steps = BillSteps.Of(bill).RemoveAll(step => step.State == StepState.PassedOver);
        var holder = status.HasEnded ? null : HolderOf(bill);
        var done = steps.Count(step => step.State == StepState.Done);
        return new(status, holder, bill.History.LastOrDefault()?.Date, done, steps.Length)
        {
            Announced = holder?.IsCommittee() is true ? AnnouncedIn(bill, bill.NameOf(holder.Code)) : null,
            Presented = holder == DecidingBody.Governor ? GovernorsClock.Of(bill, LegislativeCalendar.Empty)?.Presented : null,
        };
    }

    internal static DecidingBody? HolderOf(BillView bill) => bill.PlaceNow() switch
    {
        { House: "Governor" } or { Location: "Enrollment" } => DecidingBody.Governor,
        { House: { } house, Secondary: "Committee", Location: { } code } => new(code, $"{house} {bill.NameOf(code)}"),
        { House: { } house and ("Assembly" or "Senate"), Secondary: "Floor" } => new($"{house[0]}FLOOR", $"{house} floor"),
        _ => null,
    };

    private static DateOnly? AnnouncedIn(BillView bill, string committee) => HearingsInHistory.Announced(bill)
        .Where(told => told.News == HearingNews.Set && told.Committee == committee).Max(told => (DateOnly?)told.Date);
}
