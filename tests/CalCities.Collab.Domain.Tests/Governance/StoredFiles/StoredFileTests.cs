using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.StoredFiles;

using FakeFiles = FakeAggregate<StoredFileDecider, StoredFilesView, StoredFileCommand, StoredFileEvent>;

/// <summary>Erasing an upload, which takes two people, and clearing one for the public.</summary>
public sealed class StoredFileTests
{
    private const string Reason = "Privileged";

    private static readonly GroupId Eq = new("eq");
    private static readonly MeetingId June = new("june"), July = new("july");
    private static readonly ItemFile Memo = new(June, new('a', 64), "Memo.pdf", FileFormat.Pdf, 9, IsReport: false, IsPublic: true);
    private static readonly UploadKey Filing = new(UploadKey.FilingKind, new('b', 64));
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Clerk = By.Person("clerk", Duty.Clerk);
    private static readonly Actor Chair = By.Person("chair", new Seat(Eq, Role.Chair));
    private static readonly Actor OtherChair = By.Person("other", new Seat(new("ps"), Role.Chair));
    private static readonly Actor Member = By.Person("member", new Seat(Eq, Role.Member));
    private static readonly StoredFileCommand.RequestErasure Request = new(Memo.Key(), Reason);
    private static readonly StoredFileCommand.ConfirmErasure Confirm = new(1, [June]);

    private static readonly FakeFiles None =
        new FakeFiles(StoredFilesId.League.Stream).Knowing(June.Stream, new MeetingFact(Eq, "June", By.Start, false, false, null));

    private static readonly FakeFiles Requested = None.When(Request, Chair).After;
    private static readonly FakeFiles Erased = Requested.When(Confirm, Staff).After;

    [Fact]
    public void A_chair_asks_to_erase_only_her_own_meetings_files_and_staff_any()
    {
        None.When(Request, Chair).ThenRecorded(new StoredFileEvent.ErasureRequested(1, Memo.Key(), Eq, Line(Chair), Reason));
        None.When(Request with { File = Filing }, Staff)
            .ThenRecorded(new StoredFileEvent.ErasureRequested(1, Filing, null, Line(Staff), Reason));
        None.When(Request with { File = Filing }, Chair).ThenRefused(StoredFileRefusals.MayNotRequest);
        foreach (var actor in new[] { OtherChair, Member, By.Person("admin", Duty.Admin), By.TheHub })
            None.When(Request, actor).ThenRefused(StoredFileRefusals.MayNotRequest);
    }

    [Theory]
    [InlineData("ledger"), InlineData("secret-ballot"), InlineData("bill-text"), InlineData("attachment/bins/mayor/pdf")]
    public void What_the_hub_stores_by_itself_and_a_post_s_file_are_not_erased_this_way(string kind) =>
        None.When(Request with { File = Filing with { Kind = kind } }, Staff).ThenRefused(StoredFileRefusals.NoSuchUpload);

    [Fact]
    public void A_file_has_one_request_and_it_needs_a_reason()
    {
        None.When(Request with { Reason = " " }, Chair).ThenRefused(StoredFileRefusals.BadReason);
        Requested.When(Request, Staff).ThenRefused(StoredFileRefusals.AlreadyRequested);
        Erased.When(Request, Staff).ThenRefused(StoredFileRefusals.AlreadyRequested);
    }

    [Fact]
    public void Only_a_second_person_among_staff_or_the_league_s_clerk_confirms()
    {
        Requested.When(Confirm, Clerk).ThenRecorded(new StoredFileEvent.Erased(1, Memo.Key(), [June], Line(Clerk)));
        Requested.When(Confirm, By.Person("eq-clerk", new Seat(Eq, Role.Clerk))).ThenRefused(StoredFileRefusals.MayNotConfirm);
        None.When(Request, Staff).After.When(Confirm, Staff).ThenRefused(StoredFileRefusals.NeedsSecondPerson);
        Erased.When(Confirm, Clerk).ThenRefused(StoredFileRefusals.NoRequest);
    }

