using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Files;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Briefings.Scheduling;

/// <summary>Staff plan a briefing from a copy (?from=) or change one (?id=). A copy has neither dates nor links.</summary>
public sealed partial class PlanBriefingPage
{
    private BriefingPlan? model, edited;
    private long revision;
    private ImmutableArray<(BillId Id, string Subject)> rulemakings;

    [Inject] private Reception Reception { get; set; } = null!;

    [Inject] private BillQueries Bills { get; set; } = null!;

    [Inject] private BriefingQueries Briefings { get; set; } = null!;

    [Inject] private FileStore Files { get; set; } = null!;

    protected override FormHandler[] Handlers => [On<BriefingInput>(Save)];

    private BriefingInput Initial => edited is null ? BriefingInput.CopyOf(model) : BriefingInput.Of(edited, revision);

    protected override async Task Load()
    {
        var known = await Reception.Look(new(Asked("id") + Asked("from")), new Actor.Person(Viewer!.Member, Viewer.Profile));
        (model, rulemakings) = (known.Plan, await Briefings.Rulemakings());
        if (Asked("id").Length > 0)
            (edited, revision) = (model, known.Changed.Version);
    }

    private async Task Save(BriefingInput form)
    {
        form = await WithCover(form);
        ShowForm(form);
        var number = form.Bill.Trim();
        var bill = number == BriefingInput.CitationOf(model?.Bill)
            ? model?.Bill
            : await BillCitation.Find(number, Bills, California.Day(Now), Http.RequestAborted);
        if (bill is null && number.Length > 0)
        {
            RefuseField(nameof(form.Bill),
                $"The hub has no bill “{number}”. For a law from an earlier session, back to 1999, add its year, as in SB 54 (2022).");
        }
        if (form.Day.Year is <= 2000 or >= 3000)
            Refuse(BriefingRefusals.BadTime);
        else if (form.Closes is { Year: < 2000 or > 3000 })
            Refuse(BriefingRefusals.BadClosing);
        else if (edited is null && form.Admission.IsClosedAt(Now))
            RefuseField(nameof(form.Closes), "Registration would already be closed. Enter a later closing date or time.");
        if (!IsRefused)
            await Announce(form, form.PlanFor(bill));
    }

    /// <summary>A new picture is stored at once and carried by its hash, since a browser forgets the file when a form is refused.</summary>
    private async Task<BriefingInput> WithCover(BriefingInput form)
    {
        var cancel = Http.RequestAborted;
        if (form.Picture is { Length: > 0 })
        {
            if (await Uploads.Read(form.Picture, cancel) is not { } file || Pictures.ForTheWeb(file) is not { } small)
                RefuseField(nameof(form.Picture), Pictures.Wanted);
            else if (await Files.ValidateNotTakenDown(Pictures.Kind, small, cancel) is { } takenDown)
                RefuseField(nameof(form.Picture), takenDown.Sentence);
            else
                return form with { Cover = await Files.Save(Pictures.Kind, small, cancel), RemoveCover = false };
            return form;
        }
        if (form.RemoveCover)
            return form with { Cover = "", RemoveCover = false };
        if (form.Cover == "" || form.Cover == model?.Cover || await Files.Renew(Pictures.Kind, form.Cover, cancel))
            return form;
        RefuseField(nameof(form.Picture), BriefingRefusals.BadCover.Sentence);
        return form with { Cover = "" };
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

    /// <summary>The answers: that it was removed, or this sign followed by its new wording.</summary>
    private const string Removed = "removed", RenamedTo = "=";

    private ImmutableArray<UnclearName> unclear = [];

    private static IEnumerable<(string, string)> ChoicesFor(UnclearName name) =>
        name.Choices.Select(choice => (RenamedTo + choice, $"It is now “{choice}”")).Append((Removed, "It was removed"));

    /// <summary>The answers given so far; null where there is nothing to ask.</summary>
    private async Task<ImmutableArray<Rename>?> RenamesFor(BriefingPlan plan, Dictionary<string, string> answers)
    {
        if (edited is null)
            return null;
        unclear = Renaming.Unclear(await Reception.Look(new(Asked("id")), new Actor.Person(Viewer!.Member, Viewer.Profile)), plan);
        if (unclear.IsEmpty)
            return null;
        return (from name in unclear
                let answer = answers.GetValueOrDefault(KeyOf(name), "")
                where answer != ""
                select new Rename(name.Part, name.From, answer == Removed ? "" : answer[RenamedTo.Length..])).ToImmutableArray();
    }

    /// <summary>By its place in the saved plan, which stays the same however the form is changed.</summary>
    private string KeyOf(UnclearName name)
    {
        var place = Renaming.NamesIn(edited!, name.Part).IndexOf(name.From, 0, StringComparer.Ordinal);
        return FormattableString.Invariant($"{(name.Part == PlanPart.Partner ? 0 : edited!.Admission.Partners.Length) + place}");
    }
}
