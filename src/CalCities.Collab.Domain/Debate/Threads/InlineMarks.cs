using System.Buffers;
using System.Text;

namespace CalCities.Collab.Threads;

/// <summary>Takes Markdown's emphasis, code marks, escapes and link targets out of one line. A sign that marks nothing stays.</summary>
internal sealed class InlineMarks
{
    private static readonly SearchValues<char> Signs = SearchValues.Create("\\`*_~[<");

    private readonly string line;

    /// <summary>By place in the line.</summary>
    private readonly bool[] isMark;

    /// <summary>Where marks begin that wait for their end, by their sign.</summary>
    private readonly Dictionary<char, Stack<int>> open = [];

    private InlineMarks(string line) => (this.line, isMark) = (line, new bool[line.Length]);

    public static string Remove(string line)
    {
        if (!line.AsSpan().ContainsAny(Signs))
            return line;
        var marks = new InlineMarks(line);
        for (var at = 0; at < line.Length;)
            at = marks.Read(at);
        var words = new StringBuilder(line.Length);
        foreach (var (at, letter) in line.Index())
        {
            if (!marks.isMark[at])
                words.Append(letter);
        }

        return words.ToString().Trim();
    }

    /// <summary>Reads what begins at a place, and returns the place after it.</summary>
    private int Read(int at) => line[at] switch
    {
        '\\' when char.IsAscii(At(at + 1)) && (char.IsPunctuation(At(at + 1)) || char.IsSymbol(At(at + 1))) => Mark(at, 1) + 1,
        '`' => Code(at),
        '*' or '_' or '~' => Emphasis(at),
        '[' => Open(at, 1),
        ']' => LinkEnd(at),
        '<' => Address(at),
        _ => at + 1,
    };

    private int Code(int at)
    {
        var length = RunAt(at);
        var end = line.IndexOf(line[at..(at + length)], at + length, StringComparison.Ordinal);
        if (end < 0)
            return at + length;
        Mark(at, length);
        return Mark(end, length);
    }

    private int Emphasis(int at)
    {
        var (sign, length) = (line[at], RunAt(at));
        var (before, after) = (At(at - 1), At(at + length));
        if ((sign == '~' && length != 2) || (sign == '_' && char.IsLetterOrDigit(before) && char.IsLetterOrDigit(after)))
            return at + length;
        if (!char.IsWhiteSpace(before) && Waiting(sign).TryPop(out var start))
        {
            // "***" may end both "**" and "*", or be ended by them in turn.
            var opened = RunAt(start);
            Mark(start, opened);
            if (opened > length)
                Waiting(sign).Push(start + length);
            else if (opened < length && Waiting(sign).TryPop(out var outer))
                Mark(outer, RunAt(outer));
            return Mark(at, length);
        }

        return char.IsWhiteSpace(after) ? at + length : Open(at, length);
    }

    /// <summary>"Section 3[a](1)" is no link: its target is no address.</summary>
    private int LinkEnd(int at)
    {
        if (!Waiting('[').TryPop(out var start) || At(at + 1) != '(')
            return at + 1;
        var end = at + 2;
        for (var depth = 1; end < line.Length && line[end] != ']'; end++)
        {
            if (line[end] == '(')
                depth++;
            else if (line[end] == ')' && --depth == 0)
                break;
        }

        if (At(end) != ')' || !line.AsSpan(at..end).ContainsAny("./:"))
            return at + 1;
        if (At(start - 1) == '!')
            Mark(start - 1, 1);
        Mark(start, 1);
        return Mark(at, end + 1 - at);
    }

    private int Address(int at)
    {
        var inside = line.AsSpan(at + 1);
        var length = inside.IndexOfAny("<> ");
        if (length < 0 || inside[length] != '>' || !inside[..length].ContainsAny(':', '@'))
            return at + 1;
        Mark(at, 1);
        return Mark(at + 1 + length, 1);
    }

    private int Open(int at, int length)
    {
        Waiting(line[at]).Push(at);
        return at + length;
    }

    private int Mark(int at, int length)
    {
        isMark.AsSpan(at, length).Fill(true);
        return at + length;
    }

    private Stack<int> Waiting(char sign) => open.TryGetValue(sign, out var places) ? places : open[sign] = new();

    /// <summary>How often the sign at a place stands in a row.</summary>
    private int RunAt(int at) => line.Length - at - line.AsSpan(at).TrimStart(line[at]).Length;

    private char At(int at) => at >= 0 && at < line.Length ? line[at] : ' ';
}
