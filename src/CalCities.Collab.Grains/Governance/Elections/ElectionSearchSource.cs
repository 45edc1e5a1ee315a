using CalCities.Collab.Kernel;
using CalCities.Collab.Search;

namespace CalCities.Collab.Elections;

/// <summary>Search finds an election or a written vote by its title and its group. Every member may read them.</summary>
internal sealed class ElectionSearchSource : SearchSource<Election, ElectionEvent>
{
    public override SearchKind Kind => SearchKind.Election;

    protected override string? PartOf(ElectionEvent happened) => happened is ElectionEvent.Planned ? Whole : null;

    protected override IEnumerable<SearchDocument> Describe(Election view, Recorded<ElectionEvent> recorded) =>
    [
        new($"/elections/{recorded.Stream.Key}", view.Plan!.Title, view.GroupName, California.Day(recorded.Time),
            [SearchPassage.Heading($"{view.GroupName} {(view.Plan.Question is null ? "election" : "written vote")}")]),
    ];
}
