using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>
/// The rules of a meeting: its agenda here, the roll, the floor and the votes in the other parts of this class. Who may do what: <see cref="MeetingRights"/>;
/// what is in order when: the body's own rule set.
/// </summary>
public sealed partial class MeetingDecider : IDecider<Meeting, MeetingCommand, MeetingEvent>
{
    /// <summary>Two lines on a phone.</summary>
    public const int MaxTitleLength = 160;

    public const int MaxPlaceLength = 300;
    public const int MaxReasonLength = 300;
    public const int MaxNameLength = 120;

    /// <summary>A motion as a clerk reads it aloud.</summary>
    public const int MaxWordsLength = 1_000;

    /// <summary>Three times the longest agenda of a policy committee; an assembly's consent calendar.</summary>
    public const int MaxItems = 200;

    public const int MaxAttachments = 12;

    /// <summary>Postings that are kept to lay side by side; all are in the log.</summary>
    public const int MaxPostings = 12;

    /// <summary>A hearing room's public comment.</summary>
    public const int MaxSpeakers = 300;

    /// <summary>More than stand for any office.</summary>
    public const int MaxNominees = 50;

    /// <summary>More than speak in a day.</summary>
    public const int MaxSpoken = 1_000;

    public const int MinSpeechSeconds = 10;
    public const int MaxSpeechSeconds = 3_600;

    private static readonly ImmutableSortedSet<int> NoItems = [];

    private static readonly ImmutableSortedDictionary<int, Recusal> NoRecusals = ImmutableSortedDictionary<int, Recusal>.Empty;

    private static readonly ImmutableSortedDictionary<string, Choice> NoExceptions = ImmutableSortedDictionary.Create<string, Choice>(StringComparer.Ordinal);

    public static Meeting Initial => new Meeting.Unscheduled();

    public static int FoldVersion => 14;

    public static Decision<MeetingEvent> Decide(Meeting state, MeetingCommand command, Circumstances given) =>
        (given.Actor, command) switch
        {
            (_, MeetingCommand.ApproveMinutes or MeetingCommand.UndoApproval) => MeetingRights.Approve.Against(Relations.Of(given.Actor)) is { } refusal ? refusal : SettleMinutes(state, command),
            (Actor.Person person, _) => Decide(state, command, person, given),
            (Actor.Policy, MeetingCommand.TakeOver taken) => TakeOver(state, taken),
            (Actor.Policy, MeetingCommand.AddItem placed) => PlaceItem(state, placed, given),
            (Actor.Policy, MeetingCommand.ReviseItem revised) => ReviseItem(state, revised),
            (Actor.Policy, MeetingCommand.ReviseRoll) => ReviseRoll(state, given),
            _ => MeetingRefusals.OnlyPeople,
        };

