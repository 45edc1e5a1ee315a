using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>What other streams must hear, so that they stand as if the meeting had been recorded truly from the start.</summary>
internal static class CorrectionEffects
{
    public static IEnumerable<MeetingEvent> Of(MeetingContext context, Meeting before, Meeting after, Byline by)
    {
        var (plan, was) = (after.ItsPlan, before.ItsSession!);
        var now = after.ItsSession ?? new(was.Rules, was.Power);
        var (wasSent, isSent) = (Sent(before, by).ToList(), Sent(after, by).ToList());
        var sentNow = isSent.ExceptBy(wasSent.Select(Kinds.Write), Kinds.Write, StringComparer.Ordinal).ToList();
        return
        [
            .. Positions(before, after),
            .. Advice.Changed(plan, was, now),
            .. ResolutionsOf(before, after),
            .. PolicyMotionRules.Changed(plan, was, now),
            .. OfficerHandover.Changed(before, after),
            .. MinutesRules.Changed(AdoptedMinutes(before), AdoptedMinutes(after)),
            .. wasSent.ExceptBy(isSent.Select(Kinds.Write), Kinds.Write, StringComparer.Ordinal)
                .Select(sent => new ItemRecalled(sent.Vote, sent.Item, sent.To, sent.Group)),
            .. Business(MeetingId.Of(context.Decision.To), before, after),
            .. sentNow,
            .. sentNow.Exists(sent => sent.To.Meeting is not null) ? SettledAgain(after) : None,
            .. after is not Meeting.Adjourned && plan.Minutes.Publication != Publication.Never ? [new MinutesWithdrawn(by)] : None,
        ];
    }

    private static MeetingEvent[] None => [];

    /// <summary>A position counts from its vote, however late that is corrected.</summary>
    private static IEnumerable<MeetingEvent> Positions(Meeting before, Meeting after)
    {
        var (stood, stands) = (PositionsOf(before), PositionsOf(after));
        var gone = stood.Where(was => !stands.ContainsKey(was.Key))
            .Select(was => KeyValuePair.Create(was.Key, was.Value with { On = [TakenBack(was.Value.On[0])] }));
        return from position in gone.Concat(stands)
               let was = stood.GetValueOrDefault(position.Key)?.On[0]
               let now = position.Value.On[0]
               let isNew = now.Standing != (was?.Standing ?? ResolutionStatus.TakenBack)
                   || (now.Standing != ResolutionStatus.TakenBack && now.Words != was!.Words)
               where isNew || (now.Standing != ResolutionStatus.TakenBack && now.TakenOnPaper != was!.TakenOnPaper)
               select position.Value with { On = [now with { IsRedated = !isNew }] };
    }

    private static Dictionary<(int Motion, int Item), Resolved> PositionsOf(Meeting meeting)
    {
        if (meeting is not { ItsSession: { } session, ItsPlan: var plan })
            return [];
        return Resolutions.Of(plan, session).ToDictionary(one => (one.Motion, one.On.Item), one =>
        {
            var votes = session.Results.Where(done => done.Motion.Motion == one.Motion).ToList();
            var vote = (votes.FindLast(done => done is { Voided: null, Why.IsDecided: true }) ?? votes[^1]).Vote;
            var on = meeting is Meeting.Adjourned && one.On.Standing == ResolutionStatus.Suspended ? TakenBack(one.On) : one.On;
            var closed = ClosedAt(meeting, vote.Vote);
            return new Resolved(
                vote.Vote, one.Motion, plan.Group, plan.GroupName, session.Power, [on with { TakenOnPaper = on.TakenOnPaper ?? closed }]);
        });
    }

    private static List<MinutesAdopted> AdoptedMinutes(Meeting meeting) => meeting.ItsSession is { } session
        ? [.. MinutesRules.Adopted(meeting.ItsPlan, session).Select(e => e with { At = e.At ?? ClosedAt(meeting, e.Vote) })]
        : [];

    private static Resolution TakenBack(Resolution resolution) => resolution with { Standing = ResolutionStatus.TakenBack };

