using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Push;

/// <summary>
/// A push service on loopback, with the browser of RFC 8291's example behind it.
/// An endpoint named "gone" answers 410, and one named "busy" first answers 429.
/// </summary>
internal sealed class PushService(WebApplication app, Channel<(string Device, string Text, string Authorization)> got) : IAsyncDisposable
{
    public const string PublicKey = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
    public const string Secret = "BTBZMqHH6r4Tts7J_aSIgg";

    private const string PrivateKey = "q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94";

    public Uri Address => new(app.Urls.Single());

    public static async Task<PushService> Start()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        var (app, got) = (builder.Build(), Channel.CreateUnbounded<(string, string, string)>());
        var asked = 0;
        app.MapPost("/{device}", async (HttpRequest request, string device) =>
        {
            if (device == "gone")
                return Results.StatusCode(StatusCodes.Status410Gone);
            if (device == "busy" && Interlocked.Increment(ref asked) == 1)
                return Results.StatusCode(StatusCodes.Status429TooManyRequests);
            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body, request.HttpContext.RequestAborted);
            got.Writer.TryWrite((device, Decrypt(body.ToArray()), request.Headers.Authorization.ToString()));
            return Results.StatusCode(StatusCodes.Status201Created);
        });
        await app.StartAsync();
        return new(app, got);
    }

    /// <summary>One record: salt, record size, the sender's key, then the text, a 2 and padding, sealed.</summary>
    public static string Decrypt(byte[] message)
    {
        var (salt, sender, own) = (message[..16], message[21..86], Base64Url.DecodeFromChars(PublicKey));
        using ECDiffieHellman ours = KeyOf(own, Base64Url.DecodeFromChars(PrivateKey)), theirs = KeyOf(sender, null);
        var shared = ours.DeriveRawSecretAgreement(theirs.PublicKey);
        var material = Derive(shared, 32, Base64Url.DecodeFromChars(Secret), [.. "WebPush: info\0"u8, .. own, .. sender]);
        using var cipher = new AesGcm(Derive(material, 16, salt, [.. "Content-Encoding: aes128gcm\0"u8]), tagSizeInBytes: 16);
        var text = new byte[message.Length - 86 - 16];
        cipher.Decrypt(Derive(material, 12, salt, [.. "Content-Encoding: nonce\0"u8]), message[86..^16], message[^16..], text);
        return Encoding.UTF8.GetString(text.AsSpan().TrimEnd((byte)0)[..^1]);
    }

    public static ECParameters PointOf(byte[] point) =>
        new() { Curve = ECCurve.NamedCurves.nistP256, Q = new() { X = point[1..33], Y = point[33..] } };

    public async Task<(string Device, string Text, string Authorization)> Next() =>
        await got.Reader.ReadAsync().AsTask().WaitAsync(Effort.Patience);

    public ValueTask DisposeAsync() => app.DisposeAsync();

    private static ECDiffieHellman KeyOf(byte[] point, byte[]? secret) => ECDiffieHellman.Create(PointOf(point) with { D = secret });

    private static byte[] Derive(byte[] key, int length, byte[] salt, byte[] info) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, key, length, salt, info);
}
