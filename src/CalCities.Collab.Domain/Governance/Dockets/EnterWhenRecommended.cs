using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Dockets;

/// <summary>A committee's recommendation waits for the Board's next agenda, a decision that a chair reopens for the body's own. What stands no more goes again, and where it is on an agenda already, that says so.</summary>
public sealed class EnterWhenRecommended : IPolicy<PositionEvent, DocketCommand>
{
    public static string Name => "enter-docket-when-recommended";

    public static ImmutableArray<PolicyCommand<DocketCommand>> When(Recorded<PositionEvent> recorded)
    {
        var bill = new BillId(recorded.Stream.Key);
        return recorded.Event switch
        {
            PositionEvent.Resolved { IsRedated: true } e => Again(e.Number, bill, e.StandsAgain),
            PositionEvent.Resolved { By.Power: GroupPower.Recommends } e => [.. To(GroupId.Board, OfCommittee(bill, e)), .. Again(e.Number, bill, e.StandsAgain)],
            // The body has decided: what its chair had asked is answered.
            PositionEvent.Resolved { By.Power: GroupPower.Decides, Standing: ResolutionStatus.Adopted } e => To(e.By.Group, Answered(e.Number, bill) with { DecidedIn = e.By.Meeting }),
            PositionEvent.Resolved { By.Power: GroupPower.Decides, Standing: ResolutionStatus.Rejected } e => To(e.By.Group,
                new DocketCommand.Withdraw(Anew(bill), Item($"{e.Number}: position still open, a motion on it has failed", bill, null)) { DecidedIn = e.By.Meeting }),
            PositionEvent.DecisionEntered { ForBoard: true } e => To(GroupId.Board,
                Enter(Entered(bill, recorded.Version), e.By.Group, Recommended(e.Number, e.By.Name, bill, e.Words, e.Print))),
            PositionEvent.DecisionEntered { Answers: true } e => To(e.By.Group, Answered(e.Number, bill)),
            PositionEvent.EntryTakenBack e =>
            [
                .. To(GroupId.Board, new DocketCommand.Withdraw(Entered(bill, e.Said), TakenBack(e.Number, e.Name, bill))),
                .. e.AsksAgain is { } open ? To(open.Group, Asked(e.Number, bill, open.IsReaffirmation, open.Words)) : [],
                .. Again(e.Number, bill, e.StandsAgain),
            ],
            PositionEvent.ReaffirmationAsked e => To(e.Group, Asked(e.Number, bill, true, e.Words)),
            PositionEvent.Reopened e => To(e.Group, Asked(e.Number, bill, false, null)),
            _ => [],
        };
    }

    private static DocketCommand OfCommittee(BillId bill, PositionEvent.Resolved e)
    {
        var source = Voted(bill, e.By);
        return e.Standing switch
        {
            ResolutionStatus.Adopted when !e.IsOutdated =>
                Enter(source, e.By.Group, Recommended(e.Number, e.By.Name, bill, e.Words, e.Print)),
            // Nothing is recommended to the Board for as long as the committee reconsiders.
            ResolutionStatus.Suspended => new DocketCommand.Withdraw(source, Item($"{e.Number}: recommendation of {e.By.Name}, suspended while it is reconsidered", bill, null)),
            _ => new DocketCommand.Withdraw(source, TakenBack(e.Number, e.By.Name, bill)),
        };
    }

    /// <summary>A committee's earlier recommendation, whose place its later one had taken.</summary>
    private static ImmutableArray<PolicyCommand<DocketCommand>> Again(string number, BillId bill, Earlier? earlier)
    {
        if (earlier is null)
            return [];
        var source = earlier.By.Motion == 0 ? Entered(bill, earlier.Said) : Voted(bill, earlier.By);
        var item = Recommended(number, earlier.By.Name, bill, earlier.Words, earlier.Print);
        return To(GroupId.Board, Enter(source, earlier.By.Group, item) with { StandsAgain = true });
    }

    private static DocketCommand.Enter Enter(string source, GroupId committee, ItemText item) => new(source, item) { From = committee };

    private static string Voted(BillId bill, BodyMotion by) => $"{bill}:{by.Group}:{by.Meeting}:{by.Motion}:{by.Item}";

    private static string Anew(BillId bill) => $"{bill}:anew";

    /// <summary>An imported position may lack its condition, and can't be moved as it stands then.</summary>
    private static DocketCommand.Enter Asked(string number, BillId bill, bool isReaffirmation, MotionWords? words)
    {
        var question = isReaffirmation ? "does the position stand on the amended text?" : "position reopened by the chair";
        return new(Anew(bill), Item($"{number}: {question}", bill, words?.AsPosition(int.MaxValue)));
    }

    private static DocketCommand.Withdraw Answered(string number, BillId bill) => new(Anew(bill), Item($"{number}: position decided in the meantime", bill, null));

    private static string Entered(BillId bill, long said) => $"{bill}:entered:{said}";

    private static ItemText Recommended(string number, string body, BillId bill, MotionWords words, string print) => Item($"{number}: recommendation of {body}", bill, words) with { Print = print };

    private static ItemText TakenBack(string number, string body, BillId bill) =>
        Item($"{number}: {body} took back its earlier recommendation", bill, null);

    private static ItemText Item(string title, BillId bill, MotionWords? recommends) => new(Voting.ItemKind.Action, title, bill, recommends, []);

    private static ImmutableArray<PolicyCommand<DocketCommand>> To(GroupId group, DocketCommand command) => [new(DocketId.Of(group).Stream, command)];
}
