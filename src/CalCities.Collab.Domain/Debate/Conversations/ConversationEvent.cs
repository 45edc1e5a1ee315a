namespace CalCities.Collab.Conversations;

/// <summary>Everything that can have happened in a council's part of a conversation. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record ConversationEvent
{
    [Kind("conversations.entered.v1")]
    public sealed record Entered(MemberId Member, LocalBody Body, string Subject, CommandId Act) : ConversationEvent;

    [Kind("conversations.stayed.v1")]
    public sealed record Stayed(MemberId Member, CommandId Act) : ConversationEvent;

    [Kind("conversations.left.v1")]
    public sealed record Left(MemberId Member, CommandId Act) : ConversationEvent;

    [Kind("conversations.note-taken.v1")]
    public sealed record NoteTaken(MemberId Member) : ConversationEvent;

    /// <summary>They have spoken in a thread that got this subject later. That counts as an act that stays under way.</summary>
    [Kind("conversations.linked.v1")]
    public sealed record Linked(MemberId Member) : ConversationEvent;

    /// <summary>The last such thread has lost this subject again.</summary>
    [Kind("conversations.unlinked.v1")]
    public sealed record Unlinked(MemberId Member) : ConversationEvent;
}
