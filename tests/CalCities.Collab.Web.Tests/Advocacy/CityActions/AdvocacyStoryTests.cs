using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using static CalCities.Collab.CityActions.AdvocacyModel;

namespace CalCities.Collab.CityActions;

/// <summary>The league's seeded stories after a position is taken. They need pages and lists, so they run on a whole host.</summary>
public sealed partial class AdvocacyStoryTests : HearingMailSteps
{
    private static readonly HearingId Hearing = HearingId.Of(Committee, Monday);
    private static readonly MomentKind[] Results = [MomentKind.Passed, MomentKind.Failed, MomentKind.OnSuspense, MomentKind.Held];
    private static readonly string[] Cities = ["Davis", "Woodland"];
    private static readonly MemberId[] Officials = [new("davis-mayor"), new("davis-member"), new("woodland-mayor")];
    private static readonly MemberId Dissenter = Officials[2];

    private readonly List<string> story = [];
    private readonly Dictionary<string, int> begun = new(StringComparer.Ordinal);
    private AdvocacyModel model = new();
    private Random random = new(0);
    private BillId bill;
    private int entries, resultEntry;

    [Fact]
    public async Task After_every_step_no_request_is_about_what_is_over_and_pages_filters_counts_and_exports_agree()
    {
        await Found();
        for (var seed = 0; seed < Effort.Of(4, 80); seed++)
        {
            await Begin(seed);
            var result = Results[seed % Results.Length];
            Func<Task<string?>>[] before = [Ask, Ask, Write, SendOwnLetter, Call, TakeLetterBack, Write, StandApart];
            Func<Task<string?>>[] after = [Ask, Write, SendOwnLetter, Call, TakeResultBack, TakeLetterBack, ChangePosition, Withdraw];
            random.Shuffle(before);
            random.Shuffle(after);
            await Play(seed, before.Prepend(Ask).Append(() => Confirm(result)).Concat(after));
            await Take(Position.Watch);
        }
    }

    [Fact]
    public async Task A_city_that_disagrees_with_the_league_is_scripted_and_counted_for_its_own_position()
    {
        await Found();
        await Begin(0);

        await Play(0,
        [
            StandApart, () => Ask(RequestKind.Letter, Committee), () => SendOwnLetter(Dissenter), () => SendOwnLetter(Officials[0]),
            () => Ask(RequestKind.Call, Committee), () => Call(Dissenter), () => Call(Officials[0]), ChangePosition,
        ]);
    }

    private async Task Play(int seed, IEnumerable<Func<Task<string?>>> steps)
    {
        foreach (var step in steps)
        {
            if (await step() is not { } told)
                continue;
            story.Add(told);
            // The second wait is for the events that policies recorded during the first.
            await CaughtUp();
            await CaughtUp();
            var faults = await Faults();
            Assert.True(faults.Count == 0, $"Story {seed}: {string.Join("\n", faults)}\n  {string.Join("\n  ", story)}");
        }
    }

    private async Task Found()
    {
        var valley = new GroupId("sacramento-valley");
        await Host.Do(valley, new GroupCommand.Found("Sacramento Valley", GroupKind.Division, "A division"));
        foreach (var name in Cities)
        {
            await Host.Do(CityId.OfName(name), new CityCommand.Register(name, "Yolo", valley));
            await Host.Do(CityId.OfName(name), new CityCommand.Admit(new(2020, 1, 1)));
        }

        foreach (var official in Officials)
            await Host.Join(official.Value, "Council Member", NameOf(CityOf(official)));
        foreach (var command in SomeCommittee.Commands)
            await Host.Do(LegislatureId.California, command);
    }

    private async Task Begin(int seed)
    {
        (model, random, bill) = (new(), new(seed), await Bill(seed + 1));
        story.Clear();
        begun.Clear();
        await Take(model.Position);
        await List(Hearing, SomeCommittee.Name, "Upon adjournment", bill);
        await Report(MomentKind.ItemUp);
    }

    private Task<string?> Ask()
    {
        var kind = (RequestKind)random.Next(3);
        var body = kind == RequestKind.Any ? null : model.Result is null && random.Next(3) > 0 ? Committee : Floor;
        return Ask(kind, body);
    }

    private async Task<string?> Ask(RequestKind kind, string? body)
    {
        if (model.IsStopped)
            return null;
        ImmutableArray<CallTarget>? calls = kind == RequestKind.Call ? [new(new("4"), "Assemblymember for District 4")] : null;
        var id = model.Alerts.Count + 1;
        await Do(Staff, AlertId.Of(bill), new AlertCommand.Call(FormattableString.Invariant($"Request {id}."),
            California.At(Monday, new(23, 0)), ["All"], [.. Officials.Select(one => new AskedMember(one, "") { Calls = calls })])
        {
            Script = kind == RequestKind.Call ? new(body!, body!, "It matters.") : null,
            Letter = kind == RequestKind.Letter ? new(body!, body!) : null,
            Hearing = body == Committee ? Hearing : null,
        });
        model.Alerts.Add(new(id, kind, body, model.Position));
        return $"Staff ask for: {kind}, {body}.";
    }