    [Fact]
    public void A_canceled_request_can_be_made_again_and_an_erasure_is_never_canceled()
    {
        var cancel = new StoredFileCommand.CancelErasure(1);
        Requested.When(cancel, OtherChair).ThenRefused(StoredFileRefusals.MayNotRequest);
        Erased.When(cancel, Staff).ThenRefused(StoredFileRefusals.NoRequest);

        var canceled = Requested.When(cancel, Chair).ThenRecorded(new StoredFileEvent.ErasureCanceled(1, Memo.Key(), Line(Chair)));

        canceled.When(Request, Chair).After.When(Confirm, Staff).ThenRefused(StoredFileRefusals.NoRequest);
    }

    [Fact]
    public void An_item_that_arrives_after_the_erasure_loses_the_file_too()
    {
        var check = new StoredFileCommand.CheckCopy(Memo.Key(), July);
        Requested.When(check, By.Rule).ThenNothing();
        Erased.When(check, Staff).ThenRefused(KernelRefusals.NoStanding);

        var found = Erased.When(check, By.Rule).ThenRecorded(new StoredFileEvent.ErasedCopyFound(Memo.Key(), July));

        var drop = new MeetingCommand.DropErasedFile(Memo.Key());
        Assert.Equal([new(June.Stream, drop), new(July.Stream, drop)], found.Log.SelectMany(one => DropFileWhenErased.When(one)).ToList());
    }

    [Fact]
    public void A_meeting_takes_an_erased_file_off_its_items_and_its_posted_agenda_once()
    {
        var posted = MeetingPast.Posted.Do(MeetingPast.Staff, new MeetingCommand.AttachFile(4, Memo))
            .Do(MeetingPast.Clerk, new MeetingCommand.PostAgenda());
        var drop = new MeetingCommand.DropErasedFile(Memo.Key());
        posted.When(drop, MeetingPast.Staff).ThenRefused(FileRefusals.OnlyByErasure);
        posted.When(new MeetingCommand.DropErasedFile((Memo with { StoredIn = July }).Key()), By.Rule).ThenNothing();

        var dropped = posted.When(drop, By.Rule).After;

        Assert.Empty(dropped.Plan().Items.SelectMany(item => item.Text.AllFiles()));
        var listed = Assert.Single(dropped.Plan().Published.SelectMany(item => item.Text.AllFiles()));
        Assert.True(listed is { IsPublic: false, Withdrawn: not null });
        Assert.False(dropped.Plan().IsChanged);
        dropped.When(drop, By.Rule).ThenNothing();
    }

    [Fact]
    public void Those_who_prepare_a_meeting_clear_a_file_for_that_meeting_s_public_only()
    {
        var clear = new StoredFileCommand.ClearForPublic(June, Memo.Hash);
        None.When(clear, Member).ThenRefused(StoredFileRefusals.MayNotClear);
        None.When(clear, OtherChair).ThenRefused(StoredFileRefusals.MayNotClear);

        var cleared = None.When(clear, Chair).ThenRecorded(new StoredFileEvent.ClearedForPublic(June, Memo.Hash, Line(Chair)));

        Assert.Equal((true, false), (cleared.State.IsCleared(June, Memo.Hash), cleared.State.IsCleared(July, Memo.Hash)));
        cleared.When(clear, Staff).ThenNothing();
    }

    [Fact]
    public void The_reason_for_an_erasure_reaches_only_those_who_could_have_asked_for_it()
    {
        var counts = new[] { Staff, Chair, OtherChair, Member }.Select(one => StoredFileVisibility.For(one.Looking(), Erased.State)!);

        Assert.Equal([1, 1, 0, 0], counts.Select(view => view.Erasures.Count));
        Assert.Empty(StoredFileVisibility.For(who: null, Erased.State).Erasures);
    }

    private static Byline Line(Actor actor) => Byline.Of(actor.Looking().Profile, Eq);
}
