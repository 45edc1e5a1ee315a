using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Log;
using Microsoft.AspNetCore.Diagnostics;

namespace CalCities.Collab.Admin;

/// <summary>Tells whoever sends a form that fails on a full disk why it did. Commands are told so by the dispatcher.</summary>
internal sealed class FullDiskAnswer : IExceptionHandler
{
    public const string Sentence =
        "The hub's disk is full, so it could not finish this. Tell league staff. Once they free up space, go back and try again.";

    public async ValueTask<bool> TryHandleAsync(HttpContext httpContext, Exception exception, CancellationToken cancellationToken)
    {
        if (!httpContext.RequestServices.GetRequiredService<DiskRoom>().Explains(exception))
            return false;
        await new RefusalResult(Sentence, StatusCodes.Status503ServiceUnavailable).ExecuteAsync(httpContext);
        return true;
    }
}
