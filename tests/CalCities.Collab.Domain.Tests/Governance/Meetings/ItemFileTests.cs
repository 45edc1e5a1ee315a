using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Staff reports and attachments on agenda items.</summary>
public sealed class ItemFileTests
{
    private static readonly MeetingId June = new("june"), July = new("july");
    private static readonly ItemFile Report = FileOf(1) with { Name = "Report.pdf", IsReport = true, IsPublic = true };
    private static readonly ItemFile Memo = FileOf(2) with { Name = "Memo.pdf" };
    private static readonly MeetingCommand.WithdrawFile WithdrawReport = new(Report.Hash);
    private static readonly Actor TheRule = new Actor.Policy(TakeOverWhenTabled.Name, Clerk.Member);

    /// <summary>Item 4 has a public report and a memo for members, and was posted with them.</summary>
    private static readonly FakeMeeting WithFiles =
        Posted.Do(Staff, Attach(Memo)).Do(Staff, Attach(Report)).Do(Clerk, new MeetingCommand.PostAgenda());

    [Fact]
    public void A_file_is_attached_once_under_a_safe_name_and_reports_come_first()
    {
        Posted.When(Attach(Memo with { Name = @"C:\mine\Memo", Withdrawn = Starts }), Staff)
            .ThenRecorded(new MeetingEvent.FileAttached(4, Memo, Byline.Of(Staff.Profile, Eq)));
        Assert.Equal([Report, Memo], FilesOf(WithFiles.Plan().Items));
        WithFiles.When(Attach(Memo with { Name = "Another" }), Staff).ThenRefused(FileRefusals.AlreadyAttached);
        Posted.When(Attach(Memo, item: 9), Staff).ThenRefused(MeetingRefusals.NoSuchItem);
    }

    [Fact]
    public void Only_those_who_write_the_agenda_touch_its_files()
    {
        MeetingCommand[] commands =
        [
            Attach(FileOf(3)), new MeetingCommand.ChangeFile(4, Memo.Hash, "Note", false), new MeetingCommand.MakeFilePublic(4, Memo.Hash),
            WithdrawReport, new MeetingCommand.RemoveFile(4, Memo.Hash), Replace(Memo, FileOf(3)), Move(Report, before: Memo),
        ];
        foreach (var command in commands)
        {
            foreach (var person in new[] { Ana, Outsider, HubAdmin, Follower })
                WithFiles.When(command, person).ThenRefused(MeetingRefusals.NotYourMeeting);
            foreach (var person in new[] { Chair, ViceChair, Clerk, Staff })
                WithFiles.Do(person, command);
        }
    }

    [Fact]
    public void A_command_cannot_name_a_file_of_another_meeting()
    {
        foreach (var file in new[] { Memo with { StoredIn = July }, Memo with { Hash = "abc" }, Memo with { Length = 0 } })
            Posted.When(Attach(file), Staff).ThenRefused(FileRefusals.NotUploaded);
        Posted.Do(Staff, Attach(Memo with { Length = ItemFile.MaxBytes }));
        Posted.When(Attach(Memo with { Length = ItemFile.MaxBytes + 1 }), Staff).ThenRefused(FileRefusals.NotUploaded);

        var smuggled = Item(ItemKind.Action, "Solid waste", Sb54) with { Files = [FileOf(3) with { StoredIn = July }] };
        Assert.Empty(Posted.Do(Staff, new MeetingCommand.AddItem(smuggled)).Plan().Find(6)!.Text.AllFiles());
        Assert.Equal([Report, Memo], FilesOf(WithFiles.Do(Staff, new MeetingCommand.ChangeItem(4, smuggled)).Plan().Items));
    }

