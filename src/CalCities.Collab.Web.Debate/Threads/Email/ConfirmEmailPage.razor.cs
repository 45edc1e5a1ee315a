using CalCities.Collab.Mail;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads.Email;

/// <summary>Where an author edits, posts or discards an email that waits. Opening it changes nothing, since scanners open links.</summary>
public sealed partial class ConfirmEmailPage
{
    private WaitingEmail? email;
    private ImmutableArray<ReplyPart> parts = [];
    private string? done;

    /// <summary>The emailed secret, or for its signed-in author the email's id.</summary>
    [Parameter, EditorRequired] public required string Token { get; set; }

    protected override FormHandler[] Handlers => [On<ConfirmInput>(Handle)];

    [Inject] private WaitingEmails Waiting { get; set; } = null!;

    private bool IsReply => email!.Review.Starts is null;

    private string Heading => email switch
    {
        null => "This link doesn’t work",
        { Posted: not null } => IsReply ? "Your reply is posted" : "Your discussion is started",
        { IsOpen: false } => "Your email is discarded",
        _ => IsReply ? "Post this reply?" : "Start this discussion?",
    };

    private IEnumerable<Attachment> Files => email!.Post.Attachments.Concat(email.Post.UncertainFiles);

    private IEnumerable<Attachment> ChosenAtFirst =>
        email!.Post.Attachments.Where(file => email.Post.HiddenPartsOf(file) == HiddenParts.None);

    private ConfirmInput Initial => new(TextWith([]), [.. ChosenAtFirst.Select(file => file.Hash)], [], email!.Audience, "");

    protected override async Task Load()
    {
        email = await Waiting.FindByLink(Token) ?? (Viewer is null ? null : await Waiting.Find(Token, Viewer.Member));
        parts = email?.Post.PartsIn(email.View) ?? [];
    }

    /// <summary>Enough for a phone's 36 columns, so that nothing is posted that was out of sight.</summary>
    private static int RowsFor(string text) => 3 + text.Split('\n').Sum(line => 1 + line.Length / 36);

    private static string NameOf(PartKind kind) => kind switch
    {
        PartKind.Foreign => "text from an earlier email",
        PartKind.NewSignature => "a signature or disclaimer",
        PartKind.Changed => "the quoted text as you changed it",
        _ => "text that may or may not be yours",
    };

    private string LabelOf(Attachment file)
    {
        var hidden = email!.Post.HiddenPartsOf(file);
        return hidden == HiddenParts.None ? $"Attach {file.Name}" : $"Attach {file.Name} with its {hidden.InWords()}";
    }

    private IEnumerable<(int Number, ReplyPart Part)> LeftOut(ConfirmInput form) => parts.Index()
        .Where(one => !one.Item.IsPosted() && one.Item.Kind != PartKind.Signature && !form.Added.Select(Number).Contains(one.Index))
        .OrderByDescending(one => one.Item.IsUncertain());

    private string TextWith(string[] added) =>
        ReplyPart.Join(parts.Where((part, number) => part.IsPosted() || added.Select(Number).Contains(number)));

    private async Task Handle(ConfirmInput form)
    {
        if (email is { Posted: not null } && form.Do == "discard")
            Refuse("It was already posted, so it can’t be discarded. Withdraw it in the discussion.");
        if (email is not { IsOpen: true })
            return;
        switch (form.Do)
        {
            case "discard":
                await Waiting.Discard(email);
                Navigation.NavigateTo(WaitingEmails.Path + Token);
                break;
            case "post":
                await Post(email, form);
                break;
            default:
                Add(form);
                break;
        }
    }

    /// <summary>A part goes back to its place, or to the end of a text that she has edited.</summary>
    private void Add(ConfirmInput form)
    {
        if (Number(form.Do) is not { } number || !LeftOut(form).Any(one => one.Number == number))
            return;
        string[] added = [.. form.Added, form.Do];
        var isEdited = PlainText.Lines(form.Text) != PlainText.Lines(TextWith(form.Added));
        ShowForm(form with { Text = isEdited ? $"{form.Text}\n\n{ReplyPart.Join([parts[number]])}" : TextWith(added), Added = added });
        done = "Added to the text below. Nothing is posted yet.";
    }

    /// <summary>The text and files are checked first, so that a refused post leaves no empty discussion behind.</summary>
    private async Task Post(WaitingEmail waiting, ConfirmInput form)
    {
        var words = PlainText.Lines(form.Text);
        ImmutableArray<Attachment> files = [.. Files.Where(file => form.Files.Contains(file.Hash, StringComparer.Ordinal))];
        if (form.Audience != waiting.Audience)
            Refuse($"Its readers have changed. {waiting.WhoReads} Press the button again to post it.");
        else if (!PlainText.Fits(words, ThreadDecider.MaxBodyLength))
            Refuse(PlainText.IsBlank(words) ? ThreadRefusals.EmptyBody : ThreadRefusals.BodyTooLong);
        else if (files.Length > Attachment.MaxPerPost)
            Refuse(AttachmentRefusals.TooManyAttachments);
        else if (waiting.Post.QuotesRemovedPost(words, waiting.View))
            RefuseField(nameof(form.Text), EmailChecks.QuotesRemovedPost);
        else if (await Await(Waiting.Post(waiting, words, files)) is null)
            Navigation.NavigateTo(WaitingEmails.Path + Token);
    }

    /// <param name="Added">The numbers of the parts that she has added. A kept email's parts never change.</param>
    /// <param name="Do">The button: "post", "discard", "preview", or the number of a part to add.</param>
    private sealed record ConfirmInput(string Text, string[] Files, string[] Added, string Audience, string Do);
}
