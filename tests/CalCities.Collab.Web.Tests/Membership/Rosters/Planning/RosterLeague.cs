using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Records;
using CalCities.Collab.Rosters.Planning;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

/// <summary>A whole host with some of the league's groups and cities, and a member of staff who keeps its rosters.</summary>
public sealed class RosterLeague : IAsyncLifetime
{
    public static readonly Viewer Staff = new(new("staff"), new Profile("Staff", null, Duty.Staff, []));

    private static readonly string[] Slugs = ["ps", "eq", "hced", "rt", "cs", "womens", "sacramento-valley", "city-managers"];

    private static readonly string[] Names =
    [
        "Davis", "Lodi", "Ventura", "St. Helena", "La Cañada Flintridge", "South San Francisco", "Danville", "Carmel-by-the-Sea",
        "Sacramento",
    ];

    public WholeHost Host { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Host = await WholeHost.Start();
        foreach (var one in League.Groups.Where(one => Slugs.Contains(one.Group.Value)))
            await Host.Do(one.Group, new GroupCommand.Found(one.Name, one.Kind, one.Scope));
        foreach (var seats in League.Allotments.Where(seats => Slugs.Contains(seats.Group.Value) && Slugs.Contains(seats.By.Value)))
            await Host.Do(seats.Group, new GroupCommand.Allot(seats.By, seats.Seats));
        foreach (var city in CityList.All.Where(city => Names.Contains(city.Name)))
            await Host.Do(city.City, new CityCommand.Register(city.Name, city.County, city.Division));
        await Host.Do(new CityId("davis"), new CityCommand.SizeBody(LocalBody.Council, 5));
        await Host.Join("staff", "Staff", null, Duty.Staff);
        await CaughtUp();
    }

    public ValueTask DisposeAsync() => Host.DisposeAsync();

    public async Task CaughtUp() => await Host.CaughtUp(await Host.Services.GetRequiredService<RecordQueries>().Head());

    public Task<GroupView> ReadGroup(GroupId group) => Host.Services.GetRequiredService<LiveTopics>().ReadGroup(group);

    /// <summary>Someone with a name and an address, whose id derives from it.</summary>
    public async Task<MemberId> Has(string email, string name, string office, string? city, Duty duty = Duty.None)
    {
        var (member, refusal) = await Host.Services.GetRequiredService<Invitations>().Join(new("test"), email, name, office, city, duty);
        Assert.Null(refusal);
        await CaughtUp();
        return member;
    }

    public Task<string[]> Says(string text, params string[] presses) => Says(Encoding.UTF8.GetBytes(text), presses);

    /// <summary>
    /// All that the preview says after these buttons were pressed, each for the first open question: "!" before a problem, "?" before a
    /// question, "-" before a loss, "+" before rights, "~" before what was assumed.
    /// </summary>
    public async Task<string[]> Says(byte[] file, params string[] presses)
    {
        var (previews, answers) = (Host.Services.GetRequiredService<RosterPreviews>(), new Dictionary<string, string>());
        var preview = await previews.Of(file, false, answers, Staff, CancellationToken.None);
        foreach (var words in presses)
        {
            var question = preview.Unanswered.FirstOrDefault();
            answers[question?.Key ?? RosterFindings.KeyOf(preview.Problems[0].Line)] =
                question?.Options.SingleOrDefault(option => option.Words == words)?.Value ?? words;
            preview = await previews.Of(file, false, answers, Staff, CancellationToken.None);
        }
        return
        [
            .. preview.Problems.Select(problem => $"! {problem}"),
            .. preview.Unanswered.Select(question => $"? {question} [{string.Join("] [", question.Options.Select(one => one.Words))}]"),
            .. preview.Changes.Lost.Select(loss => $"- {loss}"), .. preview.Changes.Rights.Select(gain => $"+ {gain}"),
            .. preview.Changes.People, .. preview.Changes.Seats, .. preview.Notes.Select(note => $"~ {note}"),
        ];
    }
}

internal static class Previewing
{
    /// <summary>What a text would change, without answers unless they are given.</summary>
    public static Task<RosterPreview> Preview(
        this IServiceProvider hub, string text, bool whole, Viewer by, LiveTopics? topics = null,
        params (string Key, string Value)[] answers) =>
        ActivatorUtilities.CreateInstance<RosterPreviews>(hub, topics ?? hub.GetRequiredService<LiveTopics>())
            .Of(Encoding.UTF8.GetBytes(text), whole, answers.ToImmutableDictionary(one => one.Key, one => one.Value), by,
                TestContext.Current.CancellationToken);
}
