using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Briefings;

/// <summary>Staff plan a briefing from a copy (?from=) or change one (?id=). A copy has neither dates nor links.</summary>
public sealed partial class PlanBriefingPage
{
    private BriefingPlan? model, edited;
    private long revision;

    [Inject] private Reception Reception { get; set; } = null!;

    [Inject] private BillQueries Bills { get; set; } = null!;

    protected override FormHandler[] Handlers => [On<BriefingInput>(Save)];

    private BriefingInput Initial => edited is null ? BriefingInput.CopyOf(model) : BriefingInput.Of(edited, revision);

    protected override async Task Load()
    {
        var known = await Reception.Look(new(Asked("id") + Asked("from")), new Actor.Person(Viewer!.Member, Viewer.Standing));
        model = known.Plan;
        if (Asked("id").Length > 0)
            (edited, revision) = (model, known.Changed.Version);
    }

    private async Task Save(BriefingInput form)
    {
        var number = form.Bill.Trim();
        var bill = number == $"{model?.Bill?.Number}"
            ? model?.Bill
            : (await Bills.Numbered(number, Http.RequestAborted)).FirstOrDefault()?.Id;
        if (bill is null && number.Length > 0)
            RefuseField(nameof(form.Bill), $"The hub has no bill “{number}”. Check the number, or leave it empty.");
        if (form.Day.Year is <= 2000 or >= 3000)
            Refuse(BriefingRefusals.BadTime);
        else if (form.Closes is { Year: < 2000 or > 3000 })
            Refuse(BriefingRefusals.BadClosing);
        else if (edited is null && form.Admission.IsClosedAt(Now))
            RefuseField(nameof(form.Closes), "Registration would already be closed. Enter a later closing date or time.");
        if (!IsRefused)
            await Announce(form, form.PlanFor(bill));
    }

    private async Task Announce(BriefingInput form, BriefingPlan plan)
    {
        var choices = edited is null
            ? Slug.Choices(plan.Title, FormId).Select(slug => FormattableString.Invariant($"{form.Day:o}-{slug}"))
            : [Asked("id")];
        var announce = new BriefingCommand.Announce(plan, form.Revision) { Renames = await RenamesFor(plan, form.Rename) };
        Refusal[] taken = [BriefingRefusals.ChangedMeanwhile, BriefingRefusals.IsCalledOff];
        if (await NewAddress.Take(choices, taken, free => Send(new BriefingId(free), announce)) is { } id)
            Navigation.NavigateTo($"/admin/briefings/{id}?done=saved");
    }
}
