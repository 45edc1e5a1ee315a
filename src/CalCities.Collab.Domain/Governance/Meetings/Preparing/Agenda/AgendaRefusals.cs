namespace CalCities.Collab.Meetings.Preparing;

public static class AgendaRefusals
{
    public static readonly Refusal BadDescription = new("BadDescription", FormattableString.Invariant(
        $"Shorten the description to {MeetingLimits.MaxDescriptionLength:N0} characters, and put the rest in a staff report."));

    public static readonly Refusal BadPresenterOrTime = new("BadPresenterOrTime",
        $"Shorten the presenter to {MeetingLimits.MaxNameLength} characters, and the time to {MeetingLimits.MaxTimeLength}.");

    public static readonly Refusal OneItemAtATime = new("OneItemAtATime",
        "The meeting has been called to order. Add items one at a time, under “Add an item”.");

    public static readonly Refusal ResolutionIsForAction = new("ResolutionIsForAction",
        "A resolution gets its own vote. Keep it an action item, without a bill or a recommendation.");

    public static readonly Refusal ResolutionStays = new("ResolutionStays",
        "A resolution stays until the body acts on it. In the meeting, move to postpone or refer it.");
}
