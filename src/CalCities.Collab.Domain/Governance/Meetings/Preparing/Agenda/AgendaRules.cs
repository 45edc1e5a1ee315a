using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>The agenda is written and posted; during the meeting, those items change that have not been taken up.</summary>
internal static class AgendaRules
{
    public static Decision<MeetingEvent> AddItem(MeetingContext context, MeetingCommand.AddItem c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (DebatedMotionRules.ValidateWriting(context.Plan, was: null, c.Item) is { } debated)
            return debated;
        if (ValidateAgreement(c.Item) is { } inDoubt)
            return inDoubt;
        var written = c.Item with { Print = null, Referral = null, Proposed = null, Files = null, Resolution = null };
        var decision = Add(context.Plan, written, source: null, context.Byline, context.Decision);
        if (decision.Events is not [MeetingEvent.ItemAdded added])
            return decision;
        if (ConsentItems.AsWritten(context, added.Item) is not { } item)
            return ConsentItems.NeedsRecommendation;
        if (StaffRecommendations.ValidateWriting(context.Plan, was: null, item) is { } contradiction)
            return contradiction;
        return added with { Item = item };
    }

    public static Decision<MeetingEvent> ChangeItem(MeetingContext context, MeetingCommand.ChangeItem c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (ValidateChanging(context, c.Item) is { } taken)
            return taken;
        if (ValidateText(context.Plan, c.To, context.Decision) is { } unacceptable)
            return unacceptable;
        var (was, now) = (context.Plan.Find(c.Item)!, ItemOf(c.Item, c.To, context.Decision));
        if (Edits.WouldOverwrite(c.Replaces, was.Text.Outline(), now.Text.Outline()))
            return Edits.SavedMeanwhile;
        if (DebatedMotionRules.ValidateWriting(context.Plan, was, now.Text) is { } debated)
            return debated;
        if (ValidateAgreement(now.Text) is { } inDoubt)
            return inDoubt;
        if (was.Text.Resolution is not null && now.Text is not { Kind: ItemKind.Action, Bill: null, Recommends: null })
            return AgendaRefusals.ResolutionIsForAction;
        var recommendsTheSame = now.Text.Recommends == was.Text.Recommends;
        // Typed again on another keyboard it is still the title that was posted, so the item keeps its notice.
        var posted = context.Plan.Published.Where(item => item.Item == c.Item).Select(item => item.Text.Title);
        var title = posted.FirstOrDefault(known => TypedName.AreSame(known, now.Text.Title)) ?? now.Text.Title;
        // The title says whose recommendation it is, so it must not pass other words off as theirs.
        if (was.Text is { Print: not null, Recommends.Position: { } theirs } && !recommendsTheSame && title == was.Text.Title)
            title += $" (“{MotionText.Of(theirs)}”), changed for this agenda";
        if (was.Text.Recommends?.Policy is not null && !was.IsWrittenByStaff() && !recommendsTheSame && title == was.Text.Title)
            title += ", changed for this agenda";
        var text = now.Text with
        {
            Title = title,
            Print = recommendsTheSame ? was.Text.Print : null,
            Referral = was.Text.Referral,
            Proposed = was.Text.Proposed,
            Files = was.Text.Files,
            Resolution = was.Text.Resolution,
            Description = c.To.Description is null ? was.Text.Description : now.Text.Description,
            Presenter = c.To.Presenter is null ? was.Text.Presenter : now.Text.Presenter,
            Time = c.To.Time is null ? was.Text.Time : now.Text.Time,
        };
        if (ConsentItems.AsWritten(context, now with { Source = was.Source, Text = text }) is not { } changed)
            return ConsentItems.NeedsRecommendation;
        if (StaffRecommendations.ValidateWriting(context.Plan, was, changed) is { } contradiction)
            return contradiction;
        return new MeetingEvent.ItemChanged(changed, context.Byline);
    }

    public static Decision<MeetingEvent> MoveItem(MeetingContext context, MeetingCommand.MoveItem c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (ValidateChanging(context, c.Item) is { } taken)
            return taken;
        var place = Math.Clamp(c.Place, 1, context.Plan.Items.Length);
        if (context.Plan.Items[place - 1].Item == c.Item)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ItemMoved(c.Item, place);
    }

