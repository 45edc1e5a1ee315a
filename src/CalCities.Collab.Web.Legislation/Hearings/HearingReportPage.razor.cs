using CalCities.Collab.BillNumbers;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Hearings;

/// <summary>The page from which someone in the room reports a hearing, and staff confirm or take back the reports.</summary>
public sealed partial class HearingReportPage : LiveComponent
{
    /// <summary>
    /// The league's positions are shown only in a hearing with at most this many bills. Each position watches a stream, and an
    /// Appropriations hearing can have hundreds of bills.
    /// </summary>
    private const int MaxPositions = 60;

    private Watch<HearingView>? watch;
    private Watch<LegislatureView>? legislature;
    private IndexWatch<HearingList>? hearingsThatDay;
    private IndexWatch<LetterRules>? rules;
    private ImmutableArray<HearingNote> myNotes = [];

    /// <summary>The desk is the panel of buttons for reporting on one bill.</summary>
    private HearingDesk? desk;

    private bool mustFocusDesk;

    /// <summary>The bill that the desk reports on.</summary>
    private BillId? deskBill;

    [Parameter, EditorRequired] public required string Id { get; set; }

    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    private HearingId Hearing => new(Id);
    private HearingView View => watch?.View ?? HearingView.Nothing;
    private BillHeard? UpNow => SharedHearing.Of(View).UpNow;

    /// <summary>The next bill that waits to be heard. Null until the hearing has its first report.</summary>
    private BillHeard? NextBill => View.LastReportNumber > 0 ? View.Waiting().FirstOrDefault() : null;

    /// <summary>True until the watch has a view or is connected. Connected without a view means that nothing is recorded yet.</summary>
    private bool IsHearingLoading => watch is null or { View: null, State: not LiveState.Live };

    private bool ShowsPositions => View.Bills.Length <= MaxPositions;
    private LetterRules Rules => rules?.Result ?? LetterRules.Initial;
    private DateTimeOffset Now => Clock.GetUtcNow();
    private DateOnly Today => California.Day(Now);
    private bool MayManage => watch?.Viewer is { } viewer && HearingRights.MayManage(viewer.Profile);

    /// <summary>True once both the hearing and the deadlines for letters have loaded. Until then, the page shows neither.</summary>
    private bool IsFullyLoaded => !IsHearingLoading && rules?.Result is not null;

    /// <summary>A member reports on the hearing's day, and the next, since it may end after midnight. Staff can do so later too.</summary>
    private bool MayReport
    {
        get
        {
            if (watch?.Viewer is not { } viewer || !HearingRights.MayReport(viewer.Profile))
                return false;

            var hasBegun = Hearing.Day <= Today;
            var isRecent = Hearing.Day.AddDays(1) >= Today;
            return hasBegun && (isRecent || MayManage);
        }
    }

    /// <summary>The committee's name from the list of hearings, or else a name made from the hearing's own view or id.</summary>
    private string Name
    {
        get
        {
            var list = hearingsThatDay?.Result;
            if (list?.Rows.FirstOrDefault(row => row.Hearing == Hearing) is { } listed)
                return listed.Committee;
            if (Hearing.IsFloor)
                return $"{Hearing.House} floor";
            if (View.Committee.Length > 0)
                return $"{Hearing.House} {View.Committee}";

            // The id has only the committee's code, such as "CX15". It isn't shown while the list, with the name, may still come.
            return list is null ? $"{Hearing.House} hearing" : $"{Hearing.House} {Hearing.Committee}";
        }
    }

    private HearingMembers? ConfirmedMembers =>
        legislature?.View is { } loaded ? HearingMembers.Of(Hearing, View, loaded.Lookup()) : null;

    /// <summary>The committee's list of members, even if staff haven't confirmed it.</summary>
    private CommitteeRoster? Roster => legislature?.View is { } loaded ? HearingMembers.RosterOf(Hearing, View, loaded.Lookup()) : null;

    protected override async Task Follow()
    {
        if (!Hearing.IsWellFormed)
            return;

        // Another hearing's page starts without a bill on its desk.
        if (watch?.Stream != Hearing.Stream)
            deskBill = null;

        var day = Hearing.Day;
        legislature = await Watch(LegislatureId.California);
        watch = await Watch(Hearing);
        rules = await WatchIndex(HearingQueries.TopicOfLetterRules, name: "all", Hearings.LetterRules, ShowToEveryone);

        // Pages that ask for the same range of days share one result.
        var dayRange = $"{day:o} {day:o}";
        hearingsThatDay = await WatchIndex(
            HearingQueries.TopicOfAll, name: dayRange, cancel => Hearings.Between(day, day, cancel), ShowToEveryone);
        await ReadNotes();
        ChooseFirstBill();
    }

    protected override void ShowChange()
    {
        ChooseFirstBill();
        base.ShowChange();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (mustFocusDesk && desk is not null)
        {
            mustFocusDesk = false;
            await desk.Focus();
        }
    }

    private static T ShowToEveryone<T>(Viewer viewer, T list) => list;

    private async Task ReadNotes() => myNotes = await Grains.GetGrain<IHearingNotesGrain>(Me.Value).Of(Hearing);

    private bool MayTakeBack(HearingReport report) => watch?.Viewer is { } viewer && HearingRights.MayTakeBack(viewer, report);

    /// <summary>The desk starts on the bill that is up now, or else on the next bill if the hearing has begun.</summary>
    private void ChooseFirstBill()
    {
        if (deskBill is not null || !MayReport)
            return;

        var first = UpNow ?? NextBill;
        deskBill = first?.Bill;
    }

    /// <summary>Why no result can be reported yet, as when the hearing hasn't begun. Null if one can.</summary>
    private Refusal? ValidateResult() => HearingResultRules.ValidateResult(View, Hearing, watch!.Viewer!.Profile, Now);

    private void Choose(BillId bill)
    {
        deskBill = bill;
        mustFocusDesk = true;
    }

    private Task<Outcome> SendCommand(CommandId id, HearingCommand command) => Execute(Hearing, id, command);
}