    private static Decision<MeetingEvent> Decide(Meeting state, MeetingCommand command, Actor.Person by, Circumstances given) =>
        (state, command) switch
        {
            (Meeting.Sitting m, { On: not null })
                when Scene.Against(command, m.Session, MeetingRights.KeepRoll.Allows(ToChair(m, by))) is { } movedOn => movedOn,
            (Meeting.Unscheduled, MeetingCommand.Schedule c) => Schedule(c, by, given),
            (Meeting.Unscheduled, _) => MeetingRefusals.NoSuchMeeting,
            (_, MeetingCommand.Schedule) => MeetingRefusals.AlreadyScheduled,
            (_, MeetingCommand.TakeOver) => MeetingRefusals.OnlyByTabling,
            (_, MeetingCommand.ReviseRoll) => MeetingRefusals.OnlyByRoster,
            (_, MeetingCommand.ReviseItem) => MeetingRefusals.OnlyByDocket,
            (_, MeetingCommand.CorrectLine c) => CorrectLine(state, c, by),
            (Meeting.Cancelled or Meeting.Adjourned, _) => MeetingRefusals.HasEnded,

            (_, MeetingCommand.Rearrange or MeetingCommand.Cancel or MeetingCommand.AddItem or MeetingCommand.ChangeItem or MeetingCommand.MoveItem or MeetingCommand.RemoveItem or MeetingCommand.TableItem or MeetingCommand.PostAgenda)
                when MeetingRights.Keep.Against(by.Standing.To(PlanOf(state).Group)) is { } refusal => refusal,
            (_, MeetingCommand.Rearrange c) when !HasBegun(state) || (c.Starts == PlanOf(state).Starts && PlainText.Line(c.Title) == PlanOf(state).Title) => Rearrange(PlanOf(state), c, by, given),
            (_, MeetingCommand.Rearrange) => MeetingRefusals.BegunAlready,
            (_, MeetingCommand.Cancel c) when !HasBegun(state) => Reason(c.Reason) is { } reason ? new MeetingEvent.Cancelled(reason, Line(state, by)) { Group = PlanOf(state).Group, Unfinished = Unfinished(PlanOf(state), null) } : MeetingRefusals.BadReason,
            (_, MeetingCommand.Cancel) => MeetingRefusals.BegunAlready,
            (_, MeetingCommand.AddItem c) => AddItem(state, new MeetingCommand.AddItem(c.Item with { Print = null }), Line(state, by), given),
            (_, MeetingCommand.ChangeItem c) => ChangeItem(state, c, by, given),
            (_, MeetingCommand.MoveItem c) => MoveItem(state, c),
            (_, MeetingCommand.RemoveItem c) => Untouched(state, c.Item) is { } refusal ? refusal : new MeetingEvent.ItemRemoved(c.Item),
            (_, MeetingCommand.TableItem c) => TableItem(state, c, by, given),
            (_, MeetingCommand.PostAgenda) => PostAgenda(PlanOf(state), by, given),

            (_, MeetingCommand.OpenRoll c) when !HasBegun(state) => OpenRoll(PlanOf(state), c, by, given),
            (_, MeetingCommand.OpenRoll) => MeetingRefusals.BegunAlready,
            (Meeting.Planned, _) => MeetingRefusals.NotSitting,
            (Meeting.Sitting m, _) => Decide(m, command, by, given),

            _ => throw new UnreachableException($"No rule for {command.GetType().Name} in {state.GetType().Name}."),
        };

