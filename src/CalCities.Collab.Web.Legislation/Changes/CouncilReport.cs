using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Changes;

/// <summary>Reads what changed in a period for the bills of a list.</summary>
internal static class CouncilReport
{
    public const string NoSuchList = "This list does not exist or is not shared with you. Choose one of your lists under Bills.";
    public const string NoneMatch = "No bill matches your search or filter. Go back and remove it, or choose a list.";

    /// <summary>The bills to report on, or why there can be no report. A part of a list says so in its name.</summary>
    public static async Task<(BillListView? List, string? Problem)> BillsOf(ReportRequest asked, Viewer? viewer, HttpContext http)
    {
        if (asked.View is not { } view || viewer is null)
            return (null, NoSuchList);
        var (whole, problem) = await ListOf(view, viewer, http);
        if (whole is null)
            return (null, problem);
        var entries = whole.Entries;
        if (view is { List: not null, IsWholeList: false })
        {
            var queries = http.RequestServices.GetRequiredService<BillQueries>();
            var found = await view.FindAll(queries, viewer.Member, [.. entries.Select(entry => entry.Bill)], http.RequestAborted);
            entries = [.. entries.IntersectBy(found.Rows.Select(row => row.Id), entry => entry.Bill)];
        }

        if (asked.Only is { } only)
            entries = [.. entries.IntersectBy(only.Ids(), entry => entry.Bill)];
        if (entries.Length == whole.Entries.Length)
            return (whole, null);
        if (entries.IsEmpty)
            return (null, NoneMatch);
        var name = FormattableString.Invariant($"{whole.Head!.Name} ({entries.Length:N0} of {Plural.Of(whole.Entries.Length, "bill")})");
        return (whole with { Head = whole.Head with { Name = name }, Entries = entries }, null);
    }

    /// <summary>A view without a list counts as a private one.</summary>
    private static async Task<(BillListView? List, string? Problem)> ListOf(BillsView view, Viewer viewer, HttpContext http)
    {
        var (services, cancel) = (http.RequestServices, http.RequestAborted);
        if (view.List is { } id)
        {
            var list = (await services.GetRequiredService<LiveTopics>().Read(id, viewer, cancel)).View;
            return list is { Head.IsDeleted: false } ? (list, null) : (null, NoSuchList);
        }

        var found = await view.FindAll(services.GetRequiredService<BillQueries>(), viewer.Member, [], cancel);
        if (found.Total > BillsView.MaxBills)
            return (null, BillsView.TooMany(found.Total));
        var head = new BillListHead(default, view.Title, viewer.Member, Sharing.Private, IsDeleted: false);
        return (new(head, [.. found.Rows.Select(row => ListEntry.Of(row.Id))], [], 0), null);
    }

    public static async Task<ReportPaper> Of(BillListView list, ReportRequest asked, Viewer viewer, DateOnly today, HttpContext http)
    {
        var (services, cancel, profile) = (http.RequestServices, http.RequestAborted, viewer.Profile);
        var (desk, files) = (services.GetRequiredService<PrintDesk>(), services.GetRequiredService<FileStore>());
        var city = ListedPositions.CityOf(list.Head!.Sharing, profile);
        var stated = city is null ? [] : await services.GetRequiredService<CityPositionQueries>().Of(city.Value, cancel);
        var topics = services.GetRequiredService<LiveTopics>();
        var calendar = (await topics.Read(CalendarId.Legislature, viewer, cancel)).View ?? LegislativeCalendar.Empty;

        var (hearings, now) = (services.GetRequiredService<HearingQueries>(), services.GetRequiredService<TimeProvider>().GetUtcNow());
        BillId[] ids = [.. list.Entries.Select(entry => entry.Bill)];
        var heard = await hearings.ForOutlook(ids, today, cancel);

        List<ReportedBill> bills = [];
        foreach (var watched in await WatchedBill.Read(ids, viewer, today, topics, hearings, cancel))
        {
            var outlook = BillOutlook.Of(watched.Bill, heard[watched.Id], calendar, now);
            var within = watched.Changes(today).RemoveAll(news => news.Day < asked.From || news.Day > asked.To);
            List<ReportedChange> changes = [];
            foreach (var news in BillChanges.WithoutRoutine(within))
                changes.Add(await Told(news, watched.Bill, desk, cancel));
            bills.Add(new(watched, outlook, list.Find(watched.Id)!, await SummaryOf(watched, files, cancel), [.. changes])
            {
                Stated = stated.GetValueOrDefault(watched.Id) is { } said && said.HoldsOn(watched.Bill.Prints) ? said : null,
            });
        }

        return new(list.Head, city is null ? null : CityTitle.Of(profile.City!), asked, today, [.. bills]);
    }

    private static async Task<ReportedChange> Told(BillNews news, BillView bill, PrintDesk desk, CancellationToken cancel)
    {
        var codes = ChangeWords.Comparable(news, bill) is var (before, now) ? await desk.CodeChanges(before.Text, now.Text, cancel) : null;
        return new(news, ChangeWords.Sentence(news, bill), codes is null ? "" : CodeWords.Brief(codes));
    }

    /// <summary>League staff's, while it is about this text. Otherwise from the Legislative Counsel's digest, if the hub has it.</summary>
    private static async Task<string> SummaryOf(WatchedBill watched, FileStore files, CancellationToken cancel)
    {
        var (prints, staffs) = (watched.Bill.Prints, watched.League?.Summary);
        var freshness = staffs is null ? Freshness.Replaced : FreshnessOf.Print(staffs.Print, prints);
        if (freshness == Freshness.Fresh)
            return staffs!.Text;
        if (prints is [{ Text: not "" and var hash }, ..] && await files.ReadBillText(hash, cancel) is { Digest.IsEmpty: false } text)
            return ShortDigest.Of(text.Digest).Replace("This bill would ", "Would ", StringComparison.Ordinal);
        return freshness == Freshness.Replaced ? "" : $"Before it was amended: {staffs!.Text}";
    }
}
