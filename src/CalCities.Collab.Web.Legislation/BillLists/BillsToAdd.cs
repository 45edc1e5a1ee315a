using CalCities.Collab.BillNumbers;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

/// <summary>What adding some mentions to a list would do. Each mention is counted in exactly one part. Pure.</summary>
internal sealed class BillsToAdd
{
    private const string None = "none";

    private readonly RosterFindings findings;
    private readonly bool isCounted;
    private readonly List<(NewBill Bill, MemberId? Owner, string Words)> added = [];
    private readonly List<string> listed = [], repeated = [];
    private readonly MentionedBills matches;
    private RosterOption[] people = [];
    private int total;

    private BillsToAdd(RosterFindings findings, bool isCounted, MentionedBills matches) =>
        (this.findings, this.isCounted, this.matches) = (findings, isCounted, matches);

    public ImmutableArray<NewBill> Bills => [.. added.Select(one => one.Bill)];

    /// <summary>What gives the bills their owners, once they are on the list.</summary>
    public IEnumerable<BillListCommand> Assignments =>
        from one in added
        where one.Owner is not null
        group one.Bill.Bill by one.Owner into owned
        select new BillListCommand.Edit([.. owned]) { Owner = new(owned.Key) };

    public IReadOnlyList<string> New => added.ConvertAll(one => one.Words);
    public IReadOnlyList<string> AlreadyListed => listed;
    public IReadOnlyList<string> Repeated => repeated;
    public IReadOnlyList<string> Unknown => matches.Unknown;
    public RosterFindings Findings => findings;

    /// <summary>"5 bill numbers: 3 to add, 1 repeated, 1 unknown."</summary>
    public string Summary
    {
        get
        {
            (int Count, string Words)[] parts =
            [
                (added.Count, "to add"), (listed.Count, "already on the list"), (repeated.Count, "repeated"), (Unknown.Count, "unknown"),
                (matches.Open, "waiting for your answer"), (matches.LeftOut, "left out"), (matches.Federal, "left out as federal"),
            ];
            var told = parts.Where(part => part.Count > 0).Select(part => $"{part.Count:N0} {part.Words}");
            var numbers = Plural.Of(total, "bill number");
            return total == 0 ? "No bill numbers were read." : $"{numbers}: {string.Join(", ", told)}.";
        }
    }

    /// <param name="isCounted">The person's notes and positions are counted one at a time, so those of a file are left out.</param>
    public static BillsToAdd Of(
        ImmutableArray<BillMention> mentions, IEnumerable<BillOutline> known, BillListView list, bool isCounted, RosterFindings findings,
        params IEnumerable<(MemberId Member, string Name)> owners)
    {
        var plan = new BillsToAdd(findings, isCounted, new(mentions, known, findings))
        {
            total = mentions.Length,
            people = [.. owners.Select(owner => new RosterOption(owner.Member.Value, owner.Name))],
        };
        Dictionary<BillId, int> firstLines = [];
        foreach (var (mention, bill) in plan.matches.Found)
        {
            if (!firstLines.TryAdd(bill.Id, mention.Line))
                plan.repeated.Add($"Line {mention.Line}: {bill.Id.Number}. Only its first mention counts, on line {firstLines[bill.Id]}.");
            else if (list.Find(bill.Id) is not null)
                plan.LeaveAsItIs(mention, bill);
            else
                plan.Add(mention, bill);
        }

        var room = BillListDecider.MaxBills - list.Entries.Length;
        if (plan.added.Count > room)
            findings.ProblemOfFile(1, $"The list has room for {room:N0} more. Add fewer bills, or start another list.");
        return plan;
    }

    /// <summary>"AB 306 (2025–26, Schultz): Building regulations."</summary>
    public static string Describe(BillOutline bill) =>
        $"{bill.Id.Number} ({bill.Id.Number!.SessionName()}{(bill.Authors == "" ? "" : $", {bill.Authors}")}): {bill.Subject}";

    /// <summary>A file never overwrites what colleagues have entered.</summary>
    private void LeaveAsItIs(BillMention mention, BillOutline bill)
    {
        listed.Add($"Line {mention.Line}: {Describe(bill)}");
        if (mention.Position != "" || mention.Owner != "" || mention.Tags != "" || mention.Note != "")
        {
            findings.Note("The bill is already on the list, so this position, owner, tags and note aren’t copied. Edit its row instead.",
                mention.Line);
        }
    }

    private void Add(BillMention mention, BillOutline bill)
    {
        if (isCounted && (mention.Note != "" || mention.Position != ""))
        {
            findings.Note($"The note and position are left out. {BillListRefusals.OneViewAtATime.Sentence}", mention.Line);
            mention = mention with { Note = "", Position = "" };
        }

        var one = new NewBill(bill.Id) { Tags = ListTags.In(mention.Tags), Note = mention.Note, Position = PositionOf(mention) };
        if (!ListTags.AreAcceptable(one.Tags))
            findings.Problem(mention.Line, null, BillListRefusals.BadTags.Sentence);
        if (one.Note.Length > BillListDecider.MaxNoteLength)
            findings.Problem(mention.Line, null, BillListRefusals.NoteTooLong.Sentence);
        var owner = OwnerOf(mention);
        string?[] words =
        [
            Describe(bill), one.Position is { } position ? MotionText.Of(position) : null, owner is null ? null : $"Owner: {owner.Words}",
            one.Tags.IsEmpty ? null : $"Tags: {ListTags.Write(one.Tags)}", one.Note == "" ? null : $"Note: {BillColumns.Start(one.Note)}",
        ];
        added.Add((one, owner is null ? null : new MemberId(owner.Value), string.Join(" · ", words.OfType<string>())));
    }

    private RosterOption? OwnerOf(BillMention mention)
    {
        if (mention.Owner == "")
            return null;
        if (Array.FindAll(people, person => TypedName.Key(person.Words) == TypedName.Key(mention.Owner)) is [var named])
            return named;
        var question = new RosterQuestion(
            $"owner {mention.Owner}", $"Who is the owner “{BillColumns.Start(mention.Owner)}”?", [.. people, new(None, "Nobody")]);
        var answer = findings.Ask(question, mention.Line);
        return Array.Find(people, person => person.Value == answer);
    }

    private Position? PositionOf(BillMention mention)
    {
        var key = TypedName.Key(mention.Position);
        if (mention.Position == "" || key == None)
            return null;
        var options = Enum.GetValues<Position>().Select(one => new RosterOption(one.ToString(), MotionText.Of(one))).ToList();
        var question = new RosterQuestion(
            $"position {mention.Position}", $"Which position is “{BillColumns.Start(mention.Position)}”?",
            [.. options, new(None, "Not set")]);
        var name = options.Find(option => TypedName.Key(option.Words) == key)?.Value ?? findings.Ask(question, mention.Line);
        return Enum.TryParse<Position>(name, out var position) ? position : null;
    }
}
