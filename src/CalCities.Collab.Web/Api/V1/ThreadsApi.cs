using System.ComponentModel;
using System.Globalization;
using System.Security.Cryptography;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Api.V1;

/// <summary>Threads for programs, and whose token it is that asks.</summary>
internal static class ThreadsApi
{
    public static void MapMe(this RouteGroupBuilder v1) =>
        v1.MapGet("/me", async (HttpContext http, IGrainFactory grains) =>
        {
            var (viewer, caller) = (AskingProgram.ViewerOf(http), http.User.Caller());
            var state = await grains.GetGrain<ICredentialGrain>(GrainId.Create("access", caller.Member.Value)).StateOf(caller.Credential!);
            return TypedResults.Ok(new MeAnswer(viewer.Member.Value, viewer.Profile.DisplayName, state == CredentialState.WriteToken));
        })
        .WithSummary("Whose token this is").WithTags("Token");

    public static void MapThreads(this RouteGroupBuilder v1)
    {
        v1.MapGet("/threads", List).Produces<PageAnswer<ThreadRowAnswer>>().ProducesProblem(StatusCodes.Status400BadRequest).WithTags("Threads")
            .WithSummary("Threads that you may read").WithDescription("The one last written in first; narrow them to a group or a bill by its id.");
        v1.MapGet("/threads/{id}", One).Produces<ThreadAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Threads")
            .WithSummary("A thread").WithDescription("With an ETag: send it back as If-None-Match and get 304 while nothing has changed. A thread that you may not read is answered like one that isn't there.");
        v1.MapGet("/threads/{id}/posts", Posts).Produces<PageAnswer<PostAnswer>>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Threads")
            .WithSummary("A thread's posts").WithDescription("In the order in which they were written, as you may see them.");
        v1.MapCommands<ThreadCommand>("/threads", "thread");
    }

    private static async Task<IResult> List(
        HttpContext http, ThreadListQueries threads, IDataProtectionProvider protection, string? group, string? bill, string? cursor,
        [Description("How many at most: 1 to 100, without it 50.")] int? limit)
    {
        if (ApiHosting.LimitOf(limit) is not { } size)
            return ApiProblem.Of(ApiRefusals.BadLimit, StatusCodes.Status400BadRequest);
        // Where a page ended is a place in the whole log: who could read it would count the ballots of a vote that its body hides until the close.
        var places = protection.CreateProtector("threads-cursor");
        long? place;
        try
        {
            place = cursor is null ? null : long.Parse(places.Unprotect(cursor), CultureInfo.InvariantCulture);
        }
        catch (CryptographicException)
        {
            return ApiProblem.Of(ApiRefusals.BadCursor, StatusCodes.Status400BadRequest);
        }

        var page = await threads.After(AskingProgram.ViewerOf(http), place, size, group is null ? null : new GroupId(group), bill is null ? null : new BillId(bill), http.RequestAborted);
        return TypedResults.Ok(new PageAnswer<ThreadRowAnswer>(
            [.. page.Rows.Select(row => new ThreadRowAnswer(row.Thread.Value, row.Title, row.Group.Value, row.GroupName, row.Bill?.Value, row.BillNumber, row.Readers.ToString(),
                row.IsClosed, row.OpenedBy, row.Posts, row.LastBy, row.LastExcerpt, row.MovedAt))],
            page.Next is { } next ? places.Protect(next.ToString(CultureInfo.InvariantCulture)) : null));
    }

    private static Task<IResult> One(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new ThreadId(id),
            (view, version) => view.Head is not { } head ? Versioned.NotFound : TypedResults.Ok(new ThreadAnswer(
            view.Id.Value, version, head.Title, head.Group.Value, head.GroupName, head.Bill?.Value, head.BillNumber, head.Readers.ToString(), view.Closing is not null,
            head.OpenedBy.Value, head.By.DisplayName, head.At, view.Posts.Count, [.. view.Pins.Select(pin => pin.Value)],
            [.. view.Stances.Select(held =>
                new StanceAnswer(held.Key, held.Value.By.DisplayName, held.Value.Stance.ToString(), held.Value.Post?.Value ?? ""))])));

    private static async Task<IResult> Posts(
        HttpContext http, LiveTopics topics, string id, string? cursor,
        [Description("How many at most: 1 to 100, without it 50.")] int? limit)
    {
        if (ApiHosting.LimitOf(limit) is not { } size)
            return ApiProblem.Of(ApiRefusals.BadLimit, StatusCodes.Status400BadRequest);
        if (!TryPlace(cursor, out var after) || after is < 0 or > int.MaxValue)
            return ApiProblem.Of(ApiRefusals.BadCursor, StatusCodes.Status400BadRequest);
        return await Versioned.Answer(http, topics, new ThreadId(id), (view, _) =>
        {
            var posts = view.Posts.Skip((int)(after ?? 0)).Take(size).Select(post => Shown(view.Id, post)).ToArray();
            return TypedResults.Ok(new PageAnswer<PostAnswer>(posts, posts is [.., var last] && last.Number < view.Posts.Count ? last.Number.ToString(CultureInfo.InvariantCulture) : null));
        });
    }

    private static PostAnswer Shown(ThreadId thread, PostView post) => new(
        post.Id.Value, post.Number, post.Version, post.Author.Value, post.By.DisplayName, post.At, post.Stance.ToString(), post.InReplyTo?.Value,
        post.Quote is { } quote ? new QuoteAnswer(quote.Of.Value, quote.Revision, quote.Start, quote.Length) : null,
        post.State.ToString(), post.Removal is { } removal ? new RemovalAnswer(removal.By.DisplayName, removal.At, removal.Reason) : null,
        [.. post.Revisions.Select(revision => new RevisionAnswer(revision.At, revision.Body))],
        [.. post.Agreements.Select(agreement => new AgreementAnswer(agreement.Member.Value, agreement.By.DisplayName))])
    {
        Attachments = AttachmentAnswer.Of(thread, post),
        IsByEmail = post.IsByEmail ? true : null,
        EarlierAgreements = post.EarlierAgreements.IsEmpty
            ? null
            : [.. post.EarlierAgreements.Select(one => new EarlierAgreementAnswer(one.Member.Value, one.By.DisplayName, one.Revision))],
        IsStanceOfEarlierText = post.IsStanceOfEarlierText ? true : null,
        Withheld = post.Withheld?.InWords(),
        Passage = post.Passage is { } at ? new(at.Bill.Value, at.Version, at.Start, at.Length) : null,
    };

    /// <summary>A place in a list; false for a cursor that no page of ours gave.</summary>
    internal static bool TryPlace(string? cursor, out long? place)
    {
        place = null;
        if (cursor is null)
            return true;
        if (!long.TryParse(cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var read))
            return false;
        place = read;
        return true;
    }
}
