using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

/// <summary>Every member may see every group and who sits in it, but not who applied, nor another caucus's hidden seats.</summary>
public sealed class GroupSight : IActorSight<GroupView, GroupEvent>
{
    public static GroupView? For(Viewer viewer, GroupView view)
    {
        if (view.Privacy is { IsRosterPrivate: false, Hidden.IsEmpty: true } || IsInside(viewer, view))
            return view;
        var seats = view.Seats.RemoveRange(view.Seats.Keys.Where(member => view.Hides(new(member))));
        return view with
        {
            Seats = seats,
            HiddenSeats = view.Seats.Count - seats.Count,
            Privacy = view.Privacy with { Hidden = view.Privacy.Hidden.Intersect([viewer.Member.Value]) },
        };
    }

    /// <summary>Guests and the public get only the group's names and sentences.</summary>
    public static GroupView For(Actor? who, GroupView view) => who switch
    {
        Actor.Policy or Actor.Program => view,
        Actor.Person person => For(new Viewer(person.Member, person.Standing), view)!,
        _ => GroupView.Blank(view.Group.Stream) with { Name = view.Name, Names = view.Names, Scopes = view.Scopes },
    };

    public static Recorded<GroupEvent>? For(Viewer viewer, GroupView view, Recorded<GroupEvent> recorded)
    {
        var isShown = recorded.Event switch
        {
            GroupEvent.ApplicantAnswered or GroupEvent.MeetingNoted or GroupEvent.SeatsChangedInMeeting
                or GroupEvent.ElectionNoted => false,
            GroupEvent.SeatPrivacySet e => e.Member == viewer.Member,
            GroupEvent.SeatFilled e => MayKnowOf(e.Member),
            GroupEvent.Appointed e => MayKnowOf(e.Member),
            GroupEvent.SeatVacated e => MayKnowOf(e.Member),
            _ => true,
        };
        return isShown ? recorded : null;

        bool MayKnowOf(MemberId member) => member == viewer.Member || !view.Hides(member) || IsInside(viewer, view);
    }

    /// <summary>The group knows of a new seat a moment before its holder's standing does.</summary>
    private static bool IsInside(Viewer viewer, GroupView view) =>
        view.Seats.ContainsKey(viewer.Member.Value) || SeatRights.MaySeeHidden(viewer.Standing, view.Group);
}
