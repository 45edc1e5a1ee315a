namespace CalCities.Collab.Threads.Writing;

internal static class DraftCommands
{
    /// <summary>The command that makes a new post of a draft. Unless it is a question, the post has its writer's stance.</summary>
    public static ThreadCommand.Post ToPost(this Draft draft, Stance writersStance)
    {
        var stance = draft.Stance == Stance.Question ? Stance.Question : writersStance;
        return new ThreadCommand.Post(draft.Post, draft.InReplyTo, draft.Quote, stance, draft.Text, draft.Mentions)
        {
            Attachments = draft.Attachments,
        };
    }
}
