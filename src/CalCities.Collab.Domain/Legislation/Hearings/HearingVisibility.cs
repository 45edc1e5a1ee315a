namespace CalCities.Collab.Hearings;

/// <summary>The Legislature's actions are public, so everyone with an active account sees the whole hearing and its reports.</summary>
public sealed class HearingVisibility : IVisibility<HearingView, HearingEvent>
{
    public static HearingView? For(Viewer viewer, HearingView view) => view == HearingView.Nothing ? null : view;

    /// <summary>Returns null for anyone who isn't signed in as a person.</summary>
    public static HearingAudience? AudienceOf(Actor? who)
    {
        if (who is not Actor.Person person)
            return null;
        return HearingRights.MayManage(person.Profile) ? HearingAudience.Staff : HearingAudience.Members;
    }

    public static Recorded<HearingEvent>? For(Viewer viewer, HearingView view, Recorded<HearingEvent> recorded) => recorded;
}

/// <summary>Members and staff see the same hearing. Staff also see how many reports they have yet to confirm.</summary>
public enum HearingAudience
{
    Members,
    Staff,
}
