using System.Globalization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record.Corrections;

/// <summary>
/// A correction as its page's address names it, so that the preview changes nothing and Back returns to the form as it was filled in.
/// </summary>
public sealed class CorrectionQuery(MeetingView view, Func<string, string> asked)
{
    public const string Absent = "absent", Attended = "attended", OtherMember = "other-member", Member = "member", Wording = "wording",
        Ballot = "ballot", Hands = "hands", Voice = "voice", Item = "item", Ending = "ending", Closed = "closed", Time = "time",
        Never = "never", Void = "void", Refer = "refer", Postpone = "postpone", Recusal = "recusal", NoRecusal = "no-recusal",
        Presided = "presided", NoBallot = "none",
        Nominee = "nominee", Accepted = "accepted", Declined = "declined";

    public string Kind => asked("fix");

    /// <summary>The line whose forms the page shows; null for the attendance.</summary>
    public long? Line => Long("line");

    /// <summary>Null unless the address has all that this kind of correction needs.</summary>
    public RecordCorrection? Fact => (Kind, Long("step"), Number("vote"), MemberOf("seat")) switch
    {
        (Absent, _, _, { } seat) => new RecordCorrection.Absent(seat),
        (Attended, _, _, { } occupant) => AttendanceOf(occupant),
        (OtherMember, _, _, { } seat) when MemberOf("meant") is { } meant => new RecordCorrection.OtherMember(seat, meant),
        (Member, { } step, _, { } seat) => new RecordCorrection.Member(step, seat),
        (Nominee, { } step, _, { } nominee) => new RecordCorrection.Nominee(step, nominee),
        (Accepted or Declined, { } step, _, _) => new RecordCorrection.NomineesAnswer(step, Kind == Accepted),
        (Wording, { } step, _, _) => new RecordCorrection.Wording(step, WordsOf(step)),
        (Ballot, _, { } vote, { } seat) when Named<Choice>("choice") is not null || asked("choice") == NoBallot =>
            new RecordCorrection.Ballot(vote, seat, Named<Choice>("choice")),
        (Hands, _, { } vote, _) when (Number("yes"), Number("no"), Number("abstain")) is ({ } yes, { } no, var abstain) =>
            new RecordCorrection.Hands(vote, yes, no, abstain ?? 0),
        (Voice, _, { } vote, _) => new RecordCorrection.VoiceResult(vote, asked("ayes") == "yes"),
        (Item, { } step, _, _) when Number("item") is { } item => new RecordCorrection.OtherItem(step, item),
        (Refer, { } step, _, _) => new RecordCorrection.SentTo(step, new(asked("to")), null),
        (Postpone, { } step, _, _) => new RecordCorrection.SentTo(step, null, new(asked("to"))),
        (Recusal or NoRecusal, _, _, { } seat) when Number("item") is { } item =>
            new RecordCorrection.Recusal(seat, item, Kind == Recusal ? asked("interest") : null),
        (Presided, { } step, _, { } seat) => new RecordCorrection.Presided(step, seat),
        (Ending, { } step, _, _) when Named<ItemEnding>("ending") is { } how => new RecordCorrection.Ending(step, how, asked("direction")),
        (Closed, { } step, _, _) => new RecordCorrection.ClosedSession(step, asked("words")),
        (Time, { } step, _, _) when At("day", "time") is { } at => new RecordCorrection.Time(step, at),
        (Never, { } step, _, _) => new RecordCorrection.NeverHappened(step),
        (Void, _, { } vote, _) => new RecordCorrection.Void(vote),
        _ => null,
    };

    /// <summary>What was typed into a field of the form that was sent, or else how it begins.</summary>
    public string Typed(string kind, string field, string otherwise = "") => Kind == kind ? asked(field) : otherwise;

    /// <summary>The list names a holder by her seat, and an alternate as "seat/alternate".</summary>
    private RecordCorrection.Attended AttendanceOf(MemberId chosen)
    {
        var ids = chosen.Value.Split('/');
        return new(new(ids[0]), new(ids[^1]), asked("remote") == "yes", At(null, "arrived"), At(null, "left"));
    }

    /// <summary>Approving minutes and a resolution's verdict are effects, which no typed words have.</summary>
    private MotionWords WordsOf(long step)
    {
        var was = view.State.Journal.At(step) is { } found ? CorrectableSteps.WordsOf(found.Event) : null;
        if (was?.Resolution is { } moved)
            return was with { Resolution = moved with { Verdict = Named<Verdict>("verdict") ?? moved.Verdict } };
        if (was?.Policy is { } change && asked("book") != "no")
            return was with { Text = change.Action == PolicyAction.Repeal ? "" : asked("words") };
        var approves = asked("approves") == "" ? null : was?.Approves ?? MinutesUnder(step);
        return new(Named<Position>("position"), asked("condition"), asked("words"))
        {
            Approves = approves,
            IsPositionConfirmed = asked("confirmed") == "yes",
            AsCorrected = approves is not null && asked("approves") == "corrected",
        };
    }

    /// <summary>The minutes that the item of this step is about, if any.</summary>
    public MeetingId? MinutesUnder(long step) => ItemUnder(step)?.Text.Recommends?.Approves;

    public AgendaItem? ItemUnder(long step) =>
        view.State.Journal.Steps.FindLast(one => one.Version <= step && one.Event is MeetingEvent.ItemCalled or MeetingEvent.ItemFinished)
            ?.Event is MeetingEvent.ItemCalled called ? view.Plan!.Subject(called.Item) : null;

    /// <summary>Without a field for the day, it is the day on which the meeting began.</summary>
    private DateTimeOffset? At(string? dayField, string timeField)
    {
        var day = California.Day(ActionMinutes.Began(view));
        if (dayField is not null
            && !DateOnly.TryParseExact(asked(dayField), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out day))
            return null;
        var isTime = TimeOnly.TryParse(asked(timeField), CultureInfo.InvariantCulture, out var time);
        return isTime && day >= California.Statehood && day.Year < DateOnly.MaxValue.Year ? California.At(day, time) : null;
    }

    private MemberId? MemberOf(string field) => asked(field) is { Length: > 0 } id ? new MemberId(id) : null;

    private long? Long(string field) => long.TryParse(asked(field), CultureInfo.InvariantCulture, out var number) ? number : null;

    private int? Number(string field) => int.TryParse(asked(field), CultureInfo.InvariantCulture, out var number) ? number : null;

    private TEnum? Named<TEnum>(string field) where TEnum : struct, Enum =>
        Enum.TryParse<TEnum>(asked(field), out var value) && Enum.IsDefined(value) ? value : null;
}
