using CalCities.Collab.Notices;
using Dapper;

namespace CalCities.Collab.Inbox;

/// <summary>Builds the parts of one statement. Every value becomes a parameter; none is pasted into the text.</summary>
internal sealed class NoticeSql(object values)
{
    private int count;

    public DynamicParameters Parameters { get; } = new(values);

    /// <summary>A condition: the column is this path, or one below it. "0" is the character after "/".</summary>
    public static string IsAtOrBelow(string column, string path) =>
        $"({column} >= {path} and {column} < {path} || '0' and ({column} = {path} or {column} > {path} || '/'))";

    /// <summary>Adds a parameter and returns its name.</summary>
    public string Value(string value)
    {
        var name = FormattableString.Invariant($"@p{count++}");
        Parameters.Add(name, value);
        return name;
    }

    /// <summary>A query with the one column "member", in which a member may appear twice.</summary>
    public string Members(Audience audience) => audience switch
    {
        Audience.Listed { IsNobody: true } => "select member from inbox_audiences where 1 = 0",
        Audience.Listed listed =>
            $"select column1 as member from (values {string.Join(", ", listed.Entries.Select(entry => $"({Value(entry)})"))}) listed",
        Audience.Named named => $"select member from inbox_audiences where {IsAtOrBelow("path", Value(named.Path))}",
        Audience.Expanded linked =>
            $"select member from inbox_audiences where path in ({Members(new Audience.Named(linked.Path))})",
        Audience.Union both => Combine(both.Left, "union", both.Right),
        Audience.Difference both => Combine(both.Left, "except", both.Right),
        Audience.Intersection both => Combine(both.Left, "intersect", both.Right),
    };

    private string Combine(Audience left, string operation, Audience right) =>
        $"select member from ({Members(left)}) one {operation} select member from ({Members(right)}) other";
}
