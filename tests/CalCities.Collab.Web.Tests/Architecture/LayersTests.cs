using System.Reflection;
using System.Runtime.CompilerServices;
using CalCities.Collab.Bills;
using CalCities.Collab.Contributions;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Architecture.Naming;

namespace CalCities.Collab.Architecture;

/// <summary>What project references can't hold: the order of areas within Domain and Grains, and that no slice is inside another.</summary>
[Quick]
public sealed class LayersTests
{
    private static readonly Assembly Domain = typeof(Kinds).Assembly;
    private static readonly Assembly Grains = typeof(ICommandDispatcher).Assembly;
    private static readonly ImmutableArray<Assembly> Web = [.. PageLibraries.All, PageLibraries.Program];

    /// <summary>The references to a later area that are allowed. Remove from this list; don't add to it.</summary>
    private static readonly string[] ToLaterAreas =
    [
        // A command is decided by a fact of a later area.
        "AccessGrain → MeetingFact", "FollowingDecider → BillFact", "FollowingDecider → ThreadFact",
        // The host finds the parts of an import.
        "Cluster → IExtractPart",
    ];

    /// <summary>Pure rules that combine the views of several slices for pages, and their indexes. They record nothing.</summary>
    private static readonly string[] Readers =
    [
        "BillMoveIndex", "BillOutlook", "CityAction", "CityActionIndex", "CityActionList", "CityEffort", "CityRequest", "CountRow",
        "LetterWay", "PublicBill", "PublicBillIndex", "RecentResults", "RecordedVote", "Venue", "VoteCount", "VotingRecord",
        "YearQueries", "BillRoute", "ReferralText",
    ];

    /// <summary>They record nothing, and all slices must count, cite, search and check sessions alike.</summary>
    private static readonly string[] Shared = ["Kernel", "Voting", "BillNumbers", "Extracts", "Search", "Sessions"];

    /// <summary>Ids are everyone's, and an id names its own commands, events and views wherever they are.</summary>
    [Fact]
    public void An_area_names_only_earlier_areas() =>
        Assert.Equal(
            ToLaterAreas.Order(StringComparer.Ordinal),
            (from type in new[] { Domain, Grains }.SelectMany(TypesOf)
             where !IsId(type)
             from named in NamedBy(type).Select(Outermost).Distinct()
             where !IsId(named) && Areas.Of(named) > Areas.Of(type)
             select $"{type.Name} → {named.Name}").Order(StringComparer.Ordinal));

    [Fact]
    public void The_domain_rests_on_the_base_library_and_Orleans_attributes_and_serializers_and_a_stemmer_and_a_Markdown_parser_alone() =>
        Assert.All(References(Domain), name => Assert.True(
            name.StartsWith("System", StringComparison.Ordinal) || name is "netstandard"   // Coverlet's name for the base library
            || name is "Orleans.Core.Abstractions" or "Orleans.Serialization" or "Orleans.Serialization.Abstractions"
                or "Lucene.Net.Analysis.Common" or "Markdig", name));

    [Fact]
    public void The_grains_rest_on_the_domain_and_know_nothing_of_pages() =>
        Assert.DoesNotContain(References(Grains), name =>
            name is "MudBlazor"
            || name.StartsWith("Microsoft.AspNetCore.Components", StringComparison.Ordinal)
            || name.StartsWith("Microsoft.AspNetCore.SignalR", StringComparison.Ordinal));

    [Fact]
    public void The_writers_of_PDF_and_Word_files_know_nothing_of_the_hub() =>
        Assert.Equal(["DiffPlex", "DocumentFormat.OpenXml", "DocumentFormat.OpenXml.Framework", "HarfBuzzSharp"],
            References(typeof(Papers.Paper).Assembly)
                .Where(name => !name.StartsWith("System", StringComparison.Ordinal) && name != "netstandard")
                .Order(StringComparer.Ordinal));

