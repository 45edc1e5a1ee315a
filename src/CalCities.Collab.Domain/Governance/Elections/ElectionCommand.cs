using System.Text.Json.Serialization;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

/// <summary>Everything that can be asked of an election. Offices go by their ids; nominees and rounds count from 1.</summary>
public closed record ElectionCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => [.. Named().Where(stream => StreamId.TryParse(stream.ToString(), out _))];

    bool ICommand.NeedsParents => this is not (Plan or MakeKey or PassTrial or EnterShare);

    /// <summary>A step that puts nominees forward asks their accounts whether they are suspended.</summary>
    ImmutableArray<StreamId> ICommand.NeedsNamedByTarget(Fact? own)
    {
        if (own is not ElectionFact election || !((ICommand)this).NeedsParents)
            return [];
        var nominees = this is Accept or Acclaim or Open or Declare ? election.Nominees : [];
        return [.. election.Parents(), .. nominees.Select(nominee => nominee.Stream)];
    }

    /// <summary>Creates or corrects it. Once voting has opened only titles and the term can change, and after the end the term.</summary>
    [Kind("elections.plan-election")]
    public sealed record Plan(ElectionPlan Terms) : ElectionCommand;

    /// <param name="IsSlate">By the nominating committee, and not from the floor.</param>
    [Kind("elections.nominate")]
    public sealed record Nominate(int Office, MemberId Member, bool IsSlate) : ElectionCommand;

    /// <summary>The nominee accepts, or corrects their statement.</summary>
    [Kind("elections.accept")]
    public sealed record Accept(int Nominee, string Statement) : ElectionCommand
    {
        /// <summary>The statement that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("elections.withdraw")]
    public sealed record Withdraw(int Nominee) : ElectionCommand;

    /// <summary>Withdraws the nominations of someone who has left office, unless the votes are counted. By the hub's rule alone.</summary>
    [Kind("elections.withdraw-departed")]
    public sealed record WithdrawDeparted(MemberId Member) : ElectionCommand;

    /// <summary>Declares these nominees elected: all who are unopposed, as the officer saw them.</summary>
    [Kind("elections.acclaim")]
    public sealed record Acclaim(ImmutableArray<int> Nominees) : ElectionCommand;

    /// <summary>Opens the next round of voting.</summary>
    /// <param name="Closes">Null: an officer closes it.</param>
    /// <param name="Electors">The cities that vote, or in a meeting those present. Otherwise empty: all who hold a seat vote.</param>
    [Kind("elections.open")]
    public sealed record Open(int Round, DateTimeOffset? Closes, ImmutableArray<string> Electors) : ElectionCommand;

    /// <param name="Marks">For each race of the round, nominees in order of preference. None is a blank.</param>
    /// <param name="City">The city whose vote it is, where cities vote.</param>
    [Kind("elections.cast")]
    public sealed record Cast(int Round, ImmutableArray<ImmutableArray<int>> Marks, CityId? City) : ElectionCommand;

    /// <summary>An inspector's public key with its proof, in Belenios's format. It replaces their earlier one.</summary>
    [Kind("elections.make-key")]
    public sealed record MakeKey(string Key) : ElectionCommand;

    /// <summary>An inspector has typed back the sheets of these two public keys: their own, and the one they were handed.</summary>
    [Kind("elections.pass-trial")]
    public sealed record PassTrial(string Own, string Handed) : ElectionCommand;

    /// <param name="Ballot">Encrypted, in Belenios's format.</param>
    /// <param name="City">The city whose vote it is, where cities vote.</param>
    [Kind("elections.cast-secret")]
    public sealed record CastSecret(int Round, string Ballot, CityId? City) : ElectionCommand;

    /// <param name="Key">The place of the inspector who made the key, from 0.</param>
    /// <param name="Share">That key's partial decryption of the ballots' sum, in Belenios's format.</param>
    [Kind("elections.enter-share")]
    public sealed record EnterShare(int Round, int Key, string Share) : ElectionCommand;

    [Kind("elections.remind")]
    public sealed record Remind(int Round) : ElectionCommand;

    [Kind("elections.close")]
    public sealed record Close(int Round) : ElectionCommand
    {
        public const int MaxFormerCities = 50;

        /// <summary>The corrected closing time for which the hub sends it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? Due { get; init; }

        /// <summary>Cities that have lost their vote since the round opened, so that an early close needn't wait for them.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<CityId>? FormerCities { get; init; }
    }

    /// <summary>Corrects or sets the closing time of the open round.</summary>
    [Kind("elections.move-close")]
    public sealed record MoveClose(int Round, DateTimeOffset Closes) : ElectionCommand
    {
        /// <summary>The closing time that its sender saw, from <see cref="Outline"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }

        public static string Outline(DateTimeOffset? closes) => closes is { } at ? California.DateAndTime(at) : "";
    }

    /// <summary>Enters the paper ballots of each race, which closes the round.</summary>
    [Kind("elections.enter-papers")]
    public sealed record EnterPapers(int Round, ImmutableArray<ImmutableArray<Pile>> Piles) : ElectionCommand;

    /// <param name="Lot">Which lot of the race it is, from 0, so that one draw is never entered twice.</param>
    [Kind("elections.enter-lot")]
    public sealed record EnterLot(int Round, int Office, int Lot, int Drawn) : ElectionCommand;

    /// <summary>Makes a round's result final.</summary>
    [Kind("elections.declare")]
    public sealed record Declare(int Round) : ElectionCommand;

    /// <summary>Sets a round aside before it is declared. After the close, two people must send it with the same reason.</summary>
    [Kind("elections.void")]
    public sealed record VoidRound(int Round, string Reason) : ElectionCommand;

    /// <summary>Ends it with the seats that are filled so far, or cancels it if none is.</summary>
    [Kind("elections.end")]
    public sealed record EndEarly : ElectionCommand;

    private IEnumerable<StreamId> Named() => this switch
    {
        Plan c =>
        [
            c.Terms.Group.Stream, .. c.Terms.Meeting is { } meeting ? [meeting.Stream] : Array.Empty<StreamId>(),
            .. c.Terms.IsSecret ? c.Terms.Inspectors.Distinct().Take(Inspector.Count).Select(member => member.Stream) : [],
        ],
        Nominate c => [c.Member.Stream],
        Close { FormerCities: { IsDefault: false } cities } => cities.Take(Close.MaxFormerCities).Select(former => former.Stream),
        Cast { City: { } city } => [city.Stream],
        CastSecret { City: { } city } => [city.Stream],
        _ => [],
    };
}
