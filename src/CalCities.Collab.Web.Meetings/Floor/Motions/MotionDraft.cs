using CalCities.Collab.Library;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Redlines;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Motions;

/// <summary>A motion being written or amended. What it does is chosen in the form, and never read from its words.</summary>
public sealed class MotionDraft
{
    public const string EffectMissing = "Choose what the motion does if it is adopted.";
    public const string NothingChanged = "You haven't changed anything. Edit the motion's wording.";
    public const string Outdated = "The motion has changed since you began. Choose which wording to continue with.";

    public const string NothingLeft = "Nothing would be left of the motion. Insert other words, or vote the motion down instead.";
    public const string ConditionMissing = "Say how the bill should be amended.";
    public static readonly string TooLong =
        FormattableString.Invariant($"The motion would have more than {MeetingLimits.MaxWordsLength:N0} characters. Shorten it.");

    private const string WordsOnly = "words", Approve = "approve", ApproveAsCorrected = "approve-as-corrected";
    private const string OnResolution = "resolution-";

    /// <summary>New words for lines of a resolution, by line.</summary>
    private readonly Dictionary<int, string> edits = [];

    private (int? Item, int? Motion, int? Wording) chosenOn;

    /// <summary>One of the values of <see cref="Effects"/>; empty until it is chosen.</summary>
    public string Effect
    {
        get;
        set
        {
            field = value;
            Condition = Amends?.Words.ConditionFor(Position, Condition) ?? Condition;
        }
    } = "";

    public string Condition { get; set; } = "";

    public string Text { get; set; } = "";

    public PolicyDraft Policy { get; } = new();

    public PositionConfirmation Confirmation { get; } = new();

    public SpokenAmendment Spoken { get; } = new();

    /// <summary>A resolution is amended line by line, and a policy in its own words.</summary>
    public bool CanBeSpoken => Amends is { Words: { Resolution: null, Policy: null } };

    /// <summary>It adds or strikes words, and keeps the rest of the pending motion.</summary>
    public bool IsSpoken => CanBeSpoken && Spoken.By != AmendBy.Replacing;

    /// <summary>The group or meeting that a motion to refer or postpone names.</summary>
    public string Destination { get; set; } = "";

    /// <summary>The other items that a main motion decides.</summary>
    public ISet<int> AlsoOn { get; } = new SortedSet<int>();

    /// <summary>The motion that it amends, as the writer saw it; null for a new motion.</summary>
    public StatedMotion? Amends { get; private set; }

    public Position? Position => Enum.TryParse<Position>(Effect, out var position) ? position : null;

    /// <summary>What it does with a resolution, if that is its effect.</summary>
    public Verdict? Verdict => Enum.GetValues<Verdict>().Cast<Verdict?>().FirstOrDefault(verdict => Effect == OnResolution + verdict);

    /// <summary>The line of the resolution that is being edited; 0 for none.</summary>
    public int Line { get; set; }

    /// <summary>An amendment begins as the pending motion, with its words and its effect.</summary>
    public static MotionDraft For(MotionKind kind, Session session, MotionWords? prepared = null)
    {
        var draft = new MotionDraft { Text = kind == MotionKind.LimitDebate ? "Each member speaks once more, for one minute at most" : "" };
        if (kind == MotionKind.Amend && session.Top is { } pending)
            draft.StartFrom(pending);
        draft.Follow(session);
        if (prepared is { Position: not null } or { Text.Length: > 0 })
            draft.Fill(prepared);
        return draft;
    }

