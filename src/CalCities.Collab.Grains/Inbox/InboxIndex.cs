using CalCities.Collab.Alerts;
using CalCities.Collab.Applications;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Inbox;

/// <summary>
/// Who is told of what: a row a member and event, so exactly once whatever is read again. It keeps for itself all that it chooses by (who follows what,
/// who sits where, who wrote which post), since other indexes may be further in the log. Topics: a member's id.
/// </summary>
internal sealed partial class InboxIndex : IIndex
{
    /// <summary>Two lines of a list on a phone.</summary>
    public const int MaxWords = 200;

    /// <summary>A city's own position stands among its letters, which count from 1.</summary>
    private const int CityPosition = 0;

    /// <summary>Older than any decision, and so in force only while there is none.</summary>
    private static readonly DateTimeOffset UnderPolicy = DateTimeOffset.UnixEpoch.AddMilliseconds(1);

    /// <summary>The moment of what was voided, rejected or taken back: anything else is newer.</summary>
    private static readonly DateTimeOffset Void = DateTimeOffset.UnixEpoch;

    public string Name => "inbox";
    public int Version => 17;

    public IReadOnlyList<string> Tables =>
        ["inbox", "inbox_events", "inbox_subjects", "inbox_follows", "inbox_seats", "inbox_posts", "inbox_told", "inbox_motions", "inbox_items", "inbox_votes", "inbox_roll", "inbox_recused", "inbox_parts", "inbox_letters"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        var writer = new NewsWriter(recorded, batch);
        switch (recorded.Event)
        {
            case FollowingEvent e:
                Take(e, writer);
                break;
            case GroupEvent e:
                Take(e, writer);
                break;
            case MeetingEvent e:
                Take(e, writer);
                break;
            case ThreadEvent e:
                Take(e, writer);
                break;
            case BillEvent e:
                Take(e, writer);
                break;
            case HearingEvent.Listed e:
                Take(e, new HearingId(recorded.Stream.Key), California.Day(recorded.Time), writer);
                break;
            case HearingEvent.Rearranged e when new HearingId(recorded.Stream.Key) is { IsFloor: false } hearing && hearing.Day >= California.Day(recorded.Time):
                var place = string.Join("; ", e.When.Select(sitting => string.Join(", ", new[] { sitting.Time, sitting.Room }.Where(part => part.Length > 0))));
                foreach (var (item, bill) in e.Bills.Index())
                    writer.OfABill(item, bill, new("", BillNewsKind.HearingRearranged, $"{Day(hearing.Day)} hearing, now: {place}.", hearing.Committee));
                break;
            case LetterEvent e:
                Take(e, writer);
                break;
            case RoundEvent.Opened e:
                writer.About(e.Plan.Title, "", null);
                break;
            case RoundEvent e when e.News() is var (applicant, words):
                writer.ToEvenIfTheyActed(applicant.Value, InboxNews.Application);
                writer.Words("", words);
                if (e.ComesTo() is { } desk)
                    writer.ToOfficers(desk.By.Group.Value, $"It is with the {desk.Name}.");
                break;
            case AlertEvent.Called e:
                writer.About(e.Number, "", null);
                foreach (var asked in e.Members)
                    writer.To(asked.Member.Value, InboxNews.Alert);
                writer.Alert(e.Alert, e.By.DisplayName, e.InWords, e.Due);
                break;
            case AlertEvent.Ended e:
                writer.Remove(writer.PartOf(e.Alert), 1);
                break;
            case PositionEvent.TakenUnderPolicy e:
                Take("policy", UnderPolicy, e.Words, "under existing policy", writer);
                break;
            case PositionEvent.Resolved { By: { Power: GroupPower.Decides } by } e:
                Take(FormattableString.Invariant($"{by.Group}/{by.Meeting}/{by.Motion}/{by.Item}"), e.Standing is ResolutionStanding.Adopted or ResolutionStanding.Suspended ? e.At : Void,
                    e.Standing == ResolutionStanding.Adopted ? e.Words : null, by.Name, writer);
                break;
            // Staff may enter what was decided long ago. Its day alone is known: a vote in the hub on the same day is later.
            case PositionEvent.DecisionEntered { By.Power: GroupPower.Decides } e:
                Take(FormattableString.Invariant($"{recorded.Version}"), California.At(e.Day, TimeOnly.MinValue), e.Day >= BillNews.OldestOn(California.Day(recorded.Time)) ? e.Words : null, e.By.Name, writer);
                break;
            case PositionEvent.EntryTakenBack e:
                Take(FormattableString.Invariant($"{e.Said}"), Void, null, "", writer);
                break;
            case PositionEvent.Concluded e:
                writer.Outcome(new BillId(writer.Key), e.End.ToString(), $"{e.End}:{e.Asked?.Words.Position}", e.Words, e.Asked?.Body ?? "");
                break;
            case PositionEvent.Resumed:
                writer.NotEnded(new BillId(writer.Key));
                break;
        }
    }

