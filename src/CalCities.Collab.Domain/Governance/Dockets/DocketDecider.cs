using System.Diagnostics;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Dockets;

/// <summary>
/// The rules of a docket: what enters goes on the next agenda that is still open, at once or when one is opened, exactly once. There it is kept in sight until that
/// meeting is over: what the meeting didn't deal with goes on the next.
/// </summary>
public sealed class DocketDecider : IDecider<DocketView, DocketCommand, DocketEvent>
{
    /// <summary>As long as an agenda.</summary>
    public const int MaxWaiting = 200;

    public static DocketView Initial => DocketView.Nothing;

    public static Decision<DocketEvent> Decide(DocketView state, DocketCommand command, DecisionContext context)
    {
        switch (command)
        {
            case DocketCommand.Strike c:
                return DocketMoves.Strike(state, c, context);
            case DocketCommand.AddToAgenda c:
                return DocketMoves.AddToAgenda(state, c, context);

            case not DocketCommand.Strike when DocketRights.Manage.Validate(Relations.Of(context.Actor)) is { } refusal:
                return refusal;
            case DocketCommand.Enter { StandsAgain: true } c when DocketCorrections.IsDone(state, c.Source):
                return Decision<DocketEvent>.Accept([.. Replaced(state, c)]);
            // An open agenda is told again: its keepers may have taken it off there.
            case DocketCommand.Enter c when state.Entries.Any(entry => entry.Source == c.Source && !entry.IsWithdrawn && IsSame(entry.Item, c.Item) && !(entry.Meeting is { } on && state.Agendas.ContainsKey(on.Value))):
                return Decision<DocketEvent>.Accept();
            case DocketCommand.Enter c when state.OnAgenda(c.Source) is { Meeting: { } at } placed && !IsTakenOff(placed, c):
                return Decision<DocketEvent>.Accept([.. Replaced(state, c), new DocketEvent.Placed(placed.Entry, at, c.Item) { Source = c.Source }]);
            case DocketCommand.Enter when state.Waiting.Count() >= MaxWaiting:
                return DocketRefusals.Full;
            case DocketCommand.Enter c:
                var entered = new DocketEvent.Entered(state.LastEntry + 1, c.Source, c.Item) { From = c.From };
                DocketEvent[] forgotten = state.OnAgenda(c.Source) is { } old ? [new DocketEvent.Struck(old.Entry, null)] : [];
                var outdated = c.From is null || c.Item.Referral is not null ? [] : DocketCorrections.Outdate(state, c.Source);
                return Place(state, context, [.. outdated, .. forgotten, .. Replaced(state, c), .. Overtaken(state, c), entered]);
            case DocketCommand.Withdraw c:
                return Decision<DocketEvent>.Accept(
                [
                    .. DocketCorrections.Outdate(state, c.Source),
                    .. from entry in state.Entries
                       where IsFrom(entry, c.Source) && (entry.Meeting == c.DecidedIn || !IsSame(entry.Item, c.OnAgenda))
                       select entry.Meeting is { } at && at != c.DecidedIn ? (DocketEvent)new DocketEvent.Withdrawn(entry.Entry, entry.Source, at, c.OnAgenda) : new DocketEvent.Struck(entry.Entry, null),
                ]);
            case DocketCommand.OpenAgenda c:
                return state.Agendas.TryGetValue(c.Meeting.Value, out var known) && known == c.Starts ? Decision<DocketEvent>.Accept()
                    : Place(state, context, [new DocketEvent.AgendaOpened(c.Meeting, c.Starts)]);
            case DocketCommand.MoveAgenda c when state.Posted.TryGetValue(c.Meeting.Value, out var posted) && posted != c.Starts:
                return new DocketEvent.AgendaPosted(c.Meeting) { Starts = c.Starts };

            case DocketCommand.MoveAgenda c:
                return !state.Agendas.TryGetValue(c.Meeting.Value, out var before) || before == c.Starts ? Decision<DocketEvent>.Accept()
                    : Place(state, context, [new DocketEvent.AgendaOpened(c.Meeting, c.Starts)]);
            case DocketCommand.CloseAgenda c:
                return !state.Agendas.ContainsKey(c.Meeting.Value) ? Decision<DocketEvent>.Accept() : new DocketEvent.AgendaPosted(c.Meeting);
            case DocketCommand.MoveItem c:
                return DocketMoves.MoveItem(state, c);

            case DocketCommand.Defer c:
                if (state.OnAgenda(c.Source) is not { } removed || removed.Meeting != c.From)
                    return Decision<DocketEvent>.Accept();
                if (removed.IsWithdrawn)
                    return new DocketEvent.Struck(removed.Entry, null);
                return Place(state, context, [new DocketEvent.Deferred(removed.Entry, c.From)]);

            case DocketCommand.RecallItem c:
                return DocketMoves.RecallItem(state, c);

            case DocketCommand.EndMeeting c:
                return EndMeeting(state, c) is { IsEmpty: false } ended ? Place(state, context, ended) : Decision<DocketEvent>.Accept();

            case DocketCommand.CorrectMeeting c:
                return Place(state, context, DocketCorrections.Of(state, c));

            default:
                throw new UnreachableException($"No rule for {command.GetType().Name}.");
        }
    }

    public static DocketView Fold(DocketView state, Recorded<DocketEvent> recorded) => DocketView.Fold(state, recorded);

    /// <summary>A conference can recall its resolution also where a committee's referral brought it, but not the Assembly's.</summary>
    private static bool IsFrom(DocketEntry entry, string source) => entry.Source == source
        || (entry.Item.Resolution is { IsPastAssembly: false } text && ResolutionText.SourceOf(text.Conference, text.Number) == source);