    [Fact]
    public void An_item_and_a_meeting_each_take_only_so_many_files()
    {
        var meeting = Scheduled;
        for (var count = 0; count < ItemFile.MaxPerMeeting; count++)
        {
            if (count % ItemFile.MaxPerItem == 0)
                meeting = meeting.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "More")));
            meeting = meeting.Do(Clerk, Attach(FileOf(count), count / ItemFile.MaxPerItem + 1));
        }

        meeting.When(Attach(FileOf(999), item: 1), Clerk).ThenRefused(FileRefusals.TooManyOnItem);
        meeting.When(Attach(FileOf(999), meeting.Plan().LastItem), Clerk).ThenRefused(FileRefusals.TooManyInMeeting);
    }

    [Theory]
    [InlineData("Budget 2026/27", "Budget 2026-27.pdf")]
    [InlineData(" Exhibit A.pdf ", "Exhibit A.pdf")]
    public void A_renamed_file_keeps_its_extension(string typed, string name) => Assert.Equal(
        [Report, Memo with { Name = name }],
        FilesOf(WithFiles.Do(Clerk, new MeetingCommand.ChangeFile(4, Memo.Hash, typed, false)).Plan().Items));

    [Fact]
    public void A_corrected_file_takes_the_place_of_the_old_one_even_on_a_full_item()
    {
        ItemFile[] files = [.. Enumerable.Range(1, ItemFile.MaxPerItem).Select(FileOf)];
        var full = files.Aggregate(Posted, (meeting, file) => meeting.Do(Clerk, Attach(file)));

        var replaced = full.Do(Clerk, Replace(files[0], FileOf(99) with { Name = "A corrected" }));

        Assert.Equal([FileOf(99) with { Name = "A corrected.pdf" }, .. files[1..]], FilesOf(replaced.Plan().Items));
        Assert.Single(FileNotices.When(replaced.Log[^1], replaced.View()));
        replaced.When(Replace(files[0], FileOf(98)), Clerk).ThenRefused(FileRefusals.NoSuchFile);
        full.When(Replace(files[0], files[1]), Clerk).ThenRefused(FileRefusals.AlreadyAttached);
        full.When(Replace(files[0], FileOf(99) with { StoredIn = July }), Clerk).ThenRefused(FileRefusals.NotUploaded);
    }

    [Fact]
    public void A_replacement_is_public_only_if_the_old_file_still_is_and_the_posted_agenda_keeps_the_old_one()
    {
        var corrected = FileOf(3) with { IsPublic = true };

        var plan = WithFiles.Do(Clerk, Replace(Report, corrected)).Plan();

        Assert.Equal([corrected with { IsReport = true }, Memo], FilesOf(plan.Items));
        Assert.Equal([Report, Memo], FilesOf(plan.Published));
        Assert.True(plan.IsChanged);
        Assert.False(FilesOf(WithFiles.Do(Chair, WithdrawReport).Do(Clerk, Replace(Report, corrected)).Plan().Items)[0].IsPublic);
        Assert.False(FilesOf(WithFiles.Do(Clerk, Replace(Report, FileOf(3))).Plan().Items)[0].IsPublic);
    }

    [Fact]
    public void A_file_moves_before_another_but_no_attachment_before_a_report()
    {
        var (b, c) = (FileOf(3), FileOf(4));
        var meeting = WithFiles.Do(Clerk, Attach(b)).Do(Clerk, Attach(c));

        Assert.Equal([Report, c, Memo, b], FilesOf(meeting.Do(Clerk, Move(c, before: Memo)).Plan().Items));
        Assert.Equal([Report, b, Memo, c], FilesOf(meeting.Do(Clerk, Move(Memo, before: c)).Plan().Items));
        meeting.When(Move(b, before: c), Clerk).ThenNothing();
        meeting.When(Move(b, before: b), Clerk).ThenNothing();
        meeting.When(Move(b, before: Report), Clerk).ThenRefused(FileRefusals.ReportsComeFirst);
        meeting.When(Move(b, before: FileOf(9)), Clerk).ThenRefused(FileRefusals.NoSuchFile);
    }

    [Fact]
    public void A_change_needs_a_name_and_a_file_that_is_there()
    {
        WithFiles.When(new MeetingCommand.ChangeFile(4, Memo.Hash, " ", false), Clerk).ThenRefused(FileRefusals.BadFileName);
        WithFiles.When(new MeetingCommand.ChangeFile(4, Memo.Hash, Memo.Name, false), Clerk).ThenNothing();
        WithFiles.When(new MeetingCommand.RemoveFile(3, Memo.Hash), Clerk).ThenRefused(FileRefusals.NoSuchFile);
        Posted.When(WithdrawReport, Clerk).ThenRefused(FileRefusals.NoSuchFile);
    }

    [Fact]
    public void A_posted_agenda_keeps_its_files_and_only_public_ones_call_for_another_posting()
    {
        Assert.False(WithFiles.Do(Staff, Attach(FileOf(3))).Do(Staff, new MeetingCommand.RemoveFile(4, Memo.Hash)).Plan().IsChanged);
        Assert.True(WithFiles.Do(Staff, new MeetingCommand.MakeFilePublic(4, Memo.Hash)).Plan().IsChanged);

        var removed = WithFiles.Do(Staff, new MeetingCommand.RemoveFile(4, Report.Hash)).Plan();
        Assert.True(removed.IsChanged);
        Assert.Equal([Memo], FilesOf(removed.Items));
        Assert.Equal([Report, Memo], FilesOf(removed.Published));
        Assert.Contains(4, removed.Posted);
    }

    [Fact]
    public void A_withdrawn_file_leaves_every_posting_at_once_and_stays_out_of_them_when_it_is_public_again()
    {
        var withdrawn = WithFiles.Do(Staff, Attach(Report, item: 2)).Do(Clerk, new MeetingCommand.PostAgenda()).Do(Chair, WithdrawReport);
        var noted = Report with { IsPublic = false, Withdrawn = withdrawn.Log[^1].Time };

        Assert.Equal([Report with { IsPublic = false }, Report with { IsPublic = false }, Memo], FilesOf(withdrawn.Plan().Items));
        Assert.Equal([noted, noted, Memo], FilesOf(withdrawn.Plan().Published));
        withdrawn.When(WithdrawReport, Chair).ThenNothing();

        var again = withdrawn.Do(Chair, new MeetingCommand.MakeFilePublic(4, Report.Hash)).Do(Clerk, new MeetingCommand.PostAgenda());
        Assert.Equal([0, 0, 0, 1], again.Plan().Postings.Select(posting => FilesOf(posting.Items).Count(file => file.IsPublic)));
    }

    [Fact]
    public void After_the_meeting_a_mistake_can_still_be_withdrawn_and_removed()
    {
        var adjourned = Opened(WithFiles.Do(Clerk, new MeetingCommand.OpenRoll(Eq))).Do(Chair, new MeetingCommand.Adjourn());
        foreach (var ended in new[] { adjourned, WithFiles.Do(Chair, new MeetingCommand.Cancel("No room")) })
        {
            var remove = new MeetingCommand.RemoveFile(4, Report.Hash);
            ended.When(Attach(FileOf(3)), Staff).ThenRefused(MeetingRefusals.HasEnded);
            ended.When(remove, Staff).ThenRefused(FileRefusals.StillPublic);
            var removed = ended.Do(Staff, WithdrawReport).Do(Staff, remove);
            Assert.Equal([Memo], FilesOf(removed.Plan().Items));
            Assert.Equal(ended.View().Record.Count, removed.View().Record.Count);
        }
    }

    [Fact]
    public void Files_go_with_a_tabled_item_and_a_withdrawal_in_either_meeting_reaches_the_other()
    {
        var june = WithFiles.Knowing(July.Stream, new MeetingFact(Eq, "July", Starts.AddDays(30), false, false, null))
            .Do(Clerk, new MeetingCommand.TableItem(4, July));
        var july = Follow(june, new FakeMeeting(July.Stream).Knowing(Eq.Stream, EqGroup)
            .Do(Chair, new MeetingCommand.Schedule(Eq, "July", false, Starts.AddDays(30), Hall)));
        Assert.Equal([Report, Memo], FilesOf(july.Plan().Items));

        Assert.DoesNotContain(FilesOf(Follow(july.Do(Chair, WithdrawReport), june).Plan().Published), file => file.IsPublic);
        var withdrawn = june.Do(Chair, WithdrawReport);
        var followed = Follow(withdrawn, july);
        Assert.DoesNotContain(FilesOf(followed.Plan().Items), file => file.IsPublic);
        Assert.Equal(withdrawn.Log.Length, Follow(followed, withdrawn).Log.Length);
    }

    [Fact]
    public void Files_that_come_by_a_docket_are_for_members()
    {
        var placed = new MeetingCommand.AddItem(WithFiles.Plan().Find(4)!.Text) { Source = "referred:may:4" };
        Assert.Equal([Report with { IsPublic = false }, Memo], FilesOf(Scheduled.Do(TheRule, placed).Plan().Items));
    }

    [Fact]
    public void A_file_goes_to_the_end_in_one_move()
    {
        ItemFile[] files = [FileOf(1), FileOf(2), FileOf(3)];
        var attached = files.Aggregate(Posted, (meeting, file) => meeting.Do(Clerk, new MeetingCommand.AttachFile(4, file)));
        var last = new MeetingCommand.MoveFile(4, files[0].Hash, Before: "");

        var moved = attached.Do(Clerk, last);

        Assert.Equal([files[1], files[2], files[0]], moved.Plan().Find(4)!.Text.AllFiles().AsEnumerable());
        moved.When(last, Clerk).ThenNothing();
    }

    [Fact]
    public void Members_are_told_of_a_file_that_comes_after_the_posting()
    {
        Assert.Empty(Notices(Scheduled.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Air"))).Do(Staff, Attach(Memo, 1))));
        var told = Assert.IsType<NoticeAction.Notify>(Assert.Single(Notices(Posted.Do(Staff, Attach(Memo)))));
        Assert.Equal(
            ("The packet for “June meeting” has a new file. Download it again.", "Item 4: Solid waste", "/meetings/june/packet"),
            (told.Notice.Sentence, told.Notice.Excerpt, told.Notice.Address));

        static IEnumerable<NoticeAction> Notices(FakeMeeting meeting) => FileNotices.When(meeting.Log[^1], meeting.View());
    }

    [Fact]
    public void A_file_that_the_item_does_not_have_is_not_moved_renamed_or_made_public()
    {
        var hash = FileOf(3).Hash;
        WithFiles.When(new MeetingCommand.MoveFile(4, hash, Memo.Hash), Staff).ThenRefused(FileRefusals.NoSuchFile);
        WithFiles.When(new MeetingCommand.ChangeFile(4, hash, "Note", false), Staff).ThenRefused(FileRefusals.NoSuchFile);
        WithFiles.When(new MeetingCommand.MakeFilePublic(4, hash), Staff).ThenRefused(FileRefusals.NoSuchFile);
    }

    /// <summary>The other meeting, after what the last event of the first asks of it.</summary>
    private static FakeMeeting Follow(FakeMeeting first, FakeMeeting other)
    {
        var asked = Assert.Single(TakeOverWhenTabled.When(first.Log[^1]));
        Assert.Equal(other.Stream, asked.To);
        return other.Do(TheRule, asked.Command);
    }

    private static ItemFile[] FilesOf(IEnumerable<AgendaItem> items) => [.. items.SelectMany(item => item.Text.AllFiles())];

    private static MeetingCommand.AttachFile Attach(ItemFile file, int item = 4) => new(item, file);

    private static MeetingCommand.ReplaceFile Replace(ItemFile old, ItemFile file) => new(4, old.Hash, file);

    private static MeetingCommand.MoveFile Move(ItemFile file, ItemFile before) => new(4, file.Hash, before.Hash);

    private static ItemFile FileOf(int number) =>
        new(June, FormattableString.Invariant($"{number:x64}"), "Exhibit.pdf", FileFormat.Pdf, 2_000, IsReport: false, IsPublic: false);
}
