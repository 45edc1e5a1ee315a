using System.Globalization;
using System.IO.Compression;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using CalCities.Collab.Backups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;

namespace CalCities.Collab.Kernel;

/// <summary>Only a cluster serializes grain calls, so a test on one host wouldn't notice a value that gets lost on the way.</summary>
[Quick]
public sealed class DomainSerializationTests
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Assembly Domain = typeof(Kinds).Assembly, Grains = typeof(Cluster).Assembly;

    private static readonly IServiceProvider Services = new ServiceCollection().AddDomainSerialization().BuildServiceProvider();

    [Fact]
    public void Every_field_of_what_a_call_can_carry_is_in_its_JSON()
    {
        var inCalls = from contract in Grains.GetTypes()
                      where contract.IsInterface && contract.IsAssignableTo(typeof(IAddressable))
                      from method in contract.GetMethods()
                      from type in method.GetParameters().Select(parameter => parameter.ParameterType).Append(method.ReturnType)
                      select type;
        var carried = Reached(inCalls.Concat(Domain.GetTypes().Where(type => KindAttribute.Of(type) is not null)));

        Assert.Contains(typeof(MeetingFact), carried);
        Assert.Empty(from type in carried
                     where type is { IsEnum: false, IsAbstract: false } && !type.IsDefined(typeof(GenerateSerializerAttribute))
                     let json = DomainSerialization.Json.GetTypeInfo(type)
                     where json.Kind is not JsonTypeInfoKind.None
                     from field in FieldsOf(type)
                     let name = field.Name.Split('<', '>') is [_, var property, _] ? property : field.Name
                     where !json.Properties.Any(one => IsCarried(one) && one.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
                     select $"{type.Name}.{name}");

        static bool IsCarried(JsonPropertyInfo property) =>
            property.Get is not null && (property.Set is not null || property.AssociatedParameter is not null);
    }

    /// <summary>JSON would be stored under its C# names, which can change.</summary>
    [Fact]
    public void Every_type_in_grain_storage_has_a_generated_serializer_and_an_alias()
    {
        var stored = Reached(from grain in Grains.GetTypes()
                             from parameter in grain.GetConstructors().SelectMany(constructor => constructor.GetParameters())
                             where parameter.ParameterType.Name == typeof(IPersistentState<>).Name
                             select parameter.ParameterType.GenericTypeArguments[0]);

        Assert.Contains(typeof(Versions), stored);
        Assert.DoesNotContain(stored,
            type => !type.IsDefined(typeof(GenerateSerializerAttribute)) || !type.IsDefined(typeof(AliasAttribute)));
    }

    [Fact]
    public void A_ballot_reaches_another_host_with_what_its_page_knew_and_is_not_copied_on_its_own()
    {
        MeetingCommand ballot = new MeetingCommand.Cast(1, new("mayor"), Choice.No, 1) { KnownAtPress = new(7, ["earlier"]) };
        var serializer = Services.GetRequiredService<Serializer>();

        var arrived = Assert.IsType<MeetingCommand.Cast>(serializer.Deserialize<MeetingCommand>(serializer.SerializeToArray(ballot)));

        Assert.Equal((Choice.No, 7, "earlier"), (arrived.Choice, arrived.KnownAtPress!.Seen, Assert.Single(arrived.KnownAtPress.Earlier)));
        Assert.Same(ballot, Services.GetRequiredService<DeepCopier>().Copy(ballot));
    }

    [Fact]
    public void The_facts_of_a_whole_hub_arrive_as_they_were_sent()
    {
        var serializer = Services.GetRequiredService<Serializer>();
        var facts = ReleasedFacts().ToList();

        Assert.Contains(facts, fact => fact is MeetingFact);
        Assert.All(facts, fact => Assert.Equal(Json(fact), Json(serializer.Deserialize<Fact>(serializer.SerializeToArray(fact))!)));

        static string Json(Fact fact) => JsonSerializer.Serialize(fact, fact.GetType(), DomainSerialization.Json);
    }

    /// <summary>The fact of each stream of a release's log, after each of its events.</summary>
    private static IEnumerable<Fact> ReleasedFacts()
    {
        using var zip = ZipFile.OpenRead(Repository.Released("fc572780/mixed.backup"));
        using var lines = new StreamReader(zip.GetEntry(ArchivedTable.Events.Part)!.Open());
        Dictionary<string, StreamFold> folds = new(StringComparer.Ordinal);
        var text = new StoredText();
        while (lines.ReadLine() is { } line)
        {
            var row = Array.ConvertAll(line.Split(CopyText.Between), field => CopyText.Read(field, isBlob: false) as string ?? "");
            var stored = new StoredEvent(StreamId.Parse(row[1]), Number(row[2]), Number(row[0]), row[3], row[4], new(row[5]),
                Number(row[6]), text.Actor(row[8]), StoredText.Time(row[9]));
            var fold = folds.GetValueOrDefault(row[1]) ?? (folds[row[1]] = StreamFold.Of(stored.Stream)!);
            fold.Take(stored.Read<object>(Kinds.OfTheHub));
            if (fold.GetType().GenericTypeArguments[0].GetMethod(nameof(MeetingDecider.GetFact))?.Invoke(null, [fold.State]) is Fact fact)
                yield return fact;
        }

        static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
    }

    /// <summary>The hub's own types among these, and among all that they can hold.</summary>
    private static HashSet<Type> Reached(IEnumerable<Type> roots)
    {
        var (reached, next) = (new HashSet<Type>(), new Stack<Type>(roots));
        while (next.TryPop(out var type))
        {
            var isNew = (type.Assembly == Domain || type.Assembly == Grains)
                && type is { IsInterface: false, IsArray: false, ContainsGenericParameters: false } && reached.Add(type);
            var inside = isNew && !type.IsEnum ? FieldsOf(type).Select(field => field.FieldType) : [];
            var derived = isNew && !type.IsSealed ? type.Assembly.GetTypes().Where(other => other.BaseType == type) : [];
            foreach (var part in type.GenericTypeArguments.Concat(inside).Concat(derived))
                next.Push(part);
        }

        return reached;
    }

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(Instance | BindingFlags.DeclaredOnly).Concat(FieldsOf(type.BaseType));
}
