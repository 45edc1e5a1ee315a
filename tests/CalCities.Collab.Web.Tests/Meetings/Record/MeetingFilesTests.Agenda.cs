using System.Net;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

public sealed partial class MeetingFilesTests
{
    [Fact]
    public async Task The_posted_agenda_is_a_Word_file_for_anyone_and_the_draft_only_for_those_who_write_it()
    {
        var (postedFile, draftFile) = ($"/agendas/{June}/agenda.docx", $"/meetings/{June}/agenda.docx");
        using var anyone = await host.Browser(null);
        using var member = await host.Browser(ana);
        using var keeper = await host.Browser(chair);
        Assert.Equal(HttpStatusCode.NotFound, await StatusOf(anyone, postedFile));
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.AddItem(new(ItemKind.Action, "Not yet posted", null, new(null, "", "To write"), [])));

        var (posted, draft) = (WordsOf(await Bytes(anyone, postedFile)).Split('\n'), WordsOf(await Bytes(keeper, draftFile)).Split('\n'));

        Assert.Equal(["Agenda: June <script>alert(1)</script>", "League of California Cities", "Environmental Quality"], posted[..3]);
        Assert.Equal(["1. The air", "Action"], Items(posted));
        Assert.Equal(["1. The air", "Action", "2. Not yet posted", "Action", "Recommended action: To write"], Items(draft));
        Assert.Contains("This is a working copy, not the posted agenda.", draft);
        Assert.Equal(HttpStatusCode.Forbidden, await StatusOf(member, draftFile));
        Assert.NotEqual(HttpStatusCode.OK, await StatusOf(anyone, draftFile));

        static string[] Items(string[] lines) => lines[(lines.IndexOf("Call to order and roll call") + 1)..lines.IndexOf("Adjournment")];

        static async Task<HttpStatusCode> StatusOf(HttpClient browser, string address)
        {
            using var answer = await browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);
            return answer.StatusCode;
        }
    }
}
