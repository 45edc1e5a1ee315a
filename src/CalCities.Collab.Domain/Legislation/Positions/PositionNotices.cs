using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Positions;

/// <summary>Tells of the league's position on a bill, that it has gone stale, and how the bill ended.</summary>
public sealed class PositionNotices : INoticeRules<PositionEvent, PositionView>
{
    public static readonly NoticeType Taken = new("position-taken", InboxKind.Bills, NoticeType.AnyMember) { CoversWholeLog = true };
    public static readonly NoticeType Decided = new("debated-bill-decided", InboxKind.Bills, NoticeType.AnyMember);
    public static readonly NoticeType Answered = new("recommendation-answered", InboxKind.Results, NoticeType.AnyMember);
    public static readonly NoticeType Stale = new("position-stale", InboxKind.Reviews, NoticeType.AnyMember);
    public static readonly NoticeType Outcome = new("bill-outcome", InboxKind.Outcomes, NoticeType.AnyMember) { CoversWholeLog = true };

    private const string PositionKey = "position", StaleKey = "stale", OutcomeKey = "outcome";

    public static int Version => 3;

    public static IEnumerable<NoticeAction> When(Recorded<PositionEvent> recorded, PositionView view)
    {
        var bill = new BillId(recorded.Stream.Key);
        var subject = SubjectId.Of(bill.Stream);
        // Staff may enter what was decided long ago, which is no news.
        var oldest = BillNews.OldestOn(California.Day(recorded.Time));
        var said = recorded.Event is PositionEvent.EntryTakenBack taken ? taken.Said : recorded.Version;
        var changed = view.Entries.FirstOrDefault(word => word.Said == said);
        var actions = recorded.Event switch
        {
            PositionEvent.TakenUnderPolicy e => ShowInForce(e.Words, PositionEntry.Basis(e.Words, body: null)),
            PositionEvent.Resolved { By.Power: GroupPower.Decides } e =>
                ShowInForce(e is { Standing: ResolutionStatus.Adopted, IsRedated: false } ? e.Words : null,
                    e.IsFromPaper ? $"{e.By.Name}, {DecisionWords.FromPaper}" : e.By.Name),
            PositionEvent.DecisionEntered { By.Power: GroupPower.Decides } e => ShowInForce(e.Day >= oldest ? e.Words : null, e.By.Name),
            PositionEvent.EntryTakenBack => ShowInForce(null, ""),
            PositionEvent.Inherited { Word: var word } => ShowInForce(
                changed == view.InForce && word.Import is null && California.Day(word.At) >= oldest ? word.Words : null,
                PositionEntry.Basis(word.Words, word.By?.Name)),
            PositionEvent.WentStale { IsQuiet: false } e => [new Retract(subject, StaleKey), AskForReview(bill, view, e)],
            PositionEvent.Concluded e => NotifyOutcome(bill, e, AreaFollowers(bill, view)),
            // That it had ended was a mistake. A bill's own notice of its end has the ending's name as its key.
            PositionEvent.Resumed =>
                new[] { OutcomeKey, nameof(Ending.Adopted), nameof(Ending.NotAdopted) }.Select(key => new Withdraw(subject, key)),
            _ => [],
        };
        actions = NotifyCommittees(bill, view, changed, oldest).Concat(actions);
        return view.Staleness is not null && !view.NeedsReview ? actions.Append(new Retract(subject, StaleKey)) : actions;

        // Followers see only the position in force. When that is taken back, they are told, and see the one before it again.
        IEnumerable<NoticeAction> ShowInForce(MotionWords? words, string by)
        {
            if (words?.Position is not null)
            {
                var sentence = $"The league took a position on {view.Number}.";
                var excerpt = Notice.Shorten($"{words.InWords()} ({by})");
                var notice = About(bill, view.Number, Taken, sentence) with { Excerpt = excerpt, Key = KeyOf(changed!) };
                var followers = Audiences.FollowersOf(subject).Plus(AreaFollowers(bill, view));
                if (changed!.Origin is { } origin)
                    followers = followers.Except(Audiences.FollowersOf(origin.Measure.Stream));
                yield return new Notify(followers, notice) { IncludesActor = true, Claim = words.InWords() };
                if (changed is { By: { } body, Origin: null })
                {
                    // A body that voted in the hub has its meeting's notice of the result.
                    var told = changed.IsEntered ? followers : followers.Plus(Audiences.SeatsOf(body.Group));
                    var decided = notice with { Type = Decided, Key = $"{notice.Key}/participants" };
                    yield return new Notify(Audiences.ParticipantsIn(bill).Except(told), decided) { Claim = words.InWords() };
                }
            }

            if (changed is { Standing: not ResolutionStatus.Adopted })
                yield return new Withdraw(subject, KeyOf(changed));
            foreach (var replaced in view.Entries.Where(word => word.Standing == ResolutionStatus.Adopted && word != view.InForce))
                yield return new Retract(subject, KeyOf(replaced));
            if (view.InForce is { } inForce)
                yield return new Restore(subject, KeyOf(inForce));
        }
    }

