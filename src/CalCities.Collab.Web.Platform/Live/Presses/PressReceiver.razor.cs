using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live.Presses;

/// <summary>
/// Takes the presses that the browser has queued for one stream, dispatches their commands, and tells its page what came of each.
/// A page has one for each stream that its buttons send to. Give it the stream as its key.
/// </summary>
public sealed partial class PressReceiver : ScriptComponent
{
    /// <summary>The outcome of a press that the page carried out by itself.</summary>
    private static readonly Outcome HandledWithoutCommand = new Outcome.Recorded(0, 0);

    private readonly CancellationTokenSource disposed = new();
    private readonly PressSequence sequence;
    private ElementReference root;
    private bool hasScriptFailed;

    public PressReceiver() => sequence = new PressSequence(Send, Show);

    [Parameter, EditorRequired] public required StreamId Stream { get; set; }

    /// <summary>The page's subscription to the stream. It shows a recorded press before the browser hears the answer.</summary>
    [Parameter, EditorRequired] public required Subscription Watch { get; set; }

    /// <summary>Called once for each command that was recorded or refused. The page renders itself.</summary>
    [Parameter, EditorRequired] public required Action<AnsweredPress> OnAnswered { get; set; }

    /// <summary>Carries out a press that is no command, such as opening a form. False for any other press.</summary>
    [Parameter] public Func<Press, Task<bool>>? HandleOnPage { get; set; }

    /// <summary>True if the page may show a refusal out of sight. The browser then repeats it above the page.</summary>
    [Parameter] public bool RepeatsRefusals { get; set; }

    [CascadingParameter] private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject] private IServiceProvider Services { get; set; } = null!;

    /// <summary>
    /// Decides as many presses of a batch as it can, in order (press-delivery.js). For each it returns a sentence to show, or "".
    /// The browser sends the rest again.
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

    protected override bool ShouldRender() => hasScriptFailed;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        try
        {
            await StartScript("./press-delivery.js", "deliverTo", root);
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

    private void Show(Press press, Refusal? refusal)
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
