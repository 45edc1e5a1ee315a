using CalCities.Collab.Bills;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>The rules of opening a thread, and of closing it again.</summary>
internal static class OpeningRules
{
    public static Decision<ThreadEvent> Open(ThreadCommand.Open c, Actor.Person by, DecisionContext context)
    {
        if (context.GetFact<GroupFact>(c.Group.Stream) is not { HasEnded: false } group)
            return ThreadRefusals.NoSuchGroup;
        if (!ThreadRights.MayWrite(by.Profile, c.Group))
            return ThreadRefusals.NoSeat;

        // A thread need not be about a bill.
        var bill = c.Bill is { } billId ? context.GetFact<BillFact>(billId.Stream) : null;
        if (bill?.ValidateNotRenumbered() is { } refusal)
            return refusal;
        if (c.Bill is not null && bill is null)
            return ThreadRefusals.NoSuchBill;

        var title = PlainText.Line(c.Title);
        if (!PlainText.Fits(title, ThreadDecider.MaxTitleLength))
            return ThreadRefusals.BadTitle;

        var byline = Byline.Of(by.Profile, c.Group);
        var opened = new ThreadEvent.Opened(byline, c.Group, group.Name, c.Bill, bill?.Number, title, c.Readers)
        {
            IsForAgenda = c.IsForAgenda,
            ForItem = c.ForItem,
        };
        if (c.FirstPost is null)
            return opened;

        // The first post is checked against the state that the thread will have. If the post is refused, no thread is opened.
        var book = ThreadFold.NewBook(opened, by.Member);
        var firstPost = PostRules.Post(book, c.FirstPost, by, context);
        if (firstPost.Refusal is not null)
            return firstPost;
        return Decision<ThreadEvent>.Accept([opened, .. firstPost.Events]);
    }

    /// <summary>Closing a thread that is already closed can still change its stated outcome.</summary>
    public static Decision<ThreadEvent> Close(DiscussionThread state, ThreadCommand.Close c, Actor.Person by)
    {
        var alreadyClosed = state as DiscussionThread.Closed;
        var hasOutcome = c.Outcome is not null;
        var outcome = PlainText.Line(c.Outcome);
        if (outcome.Length > ThreadDecider.MaxOutcomeLength)
            return ThreadRefusals.OutcomeTooLong;

        // Replaces is the outcome that the sender saw. Someone else may have saved another since.
        if (hasOutcome && alreadyClosed is not null && Edits.WouldOverwrite(c.Replaces, alreadyClosed.Outcome, outcome))
            return Edits.SavedMeanwhile;

        var byline = ThreadDecider.BylineOf(ThreadDecider.BookOf(state), by);
        var earlierOutcome = alreadyClosed?.Outcome ?? "";
        ImmutableArray<ThreadEvent> events = [];
        if (alreadyClosed is null)
            events = events.Add(new ThreadEvent.Closed(byline));
        if (hasOutcome && outcome != earlierOutcome)
            events = events.Add(new ThreadEvent.OutcomeStated(byline, outcome));
        return Decision<ThreadEvent>.Accept(events);
    }
}