    /// <summary>A committee's chairs hear how the Board answered its recommendation, and if that answer is taken back.</summary>
    private static IEnumerable<NoticeAction> NotifyCommittees(BillId bill, PositionView view, PositionEntry? answer, DateOnly oldest)
    {
        if (answer is not { By: { Power: GroupPower.Decides } by, Import: null, Origin: null })
            yield break;
        var (subject, key) = (SubjectId.Of(bill.Stream), $"answer/{IdOf(answer)}");
        var isAdopted = answer.Standing == ResolutionStatus.Adopted;
        // Where the answer still stands, the claims below take the withdrawal's place.
        yield return new Withdraw(subject, key);
        if (!isAdopted && answer.Standing != ResolutionStatus.Rejected)
            yield break;
        var sentence = $"{DecisionWords.Of(by.Name, isAdopted, isPosition: true, isFinal: true)} "
            + $"“{InWords(answer.Words.Position!.Value)}” on {view.Number}{(answer.IsFromPaper ? $" ({DecisionWords.FromPaper})" : "")}.";
        foreach (var recommended in view.OfCommittees.Where(word => Answers(view, answer, word)))
        {
            var excerpt = Notice.Shorten($"{recommended.By!.Name} had recommended “{recommended.Words.InWords()}”.");
            var notice = About(bill, view.Number, Answered, sentence) with { Excerpt = excerpt, Key = $"{key}/{recommended.By.Group}" };
            var chairs = California.Day(answer.At) < oldest ? Audience.Nobody : Audiences.ChairsOf(recommended.By.Group);
            yield return new Notify(chairs, notice) { Claim = sentence };
        }
    }

    /// <summary>The first meeting that takes a position after a recommendation answers it. So does a vote against its very words.</summary>
    private static bool Answers(PositionView view, PositionEntry answer, PositionEntry recommended) =>
        recommended.Standing == ResolutionStatus.Adopted && recommended.At <= answer.At
        && (answer.Standing == ResolutionStatus.Adopted || answer.Words == recommended.Words)
        && !view.Entries.Any(word => word is { By.Power: GroupPower.Decides, Standing: ResolutionStatus.Adopted }
            && word.At >= recommended.At && word.At < answer.At && (word.IsEntered || word.By.Meeting != answer.By!.Meeting));

    private static Notify AskForReview(BillId bill, PositionView view, PositionEvent.WentStale e)
    {
        var sentence = e.IsReplaced
            ? $"{view.Number} became a different bill after the league took its position. Bring it before the body again."
            : $"{view.Number} was amended after the league took its position. Check whether the position still applies.";
        var word = view.InForce!;
        if (word.Origin is { } origin && view.Confirmed is null && !e.IsReplaced)
            sentence = $"The league took its position on {origin.Measure.Number}. Check whether it applies to the text of {view.Number}.";
        var excerpt = Notice.Shorten($"{word.Words.InWords()} ({PositionEntry.Basis(word.Words, word.By?.Name)})");
        var notice = About(bill, view.Number, Stale, sentence) with { Excerpt = excerpt, Key = StaleKey };
        return new(Audiences.Staff.Plus(Audiences.ChairsOf(view.Body)), notice) { IncludesActor = true };
    }

    /// <summary>To everyone who took part, in place of the bill's own notice. A city's writers also hear its position.</summary>
    private static IEnumerable<NoticeAction> NotifyOutcome(BillId bill, PositionEvent.Concluded e, Audience areaFollowers)
    {
        var participants = Audiences.ParticipantsIn(bill);
        var league = e.Asked is { Words.Position: { } asked }
            ? $"The league’s position was {InWords(asked)} ({PositionEntry.Basis(e.Asked.Words, e.Asked.Body)})."
            : "The league had taken no position on its final text.";
        var sentence = $"{e.Number}, which you worked on, {InWords(e.End)}.";
        var notice = About(bill, e.Number, Outcome, sentence);
        yield return new Retract(notice.Subject, e.End.ToString(), participants);
        yield return new Retract(notice.Subject, NoticeKeys.LetterReminders);
        foreach (var position in Enum.GetValues<Position>())
        {
            var excerpt = $"{league} Your city’s was {InWords(position)}. {e.Words}";
            yield return NotifyEnd(Audiences.WritersOn(bill, position).Linked(), position.ToString(), notice with { Excerpt = excerpt });
        }

        yield return NotifyEnd(participants, "participants", notice with { Excerpt = $"{league} {e.Words}" });
        if (e.Asked is not null)
        {
            var inArea = About(bill, e.Number, Taken, $"{e.Number}, in an area that you follow, {InWords(e.End)}.");
            var others = areaFollowers.Except(Audiences.FollowersOf(notice.Subject));
            yield return NotifyEnd(others, "area", inArea with { Excerpt = league }) with { IncludesActor = false };
        }

        Notify NotifyEnd(Audience to, string key, Notice worded) =>
            new(to, worded with { Key = $"{OutcomeKey}/{key}" }) { IncludesActor = true, Claim = e.End.ToString(), IsUpdate = true };
    }

    /// <summary>A bill is also in the area of each committee that has voted on it.</summary>
    private static Audience AreaFollowers(BillId bill, PositionView view) => view.OfCommittees.Aggregate(
        Audiences.AreasOf(bill).Linked(), (all, word) => all.Plus(Audiences.FollowersOf(SubjectId.OfArea(word.By!.Group))));

    private static string InWords(Position position) => new MotionWords(position, "", "").InWords();

    private static string InWords(Ending end) => end switch
    {
        Ending.Chaptered => "was chaptered",
        Ending.Vetoed => "was vetoed",
        Ending.Adopted => "was adopted",
        Ending.NotAdopted => "was not adopted",
        _ => "died",
    };

    private static Notice About(BillId bill, string number, NoticeType type, string sentence) =>
        new(type, SubjectId.Of(bill.Stream), number, sentence, $"/bills/{bill}");

    private static string KeyOf(PositionEntry word) => $"{PositionKey}/{IdOf(word)}";

    /// <summary>A motion keeps its id when its vote is corrected or taken again.</summary>
    private static string IdOf(PositionEntry word) => word is { IsEntered: false, By: { } by }
        ? FormattableString.Invariant($"{by.Meeting}/{by.Motion}/{by.Item}")
        : FormattableString.Invariant($"{(word.Origin is { } origin ? $"{origin.Measure}/" : "")}{word.Origin?.Said ?? word.Said}");
}
