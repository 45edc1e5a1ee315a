namespace CalCities.Collab.Threads.Writing;

/// <summary>Turns one person's drafts into commands, and decides which stance each of her posts is marked with.</summary>
internal readonly struct DraftWriter(ThreadView view, Viewer writer)
{
    private Stance PresentStance => view.StanceForPostBy(writer);

    /// <param name="meeting">Set if she writes on a meeting's page.</param>
    public ThreadCommand.Post ToPost(Draft draft, InMeeting? meeting) => draft.ToPost(PresentStance) with { During = meeting?.Meeting };

    public ThreadCommand.Edit ToEdit(Draft draft, PostId post) => new(post, draft.Text, draft.Mentions)
    {
        Stance = StanceForEdit(draft, post),

        // The hub refuses the edit if the post has been edited elsewhere since this revision.
        Revision = draft.Replaces,
    };

    /// <summary>
    /// If she has changed her stance since she wrote a post, its editor has a checkbox that puts her present stance on it. This is
    /// that stance, or None if the editor has no checkbox.
    /// </summary>
    public Stance StanceToOfferFor(PostView post)
    {
        var showsEarlierStance = post.Stance != Stance.Question && post.Stance != PresentStance;
        return showsEarlierStance ? PresentStance : Stance.None;
    }

    /// <summary>An edit says which stance its new text has. Null is for a post that can't have one.</summary>
    private Stance? StanceForEdit(Draft draft, PostId id)
    {
        var post = view.Find(id);
        var mayTakeStance = ThreadRights.MayTakeStance(writer.Profile, view.Head!.Group);
        if (post is null || post.Stance == Stance.Question || !mayTakeStance)
            return null;

        // The draft has a stance only if she checked the box. That counts unless she has changed her stance yet again.
        var hasCheckedBox = draft.Stance != Stance.None;
        var isStillOffered = draft.Stance == StanceToOfferFor(post);
        return hasCheckedBox && isStillOffered ? draft.Stance : post.Stance;
    }
}
