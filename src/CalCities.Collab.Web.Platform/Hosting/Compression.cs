using System.IO.Compression;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.ResponseCompression;

namespace CalCities.Collab.Hosting;

/// <summary>Pages are compressed as they are sent; styles and scripts were by the build.</summary>
public static class Compression
{
    // The antiforgery token and the nonce, which stand on every page, differ in each answer.
    public static void AddPageCompression(this IServiceCollection services) => services
        .AddResponseCompression(compression => (compression.EnableForHttps, compression.MimeTypes) = (true, ["text/html"]))
        .Configure<BrotliCompressionProviderOptions>(brotli => brotli.Level = CompressionLevel.Optimal);

    /// <summary>After routing.</summary>
    public static void UsePageCompression(this WebApplication app) =>
        app.UseWhen(http => ShowsNoSecret(http) && !MayHoldAGuess(http.Request), pages => pages.UseResponseCompression());

    private static bool ShowsNoSecret(HttpContext http) => http.GetEndpoint()?.Metadata.GetMetadata<ShowsSecretAttribute>() is null;

    /// <summary>A page repeats its query, so another site could have its guesses compressed along with what members wrote.</summary>
    private static bool MayHoldAGuess(HttpRequest request) =>
        request.QueryString.HasValue && request.Headers["Sec-Fetch-Site"] is ["cross-site" or "same-site"];
}
