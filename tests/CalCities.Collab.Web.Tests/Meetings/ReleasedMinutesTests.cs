using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>
/// These releases stored no text of the minutes that bodies approved, so a meeting keeps the words it was held with.
/// The golden files were written by a release's own code (those of c5e01fa by 201dec6f) and are never edited.
/// </summary>
public sealed class ReleasedMinutesTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-minutes-");

    [Theory]
    [InlineData("c5e01fa", "meetings-sqlite.tgz")]
    [InlineData("201dec6f", "mixed-sqlite.tgz")]
    public void The_minutes_of_a_released_hub_read_word_for_word_as_they_did(string commit, string archive)
    {
        var views = MeetingsIn($"{commit}/{archive}");

        // The ballots' file has gained the columns item and bill.
        Assert.Equal(Golden($"minutes-{commit}.txt"), StoredMinutes.Logs(views, laterColumns: 2));
        foreach (var view in views)
        {
            var draft = ActionMinutes.Of(view, new Dictionary<MemberId, Byline>());
            Assert.Equal(view.Plan!.Minutes.Approved is not null, view.Plan.Minutes.AreTheLog);
            Assert.All(view.Record.Where(line => !line.Corrections.IsEmpty), line => Assert.Single(draft, block => block.Repeats(line)));
        }
    }

    [Theory]
    [InlineData("5add9183", true)]
    [InlineData("6a6d8ddc", true)]
    [InlineData("75c6b092", true)]
    [InlineData("c141bbaf", false)]
    [InlineData("fc572780", false)]
    public void The_action_minutes_and_logs_of_later_releases_read_word_for_word_as_they_did(string commit, bool hasApprovedMinutes)
    {
        var views = MeetingsIn($"{commit}/mixed-sqlite.tgz");

        Assert.Equal(Golden($"action-minutes-{commit}.txt"), StoredMinutes.ActionMinutes(views));
        Assert.Equal(Golden($"action-minutes-{commit}.txt"), StoredMinutes.ActionMinutes(views.Select(WithStoredText)));
        Assert.Equal(hasApprovedMinutes, views.Select(WithStoredText).Any(view => view.StoredMinutes is not null));
        Assert.Equal(Golden($"minutes-{commit}.txt"), StoredMinutes.Logs(views, laterColumns: 0));
        Assert.DoesNotContain(views, view => view.Plan!.Minutes.AreTheLog);
    }

    public void Dispose() => folder.Delete(recursive: true);

    private static MeetingView WithStoredText(MeetingView view)
    {
        var stored = new MeetingEvent.MinutesStored(ActionMinutes.DocumentOf(view, new Dictionary<MemberId, Byline>()));
        var read = Kinds.OfTheHub.Read<MeetingEvent>(Kinds.OfTheHub.NameOf(stored), Kinds.Write(stored));
        return MeetingView.Fold(view, view.State.Journal.Steps[^1] with { Version = view.Version + 1, Event = read });
    }

    private MeetingView[] MeetingsIn(string archive)
    {
        Repository.UnpackReleased(archive, folder.FullName);
        return StoredMinutes.Views(Path.Combine(folder.FullName, "hub.db"));
    }

    private static string Golden(string file) =>
        File.ReadAllText(Path.Combine(Repository.Root, "tests/CalCities.Collab.Web.Tests/Meetings/Record/Minutes/golden", file))
            .ReplaceLineEndings("\n");
}
