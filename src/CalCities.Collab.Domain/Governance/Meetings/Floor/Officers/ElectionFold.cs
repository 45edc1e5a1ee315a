using CalCities.Collab.Elections;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The business as officers are nominated and voted on. In older logs, nominations only list names.</summary>
internal static class ElectionFold
{
    public static Business After(Session before, Recorded<MeetingEvent> recorded)
    {
        var (business, by) = (before.Business, recorded.Actor);
        return recorded.Event switch
        {
            NominationsOpened e => Opened(before, e),
            NominationsClosed => business with { Leeway = business.Leeway with { TakesNominations = false } },
            Nominated { Member: { } nominee } e => business.WithElection(election => election with
            {
                Nominations = election.Nominations.Add(new(nominee, e.Name, e.Seat, before.Roll.NameWithEntry(e.Seat, by))),
            }),
            Nominated e => business with { Nominees = business.Nominees.Add(e.Name) },
            NominationSeconded e => business.WithElection(election =>
                election.With(e.Member, one => one with { Seconder = e.Seat, SecondedBy = before.Roll.NameWithEntry(e.Seat, by) })),
            NominationAnswered e => business.WithElection(election => election.With(e.Member, one => one with
            {
                State = e.Accepts ? NomineeState.Accepted : NomineeState.Withdrawn,
                HasAccepted = one.HasAccepted || e.Accepts,
                IsOwnAnswer = by.Member == e.Member,
            })),
            CandidatePut e => Put(business, e),
            _ => throw MeetingFold.CannotFollow(recorded),
        };
    }

    /// <summary>Keeps the roll of a vote on a candidate up to date. Any other vote leaves the business as it is.</summary>
    public static Business WithRoll(Business business, Session before, Recorded<MeetingEvent> recorded)
    {
        if (before.Top?.Elects is not { Office: var office } || (recorded.Event is VoteVoided && before.Vote is null))
            return business;
        return business.WithElection(election => election with
        {
            Rolls = recorded.Event switch
            {
                VoteOpened e => election.Rolls.Add(
                    new(MeetingId.Of(recorded.Stream), recorded.Version, recorded.Time, RoundState.Open, false, false,
                        [office], e.Voters ?? [])
                    {
                        IsOnFloor = true,
                    }),
                _ => [.. election.Rolls[..^1], Ended(election.Rolls[^1])],
            },
        });

        EarlierVote Ended(EarlierVote vote) => vote with
        {
            State = recorded.Event is VoteClosed ? RoundState.Declared : RoundState.Voided,
            HasClosed = recorded.Event is VoteClosed,
            Voters = [.. vote.Voters.Union(VotersIn(before))],
        };
    }

    public static ImmutableArray<SeatVoter> VotersIn(Session session) =>
        [.. session.Taking.Select(seat => new SeatVoter(seat.Holder.Value, seat.Occupant == seat.Holder ? null : seat.Occupant))];

    /// <summary>A meeting has one election for an office. Opened again, it keeps its nominations.</summary>
    private static Business Opened(Session before, NominationsOpened e)
    {
        var business = before.Business with { Leeway = before.Business.Leeway with { TakesNominations = true }, Nominees = [] };
        if (e.Office is not { } office)
            return business;
        var known = business.Elections.FirstOrDefault(one => one.Office.IsSameAs(office));
        var opened = (known ?? new(office, 0, 0)) with { Item = before.Item!.Value, VotesBefore = before.Votes.LastVote };
        return business.MovedOn() with { Elections = [.. business.Elections.Where(one => one != known), opened], AsksRecusals = false };
    }

    /// <summary>The nomination is the motion, so its nominator is the mover.</summary>
    private static Business Put(Business business, CandidatePut e)
    {
        var (office, candidate) = (business.Election!.Office, business.Election.Find(e.Member)!);
        var words = new MotionWords(null, "", $"Elect {MinutesNames.AsSubject(candidate.Name)} as {office.Title}");
        var motion = new StatedMotion(e.Motion, business.Up!.Item, candidate.Nominator, MotionKind.Main, words, 1, candidate.Seconder, [])
        {
            MovedBy = candidate.NominatedBy,
            SecondedBy = candidate.SecondedBy,
            IsTakenUp = true,
            Elects = new(e.Member, candidate.Name, office, e.HasLostBefore, e.OtherVotes),
        };
        return business.MovedOn() with { Motions = [motion], LastMotion = e.Motion, Stage = Stage.Debate };
    }
}
