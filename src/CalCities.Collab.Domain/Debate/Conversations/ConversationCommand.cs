using System.Collections.Immutable;
using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Conversations;

/// <summary>Everything that can be asked of a council's part in a conversation.</summary>
[GenerateSerializer, Alias("conversations.command")]
public abstract record ConversationCommand : ICommand
{
    private ConversationCommand() { }

    /// <summary>Someone of this body, which has so many members, is about to say something. The door asks before every such act.</summary>
    [GenerateSerializer, Immutable, Alias("conversations.enter")]
    public sealed record Enter(MemberId Member, LocalBody Body, int Size, string Subject, GuardMode Mode, CommandId Act)
        : ConversationCommand
    {
        /// <summary>Those who took part and no longer sit on the body. They don't count toward its majority.</summary>
        [Id(6), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<MemberId>? FormerMembers { get; init; }
    }

    /// <summary>What they were about to say is recorded.</summary>
    [GenerateSerializer, Immutable, Alias("conversations.stay")]
    public sealed record Stay(MemberId Member, CommandId Act) : ConversationCommand;

    /// <summary>What they were about to say was refused: that act makes them no participant.</summary>
    [GenerateSerializer, Immutable, Alias("conversations.leave")]
    public sealed record Leave(MemberId Member, CommandId Act) : ConversationCommand;

    /// <summary>A thread in which they have spoken now has this subject. It is never refused, since it has happened.</summary>
    [GenerateSerializer, Immutable, Alias("conversations.link")]
    public sealed record Link(MemberId Member, LocalBody Body, string Subject, ThreadId Thread) : ConversationCommand;

    /// <summary>Undoes a link. What they said while the thread had this subject still counts.</summary>
    [GenerateSerializer, Immutable, Alias("conversations.unlink")]
    public sealed record Unlink(MemberId Member, ThreadId Thread) : ConversationCommand;

    /// <summary>The member has read the warning and goes on.</summary>
    [GenerateSerializer, Immutable, Alias("conversations.take-note")]
    public sealed record TakeNote : ConversationCommand;
}
