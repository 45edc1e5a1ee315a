using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Preparing;
using Dapper;

namespace CalCities.Collab.Meetings;

/// <summary>A term and how many meetings were held in it. The time before a group's first term has the id 0 and no name.</summary>
public sealed record AttendanceTerm(long Id, string? Name, int Meetings);

/// <summary>The meetings of a term that were held while someone had a seat.</summary>
public sealed record AttendanceRow(MemberId Member, int Attended, int ByAlternate, int Excused, int Absent);

/// <summary>Attendance over a term, from the Attendance index. It is for those who may see the group's meetings.</summary>
public sealed class AttendanceQueries(IHubDatabase database)
{
    /// <summary>Told when a meeting of the group adjourns, an excuse for one changes afterward, or a term begins.</summary>
    public static string TopicOf(GroupId group) => $"attendance/{group.Value}";

    /// <summary>The current term, then the earlier ones in which the group met.</summary>
    public Task<ImmutableArray<AttendanceTerm>> Terms(GroupId group, CancellationToken cancel = default) =>
        database.Read(async connection =>
        {
            var terms = await connection.QueryAsync<(long Id, string? Name, long Meetings)>(new CommandDefinition(
                """
                select t.begun, t.name, (select count(*) from attendance_meetings m where m.group_slug = @slug and m.term = t.begun)
                from (select begun, name from attendance_terms where group_slug = @slug union all select 0, null) t
                order by t.begun desc
                """, new { slug = group.Value }, cancellationToken: cancel));
            return terms.Where((term, index) => index == 0 || term.Meetings > 0)
                .Select(term => new AttendanceTerm(term.Id, term.Name, (int)term.Meetings)).ToImmutableArray();
        }, cancel);

    /// <summary>Everyone who held a seat at one of the term's meetings, by their ids.</summary>
    public Task<ImmutableArray<AttendanceRow>> Of(GroupId group, long term, CancellationToken cancel = default) =>
        database.Read(async connection =>
        {
            var counts = await connection.QueryAsync<(string Member, long Turnout, long Meetings)>(new CommandDefinition(
                """
                select s.member, s.turnout, count(*) from attendance_meetings m join attendance_seats s on s.meeting = m.meeting
                where m.group_slug = @slug and m.term = @term group by s.member, s.turnout order by s.member
                """, new { slug = group.Value, term }, cancellationToken: cancel));
            return counts.GroupBy(row => row.Member, StringComparer.Ordinal).Select(rows =>
            {
                int Count(Turnout turnout) => (int)rows.Where(row => row.Turnout == (long)turnout).Sum(row => row.Meetings);
                return new AttendanceRow(
                    new(rows.Key), Count(Turnout.Attended), Count(Turnout.ByAlternate), Count(Turnout.Excused), Count(Turnout.Absent));
            }).ToImmutableArray();
        }, cancel);
}
