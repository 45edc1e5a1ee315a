using CalCities.Collab.BillNumbers;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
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

    private readonly Sending sending = new();
    private readonly HashSet<BillId> unfoldedBills = [];

    /// <summary>The summary element of each bill's "What happened" section.</summary>
    private readonly Dictionary<BillId, ElementReference> summaries = [];

    private Watch<HearingView>? watch;
    private Watch<LegislatureView>? legislature;
    private IndexWatch<HearingList>? hearingsThatDay;
    private IndexWatch<LetterRules>? rules;
    private ImmutableArray<HearingNote> notes = [];

    /// <summary>The desk is the panel of buttons for reporting on one bill.</summary>
    private HearingDesk? desk;

    private bool mustFocusDesk;

    /// <summary>The bill that the desk reports on.</summary>
    private BillId? deskBill;

    /// <summary>The bill that gets the focus after the next rendering, because the button that was pressed in it is gone.</summary>
    private BillId? billToFocus;

    /// <summary>The number of the report that was last confirmed or taken back. The hub's answer appears below that report.</summary>
    private int? lastChangedEntry;

    [Parameter, EditorRequired] public required string Id { get; set; }

    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    private HearingId Hearing => new(Id);
    private HearingView View => watch?.View ?? HearingView.Nothing;
    private BillHeard? UpNow => SharedHearing.Of(View).UpNow;

    /// <summary>The next bill that waits to be heard. Null until the hearing has its first report.</summary>
    private BillHeard? NextBill => View.LastEntry > 0 ? View.Waiting().FirstOrDefault() : null;

    private bool IsLoading => watch is null or { View: null, State: not LiveState.Live };
    private bool ShowsPositions => View.Bills.Length <= MaxPositions;
    private LetterRules Rules => rules?.Result ?? LetterRules.Initial;
    private DateTimeOffset Now => Clock.GetUtcNow();
    private DateOnly Today => California.Day(Now);
    private bool MayManage => watch?.Viewer is { } viewer && HearingRights.MayManage(viewer.Profile);

    /// <summary>True once both the hearing and the deadlines for letters have loaded. Until then, the page shows neither.</summary>
    private bool IsKnown
    {
        get
        {
            var isHearingRead = watch is { View: not null } or { State: LiveState.Live };
            return isHearingRead && rules?.Result is not null;
        }
    }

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
            return list is null ? $"{Hearing.House} hearing" : $"{Hearing.House} {Hearing.Committee}";
        }
    }

    /// <summary>Null unless staff have confirmed the committee's members for this session.</summary>
    private HearingMembers? Members => legislature?.View is { } loaded ? HearingMembers.Of(Hearing, View, loaded.Lookup()) : null;

    /// <summary>The committee's list of members, even if staff haven't confirmed it.</summary>
    private CommitteeRoster? Roster => legislature?.View is { } loaded ? HearingMembers.RosterOf(Hearing, View, loaded.Lookup()) : null;

    protected override async Task Follow()
    {
        // IsReal says that the id is well formed, so that its day and house can be read.
        if (!Hearing.IsReal)
            return;

        var day = Hearing.Day;
        legislature = await Watch(LegislatureId.California);
        watch = await Watch(Hearing);
        rules = await WatchIndex(HearingQueries.TopicOfLetterRules, name: "all", Hearings.LetterRules, ShowToEveryone);
        hearingsThatDay = await WatchIndex(
            HearingQueries.TopicOfAll, name: $"{day:o} {day:o}", cancel => Hearings.Between(day, day, cancel), ShowToEveryone);
        await ReadNotes();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (billToFocus is { } bill)
        {
            billToFocus = null;
            await summaries[bill].FocusAsync();
        }

        if (mustFocusDesk && desk is not null)
        {
            mustFocusDesk = false;
            await desk.Focus();
        }
    }

    private static T ShowToEveryone<T>(Viewer viewer, T list) => list;

    private async Task ReadNotes() => notes = await Grains.GetGrain<IHearingNotesGrain>(Me.Value).Of(Hearing);

    /// <summary>To strike a report is to take it back.</summary>
    private bool MayTakeBack(HearingEntry entry) => watch?.Viewer is { } viewer && HearingRights.MayStrike(viewer, entry);

    /// <summary>A bill's reports expand when the bill comes up, and stay expanded, since someone may be writing a note there.</summary>
    private bool IsUnfolded(BillHeard heard, BillHeard? upNow)
    {
        if (heard == upNow)
            unfoldedBills.Add(heard.Bill);
        return unfoldedBills.Contains(heard.Bill);
    }

    /// <summary>The desk starts on the bill that is up now, or else on the next bill if the hearing has begun.</summary>
    private void ChooseFirstBill()
    {
        if (deskBill is not null || !MayReport)
            return;

        var first = UpNow ?? NextBill;
        deskBill = first?.Bill;
    }

    private Refusal? ValidateResult() => HearingResultRules.ValidateResult(View, Hearing, watch!.Viewer!.Profile, Now);

    private void Choose(BillId bill)
    {
        sending.Forget();
        deskBill = bill;
        mustFocusDesk = true;
    }

    private Task<Outcome> Report(CommandId id, HearingCommand command) => Execute(Hearing, id, command);

    private Task Confirm(BillId bill, HearingEntry entry) =>
        ChangeEntry(bill, entry, new HearingCommand.Confirm(entry.Entry), doneMessage: "Confirmed.");

    private Task TakeBack(BillId bill, HearingEntry entry) =>
        ChangeEntry(bill, entry, new HearingCommand.Strike(entry.Entry), doneMessage: "Taken back.");

    private async Task ChangeEntry(BillId bill, HearingEntry entry, HearingCommand command, string doneMessage)
    {
        lastChangedEntry = entry.Entry;
        var isRecorded = await sending.Send(command, Report, doneMessage);
        if (isRecorded)
            billToFocus = bill;
    }
}
