using System.Globalization;
using CalCities.Collab.Live;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Shell;

/// <summary>
/// A page that is made once for each request and needs no script. Its forms (<see cref="PostForm{TModel}"/>) come back to it. A refused
/// one is shown again as it was typed, and an accepted one redirects.
/// </summary>
public abstract class StaticPage : ComponentBase
{
    private const string UnknownForm = "This form is out of date, so it was not submitted. Fill it in again.";

    /// <summary>Null unless a form came with this request.</summary>
    public FormSubmission? Submission { get; private set; }

    [CascadingParameter] protected HttpContext Http { get; set; } = null!;

    [Inject] protected IGrainFactory Grains { get; set; } = null!;

    [Inject] protected LiveTopics Topics { get; set; } = null!;

    [Inject] protected NavigationManager Navigation { get; set; } = null!;

    [Inject] protected TimeProvider Clock { get; set; } = null!;

    [Inject] protected ICommandDispatcher Dispatcher { get; set; } = null!;

    /// <summary>Null for the public, and for a suspended account.</summary>
    protected Viewer? Viewer { get; private set; }

    protected DateTimeOffset Now => Clock.GetUtcNow();

    /// <summary>False, once loaded, where the address names nothing.</summary>
    protected virtual bool IsThere => true;

    /// <summary>A handler for each model type that the page's forms have, made by <see cref="On"/>.</summary>
    protected virtual FormHandler[] Handlers => [];

    /// <summary>The form's id, the same each time it is sent.</summary>
    protected string FormId => Submission!.Id;

    protected bool IsRefused => Submission is { IsRefused: true };

    /// <summary>Why the form as a whole was refused.</summary>
    protected Refusal? Refusal => Submission?.Refusal;

    public sealed override async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        Viewer = await Presence.ViewerOf(Grains, Http.User);
        if (HttpMethods.IsPost(Http.Request.Method))
            Http.Features.Set(Submission = new(await Http.Request.ReadFormAsync(Http.RequestAborted)));
        await Load();
        if (IsThere)
            await base.SetParametersAsync(ParameterView.Empty);
        else
            Navigation.NotFound();
    }

    internal Task Submit()
    {
        if (Submission!.HasDraft)
            Http.Response.OnStarting(ConfirmDraft);
        if (Array.Find(Handlers, handler => handler.Name == Submission.Name) is { } found)
            return found.Handle();
        Refuse(UnknownForm);
        return Task.CompletedTask;
    }

    /// <summary>Reads all that the page shows; nothing is drawn before.</summary>
    protected abstract Task Load();

    protected static int? Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    protected static TEnum? Named<TEnum>(string? name) where TEnum : struct, Enum =>
        Enum.TryParse<TEnum>(name, ignoreCase: true, out var value) && Enum.IsDefined(value) ? value : null;

    /// <summary>A part of the address's query; empty where it has none.</summary>
    protected string Asked(string name) => Http.Request.Query[name].ToString();

    /// <summary>Which page of a long list is asked for, from 1.</summary>
    protected int PageNumber => Math.Clamp(Number(Asked("page")) ?? 1, 1, 10_000);

    /// <summary>The handler is called only if every field could be read.</summary>
    protected FormHandler On<TModel>(Func<TModel, Task> handle) where TModel : class => new(typeof(TModel).Name, () =>
    {
        var model = Submission!.Read<TModel>();
        return IsRefused ? Task.CompletedTask : handle(model);
    });

    /// <summary>The model that was sent, if it is of this type.</summary>
    protected TModel? Sent<TModel>() where TModel : class => Submission?.Model as TModel;

    /// <summary>Shows the form that was sent with these values instead. Null makes it a new form.</summary>
    protected void ShowForm(object? model) => Submission!.Model = model;

    /// <summary>Shown beside the field that lists it in <see cref="PostInput.Refusals"/>, or else at the top.</summary>
    protected void Refuse(Refusal refusal) => Submission!.Refusal = refusal;

    /// <summary>Shown at the top.</summary>
    protected void Refuse(string sentence) => Refuse(new Refusal("", sentence));

    /// <summary>Shown beside the field of this property of the model; <paramref name="key"/> names a dictionary's entry.</summary>
    protected void RefuseField(string property, string sentence, string? key = null) =>
        Submission!.Refuse(FormBinder.FieldName(property, key), sentence);

    protected CommandId IdOf(ICommand command) => Submission!.IdOf(command);

    /// <summary>
    /// Null when it is recorded and lists show it; otherwise the refusal, which the page shows.
    /// The same form with the same content is recorded once.
    /// </summary>
    protected Task<Refusal?> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Await(Dispatcher.Execute(Http.User.Caller(), to, IdOf(command), command, Http.RequestAborted));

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
        Refuse(refusal);
        return refusal;
    }

    /// <summary>Sends it, and goes to this address once it is recorded.</summary>
    protected async Task Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command, string then)
        where TCommand : class, ICommand
    {
        if (await Send(to, command) is null)
            Navigation.NavigateTo(then);
    }

    /// <summary>An accepted form redirects. The cookie tells form-drafts.js on the next page to remove its draft.</summary>
    private Task ConfirmDraft()
    {
        if (!IsRefused && Http.Response.StatusCode == StatusCodes.Status302Found)
            Http.Response.Cookies.Append("accepted-form", FormId, new() { SameSite = SameSiteMode.Lax, Secure = Http.Request.IsHttps });
        return Task.CompletedTask;
    }

    /// <summary>Handles the forms whose model type has this name.</summary>
    protected sealed record FormHandler(string Name, Func<Task> Handle);
}
