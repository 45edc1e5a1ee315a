namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// Files are attached and changed until the meeting ends, also on an item that is up. A mistake can be withdrawn or removed at any time.
/// </summary>
public static class FileRules
{
    private const int HashLength = 64;

    /// <summary>Why this item takes no more files; a page asks before it stores an upload.</summary>
    public static Refusal? ValidateOneMore(MeetingPlan plan, int item)
    {
        if (plan.Find(item) is not { } found)
            return MeetingRefusals.NoSuchItem;
        if (found.Text.AllFiles().Length >= ItemFile.MaxPerItem)
            return FileRefusals.TooManyOnItem;
        return plan.Items.Sum(one => one.Text.AllFiles().Length) >= ItemFile.MaxPerMeeting ? FileRefusals.TooManyInMeeting : null;
    }

    internal static Decision<MeetingEvent> Attach(MeetingContext context, MeetingCommand.AttachFile c)
    {
        if (context.LacksInGroup(FileRights.Attach) is { } refusal)
            return refusal;
        if (ValidateOneMore(context.Plan, c.Item) is { } full)
            return full;
        if (ValidateUpload(context, c.Item, c.File) is { } unfit)
            return unfit;
        return new MeetingEvent.FileAttached(c.Item, AsRecorded(c.File), context.Byline);
    }

    internal static Decision<MeetingEvent> Replace(MeetingContext context, MeetingCommand.ReplaceFile c)
    {
        if (context.LacksInGroup(FileRights.Attach) is { } refusal)
            return refusal;
        if (Find(context, c.Item, c.Hash) is not { } old)
            return FileRefusals.NoSuchFile;
        if (ValidateUpload(context, c.Item, c.File) is { } unfit)
            return unfit;
        var file = AsRecorded(c.File) with { IsReport = old.IsReport, IsPublic = old.IsPublic && c.File.IsPublic };
        return new MeetingEvent.FileReplaced(c.Item, c.Hash, file, context.Byline);
    }

    internal static Decision<MeetingEvent> Move(MeetingContext context, MeetingCommand.MoveFile c)
    {
        if (context.LacksInGroup(FileRights.Attach) is { } refusal)
            return refusal;
        if (Find(context, c.Item, c.Hash) is not { } file)
            return FileRefusals.NoSuchFile;
        var files = context.Plan.Find(c.Item)!.Text.AllFiles();
        if (c.Before is "")
        {
            var isLast = files.Last(other => other.IsReport == file.IsReport) == file;
            return isLast ? Decision<MeetingEvent>.Accept() : new MeetingEvent.FileMoved(c.Item, c.Hash, "", context.Byline);
        }

        if (Find(context, c.Item, c.Before) is not { } next)
            return FileRefusals.NoSuchFile;
        if (files.IndexOf(next) - files.IndexOf(file) is 0 or 1)
            return Decision<MeetingEvent>.Accept();
        if (file.IsReport != next.IsReport)
            return FileRefusals.ReportsComeFirst;
        return new MeetingEvent.FileMoved(c.Item, c.Hash, c.Before, context.Byline);
    }

    internal static Decision<MeetingEvent> Change(MeetingContext context, MeetingCommand.ChangeFile c)
    {
        if (context.LacksInGroup(FileRights.Attach) is { } refusal)
            return refusal;
        if (Find(context, c.Item, c.Hash) is not { } file)
            return FileRefusals.NoSuchFile;
        if (Cleaned.Line(c.Name, FileNames.MaxLength) is not { } typed)
            return FileRefusals.BadFileName;
        // In a typed name such as "Budget 2026/27", a slash marks no folder.
        var name = FileNames.Safe(typed.Replace('/', '-').Replace('\\', '-'), file.Format);
        return Changed(context, c.Item, file, file with { Name = name, IsReport = c.IsReport });
    }

    internal static Decision<MeetingEvent> MakePublic(MeetingContext context, MeetingCommand.MakeFilePublic c)
    {
        if (context.LacksInGroup(FileRights.Attach) is { } refusal)
            return refusal;
        if (Find(context, c.Item, c.Hash) is not { } file)
            return FileRefusals.NoSuchFile;
        return Changed(context, c.Item, file, file with { IsPublic = true });
    }

    internal static Decision<MeetingEvent> Remove(MeetingContext context, MeetingCommand.RemoveFile c)
    {
        if (context.LacksInGroup(FileRights.Withdraw) is { } refusal)
            return refusal;
        if (Find(context, c.Item, c.Hash) is not { } file)
            return FileRefusals.NoSuchFile;
        if (context.Meeting.HasEnded && file.IsPublic)
            return FileRefusals.StillPublic;
        return new MeetingEvent.FileRemoved(c.Item, c.Hash, context.Byline);
    }

