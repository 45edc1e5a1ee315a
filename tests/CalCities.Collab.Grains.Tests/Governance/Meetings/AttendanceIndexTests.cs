using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>Attendance through the real dispatcher, log and index.</summary>
public abstract class AttendanceIndexContract(string database)
{
    private static readonly GroupId Eq = new("eq");
    private static readonly MeetingId May = new("may"), June = new("june"), July = new("july"), August = new("august");

    private GrainHost hub = null!;
    private MemberId chair;
    private int sent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private AttendanceQueries Queries => hub.Services.GetRequiredService<AttendanceQueries>();

    [Fact]
    public async Task A_term_counts_the_meetings_held_while_each_member_had_the_seat_as_their_rolls_were_corrected()
    {
        await using var kept = await KeptDatabase.New(database);
        await using (hub = await GrainHost.Start(kept.ConnectionString))
            await MeetOverTwoTerms();

        // The keeper rebuilds every index from the log and compares row by row.
        var findings = await kept.Keeper.Verify(Cancel);
        Assert.Equal((0, null), (findings.Faults, findings.FirstFault));
    }

    private async Task MeetOverTwoTerms()
    {
        await hub.Found("eq", "Environmental Quality");
        chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        var ana = await hub.Join("ana", "Mayor", "Arcata", Duty.None, (Eq, Role.Member));
        var ben = await hub.Join("ben", "Mayor", "Biggs", Duty.None, (Eq, Role.Member));
        var alternate = await hub.Join("alternate", "City Manager", "Arcata", Duty.None, (Eq, Role.Alternate));
        Assert.Equal([new AttendanceTerm(0, null, 0)], await Queries.Terms(Eq, Cancel));

        await Hold(May, CheckIn(ana, alternate), CheckIn(ben, ben), new MeetingCommand.Leave(ben) { WasMistaken = true });
        await Change(new GroupCommand.VacateSeat(ben));
        var cal = await hub.Join("cal", "Mayor", "Colusa", Duty.None, (Eq, Role.Member));
        await Hold(June, CheckIn(ana, ana), new MeetingCommand.CloseRoll(), new MeetingCommand.Excuse(cal), new MeetingCommand.OpenRoll(Eq),
            CheckIn(chair, chair), new MeetingCommand.CallToOrder());
        await Do(July, Schedule, new MeetingCommand.OpenRoll(Eq), CheckIn(cal, cal), new MeetingCommand.CloseRoll());
        await hub.CaughtUp();
        AttendanceRow[] rows = [new(ana, 0, 1, 0, 1), new(ben, 0, 0, 0, 1), new(cal, 0, 0, 1, 0), new(chair, 2, 0, 0, 0)];
        Assert.Equal(rows, await Queries.Of(Eq, 0, Cancel));

        await Do(May, new MeetingCommand.Excuse(ben), new MeetingCommand.Excuse(ana));
        await Do(June, new MeetingCommand.UndoExcuse(cal));
        var begin = new GroupCommand.BeginTerm("2027") { Begins = TestClock.Now.AddDays(1) };
        await Change(new GroupCommand.PlanTerm(begin.Name, begin.Begins.Value));
        await hub.ByRule<GroupCommand, GroupEvent>(BeginTermWhenPlanned.Name, Eq, "begin", begin);
        await Hold(August);
        await hub.CaughtUp();

        var terms = await Queries.Terms(Eq, Cancel);
        Assert.Equal([("2027", 1), (null, 2)], terms.Select(term => (term.Name, term.Meetings)));
        Assert.Equal([rows[0], new(ben, 0, 0, 1, 0), new(cal, 0, 0, 0, 1), rows[3]], await Queries.Of(Eq, 0, Cancel));
        rows = [new(ana, 0, 0, 0, 1), new(cal, 0, 0, 0, 1), new(chair, 1, 0, 0, 0)];
        Assert.Equal(rows, await Queries.Of(Eq, terms[0].Id, Cancel));
    }

    private static MeetingCommand.Schedule Schedule =>
        new(Eq, "Meeting", false, TestClock.Now.AddDays(7), new("City Hall", "", "", "", true));

    private static MeetingCommand.CheckIn CheckIn(MemberId seat, MemberId occupant) => new(seat, occupant, false);

    private Task Hold(MeetingId meeting, params MeetingCommand[] acts) => Do(meeting,
    [
        Schedule, new MeetingCommand.OpenRoll(Eq), CheckIn(chair, chair), new MeetingCommand.CallToOrder(), .. acts,
        new MeetingCommand.Adjourn(),
    ]);

    private async Task Do(MeetingId meeting, params MeetingCommand[] commands)
    {
        foreach (var command in commands)
            Assert.Null(
                (await hub.Dispatcher.Execute(chair, meeting, new CommandId($"c{++sent}"), command, Cancel) as Outcome.Refused)?.Refusal);
    }

    private async Task Change(GroupCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), Eq, new($"c{++sent}"), command, Cancel));
}

public sealed class SqliteAttendanceIndexTests() : AttendanceIndexContract("SQLite");

public sealed class PostgresAttendanceIndexTests() : AttendanceIndexContract("PostgreSQL");