    [Fact]
    public void Pages_reach_no_database_but_through_the_grains() =>
        Assert.DoesNotContain(Web.SelectMany(References), name => name is "Dapper" or "Npgsql" or "Microsoft.Data.Sqlite" or "dbup-core");

    [Fact]
    public void Grain_classes_are_internal_and_sealed() =>
        Assert.Empty(from type in Grains.GetTypes()
                     where typeof(Grain).IsAssignableFrom(type) && type is not { IsVisible: false, IsSealed: true } and not { IsVisible: false, IsAbstract: true }
                     select type.FullName);

    /// <summary>
    /// A slice names another's ids, and its facts with the values that they are made of. Whatever follows another slice's events names
    /// those too: an index, a check in the dispatcher, and a policy, which also names the commands that it sends. The shared slices are
    /// everyone's. An election on a meeting's floor shares the rules for offices with one by ballot.
    /// </summary>
    [Fact]
    public void A_slice_names_only_the_ids_and_facts_of_others_and_their_events_where_it_follows_them() =>
        Assert.Empty(
            from type in new[] { Domain, Grains }.SelectMany(TypesOf)
            where !Readers.Contains(type.Name) && !IsId(type)
            from named in NamedBy(type)
            where SliceOf(named) != SliceOf(type) && !Shared.Contains(SliceOf(named))
            where (SliceOf(type), SliceOf(named)) is not ("Search", "CommonNames")
            where (type.Name, SliceOf(named)) is not ("Nomination" or "NominationRules" or "FloorElectionNotices", "Elections")
            where (type.Name, named.Name) is not ("PolicyAreaQueries", "RecentResults")
            where named != typeof(IPrivacyView) && named != typeof(Positions.CityPositionQueries)
            where !Told.Contains(named) && !(Follows(type) && (Happened.Contains(named) || Asked.Contains(named)))
            select $"{type.FullName} names {named.FullName}");

    [Fact]
    public void The_inbox_s_index_and_queries_name_no_slice_s_events() =>
        Assert.Empty(from type in TypesOf(Grains)
                     where SliceOf(type) is "Inbox"
                     from named in NamedBy(type)
                     where Happened.Contains(named) && !Told.Contains(named) && SliceOf(named) is not "Kernel"
                     select $"{type.FullName} names {named.FullName}");

    [Fact]
    public void The_rules_of_voting_and_the_form_of_the_extract_name_no_slice() =>
        Assert.Empty(from type in new[] { Domain, Grains }.SelectMany(TypesOf)
                     where SliceOf(type) is "Voting" or "Extracts"
                     from named in NamedBy(type)
                     where SliceOf(named) is not "Kernel" && SliceOf(named) != SliceOf(type) && !IsId(named)
                     select $"{type.FullName} names {named.FullName}");

    /// <summary>Everyone else asks LiveTopics, which hands a view out only through a visibility rule.</summary>
    [Fact]
    public void In_Web_only_Live_reads_a_streams_events_and_folds_views() =>
        Assert.Empty(from call in CallsOutsideLive
                     let owner = call.Method.DeclaringType!
                     let isView = owner.GetInterfaces().Append(owner).Any(face => face.Name == typeof(IView<,>).Name)
                     where call.Method.Name is nameof(IStreamGrain<>.ReadAfter) || (isView && call.Method.Name is "Fold")
                     select $"{call.Caller.FullName} calls {owner.Name}.{call.Method.Name}");