    private static Decision<MeetingEvent> Decide(Meeting.Sitting m, MeetingCommand command, Actor.Person by, Circumstances given) =>
        command switch
        {
            MeetingCommand.CheckIn c => CheckIn(m, c, by, given),
            MeetingCommand.StepOut c => Move(m, c.Seat, by, seat => seat.Attendance == Attendance.Present, new MeetingEvent.SteppedOut(c.Seat)),
            MeetingCommand.Return c => Move(m, c.Seat, by, seat => seat.Attendance == Attendance.SteppedOut, new MeetingEvent.Returned(c.Seat)),
            MeetingCommand.Leave c => Leave(m, c, by),
            MeetingCommand.Recuse c => Recuse(m, c, by),
            MeetingCommand.TakeBackRecusal c => TakeBackRecusal(m, c, by),

            MeetingCommand.TakeTheChair => TakeTheChair(m, by),
            MeetingCommand.NameProTem c => NameProTem(m, c, by),
            MeetingCommand.CallToOrder => CallToOrder(m, by),
            MeetingCommand.UndoCallToOrder => UndoCallToOrder(m, by),
            MeetingCommand.CloseRoll => CloseRoll(m, by),
            MeetingCommand.Resume => Preside(m, by, Voting.Move.Of(Act.Resume)) is { } refusal ? refusal : new MeetingEvent.Resumed(Line(m, by)),
            MeetingCommand.Adjourn => Preside(m, by, Voting.Move.Of(Act.Adjourn)) is { } refusal ? refusal : Adjourned(m, m.Session, by),
            MeetingCommand.Recess => Preside(m, by, Voting.Move.Of(Act.Recess)) is { } refusal ? refusal : new MeetingEvent.Recessed(Line(m, by)),
            _ when m.Session.Phase != Phase.InSession => MeetingRefusals.NotNow,

            MeetingCommand.CallItem c => CallItem(m, c, by),
            MeetingCommand.OpenStage c => OpenStage(m, c, by),
            MeetingCommand.FinishItem c => FinishItem(m, c, by),
            MeetingCommand.PullItem c => PullItem(m, c, by),
            MeetingCommand.Except c => Except(m, c, by),

            MeetingCommand.AskToSpeak c => AskToSpeak(m, c, by),
            MeetingCommand.AddSpeaker c => AddSpeaker(m, c, by),
            MeetingCommand.TakeOffList c => TakeOffList(m, c, by),
            MeetingCommand.Recognise c => Recognise(m, c, by, given),
            MeetingCommand.SkipSpeaker c => SkipSpeaker(m, c, by),
            MeetingCommand.LimitSpeeches c => Preside(m, by) is { } refusal ? refusal : c.Seconds is < MinSpeechSeconds or > MaxSpeechSeconds ? MeetingRefusals.BadSeconds
                : c.Seconds == m.Session.SpeechSeconds ? Decision<MeetingEvent>.Accept() : new MeetingEvent.SpeechesLimited(c.Seconds),
            MeetingCommand.ExtendTime c => Preside(m, by) is { } refusal ? refusal : m.Session.Speech is not { } speech ? MeetingRefusals.NobodySpeaks
                : c.Seconds is < MinSpeechSeconds or > MaxSpeechSeconds ? MeetingRefusals.BadSeconds
                // Added to what is left, or from now.
                : Math.Max(0, SecondsOf(speech, given.Time) - speech.Seconds) + c.Seconds is var more && speech.Seconds + more > MaxSpeechSeconds ? MeetingRefusals.BadSeconds
                : new MeetingEvent.TimeExtended(speech.Speaker.Speaker, more),
            MeetingCommand.EndSpeech => Preside(m, by) is { } refusal ? refusal : Ended(m, given) is { } ended ? ended : MeetingRefusals.NobodySpeaks,
            MeetingCommand.CloseList => Preside(m, by) is { } refusal ? refusal : m.Session.IsListClosed ? Decision<MeetingEvent>.Accept() : new MeetingEvent.ListClosed(),
            MeetingCommand.OpenList => Preside(m, by) is { } refusal ? refusal : !m.Session.IsListClosed ? Decision<MeetingEvent>.Accept() : new MeetingEvent.ListOpened(),

            MeetingCommand.MakeMotion c => MakeMotion(m, c, by),
            MeetingCommand.SecondMotion c => SecondMotion(m, c, by),
            MeetingCommand.SettleSecond c => SettleSecond(m, c, by),
            MeetingCommand.OpenNominations => Preside(m, by, Voting.Move.Of(Act.OpenNominations)) is { } refusal ? refusal : new MeetingEvent.NominationsOpened(),
            MeetingCommand.Nominate c => Nominate(m, c, by),
            MeetingCommand.CloseNominations => Preside(m, by, Voting.Move.Of(Act.CloseNominations)) is { } refusal ? refusal : new MeetingEvent.NominationsClosed(),
            MeetingCommand.WithdrawMotion c => WithdrawMotion(m, c, by),
            MeetingCommand.AmendFriendly c => AmendFriendly(m, c, by),
            MeetingCommand.RaisePoint c => RaisePoint(m, c, by),
            MeetingCommand.RuleOnPoint c => RuleOnPoint(m, c, by),
            MeetingCommand.RuleInOrder c => RuleInOrder(m, c, by),

            MeetingCommand.OpenVote c => OpenVote(m, c, by, given),
            MeetingCommand.Cast c => Cast(m, c, by),
            MeetingCommand.Object c => Object(m, c, by),
            MeetingCommand.AskMoreTime c => AskMoreTime(m, c, by),
            MeetingCommand.LetWindowRun c => LetWindowRun(m, c, by),
            MeetingCommand.RemindIn c => RemindIn(m, c, by, given),
            MeetingCommand.TakeOutBallot c => TakeOutBallot(m, c, by),
            MeetingCommand.CallAgain c => CallAgain(m, c, by),
            MeetingCommand.MarkSilent c => MarkSilent(m, c, by),
            MeetingCommand.MarkAllSilent c => MarkAllSilent(m, c, by),
            MeetingCommand.TakeBackSilence c => TakeBackSilence(m, c, by),
            MeetingCommand.EnterHands c => EnterHands(m, c, by),
            MeetingCommand.CloseVote c => CloseVote(m, c, by, given),
            MeetingCommand.AbandonVote c => AbandonVote(m, c, by),
            MeetingCommand.VoidVote c => VoidVote(m, c, by),

            _ => throw new UnreachableException($"No rule for {command.GetType().Name} in a meeting under way."),
        };

