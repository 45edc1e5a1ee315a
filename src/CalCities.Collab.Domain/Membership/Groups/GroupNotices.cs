using CalCities.Collab.Cities;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Groups;

/// <summary>Tells members of their seats and a group of losing its chair, and keeps the audiences of a group's seats and chairs.</summary>
public sealed class GroupNotices : INoticeRules<GroupEvent, GroupView>
{
    public static readonly NoticeType SeatGiven =
        new("seat-given", InboxKind.Seats, NoticeType.AnyMember) { StandsAlone = true, CoversWholeLog = true };

    public static readonly NoticeType SeatEnded = SeatGiven with { Name = "seat-ended" };

    public static readonly NoticeType OfficeEnded = new("office-ended", InboxKind.Seats, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType NoChair = OfficeEnded with { Name = "no-chair" };

    public static readonly NoticeType NotSeated = OfficeEnded with { Name = "winner-not-seated" };

    public static readonly NoticeType RosterOpened = OfficeEnded with { Name = "roster-opened" };

    public static readonly NoticeType OfficeHidden = OfficeEnded with { Name = "office-hidden" };

    /// <summary>Its event is recorded while a host starts, which may be before the inbox has noted where this type begins.</summary>
    public static readonly NoticeType MadePrivate = OfficeEnded with { Name = "caucus-made-private", CoversWholeLog = true };

    public static readonly NoticeType TermOverdue = new("term-overdue", InboxKind.Reviews, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType PassedOver = OfficeEnded with { Name = "passed-over" };

    public static readonly NoticeType NoDelegate = OfficeEnded with { Name = "no-delegate" };

    /// <summary>An election's own notices are numbered from 0, one for each officer.</summary>
    private const int AfterOtherItems = 1_000;

    public static int Version => 5;

    public static IEnumerable<NoticeAction> When(Recorded<GroupEvent> recorded, GroupView view) =>
    [
        .. OfSeats(recorded.Event, view, view.RoleChangedAt == recorded.Version), .. OfTheChair(recorded, view),
        .. OfTheTerm(recorded.Event, view), .. AskToBeNamed(view), .. OfDepartures(recorded.Event, view),
    ];

    private static IEnumerable<NoticeAction> OfSeats(GroupEvent happened, GroupView view, bool hadSeat) => happened switch
    {
        GroupEvent.SeatFilled e => Latest(e.Member, Seat(view, Audience.Of(e.Member), e.Role, hadSeat)),
        GroupEvent.Appointed e => Latest(e.Member, Seat(view, Audience.Of(e.Member), e.Role, hadSeat)),
        GroupEvent.SeatVacated e => Latest(e.Member, Unseat(view, Audience.Of(e.Member))),
        GroupEvent.RosterPrivacySet e => OfRoster(view, e.IsPrivate),
        GroupEvent.PrivacyDefaultsApplied when view.End is null && !view.Seats.IsEmpty => OfUpgrade(view),
        GroupEvent.OfficersSeated e => view.Relieved.Select(officer => Relieve(view, officer))
            .Concat(e.Missed.Select(winner => PassOver(view, winner, $"had left {view.Name}")))
            .Concat((e.Defeated ?? []).Select(winner => PassOver(view, winner, $"had lost another vote for it in {view.Name}")))
            .Select((tell, item) => tell with { Item = item }),
        _ => [],
    };

    /// <summary>The notice is taken back when a chair is seated or the group ends, which may be in the same command.</summary>
    private static NoticeAction[] OfTheChair(Recorded<GroupEvent> recorded, GroupView view)
    {
        if (view.LostChairAt is null)
            return [];
        var notice = About(view, NoChair, $"{view.Name} has no chair now. League staff can seat one.") with { Key = NoChair.Name };
        if (view.LostChairAt == recorded.Version)
            return [new Notify(Audiences.SeatsOf(view.Group).Plus(Audiences.Staff), notice)];
        var isOver = recorded.Event is GroupEvent.SeatFilled { Role: Role.Chair } or GroupEvent.Appointed { Role: Role.Chair }
            or GroupEvent.Merged or GroupEvent.Retired;
        return isOver ? [new Retract(notice.Subject, notice.Key)] : [];
    }

    private static NoticeAction[] OfRoster(GroupView view, bool isPrivate)
    {
        var sentence = $"{view.Name} now shows its roster to everyone with an account. Hidden seats stay hidden, so check yours.";
        var notice = About(view, RosterOpened, sentence) with { Key = RosterOpened.Name, Address = $"/groups/{view.Group}?tab=people" };
        var (outsiders, followers) = (Audiences.KeptOutOf(view.Group), Audiences.FollowersOf(view.Group.Stream).Link());
        return isPrivate
            ? [new Expire(notice.Subject, notice.Key), new Join(outsiders, followers)]
            : [new Notify(Audiences.SeatsOf(view.Group), notice), new Leave(outsiders, followers)];
    }

    private static NoticeAction[] OfUpgrade(GroupView view)
    {
        var officers = Audience.Of(view.OfficeHolders());
        var notice = About(view, MadePrivate, $"{view.Name} is now private: outsiders can’t see its members or its meetings.");
        var toOfficers = notice with
        {
            Excerpt = "New members need approval. The chair or a vice chair can open it again in Settings. Published minutes stay "
                + "public until you withdraw them. Check whether you are named as an officer.",
            Address = OwnSeat(view),
        };
        var toMembers = notice with
        {
            Excerpt = "Emails about it say only that something waits in the hub, unless you choose otherwise.",
            Address = OwnSeat(view),
        };
        return [new Notify(officers, toOfficers), new Notify(Audiences.SeatsOf(view.Group).Except(officers), toMembers)];
    }

    private static NoticeAction[] AskToBeNamed(GroupView view)
    {
        if (view.NewHiddenOfficers.IsEmpty)
            return [];
        var sentence = $"You hold an office in {view.Name}, and your seat is hidden. Choose whether to be named as an officer.";
        var notice = About(view, OfficeHidden, sentence) with { Address = OwnSeat(view) };
        return [new Notify(Audience.Of(view.NewHiddenOfficers), notice) { IncludesActor = true, Item = AfterOtherItems }];
    }

    private static NoticeAction[] OfTheTerm(GroupEvent happened, GroupView view)
    {
        if (happened is GroupEvent.TermBegun or GroupEvent.TermPlanned)
            return [new Retract(SubjectId.Of(view.Group.Stream), TermOverdue.Name)];
        if (happened is not GroupEvent.TermOverdue overdue)
            return [];
        var sentence = $"The term {overdue.Name} of {view.Name} is waiting for its roster. Finish it and mark it complete.";
        var notice = About(view, TermOverdue, sentence) with
        {
            Key = TermOverdue.Name,
            Excerpt = "Until then, the present members keep their seats.",
            Address = $"/groups/{view.Group}?tab=people#next-term",
        };
        return [new Notify(Audiences.Staff, notice) { IncludesActor = true }];
    }

    private static NoticeAction[] OfDepartures(GroupEvent happened, GroupView view) => happened switch
    {
        GroupEvent.PassedOver e => [TellOfPassingOver(view, e)],
        GroupEvent.DelegateMissing e => [RetractNoDelegate(view, e.City), AskForDelegate(view, e)],
        GroupEvent.Appointed { Role: Role.Delegate } e when e.Appointer.AsCity() is { } city => [RetractNoDelegate(view, city)],
        _ => [],
    };

    private static Notify TellOfPassingOver(GroupView view, GroupEvent.PassedOver e)
    {
        var notice = About(view, PassedOver, e.Sentence) with
        {
            Excerpt = $"Check the roster of {view.Name}. League staff can reinstate an account and fill a seat.",
            Address = $"/groups/{view.Group}?tab=people",
        };
        return new(Audiences.Staff.Plus(Audiences.ChairsOf(view.Group)), notice) { IncludesActor = true };
    }

    /// <summary>Staff are told too, since a city may have no clerk with an account.</summary>
    private static Notify AskForDelegate(GroupView view, GroupEvent.DelegateMissing e)
    {
        var meanwhile = e.HasAlternate ? "an alternate can cast the city’s vote in a meeting" : "the city has no vote there";
        var notice = About(view, NoDelegate, $"{e.CityName} has no voting delegate in the General Assembly now.") with
        {
            Key = KeyOf(e.City),
            Excerpt = $"Once the council names one, the city’s clerk enters them. Until then, {meanwhile}.",
            Address = $"/cities/{e.City}#delegation",
        };
        var inCity = Audiences.OfficialsOf(e.City).Among(Audiences.CityClerks.Plus(Audiences.SeatsOf(view.Group)));
        return new(inCity.Plus(Audiences.Staff), notice);
    }

    private static Retract RetractNoDelegate(GroupView view, CityId city) => new(SubjectId.Of(view.Group.Stream), KeyOf(city));

    private static string KeyOf(CityId city) => $"{NoDelegate.Name}/{city}";

    private static string OwnSeat(GroupView view) => $"/groups/{view.Group}?tab=people#own-seat";

    private static Notify Relieve(GroupView view, ElectedOfficer officer) =>
        new(Audience.Of(officer.Member), About(view, OfficeEnded, $"Your term as {officer.Title} of {view.Name} has ended."))
        {
            IncludesActor = true,
        };

    private static Notify PassOver(GroupView view, ElectedOfficer winner, string reason)
    {
        var sentence = $"The winner for {winner.Title} {reason}, and did not take office.";
        var told = Audiences.SeatsOf(view.Group).Plus(Audiences.Staff).Plus(Audience.Of(winner.Member));
        return new(told, About(view, NotSeated, sentence)) { IncludesActor = true };
    }

    /// <summary>Only the latest news of a member's seat is emailed.</summary>
    private static IEnumerable<NoticeAction> Latest(MemberId member, NoticeAction[] actions)
    {
        var key = $"seat/{member}";
        return actions.SelectMany(IEnumerable<NoticeAction> (action) => action is Notify tell
            ? [new Expire(tell.Notice.Subject, key), tell with { Notice = tell.Notice with { Key = key } }]
            : [action]);
    }

    private static NoticeAction[] Seat(GroupView view, Audience member, Role role, bool hadSeat) =>
    [
        new Join(Audiences.SeatsOf(view.Group), member),
        role == Role.Chair ? new Join(Audiences.ChairsOf(view.Group), member) : new Leave(Audiences.ChairsOf(view.Group), member),
        new Notify(member, About(view, SeatGiven, hadSeat
            ? $"Your role in {view.Name} has changed: you are now {NameOf(role)}."
            : $"You joined {view.Name} as {NameOf(role)}, so see what is coming up there.")),
    ];

    private static NoticeAction[] Unseat(GroupView view, Audience member) =>
    [
        new Leave(Audiences.SeatsOf(view.Group), member),
        new Leave(Audiences.ChairsOf(view.Group), member),
        new Notify(member, About(view, SeatEnded, $"Your seat in {view.Name} has ended, but you can still follow the group.")),
    ];

    private static Notice About(GroupView view, NoticeType type, string sentence) =>
        new(type, SubjectId.Of(view.Group.Stream), view.Name, sentence, $"/groups/{view.Group}") { Group = view.Group };

    private static string NameOf(Role role) => role switch
    {
        Role.Chair => "chair",
        Role.ViceChair => "vice chair",
        Role.Alternate => "an alternate",
        Role.SeatedAlternate => "a seated alternate",
        Role.Partner => "a partner",
        Role.Clerk => "clerk",
        Role.Guest => "a guest",
        Role.Delegate => "a voting delegate",
        _ => "a member",
    };
}
