using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Motions to refer and to postpone: where they may send an item, how they read, and what their vote sets off.</summary>
internal static class ReferralRules
{
    public static IEnumerable<StreamId> NeedsOf(MeetingCommand.MakeMotion c) =>
        new[] { c.RefersTo?.Stream, c.PostponesTo?.Stream }.OfType<StreamId>().Where(stream => StreamId.TryParse(stream.ToString(), out _));

    /// <summary>Null where the motion names none that can take the item, or is of another kind.</summary>
    public static Destination? DestinationOf(MeetingContext context, MeetingCommand.MakeMotion c) => c switch
    {
        { Kind: MotionKind.Refer, RefersTo: { } group } => OtherBody(context, group),
        { Kind: MotionKind.Postpone, PostponesTo: { } meeting } => LaterMeeting(context, meeting),
        _ => null,
    };

    /// <summary>Why the item that is up can't go to a destination that takes other items.</summary>
    public static Refusal? Validate(MeetingContext context, Destination? to)
    {
        if (to is not { Meeting: null } || context.Plan.Find(context.Session.Item!.Value)!.Text.Resolution is not { } resolution)
            return null;
        var kind = context.Decision.GetFact<GroupFact>(to.Group.Stream)!.Kind;
        return resolution.MayBeReferred(context.Plan.Group, kind) ? null : ResolutionMotionRules.GoesThereItself;
    }

    /// <summary>The rules write where the item goes, so words and effect can't disagree. What the mover typed follows.</summary>
    public static MotionWords WordsOf(MeetingContext context, Destination to, string instructions)
    {
        var item = context.Plan.Find(context.Session.Item!.Value)!;
        var moved = $"{(to.Meeting is null ? "Refer" : "Postpone")} {item.BillNumber ?? item.Text.Title} to {to.Name}";
        return new(null, "", MotionText.Joined(moved, PlainText.Line(instructions)));
    }

    /// <summary>What the vote that was just closed or voided does to its item elsewhere.</summary>
    public static IEnumerable<MeetingEvent> Changed(MeetingPlan plan, VoteDone done, Byline by)
    {
        if (done is not { IsAdopted: true, Motion: { To: { } to, Item: { } number } })
            return [];
        if (plan.Subject(number) is not { } item)
            return [];
        if (item.Text.Resolution is { } resolution && ResolutionMotionRules.AmendedBefore(done) is { } amended)
            item = item with { Text = item.Text with { Resolution = resolution with { Carried = amended } } };
        var pending = done.Motions[0] is { Kind: MotionKind.Main, Words.Resolution: null } main ? main.Words.InWords() : null;
        var referral = new Referral(plan.GroupName, done.Motion.Words.Text) { Pending = pending };
        if (to.Meeting is null)
            item = item with { Source = null, Text = Referred(item.Text, plan.Group, referral) };
        if (done.Voided is not null)
            return [new MeetingEvent.ItemRecalled(done.Vote.Vote, item, to, plan.Group)];
        return [new MeetingEvent.ItemSent(done.Vote.Vote, item, to, plan.Group, by)];
    }

    /// <summary>What was recommended or proposed to this body is not put to the other.</summary>
    private static ItemText Referred(ItemText text, GroupId from, Referral referral) => text with
    {
        Kind = ItemKind.Action,
        Recommends = null,
        Print = null,
        Proposed = null,
        Referral = referral,
        Resolution = text.Resolution is { } resolution
            ? resolution with { MayDisqualify = false, IsPastAssembly = resolution.IsPastAssembly || from == GroupId.Assembly }
            : null,
    };

    public static Destination? OtherBody(MeetingContext context, GroupId group)
    {
        if (group == context.Plan.Group || context.Decision.GetFact<GroupFact>(group.Stream) is not { HasEnded: false } body)
            return null;
        return body.Power == GroupPower.Shares ? null : new(group, body.Name);
    }

    private static Destination? LaterMeeting(MeetingContext context, MeetingId meeting) =>
        TablingRules.LaterMeeting(context, meeting) is { } later ? DestinationOf(meeting, later) : null;

    public static Destination DestinationOf(MeetingId meeting, MeetingFact later) =>
        new(later.Group, $"the meeting of {California.LongDate(California.Day(later.Starts))}") { Meeting = meeting };
}
