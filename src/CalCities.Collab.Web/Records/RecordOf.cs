using CalCities.Collab.Alerts;
using CalCities.Collab.Applications;
using CalCities.Collab.BillLists;
using CalCities.Collab.Briefings;
using CalCities.Collab.Cities;
using CalCities.Collab.Conferences;
using CalCities.Collab.Conversations;
using CalCities.Collab.Counts;
using CalCities.Collab.Elections;
using CalCities.Collab.Following;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Roadmaps;
using CalCities.Collab.SavedSearches;

namespace CalCities.Collab.Records;

/// <summary>Whose record is asked for: one person's, or that of a city's officials, by what each act's own event says of its city as it was called then, not where the person is now.</summary>
internal sealed class RecordOf
{
    private readonly MemberId? member;
    private readonly CityId? city;
    private readonly CityNames names;
    private readonly ImmutableHashSet<MemberId> ofCityNow;
    private readonly bool withDrafts;

    private RecordOf(MemberId? member, CityId? city, CityNames names, ImmutableHashSet<MemberId> ofCityNow, bool withDrafts, string name) =>
        (this.member, this.city, this.names, this.ofCityNow, this.withDrafts, Name) = (member, city, names, ofCityNow, withDrafts, name);

    /// <summary>Whose it is, in words: "Mayor, Davis", "the officials of Davis".</summary>
    public string Name { get; }

    /// <summary>What it leaves out; null where the reader may know who belongs to a caucus.</summary>
    public CaucusActs? Omitted { get; private init; }

    public bool IsOwn => member is not null;

    public static RecordOf Person(Viewer self) =>
        new(self.Member, null, new CityNames(), [], withDrafts: true, self.Profile.DisplayName);

    /// <summary>With its letters, its own positions and its council's part in conversations only for those who may read its drafts.</summary>
    public static RecordOf City(CityId city, CityNames names, ImmutableHashSet<MemberId> ofCityNow, bool withDrafts, CaucusActs? omitted) =>
        new(null, city, names, ofCityNow, withDrafts, $"the officials of {NameOf(city, names)}") { Omitted = omitted };

    /// <summary>What a city is called, with what it was called before: its acts stand under the name that it had then.</summary>
    public static string NameOf(CityId city, CityNames names) => names.NamesOf(city) switch
    {
        [] => city.Value,
        [var only] => only,
        [var now, .. var before] => $"{now} (before: {string.Join(", ", before)})",
    };

    public Task<ImmutableArray<StreamId>> Streams(RecordQueries records, CancellationToken cancel) =>
        member is { } person ? records.StreamsOf(person, cancel) : records.StreamsOf(city!.Value, cancel);

    /// <summary>A call or meeting records the position that its city spoke for, which is no more public than a draft.</summary>
    public KeptEvent Redacted(KeptEvent kept)
    {
        if (withDrafts)
            return kept;
        return kept.Recorded.Event switch
        {
            AlertEvent.CallReported { Own: not null } e => kept.With(e with { Own = null }),
            AlertEvent.Answered { Own: not null, Done: not AlertAnswer.LetterSent } e => kept.With(e with { Own = null }),
            _ => kept,
        };
    }

    /// <summary>Judges a stream's events one after the other.</summary>
    public Judge Begin() => new(this);

    /// <summary>Whose each event of one stream is. An edit doesn't repeat the author's city: it is that of their last act that did.</summary>
    public sealed class Judge
    {
        private readonly RecordOf record;
        private readonly Dictionary<MemberId, CityId?> cities = [];
        private Sharing sharing = Sharing.Private;

        internal Judge(RecordOf record) => this.record = record;

        /// <summary>True when the event is one of theirs. Asked of every event of the stream, in order.</summary>
        public bool IsTheirs(Recorded<object> recorded)
        {
            if (recorded.Actor is not { Member: { } who, Program: null })
                return false;
            if (record.member is { } person)
                return who == person;
            // What someone follows, searches, applies or registers for, or notes is theirs alone.
            if (recorded.Event is FollowingEvent or RoundEvent or RoadmapEvent or BriefingEvent or SavedSearchEvent)
                return false;
            if (record.Omitted?.Includes(recorded.Event) == true)
                return false;
            // Only staff, and who wrote it, may see these.
            if (recorded.Event is AcquaintanceEvent or CountEvent)
                return false;
            // A city's export would show its officials' ballots before the close, and whose an encrypted one is.
            if (recorded.Event is ElectionEvent.BallotCast or ElectionEvent.SecretBallotCast)
                return false;
            if (recorded.Event is BillListEvent happened && !IsOnSharedList(happened))
                return false;
            // These are of the city that their stream names, wherever the person is now, and read by its own clerk.
            if (recorded.Event is LetterEvent or StationeryEvent or ConversationEvent)
                return record.withDrafts && record.names.Find(recorded.Stream.Key.Split('.')[0]) == record.city;
            if (recorded.Event is ConferenceEvent.Instructed instructed)
                return record.withDrafts && record.names.Find(instructed.City.Value) == record.city;
            if (recorded.Event is ISigned { By: var by })
                cities[who] = by.City is null ? null : record.names.Of(by.City, recorded.Position);
            return cities.TryGetValue(who, out var known) ? known == record.city : record.ofCityNow.Contains(who);
        }

        /// <summary>What is done on a list of bills while it is shared is in the copy that the city's own clerk makes.</summary>
        private bool IsOnSharedList(BillListEvent happened)
        {
            sharing = happened switch
            {
                BillListEvent.Created e => e.Sharing,
                BillListEvent.Shared e => e.Sharing,
                _ => sharing,
            };
            var isOfAnotherCity = sharing.City is { } city && record.names.Find(city.Value) != record.city;
            return record.withDrafts && !sharing.IsPrivate && !isOfAnotherCity && record.Omitted?.IsCaucus(sharing.Group) != true;
        }
    }
}
