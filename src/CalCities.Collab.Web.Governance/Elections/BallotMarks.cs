using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Elections;

/// <summary>What a voter has marked on an open ballot. An office that she hasn't touched shows what is recorded.</summary>
internal sealed class BallotMarks
{
    /// <summary>The choice "Leave it blank", and on a ranked ballot "Nobody".</summary>
    public const int Blank = 0;

    private readonly Dictionary<(int Office, int Rank), int> ranks = [];
    private readonly HashSet<(int Office, int Number)> marked = [];
    private readonly HashSet<int> touched = [];

    /// <summary>The recorded ballot, as ballot-marks.js spells marks. Empty if there is none.</summary>
    public string Recorded { get; private set; } = "";

    public static string IdOfRank(Race race, int rank) => Invariant($"rank-{race.Office}-{rank}");

    public static string IdOfMark(Race race, int number) => Invariant($"mark-{race.Office}-{number}");

    public int RankedAt(Race race, int rank) => ranks.GetValueOrDefault((race.Office, rank));

    public bool IsMarked(Race race, int number) => marked.Contains((race.Office, number));

    public void Follow(VotingRound round, ElectionEvent.BallotCast? cast)
    {
        var races = round.Races.Zip(cast?.Marks ?? []).ToList();
        var recorded = string.Join(' ', races.SelectMany(one => Spell(one.First, one.Second)));
        if (recorded == Recorded)
            return;
        Recorded = recorded;
        foreach (var (race, marks) in races.Where(one => !touched.Contains(one.First.Office)))
        {
            Clear(race);
            if (marks.IsEmpty)
                marked.Add((race.Office, Blank));
            foreach (var (rank, number) in marks.Index())
            {
                if (ElectionWords.IsRanked(race))
                    ranks[(race.Office, rank)] = number;
                else
                    marked.Add((race.Office, number));
            }
        }
    }

    /// <summary>Takes the marks that her device kept. What names nobody on the ballot is ignored.</summary>
    public void Restore(VotingRound round, IReadOnlySet<string> kept)
    {
        foreach (var race in round.Races)
        {
            touched.Add(race.Office);
            Clear(race);
            foreach (var number in race.Candidates.Add(Blank).Where(number => kept.Contains(IdOfMark(race, number))))
                Mark(race, number, isMarked: true);
            foreach (var rank in Enumerable.Range(0, race.Candidates.Length))
            {
                foreach (var number in race.Candidates.Where(number => kept.Contains(Spell(race, rank, number))))
                    Rank(race, rank, number);
            }
        }
    }

    /// <summary>Her marks are recorded, so all offices follow the record again.</summary>
    public void Settle() => touched.Clear();

    public void Rank(Race race, int rank, int number)
    {
        touched.Add(race.Office);
        ranks[(race.Office, rank)] = number;
        if (number != Blank)
            marked.Remove((race.Office, Blank));
    }

    public void Mark(Race race, int number, bool isMarked)
    {
        touched.Add(race.Office);
        marked.Remove((race.Office, number));
        if (!isMarked)
            return;
        if (number == Blank || Contest.MaxMarksIn(race.Method, race.Seats) == 1)
            Clear(race);
        marked.Remove((race.Office, Blank));
        marked.Add((race.Office, number));
    }

    /// <summary>The candidates, in order of preference where they are ranked.</summary>
    public IEnumerable<int> In(Race race)
    {
        var chosen = ElectionWords.IsRanked(race)
            ? ranks.Where(rank => rank.Key.Office == race.Office).OrderBy(rank => rank.Key.Rank).Select(rank => rank.Value)
            : marked.Where(mark => mark.Office == race.Office).Select(mark => mark.Number).Order();
        return chosen.Where(number => number != Blank);
    }

    private static IEnumerable<string> Spell(Race race, ImmutableArray<int> marks) => marks.IsEmpty
        ? [IdOfMark(race, Blank)]
        : marks.Select((number, rank) => ElectionWords.IsRanked(race) ? Spell(race, rank, number) : IdOfMark(race, number));

    private static string Spell(Race race, int rank, int number) => Invariant($"{IdOfRank(race, rank)}={number}");

    private void Clear(Race race)
    {
        marked.RemoveWhere(mark => mark.Office == race.Office);
        foreach (var rank in Enumerable.Range(0, race.Candidates.Length))
            ranks.Remove((race.Office, rank));
    }
}
