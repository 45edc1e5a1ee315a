using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record.Minutes;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Record.Corrections;

public sealed partial class CorrectionPage
{
    /// <summary>Each preview replays the meeting, and any member may dispute. The oldest come first.</summary>
    private const int MostShown = 2 * CorrectionRules.MaxProposed;

    private readonly List<(long Number, MeetingEvent.CorrectionProposed Proposed, CorrectionPreview? Shown, Refusal? Against)> waiting = [];
    private readonly Dictionary<MemberId, Byline> holders = [];
    private MeetingView? view;
    private CorrectionQuery? query;
    private SeatNames? names;
    private CorrectionPreview? preview;

    /// <summary>Why the correction that the address names can't be made.</summary>
    private Refusal? refusal;

    [Parameter, EditorRequired] public required string Id { get; set; }

    protected override bool IsThere => view is not null;

    protected override FormHandler[] Handlers =>
    [
        On<ProposeInput>(Propose),
        On<ConfirmInput>(form => Send(new MeetingCommand.ConfirmCorrection(form.Proposal, form.Results), "confirmed")),
        On<DropInput>(form => Send(new MeetingCommand.DropCorrection(form.Proposal), "dropped")),
        On<DeclineInput>(form => Send(new MeetingCommand.DropCorrection(form.Proposal) { Reason = form.Reason }, "declined")),
    ];

    [Inject] private GroupQueries Groups { get; set; } = null!;

    private string Address => $"/meetings/{Id}/correct";

    private string Minutes => $"/meetings/{Id}/record?edit=on";

    private MeetingPlan Plan => view!.Plan!;

    private bool MayCorrect => CorrectionRights.MayCorrect(Viewer!.Member, Viewer.Profile, Plan.Group, view!.Session);

    private bool IsOfficer => MeetingRights.MayPreside(Viewer!.Member, Viewer.Profile, Plan.Group, view!.Session);

    /// <summary>Null for the attendance.</summary>
    private Recorded<MeetingEvent>? Step =>
        view!.State.Journal.At(query!.Line ?? 0) is { } step && StepForms.Offers(step.Event) ? step : null;

    private IEnumerable<MinutesBlock> Says => ActionMinutes.Of(view!, holders).Where(block => !block.IsCorrection
        && (Step is { } step ? block.Key.Line == step.Version : IsAttendance(view!, block)));

    private string? Done => Asked("done") switch
    {
        "proposed" => "The correction waits for a second officer. Nothing changes until it is confirmed.",
        "confirmed" => "The record is corrected.",
        "dropped" => "The correction is dropped.",
        "declined" => "The entry stands. The member is told why, and the minutes say so.",
        _ => null,
    };

    /// <summary>Where this block of the minutes is corrected; null if it states nothing that can be.</summary>
    public static string? AddressOf(MeetingView view, MinutesBlock block)
    {
        if (IsAttendance(view, block))
            return $"/meetings/{view.Meeting}/correct?line=";
        var isOtherHeading = block.Kind == MinutesBlockKind.Heading
            && view.State.Journal.At(block.Key.Line)?.Event is not MeetingEvent.ItemCalled;
        return block.IsCorrection || isOtherHeading ? null : AddressOf(view, block.Key.Line);
    }

    public static string? AddressOf(MeetingView view, long line) => view.State.Journal.At(line) is { } step && StepForms.Offers(step.Event)
        ? FormattableString.Invariant($"/meetings/{view.Meeting}/correct?line={line}")
        : null;

    protected override async Task Load()
    {
        view = new MeetingId(Id).IsPractice ? null : await MeetingFiles.Look(Topics, Http, Id);
        if (view is null || !MayCorrect)
            return;
        (query, names) = (new(view, Asked), await SeatNames.Read(Groups, Plan.Group, []));
        var reader = new Actor.Person(Viewer!.Member, Viewer.Profile);
        if (query.Fact is { } fact && Asked("change") == "")
            (preview, refusal) = CorrectionRules.Preview(view, fact, await FactsFor(fact), reader, Now);
        else if (query is { Kind: not "", Fact: null })
            refusal = CorrectionRefusals.NothingToCorrect;
        foreach (var (number, proposed) in Plan.Minutes.Proposed.Where(_ => !Http.Request.Query.ContainsKey("line")).Take(MostShown))
        {
            var (shown, against) = CorrectionRules.Preview(view, proposed.Proposal, reader, Now);
            waiting.Add((number, proposed, shown, against));
        }

        foreach (var one in waiting.Select(one => one.Shown).Append(preview).Select(one => one?.After).Append(view).OfType<MeetingView>())
        {
            foreach (var (member, name) in await MinutesPaper.HoldersOf(one, Topics, Viewer, Http.RequestAborted))
                holders[member] = name;
        }
    }

    private static bool IsAttendance(MeetingView view, MinutesBlock block) =>
        block is { IsFact: true, Key.Part: > 0 } && view.State.Journal.At(block.Key.Line)?.Event is MeetingEvent.Scheduled;

    private async Task<ImmutableArray<KnownFact>> FactsFor(RecordCorrection fact) =>
        [.. await Task.WhenAll(CorrectionRules.NeedsOf(fact).Select(stream => Grains.GrainOf(stream).GetFact()))];

    private bool MayConfirm(MeetingEvent.CorrectionProposed proposed) =>
        CorrectionRights.MayConfirm(Viewer!.Member, Viewer.Profile, Plan.Group, view!.Session, proposed.Proposal);

    private string NameOf(MemberId seat) => view!.Session!.Roll.FindEver(seat)?.Called ?? HolderOf(seat);

    private string HolderOf(MemberId member) => view!.Attendance.FirstOrDefault(seat => seat.Occupant == member)?.Called
        ?? names!.ByMember.GetValueOrDefault(member.Value) ?? holders.GetValueOrDefault(member)?.DisplayName ?? member.Value;

    private Task Propose(ProposeInput form)
    {
        if (query?.Fact is { } fact)
            return Send(new MeetingCommand.ProposeCorrection(fact, form.Reason), "proposed");
        Refuse(MayCorrect ? CorrectionRefusals.NoSuchFact : CorrectionRefusals.OnlyOfficersCorrect);
        return Task.CompletedTask;
    }

    private Task Send(MeetingCommand command, string done) => Send(view!.Meeting, command, $"{Address}?done={done}");

    internal sealed record ConfirmInput(long Proposal, int Results);

    internal sealed record DeclineInput(long Proposal, string Reason);

    private sealed record ProposeInput(string Reason);

    private sealed record DropInput(long Proposal);
}
