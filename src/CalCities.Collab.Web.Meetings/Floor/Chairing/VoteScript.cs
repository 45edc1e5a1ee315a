using System.Globalization;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>The chair's steps from a pending motion to its result.</summary>
internal static class VoteScript
{
    public static NextStep Before(Room room, Session session, StatedMotion motion)
    {
        var name = NameOf(session, motion);
        if (!motion.IsTakenUp)
        {
            return new NextStep($"Is there a second to the {name}?", null)
            {
                Note = "Tap who seconds. Members can also second on their phones.",
            }.Or(MotionActions.WithoutSecond(room).Take(1));
        }

        var ways = VoteActions.Ways(room).Where(way => way.Against is null).ToList();
        // An unopposed candidate is usually elected without objection.
        if (motion.Elects is not null)
            ways = [.. ways.OrderBy(way => way.Command is not MeetingCommand.OpenVote { Method: VoteMethod.UnanimousConsent })];
        if (session.Business is { Stage: Stage.PublicComment })
            return ItemScript.TakingComment(ItemScript.CloseComment(Stage.Debate)).Or(ways.Take(1));
        if (ItemScript.OwesComment(session) && motion.Kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute)
        {
            return new NextStep($"Before we vote on the {name}, we will take public comment.", ItemActions.OpenComment)
            {
                Note = Moves.CommentNotHeard,
            }.Or(ways);
        }

        var isDebatable = Parliamentarian.RulesOf(session)[motion.Kind].Debatable && !motion.IsDebateClosed;
        var say = isDebatable ? $"Is there any discussion on the {name}? If not, we will vote." : $"We will now vote on the {name}.";
        if (motion.Elects is { } elects)
            say = ElectionScript.BeforeVote(session, elects);
        return new NextStep(say, ways.FirstOrDefault()) { Note = MotionNeeds.Sentence(session) }.Or(ways.Skip(1));
    }

    public static NextStep While(Room room, Session session, BallotBox vote)
    {
        if (session.HasLostQuorumInVote)
        {
            return new NextStep("We have lost our quorum, so the vote is paused.", null) { Note = "It goes on when members return." }
                .Or(VoteActions.Abandon(room));
        }

        var (name, close) = (NameOf(session, session.Top!), VoteActions.Close(room, vote));
        var step = vote.Method switch
        {
            VoteMethod.RollCall => WithDemand(room, vote, RollCall(room, Question(room.Plan, session), close)),
            VoteMethod.HandCount => Hands(vote, close),
            VoteMethod.UnanimousConsent => Consent(room, name, vote, close).Or(VoteActions.Objection(room, vote)),
            _ => new NextStep($"All in favor of the {name}, say aye. All opposed, say no.", null).Or(VoteActions.OfVoice(vote)),
        };
        return room.Validate(Act.CloseVote) is { } against ? step with { Note = against.Sentence } : step;
    }

    /// <summary>"The amendment is adopted, 20 to 11."</summary>
    public static string Announcement(Session session, VoteDone done)
    {
        var name = NameOf(session, done.Motion);
        var abstained = done.Why!.Count.Abstain;
        var abstaining = abstained > 0 ? $", with {Plural.Of(abstained, "abstention")}" : "";
        var count = done.Why.IsCounted
            ? string.Create(CultureInfo.InvariantCulture, $", {done.Why.Count.Yes} to {done.Why.Count.No}{abstaining}")
            : "";
        return done.Why.Outcome switch
        {
            VoteOutcome.Adopted when done.Motion.Elects is { } elects =>
                $"{elects.Name} is elected {elects.Office.Title}{(done.Why.IsByConsent ? " without objection" : count)}.",
            VoteOutcome.Adopted when done.AdoptsNothing => $"No item on the {name} is adopted.",
            VoteOutcome.Adopted when done.Apart.Any(apart => apart.Why.Outcome != VoteOutcome.Adopted) =>
                $"The {name} is adopted{count}, except for {Plural.Of(NotAdopted(done), "item")}.",
            VoteOutcome.Adopted => $"The {name} is adopted{(done.Why.IsByConsent ? " without objection" : count)}.",
            VoteOutcome.Rejected when done.Why is { IsCounted: true, Count: { Yes: > 0 } cast } && cast.Yes == cast.No =>
                $"The {name} fails on a tie{count}.",
            VoteOutcome.Rejected when done.Why.FailedDespiteMajority => $"The {name} fails{count}. {ResultWords.Shortfall(done.Why)}",
            VoteOutcome.Rejected => $"The {name} fails{count}.",
            VoteOutcome.NoQuorum => "There was no quorum, so nothing is decided.",
            _ => $"The vote is tied{count}, so we will vote again.",
        };
    }

