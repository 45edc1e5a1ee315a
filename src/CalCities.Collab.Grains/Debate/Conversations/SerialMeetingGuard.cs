using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Conversations;

/// <summary>
/// Counts a council member into a conversation before what they say is delivered, so that a majority of their council can't discuss
/// a subject outside a public meeting (Gov. Code 54952.2). People without a council, or with one of unknown size, are let through.
/// A "conversation" is the members of one local body who have spoken on one subject, in any discussion.
/// An "act" is the member's command, such as a post, that is being checked.
/// </summary>
internal sealed class SerialMeetingGuard : IConversationGuard
{
    private const string PolicyName = "serial-meeting-guard";

    public async Task<ConversationEntry> Enter(
        IGuardDispatcher dispatcher, Actor.Person person, ConversationTopic topic, CommandId act)
    {
        if (person.Profile.Body is not { } body)
            return ConversationEntry.Free;

        // Ask reads a stream's fact, which is what that aggregate lets others know about itself.
        var knownCity = await dispatcher.Ask(new StreamId("city", body.City.Value));
        if (knownCity.Fact is not CityFact city || !city.Bodies.TryGetValue(body.Name, out var seatCount))
            return ConversationEntry.Free;

        // The strictest mode applies where no group has chosen one.
        var knownGroup = topic.Group is { } groupId ? await dispatcher.Ask(groupId.Stream) : null;
        var mode = knownGroup?.Fact is GroupFact group ? group.Guard : GuardMode.Hold;

        var conversation = ConversationId.Of(body, topic.Subject);
        var enter = new ConversationCommand.Enter(person.Member, body, seatCount, topic.Subject, mode, act);
        var outcome = await Send(dispatcher, conversation, person, enter);
        if (outcome is Outcome.Refused)
        {
            // The refusal may have counted people who have left the council, so Enter is sent once more without them.
            var knownAtRefusal = await dispatcher.Ask(conversation.Stream);
            var formerMembers = await FindFormerMembers(dispatcher, (ConversationFact?)knownAtRefusal.Fact, person);
            if (!formerMembers.IsEmpty)
                outcome = await Send(dispatcher, conversation, person, enter with { FormerMembers = formerMembers });
        }

        var isSizeAssumed = body.Name == LocalBody.Council && city.IsCouncilAssumed;
        if (outcome is Outcome.Refused refused && isSizeAssumed)
            outcome = new Outcome.Refused(ConversationRefusals.ByAssumedSize(refused.Refusal, seatCount));
        if (outcome is not Outcome.Recorded)
            return ConversationEntry.Blocked(outcome);

        // A member's place in the conversation is provisional until her first act is recorded. Settle then confirms the place
        // (the command Stay) or withdraws it (Leave).
        var knownAfterEntering = await dispatcher.Ask(conversation.Stream);
        var participants = (ConversationFact?)knownAfterEntering.Fact;
        var ownPlace = participants?.Parts.GetValueOrDefault(person.Member.Value);
        var isProvisional = ownPlace is { Stays: false };
        StreamId? toSettle = isProvisional ? conversation.Stream : null;
        if (MayAnswerColleagues(mode, participants, person))
            return ConversationEntry.Allowed(toSettle);

        // The decider is told which colleagues take part, so that it can refuse a direct answer to one of them.
        var formerColleagues = await FindFormerMembers(dispatcher, participants, person);
        ImmutableArray<MemberId> colleagues = [.. OtherParticipants(participants, person).Except(formerColleagues)];
        if (colleagues.IsEmpty)
            return ConversationEntry.Allowed(toSettle);

        // This fact is made here, and not read from a stream, so it has no version.
        var fact = new CouncilColleagues(colleagues, Warns: mode == GuardMode.Warn);
        var knownColleagues = new KnownFact(conversation.Stream, Version: 0, fact);
        return ConversationEntry.Allowed(toSettle, knownColleagues);
    }

    public async Task Settle(IGuardDispatcher dispatcher, Actor.Person person, StreamId conversation, CommandId act, Outcome outcome)
    {
        // An act whose outcome is unknown goes on counting, because it may have been recorded.
        var id = new ConversationId(conversation.Key);
        if (outcome is Outcome.Recorded)
            await Send(dispatcher, id, person, new ConversationCommand.Stay(person.Member, act));
        else if (outcome is Outcome.Refused)
            await Send(dispatcher, id, person, new ConversationCommand.Leave(person.Member, act));
    }

    private static bool MayAnswerColleagues(GuardMode mode, ConversationFact? participants, Actor.Person person)
    {
        var hasReadWarning = participants is not null && participants.Warned.Contains(person.Member.Value);
        return mode == GuardMode.Off || (mode == GuardMode.Warn && hasReadWarning);
    }

    private static IEnumerable<MemberId> OtherParticipants(ConversationFact? participants, Actor.Person person)
    {
        var keys = participants?.Parts.Keys ?? [];
        return keys.Select(key => new MemberId(key)).Where(member => member != person.Member);
    }

    /// <summary>Finds participants who have left this person's council. A suspended account has no fact, so it still counts.</summary>
    private static async Task<ImmutableArray<MemberId>> FindFormerMembers(
        IGuardDispatcher dispatcher, ConversationFact? participants, Actor.Person person)
    {
        List<MemberId> former = [];
        foreach (var member in OtherParticipants(participants, person))
        {
            var known = await dispatcher.Ask(member.Stream);
            if (known.Fact is MemberFact account && account.Profile.Body != person.Profile.Body)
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
