using CalCities.Collab.Groups;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Records;

/// <summary>
/// The titles of a thread that a record's reader may know. If she may read the thread, that is all it has had. Otherwise it is those that
/// the people in the record wrote, and in her own record those under which she took part.
/// </summary>
internal sealed class KnownTitles(RecordOf record, Profile reader)
{
    private readonly RecordOf.Judge judge = record.Begin();
    private readonly List<(string Text, bool IsTheirs)> titles = [];
    private GroupId group;
    private Readers readers;

    /// <summary>Oldest first.</summary>
    public IEnumerable<string> All => titles.Where(title => title.IsTheirs || MayReadThread).Select(title => title.Text);

    public bool AreComplete => MayReadThread || titles.TrueForAll(title => title.IsTheirs);

    private bool MayReadThread => ThreadRights.MayRead(reader, group, readers);

    /// <summary>Call it with every event of the thread, in order.</summary>
    public void Note(KeptEvent kept)
    {
        var isTheirs = judge.IsTheirs(kept.Recorded);
        switch (kept.Recorded.Event)
        {
            case ThreadEvent.Opened e:
                (group, readers) = (e.Group, e.Readers);
                titles.Add((e.Title, isTheirs));
                break;
            case ThreadEvent.Retitled e:
                titles.Add((e.Title, isTheirs));
                break;
            case ThreadEvent.Moved e:
                group = e.Group;
                break;
            case ThreadEvent.ReadersSet e:
                readers = e.Readers;
                break;
        }

        if (isTheirs && record.IsOwn)
            titles[^1] = titles[^1] with { IsTheirs = true };
    }
}
