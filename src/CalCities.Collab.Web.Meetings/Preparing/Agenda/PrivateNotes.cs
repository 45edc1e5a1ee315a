namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>The notes that the member on this page has made on a meeting's items. Nobody else is ever handed them.</summary>
public sealed class PrivateNotes
{
    private readonly IItemNotesGrain grain;
    private readonly Action changed;

    private PrivateNotes(IItemNotesGrain grain, Action changed) => (this.grain, this.changed) = (grain, changed);

    public ImmutableDictionary<int, string> ByItem { get; private set; } = [];

    public static async Task<PrivateNotes> Read(IGrainFactory grains, MemberId member, MeetingId meeting, Action changed)
    {
        var grain = grains.GetGrain<IItemNotesGrain>(IItemNotesGrain.KeyOf(member, meeting));
        return new(grain, changed) { ByItem = await grain.Read() };
    }

    /// <summary>The note as it is saved now, perhaps from another tab.</summary>
    public async Task<string> ReadAgain(int item) => (await grain.Read()).GetValueOrDefault(item, "");

    /// <summary>False if it is too long. An empty note removes it.</summary>
    public async Task<bool> Save(int item, string typed)
    {
        var note = PlainText.Lines(typed);
        if (note.Length > IItemNotesGrain.MaxLength)
            return false;
        ByItem = await grain.Save(item, note);
        changed();
        return true;
    }
}
