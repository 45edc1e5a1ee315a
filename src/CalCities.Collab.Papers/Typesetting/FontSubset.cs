using System.Runtime.InteropServices;
using HarfBuzzSharp;

namespace CalCities.Collab.Papers;

/// <summary>Cuts a font down to the glyphs of one paper. HarfBuzzSharp's native library can, and its C# side does not offer it.</summary>
internal static class FontSubset
{
    private const string Library = "libHarfBuzzSharp";

    /// <summary>hb_subset_flags_t: no hints, glyphs keep their numbers, the box keeps its outline, no unused forms.</summary>
    private const uint Flags = 0x1 | 0x2 | 0x40 | 0x200;

    /// <exception cref="InvalidDataException">The font is damaged.</exception>
    public static byte[] Of(Face face, IEnumerable<ushort> glyphs)
    {
        var asked = hb_subset_input_create_or_fail();
        hb_subset_input_set_flags(asked, Flags);
        foreach (var glyph in glyphs)
            hb_set_add(hb_subset_input_glyph_set(asked), glyph);
        var cut = hb_subset_or_fail(face.Handle, asked);
        hb_subset_input_destroy(asked);
        if (cut == 0)
            throw new InvalidDataException("A font for PDF files is damaged. Install it again.");

        var file = hb_face_reference_blob(cut);
        var data = hb_blob_get_data(file, out var length);
        var bytes = new byte[length];
        Marshal.Copy(data, bytes, 0, length);
        hb_blob_destroy(file);
        hb_face_destroy(cut);
        return bytes;
    }

    [DllImport(Library)] private static extern nint hb_subset_input_create_or_fail();
    [DllImport(Library)] private static extern void hb_subset_input_set_flags(nint input, uint flags);
    [DllImport(Library)] private static extern nint hb_subset_input_glyph_set(nint input);
    [DllImport(Library)] private static extern void hb_subset_input_destroy(nint input);
    [DllImport(Library)] private static extern void hb_set_add(nint set, uint glyph);
    [DllImport(Library)] private static extern nint hb_subset_or_fail(nint face, nint input);
    [DllImport(Library)] private static extern nint hb_face_reference_blob(nint face);
    [DllImport(Library)] private static extern void hb_face_destroy(nint face);
    [DllImport(Library)] private static extern nint hb_blob_get_data(nint blob, out int length);
    [DllImport(Library)] private static extern void hb_blob_destroy(nint blob);
}
