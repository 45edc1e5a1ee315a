using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Where a meeting is: address and room, video link, telephone number; any may be empty.</summary>
public sealed record Place(string Address, string Room, string Video, string Telephone, bool HasCaptions);

/// <summary>
/// An item as written by whoever keeps the agenda, or drafted by the docket. Recommends: the staff's there, a committee's here; null
/// where there is none.
/// </summary>
public sealed record ItemText(ItemKind Kind, string Title, BillId? Bill, MotionWords? Recommends, ImmutableArray<Attachment> Attachments)
{
    /// <summary>
    /// The version of the bill that a committee recommended this on; null for what someone wrote, and left away in the log.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Print { get; init; }

    /// <summary>The motion by which another body referred it here; null for any other item.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Referral? Referral { get; init; }

    /// <summary>The motions that were sent to it from threads; null where there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DebatedMotion>? Proposed { get; init; }

    /// <summary>Its uploaded files, which only the commands about files change; null where there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ItemFile>? Files { get; init; }

    /// <summary>The conference's resolution that it is about, which only the hub puts here; null for any other item.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ResolutionText? Resolution { get; init; }

    /// <summary>What the body will discuss or decide. In a change, null leaves it as it is, and empty removes it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Description { get; init; }

    /// <summary>Who presents it. Changed like <see cref="Description"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Presenter { get; init; }

    /// <summary>When it is expected, or for how long: "10:15 a.m.", "20 minutes". Changed like <see cref="Description"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Time { get; init; }

    /// <summary>Posting the agenda makes staff's recommendation on its bill, as it reads then, the item's own, which is public.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool PublishesAdvice { get; init; }

    /// <inheritdoc cref="Proposed" />
    public ImmutableArray<DebatedMotion> Motions() => Proposed ?? [];

    /// <summary>What the item's form holds, one part on each line.</summary>
    public string Outline()
    {
        string?[] parts =
        [
            $"{Title} ({Kind})", Description, Presenter, Time, Bill?.Number?.ToString(), Recommends?.InWords(),
            PublishesAdvice ? "Publishes staff’s recommendation" : null,
            .. Attachments.Select(attachment => $"{attachment.Name}: {attachment.Address}"),
        ];
        return string.Join('\n', parts.Where(part => !string.IsNullOrEmpty(part)));
    }

    /// <summary>A change to the policy book is recommended or proposed under it.</summary>
    public bool ProposesPolicy() => Recommends?.Policy is not null || Motions().Any(motion => motion.Words.Policy is not null);

    /// <summary>Staff reports first, and otherwise in the order in which they were uploaded.</summary>
    public ImmutableArray<ItemFile> AllFiles() => Files ?? [];

    public ImmutableArray<ItemFile> PublicFiles() => [.. AllFiles().Where(file => file.IsPublic)];

    internal ItemText WithFiles(IEnumerable<ItemFile> files)
    {
        ImmutableArray<ItemFile> ordered = [.. files.OrderByDescending(file => file.IsReport)];
        return this with { Files = ordered.IsEmpty ? null : ordered };
    }

    /// <summary>
    /// How it reads once the same is recommended anew: an agenda that is posted doesn't get the later one any more, so the title says
    /// what is recommended now.
    /// </summary>
    public ItemText ReplacedBy(ItemText later) => this with
    {
        Title = $"{Title}, replaced by a later one{(later.Recommends?.Position is { } position ? $" ({MotionText.Of(position)})" : "")}",
        Recommends = null,
        Print = null,
    };

    /// <summary>
    /// Whether who read this on a posted agenda was told of the other: it is on the same bill, or has the same title, and is for action
    /// only if this was (Gov. Code 54954.2).
    /// </summary>
    public bool Announces(ItemText other) =>
        Bill == other.Bill && (Bill is not null || string.Equals(Title, other.Title, StringComparison.OrdinalIgnoreCase))
        && (Kind is ItemKind.Action or ItemKind.Consent || other.Kind is ItemKind.Informational or ItemKind.PublicComment);
}

/// <summary>The name of the body that referred an item, and the words of its motion, instructions included.</summary>
public sealed record Referral(string By, string Motion)
{
    /// <summary>The main motion that was pending there, with its amendments; null if there was none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Pending { get; init; }
}

/// <summary>A paper of an item: an address to open, and what it is called.</summary>
public sealed record Attachment(string Name, string Address);

/// <summary>An item of the agenda; BillNumber as it read when the item was written ("AB 831").</summary>
public sealed record AgendaItem(int Item, ItemText Text, string? BillNumber)
{
    private const string CarriedPrefix = "carried:", PolicyPrefix = "policy:";

    /// <summary>What brought it here by the body's docket; null for what someone wrote, and left away in the log.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Source { get; init; }

    /// <summary>The hub added it for a proposed motion, and nobody has edited it since.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForMotions { get; init; }

    /// <summary>The minutes that it names were approved already when it was written.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AmendsMinutes { get; init; }

    /// <summary>Staff had marked its bill as qualified for the ballot when it was written.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOnBallot { get; init; }

    public bool IsBallotMeasure() => IsOnBallot || Text.Bill?.Number?.Rules.IsBallotMeasure == true;

    /// <summary>What the Board's docket knows a committee's change to the policy book by.</summary>
    public static string PolicySource(GroupId committee, MeetingId meeting, int motion, int item) =>
        FormattableString.Invariant($"{PolicyPrefix}{committee}:{meeting}:{motion}:{item}");

    /// <summary>The committee of a <see cref="PolicySource"/>; null for any other source.</summary>
    public static GroupId? PolicyCommitteeOf(string? source) =>
        source?.StartsWith(PolicyPrefix, StringComparison.Ordinal) == true ? new GroupId(source.Split(':')[1]) : null;

    /// <summary>That committee's meeting.</summary>
    public static MeetingId? PolicyMeetingOf(string? source) => PolicyCommitteeOf(source) is null ? null : new(source!.Split(':')[2]);

    /// <summary>Someone wrote it on an agenda, so what it recommends is staff's advice.</summary>
    public bool IsWrittenByStaff() => Source?.StartsWith(CarriedPrefix, StringComparison.Ordinal) != false;

    /// <summary>As it leaves this meeting undecided: with a source, by which the docket keeps track of it.</summary>
    public AgendaItem CarriedFrom(MeetingId meeting) =>
        Source is null && !IsForMotions ? this with { Source = FormattableString.Invariant($"{CarriedPrefix}{meeting}:{Item}") } : this;

    /// <summary>The docket's entries that it holds, each as it was entered.</summary>
    public IEnumerable<AgendaItem> Entries()
    {
        if (Source is not null)
            yield return this with { Text = Text with { Proposed = null } };
        foreach (var motion in Text.Motions())
            yield return new(Item, motion.AsItem(Text.Bill), BillNumber) { Source = motion.Source() };
    }

    /// <summary>The sources of all the docket's entries that it holds: its own, and each proposed motion's.</summary>
    public ImmutableArray<string> Sources() => [.. Text.Motions().Select(motion => motion.Source()).Prepend(Source).OfType<string>()];

    /// <summary>The proposed motion with this source, if the item has it.</summary>
    public DebatedMotion? MotionOf(string source) => Text.Motions().FirstOrDefault(motion => motion.Source() == source);
}
