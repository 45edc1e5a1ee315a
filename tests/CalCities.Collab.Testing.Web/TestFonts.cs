using CalCities.Collab.Papers;
using Xunit;

namespace CalCities.Collab;

internal static class TestFonts
{
    /// <summary>The fonts of PDF files, with the system's for other scripts.</summary>
    internal static PaperFonts OfAllScripts()
    {
        Assert.SkipUnless(
            File.Exists("/usr/share/fonts/truetype/noto/NotoSansArabic-Regular.ttf")
            && File.Exists("/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc"),
            "Install the Noto fonts (fonts-noto-core and fonts-noto-cjk).");
        return PaperFonts.Shipped;
    }
}