    /// <summary>The Assembly's referral of a resolution takes the place of any earlier way by which it came here.</summary>
    private static IEnumerable<DocketEvent> Overtaken(DocketView state, DocketCommand.Enter c) =>
        c.Item.Resolution is { IsPastAssembly: true } text
            ? state.Entries.Where(entry => IsFrom(entry, ResolutionText.SourceOf(text.Conference, text.Number)) && entry.Source != c.Source)
                .SelectMany(entry => DocketMoves.Forget(entry, settledIn: null))
            : [];

    /// <summary>A proposed motion or resolution that is sent again starts over: the agenda that it left may have been posted.</summary>
    private static bool IsTakenOff(DocketEntry entry, DocketCommand.Enter c) =>
        entry.IsWithdrawn && (c.Item.Proposed is not null || c.Item.Resolution is not null);

    /// <summary>The body is asked only for a committee's last recommendation on a bill.</summary>
    private static IEnumerable<DocketEvent> Replaced(DocketView state, DocketCommand.Enter c) =>
        from entry in state.Entries
        where entry.Source != c.Source && !entry.IsWithdrawn && entry.Item.Bill == c.Item.Bill && IsOfSameCommittee(entry, c)
        select entry.Meeting is not { } at ? (DocketEvent)new DocketEvent.Struck(entry.Entry, null)
            : new DocketEvent.Withdrawn(entry.Entry, entry.Source, at, entry.Item.ReplacedBy(c.Item));

    /// <summary>
    /// Entries of released hubs name no committee, and can be told only by their title. Only recommendations replace one another.
    /// </summary>
    private static bool IsOfSameCommittee(DocketEntry entry, DocketCommand.Enter c)
    {
        if (entry.Item.Referral is not null || c.Item.Referral is not null)
            return false;
        if ((AgendaItem.PolicyCommitteeOf(entry.Source) ?? AgendaItem.PolicyCommitteeOf(c.Source)) is not null)
            return false;
        if (entry.Item.Proposed is not null || c.Item.Proposed is not null || c.Item.Resolution is not null)
            return false;
        return entry.From is { } committee ? committee == c.From : entry.Item.Title == c.Item.Title;
    }

    /// <summary>
    /// What was left comes back as its keepers had written it, with what is recommended now, unless what it rests on is gone, it waits
    /// elsewhere already, or the meeting settled it.
    /// </summary>
    private static ImmutableArray<DocketEvent> EndMeeting(DocketView state, DocketCommand.EndMeeting c)
    {
        var settled = state.Entries.Where(entry => !entry.IsWithdrawn && (c.Adopted ?? []).Any(one => Settles(one, entry))).ToList();
        var isKnown = state.Agendas.ContainsKey(c.Meeting.Value) || state.Posted.ContainsKey(c.Meeting.Value)
            || state.Entries.Any(entry => entry.Meeting == c.Meeting);
        if (!isKnown && c.Left.IsEmpty && settled.Count == 0)
            return [];
        var comesBack = c.Left.Where(left => !state.Entries.Any(entry => entry.Source == left.Source
            && (entry.IsWithdrawn || entry.Meeting != c.Meeting || settled.Contains(entry)
                || (c.IsCancelled && IsSame(entry.Item, left.Text)))));
        return
        [
            .. settled.Where(entry => entry.Meeting != c.Meeting).SelectMany(entry => DocketMoves.Forget(entry, settledIn: c.Meeting)),
            .. from entry in state.Entries.Except(settled)
               where entry is { From: not null, IsWithdrawn: false } && (c.WithoutVote ?? []).Contains(entry.Source, StringComparer.Ordinal)
               select new DocketEvent.EndedWithoutVote(entry.From!.Value, c.Meeting, entry.Item.Title),
            new DocketEvent.AgendaClosed(c.Meeting, c.IsCancelled),
            .. comesBack.Select((left, i) => EnteredAgain(state, left, state.LastEntry + 1 + i)),
        ];
    }

    /// <summary>Any item on a bill shows the Board what each committee recommends, so its position answers them all.</summary>
    internal static bool Settles(AdoptedWords adopted, DocketEntry entry)
    {
        if (adopted.Bill != entry.Item.Bill || adopted.At < entry.At)
            return false;
        if (entry.Item.Proposed is [var motion])
            return adopted.Words.Settles(motion.Words);
        return entry is { From: not null, Item.Referral: null } && adopted.Words.Position is not null;
    }

    private static DocketEvent.Entered EnteredAgain(DocketView state, AgendaItem left, int entry)
    {
        var (known, text) = (state.OnAgenda(left.Source!), left.Text);
        if (known is not null && text.Recommends is null)
            text = text with { Recommends = known.Item.Recommends, Print = known.Item.Print };
        return new(entry, left.Source!, text) { From = known?.From, Since = known?.At };
    }

    private static bool IsSame(ItemText one, ItemText other) => Kinds.Write(one) == Kinds.Write(other);

    /// <summary>After this, all that waits goes on the next open agenda, if there is one.</summary>
    private static Decision<DocketEvent> Place(DocketView state, DecisionContext context, ImmutableArray<DocketEvent> happened)
    {
        var after = happened.Aggregate(state,
            (now, next) => Fold(now, new Recorded<DocketEvent>(default, 0, 0, default, 0, new ActorName(null, null), context.Time, next)));
        var open = after.Agendas.Where(agenda => agenda.Value > context.Time).OrderBy(agenda => agenda.Value)
            .Select(agenda => new MeetingId(agenda.Key)).ToList();
        var placed = from entry in after.Waiting
                     from meeting in open.Except(entry.RemovedFrom).Take(1)
                     select new DocketEvent.Placed(entry.Entry, meeting, entry.Item) { Source = entry.Source };
        return Decision<DocketEvent>.Accept([.. happened, .. placed]);
    }
}
