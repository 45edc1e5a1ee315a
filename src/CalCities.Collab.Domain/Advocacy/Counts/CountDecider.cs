using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

public sealed class CountDecider : IDecider<CountView, CountCommand, CountEvent>
{
    /// <summary>Forty changes for each of 120 legislators.</summary>
    public const int MaxLeans = 4_800;

    /// <summary>Five meetings with each legislator.</summary>
    public const int MaxMeetings = 600;

    /// <summary>A sentence or two.</summary>
    public const int MaxReasonLength = 300;

    /// <summary>A few paragraphs.</summary>
    public const int MaxNoteLength = 2_000;

    private static readonly Decision<CountEvent> Unchanged = Decision<CountEvent>.Accept();

    public static CountView Initial => CountView.Empty;

    public static Decision<CountEvent> Decide(CountView state, CountCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person person || !CountRights.Edit.Allows(Relations.Of(person)))
            return CountRefusals.OnlyStaff;
        if (context.GetFact<BillFact>(new BillId(context.To.Key).Stream) is null)
            return CountRefusals.NoSuchBill;
        var (known, by) = (LegislatureFact.In(context), Byline.Of(person.Profile, GroupId.Board));
        return command switch
        {
            CountCommand.SetLean c => SetLean(state, c, known, by),
            CountCommand.SetPartyLean c => SetPartyLean(state, c, known, by),
            CountCommand.GiveReason c => GiveReason(state, c, known, by),
            CountCommand.NoteMeeting c => NoteMeeting(state, c, known, by, California.Day(context.Time)),
            CountCommand.RemoveMeeting c => state.Meeting(c.Number) is null ? Unchanged : new CountEvent.MeetingRemoved(c.Number),
            CountCommand.ChooseNext c => ChooseNext(state, c, by),
        };
    }

    public static CountView Fold(CountView state, Recorded<CountEvent> recorded) => CountView.Fold(state, recorded);

    private static Decision<CountEvent> ChooseNext(CountView state, CountCommand.ChooseNext c, Byline by)
    {
        if (c.After is not ['C', 'X' or 'S', >= '0' and <= '9', >= '0' and <= '9'])
            return CountRefusals.BadNext;
        if (c.Name is not ("" or BillRoute.Floor) && !BillRoute.MayFollow(c.After, c.Name))
            return CountRefusals.BadNext;
        var saved = state.ChoiceAfter(c.After)?.Name ?? "";
        if (c.Name == saved)
            return Unchanged;
        if (Edits.WouldOverwrite(c.Replaces, saved, c.Name))
            return Edits.SavedMeanwhile;
        return new CountEvent.NextChosen(c.After, c.Name, by);
    }

    private static Decision<CountEvent> SetLean(CountView state, CountCommand.SetLean c, Legislature known, Byline by)
    {
        if (known.Find(c.Legislator) is null || !Enum.IsDefined(c.Lean))
            return CountRefusals.BadLean;
        if (c.Lean == state.LeanOf(c.Legislator))
            return Unchanged;
        if (state.Leans.Length >= MaxLeans)
            return CountRefusals.TooMany;
        return new CountEvent.LeanSet(c.Legislator, c.Lean, by);
    }

    private static Decision<CountEvent> SetPartyLean(CountView state, CountCommand.SetPartyLean c, Legislature known, Byline by)
    {
        if (c.Legislators.IsDefaultOrEmpty || c.Legislators.Any(id => known.Find(id) is null) || !Enum.IsDefined(c.Lean))
            return CountRefusals.BadLean;
        if (c.Legislators.Any(id => known.Find(id)!.Latest.Party != c.Party))
            return CountRefusals.OtherParty;
        ImmutableArray<LegislatorId> changed =
            [.. c.Legislators.Distinct().Where(id => state.Of(id) is not { IsOfParty: false } && state.LeanOf(id) != c.Lean)];
        if (changed.IsEmpty)
            return Unchanged;
        if (state.Leans.Length + changed.Length > MaxLeans)
            return CountRefusals.TooMany;
        return new CountEvent.PartyLeanSet(c.Party, changed, c.Lean, by);
    }

    private static Decision<CountEvent> GiveReason(CountView state, CountCommand.GiveReason c, Legislature known, Byline by)
    {
        var (reason, before) = (PlainText.Line(c.Reason), state.ReasonOf(c.Legislator));
        if (known.Find(c.Legislator) is null)
            return CountRefusals.BadLean;
        if (reason.Length > MaxReasonLength)
            return CountRefusals.LongReason;
        if (c.Lean != state.LeanOf(c.Legislator) || c.Replaces != (before?.Reason ?? ""))
            return CountRefusals.LeanChanged;
        if (reason == c.Replaces && (before is null || before.Lean == c.Lean))
            return Unchanged;
        if (state.Leans.Length >= MaxLeans)
            return CountRefusals.TooMany;
        return new CountEvent.ReasonGiven(c.Legislator, c.Lean, reason, by);
    }

    private static Decision<CountEvent> NoteMeeting(
        CountView state, CountCommand.NoteMeeting c, Legislature known, Byline by, DateOnly today)
    {
        var (note, before) = (PlainText.Lines(c.Note).Trim(), c.Corrects is { } number ? state.Meeting(number) : null);
        if (known.Find(c.Legislator) is null)
            return CountRefusals.BadLean;
        if (c.Corrects is not null && before?.Legislator != c.Legislator)
            return CountRefusals.NoSuchMeeting;
        if (c.Day > today || c.Day < today.AddYears(-2))
            return CountRefusals.BadDay;
        if (!PlainText.Fits(note, MaxNoteLength))
            return CountRefusals.BadNote;
        if (before is null && state.Meetings.Length >= MaxMeetings)
            return CountRefusals.TooManyMeetings;
        if (before?.Day == c.Day && before.Note == note)
            return Unchanged;
        if (before is not null && Edits.WouldOverwrite(c.Replaces, before.Note, note))
            return Edits.SavedMeanwhile;
        return new CountEvent.MeetingNoted(c.Corrects ?? (state.LastMeeting + 1), c.Legislator, c.Day, note, by);
    }
}
