using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Record.LateRecords;

public sealed partial class LateRecordPage
{
    private MeetingView? view;
    private GroupFact? group;
    private SeatNames? names;
    private ImmutableArray<RollSeat> seats = [];
    private ImmutableArray<VoteResult> results = [];

    /// <summary>Why the record can't be confirmed as it is.</summary>
    private Refusal? obstacle;

    [Parameter, EditorRequired] public required string Id { get; set; }

    protected override bool IsThere => view is not null;

    protected override FormHandler[] Handlers =>
    [
        On<HeldInput>(Begin),
        On<AttendanceInput>(ListAttendance),
        On<LateItemForm.VoteInput>(EnterVote),
        On<LateItemForm.NoVoteInput>(form => Send(new MeetingCommand.EnterLateItem(new(form.Item, null)), "entered")),
        On<LateEntries.RemoveInput>(form => Send(new MeetingCommand.RemoveLateItem(form.Entry), "removed")),
        On<SubmitInput>(form => Send(new MeetingCommand.SubmitLateRecord(form.Seen), "submitted")),
        On<DiscardInput>(form => Send(new MeetingCommand.DiscardLateRecord(form.Seen), "discarded")),
        On<ConfirmInput>(form => Send(view!.Meeting, new MeetingCommand.ConfirmLateRecord(form.Seen), $"/meetings/{Id}/record")),
    ];

    [Inject] private GroupQueries Groups { get; set; } = null!;

    private string Address => $"/meetings/{Id}/paper";

    private MeetingPlan Plan => view!.Plan!;

    private LateRecord? Record => Plan.LateRecord;

    private bool MayEnter => LateRecordRights.Enter.Allows(MeetingRights.ToMeetingsOf(Viewer!.Profile, Plan.Group));

    private bool MayConfirm => Record is { IsSubmitted: true } && LateRecordRights.MayConfirm(Viewer!.Member, Viewer.Profile, Plan);

    /// <summary>The chair, or whoever presided, entered some of it.</summary>
    private bool IsByOfficer => Record is { } record && record.Authors.Any(author =>
        author == record.Officer || group?.Seats.GetValueOrDefault(author.Value) is { Role: Members.Role.Chair });

    private string Confirmer => IsByOfficer ? "another officer" : "the chair";

    private bool TakesPositions => (view!.Session?.Power ?? group?.Power) is GroupPower.Recommends or GroupPower.Decides;

    private string? Done => Asked("done") switch
    {
        "saved" => "Saved.",
        "entered" => "The item is entered.",
        "removed" => "The entry is removed.",
        "submitted" => $"You asked {Confirmer} to confirm the record.",
        "discarded" => "The record is discarded.",
        _ => null,
    };

    private HeldInput AsHeld
    {
        get
        {
            var (began, ended) = (Record?.Began ?? ActionMinutes.Began(view!), Record?.Ended ?? ActionMinutes.Ended(view!));
            var officer = Record?.Officer ?? view!.Session?.Roll.Presiding ?? names!.Officers.FirstOrDefault();
            TimeOnly? until = ended is { } end ? California.TimeOf(end) : null;
            return new(California.Day(began), California.TimeOf(began), until, officer.Value ?? "");
        }
    }

    private IEnumerable<(string, string)> OfficerChoices => names!.Officers.Concat(seats.Select(seat => seat.Holder)).Distinct()
        .Select(member => (member.Value, names.ByMember.GetValueOrDefault(member.Value, member.Value)));

    /// <summary>The first that neither the hub nor the record has. One entry stands for the whole consent calendar.</summary>
    private AgendaItem? NextItem => Plan.Items.FirstOrDefault(item => view!.Session?.Business.IsFinished(item.Item) != true
        && !Record!.Items.Values.Any(entry => entry.Item == item.Item
            || (item.Text.Kind == ItemKind.Consent && LateEntries.IsCalendar(Plan, entry))));