    public static Meeting Fold(Meeting state, Recorded<MeetingEvent> recorded) => Written(Happened(state, recorded), recorded);

    private static Meeting Happened(Meeting state, Recorded<MeetingEvent> recorded) =>
        (state, recorded.Event) switch
        {
            (Meeting.Sitting or Meeting.Adjourned, MeetingEvent.LineCorrected or MeetingEvent.MinutesAdopted or MeetingEvent.AdoptionUndone or MeetingEvent.MinutesApproved or MeetingEvent.ApprovalUndone) => state,
            (Meeting.Unscheduled, MeetingEvent.Scheduled e) => new Meeting.Planned(new MeetingPlan(
                e.Group, e.GroupName, e.Title, e.IsSpecial, e.Starts, e.Place, e.NoticeHours, [], 0, NoItems, NoItems, 0, false, false)),
            (_, MeetingEvent.Rearranged e) => WithBook(state, plan => plan with { Title = e.Title, Starts = e.Starts, Place = e.Place, IsChanged = true }),
            (_, MeetingEvent.Cancelled) => new Meeting.Cancelled(PlanOf(state)),
            (_, MeetingEvent.ItemAdded e) => WithBook(state, plan => plan with { Items = plan.Items.Add(e.Item), LastItem = e.Item.Item, IsChanged = true }),
            (_, MeetingEvent.ItemChanged e) => WithBook(state, plan => plan with
            {
                Items = [.. plan.Items.Select(item => item.Item == e.Item.Item ? e.Item : item)],
                IsChanged = true,
            }),
            (_, MeetingEvent.ItemMoved e) => WithBook(state, plan => plan with { Items = Moved(plan.Items, e.Item, e.Place), IsChanged = true }),
            (_, MeetingEvent.ItemRemoved e) => WithBook(state, plan => plan with { Items = plan.Items.RemoveAll(item => item.Item == e.Item), IsChanged = true }),
            (_, MeetingEvent.ItemTabled e) => WithBook(state, plan => plan with
            {
                Items = plan.Items.RemoveAll(item => item.Item == e.Item.Item),
                Tabled = plan.Tabled.Add(new TabledItem(e.Item, e.To, e.ToTitle, e.ToStarts)),
                IsChanged = true,
            }),
            (_, MeetingEvent.ItemTakenOver e) => WithBook(state, plan => plan with
            {
                Items = plan.Items.Add(e.Item),
                LastItem = e.Item.Item,
                TakenOver = plan.TakenOver.Add(new TakenItem(e.From, e.FromItem)),
                IsChanged = true,
            }),
            (_, MeetingEvent.AgendaPosted e) => WithBook(state, plan => plan with
            {
                Revision = e.Revision,
                Published = e.Items,
                Postings = Kept(plan.Postings.Add(new PostedAgenda(e.Revision, e.Items, recorded.Time, e.InTime, plan.Title, plan.Starts, plan.Place))),
                IsChanged = false,
            }),
            (Meeting.Sitting m, MeetingEvent.ItemPulled e) => Pulled(m, e.Item),
            (_, MeetingEvent.RollOpened e) => new Meeting.Sitting(PlanOf(state), SessionOf(e, (state as Meeting.Sitting)?.Session)),
            (Meeting.Sitting m, MeetingEvent.RollClosed) => new Meeting.Planned(m.Plan),
            (Meeting.Sitting m, MeetingEvent.Adjourned) => new Meeting.Adjourned(m.Plan, Spoke(m.Session, recorded.Time) with { Item = null, Speech = null, Speakers = [] }),
            // The calendar was called by an item that somebody pulled, or that was left undecided apart from the rest: that one is still to be taken up.
            (Meeting.Sitting { Session.Floor.Item.Kind: ItemKind.Consent } m, MeetingEvent.ItemFinished e) when m.Plan.Pulled.Contains(e.Item) || IsLeftOpen(m.Session, e.Item) =>
                m with { Session = Fold(m.Session, recorded) with { Finished = m.Session.Finished } },
            (Meeting.Sitting m, MeetingEvent.ItemCalled e) => m with { Session = Called(m.Plan, Spoke(m.Session, recorded.Time), e.Item) },
            (Meeting.Sitting m, _) => m with { Session = Fold(m.Session, recorded) },
            _ => throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
        };