    internal static Decision<MeetingEvent> Withdraw(MeetingContext context, MeetingCommand.WithdrawFile c)
    {
        if (context.LacksInGroup(FileRights.Withdraw) is { } refusal)
            return refusal;
        if (!FilesEverListed(context.Plan).Any(file => file.Has(c.Hash)))
            return FileRefusals.NoSuchFile;
        return Withdraw(context.Meeting, c.Hash, context.Byline);
    }

    /// <summary>Nothing happens where the file is not public, so meetings that share an item don't pass it back and forth.</summary>
    internal static Decision<MeetingEvent> Withdraw(Meeting meeting, string hash, Byline by)
    {
        if (meeting is Meeting.Unscheduled || !FilesEverListed(meeting.ItsPlan).Any(file => file.Has(hash) && file.IsPublic))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.FileWithdrawn(hash, [.. Neighbors(meeting).Distinct().OrderBy(id => id.Value, StringComparer.Ordinal)], by);
    }

    /// <summary>An erased file leaves every item, and a posted agenda says that a file was withdrawn.</summary>
    internal static Decision<MeetingEvent> DropErased(Meeting meeting, UploadKey erased, Actor actor)
    {
        if (FileRights.DropErased.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (meeting is Meeting.Unscheduled)
            return Decision<MeetingEvent>.Accept();
        List<MeetingEvent> events = [];
        if (FilesEverListed(meeting.ItsPlan).Any(file => file.Key() == erased && file.IsPublic))
            events.Add(new MeetingEvent.FileWithdrawn(erased.Hash, [], DocketItemRules.HubByline));
        foreach (var item in meeting.ItsPlan.Items.Where(one => one.Text.AllFiles().Any(file => file.Key() == erased)))
            events.Add(new MeetingEvent.FileRemoved(item.Item, erased.Hash, DocketItemRules.HubByline));
        return Decision<MeetingEvent>.Accept([.. events]);
    }

    /// <summary>
    /// An item as a docket brings it. A withdrawal can't follow it that way, so its files are for members until someone makes them public.
    /// </summary>
    internal static ItemText ForMembers(ItemText text) => text.WithFiles(text.AllFiles().Select(file => file with { IsPublic = false }));

    /// <summary>The meetings that items were tabled or postponed from or to.</summary>
    private static IEnumerable<MeetingId> Neighbors(Meeting meeting)
    {
        var session = (meeting as Meeting.Sitting)?.Session ?? (meeting as Meeting.Adjourned)?.Session;
        var postponedTo = (session?.Results ?? []).Where(done => done.IsAdopted).Select(done => done.Motion.To?.Meeting);
        return meeting.ItsPlan.Tabled.Select(tabled => tabled.To).Concat(postponedTo.OfType<MeetingId>())
            .Concat(meeting.ItsPlan.TakenOver.Select(taken => taken.From));
    }

    private static IEnumerable<ItemFile> FilesEverListed(MeetingPlan plan) => plan.Items
        .Concat(plan.Tabled.Select(tabled => tabled.Item)).Concat(plan.Postings.SelectMany(posting => posting.Items))
        .SelectMany(item => item.Text.AllFiles());

    private static Decision<MeetingEvent> Changed(MeetingContext context, int item, ItemFile was, ItemFile now)
    {
        if (now == was)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.FileChanged(item, now, context.Byline);
    }

    private static Refusal? ValidateUpload(MeetingContext context, int item, ItemFile file)
    {
        if (!IsWellFormed(file) || file.StoredIn.Stream != context.Decision.To)
            return FileRefusals.NotUploaded;
        return Find(context, item, file.Hash) is null ? null : FileRefusals.AlreadyAttached;
    }

    private static ItemFile AsRecorded(ItemFile file) => file with { Name = FileNames.Safe(file.Name, file.Format), Withdrawn = null };

    private static ItemFile? Find(MeetingContext context, int item, string hash) =>
        context.Plan.Find(item)?.Text.AllFiles().FirstOrDefault(file => file.Has(hash));

    private static bool IsWellFormed(ItemFile? file) =>
        file is { Hash.Length: HashLength, Length: > 0 and <= ItemFile.MaxBytes, StoredIn.IsAcceptable: true }
        && file.Hash.All(char.IsAsciiHexDigitLower) && Enum.IsDefined(file.Format);
}
