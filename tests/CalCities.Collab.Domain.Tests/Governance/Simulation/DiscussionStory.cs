using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Simulation;

/// <summary>
/// A committee's members start discussions, write in them and recuse themselves, before and during a meeting on three bills. After
/// every step the hub must agree with a model that knows only what each of them did.
/// </summary>
internal sealed class DiscussionStory
{
    private const int StepsBefore = 20, StepsInSession = 80;

    private static readonly GroupId Eq = new("eq");
    private static readonly MeetingId June = new("june");

    /// <summary>Item 1 is on the first, and so on.</summary>
    private static readonly ImmutableArray<BillId> Bills = [new("202520260AB1"), new("202520260AB2"), new("202520260AB3")];

    private static readonly Actor.Person Chair = Seated("Davis", Role.Chair);

    private static readonly ImmutableArray<Actor.Person> Members =
        [.. new[] { "Arcata", "Biggs", "Colusa", "Fresno", "Lodi", "Ojai" }.Select(city => Seated(city, Role.Member))];

    private readonly int seed;
    private readonly Random chance;
    private readonly SimulatedHub hub = new(FactOf);
    private readonly List<string> told = [];
    private readonly List<(ThreadId Thread, int Item)> threads = [];
    private readonly Dictionary<int, ThreadId> discussions = [];
    private readonly HashSet<(MemberId Member, int Item)> recused = [];
    private int up;

    public DiscussionStory(int seed)
    {
        this.seed = seed;
        chance = new(seed);
    }

    /// <summary>How often a recused member was refused.</summary>
    public int Stopped { get; private set; }

    /// <summary>After how many steps a side discussion had more posts than its item's own.</summary>
    public int Outgrown { get; private set; }

    private string Story => Invariant($"Story {seed}:\n{string.Join('\n', told)}");

    public void Play()
    {
        Must(Eq.Stream, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, "Its business"), By.TheHub);
        foreach (var person in Members.Add(Chair))
            Must(Eq.Stream, new GroupCommand.FillSeat(person.Member, person.Profile.RoleIn(Eq)!.Value), By.TheHub);
        ByChair(new MeetingCommand.Schedule(Eq, "June meeting", false, By.Start.AddDays(7), new("Hall", "", "", "", true)));
        foreach (var bill in Bills)
            ByChair(new MeetingCommand.AddItem(new(ItemKind.Action, $"{bill.Number}", bill, null, [])));
        Steps(StepsBefore, [StartSideDiscussion, Write, Write, Write, LookForDiscussions, Choose]);

        ByChair(new MeetingCommand.PostAgenda());
        ByChair(new MeetingCommand.OpenRoll(Eq));
        foreach (var person in Members.Add(Chair))
            ByChair(new MeetingCommand.CheckIn(person.Member, person.Member, IsRemote: false));
        ByChair(new MeetingCommand.CallToOrder());
        while (up < Bills.Length)
        {
            up++;
            ByChair(new MeetingCommand.CallItem(up));
            Steps(StepsInSession / Bills.Length, [StartSideDiscussion, StartInRoom, Write, Write, Write, Write, Recuse, Choose]);
        }

