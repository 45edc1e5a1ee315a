using System.Globalization;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Security;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Shell;

/// <summary>
/// A page that is made once for each request and needs no script. Its forms (<see cref="PostForm"/>) come back to it: what is refused is
/// shown again as it was typed, and what is recorded leads on.
/// </summary>
public abstract class StaticPage : ComponentBase
{
    private IFormCollection? form;

    [CascadingParameter] protected HttpContext Http { get; set; } = null!;

    [Inject] protected IGrainFactory Grains { get; set; } = null!;

    [Inject] protected LiveTopics Topics { get; set; } = null!;

    [Inject] protected NavigationManager Navigation { get; set; } = null!;

    [Inject] protected TimeProvider Clock { get; set; } = null!;

    [Inject] private IDoor Door { get; set; } = null!;

    /// <summary>Null for the public, and for a suspended account.</summary>
    protected Viewer? Viewer { get; private set; }

    /// <summary>Why the form was not taken, in words.</summary>
    protected string? Problem { get; set; }

    protected DateTimeOffset Now => Clock.GetUtcNow();

    /// <summary>False, once loaded, where the address names nothing.</summary>
    protected virtual bool IsThere => true;

    public sealed override async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        Viewer = await Presence.ViewerOf(Grains, Http.User);
        if (HttpMethods.IsPost(Http.Request.Method))
            form = await Http.Request.ReadFormAsync(Http.RequestAborted);
        await Load();
        if (IsThere)
            await base.SetParametersAsync(ParameterView.Empty);
        else
            Navigation.NotFound();
    }

    internal static CommandId IdOf(IFormCollection form, ICommand command) =>
        new($"{form["form-id"]}{Convert.ToHexStringLower(Kinds.OfTheHub.Fingerprint(command))[..16]}");

    /// <summary>Reads all that the page shows; nothing is drawn before.</summary>
    protected abstract Task Load();

    protected static int? Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    protected static TEnum? Named<TEnum>(string? name) where TEnum : struct, Enum =>
        Enum.TryParse<TEnum>(name, ignoreCase: true, out var value) && Enum.IsDefined(value) ? value : null;

    /// <summary>A part of the address's query; empty where it has none.</summary>
    protected string Asked(string name) => Http.Request.Query[name].ToString();

    /// <summary>What was sent in a field, or else what it holds at first.</summary>
    protected string Typed(string name, object? atFirst = null) => form is not null && form.TryGetValue(name, out var sent)
        ? sent.ToString()
        : string.Format(CultureInfo.InvariantCulture, atFirst is DateOnly ? "{0:o}" : "{0}", atFirst);

    /// <summary>What was sent in the fields of one name, without the empty ones.</summary>
    protected string[] Chosen(string name) => [.. (form?[name] ?? default).OfType<string>().Where(value => value.Length > 0)];

    protected bool IsChecked(string name, bool atFirst = false) => form?.ContainsKey(name) ?? atFirst;

    protected DateOnly? TypedDay(string name) => DateOnly.TryParse(Typed(name), CultureInfo.InvariantCulture, out var day) ? day : null;

    protected IFormFile? Attached(string name) => form?.Files[name];

    /// <summary>
    /// Null when it is recorded and lists show it; otherwise why not, which is also the page's <see cref="Problem"/>. The same form with
    /// the same content is recorded once.
    /// </summary>
    protected Task<Refusal?> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Await(Door.Execute(Http.User.Caller(), to, IdOf(form!, command), command, Http.RequestAborted));

    /// <summary>The same for a command that was sent another way.</summary>
    protected async Task<Refusal?> Await(Task<Outcome> sent)
    {
        var outcome = await sent;
        if (outcome is Outcome.Recorded recorded)
        {
            await Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(recorded.Position);
            return null;
        }
        var refusal = (outcome as Outcome.Refused)?.Refusal ?? WebRefusals.NotReached;
        Problem = refusal.Sentence;
        return refusal;
    }

    /// <summary>Sends it, and goes to this address once it is recorded.</summary>
    protected async Task Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command, string then)
        where TCommand : class, ICommand
    {
        if (await Send(to, command) is null)
            Navigation.NavigateTo(then);
    }
}
