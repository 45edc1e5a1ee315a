namespace CalCities.Collab.Shell;

/// <summary>Gives something new the first free one of its <see cref="Slug.Choices"/>.</summary>
public static class NewAddress
{
    /// <summary>The address at which it was recorded; null when it was refused.</summary>
    /// <param name="taken">What the stream at an address answers when it belongs to something else.</param>
    /// <param name="create">Sends the creating command to an address. Sent again, it is answered as the first time.</param>
    public static async Task<string?> Take(IEnumerable<string> choices, Refusal[] taken, Func<string, Task<Refusal?>> create)
    {
        foreach (var address in choices)
        {
            if (await create(address) is not { } refusal)
                return address;
            if (!taken.Contains(refusal))
                return null;
        }
        return null;
    }
}
