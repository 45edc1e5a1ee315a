using CalCities.Collab.BillNumbers;
using CalCities.Collab.Live.Presses;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Hearings;

public sealed partial class ReportedBill
{
    private readonly Sending sending = new();
    private ElementReference summary;
    private bool mustFocusSummary;

    /// <summary>The reports expand when the bill comes up, and stay expanded, since someone may be writing a note there.</summary>
    private bool isExpanded;

    /// <summary>The report that was last confirmed or taken back. The hub's answer appears below it.</summary>
    private int? lastChangedReportNumber;

    [Parameter, EditorRequired] public required HearingId Hearing { get; set; }
    [Parameter, EditorRequired] public required BillHeard Heard { get; set; }
    [Parameter, EditorRequired] public required int AgendaNumber { get; set; }
    [Parameter, EditorRequired] public required bool IsUpNow { get; set; }
    [Parameter, EditorRequired] public required Viewer? Viewer { get; set; }
    [Parameter, EditorRequired] public required bool MayReport { get; set; }

    /// <summary>True if the page's buttons for reporting are set to this bill.</summary>
    [Parameter, EditorRequired] public required bool IsChosen { get; set; }

    [Parameter, EditorRequired] public required bool ShowsPosition { get; set; }

    /// <summary>The reader's private notes on this hearing.</summary>
    [Parameter, EditorRequired] public required ImmutableArray<HearingNote> Notes { get; set; }

    [Parameter, EditorRequired] public required Func<CommandId, HearingCommand, Task<Outcome>> Send { get; set; }
    [Parameter, EditorRequired] public required EventCallback<BillId> OnChoose { get; set; }
    [Parameter, EditorRequired] public required EventCallback OnNotesChanged { get; set; }

    private object ShownParameters => (Hearing, Heard, AgendaNumber, IsUpNow, Viewer, MayReport, IsChosen, ShowsPosition, Notes);

    /// <summary>A hearing can have hundreds of bills, so a row is rendered again only when something in it changes.</summary>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        var shownBefore = ShownParameters;
        parameters.SetParameterProperties(this);
        isExpanded |= IsUpNow;
        return shownBefore.Equals(ShownParameters) ? Task.CompletedTask : base.SetParametersAsync(ParameterView.Empty);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!mustFocusSummary)
            return;

        mustFocusSummary = false;
        await summary.FocusAsync();
    }

    private bool MayConfirm(HearingReport report) =>
        report is { TakenBackBy: null, IsConfirmed: false } && Viewer is not null && HearingRights.MayManage(Viewer.Profile);

    private bool MayTakeBack(HearingReport report) =>
        report.TakenBackBy is null && Viewer is not null && HearingRights.MayTakeBack(Viewer, report);

    private Task Confirm(HearingReport report) => Change(report, new HearingCommand.Confirm(report.Number), doneMessage: "Confirmed.");

    private Task TakeBack(HearingReport report) => Change(report, new HearingCommand.Strike(report.Number), doneMessage: "Taken back.");

    private async Task Change(HearingReport report, HearingCommand command, string doneMessage)
    {
        lastChangedReportNumber = report.Number;
        var isRecorded = await sending.Send(command, Send, doneMessage);

        // The button that was pressed is gone now.
        mustFocusSummary = isRecorded;
    }
}
