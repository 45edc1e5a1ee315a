using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What the chair says now, the step that usually follows, and what else fits.</summary>
/// <param name="Say">Empty where there is nothing to say aloud.</param>
/// <param name="Next">Null where the next step is a member's, or has a form of its own.</param>
internal sealed record NextStep(string Say, Offer? Next)
{
    /// <summary>For the chair alone: what she is waiting for, or should know first.</summary>
    public string Note { get; init; } = "";

    public ImmutableArray<Offer> Others { get; init; } = [];

    public IEnumerable<Offer> Offers => Next is null ? Others : Others.Prepend(Next);

    /// <summary>With these too, leaving out the nulls that stand for what is not in order.</summary>
    public NextStep Or(params IEnumerable<Offer?> others) => this with { Others = [.. Others, .. others.OfType<Offer>()] };
}

/// <summary>A button of the chair's, and the command that it sends.</summary>
public sealed record Offer(string Label, MeetingCommand Command)
{
    /// <summary>The acts that take no more than a press, by their names on buttons.</summary>
    public static readonly ImmutableArray<(string Label, Act Act)> Acts =
    [
        ("Open the roll call", Act.OpenRollCall), ("Voice vote", Act.OpenVoiceVote), ("Show of hands", Act.OpenHandCount),
        ("Ask for unanimous consent", Act.AskConsent), ("Close nominations", Act.CloseNominations), ("Finish the item", Act.FinishItem),
        ("Recess", Act.Recess), ("Resume", Act.Resume), ("Adjourn", Act.Adjourn),
    ];

    /// <summary>Asked before it is sent; null to send it at once.</summary>
    public string? Question { get; init; }

    /// <summary>The button that answers the question.</summary>
    public string Yes { get; init; } = "";

    /// <summary>It looks disabled. A press is still sent, so that the chair hears what is missing.</summary>
    public bool IsWaiting { get; init; }

    /// <summary>Said in place of sending it.</summary>
    public string? Objection { get; init; }

    /// <summary>One of <see cref="Acts"/>; null while it is not in order.</summary>
    public static Offer? Of(Act act, Room room)
    {
        var session = room.Session!;
        if (room.Against(act) is not null || (act == Act.OpenVoiceVote && room.Needs.Of(session) is not null))
            return null;
        var label = Acts.Single(known => known.Act == act).Label;
        return act switch
        {
            Act.OpenRollCall => Vote(VoteMethod.RollCall),
            Act.OpenVoiceVote => Vote(VoteMethod.Voice),
            Act.OpenHandCount => Vote(VoteMethod.HandCount),
            Act.AskConsent => Vote(VoteMethod.UnanimousConsent),
            Act.CloseNominations => new(label, new MeetingCommand.CloseNominations()),
            Act.FinishItem => new(label, new MeetingCommand.FinishItem { Item = session.Item }),
            Act.Recess => new(label, new MeetingCommand.Recess()),
            Act.Resume => new(label, new MeetingCommand.Resume()),
            _ => new($"{label} …", new MeetingCommand.Adjourn())
            {
                Question = $"This ends the meeting.{Undecided(room.View)}{Elections(room)}",
                Yes = "Yes, adjourn",
            },
        };

        Offer Vote(VoteMethod method) =>
            new(label, new MeetingCommand.OpenVote(session.Top!.Motion, method) { After = session.Votes.LastVote });
    }

    private static string Undecided(MeetingView view)
    {
        var numbers = ItemResults.Unfinished(view).Select(item => view.Plan!.NumberOf(item.Item)).ToList();
        if (numbers.Count == 0 || view.Meeting.IsPractice)
            return "";
        return $" Not decided: {Plural.Word(numbers.Count, "item")} {string.Join(", ", numbers)}. "
            + $"{Plural.Word(numbers.Count, "It waits", "They wait")} for the next meeting.";
    }

    private static string Elections(Room room) =>
        room.OpenElections.IsEmpty ? "" : $" Not finished, and no ballots are taken afterward: {string.Join("; ", room.OpenElections)}.";
}
