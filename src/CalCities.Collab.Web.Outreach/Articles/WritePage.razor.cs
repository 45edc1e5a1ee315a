using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Files;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Articles;

/// <summary>Staff write a new article (?kind=News) or change one (?id=mission).</summary>
public sealed partial class WritePage
{
    /// <summary>How far from this month the form offers issues.</summary>
    private const int MonthsAhead = 3, MonthsBack = 24;

    private ArticleView known = null!;
    private StandingPage? standing;
    private ArticleText? before;

    private enum Press { Preview, Publish, TakeDown }

    [Inject] private GroupQueries Groups { get; set; } = null!;

    [Inject] private BillQueries Bills { get; set; } = null!;

    [Inject] private FileStore Files { get; set; } = null!;

    protected override bool IsThere => before is not null || Kind != ArticleKind.Page;

    protected override FormHandler[] Handlers => [On<ArticleInput>(Save)];

    private ArticleInput Initial => new(
        known.Revision, before?.Title ?? "", before?.Summary ?? "", before?.Body ?? "",
        Kind == ArticleKind.Win ? before?.Win?.Year ?? California.Day(Now).Year : before?.Priority?.Year, before?.Priority?.Rank,
        string.Join(", ", (before?.Priority?.Bills ?? before?.Win?.Bills ?? []).Select(bill => bill.Number)),
        before?.Contact?.Office ?? "", before?.Contact?.Telephone ?? "", before?.Contact?.Email ?? "",
        before?.Win?.Dollars is { } dollars ? Dollars.Of(dollars) : "", before?.LeadsUntil, before?.Issue, before?.IsCoverStory ?? false);

    private string TitleLabel => Kind switch
    {
        ArticleKind.Contact => "Subject",
        ArticleKind.Win => "What was won",
        _ => "Title",
    };

    private IEnumerable<(string, string)> Issues =>
        Enumerable.Range(-MonthsBack, MonthsBack + 1 + MonthsAhead).Select(ArticleText.IssueOf(California.Day(Now)).AddMonths)
            .Union(before?.Issue is { } chosen ? [chosen] : []).OrderDescending()
            .Select(month => (FormBinder.Format(month), ArticleWords.NameOfIssue(month)))
            .Prepend(("", "The month it is first published"));

    private ArticleId Id => new(Asked("id"));

    private ArticleKind Kind => before?.Kind ?? Named<ArticleKind>(Asked("kind")) ?? ArticleKind.Page;

    private bool IsPreview => Sent<ArticleInput>() is { Do: Press.Preview };

    protected override async Task Load()
    {
        known = (await Topics.Read(Id, Viewer)).View ?? ArticleView.Blank(Id.Stream);
        standing = StandingPage.With(await Groups.All()).FirstOrDefault(page => page.Id == Id);
        before = known.Text ?? standing?.AtFirst;
    }

    private async Task Save(ArticleInput form)
    {
        if (form.Do == Press.TakeDown)
        {
            await Send(Id, new ArticleCommand.TakeDown(), "/admin/front?done=down");
            return;
        }
        if (form.Picture is not null)
            ShowForm(form = await WithPicture(form));
        var year = form.Year ?? 0;
        var (bills, dollars) = (await BillsIn(form.Bills, year), Dollars.Read(form.Amount));
        if (dollars is null && !string.IsNullOrWhiteSpace(form.Amount))
            RefuseField(nameof(form.Amount), ArticleRefusals.BadAmount.Sentence);
        if (!await RenewPictures(form.Body))
            RefuseField(nameof(form.Body), Pictures.Gone);
        if (IsRefused || IsPreview)
            return;

        var text = new ArticleText(
            Kind, form.Title, form.Summary, form.Body, new(year, form.Rank ?? 0, bills), new(form.Office, form.Phone, form.Email))
        {
            Win = new(year, dollars, bills),
            LeadsUntil = form.LeadsUntil,
            Issue = form.Issue,
            IsCoverStory = form.IsCoverStory,
        };
        if (before is null)
        {
            await PublishNew(text);
            return;
        }
        await Send(Id, new ArticleCommand.Publish(text, form.Revision), standing?.Address ?? ArticleWords.AddressOf(Id, Kind));
    }

    private async Task PublishNew(ArticleText text)
    {
        var choices = ArticleWords.IdsOfNew(text, California.Day(Now), FormId);
        var publish = new ArticleCommand.Publish(text, 0);
        if (await NewAddress.Take(choices, [ArticleRefusals.TitleTaken], free => Send(new ArticleId(free), publish)) is { } id)
            Navigation.NavigateTo(ArticleWords.AddressOf(new(id), Kind));
    }

    private async Task<ArticleInput> WithPicture(ArticleInput form)
    {
        var described = string.Concat(form.Shows.Where(sign => sign is not ('[' or ']' or '\\'))).Trim();
        if (described.Length == 0)
            RefuseField(nameof(form.Shows), "Say what the picture shows, for people who can’t see it, and choose the file again.");
        else if (await Uploads.Read(form.Picture, Http.RequestAborted) is not { } file || Pictures.ForTheWeb(file) is not { } small)
            RefuseField(nameof(form.Picture), Pictures.Wanted);
        else if (await Files.ValidateNotTakenDown(Pictures.Kind, small, Http.RequestAborted) is { } takenDown)
            RefuseField(nameof(form.Picture), takenDown.Sentence);
        else
        {
            var address = ArticleText.AddressOfPicture(await Files.Save(Pictures.Kind, small, Http.RequestAborted));
            var line = $"![{described}]({address})";
            var body = ArticleText.PicturesIn(form.Body).Any() ? $"{form.Body}\n\n{line}" : $"{line}\n\n{form.Body}";
            return form with { Body = body.Trim(), Shows = "" };
        }
        return form;
    }

    /// <summary>False if a picture that the text gains is gone, as after a preview that stayed open for a month.</summary>
    private async Task<bool> RenewPictures(string body)
    {
        foreach (var hash in ArticleText.PicturesIn(body).Except(ArticleText.PicturesIn(before?.Body ?? ""), StringComparer.Ordinal))
        {
            if (!await Files.Renew(Pictures.Kind, hash, Http.RequestAborted))
                return false;
        }
        return true;
    }

    /// <summary>Numbers start over with each session: the year says which is meant.</summary>
    private async Task<ImmutableArray<BillId>> BillsIn(string text, int year)
    {
        List<BillId> bills = [];
        foreach (var typed in BillSpelling.Entries(text).Take(ArticleDecider.MaxBills + 1))
        {
            var found = (await Bills.Numbered(typed, Http.RequestAborted)).Select(row => row.Id)
                .Where(bill => bill.Number!.FirstYear() == California.FirstYearOfSessionIn(year)).ToList();
            if (found is [var bill])
                bills.Add(bill);
            else
                RefuseField(nameof(ArticleInput.Bills),
                    $"“{typed}” isn’t one bill of that year’s session. Check the year, and write numbers like SB 79, AB 306.");
        }
        return [.. bills];
    }

    private sealed record ArticleInput(
        long Revision, string Title, string Summary, string Body, int? Year, int? Rank, string Bills, string Office, string Phone,
        string Email, string Amount, DateOnly? LeadsUntil, DateOnly? Issue, bool IsCoverStory,
        IFormFile? Picture = null, string Shows = "", Press Do = Press.Publish);
}
