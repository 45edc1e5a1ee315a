namespace CalCities.Collab.Meetings.Preparing;

public sealed class LetterheadDecider : IDecider<Letterhead, LetterheadCommand, LetterheadEvent>
{
    public static Letterhead Initial => Letterhead.Usual;

    public static Fact? GetFact(Letterhead state) => new LetterheadFact(state);

    public static Letterhead Fold(Letterhead state, Recorded<LetterheadEvent> recorded) => Letterhead.Fold(state, recorded);

    public static Decision<LetterheadEvent> Decide(Letterhead state, LetterheadCommand command, DecisionContext context)
    {
        var c = (LetterheadCommand.Change)command;
        if (LetterheadRights.Edit.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (context.To != LetterheadId.League.Stream)
            return LetterheadRefusals.NoSuchLetterhead;
        if (Cleaned.Name(c.League) is not { } league)
            return LetterheadRefusals.BadLeagueName;
        var now = new Letterhead(league, PlainText.Lines(c.OpenMeetings), PlainText.Lines(c.Comment), PlainText.Lines(c.Accommodations));
        if (new[] { now.OpenMeetings, now.Comment, now.Accommodations }.Any(notice => notice.Length > Letterhead.MaxNoticeLength))
            return LetterheadRefusals.NoticeTooLong;
        return now == state ? Decision<LetterheadEvent>.Accept() : new LetterheadEvent.Changed(now);
    }
}

public static class LetterheadRefusals
{
    public static readonly Refusal StaffOnly = new("StaffOnly",
        "Only league staff and the league's clerk edit the notices. Ask one of them.");

    public static readonly Refusal NoSuchLetterhead = new("NoSuchLetterhead", "There is one letterhead. Send this to letterhead/league.");

    public static readonly Refusal BadLeagueName =
        new("BadLeagueName", $"Enter the league's name in 1 to {MeetingLimits.MaxNameLength} characters.");

    public static readonly Refusal NoticeTooLong =
        new("NoticeTooLong", FormattableString.Invariant($"Shorten each notice to {Letterhead.MaxNoticeLength:N0} characters."));
}

public sealed class LetterheadRights : IRights
{
    /// <summary>The clerk is the league's: no group is at hand.</summary>
    public static readonly Right Edit =
        new("any", ActorKinds.Staff | ActorKinds.Admin | ActorKinds.CommitteeClerk, LetterheadRefusals.StaffOnly, "letterhead.change");

    public static readonly Right See = new("any", Relations.Everyone, LetterheadRefusals.StaffOnly, "see letterhead");

    public static ImmutableArray<Right> Rows { get; } = [Edit, See];
}
