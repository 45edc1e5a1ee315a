namespace CalCities.Collab.Rosters.Planning;

/// <summary>What stands against a file, at a place in it, and what would work; no column where the whole line is meant.</summary>
public sealed record RosterProblem(int Line, string? Column, string What)
{
    /// <summary>Leaving its line out ends it.</summary>
    public bool IsOfRow { get; init; }

    /// <summary>Set where it is about several lines together.</summary>
    public string? Place { get; init; }

    public override string ToString() => $"{Place ?? $"Line {Line}"}{(Column is null ? "" : $", column {Column}")}: {What}";
}

/// <summary>An answer that one press gives.</summary>
public sealed record RosterOption(string Value, string Words);

/// <summary>What the hub is not sure of. Its key stays the same however often the file is read.</summary>
public sealed record RosterQuestion(string Key, string Text, ImmutableArray<RosterOption> Options)
{
    public ImmutableList<int> Lines { get; init; } = [];

    /// <summary>Null while it is open.</summary>
    public RosterOption? Answer { get; init; }

    /// <summary>The first option is likely enough to be accepted together with others.</summary>
    public bool HasProposal { get; init; }

    /// <summary>Any city's name answers it too.</summary>
    public bool TakesCity { get; init; }

    public override string ToString() => RosterFindings.At(Lines, Text);
}

/// <summary>What comes up while a file is read: problems, questions with the answers given so far, and what was assumed.</summary>
public sealed class RosterFindings(IReadOnlyDictionary<string, string> answers)
{
    /// <summary>More than anyone mends or answers at once; the rest of the file is read after these.</summary>
    public const int MaxOpen = 100;

    /// <summary>The answer that leaves a line out.</summary>
    public const string Out = "out";

    private const int MaxLinesNamed = 5;

    private readonly List<RosterProblem> problems = [];
    private readonly OrderedDictionary<string, RosterQuestion> questions = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, List<int>> notes = new(StringComparer.Ordinal);
    private int unanswered;

    /// <summary>Problems, and questions without an answer.</summary>
    public int Open => problems.Count + unanswered;

    public bool IsFull => Open >= MaxOpen;

    public IEnumerable<RosterProblem> Problems => AllProblems.Take(MaxOpen);

    public IEnumerable<RosterProblem> AllProblems => problems.OrderBy(problem => problem.Line);

    public IEnumerable<RosterQuestion> Questions => questions.Values;

    public IEnumerable<string> Notes => notes.Select(note => At(note.Value, note.Key));

    /// <summary>The key of the answer that leaves a line out.</summary>
    public static string KeyOf(int line) => $"line:{line}";

    /// <summary>"Lines 3, 4, 6: …".</summary>
    public static string At(IReadOnlyList<int> lines, string what) => lines.Count == 0 ? what : $"{PlaceOf(lines)}: {what}";

    private static string PlaceOf(IReadOnlyList<int> lines) => lines.Count switch
    {
        1 => $"Line {lines[0]}",
        <= MaxLinesNamed => $"Lines {string.Join(", ", lines)}",
        _ => $"Lines {string.Join(", ", lines.Take(MaxLinesNamed))} and {lines.Count - MaxLinesNamed:N0} more",
    };

    /// <summary>One problem for several lines, which are given in order.</summary>
    public void Problem(IReadOnlyList<int> lines, string what)
    {
        var isRun = lines.Count > 2 && lines[^1] - lines[0] == lines.Count - 1;
        problems.Add(new(lines[0], null, what) { Place = isRun ? $"Lines {lines[0]} to {lines[^1]}" : PlaceOf(lines) });
    }

    public void Problem(int line, string? column, string what) => problems.Add(new(line, column, what) { IsOfRow = true });

    public void ProblemOfFile(int line, string what) => problems.Add(new(line, null, what));

    /// <summary>Says what was assumed or passed over; the same for several lines is said once.</summary>
    public void Note(string what, params IEnumerable<int> lines)
    {
        notes.TryAdd(what, []);
        notes[what].AddRange(lines);
    }

    /// <summary>What was sent for a key, whether or not it is an option.</summary>
    public string? Said(string key) => answers.GetValueOrDefault(key);

    /// <summary>The value of the answer; null while there is none. The same question for several lines is asked once.</summary>
    public string? Ask(RosterQuestion question, params IEnumerable<int> lines)
    {
        if (!questions.TryGetValue(question.Key, out var asked))
        {
            var given = question.Options.FirstOrDefault(option => option.Value == Said(question.Key));
            asked = question with { Answer = given ?? question.Answer };
            unanswered += asked.Answer is null ? 1 : 0;
        }
        var more = lines.Where(line => asked.Lines is not [.., var last] || last != line);
        questions[question.Key] = asked with { Lines = asked.Lines.AddRange(more) };
        return asked.Answer?.Value;
    }

    public bool LeavesOut(int line) => Said(KeyOf(line)) == Out && Ask(new(KeyOf(line), "", [new(Out, "Leave it out")]), line) == Out;
}
