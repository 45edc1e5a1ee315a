using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Conversations;

/// <summary>
/// Counts a council member into a conversation before what they say is delivered, so that a majority of their council can't discuss
/// a subject outside a public meeting (Gov. Code 54952.2). People without a council, or with one of unknown size, are let through.
/// A "conversation" is the members of one local body who have spoken on one subject, in any discussion.
/// An "act" is the member's command, such as a post. First <see cref="Enter"/> reserves her a place in the conversation, then the act
/// is delivered, and then <see cref="Settle"/> confirms the place or releases it.
/// </summary>
internal sealed class SerialMeetingGuard : IConversationGuard
{
    private const string PolicyName = "serial-meeting-guard";

    public async Task<ConversationEntry> Enter(
        IGuardDispatcher dispatcher, Actor.Person person, ConversationTopic topic, CommandId act)
    {
        if (person.Profile.Body is not { } body)
            return ConversationEntry.NotGuarded;

        var city = await Read<CityFact>(dispatcher, new StreamId("city", body.City.Value));
        if (city is null || !city.Bodies.TryGetValue(body.Name, out var seatCount))
            return ConversationEntry.NotGuarded;

        var mode = await ReadMode(dispatcher, topic);
        var conversation = ConversationId.Of(body, topic.Subject);
        var enter = new ConversationCommand.Enter(person.Member, body, seatCount, topic.Subject, mode, act);
        var outcome = await SendEnter(dispatcher, conversation, person, enter);

        // If the hub has only assumed the council's size, the refusal says so.
        var isSizeAssumed = body.Name == LocalBody.Council && city.IsCouncilAssumed;
        if (outcome is Outcome.Refused refused && isSizeAssumed)
            outcome = new Outcome.Refused(ConversationRefusals.ByAssumedSize(refused.Refusal, seatCount));
        if (outcome is not Outcome.Recorded)
            return ConversationEntry.Blocked(outcome);

        // A member who has spoken here before has a confirmed place, so there is nothing to settle.
        var conversationFact = await Read<ConversationFact>(dispatcher, conversation.Stream);
        var isOnlyReserved = conversationFact is not null && conversationFact.IsOnlyReservedFor(person.Member);
        StreamId? reservedConversation = isOnlyReserved ? conversation.Stream : null;

        var colleagues = await FindColleaguesNotToAnswer(dispatcher, conversationFact, person, mode);
        if (colleagues.IsEmpty)
            return ConversationEntry.Allowed(reservedConversation);

        // The act's decider gets this list as a fact, filed under the conversation's stream, and refuses a reply to anyone on it.
        var fact = new CouncilColleagues(colleagues, Warns: mode == GuardMode.Warn);
        return ConversationEntry.Allowed(reservedConversation, new KnownFact(conversation.Stream, Version: 0, fact));
    }

    public async Task Settle(IGuardDispatcher dispatcher, Actor.Person person, StreamId conversation, CommandId act, Outcome outcome)
    {
        // Stay confirms her place, and Leave releases it. An act whose outcome is unknown keeps the place, since it may be recorded.
        var id = new ConversationId(conversation.Key);
        if (outcome is Outcome.Recorded)
            await Send(dispatcher, id, person, new ConversationCommand.Stay(person.Member, act));
        else if (outcome is Outcome.Refused)
            await Send(dispatcher, id, person, new ConversationCommand.Leave(person.Member, act));
    }

    /// <summary>Reads a stream's fact, which is what that aggregate lets others know about itself.</summary>
    private static async Task<TFact?> Read<TFact>(IGuardDispatcher dispatcher, StreamId stream) where TFact : Fact
    {
        var known = await dispatcher.ReadFact(stream);
        return known.Fact as TFact;
    }

    /// <summary>A group chooses whether the guard refuses an act (Hold), only warns, or is off. Without a group, it refuses.</summary>
    private static async Task<GuardMode> ReadMode(IGuardDispatcher dispatcher, ConversationTopic topic)
    {
        if (topic.Group is not { } groupId)
            return GuardMode.Hold;

        var group = await Read<GroupFact>(dispatcher, groupId.Stream);
        return group?.Guard ?? GuardMode.Hold;
    }

    /// <summary>A refusal may have counted people who have left the council, so the command is then sent once more without them.</summary>
    private static async Task<Outcome> SendEnter(
        IGuardDispatcher dispatcher, ConversationId conversation, Actor.Person person, ConversationCommand.Enter enter)
    {
        var outcome = await Send(dispatcher, conversation, person, enter);
        if (outcome is not Outcome.Refused)
            return outcome;

        var conversationFact = await Read<ConversationFact>(dispatcher, conversation.Stream);
        var formerMembers = await FindFormerMembers(dispatcher, conversationFact, person);
        if (formerMembers.IsEmpty)
            return outcome;
        return await Send(dispatcher, conversation, person, enter with { FormerMembers = formerMembers });
    }

    /// <summary>The others on her council who take part. Empty if the guard is off, or she has already had its warning.</summary>
    private static async Task<ImmutableArray<MemberId>> FindColleaguesNotToAnswer(
        IGuardDispatcher dispatcher, ConversationFact? conversationFact, Actor.Person person, GuardMode mode)
    {
        var hasReadWarning = conversationFact is not null && conversationFact.Warned.Contains(person.Member.Value);
        if (mode == GuardMode.Off || (mode == GuardMode.Warn && hasReadWarning))
            return [];

        var formerMembers = await FindFormerMembers(dispatcher, conversationFact, person);
        return [.. OtherParticipants(conversationFact, person).Except(formerMembers)];
    }

    private static IEnumerable<MemberId> OtherParticipants(ConversationFact? conversationFact, Actor.Person person)
    {
        var participants = conversationFact?.Participants() ?? [];
        return participants.Where(member => member != person.Member);
    }

    /// <summary>Finds participants who have left this person's council. A suspended account has no MemberFact, and stays.</summary>
    private static async Task<ImmutableArray<MemberId>> FindFormerMembers(
        IGuardDispatcher dispatcher, ConversationFact? conversationFact, Actor.Person person)
    {
        List<MemberId> former = [];
        foreach (var member in OtherParticipants(conversationFact, person))
        {
            var account = await Read<MemberFact>(dispatcher, member.Stream);
            if (account is not null && account.Profile.Body != person.Profile.Body)
                former.Add(member);
        }

        return [.. former];
    }

    /// <summary>
    /// Each command gets a new id, so that a refused act can be tried again. The act still counts only once, because its own id is
    /// inside the command.
    /// </summary>
    private static Task<Outcome> Send(IGuardDispatcher dispatcher, ConversationId to, Actor.Person person, ConversationCommand command)
    {
        var id = new CommandId($"{CommandId.PolicyPrefix}{PolicyName}:{Guid.NewGuid():N}");
        return dispatcher.Send(to.Stream, id, command, new Actor.Policy(PolicyName, person.Member));
    }
}
