using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Simulation;

/// <summary>Makes any command of a meeting, a new kind too, with values that fit the meeting as it stands.</summary>
internal sealed class AnyMeetingCommand(Random random, MeetingView view, DateTimeOffset now)
{
    public static readonly Type[] Kinds = KindsOf<MeetingCommand>();

    private static readonly Type[] Facts = KindsOf<RecordCorrection>();

    public MemberId[] Seats { get; init; } = [.. Seated.Select(person => person.Member)];

    public T Of<T>() where T : MeetingCommand => (T)Of(typeof(T));

    public MeetingCommand Of(Type kind) => Made(kind) switch
    {
        MeetingCommand.MakeMotion c => c with { Kind = Pick(c.Kind, MotionKind.Main, MotionKind.Reconsider), SecondedBy = Seat() },
        MeetingCommand.OpenVote c => c with { Method = Pick(c.Method, VoteMethod.RollCall), TakenOnPaper = OneIn(4) ? now : null },
        MeetingCommand.Leave c => c with { WasMistaken = OneIn(2) },
        MeetingCommand.CheckIn c when !OneIn(4) => c with { Occupant = c.Seat },
        MeetingCommand.DropCorrection c => c with { Reason = "It stands" },
        var other => (MeetingCommand)other,
    };

    private static Type[] KindsOf<T>() =>
        [.. typeof(T).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(T)) && !type.IsAbstract).OrderBy(type => type.Name)];

    private object Made(Type type)
    {
        var constructor = type.GetConstructors().MaxBy(one => one.GetParameters().Length)!;
        return constructor.Invoke([.. constructor.GetParameters().Select(parameter => ValueOf(parameter.ParameterType, parameter.Name!))]);
    }

    private object? ValueOf(Type type, string name)
    {
        if (Nullable.GetUnderlyingType(type) is { } inner)
            return OneIn(2) ? null : ValueOf(inner, name);
        if (type.IsEnum)
            return Pick([.. Enum.GetValues(type).Cast<object>()]);
        if (type == typeof(ImmutableArray<MemberId>))
            return ImmutableArray.Create(Seat());
        if (type == typeof(ImmutableArray<LateAttendee>))
            return Seated.Select(one => new LateAttendee(one.Member, one.Member, false)).ToImmutableArray();
        if (type.IsGenericType)
            return type.GetField(nameof(ImmutableArray<>.Empty))!.GetValue(null);

        return type.Name switch
        {
            nameof(String) => "so it is",
            nameof(Boolean) => OneIn(2),
            nameof(Int32) => NumberFor(name),
            nameof(Int64) => LineFor(name),
            nameof(DateTimeOffset) => name == "Began" ? Starts : now,
            nameof(MemberId) => name == "Officer" ? Chair.Member : OneIn(8) ? Alternate.Member : Seat(),
            nameof(Groups.GroupId) => Eq,
            nameof(BillNumbers.BillId) => Sb54,
            nameof(MotionWords) => Words(),
            nameof(LateVote) => new LateVote(now, Words(), Chair.Member, ViceChair.Member, [.. AllAlike()], ""),
            nameof(RecordCorrection) => Made(OneIn(3) ? typeof(RecordCorrection.Ballot) : Pick(Facts)),
            _ => Made(type),
        };
    }

    private int NumberFor(string name) => name switch
    {
        "Motion" => view.Session?.Top?.Motion ?? 1,
        "Wording" => view.Session?.Top?.Wording ?? 1,
        "Vote" => view.Session?.Vote?.Vote ?? random.Next(view.Session?.Votes.LastVote ?? 0) + 1,
        "Item" => Pick(1, 1, 1, 2, 3),
        "Results" or "Voids" => Pick(0, 1, 1, 2),
        _ => random.Next(6),
    };

    private long LineFor(string name) => name switch
    {
        "Proposal" => Pick([.. view.Plan!.Minutes.Proposed.Keys.DefaultIfEmpty()]),
        "Seen" => view.Plan!.LateRecord?.Version ?? 0,
        _ => view.LastStep is { } last && OneIn(3) ? last.Line : random.NextInt64(view.Version) + 1,
    };

    private IEnumerable<LateBallot> AllAlike()
    {
        var vote = Pick(SeatVote.Yes, SeatVote.No);
        return (view.Plan!.LateRecord?.Present.Values ?? []).Select(one => new LateBallot(one.Seat, vote));
    }

    private MotionWords Words() => Pick(SupportIt, new(Position.Support, "", "and send a letter"), new(Position.Oppose, "", ""));

    private MemberId Seat() => Pick(Seats);

    private bool OneIn(int some) => random.Next(some) == 0;

    private T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
}
