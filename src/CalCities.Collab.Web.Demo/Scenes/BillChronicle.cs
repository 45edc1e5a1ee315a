using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using static System.FormattableString;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>Writes a bill's history in the Legislature's forms, from short steps such as "2025-04-22 do-pass CS61 5-0".</summary>
internal sealed class BillChronicle(BillNumber bill, ImmutableArray<DemoCommittee> known)
{
    private readonly List<BillAction> history = [];
    private readonly List<BillVersion> prints = [];
    private readonly List<DemoCommittee> committees = [];
    private string house = bill.Origin;
    private string latestPrint = "Introduced";
    private Chapter? chapter;
    private DateOnly day;

    /// <summary>One for each step that has a count.</summary>
    public List<RollCall> RollCalls { get; } = [];

    private string OtherHouse => house == "Senate" ? "Assembly" : "Senate";

    private Where Last => new(history[^1].House, history[^1].Secondary, history[^1].Location, history[^1].Status);

    /// <exception cref="FormatException">The step has an unknown verb or committee.</exception>
    public void Add(string step)
    {
        var words = step.Split(' ');
        day = DateOnly.ParseExact(words[0], "yyyy-MM-dd", CultureInfo.InvariantCulture);
        DemoCommittee[] to = [.. words[2..].Where(word => word[0] == 'C').Select(Named)];
        var print = words.FirstOrDefault(word => word.All(char.IsAsciiDigit));
        var count = "";
        if (words[2..].Select(word => word.Split('-')).FirstOrDefault(parts => parts.Length == 2) is [var ayes, var noes])
        {
            count = $" (Ayes {ayes}. Noes {noes}.)";
            var committee = words[1] is "do-pass" ? known.FirstOrDefault(one => one.Code == Last.Location) : null;
            if (committee is not null || words[1] is not "do-pass")
                RollCalls.Add(DemoLegislature.RollCall(bill, house, committee, day, int.Parse(ayes, null), int.Parse(noes, null)));
        }

        committees.AddRange(to.Except(committees));
        var inChapter = words.FirstOrDefault(word => word is ['c', 'h', >= '0' and <= '9', ..])?[2..];
        Print(words[1], print is null ? null : int.Parse(print, CultureInfo.InvariantCulture));
        foreach (var (text, where) in Actions(words[1], to, count, inChapter))
            history.Add(new(day, history.Count + 1, text, null, where.House, where.Secondary, where.Location, where.Status));
        house = words[1] is "passed" or "passed-amended" or "passed-unamended" ? OtherHouse : house;
        chapter = inChapter is null ? chapter : new(day.Year, inChapter, OfResolutions: false, Session: 0);
    }

    public BillObservation Observation(string subject, ImmutableArray<BillAuthor> authors)
    {
        var last = history[^1];
        var place = new BillPlace(last.House, last.Secondary, last.Location, last.Status, latestPrint, chapter, MayBeHeardFrom: null);
        return new(bill, day.ToDateTime(TimeOnly.MinValue), subject, place, authors, [.. prints], [.. history], RollCalls: null,
            [.. committees.Select(committee => committee.Committee)]);
    }

