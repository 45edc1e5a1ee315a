using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Briefings;

/// <summary>Staff plan a briefing from a copy (?from=) or change one (?id=). A copy has neither dates nor links.</summary>
public sealed partial class PlanBriefingPage
{
    private const int DaysForNeeds = 7;

    private BriefingPlan? model, edited;
    private long revision;

    [Inject] private Reception Reception { get; set; } = null!;

    [Inject] private BillQueries Bills { get; set; } = null!;

    private DateOnly? OwnClosingDay => edited is null ? null : UnlessUsual(Pacific.Day(edited.Admission.Closes), daysBefore: 1);

    private DateOnly? OwnNeedsDay => edited is null ? null : UnlessUsual(edited.Admission.NeedsBy, DaysForNeeds);

    protected override async Task Load()
    {
        var known = await Reception.Look(new(Asked("id") + Asked("from")), new Actor.Person(Viewer!.Member, Viewer.Standing));
        model = known.Plan;
        if (Asked("id").Length > 0)
            (edited, revision) = (model, known.Changed.Version);
    }

    private static string? TimeOf(DateTimeOffset? at) =>
        at is { } known ? Pacific.TimeOf(known).ToString("HH:mm", CultureInfo.InvariantCulture) : null;

    private static Partner PartnerIn(string line) =>
        line.LastIndexOf(':') is > 0 and var at && Number(line[(at + 1)..]) is { } held ? new(line[..at], held) : new(line, 0);

    /// <summary>Left empty, a day moves along when the briefing does.</summary>
    private DateOnly? UnlessUsual(DateOnly day, int daysBefore) => day == Pacific.Day(edited!.Starts).AddDays(-daysBefore) ? null : day;

    private DateTimeOffset At(DateOnly day, string field) =>
        Pacific.At(day, TimeOnly.TryParse(Typed(field), CultureInfo.InvariantCulture, out var time) ? time : default);

    private ImmutableArray<string> LinesOf(string field) =>
        [.. Typed(field).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    private async Task Save()
    {
        var number = Typed("bill").Trim();
        var bill = number == $"{model?.Bill?.Number}"
            ? model?.Bill
            : (await Bills.Numbered(number, Http.RequestAborted)).FirstOrDefault()?.Id;
        if (TypedDay("day") is not { Year: > 2000 and < 3000 } day || TypedDay("closes") is { Year: < 2000 or > 3000 })
            Problem = BriefingRefusals.BadTime.Sentence;
        else if (bill is null && number.Length > 0)
            Problem = $"The hub has no bill “{number}”. Check the number, or leave it empty.";
        else if (edited is null && AdmissionOn(day).IsClosedAt(Now))
            Problem = "Registration would already be closed. Enter a later closing date or time.";
        else
            await Announce(day, bill);
    }

    private async Task Announce(DateOnly day, BillId? bill)
    {
        var credits = from kind in Enum.GetValues<CreditKind>()
                      where !string.IsNullOrWhiteSpace(Typed($"{kind}"))
                      select new Credit(kind, Typed($"{kind}"), Number(Typed($"{kind}-minutes")) ?? 0, Number(Typed($"{kind}-polls")) ?? 0);
        var plan = new BriefingPlan(
            Typed("title"), Typed("summary"), bill, At(day, "time"), Number(Typed("minutes")) ?? 0, LinesOf("speakers"),
            Typed("video"), Typed("captions"), AdmissionOn(day), [.. credits], Typed("contact"));
        var choices = edited is null
            ? Slug.Choices(plan.Title, Typed("form-id")).Select(slug => FormattableString.Invariant($"{day:o}-{slug}"))
            : [Asked("id")];
        var announce = new BriefingCommand.Announce(plan, Number(Typed("revision")) ?? 0) { Renames = await RenamesFor(plan) };
        Refusal[] taken = [BriefingRefusals.ChangedMeanwhile, BriefingRefusals.IsCalledOff];
        if (await NewAddress.Take(choices, taken, free => Send(new BriefingId(free), announce)) is { } id)
            Navigation.NavigateTo($"/admin/briefings/{id}?done=saved");
    }

    private Admission AdmissionOn(DateOnly day) => new(
        Number(Typed("places")) ?? 0, At(TypedDay("closes") ?? day.AddDays(-1), "closes-at"), IsChecked("guests"), TypedDay("guests-from"),
        TypedDay("needs-by") ?? day.AddDays(-DaysForNeeds), [.. LinesOf("partners").Select(PartnerIn)], LinesOf("questions"),
        Typed("registration"));
}