    private static void Take(FollowingEvent happened, NewsWriter writer)
    {
        var member = writer.Key;
        switch (happened)
        {
            case FollowingEvent.Followed e:
                writer.Run("insert into inbox_follows (subject, member) values (@subject, @member) on conflict (subject, member) do nothing", new { subject = e.Subject.Value, member });
                break;
            case FollowingEvent.Unfollowed e:
                writer.Run("delete from inbox_follows where subject = @subject and member = @member", new { subject = e.Subject.Value, member });
                break;
            case FollowingEvent.Muted e:
                Mute(e.Group, 1);
                break;
            case FollowingEvent.Unmuted e:
                Mute(e.Group, 0);
                break;
        }

        void Mute(GroupId group, int muted) => writer.Run(
            "insert into inbox_seats (group_slug, member, muted) values (@group, @member, @muted) on conflict (group_slug, member) do update set muted = excluded.muted",
            new { group = group.Value, member, muted });
    }

    private static void Take(GroupEvent happened, NewsWriter writer)
    {
        switch (happened)
        {
            case GroupEvent.Founded e:
                writer.About(e.Name, e.Scope, writer.Key);
                break;
            case GroupEvent.Renamed e:
                writer.About(e.Name, e.Scope, writer.Key);
                break;
            case GroupEvent.SeatFilled e:
                Seat(e.Member.Value, e.Role);
                Tell(e.Member.Value, InboxNews.SeatGiven, e.Role.ToString());
                break;
            case GroupEvent.Appointed e:
                Seat(e.Member.Value, e.Role);
                Tell(e.Member.Value, InboxNews.SeatGiven, e.Role.ToString());
                break;
            case GroupEvent.SeatVacated e:
                Seat(e.Member.Value, null);
                Tell(e.Member.Value, InboxNews.SeatEnded, "");
                break;
        }

        void Seat(string member, Role? role) => writer.Run(
            """
            insert into inbox_seats (group_slug, member, seated, presides) values (@group, @member, @seated, @presides)
            on conflict (group_slug, member) do update set seated = excluded.seated, presides = excluded.presides
            """, new { group = writer.Key, member, seated = role is null ? 0 : 1, presides = role == Role.Chair ? 1 : 0 });

        void Tell(string member, InboxNews news, string words)
        {
            writer.To(member, news);
            writer.Words("", words);
        }
    }

