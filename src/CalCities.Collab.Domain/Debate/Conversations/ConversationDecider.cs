using System.Diagnostics;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Conversations;

/// <summary>What the dispatcher may know of it: who takes part, and who has taken note of the warning; by member id.</summary>
public sealed record ConversationFact(ImmutableSortedDictionary<string, Part> Parts, ImmutableSortedSet<string> Warned) : Fact
{
    /// <summary>More than half of the body's seats, vacant ones too.</summary>
    public static bool IsMajority(int members, int size) => 2 * members > size;

    public IEnumerable<MemberId> Participants() => Parts.Keys.Select(key => new MemberId(key));

    /// <summary>True if the member has acts under way, and none that is recorded yet.</summary>
    public bool IsOnlyReservedFor(MemberId member) => Parts.GetValueOrDefault(member.Value) is { Stays: false };
}

/// <summary>A member's part: for good once an act of theirs is recorded (Stays), else as long as acts are under way.</summary>
public sealed record Part(bool Stays, ImmutableSortedSet<string> UnderWay);

/// <summary>A council's part in a conversation, as deciding needs it.</summary>
public closed record Conversation
{
    public sealed record Silent : Conversation;

    public sealed record UnderWay(LocalBody Body, ConversationFact Known) : Conversation;
}

/// <summary>
/// Counts the members of one council or commission in the conversation on one subject, in one place, so that two acts at once can't both pass
/// (Gov. Code 54952.2(b): a majority may not deliberate by a series of messages). An act counts from before it is recorded; one that is refused
/// counts no more; one whose outcome nobody knows goes on counting.
/// </summary>
public sealed class ConversationDecider : IDecider<Conversation, ConversationCommand, ConversationEvent>
{
    /// <summary>A member's acts under way at once: a person has one or two pages open, a program its retries.</summary>
    public const int MaxUnderWay = 20;

    private const string LinkPrefix = $"{CommandId.PolicyPrefix}link:";

    public static Conversation Initial => new Conversation.Silent();

    public static Decision<ConversationEvent> Decide(Conversation state, ConversationCommand command, DecisionContext context) =>
        (state, command) switch
        {
            (_, not ConversationCommand.TakeNote) when ConversationRights.Count.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,

            (_, ConversationCommand.Enter c) when PartOf(state, c.Member) is { Stays: true } or { UnderWay.Count: >= MaxUnderWay } => Decision<ConversationEvent>.Accept(),
            (_, ConversationCommand.Enter c) when PartOf(state, c.Member) is { UnderWay: var under } && under.Contains(c.Act.Value) => Decision<ConversationEvent>.Accept(),
            (_, ConversationCommand.Enter c)
                when ConversationFact.IsMajority(Others(state, c) + 1, c.Size) && Validate(state, c) is { } refusal => refusal,
            (_, ConversationCommand.Enter c) => new ConversationEvent.Entered(c.Member, c.Body, c.Subject, c.Act),

            (_, ConversationCommand.Stay c) => PartOf(state, c.Member) is { Stays: false } ? new ConversationEvent.Stayed(c.Member, c.Act) : Decision<ConversationEvent>.Accept(),
            (_, ConversationCommand.Leave c) => PartOf(state, c.Member) is { Stays: false, UnderWay: var acts } && acts.Contains(c.Act.Value)
                ? new ConversationEvent.Left(c.Member, c.Act)
                : Decision<ConversationEvent>.Accept(),

            (_, ConversationCommand.Link c) => Link(PartOf(state, c.Member), c),
            (_, ConversationCommand.Unlink c) => Unlink(PartOf(state, c.Member), c),
            (_, ConversationCommand.TakeNote) => TakeNote(state, context.Actor),
        };

