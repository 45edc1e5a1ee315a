namespace CalCities.Collab.Threads;

/// <summary>The rules of writing a post, and of editing or withdrawing one's own.</summary>
internal static class PostRules
{
    public static Decision<ThreadEvent> Post(ThreadBook book, ThreadCommand.Post c, Actor.Person by, DecisionContext context)
    {
        var body = PlainText.Lines(c.Body);
        var mentioned = c.Mentions.IsDefault ? [] : c.Mentions;
        if (!c.Id.IsAcceptable)
            return ThreadRefusals.BadPostId;
        if (book[c.Id] is not null)
            return ThreadRefusals.PostIdTaken;
        if (book.Posts.Count >= ThreadDecider.MaxPosts)
            return ThreadRefusals.Full;
        if (c.InReplyTo is { } parent && ValidateParent(book[parent]) is { } badParent)
            return badParent;
        if (c.Quote is { } quote && !IsQuotable(book, quote))
            return ThreadRefusals.BadQuote;
        if (c.Stance != Stance.None && StanceRules.ValidateMayTakeStance(book, by) is { } noRight)
            return noRight;

        var refusal = ValidateBody(body)
            ?? ValidateMentions(book, body, mentioned, context)
            ?? AttachmentRules.Validate(c.Attachments)
            ?? WithholdingRules.ValidateAttaching(book, c.Attachments)
            ?? PassageRules.Validate(book, c.Passage, context)
            ?? OwnCouncilRules.ValidateNotAddressing(context, AddressedMembers(book, c, mentioned));
        if (refusal is not null)
            return refusal;

        var byline = ThreadDecider.BylineOf(book, by);
        return new ThreadEvent.Posted(c.Id, byline, c.Stance, c.InReplyTo, c.Quote, body, ToMentions(mentioned, context))
        {
            Attachments = AttachmentRules.AsRecorded(c.Attachments),
            Passage = c.Passage,
            IsByEmail = c.IsByEmail,
            IsDuringMeeting = IsDuringMeeting(book, c, context),
        };
    }

    public static Decision<ThreadEvent> Edit(ThreadBook book, ThreadCommand.Edit c, Actor.Person by, DecisionContext context)
    {
        var body = PlainText.Lines(c.Body);
        var mentioned = c.Mentions.IsDefault ? [] : c.Mentions;
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (ValidateChange(post, by) is { } unchangeable)
            return unchangeable;
        if (post.EditCount >= ThreadDecider.MaxEdits)
            return ThreadRefusals.TooManyEdits;
        if (c.Revision is not null && c.Revision != post.EditCount)
            return Edits.SavedMeanwhile;
        if (ValidateEditedStance(book, post, c.Stance, by) is { } badStance)
            return badStance;
        if (mentioned.Length > ThreadDecider.MaxMentions)
            return ThreadRefusals.TooManyMentions;

        // A mention that stays in the text is valid even if that person can no longer read the thread. Only new ones are validated.
        var keptMentions = post.Mentions.RemoveAll(mention => !mentioned.Contains(mention.Member) || !AppearsIn(body, mention));
        var newlyMentioned = mentioned.RemoveAll(member => keptMentions.Any(mention => mention.Member == member));
        var refusal = ValidateBody(body) ?? ValidateMentions(book, body, newlyMentioned, context);
        if (refusal is not null)
            return refusal;

        // The new text addresses everyone whom it mentions, so the open-meeting rule applies to all of them.
        if (OwnCouncilRules.ValidateNotAddressing(context, mentioned) is { } addressesOwnCouncil)
            return addressesOwnCouncil;
        return new ThreadEvent.Edited(c.Id, body, [.. keptMentions, .. ToMentions(newlyMentioned, context)]) { Stance = c.Stance };
    }

    public static Decision<ThreadEvent> Withdraw(ThreadBook book, ThreadCommand.Withdraw c, Actor.Person by)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;

        // Withdrawing a second time succeeds, and records no event.
        if (post.State == PostState.Withdrawn && post.Author == by.Member)
            return Decision<ThreadEvent>.Accept();
        if (ValidateChange(post, by) is { } refusal)
            return refusal;

