using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// A meeting's action minutes. A draft is written from the view at each read, with the clerk's changes. Final minutes are stored.
/// </summary>
public static class ActionMinutes
{
    /// <param name="holders">The names of those in <see cref="Unnamed"/>.</param>
    public static ImmutableArray<MinutesBlock> Of(MeetingView view, IReadOnlyDictionary<MemberId, Byline> holders) =>
        DocumentOf(view, holders).Body;

    /// <inheritdoc cref="Of"/>
    public static MinutesDocument DocumentOf(MeetingView view, IReadOnlyDictionary<MemberId, Byline> holders)
    {
        if (view.StoredMinutes is { } stored)
            return stored;
        var draft = MinutesForms.DraftOf(view, new MinutesNames(view, holders));
        var lines = view.Proceedings.ToLookup(step => step.Version, step => step.Event);
        var blocks = draft.Write().ConvertAll(block => block with
        {
            IsFact = block.Kind == MinutesBlockKind.Paragraph && CorrectableSteps.IsStatedBy(lines[block.Key.Line].Last(), block.Key.Part),
        });

        // Older hubs let the clerk retype a fact. Once facts are corrected, her words stand below the hub's instead.
        var isCorrected = view.Plan!.Minutes.FactsCorrected > 0;
        foreach (var step in view.Proceedings)
        {
            if (step.Event is ParagraphAdded added)
                Add(blocks, new(added.Line, added.Part), new(step.Version), new("", added.Words, "", added.By, step.At));
            else if (step.Event is ParagraphEdited edited)
                Change(blocks, new(edited.Line, edited.Part), new("", edited.Words, edited.Reason, edited.By, step.At), isCorrected);
            else if (step.Event is ParagraphRemoved removed)
                Change(blocks, new(removed.Line, removed.Part), new("", "", removed.Reason, removed.By, step.At), isCorrected);
        }

        return new($"{view.Plan.GroupName}: Action Minutes", [.. draft.Head()], [.. blocks], draft.Signatures());
    }

    /// <summary>Whether a body has approved them: "Draft, not yet approved".</summary>
    public static string StateOf(MeetingView view)
    {
        if (view.Plan!.Minutes.Approved is not { } approved)
            return "Draft, not yet approved";
        var entering = view.Plan.Group.KeepsOwnRecord() ? "the corrections are being entered" : "the clerk is entering the corrections";
        return $"Approved{(approved.IsAsCorrected ? " as corrected" : "")} on {California.Date(approved.Adopted)} at “{approved.Title}”, "
            + $"by vote {approved.Vote}"
            + string.Concat(approved.Amendments.Select(one => $"; amended on {California.Date(one.Adopted)} at “{one.Title}”"))
            + (approved.AwaitsCorrections ? $"; {entering}" : "");
    }

    /// <summary>Holders of seats who never checked in, so that the meeting does not know their names.</summary>
    public static IReadOnlyCollection<MemberId> Unnamed(MeetingView view) =>
    [
        .. view.Attendance.Select(seat => seat.Holder).Concat(view.Proceedings.SelectMany(step => step.Unfilled))
            .Except(view.Attendance.Select(seat => seat.Occupant).OfType<MemberId>()),
    ];

    /// <summary>When it was called to order, or else when it is to start.</summary>
    public static DateTimeOffset Began(MeetingView view) => CallToOrder(view)?.At ?? view.Plan!.Starts;

    /// <summary>Whoever presided last, and the clerk if the record shows one: the two who sign.</summary>
    public static (Byline? Officer, Byline? Clerk) Signers(MeetingView view) =>
        (view.Session?.Roll.PresidingAs, LastLateRecord(view)?.Clerk ?? ClerkInTheRoom(view));

    /// <summary>The clerk who entered the call to order, or a change of the chair, as it happened.</summary>
    public static Byline? ClerkInTheRoom(MeetingView view) => view.Proceedings.Where(step => !step.IsLate)
        .Select(step => ((step.Event as CalledToOrder)?.Entered ?? (step.Event as ChairTaken)?.Entered)?.Clerk)
        .OfType<Byline>().LastOrDefault();

    /// <summary>When it was adjourned, as the clerk's paper has it if there is one. Null until then.</summary>
    public static DateTimeOffset? Ended(MeetingView view) =>
        LastLateRecord(view)?.Ended ?? view.Proceedings.FindLast(step => step.Event is Adjourned)?.At;

    internal static LateRecordConfirmed? LastLateRecord(MeetingView view) =>
        view.Proceedings.FindLast(step => step.Event is LateRecordConfirmed)?.Event as LateRecordConfirmed;

    /// <summary>Null before it, and when it was undone.</summary>
    internal static Proceeding? CallToOrder(MeetingView view) =>
        view.Proceedings.FindLast(step => step.Event is CalledToOrder or CallToOrderUndone or RollClosed) is { Event: CalledToOrder } call
            ? call
            : null;

    /// <summary>Where its place is gone, as after an undone call to order, it ends the section of that time. No words are lost.</summary>
    private static void Add(List<MinutesBlock> blocks, ParagraphKey after, ParagraphKey key, ParagraphChange change)
    {
        var place = blocks.FindIndex(block => block.Key == after) + 1;
        if (place == 0)
            place = blocks.FindIndex(block => block.Kind == MinutesBlockKind.Heading && block.Key.Line > after.Line);
        var added = new MinutesBlock(key, MinutesBlockKind.Paragraph, change.After.Length == 0 ? [] : [new(change.After)]);
        blocks.Insert(place < 0 ? blocks.Count : place, added with { Changes = [change] });
    }

    private static void Change(List<MinutesBlock> blocks, ParagraphKey key, ParagraphChange change, bool keepsFacts)
    {
        var place = blocks.FindIndex(one => one.Key == key && one.Kind == MinutesBlockKind.Paragraph && !(keepsFacts && one.IsFact));
        if (place < 0)
        {
            Add(blocks, key, key, change);
            return;
        }

        var was = blocks[place];
        blocks[place] = was with { Runs = Reworded(was, change.After), Changes = was.Changes.Add(change with { Before = was.Text }) };
    }

    /// <summary>A label stays bold while the paragraph begins with it.</summary>
    private static ImmutableArray<MinutesRun> Reworded(MinutesBlock was, string words) => was.Runs switch
    {
        _ when words.Length == 0 => [],
        [{ IsBold: true } label, ..] when words.StartsWith(label.Text, StringComparison.Ordinal) =>
            [label, new(words[label.Text.Length..])],
        _ => [new(words)],
    };
}