    public static Fact? Tell(Meeting state) => state switch
    {
        Meeting.Unscheduled => null,
        Meeting.Sitting { Session: var session, Plan: var plan } => Told(plan, plan.InTime && session.Phase == Phase.InSession, false, session.Item is { } item ? plan.Find(item)?.Text.Bill?.Value : null),
        _ => Told(PlanOf(state), false, state is Meeting.Adjourned or Meeting.Cancelled, null) with { HasMinutes = state is Meeting.Adjourned, IsCancelled = state is Meeting.Cancelled },
    };

    private static MeetingFact Told(MeetingPlan plan, bool isNoticed, bool hasEnded, string? subject) =>
        new(plan.Group, plan.Title, plan.Starts, isNoticed, hasEnded, subject) { Published = plan.Published, Revision = plan.Revision, Place = plan.Place, GroupName = plan.GroupName, HasApprovedMinutes = plan.Minutes.Approved is not null, Postings = plan.Postings, NoticeHours = plan.NoticeHours };

    private static Decision<MeetingEvent> Schedule(MeetingCommand.Schedule c, Actor.Person by, Circumstances given)
    {
        var title = PlainText.Line(c.Title);
        return given.Fact<GroupFact>(c.Group.Stream) is not { HasEnded: false } group ? MeetingRefusals.NoSuchGroup
            : MeetingRights.Keep.Against(by.Standing.To(c.Group)) is { } refusal ? refusal
            : IsBlank(title, MaxTitleLength) ? MeetingRefusals.BadTitle
            : Cleaned(c.Place) is not { } place ? MeetingRefusals.BadPlace
            : c.Starts <= given.Time ? MeetingRefusals.InThePast
            : new MeetingEvent.Scheduled(c.Group, group.Name, title, c.IsSpecial, c.Starts, place, c.IsSpecial ? group.Rules.SpecialNoticeHours : group.Rules.NoticeHours,
                Byline.Of(by.Standing, c.Group));
    }

    private static Decision<MeetingEvent> Rearrange(MeetingPlan plan, MeetingCommand.Rearrange c, Actor.Person by, Circumstances given)
    {
        var title = PlainText.Line(c.Title);
        return IsBlank(title, MaxTitleLength) ? MeetingRefusals.BadTitle
            : Cleaned(c.Place) is not { } place ? MeetingRefusals.BadPlace
            : c.Starts != plan.Starts && c.Starts <= given.Time ? MeetingRefusals.InThePast
            : title == plan.Title && c.Starts == plan.Starts && place == plan.Place ? Decision<MeetingEvent>.Accept()
            : new MeetingEvent.Rearranged(title, c.Starts, place, Byline.Of(by.Standing, plan.Group)) { Group = plan.Group };
    }

    private static Decision<MeetingEvent> AddItem(Meeting state, MeetingCommand.AddItem c, Byline by, Circumstances given) =>
        PlanOf(state).Items.Length >= MaxItems ? MeetingRefusals.TooManyItems
        : Unacceptable(c.Item, given) is { } refusal ? refusal
        : NotToApprove(PlanOf(state), c.Item.Recommends, given) is { } unapproved ? unapproved
        : new MeetingEvent.ItemAdded(ItemOf(PlanOf(state).LastItem + 1, c.Item, given) with { Source = c.Source }, by);