    /// <summary>What such a motion can do on the item that is up; empty where it can only say something.</summary>
    public static ImmutableArray<(string Value, string Label)> Effects(Room room, MotionKind kind)
    {
        var session = room.Session!;
        if (kind is not (MotionKind.Main or MotionKind.Amend or MotionKind.Substitute) || session.Business.IsOnCalendar)
            return [];
        List<(string Value, string Label)> effects = [];
        if (room.Item?.Text.Bill is not null && Parliamentarian.TakesPositions(session))
            effects.AddRange(MotionText.Adoptable.Select(position => (position.ToString(), MotionText.Of(position))));
        if (room.Item is { AmendsMinutes: true })
            effects.Add((ApproveAsCorrected, "Amends the approved minutes"));
        else if (MinutesUp(room) is not null)
            effects.AddRange([(Approve, "Approves the minutes"), (ApproveAsCorrected, "Approves the minutes as corrected")]);
        var isOnSubstance = kind != MotionKind.Amend || session.Top?.Kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute;
        if (room.Item?.Text.Resolution is { } resolution && isOnSubstance)
        {
            effects.AddRange(resolution.Verdicts(room.Plan.Group)
                .Select(verdict => (OnResolution + verdict, resolution.Words(room.Plan.Group, verdict, LineChanges.None).Text)));
        }

        return effects.Count == 0 ? [] : [.. effects, (WordsOnly, "No automatic effect")];
    }

    public void StartFrom(StatedMotion motion)
    {
        Amends = motion;
        Fill(motion.Words);
        edits.Clear();
    }

    public void Fill(MotionWords words)
    {
        (Effect, Condition, Text) = (EffectOf(words), words.Condition, words.Text);
        Policy.Fill(words.Policy);
        Confirmation.Set(words, words.IsPositionConfirmed);
    }

    /// <summary>A line of the resolution as this motion would have it.</summary>
    public string Reading(ResolutionText resolution, int line) =>
        edits.GetValueOrDefault(line) ?? Earlier(resolution).Find(line) ?? resolution.Text.Split('\n').ElementAtOrDefault(line - 1) ?? "";

    public void Cite(ParagraphAddress address)
    {
        if (IsSpoken)
            Spoken.Added = With(Spoken.Added);
        else
            Text = With(Text);

        string With(string text) => ParagraphAddress.In(text).Contains(address) ? text : $"{text} (see {address})".Trim();
    }

    public void Edit(int line, string words) => edits[line] = words;

    /// <summary>The writer has seen the motion as it reads now, and keeps what they typed.</summary>
    public void KeepFor(StatedMotion motion) => Amends = motion;

    /// <summary>The motion that it amends was reworded, or is no longer the one that is taken next.</summary>
    public bool IsOutdated(Session session) =>
        Amends is not null && (Amends.Motion, Amends.Wording) != (session.Top?.Motion, session.Top?.Wording);

    /// <summary>A new motion's effect was chosen for one item and one pending wording. When those change, it is asked again.</summary>
    public void Follow(Session session)
    {
        var now = (session.Item, session.Top?.Motion, session.Top?.Wording);
        if (Amends is not null || now == chosenOn)
            return;
        if (now.Item != chosenOn.Item)
        {
            edits.Clear();
            Line = 0;
        }

        (chosenOn, Effect) = (now, "");
    }

    /// <summary>The words to send; null after telling the form what is missing.</summary>
    public MotionWords? Checked(Room room, MotionKind kind, Sending form)
    {
        var (words, effects) = (WordsFor(room, kind, Condition, Text), Effects(room, kind));
        if (IsOutdated(room.Session!))
            form.Refuse(Outdated);
        else if (IsSpoken && Spoken.Fault(Amends!.Words) is { } notStruck)
            form.Refuse(notStruck, "struck");
        else if (IsSpoken && words == Amends!.Words)
            form.Refuse(Spoken.By == AmendBy.Adding ? "Type the words to add." : NothingChanged, "added");
        else if (IsSpoken)
            return Sendable(words, room, kind, form, "added");
        else if (kind == MotionKind.Main && room.Session!.Business.IsOnCalendar)
            form.Refuse(MeetingRefusals.CalendarAsItIs.Sentence);
        else if (!effects.IsEmpty && !effects.Any(effect => effect.Value == Effect))
            form.Refuse(EffectMissing, "effect");
        else if (Verdict is not null && room.Item?.Text.Resolution is { } resolution && Changes(resolution, typedLine: null) is null)
            form.Refuse(ResolutionMotionRules.BadChange);
        else if (Policy.Fault(Text) is var (sentence, isAboutText))
            form.Refuse(sentence, isAboutText ? "words" : "policy");
        else if (words == Amends?.Words)
            form.Refuse(NothingChanged, Verdict switch { null => "words", Voting.Verdict.Approve => "line", _ => "effect" });
        else
            return Sendable(words, room, kind, form, "words");
        return null;
    }