    /// <summary>A watch may lag behind a command that was just acknowledged, so whoever answers once calls Read or ReadAs.</summary>
    [Fact]
    public void Beside_live_components_only_connections_that_stay_open_follow_a_stream() =>
        Assert.Equal(["BillReader", "HubStream`4", "Tallies"],
            (from call in CallsOutsideLive
             where call.Method is { DeclaringType.Name: "LiveTopics", Name: "Watch" or "Open" or "Join" }
             select call.Caller.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    [Fact]
    public void What_is_computed_once_for_an_object_is_kept_in_a_memo() =>
        Assert.Equal([typeof(Memo<,>)],
            from type in Web.Append(Domain).Append(Grains).SelectMany(TypesOf)
            where CalledBy(type).Any(method => method.DeclaringType?.Name == typeof(ConditionalWeakTable<,>).Name)
            select type);

    [Fact]
    public void What_a_type_names_is_read_from_its_statements_too()
    {
        Assert.Contains(typeof(GroupEvent), NamedBy(typeof(StandWhenSeated)));
        Assert.Contains(typeof(GroupKind), Told);
        Assert.DoesNotContain(typeof(GroupEvent), Told);
        Assert.DoesNotContain(typeof(GroupDecider), Told.Union(Happened));
    }

    /// <summary>Ids, facts and what notice rules return, with all that is reached through their properties.</summary>
    private static ImmutableHashSet<Type> Told { get; } = Reached(from type in Domain.GetTypes()
                                                                  where IsId(type) || typeof(Fact).IsAssignableFrom(type)
                                                                      || type.Namespace is "CalCities.Collab.Notices"
                                                                      || type == typeof(Threads.PostWords) || type == typeof(RollCall)
                                                                      || type == typeof(OfficialRecord) || type == typeof(RollCallMotions)
                                                                      || type == typeof(ElectedOfficer) || type == typeof(MeetingElections)
                                                                      || type == typeof(OfficeWinner)
                                                                      || type == typeof(Legislators.Legislature)
                                                                      || type == typeof(Committee) || type.Name is "StandingCommittees"
                                                                  select type);

    /// <summary>Events, with all that is reached through their properties.</summary>
    private static ImmutableHashSet<Type> Happened { get; } = Reached(from type in Domain.GetTypes()
                                                                      where Outermost(type).Name.EndsWith("Event", StringComparison.Ordinal)
                                                                      select type);

    /// <summary>Commands, with all that is reached through their properties.</summary>
    private static ImmutableHashSet<Type> Asked { get; } = Reached(Domain.GetTypes().Where(typeof(ICommand).IsAssignableFrom));

    private static IEnumerable<(Type Caller, MethodBase Method)> CallsOutsideLive =>
        from type in Web.SelectMany(TypesOf)
        where SliceOf(type) is not "Live"
        from method in CalledBy(type)
        select (type, method);

    private static bool IsId(Type type) => type.IsValueType && type.Name.EndsWith("Id", StringComparison.Ordinal);

    private static bool Follows(Type type) =>
        type.Name.Contains("When", StringComparison.Ordinal)
        || type.GetInterfaces().Any(face => face.Name is "IIndex" or "INoticeRules" or "ICommandCheck`1" or "ICommandVeto`1")
        || type.GetInterfaces().Any(face => face.IsGenericType && (face.GetGenericTypeDefinition() == typeof(IPolicy<,>) || face.GetGenericTypeDefinition() == typeof(IDeadline<,>)));

    private static ImmutableHashSet<Type> Reached(IEnumerable<Type> from)
    {
        var reached = new HashSet<Type>();
        var next = new Queue<Type>(from);
        while (next.TryDequeue(out var type))
        {
            if (type.Assembly == Domain && reached.Add(type))
            {
                foreach (var property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance))
                {
                    Unfold(property.PropertyType, next);
                }

                // An abstract record is all the records that it may be.
                foreach (var kind in type.IsAbstract ? type.GetNestedTypes() : [])
                {
                    next.Enqueue(kind);
                }
            }
        }

        return [.. reached];
    }

    private static void Unfold(Type type, Queue<Type> next)
    {
        next.Enqueue(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
        foreach (var argument in type.GetGenericArguments())
        {
            Unfold(argument, next);
        }
    }

    private static IEnumerable<string> References(Assembly assembly) => assembly.GetReferencedAssemblies().Select(name => name.Name!);
}
