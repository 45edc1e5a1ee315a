using System.Collections.Frozen;
using System.Reflection;

namespace CalCities.Collab.Shell;

/// <summary>What a page's address may make it say: the sentence of a refusal that these classes hold, by its code. Text of its own anyone could write there, and mail it.</summary>
public sealed class RefusalCodes(params Type[] refusals)
{
    private readonly FrozenDictionary<string, string> sentences = refusals.SelectMany(type => type.GetFields(BindingFlags.Public | BindingFlags.Static))
        .Select(field => field.GetValue(null)).OfType<Refusal>().ToFrozenDictionary(refusal => refusal.Code, refusal => refusal.Sentence, StringComparer.Ordinal);

    /// <summary>Null for anything else.</summary>
    public string? Sentence(string? code) => code is null ? null : sentences.GetValueOrDefault(code);
}
