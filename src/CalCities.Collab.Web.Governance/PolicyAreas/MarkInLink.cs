using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.PolicyAreas;

/// <summary>A bill's mark in an area, as the address of "Put on the agenda" carries it: "bill~area~verdict~rewrite".</summary>
public sealed record MarkInLink(GroupId Area, BillMark Mark)
{
    private const char Separator = '~';

    public BillReviewId Review => new(Mark.Bill.Number!.Years);

    /// <summary>The bill of a text that is a mark, or only a bill's id.</summary>
    public static BillId BillOf(string text) => new(text.Split(Separator)[0]);

    /// <summary>The marks in a list with commas. It skips bills that have none.</summary>
    public static IReadOnlyList<MarkInLink> Parse(string? list)
    {
        List<MarkInLink> marks = [];
        foreach (var text in (list ?? "").Split(','))
        {
            if (text.Split(Separator) is not [_, var area, var verdict, var rewrite] || BillOf(text).Number is not { } number)
                continue;
            if (Enum.TryParse<Verdict>(verdict, out var known))
                marks.Add(new(new(area), new(number.Id, known, rewrite)));
        }

        return marks;
    }

    public static string Join(IEnumerable<MarkInLink> marks) => string.Join(',', marks.Select(mark => mark.InLink()));

    public string InLink() => string.Join(Separator, Mark.Bill.Value, Area.Value, $"{Mark.Verdict}", Mark.Rewrite);
}