    private static void Take(MeetingEvent happened, NewsWriter writer)
    {
        switch (happened)
        {
            case MeetingEvent.Scheduled e:
                writer.About(e.Title, e.GroupName, e.Group.Value, starts: e.Starts);
                break;
            case MeetingEvent.Rearranged e:
                writer.Run("update inbox_subjects set title = @title, starts = @starts where subject = @subject", new { title = e.Title, starts = e.Starts.ToUnixTimeMilliseconds(), subject = writer.Subject });
                writer.ToTheBody(InboxNews.MeetingRearranged);
                writer.Words(e.By.DisplayName, "");
                break;
            case MeetingEvent.Cancelled e:
                writer.ToTheBody(InboxNews.MeetingCancelled);
                writer.Words(e.By.DisplayName, e.Reason);
                break;
            case MeetingEvent.AgendaPosted e:
                writer.ToTheBody(e.Revision > 1 ? InboxNews.AgendaRevised : InboxNews.AgendaPosted);
                writer.Words(e.By.DisplayName, $"{e.Items.Length} {(e.Items.Length == 1 ? "item" : "items")}");
                break;
            case MeetingEvent.ItemAdded e:
                writer.Item(e.Item);
                break;
            case MeetingEvent.ItemChanged e:
                writer.Item(e.Item);
                break;
            case MeetingEvent.ItemTakenOver e:
                writer.Item(e.Item);
                break;
            // Only a main motion and what would take its place decide anything outside the meeting.
            case MeetingEvent.Moved { Kind: MotionKind.Main or MotionKind.Substitute } e:
                writer.Motion(e);
                break;
            case MeetingEvent.VoteOpened e:
                writer.Run(
                    "insert into inbox_votes (meeting, vote, motion) select meeting, @vote, motion from inbox_motions where meeting = @meeting and motion = @motion",
                    new { meeting = writer.Key, vote = e.Vote, motion = e.Motion });
                // Of hands nobody notes whose they are. Asked for consent, whoever is there agrees, unless someone objects: then the roll is called.
                if (e.Method is VoteMethod.HandCount or VoteMethod.UnanimousConsent)
                    writer.Run("update inbox_roll set vote = @vote where meeting = @meeting and here = 1", new { meeting = writer.Key, vote = e.Vote });
                break;
            case MeetingEvent.Objected e:
                writer.Run("update inbox_roll set vote = 0 where meeting = @meeting and vote = @vote", new { meeting = writer.Key, vote = e.Vote });
                break;
            case MeetingEvent.CheckedIn e:
                writer.Run("insert into inbox_roll (meeting, seat, member, vote, here) values (@meeting, @seat, @member, 0, 1) on conflict (meeting, seat) do update set member = excluded.member, here = 1",
                    new { meeting = writer.Key, seat = e.Seat.Value, member = e.Occupant.Value });
                break;
            case MeetingEvent.RollClosed:
                writer.Run("delete from inbox_roll where meeting = @meeting", new { meeting = writer.Key });
                writer.Run("delete from inbox_recused where meeting = @meeting", new { meeting = writer.Key });
                break;
            case MeetingEvent.RollRevised e:
                foreach (var seat in e.Vacated.Concat(e.Emptied))
                    IsHere(seat.Value, 0);
                break;
            case MeetingEvent.SteppedOut e:
                IsHere(e.Seat.Value, 0);
                break;
            case MeetingEvent.Returned e:
                IsHere(e.Seat.Value, 1);
                break;
            case MeetingEvent.Left e:
                IsHere(e.Seat.Value, 0);
                break;
            case MeetingEvent.Recused e:
                writer.Run("insert into inbox_recused (meeting, item, member) select meeting, @item, member from inbox_roll where meeting = @meeting and seat = @seat on conflict (meeting, item, member) do nothing",
                    new { item = e.Item, meeting = writer.Key, seat = e.Seat.Value });
                break;
            case MeetingEvent.RecusalTakenBack e:
                writer.Run("delete from inbox_recused where meeting = @meeting and item = @item and member = @member", new { meeting = writer.Key, item = e.Item, member = e.Member.Value });
                break;
            case MeetingEvent.Voted e:
                writer.Run("update inbox_roll set vote = @vote where meeting = @meeting and seat = @seat", new { meeting = writer.Key, seat = e.Seat.Value, vote = e.Vote });
                break;
            case MeetingEvent.Resolved e:
                foreach (var on in e.On)
                    writer.Run(
                        """
                        insert into inbox_parts (bill, member) select @bill, member from inbox_roll where meeting = @meeting and vote = @vote
                            and member not in (select member from inbox_recused where meeting = @meeting and item = @item)
                        on conflict (bill, member) do nothing
                        """, new { bill = on.Bill.Value, meeting = writer.Key, vote = e.Vote, item = on.Item });
                break;
            case MeetingEvent.VoteClosed e:
                writer.Result(e.Vote, e.Why.Sentences[0]);
                break;
            case MeetingEvent.ItemSent e:
                writer.Sent(e);
                break;
            case MeetingEvent.VoteVoided e:
                writer.Remove(writer.PartOf(e.Vote), 1);
                break;
        }

        void IsHere(string seat, int here) => writer.Run("update inbox_roll set here = @here where meeting = @meeting and seat = @seat", new { here, meeting = writer.Key, seat });
    }