    public static Decision<MeetingEvent> RemoveItem(MeetingContext context, MeetingCommand.RemoveItem c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (ValidateChanging(context, c.Item) is { } taken)
            return taken;
        var (item, removed) = (context.Plan.Find(c.Item)!, new MeetingEvent.ItemRemoved(c.Item));
        if (item.Text.Resolution is not null)
            return AgendaRefusals.ResolutionStays;
        if (item.Source is null || ResolutionText.IsNotice(item))
            return removed;
        return Decision<MeetingEvent>.Accept(removed, new MeetingEvent.ItemDeferred(item.Source, context.Plan.Group));
    }

    public static Decision<MeetingEvent> RestoreItem(MeetingContext context, MeetingCommand.RestoreItem c)
    {
        var plan = context.Plan;
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (plan.Find(c.Item) is not null)
            return Decision<MeetingEvent>.Accept();
        if (plan.Restorable().FirstOrDefault(item => item.Item == c.Item) is not { } posted)
            return MeetingRefusals.NoSuchItem;
        if (plan.Items.Length >= MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;
        var place = plan.Items.TakeWhile(item => plan.NumberOf(item.Item) < plan.NumberOf(c.Item)).Count() + 1;
        return Decision<MeetingEvent>.Accept(new MeetingEvent.ItemAdded(posted, context.Byline), new MeetingEvent.ItemMoved(c.Item, place));
    }

    public static Decision<MeetingEvent> PostAgenda(MeetingContext context, MeetingCommand.PostAgenda c)
    {
        var plan = context.Plan;
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (plan.Items.IsEmpty)
            return MeetingRefusals.NothingToPost;
        var letterhead = LetterheadFact.In(context.Decision)?.For(context.Decision.GetFact<GroupFact>(plan.Group.Stream)?.Privacy);
        if (plan is { Revision: > 0, IsChanged: false } && (plan.Postings[^1].Letterhead ?? letterhead) == letterhead)
            return Decision<MeetingEvent>.Accept();
        var isInTime = context.Time <= plan.Starts.AddHours(-plan.NoticeHours);
        ImmutableArray<Byline> officers =
        [
            .. from officer in (c.Officers ?? []).Where(one => one.Value is not null).Distinct()
               where context.Decision.GetFact<GroupFact>(plan.Group.Stream)?.Privacy.Hides(officer) != true
               let profile = context.Decision.GetFact<MemberFact>(officer.Stream)?.Profile
               where profile is not null && MeetingRights.MayPreside(officer, profile, plan.Group, null)
               select Byline.Of(profile, plan.Group),
        ];
        ImmutableArray<AgendaItem> items = [.. plan.Items.Select(item => AsPosted(context, item))];
        if (StaffRecommendations.ValidatePosting(plan, items) is { } contradiction)
            return contradiction;
        var posted = new MeetingEvent.AgendaPosted(plan.Revision + 1, items, isInTime, context.Byline)
        {
            Group = plan.Group,
            Letterhead = letterhead,
            Officers = officers.IsEmpty ? null : officers,
        };
        var advised = items.Except(plan.Items).Select(item => new MeetingEvent.ItemChanged(item, context.Byline));
        return Decision<MeetingEvent>.Accept([.. advised, posted]);
    }

    private static AgendaItem AsPosted(MeetingContext context, AgendaItem item)
    {
        if (item.Text is { PublishesAdvice: true, Recommends: null } && ConsentItems.AdviceOn(item, context.Decision) is { } advice)
            return item with { Text = item.Text with { Recommends = advice, PublishesAdvice = false } };
        return ConsentItems.MayLeaveCalendar(context.Meeting.ItsSession, item.Item) ? ConsentItems.OffCalendarIfLacking(item) : item;
    }

    /// <summary>One more item, from a person or from the docket.</summary>
    public static Decision<MeetingEvent> Add(MeetingPlan plan, ItemText text, string? source, Byline by, DecisionContext context)
    {
        if (plan.Items.Length >= MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;
        if (ValidateText(plan, text, context) is { } unacceptable)
            return unacceptable;
        var item = ItemOf(plan.LastItem + 1, text, context) with { Source = source };
        return new MeetingEvent.ItemAdded(MeasureItemRules.AsAdded(item, context), by);
    }

    /// <summary>The items' bills and minutes, and the bills' positions as far as the dispatcher's limit leaves room for them.</summary>
    public static ImmutableArray<StreamId> NeedsOf(params ItemText[] items)
    {
        var bills = items.Select(item => item.Bill).OfType<BillId>().Distinct().ToList();
        var minutes = items.Select(item => item.Recommends?.Approves).OfType<MeetingId>().Where(id => id.IsAcceptable).Distinct();
        List<StreamId> needs = [.. bills.Select(bill => bill.Stream), .. minutes.Select(id => id.Stream)];
        return [.. needs, .. bills.Select(bill => PositionId.Of(bill).Stream).Take(ICommand.MaxNeeds - needs.Count)];
    }

    /// <summary>Only what a person writes: the docket places what another body has adopted.</summary>
    private static Refusal? ValidateAgreement(ItemText? item) =>
        Cleaned.Words(item?.Recommends) is { } words ? StatedPosition.Validate(words, isOnBill: item!.Bill is not null) : null;

    private static Refusal? ValidateChanging(MeetingContext context, int item)
    {
        if (context.Plan.Find(item) is null)
            return MeetingRefusals.NoSuchItem;
        return context.Meeting is Meeting.Sitting && context.Business.HasTakenUp(item) ? MeetingRefusals.ItemDone : null;
    }

    private static Refusal? ValidateText(MeetingPlan plan, ItemText item, DecisionContext context)
    {
        var papers = PapersOf(item);
        if (Cleaned.Title(item.Title) is null)
            return MeetingRefusals.BadTitle;
        if (PlainText.Lines(item.Description).Length > MeetingLimits.MaxDescriptionLength)
            return AgendaRefusals.BadDescription;
        if (PlainText.Line(item.Presenter).Length > MeetingLimits.MaxNameLength
            || PlainText.Line(item.Time).Length > MeetingLimits.MaxTimeLength)
            return AgendaRefusals.BadPresenterOrTime;
        if (item.Bill is { } bill && context.GetFact<BillFact>(bill.Stream) is null)
            return MeetingRefusals.NoSuchBill;
        if (item.Recommends is { } words && Cleaned.Words(words) is null)
            return PolicyChange.WithOwnLimit(MeetingRefusals.BadWords, words);
        if (item.Recommends?.Policy is not null && !PolicyMotionRules.Allows(item))
            return PolicyMotionRules.NotHere;
        if (papers.Length > MeetingLimits.MaxAttachments)
            return MeetingRefusals.BadAttachment;
        if (papers.Any(paper => Cleaned.Name(paper.Name) is null || !Cleaned.IsLink(paper.Address)))
            return MeetingRefusals.BadAttachment;
        return item.Recommends is { Approves: { } minutes, AsCorrected: var isCorrected }
            ? MinutesRules.ValidateApproving(plan, minutes, isCorrected, context)
            : null;
    }

    private static AgendaItem ItemOf(int number, ItemText text, DecisionContext context)
    {
        var clean = text with
        {
            Title = PlainText.Line(text.Title),
            Description = PlainText.IsBlank(PlainText.Lines(text.Description)) ? null : PlainText.Lines(text.Description),
            Presenter = Cleaned.Name(text.Presenter),
            Time = Cleaned.Line(text.Time, MeetingLimits.MaxTimeLength),
            Recommends = Cleaned.Words(text.Recommends),
            Attachments = [.. PapersOf(text).Select(paper => paper with { Name = PlainText.Line(paper.Name) })],
        };
        return new(number, clean, text.Bill is { } bill ? context.GetFact<BillFact>(bill.Stream)!.Number : null)
        {
            IsOnBallot = text.Bill is { } id && context.GetFact<PositionFact>(PositionId.Of(id).Stream) is { OnBallot: not "" },
            AmendsMinutes = clean.Recommends is { Approves: { } minutes, AsCorrected: true }
                && context.GetFact<MeetingFact>(minutes.Stream) is { HasApprovedMinutes: true },
        };
    }

    private static ImmutableArray<Attachment> PapersOf(ItemText text) => text.Attachments.IsDefault ? [] : text.Attachments;
}
