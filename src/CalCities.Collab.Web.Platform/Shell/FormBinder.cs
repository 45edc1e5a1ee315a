using System.Collections;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;

namespace CalCities.Collab.Shell;

/// <summary>Turns a form's fields into its model, a positional record, and a model's values into field text.</summary>
public static class FormBinder
{
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>The field of <c>GuestsFrom</c> is "guests-from". That of <c>Size["davis"]</c> is "size-davis".</summary>
    public static string FieldName(string property, string? key = null) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(property) + (key is null ? "" : $"-{key}");

    /// <summary>
    /// Reads strings, checkboxes, numbers, dates, times, enums, files, arrays of files or strings and dictionaries with string keys.
    /// A value type that isn't nullable is required.
    /// </summary>
    /// <param name="errors">Gets a sentence, by field name, for each field that can't be read. The model has a default value there.</param>
    public static TModel Read<TModel>(IFormCollection form, IDictionary<string, string> errors)
    {
        var constructor = typeof(TModel).GetConstructors().Single();
        return (TModel)constructor.Invoke([.. constructor.GetParameters().Select(one => Value(FieldName(one.Name!), one.ParameterType))]);

        object? Value(string name, Type type)
        {
            if (type == typeof(string))
                return form[name].ToString();
            if (type == typeof(bool))
                return form.ContainsKey(name);
            if (type == typeof(IFormFile))
                return form.Files[name];
            if (type == typeof(IFormFile[]))
                return form.Files.GetFiles(name).Where(file => file.FileName.Length > 0).ToArray();
            if (type == typeof(string[]))
                return form[name].Select(value => value ?? "").ToArray();
            if (type.GenericTypeArguments is [_, var entryType])
                return Entries($"{name}-", entryType);

            var (text, optional) = (form[name].ToString().Trim(), Nullable.GetUnderlyingType(type));
            if (text == "" && optional is not null)
                return null;
            var (value, error) = Parse(text, optional ?? type);
            if (value is null)
                errors[name] = error;
            return value;
        }

        IDictionary Entries(string prefix, Type entryType)
        {
            var entries = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), entryType))!;
            foreach (var name in form.Keys.Where(name => name.StartsWith(prefix, StringComparison.Ordinal)))
            {
                if (Value(name, entryType) is { } value)
                    entries[name[prefix.Length..]] = value;
            }
            return entries;
        }
    }

    /// <summary>A value as an input holds it. A date that isn't set yet is empty.</summary>
    public static string Format(object? value) => value switch
    {
        IFormFile[] => "",
        DateOnly day => day == default ? "" : day.ToString("o", Invariant),
        TimeOnly time => time.ToString("HH:mm", Invariant),
        _ => Convert.ToString(value, Invariant) ?? "",
    };

    /// <summary>The same for models that say the same, whatever their white space and files.</summary>
    public static string RevisionOf(object model)
    {
        var values = from parameter in model.GetType().GetConstructors().Single().GetParameters()
                     where parameter.ParameterType != typeof(IFormFile) && parameter.ParameterType != typeof(IFormFile[])
                     let value = model.GetType().GetProperty(parameter.Name!)!.GetValue(model)
                     select value is string text ? PlainText.Line(text) : value;
        return Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(values.ToArray())));
    }

    /// <summary>The value, or null with the sentence that says what is expected.</summary>
    private static (object? Value, string Error) Parse(string text, Type type)
    {
        if (type == typeof(int))
            return (int.TryParse(text, Invariant, out var number) ? number : null, "Enter a whole number.");
        if (type == typeof(long))
            return (long.TryParse(text, Invariant, out var number) ? number : null, "Enter a whole number.");
        if (type == typeof(DateOnly))
            return (DateOnly.TryParse(text, Invariant, out var day) ? day : null, "Enter a date, with its month, day and year.");
        if (type == typeof(TimeOnly))
            return (TimeOnly.TryParse(text, Invariant, out var time) ? time : null, "Enter a time, such as 10:00 AM.");
        if (type.IsEnum)
            return (Enum.TryParse(type, text, ignoreCase: true, out var one) && Enum.IsDefined(type, one) ? one : null,
                "Choose an option.");
        throw new NotSupportedException($"A form can't hold a {type.Name}.");
    }
}