    private static IEnumerable<MeetingEvent> ResolutionsOf(Meeting before, Meeting after) =>
        from item in after.ItsPlan.Items
        let text = item.Text.Resolution
        where text is not null
        let result = ResultOn(after, item)
        let at = DecidedAt(after, item)
        where result != ResultOn(before, item) || at != DecidedAt(before, item)
        select new ResolutionDecided(text.Conference, text.Number, after.ItsPlan.Group, after.ItsPlan.GroupName, result)
        {
            At = at ?? DecidedAt(before, item),
        };

    /// <summary>The time of the vote or adjournment that gave a resolution its result; null while it has none.</summary>
    private static DateTimeOffset? DecidedAt(Meeting meeting, AgendaItem item)
    {
        if (meeting.ItsSession is not { } session || ResultOn(meeting, item) is not { } result)
            return null;
        if (result.IsPutOff)
            return meeting.Journal.Steps.FindLast(step => step.Event is Adjourned)?.Time;
        var last = session.Results.Last(done => done.Stands && done.Motion.Item == item.Item
            && (Decisions.Decides(session, done) || done is { IsAdopted: true, Motion.To: not null }));
        return last.Vote.TakenOnPaper ?? ClosedAt(meeting, last.Vote.Vote);
    }

    private static DateTimeOffset? ClosedAt(Meeting meeting, int vote) =>
        meeting.Journal.Steps.FindLast(step => (step.Event as VoteClosed)?.Vote == vote)?.Time;

    private static ResolutionResult? ResultOn(Meeting meeting, AgendaItem item)
    {
        if (meeting.ItsSession is not { } session)
            return null;
        var putOff = meeting is Meeting.Adjourned ? ResolutionMotionRules.PutOff(meeting.ItsPlan, session) : [];
        return ResolutionMotionRules.ResultOn(session, item.Item) ?? putOff.OfType<ResolutionDecided>()
            .FirstOrDefault(e => (e.Conference, e.Number) == (item.Text.Resolution!.Conference, item.Text.Resolution.Number))?.Result;
    }

    /// <summary>A referral that turns out to have carried sends nothing if the body went on to decide the item.</summary>
    private static IEnumerable<ItemSent> Sent(Meeting meeting, Byline officer) =>
        from done in meeting.ItsSession?.Results ?? []
        where done.Stands && (!done.IsOverturned || meeting.ItsSession!.SentOn(done.Motion.Item ?? 0)?.Motion == done.Motion.Motion)
        from sent in ReferralRules.Changed(meeting.ItsPlan, done, officer).OfType<ItemSent>()
        select sent;

    /// <summary>What the meeting adopted on a bill also settles what it postponed, as it does at the adjournment.</summary>
    private static MeetingEvent[] SettledAgain(Meeting meeting) =>
        meeting is Meeting.Adjourned(var plan, var session) && BillDecision.AllOf(plan, session) is [_, ..] adopted
            ? [new BusinessRestated(plan.Group, [], [], adopted, IsResumed: false)]
            : [];

    private static IEnumerable<MeetingEvent> Business(MeetingId id, Meeting before, Meeting after)
    {
        if (before is not Meeting.Adjourned(var plan, var was))
            return [];
        var wasLeft = DocketItemRules.Unfinished(id, plan, was) ?? [];
        ImmutableArray<string> sources = [.. wasLeft.Select(item => item.Source!)];
        if (after is not Meeting.Adjourned(_, var now))
            return [new BusinessRestated(plan.Group, [.. plan.Items.SelectMany(item => item.Entries())], sources, [], IsResumed: true)];
        var (left, adopted) = (DocketItemRules.Unfinished(id, plan, now) ?? [], BillDecision.AllOf(plan, now));
        var isSame = left.Select(item => item.Source!).SequenceEqual(sources, StringComparer.Ordinal)
            && adopted.SequenceEqual(BillDecision.AllOf(plan, was));
        return isSame ? [] : [new BusinessRestated(plan.Group, left, sources, adopted, IsResumed: false)];
    }
}
