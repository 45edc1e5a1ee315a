using CalCities.Collab.Bills;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>The folder from which extracts are brought in.</summary>
public sealed class ExtractInboxTests
{
    [Fact]
    public async Task A_file_on_which_the_import_itself_fails_keeps_no_other_from_its_turn()
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<IIncomingGrainCallFilter>(new Before(nameof(IImportGrain.Begin), source =>
        {
            if (source is "first.zip")
                throw new InvalidOperationException("A mistake of the program.");
        })));
        using var extract = new ExtractFolder();
        var folder = Directory.CreateTempSubdirectory("collab-inbox-");
        foreach (var (name, written) in new[] { ("first.zip", 1), ("second.zip", 2) })
        {
            File.Copy(name == "first.zip" ? extract.Zip() : Path.Combine(extract.Path, "extract.zip"), Path.Combine(folder.FullName, name));
            File.SetLastWriteTimeUtc(Path.Combine(folder.FullName, name), new(2026, 1, written, 0, 0, 0, DateTimeKind.Utc));
        }

        using var inbox = new ExtractInbox(hub.Services, Options.Create(new ExtractOptions { Folder = folder.FullName }), TestClock.Shared, NullLogger<ExtractInbox>.Instance);
        await inbox.Look(cancel);
        await inbox.Look(cancel);

        Assert.Equal(["first.zip", "imported/second.zip"], Directory.EnumerateFiles(folder.FullName, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(folder.FullName, file)).Order(StringComparer.Ordinal));
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_copy_that_stalls_while_it_is_read_is_read_again_when_it_is_whole()
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        using var extract = new ExtractFolder();
        var whole = await File.ReadAllBytesAsync(extract.Zip(), cancel);
        var folder = Directory.CreateTempSubdirectory("collab-inbox-");
        var copy = Path.Combine(folder.FullName, "copy.zip");
        await File.WriteAllBytesAsync(copy, whole[..1_000], cancel);
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<IIncomingGrainCallFilter>(new Before(nameof(IImportGrain.End), _ => File.WriteAllBytes(copy, whole))));
        using var inbox = new ExtractInbox(hub.Services, Options.Create(new ExtractOptions { Folder = folder.FullName }), TestClock.Shared, NullLogger<ExtractInbox>.Instance);

        for (var look = 0; look < 4; look++)
            await inbox.Look(cancel);

        Assert.Equal(["imported/copy.zip"], Directory.EnumerateFiles(folder.FullName, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(folder.FullName, file)));
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_host_leaves_a_file_alone_that_another_may_be_bringing_in()
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        using var extract = new ExtractFolder();
        var folder = Directory.CreateTempSubdirectory("collab-inbox-");
        File.Copy(extract.Zip(), Path.Combine(folder.FullName, "one.zip"));
        await using var hub = await GrainHost.Start();
        using var inbox = new ExtractInbox(hub.Services, Options.Create(new ExtractOptions { Folder = folder.FullName }), TestClock.Shared, NullLogger<ExtractInbox>.Instance);
        await inbox.Look(cancel);
        var turns = hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key);
        Assert.Null(await turns.Begin("other", "one.zip"));

        await inbox.Look(cancel);

        var state = await turns.State();
        Assert.Equal(("other", 0), (state.Now!.Id, state.Last.Length));
        Assert.True(File.Exists(Path.Combine(folder.FullName, "one.zip")));
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_missing_folder_is_made_as_soon_as_no_file_stands_in_its_place()
    {
        var above = Directory.CreateTempSubdirectory("collab-inbox-");
        var options = Options.Create(new ExtractOptions { Folder = Path.Combine(above.FullName, "extracts") });
        await File.WriteAllTextAsync(options.Value.Folder!, "A zip that was copied to the folder's name.");
        await using var hub = await GrainHost.Start();
        using var inbox = new ExtractInbox(hub.Services, options, TestClock.Shared, NullLogger<ExtractInbox>.Instance);

        await inbox.Look(CancellationToken.None);
        Assert.Single(above.GetFiles()).Delete();
        await inbox.Look(CancellationToken.None);

        Assert.True(Directory.Exists(options.Value.Folder));
        above.Delete(recursive: true);
    }

    /// <summary>Something happens before the import asks this of its grain; told is what the call is about.</summary>
    private sealed class Before(string call, Action<object?> happens) : IIncomingGrainCallFilter
    {
        public Task Invoke(IIncomingGrainCallContext context)
        {
            if (context.InterfaceMethod?.DeclaringType == typeof(IImportGrain) && context.InterfaceMethod.Name == call)
                happens(context.Request.GetArgument(1));
            return context.Invoke();
        }
    }
}
