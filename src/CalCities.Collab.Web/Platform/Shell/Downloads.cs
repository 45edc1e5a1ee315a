using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Shell;

/// <summary>Stored files as responses.</summary>
internal static class Downloads
{
    /// <summary>Streams a file as an attachment. The caller has checked that this person may see what refers to it.</summary>
    public static IResult AsDownload(this StoredFile file, HttpContext http, string contentType, string name)
    {
        http.Response.ContentLength = file.Length;
        return Results.Stream(body => file.CopyTo(body, http.RequestAborted), contentType, name);
    }
}
