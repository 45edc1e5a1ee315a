namespace CalCities.Collab.CommonNames;

/// <summary>The rules of the list: each name is on it once, with meanings that a search can use.</summary>
public sealed class CommonNameDecider : IDecider<CommonNameList, CommonNameCommand, CommonNameEvent>
{
    /// <summary>Every search is compared with the whole list. Removed names count too, since they can be restored.</summary>
    public const int MaxWritten = 2_000;

    /// <summary>Each meaning is one more phrase for the database to look up.</summary>
    public const int MaxMeanings = 10;

    public const int MaxNameLength = 60, MaxMeaningLength = 100;

    private const int MaxNameWords = 6, MaxMeaningWords = 12, MaxIdLength = 40;

    public static CommonNameList Initial => CommonNameList.Unchanged;

    public static Decision<CommonNameEvent> Decide(CommonNameList state, CommonNameCommand command, DecisionContext context)
    {
        if (CommonNameRights.Edit.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (context.To != CommonNamesId.League.Stream)
            return CommonNameRefusals.NoSuchList;
        return command switch
        {
            CommonNameCommand.Add c => Add(state, Clean(c.Id, c.Name, c.Meanings)),
            CommonNameCommand.Change c => Change(state, Clean(c.Id, c.Name, c.Meanings)),
            CommonNameCommand.Remove c => Remove(state, c.Id),
            CommonNameCommand.Restore c => Restore(state, c.Id),
        };
    }

    public static CommonNameList Fold(CommonNameList state, Recorded<CommonNameEvent> recorded) => state.After(recorded.Event);

    private static Decision<CommonNameEvent> Add(CommonNameList list, CommonName name)
    {
        if (!IsForStaff(name.Id) || list.Find(name.Id) is not null)
            return CommonNameRefusals.BadId;
        if (Validate(list, name) is { } refusal)
            return refusal;
        return new CommonNameEvent.Added(name.Id, name.Name, name.Meanings);
    }

    private static Decision<CommonNameEvent> Change(CommonNameList list, CommonName name)
    {
        if (list.Find(name.Id) is not { } before || list.RemovedIds.Contains(name.Id))
            return CommonNameRefusals.NotListed;
        if (before.IsWordedAs(name))
            return Decision<CommonNameEvent>.Accept();
        if (Validate(list, name) is { } refusal)
            return refusal;
        return new CommonNameEvent.Changed(name.Id, name.Name, name.Meanings);
    }

    private static Decision<CommonNameEvent> Remove(CommonNameList list, CommonNameId id)
    {
        if (list.Find(id) is null)
            return CommonNameRefusals.NotListed;
        return list.RemovedIds.Contains(id) ? Decision<CommonNameEvent>.Accept() : new CommonNameEvent.Removed(id);
    }

    private static Decision<CommonNameEvent> Restore(CommonNameList list, CommonNameId id)
    {
        if (list.Find(id) is not { } name)
            return CommonNameRefusals.NotListed;
        if (!list.RemovedIds.Contains(id))
            return Decision<CommonNameEvent>.Accept();
        if (IsTaken(list, name))
            return CommonNameRefusals.AlreadyListed;
        return new CommonNameEvent.Restored(id);
    }

    private static Refusal? Validate(CommonNameList list, CommonName name)
    {
        if (!Fits(name.Name, MaxNameLength, MaxNameWords))
            return CommonNameRefusals.BadName;
        if (name.Meanings.Length is 0 or > MaxMeanings || !name.Meanings.All(meaning => Fits(meaning, MaxMeaningLength, MaxMeaningWords)))
            return CommonNameRefusals.BadMeanings;
        if (name.Meanings.Any(meaning => SearchText.Of(meaning) == SearchText.Of(name.Name)))
            return CommonNameRefusals.BadMeanings;
        if (IsTaken(list, name))
            return CommonNameRefusals.AlreadyListed;
        if (list.Written.Count >= MaxWritten && !list.Written.ContainsKey(name.Id))
            return CommonNameRefusals.TooMany;
        return null;
    }

    private static bool IsTaken(CommonNameList list, CommonName name)
    {
        var key = name.Key;
        return list.InUse().Any(other => other.Id != name.Id && other.Key == key);
    }

    /// <summary>Ids of the starting list have a period, so that no later release can bring one that staff have used.</summary>
    private static bool IsForStaff(CommonNameId id) =>
        id.Value is { Length: > 0 and <= MaxIdLength } && id.Value.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '-');

    private static bool Fits(string text, int length, int words) =>
        text.Length <= length && SearchText.Of(text).Split(' ', StringSplitOptions.RemoveEmptyEntries).Length is > 0 and var count
        && count <= words;

    private static CommonName Clean(CommonNameId id, string name, ImmutableArray<string> meanings)
    {
        var lines = (meanings.IsDefault ? [] : meanings).Select(PlainText.Line).Where(meaning => meaning.Length > 0);
        return new(PlainText.Line(name), [.. lines.DistinctBy(SearchText.Of, StringComparer.Ordinal)]) { Id = id };
    }
}