    /// <summary>The bar says why a voice vote or unanimous consent has become a roll call.</summary>
    private static NextStep WithDemand(Room room, BallotBox vote, NextStep step) => vote.Demand switch
    {
        null => step,
        { Seat: { } seat } => step with { Note = $"{room.NameOf(seat)} demanded a roll call. {step.Note}" },
        _ => step with { Note = $"The chair ordered a roll call. {step.Note}" },
    };

    private static int NotAdopted(VoteDone done) => done.Apart.Count(apart => apart.Why.Outcome != VoteOutcome.Adopted);

    private static NextStep RollCall(Room room, string question, MeetingAction close)
    {
        var awaited = SharedTally.Of(room.View).Awaited;
        if (awaited == 0 && SharedTally.Of(room.View).Why is { Outcome: VoteOutcome.NoQuorum, Count.Unreachable: > 0 })
        {
            return new("We can’t reach enough members for a quorum.", close)
            {
                Note = "Closing the vote now decides nothing. Wait for them, and enter their votes.",
            };
        }

        if (awaited == 0)
            return new("Does anyone wish to change their vote?", close) { Note = "Everyone is accounted for." };
        return new NextStep($"The question is on the {question}. Please vote yes, no or abstain.", close with { IsWaiting = true })
        {
            Note = awaited == 1 && room.OwesBallot
                ? "Only your own vote is missing."
                : $"Waiting for {Plural.Of(awaited, "member")}.",
        };
    }

    /// <summary>The count is part of the closing button's name, so a press just after it changed is stopped like any other.</summary>
    private static NextStep Hands(BallotBox vote, MeetingAction close)
    {
        const string Say = "All in favor, raise your hand. All opposed? Any abstentions?";
        return vote.Hands is null ? new(Say, VoteActions.Count(vote)) : new NextStep(Say, close).Or(VoteActions.Count(vote));
    }

    private static NextStep Consent(Room room, string name, BallotBox vote, MeetingAction close)
    {
        var say = $"Is there any objection to {(room.Session!.Top!.Elects is null ? "adopting " : "")}the {name}?";
        if (vote.WaitsSince is null)
            return new(say, close) { Note = "Close the vote when the time for objections has run out." };
        return new(say, new("Resume the time for objections", new MeetingCommand.LetWindowRun(vote.Vote)))
        {
            Note = $"{room.NamesOf(vote.AskedForTime)} asked for more time.",
        };
    }

    /// <summary>The pending motion with its words, if the bar has room for them. The ballot under it always has them.</summary>
    private static string Question(MeetingPlan plan, Session session)
    {
        const int MaxWords = 110;
        var (motions, name) = (session.Business.Motions, NameOf(session, session.Top!));
        if (!session.Top!.AlsoOn.IsEmpty)
            name += $" on {JoinedItems.Names(plan, session.Top)}";
        var words = motions switch
        {
            [.., var amended, { Kind: MotionKind.Amend } amendment] => $" {AmendmentWords.Of(amended.Words, amendment.Words)}",
            [.., { Kind: MotionKind.Main or MotionKind.Substitute, Covers.IsEmpty: true, Elects: null } motion] =>
                $": “{MotionText.Of(motion.Words).TrimEnd('.')}”",
            _ => "",
        };
        return words.Length <= MaxWords ? name + words : name;
    }

    /// <summary>As it follows "the".</summary>
    private static string NameOf(Session session, StatedMotion motion) => motion.Kind switch
    {
        _ when motion.Elects is { } elects => $"election of {elects.Name}",
        MotionKind.Main when !motion.Covers.IsEmpty => "consent calendar",
        MotionKind.Main => motion.IsAmended ? "motion as amended" : "motion",
        MotionKind.Amend => "amendment",
        MotionKind.Substitute => "substitute motion",
        _ => MeetingWords.Of(motion.Kind, session.Rules).ToLowerInvariant(),
    };
}
