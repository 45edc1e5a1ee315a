using System.IO.Compression;
using System.Text;
using static CalCities.Collab.Bills.SomeWordFiles;

namespace CalCities.Collab.Shell;

/// <summary>Word, Excel and PowerPoint files for tests, from the XML of their parts.</summary>
internal static class SomeOfficeFiles
{
    /// <summary>A Word file with one tracked deletion and one insertion.</summary>
    public static byte[] Redline(string added = "may") => Word(
        $"<w:p>{Run("Cities ")}<w:del w:id='1' w:author='Counsel'><w:r><w:delText>shall</w:delText></w:r></w:del>"
        + $"<w:ins w:id='2' w:author='Counsel'>{Run(added)}</w:ins></w:p>");

    public static byte[] Of(FileFormat format, params (string Name, string Xml)[] parts)
    {
        var types = $"<Types><Override ContentType='{FileFormats.ContentType(format)}.main+xml'/></Types>";
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, xml) in parts.Prepend(("[Content_Types].xml", types)))
            {
                using var part = zip.CreateEntry(name).Open();
                part.Write(Encoding.UTF8.GetBytes(xml));
            }
        }

        return file.ToArray();
    }
}
