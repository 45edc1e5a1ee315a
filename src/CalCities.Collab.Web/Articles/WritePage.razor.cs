using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Articles;

/// <summary>Staff write a new article (?kind=News) or change one (?id=mission).</summary>
public sealed partial class WritePage
{
    private ArticleView known = null!;
    private StandingPage? standing;
    private ArticleText? before;
    private string body = "", shows = "";
    private long revision;

    [Inject] private GroupQueries Groups { get; set; } = null!;

    [Inject] private BillQueries Bills { get; set; } = null!;

    [Inject] private FileQueries Files { get; set; } = null!;

    protected override bool IsThere => before is not null || Kind != ArticleKind.Page;

    private ArticleId Id => new(Asked("id"));

    private ArticleKind Kind => before?.Kind ?? Named<ArticleKind>(Asked("kind")) ?? ArticleKind.Page;

    private ImmutableArray<BillId> BillsBefore => before?.Priority?.Bills ?? [];

    private bool IsPreview => Typed("do") == "preview";

    protected override async Task Load()
    {
        known = (await Topics.Read<ArticleSight, ArticleView, ArticleEvent>(Id.Stream, Viewer)).View ?? ArticleView.Blank(Id.Stream);
        standing = StandingPage.With(await Groups.All()).FirstOrDefault(page => page.Id == Id);
        before = known.Text ?? standing?.AtFirst;
        (body, shows, revision) = (Typed("body", before?.Body), Typed("shows"), Number(Typed("revision")) ?? known.Revision);
    }

    private async Task Take()
    {
        if (Typed("do") == "down")
        {
            await Send(Id, new ArticleCommand.TakeDown(), "/admin/front?done=down");
            return;
        }
        if (Attached("picture") is { } picture)
            await Add(picture);
        var year = Number(Typed("year")) ?? 0;
        var priority = new Priority(year, Number(Typed("rank")) ?? 0, await TypedBills(year));
        if (Problem is not null || IsPreview)
            return;

        var contact = new Contact(Typed("office"), Typed("phone"), Typed("email"));
        var text = new ArticleText(Kind, Typed("title"), Typed("summary"), body, priority, contact);
        if (before is null)
        {
            await PublishNew(text);
            return;
        }
        var refusal = await Send(Id, new ArticleCommand.Publish(text, revision));
        if (refusal is null)
            Navigation.NavigateTo(standing?.Address ?? ArticleWords.AddressOf(Id, Kind));
        else if (refusal == ArticleRefusals.ChangedMeanwhile)
            revision = known.Revision;
    }

    private async Task PublishNew(ArticleText text)
    {
        var choices = ArticleWords.IdsOfNew(text, Pacific.Day(Now), Typed("form-id"));
        var publish = new ArticleCommand.Publish(text, 0);
        if (await NewAddress.Take(choices, [ArticleRefusals.TitleTaken], free => Send(new ArticleId(free), publish)) is { } id)
            Navigation.NavigateTo(ArticleWords.AddressOf(new(id), Kind));
    }

    private async Task Add(IFormFile picture)
    {
        var described = string.Concat(shows.Where(sign => sign is not ('[' or ']' or '\\'))).Trim();
        if (described.Length == 0)
            Problem = "Say what the picture shows, for people who can’t see it, and choose the file again.";
        else if (await Uploads.Read(picture, Http.RequestAborted) is not { } file || Pictures.ForTheWeb(file) is not { } small)
            Problem = Pictures.Wanted;
        else
        {
            var address = ArticleText.AddressOfPicture(await Files.Keep(small, Http.RequestAborted));
            (body, shows) = ($"{body}\n\n![{described}]({address})".Trim(), "");
        }
    }

    /// <summary>Numbers start over with each session: the priority's year says which is meant.</summary>
    private async Task<ImmutableArray<BillId>> TypedBills(int year)
    {
        var session = string.Create(CultureInfo.InvariantCulture, $"{(year % 2 == 1 ? year : year - 1)}");
        List<BillId> bills = [];
        foreach (var typed in Between().Split(Typed("bills").Trim()).Where(part => part.Length > 0).Take(ArticleDecider.MaxBills + 1))
        {
            var found = (await Bills.Numbered(typed, Http.RequestAborted)).Select(row => row.Id)
                .Where(bill => bill.Value.StartsWith(session, StringComparison.Ordinal)).ToList();
            if (found is [var bill])
                bills.Add(bill);
            else
                Problem ??= $"“{typed}” isn’t one bill of that year’s session. Check the year, and write numbers like SB 79, AB 306.";
        }
        return [.. bills];
    }

    /// <summary>What people put between bills, authors in parentheses among it.</summary>
    [GeneratedRegex(@"\s*(?:[,;\n\t]|\band\b|\([^)]*\))\s*|(?<=[0-9])[. ]+(?=[A-Z]|\z)", RegexOptions.CultureInvariant, 1000)]
    private static partial Regex Between();
}
