using System.Globalization;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.WebUtilities;

namespace CalCities.Collab.Bills;

/// <summary>A view of Bills, as its address has it. It can be shown as rows, as a table, or as a report to the council.</summary>
public sealed record BillsView
{
    public const string Any = "any", Opposed = "opposed", Supported = "supported", AllSessions = "all";

    /// <summary>A table or a report takes as many bills as a list.</summary>
    public const int MaxBills = BillListDecider.MaxBills;

    private static readonly string[] Names =
        ["q", "list", "session", "area", "house", "committee", "status", "followed", "position", "priority", "exact", "sort", "page"];

    private BillsView(Func<string, string?> valueOf) => Query = string.Join('&',
        from name in Names
        let value = valueOf(name)
        where !string.IsNullOrWhiteSpace(value)
        select $"{name}={Uri.EscapeDataString(value)}");

    public static BillsView All { get; } = Of("");
    public static BillsView Following { get; } = Of("followed=1");

    /// <summary>The views that every member has.</summary>
    public static ImmutableArray<(string Name, BillsView View)> Common { get; } =
        [("All", All), ("Following", Following), ("Positions", Of($"position={Any}")), ("Priority", Of($"priority={Any}"))];

    /// <summary>The fields that it has, always in the same order.</summary>
    public string Query { get; }

    public string Address => Query == "" ? "/bills" : $"/bills?{Query}";

    public string TableAddress => this == Following ? "/bills/desk" : $"/bills/desk?{AsField}";

    /// <summary>For the addresses of its table and its report, which have fields of their own.</summary>
    public string AsField => IsWholeList ? $"list={Uri.EscapeDataString(this["list"])}" : $"view={Uri.EscapeDataString($"?{Query}")}";

    /// <summary>A list that no search or filter narrows.</summary>
    public bool IsWholeList => List is { } list && Unsorted == Of(list);

    public BillListId? List => this["list"] is [_, ..] id ? new BillListId(id) : null;

    /// <summary>Without its order and its page.</summary>
    public BillsView Unsorted => With("sort", null);

    /// <summary>Its name in a heading.</summary>
    public string Title => Common.FirstOrDefault(one => one.View == Unsorted).Name switch
    {
        "Following" => "Bills you follow",
        "Positions" => "Bills with a league position",
        "Priority" => "The league’s priority bills",
        _ => this["q"] is [_, ..] words ? $"Bills that match “{words}”" : "Bills",
    };

    /// <summary>Empty for a field that it doesn't have.</summary>
    public string this[string name] => QueryHelpers.ParseQuery(Query).GetValueOrDefault(name).FirstOrDefault() ?? "";

    public static BillsView Of(string? query)
    {
        var fields = QueryHelpers.ParseQuery(query);
        return new(name => fields.GetValueOrDefault(name).FirstOrDefault());
    }

    public static BillsView Of(BillListId list) => All.With("list", list.Value);

    /// <summary>Another search, filter or order begins at its first page.</summary>
    public BillsView With(string changed, string? value) => new(name => name == changed ? value : name == "page" ? null : this[name]);

    /// <param name="listed">The bills of its list, which is empty if the member may not see it.</param>
    public BillSearch Search(MemberId me, ImmutableArray<BillId> listed) =>
        new(this["q"], this["house"], this["committee"], this["status"], Order(), Page())
        {
            FollowedBy = this["followed"] == "" ? null : me,
            Position = Named<Position>(this["position"]),
            HasPosition = this["position"] == Any,
            Supports = this["position"] switch { Opposed => false, Supported => true, _ => null },
            Tier = (int?)Named<Tier>(this["priority"]),
            IsPriority = this["priority"] == Any,
            IsExact = this["exact"] != "",
            Area = this["area"] is [_, ..] area ? new GroupId(area) : null,
            Session = this["session"] is "" or AllSessions ? null : this["session"],
            Among = List is null ? null : listed,
        };

    /// <summary>Only the current session is searched, unless the view is a list or names another.</summary>
    public Task<FoundBills> Find(BillQueries queries, BillSearch search, CancellationToken cancel) =>
        List is null && this["session"] == "" ? queries.FindInCurrentSession(search, cancel) : queries.Find(search, cancel);

    /// <summary>Its first <see cref="MaxBills"/> bills.</summary>
    /// <param name="listed">The bills of its list, if it has one.</param>
    public Task<FoundBills> FindAll(BillQueries queries, MemberId me, ImmutableArray<BillId> listed, CancellationToken cancel) =>
        Find(queries, Search(me, listed) with { Page = 1, PageSize = MaxBills }, cancel);

    public static string TooMany(int total) => FormattableString.Invariant(
        $"This view has {total:N0} bills, and a table or report takes up to {MaxBills:N0}. Search or filter to narrow it.");

    public int Page() =>
        int.TryParse(this["page"], NumberStyles.None, CultureInfo.InvariantCulture, out var page) ? Math.Clamp(page, 1, 1_000_000) : 1;

    private static T? Named<T>(string name) where T : struct, Enum =>
        Enum.GetValues<T>().Where(value => value.ToString() == name).Select(value => (T?)value).FirstOrDefault();

    private BillOrder Order() => this["sort"] switch
    {
        "" => BillOrder.Best,
        "number" => BillOrder.Number,
        "subject" => BillOrder.Subject,
        "author" => BillOrder.Author,
        _ => BillOrder.Latest,
    };
}
