using System.Text;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace CalCities.Collab.Hosting;

/// <summary>
/// Reads a form before its antiforgery token is looked for, since that check takes a form that is too large for an expired one. A long
/// text or a large file reaches its page, which names its own limit and shows the form again as it was typed.
/// </summary>
public static class FormLimits
{
    /// <summary>The text of one form as it is sent; far more than any page takes. limits.js stops a larger one in the browser.</summary>
    public const int MaxText = 10 * 1024 * 1024;

    /// <summary>A file up to this size is received and thrown away, since a browser shows no answer before it has sent it all.</summary>
    private const long MaxDiscarded = 4L * 1024 * 1024 * 1024;

    private static readonly FormOptions Options = new() { ValueLengthLimit = MaxText };

    public static async Task Pass(HttpContext http, RequestDelegate next)
    {
        var request = http.Request;
        var isChecked = http.GetEndpoint()?.Metadata.GetMetadata<IAntiforgeryMetadata>() is { RequiresValidation: true };
        if (!HttpMethods.IsPost(request.Method) || !request.HasFormContentType || !isChecked || await Read(http))
        {
            await next(http);
            return;
        }
        await Refuse(http, StatusCodes.Status413PayloadTooLarge,
            $"This form is too large, so it was not submitted. A form can send up to {Uploads.SizeOf(MaxText)} of text, and a file up "
            + "to the size named beside its field. Go back, shorten the text or choose a smaller file, and send it again.");
    }

    /// <summary>Answers a form that reached no page: with a page for a browser, with the sentence for a script.</summary>
    public static Task Refuse(HttpContext http, int status, string why)
    {
        http.Response.StatusCode = status;
        if (!WaitingPage.WantsPage(http.Request))
            return http.Response.WriteAsync(why, http.RequestAborted);
        http.Response.ContentType = "text/html; charset=utf-8";
        return http.Response.WriteAsync(BarePage.Of("Not sent", "This form was not sent", $"<p>{why}</p>"), http.RequestAborted);
    }

    /// <summary>False where it is too large.</summary>
    private static async Task<bool> Read(HttpContext http)
    {
        var request = http.Request;
        var takesFiles = http.GetEndpoint()!.Metadata.GetMetadata<IRequestSizeLimitMetadata>()?.MaxRequestBodySize == Uploads.MaxSent;
        try
        {
            if (takesFiles && request.ContentLength > Uploads.MaxSent && request.GetMultipartBoundary() is { Length: > 0 } boundary)
                request.Form = await WithoutFiles(http, boundary);
            else
                await request.ReadFormAsync(Options, http.RequestAborted);
            return true;
        }
        catch (Exception failure) when (failure is InvalidDataException or IOException)
        {
            // A form that was cut off is left to the antiforgery check, which refuses it.
            return failure is not (InvalidDataException or BadHttpRequestException { StatusCode: StatusCodes.Status413PayloadTooLarge });
        }
    }

    /// <summary>The form's text. Its files have no content, only a length that every page refuses.</summary>
    private static async Task<FormCollection> WithoutFiles(HttpContext http, string boundary)
    {
        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
            limit.MaxRequestBodySize = MaxDiscarded;
        var (cancel, reader) = (http.RequestAborted, new MultipartReader(boundary, http.Request.Body));
        var (fields, files) = (new Dictionary<string, StringValues>(StringComparer.OrdinalIgnoreCase), new FormFileCollection());
        var (buffer, room, count) = (new byte[MaxText], MaxText, 0);
        while (await reader.ReadNextSectionAsync(cancel) is { } section)
        {
            if (section.AsFileSection() is { } file)
            {
                files.Add(new FormFile(Stream.Null, 0, http.Request.ContentLength!.Value, file.Name, file.FileName));
            }
            else if (section.AsFormDataSection() is { } text)
            {
                var length = await section.Body.ReadAtLeastAsync(buffer, room, throwOnEndOfStream: false, cancel);
                fields[text.Name] = StringValues.Concat(fields.GetValueOrDefault(text.Name), Encoding.UTF8.GetString(buffer, 0, length));
                room -= length;
            }
            if (room <= 0 || ++count > Options.ValueCountLimit)
                throw new InvalidDataException("The form holds too much text.");
        }
        return new(fields, files);
    }
}