    private async Task<string?> Write()
    {
        var (by, body) = (Pick(Officials), model.IsAhead(Committee) && random.Next(3) > 0 ? Committee : Floor);
        var key = $"{CityOf(by)}/{body}/{model.PositionOf(by)}";
        if (model.IsStopped || begun.ContainsKey(key))
            return null;
        var number = begun[key] = begun[CityOf(by)] = begun.GetValueOrDefault(CityOf(by)) + 1;
        LetterCommand[] commands =
        [
            new LetterCommand.Begin(new(body == Floor ? AddresseeKind.Floor : AddresseeKind.Committee, body, body), "The city"),
            new LetterCommand.Fill(number, LetterText.FieldsOf(LetterText.Blank)[0].Name, "It matters."),
            new LetterCommand.Fill(number, LetterText.Signer, "Mayor"),
            new LetterCommand.Authorise(number, new(AuthorityKind.Platform, new(2025, 1, 21))),
            new LetterCommand.Finish(number),
            new LetterCommand.MarkSent(number, Monday),
        ];
        foreach (var command in commands)
            await Do(by, CityLettersId.Of(new(CityOf(by)), bill), command);
        model.Letters.Add(new(by, body, model.PositionOf(by), number, IsInHub: true) { IsOwn = model.Own.ContainsKey(CityOf(by)) });
        return $"{by} writes to {body}.";
    }

    private async Task<string?> StandApart()
    {
        var record = new LetterCommand.StandApart(new(Position.Oppose, "", ""), new(AuthorityKind.Council, new(2025, 1, 21)));
        await Do(Dissenter, CityLettersId.Of(new(CityOf(Dissenter)), bill), record);
        model.Own[CityOf(Dissenter)] = Position.Oppose;
        return $"{Dissenter} records that her city opposes it.";
    }

    private Task<string?> SendOwnLetter() => SendOwnLetter(Pick(Officials));

    private async Task<string?> SendOwnLetter(MemberId by)
    {
        if (model.Open.FirstOrDefault(one => one.Kind != RequestKind.Call && !model.HasAnswered(one, by)) is not { } alert)
            return null;
        await Do(by, AlertId.Of(bill), new AlertCommand.Answer(alert.Id, AlertAnswer.LetterSent));
        model.Letters.Add(new(by, alert.Body, model.PositionOf(by), alert.Id, IsInHub: false) { IsOwn = model.Disagrees(by) });
        return FormattableString.Invariant($"{by} tells alert {alert.Id} of the city's own letter.");
    }

    private async Task<string?> TakeLetterBack()
    {
        if (model.Letters.Count == 0)
            return null;
        var letter = Pick(model.Letters);
        if (letter.IsInHub)
            await Do(letter.By, CityLettersId.Of(new(letter.City), bill), new LetterCommand.MarkUnsent(letter.Number));
        else
            await Do(letter.By, AlertId.Of(bill), new AlertCommand.TakeBackAnswer(letter.Number));
        model.Letters.Remove(letter);
        return $"This was not sent after all: {letter}.";
    }

    private Task<string?> Call() => Call(Pick(Officials));

    private async Task<string?> Call(MemberId by)
    {
        if (model.Open.FirstOrDefault(one => one.Kind == RequestKind.Call) is not { } alert)
            return null;
        await Do(by, AlertId.Of(bill), new AlertCommand.ReportCall(alert.Id, new("4"), Heard.Undecided, ""));
        if (!model.HasCalled(alert, by))
            model.Calls.Add(new(by, alert, model.PositionOf(by)));
        return $"{by} calls about {alert.Body}.";
    }

    private async Task<string?> Confirm(MomentKind result)
    {
        resultEntry = await Report(result);
        model.Confirm(result);
        return $"Staff confirm: {result}.";
    }

    private async Task<string?> TakeResultBack()
    {
        await Do(Staff, Hearing, new HearingCommand.Strike(resultEntry));
        model.TakeResultBack();
        return "Staff take the result back.";
    }

    private async Task<string?> ChangePosition()
    {
        model.Take(Position.Oppose);
        await Take(model.Position);
        return "The league now opposes it.";
    }

    private async Task<string?> Withdraw()
    {
        if (model.Open.FirstOrDefault() is not { } alert)
            return null;
        await Do(Staff, AlertId.Of(bill), new AlertCommand.Withdraw(alert.Id));
        alert.HasEnded = true;
        return FormattableString.Invariant($"Staff withdraw alert {alert.Id}.");
    }

    private async Task<int> Report(MomentKind kind)
    {
        await Do(Staff, Hearing, new HearingCommand.Report(bill, new(kind, null, null, "")));
        return ++entries;
    }

    private Task Take(Position position) =>
        Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(position, "", ""), "Existing policy"));

    private static string NameOf(string city) => Cities.Single(name => name.Equals(city, StringComparison.OrdinalIgnoreCase));

    private T Pick<T>(IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];
}