    private static Decision<MeetingEvent> ChangeItem(Meeting state, MeetingCommand.ChangeItem c, Actor.Person by, Circumstances given) =>
        Untouched(state, c.Item) is { } touched ? touched
        : Unacceptable(c.To, given) is { } refusal ? refusal
        : NotToApprove(PlanOf(state), c.To.Recommends, given) is { } unapproved ? unapproved
        : new MeetingEvent.ItemChanged(Rewritten(PlanOf(state).Find(c.Item)!, ItemOf(c.Item, c.To, given)), Line(state, by));

    /// <summary>What brought it here stays, and so does the version of the bill, for as long as the same is recommended.</summary>
    private static AgendaItem Rewritten(AgendaItem was, AgendaItem now) =>
        now with { Source = was.Source, Text = now.Text with { Print = now.Text.Recommends == was.Text.Recommends ? was.Text.Print : null } };

    private static Decision<MeetingEvent> MoveItem(Meeting state, MeetingCommand.MoveItem c)
    {
        var items = PlanOf(state).Items;
        var place = Math.Clamp(c.Place, 1, Math.Max(1, items.Length));
        return Untouched(state, c.Item) is { } refusal ? refusal
            : items[place - 1].Item == c.Item ? Decision<MeetingEvent>.Accept()
            : new MeetingEvent.ItemMoved(c.Item, place);
    }

    /// <summary>In time: the body's notice hours before the start, counted to the second.</summary>
    private static Decision<MeetingEvent> PostAgenda(MeetingPlan plan, Actor.Person by, Circumstances given) =>
        plan.Items.IsEmpty ? MeetingRefusals.NothingToPost
        : plan is { Revision: > 0, IsChanged: false } ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.AgendaPosted(plan.Revision + 1, plan.Items, given.Time <= plan.Starts.AddHours(-plan.NoticeHours), Byline.Of(by.Standing, plan.Group)) { Group = plan.Group };

    /// <summary>What stands against changing an item, if anything.</summary>
    private static Refusal? Untouched(Meeting state, int item) =>
        PlanOf(state).Find(item) is null ? MeetingRefusals.NoSuchItem
        : state is Meeting.Sitting { Session: var session } && (session.Item == item || session.Finished.Contains(item) || session.Motions.Any(motion => motion.Covers.Contains(item)))
            ? MeetingRefusals.ItemDone
        : null;

    private static Refusal? Unacceptable(ItemText item, Circumstances given) =>
        IsBlank(PlainText.Line(item.Title), MaxTitleLength) ? MeetingRefusals.BadTitle
        : item.Bill is { } bill && given.Fact<BillFact>(bill.Stream) is null ? MeetingRefusals.NoSuchBill
        : item.Recommends is { } words && Cleaned(words) is null ? MeetingRefusals.BadWords
        : item.Attachments is { IsDefault: false } papers && (papers.Length > MaxAttachments || papers.Any(paper => IsBlank(PlainText.Line(paper.Name), MaxNameLength) || !IsLink(paper.Address)))
            ? MeetingRefusals.BadAttachment
        : null;

    private static AgendaItem ItemOf(int number, ItemText text, Circumstances given) => new(number,
        text with
        {
            Title = PlainText.Line(text.Title),
            Recommends = text.Recommends is { } words ? Cleaned(words) : null,
            Attachments = text.Attachments.IsDefault ? [] : [.. text.Attachments.Select(paper => paper with { Name = PlainText.Line(paper.Name) })],
        },
        text.Bill is { } bill ? given.Fact<BillFact>(bill.Stream)!.Number : null);

    private static ImmutableArray<AgendaItem> Moved(ImmutableArray<AgendaItem> items, int item, int place)
    {
        var moved = items.First(known => known.Item == item);
        return items.Remove(moved).Insert(place - 1, moved);
    }

