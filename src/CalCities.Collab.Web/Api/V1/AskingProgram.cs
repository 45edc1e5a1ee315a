using System.Globalization;
using System.Security.Cryptography;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using Microsoft.Net.Http.Headers;

namespace CalCities.Collab.Api.V1;

/// <summary>Before every answer to a program: its owner's present profile, and how fast it asks.</summary>
internal sealed class AskingProgram(IGrainFactory grains, TimeProvider clock) : IEndpointFilter
{
    /// <summary>Reading every thread of a busy group once a minute; more is a loop gone wrong.</summary>
    public const int RequestsPerMinute = 600;

    private static readonly object ViewerKey = new();

    private readonly KeyedBuckets<MemberId> buckets = new(clock);

    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var member = context.HttpContext.User.Caller().Member;
        if (!buckets.TryTake(member, RequestsPerMinute))
            return ApiProblem.TooFast;
        if (WrongField.InQuery(context) is { } wrong)
            return ApiProblem.Of(ApiRefusals.BadQuery, wrong);
        try
        {
            if (await grains.FactOf(member) is not { Profile: var profile })
                return ApiProblem.Of(KernelRefusals.NoStanding, StatusCodes.Status403Forbidden);
            context.HttpContext.Items[ViewerKey] = new Viewer(member, profile);
            return await next(context);
        }
        catch (Exception failure) when (failure is OrleansException or TimeoutException or System.Data.Common.DbException)
        {
            context.HttpContext.RequestServices.GetRequiredService<ILogger<AskingProgram>>().LogWarning(failure, "A program's request can't be answered at the moment.");
            return ApiProblem.Away;
        }
    }

    /// <summary>The token's owner, with the profile that they had when this request began.</summary>
    public static Viewer ViewerOf(HttpContext http) => (Viewer)http.Items[ViewerKey]!;
}

/// <summary>One thing for one viewer, asked for again only when it has changed.</summary>
internal static class Versioned
{
    /// <summary>
    /// The view through its visibility rule, with the stream's version; a thing that the viewer may not see is answered like one that isn't there. Where the version would tell
    /// what is hidden (how many have voted), it is 0 and there is no ETag.
    /// Beside: the version of another stream that the answer tells of.
    /// </summary>
    public static async Task<IResult> Answer<TVisibility, TView, TEvent>(
        HttpContext http, LiveTopics topics, IViewedId<TVisibility, TView, TEvent> id, Func<TView, long, IResult> shown,
        Func<TView, bool>? hides = null, long beside = 0)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent>
    {
        if (id.Stream.Type == StreamId.PracticeType)
            return NotFound;
        var viewer = AskingProgram.ViewerOf(http);
        var (view, version, _) = await topics.Read(id, viewer, http.RequestAborted);
        if (view is null || version == 0)
            return NotFound;

        if (hides?.Invoke(view) == true)
            return shown(view, 0);

        // Two viewers see a thing otherwise, and one does when their profile changes.
        var seenBy = Convert.ToHexStringLower(SHA256.HashData(JsonBytes(viewer, beside)).AsSpan(0, 8));
        var tag = new EntityTagHeaderValue(string.Create(CultureInfo.InvariantCulture, $"\"{version}-{seenBy}\""));
        http.Response.Headers.ETag = tag.ToString();
        return http.Request.GetTypedHeaders().IfNoneMatch.Any(known => known.Compare(tag, useStrongComparison: false) || known.Equals(EntityTagHeaderValue.Any))
            ? TypedResults.StatusCode(StatusCodes.Status304NotModified)
            : shown(view, version);
    }

    public static IResult NotFound => ApiProblem.Of(ApiRefusals.NotFound, StatusCodes.Status404NotFound);

    private static byte[] JsonBytes(Viewer viewer, long beside) =>
        System.Text.Encoding.UTF8.GetBytes(FormattableString.Invariant($"{viewer.Member}{Kinds.Write(viewer.Profile)}{beside}"));
}