        ByChair(new MeetingCommand.Adjourn());
        up++;
        Steps(StepsBefore, [Write]);
    }

    private static Actor.Person Seated(string city, Role role) =>
        new(new(city.ToLowerInvariant()), new("Mayor", city, Duty.None, [new(Eq, role)]));

    private static Fact? FactOf(StreamId stream)
    {
        if (Bills.Any(bill => bill.Stream == stream))
            return new BillFact($"{new BillId(stream.Key).Number}", "Water");
        return Members.Add(Chair).FirstOrDefault(one => one.Member.Stream == stream) is { } person ? new MemberFact(person.Profile) : null;
    }

    private void Steps(int count, Action[] deeds)
    {
        for (var step = 0; step < count; step++)
        {
            Any(deeds)();
            var plan = hub.View<MeetingView, MeetingEvent>(June.Stream).Plan!;
            Assert.True(discussions.Count == plan.Discussions.Count && !discussions.Except(plan.Discussions).Any(), Story);
            if (threads.Exists(one => discussions.TryGetValue(one.Item, out var own) && PostsIn(one.Thread).Count > PostsIn(own).Count))
                Outgrown++;
        }
    }

    private void StartSideDiscussion()
    {
        var item = chance.Next(Bills.Length) + 1;
        var thread = new ThreadId(Invariant($"side-{told.Count}"));
        if (Tries(thread, item, new ThreadCommand.Open(Eq, Bills[item - 1], "A question", Any([Readers.AllMembers, Readers.GroupOnly]))))
            threads.Add((thread, item));
    }

    /// <summary>Her box may have been open since before the item had a discussion.</summary>
    private void StartInRoom()
    {
        var place = new AgendaPlace(June, up);
        var thread = place.NewThread(Eq, number: 1);
        if (threads.Contains((thread, up)))
            return;
        if (!Tries(thread, up, new ThreadCommand.Open(Eq, Bills[up - 1], "The item", Readers.GroupOnly) { ForItem = place }))
            return;
        threads.Add((thread, up));
        discussions.TryAdd(up, thread);
    }

    private void Write()
    {
        if (threads.Count == 0)
            return;
        var (thread, item) = Any([.. threads]);
        var post = new ThreadCommand.Post(new(Invariant($"p{told.Count}")), null, null, Stance.None, "Who pays?", []);
        Tries(thread, item, Any<ThreadCommand>(
        [
            post, post with { IsByEmail = true }, post with { During = June }, new ThreadCommand.SetStance(Stance.Against),
        ]));
    }

    /// <summary>As the dispatcher does after a change of the agenda.</summary>
    private void LookForDiscussions()
    {
        told.Add("The hub looks for discussions.");
        var found = new DiscussionsFact([.. threads.Select(one => new OpenDiscussion(one.Thread, Bills[one.Item - 1]))], []);
        Assert.Null(hub.Send(June.Stream, new MeetingCommand.FindDiscussions(Item: null), By.Rule, found));
        foreach (var only in threads.GroupBy(one => one.Item).Where(onBill => onBill.Count() == 1))
            discussions.TryAdd(only.Key, only.Single().Thread);
    }

    private void Choose()
    {
        if (threads.Count == 0)
            return;
        var (thread, item) = Any([.. threads]);
        var by = Any([Chair, Members[0], Members[1]]);
        told.Add(Invariant($"{by.Member} chooses {thread} for item {item}."));
        var choice = new MeetingCommand.SetDiscussion(item, thread, discussions.TryGetValue(item, out var seen) ? seen : null);
        Assert.True(hub.Send(June.Stream, choice, by) == (by == Chair ? null : DiscussionRefusals.OnlyChairOrStaffChoose), Story);
        if (by == Chair)
            discussions[item] = thread;
    }

    /// <summary>Only half of the members ever do, so that a quorum stays.</summary>
    private void Recuse()
    {
        var member = Members[chance.Next(Members.Length / 2)];
        var item = chance.Next(up, Bills.Length + 1);
        told.Add(Invariant($"{member.Member} is recused from item {item}."));
        Must(June.Stream, new MeetingCommand.Recuse(member.Member, item, "I own a well"), member);
        recused.Add((member.Member, item));
    }

    /// <summary>Some member sends it. It must be refused exactly if she is recused from its item, and that isn't finished.</summary>
    private bool Tries(ThreadId thread, int item, ThreadCommand command)
    {
        var member = Any([.. Members]);
        told.Add($"{member.Member} sends {command.GetType().Name} to {thread}.");
        var isOut = item >= up && recused.Contains((member.Member, item));
        var refusal = hub.Send(thread.Stream, command, member);
        Assert.True(refusal == (isOut ? ThreadRefusals.Recused($"{Bills[item - 1].Number}") : null), $"{refusal}\n{Story}");
        Stopped += isOut ? 1 : 0;
        return !isOut;
    }

    private ImmutableList<PostView> PostsIn(ThreadId thread) => hub.View<ThreadView, ThreadEvent>(thread.Stream).Posts;

    private T Any<T>(T[] choices) => choices[chance.Next(choices.Length)];

    private void ByChair(MeetingCommand command)
    {
        told.Add($"The chair sends {command.GetType().Name}.");
        Must(June.Stream, command, Chair);
    }

    private void Must(StreamId to, ICommand command, Actor by)
    {
        var refusal = hub.Send(to, command, by);
        Assert.True(refusal is null, $"{command}: {refusal}\n{Story}");
    }
}
