using CalCities.Collab.Elections;
using CalCities.Collab.Meetings.Floor.Actions;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>The chair's steps in the election of an officer, between its votes.</summary>
internal static class ElectionScript
{
    private const string OneAtATime =
        "We vote on the candidates one at a time, in the order of nomination. The first with a majority is elected.";

    public static NextStep For(Room room, Session session, FloorElection election)
    {
        var (finish, put) = (ItemActions.Finish(room), ElectionActions.Put(room, election));
        if (election.IsDecidedIn(session))
        {
            var note = session.HasHandedOver ? "" : "New officers take office when the meeting adjourns.";
            return new NextStep("That completes the election, unless another office is open.", finish.IfInOrder) { Note = note }
                .Or(ElectionActions.Elect(room));
        }
        if (session.Business.Leeway.TakesNominations)
            return Nominations(room, election, put);

        var reopen = new MeetingAction("Open nominations again", new MeetingCommand.OpenNominations(election.Office));
        var isNewRound = election.VotesIn(session).Any(done => done.Motion.Elects!.Member == election.NextIn(session)?.Member);
        var say = put is null ? "There is no candidate."
            : isNewRound ? "Nobody has a majority, so we vote again."
            : "We go on to the next candidate.";
        return new NextStep(say, put ?? reopen).Or(put is null ? null : reopen, finish with { Name = "End without electing anyone" });
    }

    /// <summary>What the chair says before the vote on a candidate.</summary>
    public static string BeforeVote(Session session, ElectionMotion elects)
    {
        var election = session.Business.Election!;
        var question = $"The question is on electing {elects.Name} as {elects.Office.Title}.";
        if (!election.Candidates.Skip(1).Any())
            return $"There is one candidate. {question}";
        return election.Candidates.First().Member == elects.Member ? $"{OneAtATime} {question}" : question;
    }

    public static NextStep ForCandidate(Room room) => new NextStep("", null)
    {
        Note = "You are a candidate, so someone else runs this election: the secretary, the clerk, or whoever presides in your place.",
    }.Or(room.Session!.Vote is null ? [.. SessionActions.Handovers(room), SessionActions.NameProTem(room)] : []);

    private static NextStep Nominations(Room room, FloorElection election, MeetingAction? put)
    {
        var nominate = ElectionActions.Nominate(room, election);
        if (election.Nominations.IsEmpty)
            return new NextStep($"Nominations are open for {election.Office.Title}.", nominate).Or(ElectionActions.Close(room));

        var unanswered = election.Nominations.FirstOrDefault(one => one.State == NomineeState.Nominated);
        var answers = ElectionActions.Answers(room, election).Where(answer => Equals(answer.Subject, unanswered));
        var say = unanswered is null
            ? "Are there any further nominations?"
            : $"{unanswered.Name}, do you accept? Are there further nominations?";
        return new NextStep(say, nominate).Or([.. answers, put ?? ElectionActions.Close(room)]);
    }
}
