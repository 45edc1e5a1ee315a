using CalCities.Collab.Sessions;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

// The people whom a draft mentions, and the names that are suggested after an @ (mentions.js).
public sealed partial class Composer
{
    private const int MaxSearchLength = 60;
    private const int MinLengthToSearchAllMembers = 3;

    /// <summary>The people who are mentioned already, in the post that is edited or in the draft.</summary>
    private async Task<Mention[]> Mentioned(Draft? draft)
    {
        var inPost = Editing?.Text?.Mentions ?? [];
        var names = await Queries.Names(draft?.Mentions ?? []);
        return [.. inPost, .. names.Select(person => new Mention(person.Key, Name: person.Value))];
    }

    /// <summary>Finds people whose name contains the text: first the thread's readers, then other members if there is room.</summary>
    [JSInvokable]
    public async Task<NameToMention[]> Suggest(string? text)
    {
        if (text is not { Length: <= MaxSearchLength })
            return [];

        // The group may come from the browser, and the answer would show its roster, so her right to write is checked.
        var profile = await Presence.ProfileOf(Grains, Me);
        if (profile is null || !ThreadRights.MayWrite(profile, Group))
            return [];

        var readers = await Queries.Mentionable(Group, Readers, text);
        var others = text.Length < MinLengthToSearchAllMembers ? [] : await Queries.Mentionable(Group, Readers.AllMembers, text);
        var people = readers.Union(others).Take(ThreadQueries.MaxMentionable);
        return [.. people.Select(person => new NameToMention(person.Member.Value, person.Name) { CannotRead = !readers.Contains(person) })];
    }
}

/// <summary>A person in the list under the writing box.</summary>
public sealed record NameToMention(string Id, string Name)
{
    public bool CannotRead { get; init; }
}
