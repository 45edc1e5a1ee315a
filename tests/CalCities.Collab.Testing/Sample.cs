using System.Globalization;
using System.Reflection;
using System.Text.Json;

namespace CalCities.Collab;

/// <summary>Makes up events and commands, with every part filled and no two parts the same.</summary>
public sealed class Sample
{
    private readonly object[] given;
    private int made;

    private Sample(object[] given) => this.given = given;

    public static object Of(Type type) => new Sample([]).Make(type, "event");

    /// <summary>One of each kind of a family, in the order of its file. A given value fills every part of its type.</summary>
    public static ImmutableArray<TFamily> OfEvery<TFamily>(params object[] given) => [.. OfEvery(typeof(TFamily), given).Cast<TFamily>()];

    public static IEnumerable<object> OfEvery(Type family, params object[] given) =>
        KindsOf(family).OrderBy(kind => kind.MetadataToken).Select(kind => new Sample(given).Make(kind, "sample"));

    /// <summary>The records that a family's members can be, without the abstract ones that only group them.</summary>
    public static IEnumerable<Type> KindsOf(Type family) =>
        family.GetNestedTypes().Where(nested => nested.IsSubclassOf(family) && !nested.IsAbstract);

    private object Make(Type type, string name)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        made++;
        if (Array.Find(given, type.IsInstanceOfType) is { } value)
        {
            return value;
        }

        if (type == typeof(string))
        {
            return string.Create(CultureInfo.InvariantCulture, $"{name} {made}: “ñ” <b>&amp;</b>");
        }

        if (type == typeof(bool))
        {
            return true;
        }

        if (type == typeof(int) || type == typeof(long) || type == typeof(decimal))
        {
            return Convert.ChangeType(made, type, CultureInfo.InvariantCulture);
        }

        if (type == typeof(DateTimeOffset))
        {
            return new DateTimeOffset(2025, 3, 11, 17, 0, made % 60, TimeSpan.Zero);
        }

        if (type == typeof(DateTime))
        {
            return new DateTime(2025, 3, 11, 10, 0, made % 60, DateTimeKind.Unspecified);
        }

        if (type == typeof(DateOnly))
        {
            return new DateOnly(2025, 3, 1).AddDays(made);
        }

        if (type == typeof(TimeOnly))
        {
            return new TimeOnly(17, made % 60);
        }

        if (type.IsEnum)
        {
            return type.GetEnumValues().Cast<object>().Last();
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>))
        {
            var of = type.GetGenericArguments()[0];
            var items = Array.CreateInstance(of, 2);
            items.SetValue(Make(of, name), 0);
            items.SetValue(Make(of, name), 1);
            return JsonSerializer.Deserialize(JsonSerializer.Serialize(items, Kinds.Json), type, Kinds.Json)!;
        }

        if (type.IsAbstract)
        {
            return Make(KindsOf(type).First(), name);
        }

        var constructor = type.GetConstructors(BindingFlags.Public | BindingFlags.Instance)
            .MaxBy(candidate => candidate.GetParameters().Length)
            ?? throw new InvalidOperationException($"{type} can't be made up: give one, or write its golden file by hand.");
        var arguments = new List<object>();
        foreach (var parameter in constructor.GetParameters())
        {
            var isId = type.IsValueType && parameter.ParameterType == typeof(string);
            arguments.Add(isId
                ? string.Create(CultureInfo.InvariantCulture, $"{type.Name.ToLowerInvariant()}-{++made}")
                : Make(parameter.ParameterType, parameter.Name!));
        }

        return constructor.Invoke([.. arguments]);
    }
}
