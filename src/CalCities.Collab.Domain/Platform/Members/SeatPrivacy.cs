using CalCities.Collab.Threads;

namespace CalCities.Collab.Members;

/// <summary>Which seats of a caucus are hidden. <see cref="SeatRights"/> says who may know of them anyway.</summary>
/// <param name="Hidden">
/// Who is hidden even while the roster is open: by choice, or for having joined while it was private. It outlasts a seat, so that the
/// group's past doesn't name someone who has left.
/// </param>
public sealed record SeatPrivacy(bool IsRosterPrivate, ImmutableSortedSet<string> Hidden)
{
    private static readonly ImmutableSortedSet<string> Nobody = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    public static SeatPrivacy None { get; } = new(false, Nobody);

    /// <summary>Everyone who has or had a seat. Only a caucus keeps this.</summary>
    public ImmutableSortedSet<string> EverSeated { get; init; } = Nobody;

    /// <summary>Officers who are named although their seats would be hidden.</summary>
    public ImmutableSortedSet<string> NamedOfficers { get; init; } = Nobody;

    /// <summary>Who agreed to be named in a discussion that everyone with an account can read, as "member/thread".</summary>
    public ImmutableSortedSet<string> NamedInThreads { get; init; } = Nobody;

    /// <summary>The roster is private, or a present or past seat is hidden. Any list of its members would reveal one.</summary>
    public bool HidesAnyone { get; init; }

    /// <summary>Whether someone's seat, present or future, is hidden unless she agrees to be named.</summary>
    public bool Covers(MemberId member) => IsRosterPrivate || Hidden.Contains(member.Value);

    /// <summary>Whether outsiders may not know of someone's present or past seat.</summary>
    public bool Hides(MemberId member) => Covers(member) && EverSeated.Contains(member.Value) && !NamedOfficers.Contains(member.Value);

    /// <summary>Whether someone must be asked before she takes part in a discussion that everyone with an account can read.</summary>
    public bool MustConfirmRevealing(MemberId member, ThreadId thread) => Hides(member) && !NamedInThreads.Contains(KeyOf(member, thread));

    /// <summary>Without anyone's choices but this member's.</summary>
    public SeatPrivacy SeenBy(MemberId member) => this with
    {
        Hidden = Hidden.Intersect([member.Value]),
        EverSeated = EverSeated.Intersect([member.Value]),
        NamedInThreads = Nobody,
    };

    internal static string KeyOf(MemberId member, ThreadId thread) => $"{member}/{thread}";
}

/// <summary>A group's view, as code that doesn't know groups sees it.</summary>
public interface IPrivacyView
{
    SeatPrivacy Privacy { get; }
}

/// <summary>Is handed the types of a group's stream, so that it can follow the group's privacy.</summary>
public interface IPrivacyReader<out T>
{
    T Read<TView, TEvent>(StreamId group) where TView : class, IView<TView, TEvent>, IPrivacyView;
}