    public static Conversation Fold(Conversation state, Recorded<ConversationEvent> recorded) =>
        (state, recorded.Event) switch
        {
            (Conversation.Silent, ConversationEvent.Entered e) => With(new Conversation.UnderWay(e.Body, Nothing), e.Member, new Part(false, Acts.Add(e.Act.Value))),
            (Conversation.UnderWay s, ConversationEvent.Entered e) =>
                With(s, e.Member, PartOf(s, e.Member) is { } part ? part with { UnderWay = part.UnderWay.Add(e.Act.Value) } : new Part(false, Acts.Add(e.Act.Value))),
            (Conversation.UnderWay s, ConversationEvent.Stayed e) => With(s, e.Member, new Part(true, Acts)),
            (Conversation.UnderWay s, ConversationEvent.Left e) =>
                PartOf(s, e.Member)!.UnderWay.Remove(e.Act.Value) is { IsEmpty: false } left ? With(s, e.Member, new Part(false, left))
                : s with { Known = s.Known with { Parts = s.Known.Parts.Remove(e.Member.Value) } },
            (Conversation.UnderWay, ConversationEvent.Linked or ConversationEvent.Unlinked) => state,
            (Conversation.UnderWay s, ConversationEvent.NoteTaken e) => s with { Known = s.Known with { Warned = s.Known.Warned.Add(e.Member.Value) } },
            (Conversation.Silent, _) =>
                throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
        };

    public static Fact? GetFact(Conversation state) => state is Conversation.UnderWay s ? s.Known : null;

    private static Refusal? Validate(Conversation state, ConversationCommand.Enter c) => c.Mode switch
    {
        GuardMode.Off => null,
        GuardMode.Warn => state is Conversation.UnderWay s && s.Known.Warned.Contains(c.Member.Value) ? null : ConversationRefusals.MajorityWarning,
        _ => ConversationRefusals.MajorityOfCouncil,
    };

    private static Decision<ConversationEvent> Link(Part? part, ConversationCommand.Link c)
    {
        if (part is { Stays: true })
            return Decision<ConversationEvent>.Accept();
        var entered = new ConversationEvent.Entered(c.Member, c.Body, c.Subject, new(LinkPrefix + c.Thread.Value));
        return Decision<ConversationEvent>.Accept([entered, new ConversationEvent.Linked(c.Member)]);
    }

    private static Decision<ConversationEvent> Unlink(Part? part, ConversationCommand.Unlink c)
    {
        var left = new ConversationEvent.Left(c.Member, new(LinkPrefix + c.Thread.Value));
        if (part is null || !part.UnderWay.Contains(left.Act.Value))
            return Decision<ConversationEvent>.Accept();
        if (part.UnderWay.Remove(left.Act.Value).Any(act => act.StartsWith(LinkPrefix, StringComparison.Ordinal)))
            return left;
        return Decision<ConversationEvent>.Accept([left, new ConversationEvent.Unlinked(c.Member)]);
    }

    private static Decision<ConversationEvent> TakeNote(Conversation state, Actor actor) =>
        ConversationRights.TakeNote.Validate(
            actor is Actor.Person person && state is Conversation.UnderWay s && person.Profile.Body == s.Body ? ActorKinds.Oneself : ActorKinds.Nobody) is { } refusal ? refusal
        : state is Conversation.UnderWay { Known.Warned: var warned } && warned.Contains(((Actor.Person)actor).Member.Value) ? Decision<ConversationEvent>.Accept()
        : new ConversationEvent.NoteTaken(((Actor.Person)actor).Member);

    private static readonly ImmutableSortedSet<string> Acts = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    private static readonly ConversationFact Nothing = new(ImmutableSortedDictionary.Create<string, Part>(StringComparer.Ordinal), Acts);

    private static Conversation.UnderWay With(Conversation.UnderWay state, MemberId member, Part part) =>
        state with { Known = state.Known with { Parts = state.Known.Parts.SetItem(member.Value, part) } };

    private static Part? PartOf(Conversation state, MemberId member) => state is Conversation.UnderWay s ? s.Known.Parts.GetValueOrDefault(member.Value) : null;

    private static int Others(Conversation state, ConversationCommand.Enter c) => state is Conversation.UnderWay s
        ? s.Known.Parts.Keys.Select(key => new MemberId(key)).Except(c.FormerMembers ?? []).Count(member => member != c.Member)
        : 0;
}
