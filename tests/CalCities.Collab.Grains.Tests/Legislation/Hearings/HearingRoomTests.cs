using CalCities.Collab.Bills;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Hearings;

/// <summary>The room of a hearing, which real agenda rows have in their first line of remarks.</summary>
public sealed class HearingRoomTests() : LaterExtractSteps("SQLite")
{
    private static readonly HearingId Hearing = new("CX15-2026-10-07");

    [Fact]
    public async Task Lists_have_the_room_and_followers_hear_of_another_one_but_not_of_another_remark()
    {
        await ImportAgenda("`State Capitol, Room 126`\tNULL");
        Assert.Equal("State Capitol, Room 126", await Room());

        await ImportAgenda("`State Capitol, Room 126`\t`BILLS HEARD IN FILE ORDER`");
        await ImportAgenda("`1021 O Street, Room 1100`\tNULL");

        Assert.Equal("1021 O Street, Room 1100", await Room());
        Assert.Equal(["October 7 hearing, now: 9 a.m., 1021 O Street, Room 1100.", "Set for hearing October 7."], await Notices());
    }

    [Fact]
    public async Task A_remark_is_no_room()
    {
        await ImportAgenda("`BILLS HEARD IN FILE ORDER`\tNULL");

        Assert.Equal([new("9 a.m.", "", "BILLS HEARD IN FILE ORDER")], (await View<HearingView, HearingEvent>(Hearing.Stream)).Sittings);
    }

    [Fact]
    public async Task A_room_that_an_earlier_version_stored_as_a_remark_is_no_change_of_room()
    {
        var stored = new HearingCommand.Observe("", [new("9 a.m.", "", "State Capitol, Room 126")], [new(Trees, null, default, null)]);
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(new Actor.Program("import"), Hearing, new("stored"), stored, Cancel));

        await ImportAgenda("`State Capitol, Room 126`\tNULL");

        Assert.Equal("State Capitol, Room 126", await Room());
        Assert.Equal(["Set for hearing October 7."], await Notices());
    }

    private async Task ImportAgenda(string lines)
    {
        await File.WriteAllTextAsync(Folder["COMMITTEE_HEARING_TBL"],
            $"`{Trees}`\t`CX`\t15\t2026-10-07 00:00:00\t`CX15`\t`x`\tNULL\n", Cancel);
        await File.WriteAllTextAsync(Folder["COMMITTEE_AGENDA_TBL"],
            $"`CX15`\t`Asm. L. Gov.`\t2026-10-07 00:00:00\t`9 a.m.`\t{lines}\tNULL\tNULL\tNULL\n", Cancel);
        Assert.Equal(0, (await Import()).Refused);
    }

    private async Task<string> Room() =>
        Assert.Single((await Hub.Services.GetRequiredService<HearingQueries>().Of(Trees, Cancel)).Rows).Room;
}
