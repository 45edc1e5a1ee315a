using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Legislators.Importing;

/// <summary>Fetches Open States' files into the file store, when staff ask for it.</summary>
internal sealed class OpenStatesDownload(IHttpClientFactory clients, FileStore files, IConfiguration settings)
{
    public const string UsualAddress = "https://github.com/openstates/people/archive/refs/heads/main.zip";

    public Uri Address => new(settings["OpenStates:Address"] is { Length: > 0 } set ? set : UsualAddress);

    /// <summary>The stored file's hash; null if it could not be fetched within 100 seconds, or is too large.</summary>
    public async Task<string?> Fetch(CancellationToken cancel)
    {
        try
        {
            using var http = clients.CreateClient();
            http.MaxResponseContentBufferSize = OpenStatesFile.Kind.MaxBytes;
            var content = await http.GetByteArrayAsync(Address, cancel);
            return content.Length == 0 ? null : await files.Save(OpenStatesFile.Kind, content, cancel);
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException && !cancel.IsCancellationRequested)
        {
            return null;
        }
    }
}