    /// <summary>What the rules would refuse is said here, since the mover may be tapped after the dialog has closed.</summary>
    private MotionWords? Sendable(MotionWords words, Room room, MotionKind kind, Sending form, string field)
    {
        if (words is not { Resolution: null, Policy: null } || kind is MotionKind.Refer or MotionKind.Postpone)
            return words;
        if (StatedPosition.IsConditional(words.Position) && PlainText.IsBlank(words.Condition))
            form.Refuse(ConditionMissing, IsSpoken ? field : "condition");
        else if (words.Position is null && PlainText.IsBlank(words.Text))
            form.Refuse(Amends is null ? "Type the motion’s words." : NothingLeft, field);
        else if (Cleaned.Words(words) is null)
            form.Refuse(TooLong, field);
        else if (Amends is not null && words.HasConditionOf(Amends.Words))
            form.Refuse(OperativeWords.ConditionLeftOver);
        else if (StatedPosition.Validate(words, IsOnBill(room, kind)) is { } inDoubt)
            form.Refuse(inDoubt);
        else
            return words;
        return null;
    }

    /// <summary>With the chosen effect and these texts, which may be ahead of the draft's own while someone types.</summary>
    public MotionWords WordsFor(Room room, MotionKind kind, string condition, string text, string? typedLine = null) =>
        Confirmation.On(Written(room, kind, condition, text, typedLine));

    /// <summary>Such a motion could take a position on the item that is up.</summary>
    public static bool IsOnBill(Room room, MotionKind kind) =>
        Effects(room, kind).Any(effect => effect.Value == nameof(Voting.Position.Support));

    private MotionWords Written(Room room, MotionKind kind, string condition, string text, string? typedLine)
    {
        if (IsSpoken)
            return OperativeWords.Of(room.Item?.Text, Spoken.Apply(Amends!.Words));
        var words = Policy.WordsWith(text) ?? new MotionWords(null, "", PlainText.Line(text));
        if (words.Policy is not null || Effects(room, kind).IsEmpty)
            return words;
        if (Verdict is { } verdict && room.Item?.Text.Resolution is { } resolution)
            return resolution.Words(room.Plan.Group, verdict, Changes(resolution, typedLine) ?? Earlier(resolution));
        if (Position is { } position)
            return words with { Position = position, Condition = PlainText.Line(condition) };
        var approves = Effect is Approve or ApproveAsCorrected ? MinutesUp(room) : null;
        return OperativeWords.Of(room.Item?.Text, words with { Approves = approves, AsCorrected = Effect == ApproveAsCorrected });
    }

    private static string EffectOf(MotionWords words) => words switch
    {
        { Position: { } position } => position.ToString(),
        { Resolution: { } moved } => OnResolution + moved.Verdict,
        { Approves: null } => WordsOnly,
        { AsCorrected: true } => ApproveAsCorrected,
        _ => Approve,
    };

    private static MeetingId? MinutesUp(Room room) => room.Item?.Text.Recommends?.Approves;

    private LineChanges Earlier(ResolutionText resolution) => Amends?.Words.Resolution?.Changes ?? resolution.Carried;

    private LineChanges? Changes(ResolutionText resolution, string? typedLine) => LineChanges.Of(resolution.Text,
    [
        .. Earlier(resolution).Lines.Select(change => (change.Line, (string?)change.Now)),
        .. edits.Select(edit => (edit.Key, (string?)edit.Value)),
        .. typedLine is null || Line == 0 ? [] : new[] { (Line, (string?)typedLine) },
    ]);
}