        // A brief summarizes the debate for a meeting's agenda, and must not go on citing a withdrawn post.
        var briefWithdrawals = SubmissionRules.WithdrawBriefsCiting(book, c.Id);
        return Decision<ThreadEvent>.Accept([new ThreadEvent.Withdrawn(c.Id), .. briefWithdrawals]);
    }

    /// <summary>Replies are one level deep, so a parent must not be a reply itself.</summary>
    private static Refusal? ValidateParent(Entry? parent)
    {
        if (parent is null)
            return ThreadRefusals.UnknownParent;
        return parent.IsReply ? ThreadRefusals.ReplyToReply : null;
    }

    /// <summary>An edit may give the post another stance, but a question stays a question.</summary>
    private static Refusal? ValidateEditedStance(ThreadBook book, Entry post, Stance? newStance, Actor.Person by)
    {
        if (newStance is not { } stance)
            return null;
        return post.IsQuestion ? ThreadRefusals.NotASide : StanceRules.ValidateStance(book, stance, by);
    }

    /// <summary>A post can be changed only by its author, and only while it is shown.</summary>
    private static Refusal? ValidateChange(Entry post, Actor.Person by)
    {
        // This is checked through ThreadRights, so that the table of rights stays the one list of who may do what.
        var relation = post.Author == by.Member ? ActorKinds.Oneself : ActorKinds.Nobody;
        if (ThreadRights.ChangePost.Validate(relation) is { } refusal)
            return refusal;
        if (post.State == PostState.Hidden)
            return ThreadRefusals.PostHidden;
        if (post.State == PostState.Withdrawn)
            return ThreadRefusals.PostWithdrawn;
        return null;
    }

    private static Refusal? ValidateBody(string body)
    {
        if (body.Length > ThreadDecider.MaxBodyLength)
            return ThreadRefusals.BodyTooLong;
        return PlainText.IsBlank(body) ? ThreadRefusals.EmptyBody : null;
    }

    /// <summary>A mentioned member must be able to read the thread, and must be named in the text.</summary>
    private static Refusal? ValidateMentions(ThreadBook book, string body, ImmutableArray<MemberId> members, DecisionContext context)
    {
        if (members.Length > ThreadDecider.MaxMentions)
            return ThreadRefusals.TooManyMentions;
        foreach (var member in members)
        {
            var account = context.GetFact<MemberFact>(member.Stream);
            if (account is null || !book.About.MayBeReadBy(account.Profile))
                return ThreadRefusals.MentionCannotRead;
        }

        foreach (var mention in ToMentions(members, context))
        {
            if (!AppearsIn(body, mention))
                return ThreadRefusals.MentionNotInText;
        }

        return null;
    }

    /// <summary>A quote is a range of characters in one revision of a post that is still shown.</summary>
    private static bool IsQuotable(ThreadBook book, Quote quote)
    {
        if (book[quote.Of] is not { State: PostState.Standing } post)
            return false;
        if (quote.Revision < 0 || quote.Revision > post.EditCount)
            return false;
        if (quote.Length is < 1 or > ThreadDecider.MaxQuoteLength)
            return false;
        var latestStart = post.RevisionLengths[quote.Revision] - quote.Length;
        return quote.Start >= 0 && quote.Start <= latestStart;
    }

    private static bool IsDuringMeeting(ThreadBook book, ThreadCommand.Post c, DecisionContext context)
    {
        if (c.During is not { IsAcceptable: true } meeting)
            return false;
        var meetingFact = context.GetFact<MeetingSessionFact>(meeting.Stream);
        return meetingFact is not null && meetingFact.IsUnderWayFor(book.About.Group);
    }

    /// <summary>The members whom a post replies to, quotes or mentions.</summary>
    private static ImmutableArray<MemberId> AddressedMembers(ThreadBook book, ThreadCommand.Post c, ImmutableArray<MemberId> mentioned)
    {
        ImmutableArray<MemberId> addressed = [];
        if (c.InReplyTo is { } parent)
            addressed = addressed.Add(book[parent]!.Author);
        if (c.Quote is { } quote)
            addressed = addressed.Add(book[quote.Of]!.Author);
        return addressed.AddRange(mentioned);
    }

    private static bool AppearsIn(string body, Mention mention) => body.Contains("@" + mention.Name, StringComparison.Ordinal);

    private static ImmutableArray<Mention> ToMentions(ImmutableArray<MemberId> members, DecisionContext context)
    {
        if (members.IsEmpty)
            return [];
        return [.. members.Distinct().Select(member => ToMention(member, context))];
    }

    /// <summary>A mention keeps the name that the member has now, because the text contains that name.</summary>
    private static Mention ToMention(MemberId member, DecisionContext context)
    {
        var profile = context.GetFact<MemberFact>(member.Stream)!.Profile;
        return new Mention(member, PlainText.Line(profile.DisplayName));
    }
}
