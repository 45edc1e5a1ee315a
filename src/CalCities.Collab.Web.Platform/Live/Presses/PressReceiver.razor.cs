using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live.Presses;

/// <summary>
/// Takes the presses that the browser has queued for one stream, dispatches their commands, and tells its page each outcome.
/// A page has one for each stream that its buttons send to. Set the receiver's @key to the stream or its subscription.
/// </summary>
public sealed partial class PressReceiver : ScriptComponent
{
    /// <summary>The outcome of a press that the page carried out by itself.</summary>
    private static readonly Outcome HandledWithoutCommand = new Outcome.Recorded(Version: 0, Position: 0);

    private readonly CancellationTokenSource disposed = new();
    private readonly PressSequence sequence;
    private ElementReference root;
    private bool hasScriptFailed;

    public PressReceiver() => sequence = new PressSequence(Send, NotifyPage);

    [Parameter, EditorRequired] public required StreamId Stream { get; set; }

    /// <summary>The page's subscription, which is brought up to date with a recorded press before the browser is answered.</summary>
    [Parameter, EditorRequired] public required Subscription Watch { get; set; }

    /// <summary>Called once for each command that was recorded or refused. The page must then render itself.</summary>
    [Parameter, EditorRequired] public required Action<AnsweredPress> OnAnswered { get; set; }

    /// <summary>Carries out a press that needs no command, such as opening a form. Returns false for any other press.</summary>
    [Parameter] public Func<Press, Task<bool>>? HandleOnPage { get; set; }

    /// <summary>True if a refusal may appear off screen. The browser then repeats the refusal above the page.</summary>
    [Parameter] public bool RepeatsRefusals { get; set; }

    [CascadingParameter] private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject] private IServiceProvider Services { get; set; } = null!;

    /// <summary>
    /// Decides a batch of presses from press-delivery.js, in order. Returns one string for each decided press: a refusal for the
    /// browser to show, or "". The browser sends the undecided presses again.
    /// </summary>
    [JSInvokable]
    public async Task<string[]> ReceivePresses(Press[] presses)
    {
        var refusals = await sequence.Receive(presses);
        return [.. refusals.Select(SentenceForBrowser)];
    }

    public override async ValueTask DisposeAsync()
    {
        await disposed.CancelAsync();
        await base.DisposeAsync();
    }

    /// <summary>The markup changes only to say that the script failed to load.</summary>
    protected override bool ShouldRender() => hasScriptFailed;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        try
        {
            await StartScript("./press-delivery.js", function: "deliverTo", root);
        }
        catch (JSException)
        {
            hasScriptFailed = true;
            StateHasChanged();
        }
    }

    private async Task<Outcome> Send(Press press)
    {
        if (press.Stream != Stream.ToString())
            return new Outcome.Refused(PressRefusals.OutOfDate);

        var isHandled = HandleOnPage is not null && await HandleOnPage(press);
        if (isHandled)
            return HandledWithoutCommand;

        var user = (await Authentication).User;
        var outcome = await PressSender.Send(Services, user.Caller(), press, press.ReadCommand(), disposed.Token);
        if (outcome is Outcome.Recorded recorded)
            await Watch.ShowOwnCommand(Stream, recorded, disposed.Token);
        return outcome;
    }

    private void NotifyPage(Press press, Refusal? refusal)
    {
        // The page may show another stream by now.
        if (disposed.IsCancellationRequested)
            return;

        if (refusal != PressRefusals.OutOfDate && press.ReadCommand() is { } command)
            OnAnswered(new AnsweredPress(press, command, refusal));
    }

    /// <summary>An out-of-date press belongs to no part of the page, so the browser always shows that refusal.</summary>
    private string SentenceForBrowser(Refusal? refusal)
    {
        if (refusal is null)
            return "";
        return RepeatsRefusals || refusal == PressRefusals.OutOfDate ? refusal.Sentence : "";
    }
}