    private static void Take(ThreadEvent happened, NewsWriter writer)
    {
        switch (happened)
        {
            case ThreadEvent.Opened e:
                writer.About(e.Title, e.GroupName, e.Group.Value, e.Bill?.Value, (int)e.Readers);
                writer.ToFollowers(InboxNews.ThreadOpened, SubjectId.Of(e.Group.Stream), e.Bill is { } bill ? SubjectId.Of(bill.Stream) : default);
                writer.Words(e.By.DisplayName, "");
                break;

            case ThreadEvent.Posted e:
                foreach (var mention in e.Mentions)
                    writer.To(mention.Member.Value, InboxNews.Mentioned);
                writer.ToAuthors(e.InReplyTo?.Value, e.Quote?.Of.Value);
                writer.ToFollowers(InboxNews.Posted, new(writer.Subject));
                writer.Words(e.By.DisplayName, Shortened(e.Words), e.Post.Value);
                writer.Run("insert into inbox_parts (bill, member) select bill, @by from inbox_subjects where subject = @subject and bill is not null and @by <> '' on conflict (bill, member) do nothing", new { by = writer.By, subject = writer.Subject });
                writer.Run("insert into inbox_posts (post, thread, author, by_name) values (@post, @thread, @author, @name)", new { post = e.Post.Value, thread = writer.Key, author = writer.By, name = e.By.DisplayName });
                break;

            case ThreadEvent.Edited e:
                writer.Run("update inbox_events set words = @words where part = @part and subject = @subject", new { words = Shortened(e.Words), part = e.Post.Value, subject = writer.Subject });
                foreach (var mention in e.Mentions)
                    writer.ToNewly(mention.Member.Value, e.Post.Value);
                writer.MentionsOnly(e.Mentions.Select(mention => mention.Member.Value), e.Post.Value);
                writer.Edit(e.Post.Value, Shortened(e.Words));
                break;

            case ThreadEvent.Withdrawn e:
                writer.Remove(e.Post.Value, 1);
                break;
            case ThreadEvent.Hidden e:
                writer.Remove(e.Post.Value, 1);
                break;
            case ThreadEvent.Unhidden e:
                writer.Remove(e.Post.Value, 0);
                break;
        }
    }

    /// <summary>A word on the league's position on a bill, when it was decided and by whom; words: null where that is no position, or no news.</summary>
    private static void Take(string said, DateTimeOffset at, MotionWords? words, string by, NewsWriter writer) =>
        writer.OfThePosition(new BillId(writer.Key), said, at, words?.Position is null ? null : new("", BillNewsKind.PositionTaken, Shortened($"{words.InWords()} ({by})"), null));

