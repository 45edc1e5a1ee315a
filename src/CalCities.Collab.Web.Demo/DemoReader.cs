using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Security;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace CalCities.Collab.Demo;

/// <summary>Makes records, the hub's commands among them, from one content file. Their types say how each value is read.</summary>
internal sealed partial class DemoReader(string file, DemoCalendar calendar, Func<string, string> hashOfPicture)
{
    /// <summary>Beside the field that names a command's kind, this one holds the command's fields.</summary>
    private const string With = "with";

    private readonly NullabilityInfoContext nullability = new();

    /// <exception cref="StartRefusedException">The file has a mistake, which the message names with its line.</exception>
    public T Read<T>(YamlNode node) => (T)Read(node, typeof(T))!;

    /// <summary>"SB 594" is of the 2025-26 session; anything else is an id.</summary>
    public static BillId BillOf(string text) => new(text.Split(' ') is [var measure, var number] ? $"202520260{measure}{number}" : text);

    private object? Read(YamlNode node, Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        try
        {
            return node switch
            {
                YamlScalarNode { Style: ScalarStyle.Plain, Value: "null" } => null,
                YamlScalarNode scalar => Value(scalar.Value ?? "", type),
                YamlSequenceNode items when ItemOf(type) is { } item => ListOf(item, [.. items.Select(one => Read(one, item))]),
                YamlMappingNode fields when ItemOf(type) is null => Record(fields, type),
                _ => throw new FormatException($"A {type.Name} is wanted here."),
            };
        }
        catch (Exception mistake) when (mistake is FormatException or ArgumentException or NotSupportedException)
        {
            throw new StartRefusedException($"The demonstration could not be filled: {file}, line {node.Start.Line}: {mistake.Message}");
        }
    }

    private object? Value(string text, Type type) => type switch
    {
        _ when type == typeof(string) => Picture().Replace(text.TrimEnd('\n'), found => hashOfPicture(found.Groups["name"].Value)),
        _ when type == typeof(DateOnly) => calendar.Day(text),
        _ when type == typeof(DateTimeOffset) => calendar.Time(text),
        _ when type == typeof(StreamId) => StreamId.Parse(text),
        _ when type == typeof(BillId) => BillOf(text),
        _ when type == typeof(MemberId) => Cast.Named(text),
        _ when type == typeof(CityId) => CityId.OfName(Personas.Find(text)?.City ?? text),
        _ when type.IsValueType && type.GetConstructor([typeof(string)]) is { } id => id.Invoke([text]),
        _ => TypeDescriptor.GetConverter(type).ConvertFromString(null, CultureInfo.InvariantCulture, text),
    };

    private object Record(YamlMappingNode node, Type type)
    {
        var fields = node.Children.ToDictionary(field => field.Key.ToString(), field => field.Value, StringComparer.OrdinalIgnoreCase);
        var constructor = type.GetConstructors().MaxBy(one => one.GetParameters().Length)
            ?? throw new FormatException($"A {type.Name} can't be written as fields.");
        var record = constructor.Invoke([.. constructor.GetParameters().Select(Argument)]);
        foreach (var (name, value) in fields)
        {
            var more = type.GetProperty(name, BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase);
            if (more is not { CanWrite: true })
                throw new FormatException($"{type.Name} has no field “{name}”.");
            more.SetValue(record, Read(value, more.PropertyType));
        }

        return record;

        object? Argument(ParameterInfo parameter)
        {
            if (!fields.Remove(parameter.Name!, out var value))
                return LeftOut(parameter);
            if (parameter.ParameterType != typeof(ICommand))
                return Read(value, parameter.ParameterType);
            var command = Kinds.OfTheHub.TypeOf<ICommand>(value.ToString()) ?? throw new FormatException($"“{value}” is no command.");
            return Read(fields.Remove(With, out var with) ? with : new YamlMappingNode(), command);
        }
    }

    private object? LeftOut(ParameterInfo parameter)
    {
        var type = parameter.ParameterType;
        if (parameter.HasDefaultValue)
            return parameter.DefaultValue;
        if (nullability.Create(parameter).WriteState == NullabilityState.Nullable)
            return null;
        if (ItemOf(type) is { } item)
            return ListOf(item, []);
        if (type == typeof(string))
            return "";
        if (type.IsPrimitive || type.IsEnum)
            return Activator.CreateInstance(type);
        return type.IsValueType || type.IsAbstract ? throw new FormatException($"“{parameter.Name}” is missing.") : Record(new(), type);
    }

    private static Type? ItemOf(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>) ? type.GenericTypeArguments[0] : null;

    private static object ListOf(Type item, object?[] values)
    {
        var array = Array.CreateInstance(item, values.Length);
        values.CopyTo(array, 0);
        return typeof(ImmutableCollectionsMarshal).GetMethod(nameof(ImmutableCollectionsMarshal.AsImmutableArray))!
            .MakeGenericMethod(item).Invoke(null, [array])!;
    }

    [GeneratedRegex(@"\{picture:(?<name>[^}]+)\}", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Picture();
}
