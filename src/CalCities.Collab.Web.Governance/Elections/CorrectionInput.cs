namespace CalCities.Collab.Elections;

/// <summary>The form of what can be corrected once voting has opened.</summary>
/// <param name="Offices">Their titles, by their ids.</param>
internal sealed record CorrectionInput(string Title, Dictionary<string, string> Offices, DateOnly? TermBegins, string Meeting = "")
{
    public static CorrectionInput Of(ElectionPlan plan) =>
        new(plan.Title, PlanInput.ByKey(plan, office => office.Title), plan.TermBegins, plan.Meeting?.Value ?? "");

    public ElectionPlan ToPlan(ElectionPlan before) => before with
    {
        Title = Title,
        TermBegins = TermBegins,
        Meeting = Meeting == "" ? before.Meeting : new(Meeting),
        Offices =
        [
            .. from one in before.OfficesById()
               select one.Office with { Id = one.Id, Title = Offices.GetValueOrDefault(PlanInput.KeyOf(one.Id), one.Office.Title) },
        ],
    };
}
