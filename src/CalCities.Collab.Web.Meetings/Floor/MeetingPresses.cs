using System.Globalization;
using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A member's own ballot and objection. Each names its vote, so however late it is, it can't count in another.</summary>
internal sealed class MeetingPresses(ICommandDispatcher dispatcher) : IPressHandler
{
    public static string Ballot(int vote, MemberId seat, int wording, Choice choice) =>
        string.Create(CultureInfo.InvariantCulture, $"cast vote-{vote} {seat} {wording} {choice}");

    public static string Objection(int vote, MemberId seat) => string.Create(CultureInfo.InvariantCulture, $"object vote-{vote} {seat}");

    /// <summary>Null for any other press.</summary>
    public static MeetingCommand? CommandOf(Press press) => (press.Action, press.Values) switch
    {
        ("cast", [var seat, var wording, var name]) when Enum.TryParse<Choice>(name, out var choice) && Enum.IsDefined(choice) =>
            new MeetingCommand.Cast(press.SubjectNumber, new(seat), choice, Press.Number(wording)) { Knew = press.Knew, IsOwn = true },
        ("object", [var seat]) => new MeetingCommand.Object(press.SubjectNumber, new(seat)) { IsOwn = true },
        _ => null,
    };

    public bool Handles(StreamId topic) => topic == MeetingId.Of(topic).Stream;

    public async Task<Outcome> Execute(Caller caller, StreamId topic, Press press, CancellationToken cancel) =>
        CommandOf(press) is { } command
            ? await dispatcher.Execute(caller, MeetingId.Of(topic), new(press.Id), command, cancel)
            : new Outcome.Refused(PressReceiver.OutOfDate);
}
