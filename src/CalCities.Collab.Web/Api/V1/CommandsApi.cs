using System.Text.Json;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Mvc;

namespace CalCities.Collab.Api.V1;

/// <summary>Commands for programs.</summary>
internal static class CommandsApi
{
    private static readonly string[] Reading = [HttpMethods.Get, HttpMethods.Head];

    /// <summary>Maps the commands of one type of stream: POST {id}/commands.</summary>
    public static void MapCommands<TFamily>(this RouteGroupBuilder v1, string path, string streamType)
    {
        v1.MapPost($"{path}/{{id}}/commands",
            (HttpContext http, string id, ICommandDispatcher dispatcher, HubStreams streams, RightsTable rights) =>
                Take<TFamily>(http, $"{streamType}/{id}", dispatcher, streams, rights))
            .Accepts<CommandRequest>("application/json").WithMetadata(new RequestSizeLimitAttribute(LiveHub.MaxMessageBytes))
            .Produces<RecordedAnswer>().ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict).ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .WithSummary($"Send a command to a {streamType}").WithTags("Commands")
            .WithDescription("200: it is recorded. 400: it can't be read, and \"field\" says where. 403: you may not. "
                + "409: it doesn't fit what stands there now. "
                + "503 with Retry-After: nobody knows yet; send it again with the same commandId.")
            .AddOpenApiOperationTransformer(CommandReference.Describe<TFamily>);

        // Who opens the address in a browser is told how it is used.
        v1.MapMethods($"{path}/{{id}}/commands", Reading, (HttpContext http, string id) =>
        {
            http.Response.Headers.Allow = HttpMethods.Post;
            return ApiProblem.Of(ApiRefusals.OnlySent, StatusCodes.Status405MethodNotAllowed);
        }).ExcludeFromDescription();
    }

    private static async Task<IResult> Take<TFamily>(HttpContext http, string topic, ICommandDispatcher dispatcher, HubStreams streams,
        RightsTable rights)
    {
        JsonElement sent;
        try
        {
            sent = await JsonSerializer.DeserializeAsync<JsonElement>(http.Request.Body, cancellationToken: http.RequestAborted);
        }
        catch (BadHttpRequestException tooBig) when (tooBig.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return ApiProblem.Of(ApiRefusals.TooBig, StatusCodes.Status413PayloadTooLarge);
        }
        catch (JsonException)
        {
            return ApiProblem.Of(HubRefusals.BadCommand, StatusCodes.Status400BadRequest);
        }

        if (Read(sent) is { Body.ValueKind: JsonValueKind.Object } asked && streams.TryFind(topic, out var stream, out var found))
        {
            var id = new CommandId(asked.CommandId);
            var answer = await found.Execute(dispatcher, stream, http.User.Caller(), id, asked.Kind, asked.Body, http.RequestAborted);
            if (answer.Code != HubRefusals.BadCommand.Code)
                return ApiProblem.Of(answer, rights);
        }

        return ApiProblem.Of(HubRefusals.BadCommand, WrongField.InCommand<TFamily>(sent));
    }

    private static CommandRequest? Read(JsonElement sent)
    {
        try
        {
            return sent.Deserialize<CommandRequest>(Kinds.Json);
        }
        catch (Exception unreadable) when (unreadable is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
