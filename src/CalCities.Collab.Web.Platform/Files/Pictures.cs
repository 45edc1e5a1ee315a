using CalCities.Collab.Kernel.Files;
using SkiaSharp;

namespace CalCities.Collab.Files;

/// <summary>Uploaded pictures. Each is drawn again, so that it is small and upright, and no longer says where it was taken.</summary>
public static class Pictures
{
    public const string Wanted = "Choose a JPEG, PNG or WebP picture of up to 20 MB and 50 megapixels. Export a HEIC photo as JPEG first.";

    public const string Gone = "A picture in this text is no longer stored. Delete its line from the text and add the picture again.";

    /// <summary>Twice the width of an article's column, for sharp screens.</summary>
    private const int MaxWidth = 1_440;

    /// <summary>A tall chart keeps its width, and so its lettering, up to about five times as high as it is wide.</summary>
    private const int MaxHeight = 7_200;

    /// <summary>Seven inches at 300 dots.</summary>
    private const int MaxPrinted = 2_100;

    /// <summary>A strip, like a cover or a letterhead.</summary>
    private const int BlankWidth = 600, BlankHeight = 200;

    /// <summary>A phone's largest; unpacked it takes 200 MB.</summary>
    private const long MaxPixels = 51_000_000;

    public static FileKind Kind { get; } = new(UploadKey.PictureKind) { HasLegacyFiles = true };

    /// <summary>Whether <see cref="ForTheWeb"/> could have made it. Files of earlier releases have no kind that would say so.</summary>
    public static bool IsOne(ReadOnlySpan<byte> content) => content.Length > 12 && content[8..].StartsWith("WEBP"u8);

    /// <summary>A picture that is taken down becomes a blank one, so that no page which shows it has a broken image.</summary>
    public static async Task<IResult> InPlaceOf(FileStore files, FileKind kind, string hash, CancellationToken cancel)
    {
        if (await files.TakedownOf(kind, hash, cancel) is null)
            return Results.NotFound();
        using var blank = new SKBitmap(BlankWidth, BlankHeight);
        blank.Erase(SKColors.LightGray);
        using var written = blank.Encode(SKEncodedImageFormat.Png, quality: 100);
        return Results.File(written.ToArray(), "image/png");
    }

    /// <summary>As WebP; null for what is not <see cref="Wanted"/>.</summary>
    public static byte[]? ForTheWeb(byte[] file) =>
        Redrawn(file, MaxWidth, MaxHeight, pixels => pixels.Encode(SKEncodedImageFormat.Webp, quality: 80));

    /// <summary>As JPEG, which PDF and Word files both take as it is; null for what is not <see cref="Wanted"/>.</summary>
    public static byte[]? ForPaper(byte[] file) => Redrawn(file, MaxPrinted, MaxPrinted,
        pixels => pixels.Encode(new SKJpegEncoderOptions(95, SKJpegEncoderDownsample.Downsample444, SKJpegEncoderAlphaOption.Ignore)));

    /// <summary>In pixels, of a picture that was drawn here.</summary>
    public static (int Width, int Height) SizeOf(byte[] picture)
    {
        var size = SKBitmap.DecodeBounds(picture);
        return (size.Width, size.Height);
    }

    private static byte[]? Redrawn(byte[] file, int maxWidth, int maxHeight, Func<SKPixmap, SKData?> encode)
    {
        using var data = SKData.CreateCopy(file);
        using var codec = SKCodec.Create(data);
        if (codec?.EncodedFormat is not (SKEncodedImageFormat.Jpeg or SKEncodedImageFormat.Png or SKEncodedImageFormat.Webp))
            return null;
        if ((long)codec.Info.Width * codec.Info.Height > MaxPixels)
            return null;
        using var packed = SKImage.FromEncodedData(data);
        using var image = packed?.ToRasterImage(ensurePixelData: true);
        if (image is null)
            return null;

        var scale = Math.Min(1, Math.Min((double)maxWidth / image.Width, (double)maxHeight / image.Height));
        var size = new SKImageInfo(Scaled(image.Width), Scaled(image.Height)) { ColorSpace = SKColorSpace.CreateSrgb() };
        using var surface = SKSurface.Create(size);
        surface.Canvas.Clear(SKColors.White);   // a chart with black lines on nothing would vanish in dark colors
        surface.Canvas.DrawImage(image, size.Rect, new SKSamplingOptions(SKFilterMode.Linear, SKMipmapMode.Linear));
        using var drawn = surface.PeekPixels();
        using var written = encode(drawn);
        return written?.ToArray();

        int Scaled(int side) => (int)Math.Max(1, Math.Round(side * scale));
    }
}
