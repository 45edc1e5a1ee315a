namespace CalCities.Collab.Kernel;

/// <summary>Who acts, with the profile that the server knows them to have at that moment.</summary>
[GenerateSerializer]
public closed record Actor
{
    /// <summary>An official, signed in.</summary>
    [GenerateSerializer, Immutable]
    public sealed record Person(MemberId Member, Profile Profile) : Actor;

    /// <summary>A rule of the hub that follows one event with a command (a …When… function), for the person who caused it, if one did.</summary>
    [GenerateSerializer, Immutable]
    public sealed record Policy(string Name, MemberId? OnBehalfOf) : Actor;

    /// <summary>A command of the program itself, started by whoever runs the host: "import", "demo".</summary>
    [GenerateSerializer, Immutable]
    public sealed record Program(string Name) : Actor;

    /// <summary>Someone with an emailed pass to one stream, and no account.</summary>
    [GenerateSerializer, Immutable]
    public sealed record Guest(string Id, StreamId Of) : Actor;

    /// <summary>Who stands in the log: the person, or the name of the rule or program.</summary>
    public ActorName NameInLog => this switch
    {
        Person p => new ActorName(p.Member, null),
        Policy p => new ActorName(p.OnBehalfOf, p.Name),
        Program p => new ActorName(null, p.Name),
        Guest => new ActorName(null, "guest"),
    };
}

/// <summary>Who acted, as the log keeps it: a member, a program ("import"), or a rule for a member (both).</summary>
[GenerateSerializer, Immutable]
public sealed record ActorName(MemberId? Member, string? Program);
