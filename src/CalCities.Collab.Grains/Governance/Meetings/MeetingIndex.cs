using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>Meetings and how far each is, and who is checked in where. Topics: <see cref="MeetingQueries"/>.</summary>
internal sealed class MeetingIndex : IIndex
{
    public string Name => MeetingQueries.Index;

    public int Version => 10;

    public IReadOnlyList<string> Tables => ["meetings_list", "meeting_present", "meeting_private_groups"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        if (recorded.Event is GroupEvent.RosterPrivacySet privacy)
            SetPrivacy(recorded.Stream.Key, privacy.IsPrivate, batch);
        if (recorded.Event is not MeetingEvent happened)
            return;
        var (id, changed) = (recorded.Stream.Key, recorded.Time.ToUnixTimeMilliseconds());
        switch (happened)
        {
            case MeetingEvent.Scheduled e:
                batch.Run(
                    """
                    insert into meetings_list (id, group_slug, group_name, title, special, starts, place, stage, revision, changes, changed)
                    values (@id, @group, @groupName, @title, @special, @starts, @place, @stage, 0, 0, @changed)
                    """,
                    new
                    {
                        id,
                        group = e.Group.Value,
                        groupName = e.GroupName,
                        title = e.Title,
                        special = e.IsSpecial ? 1 : 0,
                        starts = e.Starts.ToUnixTimeMilliseconds(),
                        place = WordsOf(e.Place),
                        stage = (int)MeetingStage.Planned,
                        changed,
                    });
                Planned(e.Starts, e.Place);
                break;
            case MeetingEvent.Rearranged e:
                batch.Run("update meetings_list set title = @title, starts = @starts, place = @place, changes = changes + 1, changed = @changed where id = @id",
                    new { id, changed, title = e.Title, starts = e.Starts.ToUnixTimeMilliseconds(), place = WordsOf(e.Place) });
                Planned(e.Starts, e.Place);
                break;
            case MeetingEvent.AgendaPosted e:
                batch.Run("update meetings_list set revision = @revision, noticed = case when @inTime = 1 or noticed < starts then starts else noticed end where id = @id",
                    new { id, revision = e.Revision, inTime = e.InTime ? 1 : 0 });
                break;
            case MeetingEvent.RollClosed:
                Move(MeetingStage.Planned);
                HeldOn(id, null, batch);
                batch.Run("delete from meeting_present where meeting = @id", new { id });
                break;
            case MeetingEvent.RollOpened or MeetingEvent.CallToOrderUndone:
                Move(MeetingStage.RollOpen);
                HeldOn(id, null, batch);
                break;
            case MeetingEvent.CalledToOrder or MeetingEvent.Resumed:
                Move(MeetingStage.InSession);
                if (happened is MeetingEvent.CalledToOrder && !IsFromPaper(recorded))
                    HeldOn(id, recorded.Time, batch);
                break;
            case MeetingEvent.CorrectionProposed or MeetingEvent.CorrectionDropped:
                Propose(happened is MeetingEvent.CorrectionProposed ? 1 : -1);
                break;
            case MeetingEvent.RecordCorrected e:
                Propose(e.Confirmed is null ? 0 : -1);
                Restate(id, e.Status, batch);
                break;
            case MeetingEvent.Recessed:
                Move(MeetingStage.InRecess);
                break;
            case MeetingEvent.VoteOpened or MeetingEvent.VoteClosed or MeetingEvent.VoteVoided:
                batch.Run("update meetings_list set voting = @voting where id = @id", new { id, voting = happened is MeetingEvent.VoteOpened { TakenOnPaper: null } ? 1 : 0 });
                break;
            case MeetingEvent.Adjourned or MeetingEvent.Cancelled or MeetingEvent.LateRecordEnded:
                Move(happened is MeetingEvent.Cancelled ? MeetingStage.Cancelled : MeetingStage.Adjourned);
                if (happened is MeetingEvent.Cancelled)
                    batch.Run("update meetings_list set changes = changes + 1, changed = @changed where id = @id", new { id, changed });
                batch.Run("delete from meeting_present where meeting = @id", new { id });
                break;
            case MeetingEvent.CheckedIn e:
                Seat(id, new(e.Seat, e.Occupant), batch);
                return;
            case MeetingEvent.Left e:
                Seat(id, new(e.Seat, null), batch);
                return;
            case MeetingEvent.RollRevised e:
                foreach (var (from, to) in e.Renamed ?? [])
                {
                    batch.Run("update meeting_present set seat = @to where meeting = @id and seat = @from",
                        new { id, from = from.Value, to = to.Value });
                }

                foreach (var seat in e.Vacated.Concat(e.Emptied))
                    Seat(id, new(seat, null), batch);
                return;
            case MeetingEvent.MinutesApproved or MeetingEvent.CorrectionsFinished or MeetingEvent.ApprovalUndone:
                batch.Run("update meetings_list set awaits_corrections = @awaits, approved = @approved where id = @id", new
                {
                    id,
                    awaits = happened is MeetingEvent.MinutesApproved { AsCorrected: true } ? 1 : 0,
                    approved = happened is MeetingEvent.ApprovalUndone ? 0 : 1,
                });
                break;
            case MeetingEvent.MinutesAmended or MeetingEvent.AmendmentUndone:
                batch.Run("update meetings_list set awaits_corrections = 1 where id = @id", new { id });
                break;
            case MeetingEvent.MinutesPublished e:
                Publish(e.IncludesDraft ? Publication.AlsoAsDraft : Publication.OnceFinal);
                break;
            case MeetingEvent.MinutesWithdrawn:
                Publish(Publication.Never);
                break;
            case MeetingEvent.LateRecordBegun e:
                batch.Run("update meetings_list set awaits_confirmation = 0, late_officer = @officer where id = @id",
                    new { id, officer = e.Officer.Value });
                break;
            case MeetingEvent.LateAttendanceListed or MeetingEvent.LateItemEntered or MeetingEvent.LateItemRemoved:
            case MeetingEvent.LateRecordSubmitted or MeetingEvent.LateRecordDiscarded or MeetingEvent.LateRecordConfirmed:
                batch.Run("update meetings_list set awaits_confirmation = @awaits where id = @id",
                    new { id, awaits = happened is MeetingEvent.LateRecordSubmitted ? 1 : 0 });
                if (happened is MeetingEvent.LateRecordConfirmed paper)
                    HeldOn(id, paper.Began, batch);
                break;
            // No row changes, but a resolution's trail names the meeting whose agenda has it.
            case MeetingEvent.ItemAdded { Item.Text.Resolution: not null } or MeetingEvent.ItemTakenOver { Item.Text.Resolution: not null }:
            case MeetingEvent.ItemRemoved:
                break;
            default:
                return;   // no list shows it
        }

        batch.Touch("all");
        batch.TouchFound("select 'group/' || group_slug from meetings_list where id = @key", id);

        void Planned(DateTimeOffset starts, Place place) => batch.Run(
            "update meetings_list set planned = @planned, video = @Video, telephone = @Telephone where id = @id",
            new { id, planned = starts.ToUnixTimeMilliseconds(), place.Video, place.Telephone });

        void Propose(int more) => batch.Run("update meetings_list set proposed = proposed + @more where id = @id", new { id, more });

        void Publish(Publication when) =>
            batch.Run("update meetings_list set publication = @publication where id = @id", new { id, publication = (int)when });

        void Move(MeetingStage stage) => batch.Run("update meetings_list set stage = @stage where id = @id", new { id, stage = (int)stage });
    }

