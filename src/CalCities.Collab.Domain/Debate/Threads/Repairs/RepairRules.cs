using CalCities.Collab.Bills;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>Someone who has taken part in a thread, and their council or commission.</summary>
public sealed record CouncilSpeaker(MemberId Member, LocalBody Body);

/// <summary>
/// What the dispatcher found before a thread's bill is set: its speakers, and whether they complete a majority on that bill.
/// </summary>
public sealed record SpeakersFact(ImmutableArray<CouncilSpeaker> Speakers, bool HasMajority) : Fact;

/// <summary>The rules for a thread that was started in the wrong place, or twice.</summary>
internal static class RepairRules
{
    public static Decision<ThreadEvent> SetBill(ThreadBook book, ThreadCommand.SetBill c, Actor.Person by, DecisionContext context)
    {
        if (HeadRules.Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (c.Bill == book.About.Bill)
            return Decision<ThreadEvent>.Accept();
        var bill = c.Bill is { } id ? context.GetFact<BillFact>(id.Stream) : null;
        if (bill?.ValidateNotRenumbered() is { } renumbered)
            return renumbered;
        if (c.Bill is not null && bill is null)
            return ThreadRefusals.NoSuchBill;
        if (!book.Submissions.IsEmpty)
            return RepairRefusals.HasMotionOnAgenda;
        if (HasPositionMotion(book))
            return RepairRefusals.HasPositionMotion;
        var (speakers, hasMajority) = context.GetFact<SpeakersFact>(context.To) ?? new([], HasMajority: false);
        if (hasMajority && !c.IsWarned)
            return RepairRefusals.MajorityHasSpoken;
        return new ThreadEvent.BillSet(ThreadDecider.BylineOf(book, by), book.About.Bill, c.Bill, bill?.Number, speakers, hasMajority);
    }

    /// <summary>It is the same matter under another number, so its motions stand.</summary>
    public static Decision<ThreadEvent> FollowMeasure(DiscussionThread state, ThreadCommand.FollowMeasure c, DecisionContext context)
    {
        // People get the same answer whether or not the thread exists.
        if (state is DiscussionThread.Unopened || !ThreadRights.FollowMeasure.Allows(Relations.Of(context.Actor)))
            return ThreadRefusals.NoSuchThread;
        var book = ThreadDecider.BookOf(state);
        if (book.About.Bill != c.From || (c.IsReturn && book.EarlierBill != c.To))
            return Decision<ThreadEvent>.Accept();
        var (speakers, hasMajority) = context.GetFact<SpeakersFact>(context.To) ?? new([], HasMajority: false);
        return new ThreadEvent.BillSet(c.By, c.From, c.To, c.To.Number!.ToString(), speakers, hasMajority) { IsRenumbering = !c.IsReturn };
    }

    public static Decision<ThreadEvent> Move(ThreadBook book, ThreadCommand.Move c, Actor.Person by, DecisionContext context)
    {
        if (HeadRules.Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (c.Group == book.About.Group)
            return Decision<ThreadEvent>.Accept();
        if (context.GetFact<GroupFact>(c.Group.Stream) is not { HasEnded: false } group)
            return ThreadRefusals.NoSuchGroup;
        if (!ThreadRights.MayWrite(by.Profile, c.Group))
            return RepairRefusals.NoSeatThere;
        if (WouldWiden(book, by.Member))
            return RepairRefusals.WouldWidenReaders;
        if (!book.Submissions.IsEmpty)
            return RepairRefusals.HasMotionOnAgenda;
        if (HasPositionMotion(book) && group.Power is not (GroupPower.Recommends or GroupPower.Decides))
            return RepairRefusals.HasPositionMotion;
        var line = ThreadDecider.BylineOf(book, by);
        var stopped = book.Requests.Select(request => new ThreadEvent.AskingStopped(request.Question, line));
        return Decision<ThreadEvent>.Accept([.. stopped, new ThreadEvent.Moved(line, book.About.Group, c.Group, group.Name)]);
    }

    public static Decision<ThreadEvent> CloseAsDuplicate(
        DiscussionThread state, ThreadCommand.CloseAsDuplicate c, Actor.Person by, DecisionContext context)
    {
        var book = ThreadDecider.BookOf(state);
        if (HeadRules.Forbidden(book, by) is { } forbidden)
            return forbidden;
        var original = c.Of.Stream == context.To ? null : context.GetFact<ThreadFact>(c.Of.Stream);
        if (original is not { IsDuplicate: false, IsRemoved: false } || !original.MayBeReadBy(by.Profile))
            return RepairRefusals.NoOriginal;
        return AfterClosing(state, new ThreadEvent.DuplicateMarked(ThreadDecider.BylineOf(book, by), c.Of));
    }

    public static Decision<ThreadEvent> Remove(DiscussionThread state, Actor.Person by)
    {
        var book = ThreadDecider.BookOf(state);
        if (HeadRules.Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (book.About.IsRemoved)
            return Decision<ThreadEvent>.Accept();
        if (book.Posts.Values.Any(post => post.State != PostState.Withdrawn) || book.Proposals.Any(motion => motion.WithdrawnBy is null)
            || book.Polls.Any(poll => poll.OpenChoices.Any()))
            return RepairRefusals.NotEmpty;
        return AfterClosing(state, new ThreadEvent.Removed(ThreadDecider.BylineOf(book, by)));
    }

    /// <summary>A starter undoes her own repair, but never a chair's closing.</summary>
    public static Decision<ThreadEvent> Reopen(ThreadBook book, Actor.Person by)
    {
        var right = book.About.IsDuplicate || book.About.IsRemoved ? ThreadRights.UndoClosing : ThreadRights.Chair;
        if (right.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, book.ClosedBy!.Value)) is { } forbidden)
            return forbidden;
        var reopened = new ThreadEvent.Reopened(ThreadDecider.BylineOf(book, by));
        return book.About.IsRemoved ? Decision<ThreadEvent>.Accept([reopened, new ThreadEvent.Restored(reopened.By)]) : reopened;
    }

    /// <summary>Even where all members read, the new group's chairs and clerk would get what was taken down.</summary>
    private static bool WouldWiden(ThreadBook book, MemberId mover)
    {
        if (book.Participants.All(writer => writer == mover.Value))
            return false;
        return book.About.Readers != Readers.AllMembers || book.Proposals.Any(motion => motion.WithdrawnBy is not null)
            || book.Posts.Values.Any(post => post.State != PostState.Standing || post.Attachments.Length < post.AttachmentsEver.Length);
    }

    private static bool HasPositionMotion(ThreadBook book) =>
        book.Proposals.Any(motion => motion is { WithdrawnBy: null, Words.Position: not null });

    private static Decision<ThreadEvent> AfterClosing(DiscussionThread state, ThreadEvent happened) =>
        state is DiscussionThread.Open
            ? Decision<ThreadEvent>.Accept([new ThreadEvent.Closed(((ISigned)happened).By), happened])
            : happened;
}
