using System.Formats.Tar;
using System.IO.Compression;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Minutes are written from the log at each read, and bodies have approved them, so a meeting keeps the words it was held with.
/// The golden files were written by commit 201dec6f and are never edited.
/// </summary>
[Quick]
public sealed class ReleasedMinutesTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-minutes-");

    [Theory, SystemTest]
    [InlineData("c5e01fa", "meetings-sqlite.tgz")]
    [InlineData("201dec6f", "mixed-sqlite.tgz")]
    public void The_minutes_of_a_released_hub_read_word_for_word_as_they_did(string commit, string archive)
    {
        var tests = Path.Combine(Repository.Root, "tests");
        using (var file = File.OpenRead(Path.Combine(tests, "CalCities.Collab.Testing", "released", commit, archive)))
        using (var packed = new GZipStream(file, CompressionMode.Decompress))
            TarFile.ExtractToDirectory(packed, folder.FullName, overwriteFiles: false);
        var golden = Path.Combine(tests, "CalCities.Collab.Web.Tests", "Governance", "Meetings", "golden", $"minutes-{commit}.txt");

        Assert.Equal(File.ReadAllText(golden).ReplaceLineEndings("\n"), StoredMinutes.Of(Path.Combine(folder.FullName, "hub.db")));
        foreach (var view in StoredMinutes.Views(Path.Combine(folder.FullName, "hub.db")))
        {
            var draft = ActionMinutes.Of(view, new Dictionary<MemberId, Byline>());
            Assert.Equal(view.Plan!.Minutes.Approved is not null, view.Plan.Minutes.AreTheLog);
            Assert.Equal(view.Record.Where(line => !line.Corrections.IsEmpty), draft.Select(block => block.Repeats).OfType<RecordLine>());
        }
    }

    public void Dispose() => folder.Delete(recursive: true);
}
