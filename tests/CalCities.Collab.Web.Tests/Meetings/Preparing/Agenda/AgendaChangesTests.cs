using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Two postings of an agenda side by side.</summary>
[Quick]
public sealed class AgendaChangesTests
{
    private static readonly AgendaItem Welcome = Item(1, "Welcome"), Air = Item(2, "The air of the valley"), Bins = Item(3, "Bins"), Late = Item(4, "A late matter");

    [Fact]
    public void What_was_added_removed_or_moved_says_so() =>
        Assert.Equal(
            ["Removed: ~1. Welcome · Action~ | ", "Moved: 3. Bins · Action | 1. Bins · Action", "Added:  | +3. A late matter · Action+"],
            Between([Welcome, Air, Bins], [Bins, Air, Late]));

    [Fact]
    public void Of_an_item_that_reads_otherwise_the_words_that_changed_are_told() =>
        Assert.Equal(["Changed: 1. The air of ~the valley~ · ~Action~ | 1. The air of +all cities+ · +Informational+"],
            Between([Air], [Air with { Text = Air.Text with { Title = "The air of all cities", Kind = ItemKind.Informational } }]));

    [Fact]
    public void A_paper_a_recommendation_and_a_bill_are_part_of_what_an_item_says()
    {
        Assert.Equal(["Changed: 1. Bins · Action | 1. Bins · Action+ · Staff: Support+"], Between([Bins], [Bins with { Text = Bins.Text with { Recommends = new MotionWords(Position.Support, "", "") } }]));
        Assert.Equal(["Changed: 1. Bins · Action | 1. +AB 831: +Bins · Action"], Between([Bins], [Bins with { BillNumber = "AB 831" }]));
        Assert.StartsWith("Changed: ", Assert.Single(Between([Bins], [Bins with { Text = Bins.Text with { Attachments = [new("Packet", "https://example.org/1")] } }])), StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_agenda_has_no_changes_and_an_item_that_others_were_put_before_was_not_moved()
    {
        Assert.Empty(Between([Welcome, Air], [Welcome, Air]));
        Assert.Equal(["Added:  | +1. A late matter · Action+"], Between([Welcome, Air, Bins], [Late, Welcome, Air, Bins]));
        Assert.Equal(["Changed and moved: 1. ~Welcome~ · Action | 3. +Farewell+ · Action"], Between([Welcome, Air, Bins], [Air, Bins, Item(1, "Farewell")]));
    }

    [Fact]
    public void Another_time_or_place_stands_beside_the_one_before() =>
        Assert.Equal(
            [
                "Time and place: Jun 4, 2026, ~10~:00 a.m. Pacific time; 1400 K Street; with captions | " +
                "Jun 4, 2026, +11+:00 a.m. Pacific time; 1400 K Street; with captions",
            ],
            Between(First, First with { Starts = First.Starts.AddHours(1) }));

    [Fact]
    public void Changes_to_public_files_are_named_and_files_for_members_are_not()
    {
        var map = new ItemFile(new("june"), "a", "Map.pdf", FileFormat.Pdf, 1024, IsReport: false, IsPublic: true);
        var (newMap, rates) = (map with { Hash = "b", Length = 2048 }, map with { Hash = "c", Name = "Rates.pdf" });

        Assert.Equal(["File added:  | +1. Bins: Map.pdf (PDF, 1 KB)+"], Between([Bins], With(map, rates with { IsPublic = false })));
        Assert.Equal(
            [
                "File replaced: ~1. Bins: Map.pdf (PDF, 1 KB)~ | +1. Bins: Map.pdf (PDF, 2 KB)+",
                "File removed: ~1. Bins: Rates.pdf (PDF, 1 KB)~ | ",
            ],
            Between(With(map, rates), With(newMap)));

        static ImmutableArray<AgendaItem> With(params ImmutableArray<ItemFile> files) =>
            [Bins with { Text = Bins.Text with { Files = files } }];
    }

    private static IEnumerable<string> Between(ImmutableArray<AgendaItem> before, ImmutableArray<AgendaItem> now) =>
        Between(First with { Items = before }, First with { Revision = 2, Items = now });

    private static IEnumerable<string> Between(PostedAgenda before, PostedAgenda now) => AgendaChange.Between(before, now).Select(change => $"{change.What}: {Said(change.Before)} | {Said(change.Now)}");

    private static readonly PostedAgenda First = new(1, [], DateTimeOffset.UnixEpoch, true, "June", new DateTimeOffset(2026, 6, 4, 17, 0, 0, TimeSpan.Zero), new Place("1400 K Street", "", "", "", true));

    private static string Said(ImmutableArray<PaperRun> runs) => string.Concat(runs.Select(run => run.Look switch { PaperLook.Struck => $"~{run.Text}~", PaperLook.Added => $"+{run.Text}+", _ => run.Text }));

    private static AgendaItem Item(int number, string title) => new(number, new ItemText(ItemKind.Action, title, null, null, []), null);
}