    protected override async Task Load()
    {
        view = new MeetingId(Id).IsPractice ? null : await MeetingFiles.Look(Topics, Http, Id);
        if (view is null)
            return;
        (group, names) = (await Grains.FactOf(Plan.Group), await SeatNames.Read(Groups, Plan.Group, []));
        seats = [.. LateRecordRules.SeatsOf(view.State, group)
            .OrderBy(seat => names.Order.GetValueOrDefault(seat.Holder.Value, int.MaxValue))];
        if (Record is not null && LateRecordRules.Validate(view.State, Now) is null)
            (results, obstacle) = LateRecordRules.Preview(view, group, new(Viewer!.Member, Viewer.Profile), Now);
    }

    private static string NameOf(NamedAttendee one) => one.Name.DisplayName + (one.IsRemote ? " (remote)" : "");

    private bool IsPulled(AgendaItem item) =>
        item.Text.Kind == ItemKind.Consent && (Asked("pulled") != "" || LateEntries.IsPulled(Plan, item.Item));

    private ImmutableArray<ReadyMotion> ReadyFor(AgendaItem item) => item.Text.Kind == ItemKind.Consent && !IsPulled(item)
        ? [new(OperativeWords.AdoptCalendar.Text, OperativeWords.AdoptCalendar)]
        : [.. ReadyWords.Of(Plan, item, TakesPositions)];

    private Task Send(MeetingCommand command, string done) => Send(view!.Meeting, command, $"{Address}?done={done}");

    private Task Begin(HeldInput form) => Send(
        new MeetingCommand.BeginLateRecord(
            California.At(form.Day, form.Began), California.At(form.Day, form.Ended ?? TimeOnly.MinValue), new(form.Officer)),
        "saved");

    /// <summary>A large body takes several commands. Nothing counts before the chair has read the whole.</summary>
    private async Task ListAttendance(AttendanceInput form)
    {
        var present = LateAttendanceForm.Read(form.Seat).ToList();
        var absent = (Record?.Present.Values ?? []).Select(one => one.Seat).Except(present.Select(one => one.Seat)).ToImmutableArray();
        foreach (var some in present.Chunk(LateRecord.MaxListedAtOnce))
        {
            if (await Send(view!.Meeting, new MeetingCommand.ListLateAttendance([.. some], [])) is not null)
                return;
        }

        await Send(new MeetingCommand.ListLateAttendance([], absent), "saved");
    }

    private async Task EnterVote(LateItemForm.VoteInput form)
    {
        if (Record is not { } record || Plan.Find(form.Item) is not { } item)
        {
            Refuse(Record is null ? LateRecordRefusals.NotBegun : MeetingRefusals.NoSuchItem);
            return;
        }

        if (form.Time is not { } time)
        {
            RefuseField(nameof(form.Time), "Enter the time of the vote.");
            return;
        }

        var isTyped = form.Position is not null || PlainText.Line(form.Words).Length > 0;
        var words = ReadyFor(item).FirstOrDefault(ready => ready.Name == form.Motion)?.Words;
        var ballots = record.Present.Values
            .Select(one => new LateBallot(one.Seat, form.Ballot.GetValueOrDefault(one.Seat.Value) ?? form.Others));
        if (isTyped == (words is not null))
        {
            RefuseField(nameof(form.Motion), "Choose the motion here, or else choose “Other words” and enter it below.");
            return;
        }

        words ??= new(form.Position, form.Condition, form.Words);
        var vote = new LateVote(
            California.At(California.Day(record.Began), time), form.IsConfirmed ? words with { IsPositionConfirmed = true } : words,

            new(form.Mover), form.Seconder == "" ? null : new(form.Seconder), [.. ballots], form.Interest);
        var entry = new LateItem(form.Item, vote) { PulledBy = form.PulledBy == "" ? null : new(form.PulledBy) };
        await Send(new MeetingCommand.EnterLateItem(entry), "entered");
    }

    internal sealed record AttendanceInput(Dictionary<string, string> Seat);

    private sealed record HeldInput(DateOnly Day, TimeOnly Began, TimeOnly? Ended, string Officer);

    private sealed record SubmitInput(long Seen);

    private sealed record ConfirmInput(long Seen);

    private sealed record DiscardInput(long Seen);
}