    private (string Text, Where Where)[] Actions(string verb, DemoCommittee[] to, string count, string? inChapter) => (verb, to) switch
    {
        ("introduced", _) when house == "Senate" => [("Introduced. To Com. on RLS. for assignment. To print.", Arrived(house))],
        ("introduced", _) => [("Read first time. To print.", Arrived(house))],
        ("referred", [var one]) => [($"Referred to Com. on {one.Short}", Before(one))],
        ("referred", [var first, var second]) => [($"Referred to Coms. on {first.Short} and {second.Short}", Before(first))],
        ("amended", [var one]) => [($"Read second time and amended. Re-referred to Com. on {one.Short}", Before(one))],
        ("amended", []) => [("Read and amended. Ordered to second reading.", OnFile(house, "Second Reading"))],
        ("do-pass", [var next]) => [($"From committee: Do pass and re-refer to Com. on {next.Short}{count}", Before(next))],
        ("do-pass", []) => [($"From committee: Do pass.{count}", OnFile(house, "Second Reading"))],
        ("suspense", _) => [("In committee: Referred to suspense file.", Last)],
        ("postponed", _) => [("Hearing postponed by committee.", Last)],
        ("canceled", _) => [("Hearing canceled at the request of author.", Last)],
        ("second-reading", _) => [("Read second time. Ordered to third reading.", OnFile(house, "Third Reading"))],
        ("inactive", _) => [("Ordered to inactive file.", OnFile(house, "Inactive"))],
        ("passed", _) when house == "Senate" => [Passed(count), ("In Assembly. Read first time. Held at Desk.", Arrived(OtherHouse))],
        ("passed", _) => [Passed(count), ("In Senate. Read first time. To Com. on RLS. for assignment.", Arrived(OtherHouse))],
        ("passed-amended", _) =>
            [Passed(count), ($"In {OtherHouse}. Concurrence in {house} amendments pending.", OnFile(OtherHouse, "Unfinished Business"))],
        ("passed-unamended", _) => [Passed(count), ($"In {OtherHouse}. Ordered to engrossing and enrolling.", Enrolling(OtherHouse))],
        ("concurred", _) => [($"{OtherHouse} amendments concurred in. Ordered to engrossing and enrolling.{count}", Enrolling(house))],
        ("enrolled", _) => [],
        ("to-governor", _) => [("Enrolled and presented to the Governor.", new("Governor", null, null, "Enrolled"))],
        ("vetoed", _) => [("Vetoed by the Governor.", new(bill.Origin, "Desk", null, "Vetoed"))],
        ("died", _) => [("Died.", Last with { Status = "Died" })],
        ("chaptered", _) when inChapter is not null =>
        [
            ("Approved by the Governor.", new("Governor", null, null, "Signed by Governor")),
            (Invariant($"Chaptered by Secretary of State. Chapter {inChapter}, Statutes of {day.Year}."),
                new("Secretary of State", null, null, "Chaptered")),
        ],
        _ => throw new FormatException($"{bill} has a step “{verb}” that is unknown or incomplete."),
    };

    /// <summary>A print whose number isn't known is not listed.</summary>
    private void Print(string verb, int? order)
    {
        var (action, kind) = verb switch
        {
            "introduced" => ("Introduced", "INT"),
            "amended" => ($"Amended {house}", "AMD"),
            "concurred" or "passed-unamended" or "enrolled" => ("Enrolled", "ENR"),
            "chaptered" => ("Chaptered", "CHP"),
            _ => (latestPrint, ""),
        };
        latestPrint = action;
        if ((verb is "introduced" ? 99 : order) is not { } number)
            return;
        var id = Invariant($"{bill.Years[..4]}{bill.Session}{bill.Measure}{bill.Number}{number}{kind}");
        prints.Insert(0, new(id, number, day, action, null, null, null, null, null, null, null));
    }

    private DemoCommittee Named(string code) => known.FirstOrDefault(committee => committee.Code == code)
        ?? throw new FormatException($"{bill} names the unknown committee {code}.");

    private (string, Where) Passed(string count) =>
        ($"Read third time. Passed. Ordered to the {OtherHouse}.{count}", new(house, "Desk", null, "Passed"));

    private Where Before(DemoCommittee committee) => new(house, "Committee", committee.Code, "In Committee Process");

    private static Where Arrived(string house) => new(house, house == "Senate" ? "Rules" : "Desk", null, "Pending Referral");

    private static Where Enrolling(string house) => new(house, "E&E", "Enrollment", "Passed");

    private static Where OnFile(string house, string file) => new(house, "Floor", file, "In Floor Process");

    /// <summary>Where a step leaves the bill.</summary>
    private sealed record Where(string? House, string? Secondary, string? Location, string? Status);
}
