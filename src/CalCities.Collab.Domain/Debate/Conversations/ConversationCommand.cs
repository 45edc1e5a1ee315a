using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Conversations;

/// <summary>Everything that can be asked of a council's part in a conversation.</summary>
public closed record ConversationCommand : ICommand
{
    /// <summary>
    /// Someone of this body, which has so many members, is about to say something. The dispatcher asks before every such act.
    /// </summary>
    [Kind("conversations.enter")]
    public sealed record Enter(MemberId Member, LocalBody Body, int Size, string Subject, GuardMode Mode, CommandId Act)
        : ConversationCommand
    {
        /// <summary>Those who took part and no longer sit on the body. They don't count toward its majority.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<MemberId>? FormerMembers { get; init; }
    }

    /// <summary>What they were about to say is recorded.</summary>
    [Kind("conversations.stay")]
    public sealed record Stay(MemberId Member, CommandId Act) : ConversationCommand;

    /// <summary>What they were about to say was refused: that act makes them no participant.</summary>
    [Kind("conversations.leave")]
    public sealed record Leave(MemberId Member, CommandId Act) : ConversationCommand;

    /// <summary>A thread in which they have spoken now has this subject. It is never refused, since it has happened.</summary>
    [Kind("conversations.link")]
    public sealed record Link(MemberId Member, LocalBody Body, string Subject, ThreadId Thread) : ConversationCommand;

    /// <summary>Undoes a link. What they said while the thread had this subject still counts.</summary>
    [Kind("conversations.unlink")]
    public sealed record Unlink(MemberId Member, ThreadId Thread) : ConversationCommand;

    /// <summary>The member has read the warning and goes on.</summary>
    [Kind("conversations.take-note")]
    public sealed record TakeNote : ConversationCommand;
}
