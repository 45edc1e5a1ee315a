using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Votes as earlier releases worded them.</summary>
internal sealed class OldResultText(MinutesForm form) : ResultText
{
    public override ImmutableArray<string> Why(VoteResult why) => form < MinutesForm.Third ? FormerDerivationWords.Of(why) : base.Why(why);

    public override ImmutableArray<string> OfVoided(VoteResult why, bool isCorrected) =>
        form < MinutesForm.Third ? FormerDerivationWords.Of(why) : base.OfVoided(why, isCorrected && form >= MinutesForm.Fourth);

    public override string ReasonForVoiding(string typed) => form < MinutesForm.Fifth ? typed : base.ReasonForVoiding(typed);

    public override ImmutableArray<ItemOutcome> ApartOf(VoteDone done) => form < MinutesForm.Third ? done.Apart : base.ApartOf(done);

    public override VoteDone ForHeading(VoteDone done) => form < MinutesForm.Fourth ? done with { Apart = [] } : done;

    public override bool NamesCalendar(StatedMotion motion) => form != MinutesForm.First && base.NamesCalendar(motion);

    internal override string? AsAnnounced(StatedMotion motion, string body) =>
        form < MinutesForm.Third ? null : base.AsAnnounced(motion, body);

    internal override string BeyondItsWords(MeetingPlan plan, Session session, StatedMotion motion) =>
        form == MinutesForm.First ? "" : base.BeyondItsWords(plan, session, motion);

    internal override string BodyOf(MeetingPlan plan, Session session)
    {
        if (session.Power is GroupPower.Recommends or GroupPower.Decides)
            return base.BodyOf(plan, session);
        return form < MinutesForm.Third ? "The group" : $"The {plan.GroupName}";
    }
}