    /// <summary>A place that says where: at least one of its parts, the video link one that opens.</summary>
    private static Place? Cleaned(Place? place)
    {
        if (place is null)
            return null;
        var clean = place with { Address = PlainText.Line(place.Address), Room = PlainText.Line(place.Room), Video = PlainText.Line(place.Video), Telephone = PlainText.Line(place.Telephone) };
        return new[] { clean.Address, clean.Room, clean.Video, clean.Telephone }.Any(part => part.Length > MaxPlaceLength)
            || (clean.Video.Length > 0 && !IsLink(clean.Video))
            || (PlainText.IsBlank(clean.Address) && clean.Video.Length == 0 && PlainText.IsBlank(clean.Telephone))
            ? null
            : clean;
    }

    /// <summary>Words that move something: a position (a conditional one with its condition), or a text.</summary>
    private static MotionWords? Cleaned(MotionWords? words)
    {
        if (words is null)
            return null;
        var clean = words with { Condition = PlainText.Line(words.Condition), Text = PlainText.Line(words.Text) };
        return clean.Condition.Length > MaxWordsLength || clean.Text.Length > MaxWordsLength
            || clean.Position is Position.PendingReview
            || (clean.Position is null && PlainText.IsBlank(clean.Text))
            || (clean.Position is Position.SupportIfAmended or Position.OpposeUnlessAmended && PlainText.IsBlank(clean.Condition))
            ? null
            : clean;
    }

    private static string? Reason(string? text)
    {
        var reason = PlainText.Line(text);
        return IsBlank(reason, MaxReasonLength) ? null : reason;
    }

    private static bool IsBlank(string text, int most) => text.Length > most || PlainText.IsBlank(text);

    private static bool IsLink(string? address) =>
        address is { Length: > 0 and <= MaxPlaceLength } && Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.Scheme == Uri.UriSchemeHttps && uri.UserInfo.Length == 0;

    private static Byline Line(Meeting state, Actor.Person by) => Byline.Of(by.Standing, PlanOf(state).Group);

    internal static MeetingPlan PlanOf(Meeting state) => state switch
    {
        Meeting.Planned m => m.Plan,
        Meeting.Sitting m => m.Plan,
        Meeting.Adjourned m => m.Plan,
        Meeting.Cancelled m => m.Plan,
        _ => throw new UnreachableException("A meeting that nobody scheduled keeps nothing."),
    };

    /// <summary>Called to order, or over: until then the roll may be opened anew, and the meeting moved or cancelled.</summary>
    private static bool HasBegun(Meeting state) => state is not (Meeting.Planned or Meeting.Sitting { Session.Phase: Phase.RollOpen });

    private static Meeting WithBook(Meeting state, Func<MeetingPlan, MeetingPlan> change) => state switch
    {
        Meeting.Planned m => m with { Plan = Noticed(change(m.Plan)) },
        Meeting.Sitting m => m with { Plan = Noticed(change(m.Plan)) },
        _ => throw new UnreachableException($"The agenda can't change in {state.GetType().Name}."),
    };

    /// <summary>What is noticed hangs on how item and start read now, not on how they came to: a slip that is put right costs nothing.</summary>
    private static MeetingPlan Noticed(MeetingPlan plan)
    {
        var notices = PostedAgenda.Noticing(plan.Postings, plan.Starts).ToArray();
        var told = notices.SelectMany(posted => posted.Items).ToLookup(item => item.Item, item => item.Text);
        return plan with { InTime = notices.Length > 0, Posted = [.. plan.Items.Where(item => told[item.Item].FirstOrDefault()?.Announces(item.Text) == true).Select(item => item.Item)] };
    }

    /// <summary>Of too many postings the first goes that came too late: on the others hangs what is noticed.</summary>
    private static ImmutableArray<PostedAgenda> Kept(ImmutableArray<PostedAgenda> postings) =>
        postings.Length <= MaxPostings ? postings : postings.Remove(postings.SkipLast(1).FirstOrDefault(posted => !posted.InTime) ?? postings[0]);
}
