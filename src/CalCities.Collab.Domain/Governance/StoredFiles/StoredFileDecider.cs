using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.StoredFiles;

/// <summary>One person asks to erase a file, and a second confirms it.</summary>
public sealed class StoredFileDecider : IDecider<StoredFilesView, StoredFileCommand, StoredFileEvent>
{
    /// <summary>A sentence or two.</summary>
    public const int MaxReasonLength = 300;

    public static StoredFilesView Initial { get; } = new(0, [], []);

    public static Decision<StoredFileEvent> Decide(StoredFilesView state, StoredFileCommand command, DecisionContext context)
    {
        if (command is StoredFileCommand.CheckCopy copy)
            return CheckCopy(state, copy, context.Actor);
        if (context.Actor is not Actor.Person by)
            return StoredFileRefusals.MayNotRequest;
        return command switch
        {
            StoredFileCommand.RequestErasure c => Request(state, c, by, context),
            StoredFileCommand.ConfirmErasure c => Confirm(state, c, by),
            StoredFileCommand.CancelErasure c => Cancel(state, c, by),
            StoredFileCommand.ClearForPublic c => Clear(state, c, by, context),
            StoredFileCommand.CheckCopy => throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    public static StoredFilesView Fold(StoredFilesView state, Recorded<StoredFileEvent> recorded) => StoredFilesView.Fold(state, recorded);

    private static Decision<StoredFileEvent> Request(
        StoredFilesView state, StoredFileCommand.RequestErasure c, Actor.Person by, DecisionContext context)
    {
        if (!c.File.IsWellFormed())
            return StoredFileRefusals.NoSuchUpload;
        var group = c.File.Meeting() is { } meeting ? GroupOf(meeting, context) : null;
        if (!StoredFileRights.MayRequest(by.Profile, group))
            return StoredFileRefusals.MayNotRequest;
        if (state.ErasureOf(c.File) is not null)
            return StoredFileRefusals.AlreadyRequested;
        var reason = PlainText.Line(c.Reason);
        if (!PlainText.Fits(reason, MaxReasonLength))
            return StoredFileRefusals.BadReason;
        return new StoredFileEvent.ErasureRequested(state.LastRequest + 1, c.File, group, BylineOf(by, group), reason);
    }

    private static Decision<StoredFileEvent> Confirm(StoredFilesView state, StoredFileCommand.ConfirmErasure c, Actor.Person by)
    {
        if (!StoredFileRights.MayConfirm(by.Profile))
            return StoredFileRefusals.MayNotConfirm;
        if (Waiting(state, c.Request) is not { } request)
            return StoredFileRefusals.NoRequest;
        if (request.Requester == by.Member)
            return StoredFileRefusals.NeedsSecondPerson;
        ImmutableArray<MeetingId> listedIn = c.ListedIn.IsDefault ? [] : c.ListedIn.RemoveAll(meeting => !meeting.Stream.IsWellFormed());
        return new StoredFileEvent.Erased(request.Number, request.File, listedIn, BylineOf(by, request.Group));
    }

    private static Decision<StoredFileEvent> Cancel(StoredFilesView state, StoredFileCommand.CancelErasure c, Actor.Person by)
    {
        if (Waiting(state, c.Request) is not { } request)
            return StoredFileRefusals.NoRequest;
        if (!StoredFileRights.MayRequest(by.Profile, request.Group))
            return StoredFileRefusals.MayNotRequest;
        return new StoredFileEvent.ErasureCanceled(request.Number, request.File, BylineOf(by, request.Group));
    }

    private static Decision<StoredFileEvent> CheckCopy(StoredFilesView state, StoredFileCommand.CheckCopy c, Actor actor)
    {
        if (StoredFileRights.CheckCopy.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (state.ErasureOf(c.File)?.Confirmed is null)
            return Decision<StoredFileEvent>.Accept();
        return new StoredFileEvent.ErasedCopyFound(c.File, c.Meeting);
    }

    private static Decision<StoredFileEvent> Clear(
        StoredFilesView state, StoredFileCommand.ClearForPublic c, Actor.Person by, DecisionContext context)
    {
        if (GroupOf(c.Meeting, context) is not { } group || !StoredFileRights.Clear.Allows(by.Profile.To(group)))
            return StoredFileRefusals.MayNotClear;
        if (state.IsCleared(c.Meeting, c.Hash))
            return Decision<StoredFileEvent>.Accept();
        return new StoredFileEvent.ClearedForPublic(c.Meeting, c.Hash, BylineOf(by, group));
    }

    private static Erasure? Waiting(StoredFilesView state, int request) =>
        state.Erasures.Find(one => one.Number == request && one.Confirmed is null);

    private static GroupId? GroupOf(MeetingId meeting, DecisionContext context) => context.GetFact<MeetingFact>(meeting.Stream)?.Group;

    private static Byline BylineOf(Actor.Person by, GroupId? group) => Byline.Of(by.Profile, group ?? GroupId.Board);
}
