using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;

namespace CalCities.Collab.BillLists;

/// <summary>Everything that can be asked of a list of bills.</summary>
[GenerateSerializer, Alias("lists.command")]
public abstract record BillListCommand : ICommand
{
    private BillListCommand() { }

    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Create { Sharing.Group: { } group } => [group.Stream],
        Share { Sharing.Group: { } group } => [group.Stream],
        Add c => [.. c.Bills.OfType<NewBill>().Select(one => one.Bill.Stream)],
        Edit { Owner.Member: { } member } => [member.Stream],
        _ => [],
    };

    /// <summary>A note or a position on a shared list says something about a bill to others, as a post does.</summary>
    ConversationTopic? ICommand.Joins(StreamId to, Fact? told) =>
        this is Edit { Bills: [var bill] } edit && edit.StatesView() && told is BillListFact { Sharing.IsPrivate: false } list
            ? new ConversationTopic(list.Sharing.Group, bill.Value)
            : null;

    [GenerateSerializer, Immutable, Alias("lists.create")]
    public sealed record Create(string Name, Sharing Sharing) : BillListCommand;

    [GenerateSerializer, Immutable, Alias("lists.rename")]
    public sealed record Rename(string Name) : BillListCommand;

    [GenerateSerializer, Immutable, Alias("lists.share")]
    public sealed record Share(Sharing Sharing) : BillListCommand;

    [GenerateSerializer, Immutable, Alias("lists.delete")]
    public sealed record Delete : BillListCommand;

    [GenerateSerializer, Immutable, Alias("lists.restore")]
    public sealed record Restore : BillListCommand;

    /// <summary>
    /// Adds up to <see cref="ICommand.MaxNeeds"/> bills. One that is on the list stays as it is, and one that was removed comes back
    /// with what it had.
    /// </summary>
    [GenerateSerializer, Immutable, Alias("lists.add")]
    public sealed record Add(ImmutableArray<NewBill> Bills) : BillListCommand;

    [GenerateSerializer, Immutable, Alias("lists.remove")]
    public sealed record Remove(ImmutableArray<BillId> Bills) : BillListCommand;

    /// <summary>Changes only the parts that it names, so two people can change different parts at once. A note is for one bill.</summary>
    [GenerateSerializer, Immutable, Alias("lists.edit")]
    public sealed record Edit(ImmutableArray<BillId> Bills) : BillListCommand
    {
        [Id(1)]
        public ImmutableArray<string> AddTags { get; init; } = [];

        [Id(2)]
        public ImmutableArray<string> RemoveTags { get; init; } = [];

        [Id(3)]
        public NoteChange? Note { get; init; }

        [Id(4)]
        public OwnerChange? Owner { get; init; }

        [Id(5)]
        public PositionChange? Position { get; init; }

        /// <summary>Taking a note or a position back states none.</summary>
        internal bool StatesView() => !PlainText.IsBlank(Note?.Text ?? "") || Position?.To is not null;
    }
}

/// <summary>A bill to add, with what a spreadsheet says of it.</summary>
[GenerateSerializer, Immutable, Alias("lists.new-bill")]
public sealed record NewBill(BillId Bill)
{
    [Id(1)]
    public ImmutableArray<string> Tags { get; init; } = [];

    [Id(2)]
    public string Note { get; init; } = "";

    [Id(3)]
    public Position? Position { get; init; }
}

/// <summary>A note's new text, and the <see cref="ListEntry.NoteRevision"/> that its writer began from.</summary>
[GenerateSerializer, Immutable, Alias("lists.note-change")]
public sealed record NoteChange(string Text, int Revision);

/// <summary>A bill's new owner; null for none.</summary>
[GenerateSerializer, Immutable, Alias("lists.owner-change")]
public sealed record OwnerChange(MemberId? Member);

/// <summary>The list's new position on a bill; null for none.</summary>
[GenerateSerializer, Immutable, Alias("lists.position-change")]
public sealed record PositionChange(Position? To);