    private static void SetPrivacy(string group, bool isPrivate, IndexBatch batch)
    {
        batch.Run("delete from meeting_private_groups where group_slug = @group", new { group });
        if (isPrivate)
            batch.Run("insert into meeting_private_groups (group_slug) values (@group)", new { group });
        batch.Touch("all");
        batch.Touch($"group/{group}");
    }

    /// <summary>A call to order in the room is a command of its own.</summary>
    private static bool IsFromPaper(Recorded<object> call) => call.Part > 0;

    /// <summary>A meeting is listed on the day on which it began. Null: it hasn't.</summary>
    private static void HeldOn(string id, DateTimeOffset? began, IndexBatch batch)
    {
        if (began is not { } at)
        {
            batch.Run("update meetings_list set starts = planned where id = @id", new { id });
            return;
        }

        var (day, held) = (California.Day(at), at.ToUnixTimeMilliseconds());
        var (from, to) = (California.EndOf(day.AddDays(-1)).ToUnixTimeMilliseconds(), California.EndOf(day).ToUnixTimeMilliseconds());
        batch.Run(
            "update meetings_list set starts = case when planned >= @from and planned < @to then planned else @held end where id = @id",
            new { id, held, from, to });
    }

    private static void Restate(string id, MeetingStatus status, IndexBatch batch)
    {
        var stage = status.Phase switch
        {
            Phase.RollOpen => MeetingStage.RollOpen,
            Phase.InSession => MeetingStage.InSession,
            Phase.InRecess => MeetingStage.InRecess,
            _ => status.IsAdjourned ? MeetingStage.Adjourned : MeetingStage.Planned,
        };
        batch.Run("update meetings_list set stage = @stage, voting = @voting where id = @id",
            new { id, stage = (int)stage, voting = status.IsVoting ? 1 : 0 });
        HeldOn(id, status.Began, batch);
        foreach (var seat in status.Seats)
            Seat(id, seat, batch);
    }

    private static void Seat(string id, SeatOccupant now, IndexBatch batch) => batch.Run(
        now.Occupant is null
            ? "delete from meeting_present where meeting = @id and seat = @seat"
            : """
              insert into meeting_present (meeting, seat, member) values (@id, @seat, @member)
              on conflict (meeting, seat) do update set member = excluded.member
              """,
        new { id, seat = now.Seat.Value, member = now.Occupant?.Value });

    /// <summary>Where it is, in a line of a list.</summary>
    private static string WordsOf(Place place) => string.Join(", ", new[] { place.Room, place.Address, place.Video.Length > 0 ? "video" : "", place.Telephone.Length > 0 ? "telephone" : "" }.Where(part => part.Length > 0));
}
