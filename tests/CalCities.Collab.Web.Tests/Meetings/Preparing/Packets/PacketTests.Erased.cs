using System.IO.Compression;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Api;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Records;
using CalCities.Collab.StoredFiles;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

// The name of an erased file, in the events that readers get.
public sealed partial class PacketTests
{
    [Fact]
    public async Task Programs_and_exports_get_an_erased_file_s_events_without_its_name()
    {
        var july = new MeetingId($"{slug}-july");
        using var staff = await Host.Browser(await Host.Join($"{slug}-staff", "Legislative Advocate", null, Duty.Staff));
        await AttachUnchecked("Settlement", FileFormat.Pdf, Memo);
        await AttachUnchecked("Budget", FileFormat.Pdf, Report);
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Act(chair, June, new MeetingCommand.ChangeFile(2, HashOf(Memo), "Settlement offer", IsReport: false));
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Schedule(chair, july, Group, days: 30);
        await Act(chair, June, new MeetingCommand.TableItem(2, july));
        Assert.Contains("Settlement", await EventsForProgram(June), StringComparison.Ordinal);
        Assert.Contains("Settlement", await ChairsRecord(subject: "Settlement"), StringComparison.Ordinal);
        var address = new UploadKey($"item-file/{June}/pdf", HashOf(Memo)).Address();

        await chairs.Press(await chairs.Read(address), "Send the request", ("reason", "Privileged"));
        await staff.Press(await staff.Read(address), "Confirm and erase for good");
        await CaughtUp();

        string[] handedOut = [await EventsForProgram(June), await EventsForProgram(july), await ChairsRecord(subject: "")];
        Assert.All(handedOut, events =>
        {
            Assert.DoesNotContain("Settlement", events, StringComparison.Ordinal);
            Assert.Contains(ErasedNames.StandIn, events, StringComparison.Ordinal);
            Assert.Contains("Budget.pdf", events, StringComparison.Ordinal);
        });
        Assert.Equal("[]", await ChairsRecord(subject: "Settlement"));
        foreach (var page in new[] { $"/meetings/{June}", $"/meetings/{June}/log", PacketPage, $"/agendas/{June}" })
            Assert.DoesNotContain("Settlement", await TextOf(chairs, page), StringComparison.Ordinal);
    }

    private async Task<string> EventsForProgram(MeetingId meeting)
    {
        Assert.True(HubStreams.OfTheHub.TryFind(meeting.Stream.ToString(), out var stream, out var found));
        var topics = Host.Services.GetRequiredService<LiveTopics>();
        var events = new StringBuilder();
        var messages = found.Follow(topics, reader => Task.FromResult(new SeenAppointers(reader, [])), stream, member, 0, Cancel);
        await foreach (var written in messages)
        {
            var message = JsonSerializer.Deserialize<TopicMessage>(JsonSerializer.Serialize(written), JsonSerializerOptions.Web)!;
            if (message.Type is not (TopicMessage.EventType or TopicMessage.HiddenType))
                break;
            events.Append(message.Event?.Body.GetRawText());
        }

        return events.ToString();
    }

    private async Task<string> ChairsRecord(string subject)
    {
        await CaughtUp();
        var reader = new Viewer(chair, new Profile("Mayor", "Davis", Duty.None, []));
        var head = await Host.Services.GetRequiredService<RecordQueries>().Head(Cancel);
        using var written = new MemoryStream();
        await RecordZip.Write(written, TestClock.Now, record => Host.Services.GetRequiredService<RecordExport>()
            .Write(record, RecordOf.Person(reader), reader.Profile, new RecordLimits(null, null, subject), head, Cancel), Cancel);

        await using var zip = new ZipArchive(new MemoryStream(written.ToArray()));
        using var events = new StreamReader(await zip.GetEntry("events.json")!.OpenAsync(Cancel));
        return await events.ReadToEndAsync(Cancel);
    }
}
