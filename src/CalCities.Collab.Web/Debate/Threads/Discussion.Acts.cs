using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

// What a press on a post does, and sending what was written.
public sealed partial class Discussion
{
    private readonly Sending sending = new();
    private ImmutableDictionary<PostId, OpenedRow> opened = ImmutableDictionary<PostId, OpenedRow>.Empty;
    private Refusal? refused;
    private PostId? editing, hiding;
    private string reason = "";
    private Debater? debater;
    private ProposalSource? proposing;

    /// <summary>The post that the last refused press was on.</summary>
    private PostId? pressed;

    private PostId? RefusedPost => sending.Refused is null ? null : pressed;

    private Debater Debater => debater = debater is { } known && known.Viewer == thread!.Viewer
        ? known
        : new(thread!.Viewer!, () => thread.View ?? view!, ExecuteForPart);

    /// <summary>In a part's event only that part would render, and it would still have the view from before its command.</summary>
    private async Task<Outcome> ExecuteForPart(CommandId id, ThreadCommand command)
    {
        var outcome = await Execute(Thread, id, command);
        StateHasChanged();
        return outcome;
    }

    /// <summary>
    /// A press of a button in a row: what it is to do, and the post in whose row it stands. Both come from the browser:
    /// an act or a post that isn't known is ignored, and whether the person may is decided with the command.
    /// </summary>
    [JSInvokable]
    public async Task Press(string? act, string? at)
    {
        if (at is null || view?.Find(new PostId(at)) is not { } post)
            return;
        try
        {
            var done = Do(act, post);
            StateHasChanged();
            await done;
            StateHasChanged();
        }
        catch (Exception failure) when (!Gone.IsCancellationRequested) // The page says that it failed, as with any handler.
        {
            await DispatchExceptionAsync(failure);
        }
    }

    private Task Do(string? act, PostView post)
    {
        var row = opened.GetValueOrDefault(post.Id);
        var shut = row with { More = false, Sure = false };
        var (after, done) = act switch
        {
            "more" => (shut with { More = !row.More, FollowsQuestion = QuestionsBefore(post).Any() }, Task.CompletedTask),
            "history" => (row with { History = !row.History }, Task.CompletedTask),
            "everyone" => (row with { Everyone = true }, Task.CompletedTask),
            "reply" => (shut, Cite(post, answers: true)),
            "quote" => (shut, Cite(post, answers: false)),
            "agree" => (shut, Run(post.Id, Agrees(post) ? new ThreadCommand.TakeBackAgreement(post.Id) : new ThreadCommand.Agree(post.Id))),
            "edit" => (shut, Now(() => (editing, hiding, answering) = (post.Id, null, null))),
            "withdraw" when !row.Sure => (row with { Sure = true }, Task.CompletedTask),
            "withdraw" => (shut, Run(post.Id, new ThreadCommand.Withdraw(post.Id))),
            "pin" => (shut, Run(post.Id, view!.Pins.Contains(post.Id) ? new ThreadCommand.Unpin(post.Id) : new ThreadCommand.Pin(post.Id))),
            "hide" => (shut, Now(() => (hiding, editing, answering, reason) = (post.Id, null, null, ""))),
            "unhide" => (shut, Run(post.Id, new ThreadCommand.Unhide(post.Id))),
            "answer" => (shut, MarkReplyAsAnswer(post)),
            "choose-question" => (shut, Now(() => ChooseQuestion(post))),
            "unanswer" => (shut, UnmarkAnswer(post)),
            "reopen-question" => (shut, Run(post.Id, new ThreadCommand.MarkAnswer(post.Id, null))),
            "propose" => (shut, Now(() => proposing = new(post))),
            _ => (row, Task.CompletedTask),
        };
        opened = opened.SetItem(post.Id, after);
        return done;
    }

    /// <summary>Puts words of a post into the composer: those that the person has marked in it, else its beginning.</summary>
    private async Task Cite(PostView post, bool answers)
    {
        if (composer is null)
            return;
        var marked = await AskScript("marked", post.Id.Value);
        await composer.Cite(post, answers, marked);
    }

    private static Task Now(Action act)
    {
        act();
        return Task.CompletedTask;
    }

    // Told by the editor, in whose event only the editor would render.
    private void StopEditing()
    {
        editing = null;
        StateHasChanged();
    }

    private void StopHiding() => hiding = null;

    private async Task Hide()
    {
        if (hiding is not { } post || !await Run(post, new ThreadCommand.Hide(post, reason)))
            return;
        hiding = null;
    }

    /// <summary>A single press: a command of its own, whose refusal is shown beside the post.</summary>
    private Task<bool> Run(PostId at, ThreadCommand command) => sending.Send(command, async (id, sent) =>
    {
        var outcome = await Execute(Thread, id, sent);
        refused = (outcome as Outcome.Refused)?.Refusal;
        if (outcome is not Outcome.Recorded)
            pressed = at;
        return outcome;
    }, "");

    /// <summary>The command that makes a new post of a draft.</summary>
    internal static ThreadCommand.Post PostOf(Draft draft) =>
        new(draft.Post, draft.InReplyTo, draft.Quote, draft.Stance, draft.Text, draft.Mentions) { Attachments = draft.Attachments };

    /// <summary>Sends what a composer holds, under the draft's own ids.</summary>
    private async Task<Outcome> Send(Draft draft, PostId? edited)
    {
        sending.Forget();
        ThreadCommand command = edited is { } post
            ? new ThreadCommand.Edit(post, draft.Text, draft.Mentions)
            : PostOf(draft);
        var outcome = await Execute(Thread, draft.Command, command);
        if (refused != (outcome as Outcome.Refused)?.Refusal)
        {
            refused = (outcome as Outcome.Refused)?.Refusal;
            StateHasChanged();
        }

        if (outcome is Outcome.Recorded)
        {
            if (edited is not null)
                editing = null;
            else if (view is not null)
                ShowLatest();
            StateHasChanged();
        }

        return outcome;
    }
}
