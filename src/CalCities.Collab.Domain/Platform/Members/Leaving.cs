using CalCities.Collab.Groups;

namespace CalCities.Collab.Members;

/// <summary>What an account remembers of leaving office, so that a mistake can be undone.</summary>
public sealed record Departure(ImmutableArray<GroupId> Groups, LocalBody? Body, bool WasSuspended)
{
    /// <inheritdoc cref="MemberCommand.LeaveOffice.Sessions"/>
    public ImmutableArray<string> Sessions { get; init; } = [];
}

/// <summary>Leaving office is one event of the account. Policies carry it to the rest, also after a crash.</summary>
internal static class Leaving
{
    private const string Reason = "Left office.";

    public static Decision<MemberEvent> Leave(Profile profile, bool isSuspended, MemberCommand.LeaveOffice c)
    {
        List<MemberEvent> events = [];
        if (profile.Body is not null)
            events.Add(new MemberEvent.Rose());
        if (!isSuspended)
            events.Add(new MemberEvent.Suspended(Reason));
        var groups = c.Groups.Union(profile.Seats.Select(seat => seat.Group));
        events.Add(new MemberEvent.LeftOffice([.. groups], c.Elections, c.Rounds, profile.Body, isSuspended) { Sessions = c.Sessions });
        return Decision<MemberEvent>.Accept([.. events]);
    }

    /// <summary>An account that was suspended for another reason stays so.</summary>
    public static Decision<MemberEvent> Undo(Member state)
    {
        if (state is not Member.Suspended { Departure: { } departure, Profile: var profile })
            return MemberRefusals.HasNotLeft;
        ImmutableArray<string>? sessions = departure.Sessions.IsEmpty ? null : departure.Sessions;
        List<MemberEvent> events = [new MemberEvent.LeavingUndone(profile.DisplayName, departure.Groups) { Sessions = sessions }];
        if (departure.Body is { } body)
            events.Add(new MemberEvent.Sits(body));
        if (!departure.WasSuspended)
            events.Add(new MemberEvent.Reinstated());
        return Decision<MemberEvent>.Accept([.. events]);
    }

    /// <summary>A repeated step adds its groups and sessions to the first one's.</summary>
    public static Departure After(Departure? before, MemberEvent.LeftOffice e)
    {
        var first = before ?? new([], e.Body, e.WasSuspended);
        return first with
        {
            Groups = [.. first.Groups.Union(e.Groups)],
            Sessions = [.. first.Sessions.Union(e.Sessions ?? [], StringComparer.Ordinal)],
        };
    }
}
