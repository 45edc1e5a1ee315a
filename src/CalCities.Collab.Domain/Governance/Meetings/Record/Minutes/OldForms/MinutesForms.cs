namespace CalCities.Collab.Meetings.Record;

/// <summary>Chooses a meeting's writers by its form. Only a meeting of an earlier release gets the old ones.</summary>
public static class MinutesForms
{
    internal const MinutesForm OfNewRoll = MinutesForm.Sixth, OfNewApproval = MinutesForm.Third;

    private static readonly ResultText Current = new();

    public static ResultText Wording(this Session session) => OldFormOf(session) is { } old ? new OldResultText(old) : Current;

    internal static MinutesDraft DraftOf(MeetingView view, MinutesNames names) =>
        OldFormOf(view.Session) is { } old ? new OldMinutesDraft(view, names, old) : new MinutesDraft(view, names);

    internal static MinutesWriter LogWriterOf(MeetingView view, Session? before, Recorded<MeetingEvent> recorded) =>
        OldFormOf(view.Session) is { } old ? new OldMinutesWriter(view, before, recorded, old) : new MinutesWriter(view, before, recorded);

    /// <summary>An item that is finished without a vote has an ending, even if nobody chose one.</summary>
    internal static bool RecordsHowItemsEnd(this Session session) => session.MinutesForm >= MinutesForm.Sixth;

    /// <summary>A result says that it was by consent, and how many voters had left.</summary>
    internal static bool DetailsResults(this Session session) => session.MinutesForm >= MinutesForm.Second;

    internal static bool TellsOfficers(this MeetingEvent.RollOpened opened) => opened.MinutesForm >= MinutesForm.Fifth;

    internal static bool IsOfTheLog(this Approval approval) => approval.Form < OfNewApproval;

    private static MinutesForm? OldFormOf(Session? session) => session?.MinutesForm < OfNewRoll ? session.MinutesForm : null;
}