    /// <summary>Whoever wrote for their city, or recorded its own position, took part, and hears also what it asked.</summary>
    private static void Take(LetterEvent happened, NewsWriter writer)
    {
        switch (happened)
        {
            case LetterEvent.StoodApart e:
                Asks(CityPosition, e.Words);
                TakesPart(CityPosition);
                break;
            case LetterEvent.Rejoined:
                writer.Run("delete from inbox_letters where letters = @letters and letter = @letter", new { letters = writer.Key, letter = CityPosition });
                break;
            case LetterEvent.Begun e:
                Asks(e.Letter, e.Words);
                break;
            case LetterEvent.Finished e:
                TakesPart(e.Letter);
                break;
            case LetterEvent.Sent e:
                TakesPart(e.Letter);
                break;
        }

        void Asks(int letter, MotionWords words) => writer.Run(
            "insert into inbox_letters (letters, letter, position) values (@letters, @letter, @position) on conflict (letters, letter) do update set position = excluded.position",
            new { letters = writer.Key, letter, position = words.Position.ToString() });

        void TakesPart(int letter) => writer.Run(
            """
            insert into inbox_parts (bill, member, letters, letter) select @bill, @by, @letters, @letter where @by <> ''
            on conflict (bill, member) do update set letters = excluded.letters, letter = excluded.letter
            """, new { bill = new CityLettersId(writer.Key).Bill.Value, by = writer.By, letters = writer.Key, letter });
    }

    private static void Take(BillEvent happened, NewsWriter writer)
    {
        switch (happened)
        {
            case BillEvent.Introduced e:
                writer.About(e.Number.ToString(), "", null);
                break;
            case BillEvent.Titled e:
                writer.Run("update inbox_subjects set detail = @detail where subject = @subject", new { detail = e.Subject, subject = writer.Subject });
                break;
            // What cities had asked, they asked of another bill. More may be told of the same version later.
            case BillEvent.Printed { IsReplacement: true } e:
                writer.Run("delete from inbox_letters where letters like '%.' || @bill and not exists (select 1 from inbox_told where bill = @bill and news = @key)", new { bill = writer.Key, key = e.News[0].Key });
                break;
        }

        writer.NewsOf(happened);
    }

    /// <summary>What the Legislature's lists and staff say of a hearing to come; the bill's history may have said it already.</summary>
    private static void Take(HearingEvent.Listed happened, HearingId hearing, DateOnly today, NewsWriter writer)
    {
        if (hearing.Day < today || hearing.IsFloor)
            return;
        foreach (var (item, bill) in happened.Bills.Index())
        {
            var (kind, words) = bill.Now switch
            {
                HearingStanding.Set => (BillNewsKind.HearingSet, $"Set for hearing {Day(hearing.Day)}."),
                HearingStanding.Postponed => (BillNewsKind.HearingPostponed, $"{Day(hearing.Day)} hearing postponed."),
                HearingStanding.Moved => (BillNewsKind.HearingMoved, $"{Day(hearing.Day)} hearing moved{(bill.MovedTo is { } to ? $" to {Day(to)}" : "")}."),
                HearingStanding.Gone => (BillNewsKind.HearingGone, $"{Day(hearing.Day)} hearing no longer scheduled."),
                _ => (BillNewsKind.HearingCanceled, $"{Day(hearing.Day)} hearing canceled."),
            };
            var news = new BillNews("", kind, words, hearing.Committee) { Hearing = hearing.Day };
            if (bill is { Now: HearingStanding.Moved, MovedTo: { } day })
                writer.Moved(bill.Bill, news, new("", BillNewsKind.HearingSet, words, hearing.Committee) { Hearing = day });
            writer.OfABill(item, bill.Bill, news);
        }
    }

    private static string Day(DateOnly day) => day.ToString("MMMM d", System.Globalization.CultureInfo.InvariantCulture);

    private static string Shortened(string line)
    {
        if (line.Length <= MaxWords)
            return line;
        var end = char.IsHighSurrogate(line[MaxWords - 2]) ? MaxWords - 2 : MaxWords - 1;
        return $"{line[..end]}…";
    }
}
