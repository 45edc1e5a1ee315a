namespace CalCities.Collab.Notices;

/// <summary>A set of members, worked out as of the event that names it.</summary>
public closed record Audience
{
    public static Audience Nobody { get; } = new Listed([]);

    public bool IsNobody => this is Listed { Entries.IsEmpty: true };

    public static Audience Of(params IEnumerable<MemberId> members) => new Listed([.. members.Select(member => member.Value)]);

    public static Audience Of(MemberId? member) => member is { } one ? new Listed([one.Value]) : Nobody;

    public Audience Plus(Audience others) => new Union(this, others);

    public Audience Except(Audience others) => new Difference(this, others);

    public Audience Among(Audience others) => new Intersection(this, others);

    /// <summary>Member ids, or the name of an audience (<see cref="Named.Link"/>).</summary>
    public sealed record Listed(ImmutableArray<string> Entries) : Audience;

    /// <summary>Those who joined it. Names are paths: "city" includes "city/davis". <see cref="Audiences"/> has the shared ones.</summary>
    public sealed record Named(string Path) : Audience
    {
        /// <summary>Lets this audience join another as a whole, with whoever is in it later.</summary>
        public Audience Link() => new Listed([Path]);

        /// <summary>The members of the audiences that joined this one as links.</summary>
        public Audience Linked() => new Expanded(Path);

        public Named Below(string part) => new($"{Path}/{part}");
    }

    public sealed record Expanded(string Path) : Audience;

    public sealed record Union(Audience Left, Audience Right) : Audience;

    public sealed record Difference(Audience Left, Audience Right) : Audience;

    public sealed record Intersection(Audience Left, Audience Right) : Audience;
}
