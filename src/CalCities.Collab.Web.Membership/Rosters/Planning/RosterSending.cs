using System.Collections.Concurrent;
using CalCities.Collab.Groups;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A change of a person, or of their seat in a group, that was refused.</summary>
internal sealed record RefusedChange(int Line, MemberId Member, GroupId? Group, string Sentence);

/// <summary>
/// Sends a plan as the commands that everybody else uses, with ids that begin with a prefix. On the way in it stops at a refusal; on the
/// way back it goes on with all the rest.
/// </summary>
internal sealed class RosterSending(ICommandDispatcher dispatcher, IGrainFactory grains, string prefix, bool isWayBack)
{
    public static readonly Actor.Program Sender = new("roster");

    /// <summary>Commands under way together: the log takes them in as one append.</summary>
    private const int AtOnce = 128;

    private readonly ConcurrentQueue<RefusedChange> refused = [];

    /// <summary>People, then seats that end, those that begin, alternates, and suspensions. Answers what was refused, by line.</summary>
    public async Task<RefusedChange[]> Send(RosterPlan plan)
    {
        await All("p", plan.People, Person);
        await All("v", plan.Seats.Where(seat => seat.Before is { } before && (seat.After is null || seat.After.By != before.By)), Vacate);
        await All("f", plan.Seats.Where(seat => seat.After is { For: null }), Fill);
        await All("a", plan.Seats.Where(seat => seat.After is { For: not null }), Fill);
        // A suspended account can't be given a seat, so it gets back its earlier ones first.
        await All("p", plan.People, Suspend);
        return [.. refused.Distinct().OrderBy(one => one.Line)];
    }

    private static IEnumerable<(string Step, MemberCommand Command)> StepsOf(PersonState? before, PersonState after)
    {
        if (before is null)
            yield return ("join", new MemberCommand.Join(after.Office, after.City, after.Duty) { HomeId = after.HomeId });
        if (before is { IsSuspended: true } && !after.IsSuspended)
            yield return ("reinstate", new MemberCommand.Reinstate());
        // The preview has settled what becomes of a seat on a council, so the account isn't left to judge it again.
        if (before is { Seat: { } seat } && Described(before) != Described(after))
            yield return ("move", Described(after) with { KeepsBody = seat == after.Seat });
        else if (before is null ? after.Name is not null : Described(before) != Described(after))
            yield return ("describe", Described(after));
        if (before?.Seat != after.Seat)
            yield return ("sit", after.Seat is { } body ? new MemberCommand.Sit(body) : new MemberCommand.Rise());
    }

    private static MemberCommand.Describe Described(PersonState person) =>
        new(person.Name, person.Office, person.City, person.Duty) { HomeId = person.HomeId };

    private async Task Person(string id, PersonChange change)
    {
        foreach (var (step, command) in StepsOf(change.Before, change.After))
        {
            if (await Validate(change.Member, $"{id}:{step}", command) is { } refusal)
            {
                refused.Enqueue(new(change.Line, change.Member, null, refusal.Sentence));
                if (!isWayBack)
                    return;
            }
        }
    }

    private async Task Suspend(string id, PersonChange change)
    {
        if (!change.After.IsSuspended || change.Before is { IsSuspended: true })
            return;
        MemberCommand suspend = new MemberCommand.Suspend("The roster that brought this account in was taken back.");
        if (await Validate(change.Member, $"{id}:suspend", suspend) is { } refusal)
            refused.Enqueue(new(change.Line, change.Member, null, refusal.Sentence));
        else
            await grains.GetGrain<IAccessGrain>(change.Member.Value).EndOthers(null);
    }

    private Task Vacate(string id, SeatChange seat) =>
        Seat(id, seat, seat.Term is null ? new GroupCommand.VacateSeat(seat.Member) : new GroupCommand.VacateNext(seat.Member));

    private Task Fill(string id, SeatChange seat) => Seat(id, seat, seat.After is { By: { } by } held
        ? new GroupCommand.Appoint(seat.Member, held.Role, new(by), held.For is null ? null : new MemberId(held.For), seat.Term is not null)
        : new GroupCommand.FillSeat(seat.Member, seat.After!.Role));

    /// <summary>Who has no seat any more needs none vacated.</summary>
    private async Task Seat(string id, SeatChange seat, GroupCommand command)
    {
        if (await Validate(seat.Group, id, command) is { } refusal && refusal != GroupRefusals.SeatVacant)
            refused.Enqueue(new(seat.Line, seat.Member, seat.Group, refusal.Sentence));
    }

    /// <summary>Why it was refused; null when it is recorded.</summary>
    private async Task<Refusal?> Validate<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, string id, TCommand command)
        where TCommand : class, ICommand =>
        await dispatcher.Execute(Sender, to, new(id), command) switch
        {
            Outcome.Recorded => null,
            Outcome.Refused answer => answer.Refusal,
            _ => throw new TimeoutException($"Nobody knows what became of {id}; the import goes on at the next start."),
        };

    private async Task All<T>(string step, IEnumerable<T> changes, Func<string, T, Task> send)
    {
        if (!isWayBack && !refused.IsEmpty)
            return;
        await Parallel.ForEachAsync(changes.Index(), new ParallelOptions { MaxDegreeOfParallelism = AtOnce },
            async (change, _) => await send($"{prefix}:{step}{change.Index}", change.Item));
    }
}
