namespace CalCities.Collab.Threads;

/// <summary>The rules of withholding a post's text and erasing its files, which takes two people.</summary>
internal static class WithholdingRules
{
    public static Decision<ThreadEvent> Request(ThreadBook book, ThreadCommand.RequestWithholding c, Actor.Person by)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (Forbidden(book, post, by) is { } refusal)
            return refusal;
        if (book.Withholding.RequestOn(c.Id) is not null)
            return WithholdingRefusals.RequestWaits;
        ImmutableArray<string> files = c.Files.IsDefault ? [] : [.. c.Files.Distinct(StringComparer.Ordinal)];
        if (c.Text == TextAction.None && files.IsEmpty)
            return WithholdingRefusals.NothingChosen;
        var possible = book.Withholding.TextOf(c.Id) is null ? TextAction.Withhold : TextAction.Release;
        if (c.Text != TextAction.None && c.Text != possible)
            return WithholdingRefusals.ChangedSince;
        if (files.Any(hash => !post.AttachmentsEver.Contains(hash, StringComparer.Ordinal) || book.Withholding.Files.ContainsKey(hash)))
            return WithholdingRefusals.ChangedSince;
        var reason = PlainText.Line(c.Reason);
        if (!PlainText.Fits(reason, ThreadDecider.MaxReasonLength))
            return ThreadRefusals.BadReason;

        var line = ThreadDecider.BylineOf(book, by);
        ThreadEvent requested = new ThreadEvent.WithholdingRequested(book.Withholding.LastRequest + 1, c.Id, line, c.Text, files, reason);
        if (c.Text != TextAction.Withhold || post.State != PostState.Standing)
            return requested;
        return Decision<ThreadEvent>.Accept(
            [requested, new ThreadEvent.Hidden(c.Id, line, reason), .. SubmissionRules.WithdrawBriefsCiting(book, c.Id)]);
    }

    public static Decision<ThreadEvent> Decide(ThreadBook book, ThreadCommand.DecideWithholding c, Actor.Person by)
    {
        if (book.Withholding.Requests.FirstOrDefault(one => one.Number == c.Request) is not { } request)
            return WithholdingRefusals.NoRequest;
        var line = ThreadDecider.BylineOf(book, by);
        var decided = new ThreadEvent.WithholdingDecided(request.Number, request.Post, line, c.IsConfirmed);
        if (!c.IsConfirmed)
            return Forbidden(book, book[request.Post]!, by) is { } forbidden ? forbidden : decided;
        if (ThreadRights.ConfirmWithholding.Validate(Relations.Of(by.Profile)) is { } refusal)
            return refusal;
        if (by.Member == request.Requester)
            return WithholdingRefusals.NeedsSecondPerson;
        return Decision<ThreadEvent>.Accept([decided, .. Effects(book, request, line)]);
    }

    /// <summary>Why a hidden post can't be shown again, if so.</summary>
    public static Refusal? ValidateShowing(ThreadBook book, PostId post)
    {
        if (book.Withholding.TextOf(post) is not null)
            return WithholdingRefusals.IsWithheld;
        return book.Withholding.RequestOn(post) is { Text: TextAction.Withhold } ? WithholdingRefusals.RequestWaits : null;
    }

    public static Refusal? ValidateAttaching(ThreadBook book, ImmutableArray<Attachment>? attachments) =>
        attachments is { IsDefaultOrEmpty: false } files && files.Any(file => book.Withholding.Files.ContainsKey(file.Hash))
            ? WithholdingRefusals.WasErased
            : null;

    private static IEnumerable<ThreadEvent> Effects(ThreadBook book, WithholdingRequest request, Byline by)
    {
        if (request.Text == TextAction.Withhold)
        {
            yield return new ThreadEvent.TextWithheld(request.Post, by, request.By, request.Reason);
            foreach (var takenOff in SubmissionRules.TakeOffMotionsFrom(book, request, by))
                yield return takenOff;
        }

        if (request.Text == TextAction.Release)
            yield return new ThreadEvent.TextReleased(request.Post, by, request.By, request.Reason);
        foreach (var hash in request.Files.Where(hash => !book.Withholding.Files.ContainsKey(hash)))
        {
            var carriers = book.Posts.Where(post => post.Value.AttachmentsEver.Contains(hash, StringComparer.Ordinal));
            foreach (var (post, _) in carriers.OrderBy(post => post.Value.Number))
                yield return new ThreadEvent.FileErased(new(post), hash, by, request.By, request.Reason);
        }
    }

    private static Refusal? Forbidden(ThreadBook book, Entry post, Actor.Person by) =>
        ThreadRights.RequestWithholding.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, post.Author));
}

public static class WithholdingRefusals
{
    public static readonly Refusal MayNotRequest = new("MayNotRequest",
        "A post’s author, the chair, the vice chair, the clerk or league staff can ask to withhold it. Tell one of them.");
    public static readonly Refusal MayNotConfirm = new("MayNotConfirm", "Only league staff or the league’s clerk can confirm this.");
    public static readonly Refusal NeedsSecondPerson = new("NeedsSecondPerson",
        "You made this request, so someone else must confirm it: league staff or the league’s clerk.");
    public static readonly Refusal NothingChosen = new("NothingChosen", "Choose the text, a file or both.");
    public static readonly Refusal ChangedSince = new("ChangedSince", "That has changed since you opened this page. Check it again.");
    public static readonly Refusal RequestWaits = new("RequestWaits",
        "A request on this post waits for a second person. Confirm or cancel it first, under Withhold or erase.");
    public static readonly Refusal NoRequest = new("NoRequest", "This request was already confirmed or canceled.");
    public static readonly Refusal IsWithheld = new("IsWithheld", "This post is withheld. Two people must release it first.");
    public static readonly Refusal WasErased = new("WasErased", "One of these files was erased from this discussion. Remove it to post.");
}
