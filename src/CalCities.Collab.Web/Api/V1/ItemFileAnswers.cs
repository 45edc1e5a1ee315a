using System.ComponentModel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Api.V1;

/// <summary>A file of an agenda item; length is in bytes.</summary>
public sealed record ItemFileAnswer(
    string Name, [property: Description("Its media type, such as \"application/pdf\".")] string Type, long Length,
    [property: Description("The SHA-256 of its content.")] string Hash, bool IsStaffReport,
    [property: Description("Anyone can download it, once the agenda is posted with it.")] bool IsPublic,
    [property: Description("Where it is downloaded. One that is not public and posted needs a signed-in reader.")] string Address)
{
    internal static ItemFileAnswer[] Of(MeetingId meeting, IEnumerable<ItemFile> files) =>
    [
        .. files.Select(file => new ItemFileAnswer(file.Name, FileFormats.ContentType(file.Format), file.Length, file.Hash, file.IsReport,
            file.IsPublic, ItemFiles.AddressOf(meeting, file))),
    ];
}

/// <summary>A committee's action on a bill and its tally, a sentence each, with the staff reports that it had.</summary>
public sealed record CommitteeReportAnswer(
    string Group, string Action, string Tally,
    [property: Description("Null where staff entered the decision.")] string? Meeting, IReadOnlyList<ItemFileAnswer> Files)
{
    internal static CommitteeReportAnswer Of(CommitteeReport report) => new(report.Group.Value, report.Action, report.Tally,
        report.Meeting?.Value, report.Meeting is { } held ? ItemFileAnswer.Of(held, report.Files) : []);
}
