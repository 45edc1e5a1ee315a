using CalCities.Collab.Elections;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Elections.ElectionMeeting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Simulation;

/// <summary>Plays a random election twice: with a clerk who slips and has it corrected after the adjournment, and without.</summary>
internal sealed class ElectionSlips
{
    private readonly ElectionMeeting room = new();
    private readonly Random random;
    private readonly Kind? slip;
    private readonly List<RecordCorrection> corrections = [];

    /// <summary>The chair and the clerk correct, so neither is among them.</summary>
    private readonly string[] people = [.. Holders.Remove(Chair)];

    private ElectionSlips(int seed, Kind? slip)
    {
        (random, this.slip) = (new(seed), slip);
        random.Shuffle(people);
    }

    private enum Kind
    {
        Nominator,
        Seconder,
        FalseSecond,
        Nominee,
        FalseNomination,
        Answer,
        Count,
        Result,
    }

    public static void Check(int seed)
    {
        var slip = (Kind)(seed % Enum.GetValues<Kind>().Length);
        Assert.Equal(new ElectionSlips(seed, null).Play(slip), new ElectionSlips(seed, slip).Play(slip));
    }

    /// <param name="story">Both plays draw the same numbers, and have the steps that this slip needs.</param>
    private List<string> Play(Kind story)
    {
        var (first, second, bystander) = (people[0], people[1], people[2]);
        room.Nominating(random.Next(2) == 0 ? FloorSteps.AsChair : FloorSteps.AsTreasurer);
        Nominate(first, isSeconded: story != Kind.FalseSecond);
        room.Do(Clerk, new Nominate(new(people[4]), new(second)) { Accepts = story != Kind.Answer || slip == Kind.Answer });
        if (slip == Kind.Answer)
            corrections.Add(new RecordCorrection.NomineesAnswer(room.LineOf<MeetingEvent.NominationAnswered>(), Accepts: false));
        if (slip == Kind.FalseNomination)
        {
            room.Do(Clerk, new Nominate(new(first), new(bystander)) { Accepts = true });
            corrections.Add(new RecordCorrection.NeverHappened(room.LineOf<MeetingEvent.Nominated>()));
        }

        var method = random.Next(2) == 0 ? VoteMethod.HandCount : VoteMethod.RollCall;
        if (story != Kind.Answer && random.Next(2) == 0)
            Vote(method, yes: random.Next(3), isLast: false);
        Vote(method, yes: story == Kind.Result ? random.Next(3, 5) : random.Next(5, 7), isLast: true);
        room.Do(Clerk, new FinishItem());
        room.Do(Clerk, new Adjourn());
        foreach (var correction in corrections)
            Assert.Null(room.Correct(correction));
        return Outcome();
    }

    private void Nominate(string nominee, bool isSeconded)
    {
        var (nominator, seconder, other) = (new MemberId(people[3]), new MemberId(people[4]), new MemberId(people[5]));
        room.Do(Clerk, new Nominate(slip == Kind.Nominator ? other : nominator, slip == Kind.Nominee ? other : new(nominee))
        {
            SecondedBy = slip is Kind.Seconder or Kind.FalseSecond ? other : isSeconded ? seconder : null,
            Accepts = true,
        });
        corrections.AddRange(slip switch
        {
            Kind.Nominator => [new RecordCorrection.Member(room.LineOf<MeetingEvent.Nominated>(), nominator)],
            Kind.Nominee => [new RecordCorrection.Nominee(room.LineOf<MeetingEvent.Nominated>(), new(nominee))],
            Kind.Seconder => [new RecordCorrection.Member(room.LineOf<MeetingEvent.NominationSeconded>(), seconder)],
            Kind.FalseSecond => [new RecordCorrection.NeverHappened(room.LineOf<MeetingEvent.NominationSeconded>())],
            _ => (RecordCorrection[])[],
        });
    }

    /// <summary>A slip in the last vote enters one ballot the other way. Between three and four Yes votes, that turns the result.</summary>
    private void Vote(VoteMethod method, int yes, bool isLast)
    {
        Assert.Null(room.Open(method));
        var (vote, isWrong) = (room.OpenVoteNumber(), isLast && slip is Kind.Count or Kind.Result);
        var entered = !isWrong ? yes : yes == 3 ? 4 : yes - 1;
        if (method == VoteMethod.HandCount)
        {
            room.Do(Clerk, new EnterHands(vote, entered, Holders.Length - entered, 0));
        }
        else
        {
            foreach (var (place, who) in Holders.Index())
                room.Do(Clerk, new EnterBallot(vote, new(who), place < entered ? Choice.Yes : Choice.No, 1, Replaces: false));
        }

        room.Do(Clerk, new CloseVote(vote));
        if (isWrong && method == VoteMethod.HandCount)
            corrections.Add(new RecordCorrection.Hands(vote, yes, Holders.Length - yes, 0));
        else if (isWrong)
            corrections.Add(
                new RecordCorrection.Ballot(vote, new(Holders[Math.Min(yes, entered)]), yes > entered ? Choice.Yes : Choice.No));
    }

    /// <summary>The minutes up to the end of the item, which has no times, and all that the group and its members keep of it.</summary>
    private List<string> Outcome() =>
    [
        .. ActionMinutes.Of(room.View, new Dictionary<MemberId, Byline>()).Where(block => !block.IsCorrection).Select(block => block.Text)
            .TakeWhile(text => text != "Adjournment"),
        .. room.Group.Seats.Select(seat => $"{seat.Key}: {seat.Value.Role}"),
        .. room.Group.Officers.Select(officer => $"{officer.Member} is {officer.Title}"),
        .. room.Group.Defeats.Select(defeat => $"{defeat.Member} lost").Order(StringComparer.Ordinal),
        .. Holders.SelectMany(who => room.View.StatementOf(new(who)).Select(entry => $"{who}: {entry.Words}")),
    ];
}
