namespace CalCities.Collab.Briefings.Attendees;

internal enum AttendeeAction
{
    SaveAttendance,
    Moderate,
    Listen,
    Cancel,
    Restore,
}

/// <summary>The form with which staff change one person's registration or attendance.</summary>
internal sealed record AttendeeInput(string Who, int? Minutes, int? Polls, AttendeeAction Do = default)
{
    public BriefingCommand Command => Do switch
    {
        AttendeeAction.SaveAttendance => new BriefingCommand.CorrectMinutes(new(Who), Minutes ?? -1) { Polls = Polls },
        AttendeeAction.Cancel => new BriefingCommand.Cancel(new(Who)),
        AttendeeAction.Restore => new BriefingCommand.UndoCancel(new(Who)),
        _ => new BriefingCommand.SetModerator(new(Who), Do == AttendeeAction.Moderate),
    };
}

/// <summary>The form with which staff correct what one person's certificate calls them.</summary>
internal sealed record NameInput(string Who, string Name, string Organization);
