namespace CalCities.Collab.Groups;

/// <summary>Every member may see every group and who sits in it, but not who applied, nor another caucus's hidden seats.</summary>
public sealed class GroupVisibility : IActorVisibility<GroupView, GroupEvent>
{
    public static GroupView? For(Viewer viewer, GroupView view)
    {
        if (view.Kind != GroupKind.Caucus || IsInside(viewer, view))
            return view;
        var privacy = view.Privacy;
        var seats = view.Seats.RemoveRange(view.Seats.Keys.Where(member => privacy.Hides(new(member))));
        var nextSeats = view.Next?.Seats.RemoveRange(view.Next.Seats.Keys.Where(member => privacy.Covers(new(member))));
        return view with
        {
            Seats = seats,
            HiddenSeats = view.Seats.Count - seats.Count,
            Next = view.Next is { } next ? next with { Seats = nextSeats! } : null,
            Secretary = view.Secretary is { } secretary && privacy.Hides(secretary) ? null : view.Secretary,
            Elected = view.Elected.RemoveAll(officer => privacy.Hides(officer.Member)),
            Relieved = [],
            NewHiddenOfficers = [],
            Privacy = privacy.SeenBy(viewer.Member),
        };
    }

    /// <summary>Guests and the public get only the group's names and sentences.</summary>
    public static GroupView For(Actor? who, GroupView view) => who switch
    {
        Actor.Policy or Actor.Program => view,
        Actor.Person person => For(new Viewer(person.Member, person.Profile), view)!,
        _ => GroupView.Blank(view.Group.Stream) with { Name = view.Name, Names = view.Names, Scopes = view.Scopes },
    };

    public static Recorded<GroupEvent>? For(Viewer viewer, GroupView view, Recorded<GroupEvent> recorded)
    {
        var isInside = IsInside(viewer, view);
        var isShown = recorded.Event switch
        {
            GroupEvent.ApplicantAnswered or GroupEvent.MeetingNoted or GroupEvent.SeatsChangedInMeeting
                or GroupEvent.ElectionNoted or GroupEvent.DefeatsNoted or GroupEvent.MemberDeparted or GroupEvent.PassedOver => false,
            GroupEvent.SeatPrivacySet e => e.Member == viewer.Member,
            GroupEvent.OfficeShown e => e.Member == viewer.Member,
            GroupEvent.NamingAgreed e => e.Member == viewer.Member,
            GroupEvent.SeatFilled e => MayKnowOf(e.Member),
            GroupEvent.Appointed e => MayKnowOf(e.Member),
            GroupEvent.SeatVacated e => MayKnowOf(e.Member),
            GroupEvent.NextAppointed or GroupEvent.NextVacated or GroupEvent.SecretaryNamed or GroupEvent.OfficersSeated
                or GroupEvent.TitlesMoved => isInside || !view.Privacy.HidesAnyone,
            _ => true,
        };
        if (!isShown)
            return null;
        var hidesActor = recorded.Actor.Member is { } actor && (!MayKnowOf(actor) || MayRevealCaucus(viewer, recorded));
        return hidesActor ? recorded with { Actor = new(null, null) } : recorded;

        bool MayKnowOf(MemberId member) => member == viewer.Member || isInside || !view.Privacy.Hides(member);
    }

    /// <summary>A caucus's chair fills and vacates its seats in other groups, so her name would tell whose seat it is.</summary>
    private static bool MayRevealCaucus(Viewer viewer, Recorded<GroupEvent> recorded) =>
        recorded.Event is GroupEvent.Appointed or GroupEvent.SeatVacated or GroupEvent.NextAppointed or GroupEvent.NextVacated
        && recorded.Actor.Member != viewer.Member && !SeatRights.MaySeeAllHidden(viewer.Profile);

    /// <summary>The group knows of a new seat a moment before its holder's standing does.</summary>
    private static bool IsInside(Viewer viewer, GroupView view) =>
        view.Seats.ContainsKey(viewer.Member.Value) || SeatRights.MaySeeHidden(viewer.Profile, view.Group);
}
