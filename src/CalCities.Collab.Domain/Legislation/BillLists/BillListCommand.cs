using CalCities.Collab.BillNumbers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

/// <summary>Everything that can be asked of a list of bills.</summary>
public closed record BillListCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Create { Sharing.Group: { } group } => [group.Stream],
        Share { Sharing.Group: { } group } => [group.Stream],
        Add c => [.. c.Bills.OfType<NewBill>().Select(one => one.Bill.Stream)],
        Edit { Owner.Member: { } member } => [member.Stream],
        _ => [],
    };

    /// <summary>A note or a position on a shared list says something about a bill to others, as a post does.</summary>
    ConversationTopic? ICommand.ConversationTopicIn(StreamId to, Fact? told) =>
        this is Edit { Bills: [var bill] } edit && edit.StatesView() && told is BillListFact { Sharing.IsPrivate: false } list
            ? new ConversationTopic(list.Sharing.Group, bill.Value)
            : null;

    [Kind("lists.create")]
    public sealed record Create(string Name, Sharing Sharing) : BillListCommand;

    [Kind("lists.rename")]
    public sealed record Rename(string Name) : BillListCommand;

    [Kind("lists.share")]
    public sealed record Share(Sharing Sharing) : BillListCommand;

    [Kind("lists.delete")]
    public sealed record Delete : BillListCommand;

    [Kind("lists.restore")]
    public sealed record Restore : BillListCommand;

    /// <summary>
    /// Adds up to <see cref="ICommand.MaxNeeds"/> bills. One that is on the list stays as it is, and one that was removed comes back
    /// with what it had.
    /// </summary>
    [Kind("lists.add")]
    public sealed record Add(ImmutableArray<NewBill> Bills) : BillListCommand;

    [Kind("lists.remove")]
    public sealed record Remove(ImmutableArray<BillId> Bills) : BillListCommand;

    /// <summary>Changes only the parts that it names, so two people can change different parts at once. A note is for one bill.</summary>
    [Kind("lists.edit")]
    public sealed record Edit(ImmutableArray<BillId> Bills) : BillListCommand
    {
        public ImmutableArray<string> AddTags { get; init; } = [];

        public ImmutableArray<string> RemoveTags { get; init; } = [];

        public NoteChange? Note { get; init; }

        public OwnerChange? Owner { get; init; }

        public PositionChange? Position { get; init; }

        /// <summary>Taking a note or a position back states none.</summary>
        internal bool StatesView() => !PlainText.IsBlank(Note?.Text ?? "") || Position?.To is not null;
    }
}

/// <summary>A bill to add, with what a spreadsheet says of it.</summary>
public sealed record NewBill(BillId Bill)
{
    public ImmutableArray<string> Tags { get; init; } = [];

    public string Note { get; init; } = "";

    public Position? Position { get; init; }
}

/// <summary>A note's new text, and the <see cref="ListEntry.NoteRevision"/> that its writer began from.</summary>
public sealed record NoteChange(string Text, int Revision);

/// <summary>A bill's new owner; null for none.</summary>
public sealed record OwnerChange(MemberId? Member);

/// <summary>The list's new position on a bill; null for none.</summary>
public sealed record PositionChange(Position? To);
