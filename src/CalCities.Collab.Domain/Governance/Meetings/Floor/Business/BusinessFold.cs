using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

internal static class BusinessFold
{
    public static Business After(Session before, MeetingPlan plan, Recorded<MeetingEvent> recorded)
    {
        var (business, by) = (before.Business, recorded.Actor);
        if (recorded.Event is MeetingEvent.VoteOpened or MeetingEvent.VoteClosed or MeetingEvent.VoteVoided { IsLate: false })
            business = ElectionFold.WithRoll(business, before, recorded);
        return recorded.Event switch
        {
            MeetingEvent.CalledToOrder => business with
            {
                Phase = Phase.InSession,
                BeganEarly = plan.Starts - recorded.Time > MeetingPlan.MayBeginEarlyBy ? recorded.Time : null,
            },
            MeetingEvent.Resumed => business with { Phase = Phase.InSession, ClosedSessionOn = null },
            MeetingEvent.CallToOrderUndone => business with { Phase = Phase.RollOpen, BeganEarly = null },
            MeetingEvent.Recessed e => Spent(Act.Recess).MovedOn() with { Phase = Phase.InRecess, ClosedSessionOn = e.ClosedSessionOn },
            MeetingEvent.Adjourned => business with { Up = null },

            MeetingEvent.ItemCalled e => CorrectionFold.Called(before, ItemFold.Called(before, plan, e.Item)),
            MeetingEvent.StageOpened e => ItemFold.StageOpened(business, e.Stage),
            MeetingEvent.ItemFinished { Ending: { } ending } e =>
                ItemFold.Finished(before with { Business = business.WithItemEnded(ending) }, plan, e.Item),
            MeetingEvent.ItemFinished e => ItemFold.Finished(before, plan, e.Item),
            MeetingEvent.ItemPulled e => ItemFold.Pulled(before, plan, e.Item),
            MeetingEvent.Excepted e => ItemFold.Excepted(business, e),

            MeetingEvent.AskedToSpeak e => e is { Seat: null } or { Side: Side.PointOfOrder } ? business : Spent(Act.AskToSpeak),
            MeetingEvent.Recognised e => Debated(business, before.Speakers.Find(e.Speaker)!),

            MeetingEvent.Moved e => Moved(before, plan, e, by),
            MeetingEvent.Seconded e =>
                business.WithTop(motion => motion
                    with
                { IsTakenUp = true, Second = e.Seat, SecondedBy = before.Roll.NameWithEntry(e.Seat, by) }),
            MeetingEvent.TakenUpWithoutSecond => Spent(Act.GoOnWithoutSecond).WithTop(motion => motion with { IsTakenUp = true }),
            MeetingEvent.DiedForWantOfSecond => business.MovedOn().WithoutTop(),
            MeetingEvent.MotionWithdrawn => Spent(Act.Withdraw).MovedOn().WithoutTop(),
            MeetingEvent.AmendedByConsent e => Spent(Act.OfferFriendlyAmendment).MovedOn().WithTop(motion => motion.Reworded(e.Words)),

            MeetingEvent.NominationsOpened or MeetingEvent.Nominated or MeetingEvent.NominationSeconded or MeetingEvent.NominationAnswered
                or MeetingEvent.NominationsClosed or MeetingEvent.CandidatePut => ElectionFold.After(before, recorded),
            MeetingEvent.DisputesAnnounced e => business with { HeardDisputes = business.HeardDisputes.Add(e) },
            MeetingEvent.OfficesHandedOver => business with { HasHandedOver = true },
            MeetingEvent.PointRaised e => business with { Point = new(e.Seat, e.Words) { Entered = before.Roll.EntryOf(e.Seat, by) } },
            MeetingEvent.PointRuledOn e => RuledOn(business, e),
            MeetingEvent.RuledInOrder e => PutInOrder(before, Move.Make(e.Kind), e.Reason),
            MeetingEvent.ActRuledInOrder e => PutInOrder(before, Move.Of(e.Act), e.Reason),

            MeetingEvent.VoteOpened e => Spent(Parliamentarian.ActOf(e.Method)) with { Stage = Stage.Vote, AsksRecusals = false },
            MeetingEvent.VoteClosed e => ResultFold.Closed(before with { Business = business }, e),
            MeetingEvent.VoteVoided e => before.Vote is null && !e.IsLate ? ResultFold.Voided(before) : business,
            MeetingEvent.BusinessReopened e => CorrectionFold.Reopened(before, plan, e),
            _ => throw MeetingFold.CannotFollow(recorded),
        };

        Business Spent(Act act) => business.Spent(Move.Of(act));
    }

    private static Business Moved(Session before, MeetingPlan plan, MeetingEvent.Moved e, ActorName by)
    {
        var business = before.Business.Spent(Move.Make(e.Kind)).MovedOn().WithTop(below => below with { IsDebated = true });
        var motion = new StatedMotion(e.Motion, e.Item, e.Seat, e.Kind, e.Words, Wording: 1, Second: null, e.Covers)
        {
            MovedBy = before.Roll.NameWithEntry(e.Seat, by),
            IsTakenUp = !Parliamentarian.RulesOf(before)[e.Kind].NeedsSecond,
            To = e.To,
            AlsoOn = e.AlsoOn ?? [],
        };
        var onBallot = motion.Items.Select(plan.Find).OfType<AgendaItem>()
            .Where(item => item.IsBallotMeasure() && (e.Covers.IsEmpty || item.Text.Recommends?.Position is not null));
        motion = motion with { BallotItems = [.. onBallot.Select(item => item.Item)] };
        var stage = business.Stage < Stage.Debate ? Stage.Debate : business.Stage;
        return business with { Motions = business.Motions.Add(motion), LastMotion = e.Motion, Stage = stage };
    }

    /// <summary>
    /// A point of order is no debate: the last vote can still be voided, a ruling appealed, and an interest named in time.
    /// </summary>
    private static Business Debated(Business business, ListedSpeaker speaker)
    {
        if (speaker.Side == Side.PointOfOrder)
            return business;
        var debated =
            business.MovedOn().WithTop(motion => motion with { IsDebated = true }).WithItem(item => item with { IsDebated = true });
        return debated with { AsksRecusals = false };
    }

    /// <summary>A ruling while an appeal is pending can't be appealed in its turn.</summary>
    private static Business RuledOn(Business business, MeetingEvent.PointRuledOn e) => business with
    {
        Point = null,
        Ruling = Appealable(business, new(business.Point!.Words, e.IsWellTaken, e.Reason)),
        Leeway = business.Leeway with { MayAppeal = !business.IsPending(MotionKind.Appeal) },
    };

    private static Business PutInOrder(Session before, Move move, string reason) => before.Business with
    {
        Ruling = Appealable(before.Business, new(Parliamentarian.RulesOf(before).NameOf(move), true, reason) { PutInOrder = move }),
        Leeway = before.Business.Leeway with { MayAppeal = true, RuledInOrder = before.Business.Leeway.RuledInOrder.Add(move) },
    };

    /// <summary>While an appeal is pending, the ruling that it is from.</summary>
    private static ChairsRuling? Appealable(Business business, ChairsRuling last) =>
        business.IsPending(MotionKind.Appeal) ? business.Ruling : last;
}
