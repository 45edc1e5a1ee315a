using CalCities.Collab.Following;

namespace CalCities.Collab.Hearings;

internal sealed class FollowedCommitteeNames(HearingQueries hearings) : ISubjectNames
{
    public async Task<IEnumerable<SubjectName>> Of(ILookup<string, string> keys, Profile reader, CancellationToken cancel) =>
        from committee in await hearings.Committees(cancel)
        select new SubjectName(SubjectId.OfCommittee(committee.Code), committee.Name);
}
