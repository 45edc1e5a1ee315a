using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Inbox;

internal sealed partial class InboxIndex
{
    /// <summary>One event, and whom it is told.</summary>
    private sealed class NewsWriter(Recorded<object> recorded, IndexBatch batch)
    {
        private const string Rows = "insert into inbox (member, position, item, news)";

        /// <summary>Who is told already, by a mention, has the first other reason kept for when that is edited out.</summary>
        private const string OrOtherwise =
            "on conflict (position, item, member) do update set otherwise = excluded.news where inbox.otherwise < 0";

        public string Key => recorded.Stream.Key;

        public string Subject => recorded.Stream.ToString();

        /// <summary>Nobody is told of what they did themselves.</summary>
        public string By => recorded.Actor.Member?.Value ?? "";

        public string PartOf(int number) => FormattableString.Invariant($"{Key}/{number}");

        public void Run(string sql, object parameters) => batch.Run(sql, parameters);

        /// <summary>What the stream is called from now on, and whose it is.</summary>
        public void About(string title, string detail, string? group, string? bill = null, int? readers = null, DateTimeOffset? starts = null) => Run(
            """
            insert into inbox_subjects (subject, title, detail, group_slug, bill, readers, starts) values (@subject, @title, @detail, @group, @bill, @readers, @starts)
            on conflict (subject) do update set title = excluded.title, detail = excluded.detail
            """, new { subject = Subject, title, detail, group, bill, readers, starts = starts?.ToUnixTimeMilliseconds() });

        public void To(string member, InboxNews news)
        {
            if (member != By)
                ToEvenIfTheyActed(member, news);
        }

        public void ToEvenIfTheyActed(string member, InboxNews news) => Run(
            $"{Rows} values (@member, @position, 0, @news) on conflict (position, item, member) do nothing",
            new { member, position = recorded.Position, news = (int)news });

        /// <summary>That an application waits for whoever presides over a group: the event's second item, after the applicant's.</summary>
        public void ToOfficers(string group, string words)
        {
            var (position, at) = (recorded.Position, recorded.Time.ToUnixTimeMilliseconds());
            var given = new { position, at, news = (int)InboxNews.ApplicationWaits, group, words, subject = Subject };
            Run($"{Rows} select member, @position, 1, @news from inbox_seats where group_slug = @group and presides = 1", given);
            Keep("1", "''", "@words", "''", given);
            Touch();
        }

        /// <summary>Someone whom this post hasn't mentioned before.</summary>
        public void ToNewly(string member, string post) => Run(
            $"""
            {Rows} select @member, @position, 0, @news where @member <> @by and not exists (
                select 1 from inbox_events e join inbox i on i.position = e.position and i.item = e.item
                where e.part = @post and e.subject = @subject and i.member = @member and i.news = @news)
            on conflict (position, item, member) do nothing
            """, new { member, position = recorded.Position, news = (int)InboxNews.Mentioned, by = By, post, subject = Subject });

        /// <summary>Takes a post's mention back from all but these.</summary>
        public void MentionsOnly(IEnumerable<string> members, string post)
        {
            Run(
                """
                update inbox set news = otherwise where news = @news and replace(@kept, ' ' || member || ' ', '') = @kept
                    and position in (select position from inbox_events where part = @post and subject = @subject)
                """, new { news = (int)InboxNews.Mentioned, kept = $" {string.Join(' ', members)} ", post, subject = Subject });
            TouchWhoKnows(post);
        }

        /// <summary>Those whose post is answered or quoted.</summary>
        public void ToAuthors(string? answered, string? quoted)
        {
            if (answered is not null || quoted is not null)
                Run(
                    $"""
                    {Rows} select distinct author, @position, 0, @news from inbox_posts where thread = @thread and post in (@answered, @quoted) and author <> @by and author <> ''
                    {OrOtherwise}
                    """, new { position = recorded.Position, news = (int)InboxNews.Replied, thread = Key, answered = answered ?? quoted, quoted = quoted ?? answered, by = By });
        }

        public void ToFollowers(InboxNews news, SubjectId of, SubjectId or = default) => Run(
            $"""
            {Rows} select distinct member, @position, 0, @news from inbox_follows where subject in (@of, @or) and member <> @by
            {OrOtherwise}
            """, new { position = recorded.Position, news = (int)news, of = of.Value, or = or.Value ?? of.Value, by = By });

        /// <summary>Those who sit in the meeting's group and those who follow it, but who sit there and muted it.</summary>
        public void ToTheBody(InboxNews news, string condition = "1 = 1", object? given = null)
        {
            var parameters = new Dapper.DynamicParameters(new { position = recorded.Position, news = (int)news, subject = Subject, by = By });
            if (given is not null)
                parameters.AddDynamicParams(given);
            Run(
                $"""
                {Rows} select m.member, @position, 0, @news from (
                    select t.group_slug, t.member from inbox_subjects s join inbox_seats t on t.group_slug = s.group_slug and t.seated = 1 where s.subject = @subject
                    union select s.group_slug, f.member from inbox_subjects s join inbox_follows f on f.subject = 'group/' || s.group_slug where s.subject = @subject) m
                where m.member <> @by and {condition}
                    and not exists (select 1 from inbox_seats n where n.group_slug = m.group_slug and n.member = m.member and n.muted = 1 and n.seated = 1)
                on conflict (position, item, member) do nothing
                """, parameters);
        }

        /// <summary>
        /// One of the changes of a bill that an event tells, if it is new and hasn't been told before; to who follows the bill or the committee that has it.
        /// Histories, lists and staff all tell of hearings: of each only what isn't known to be so already. What staff enter by hand is new whenever it was.
        /// </summary>
        public void OfABill(int item, BillId bill, BillNews news)
        {
            var subject = SubjectId.Of(bill.Stream).Value;
            var given = new
            {
                position = recorded.Position,
                item,
                news = (int)InboxNews.Bill,
                bill = bill.Value,
                key = news.Key,
                hearing = HearingOf(news),
                others = OthersThan(news),
                state = StateOf(news),
                subject,
                committee = news.Committee is { } code ? SubjectId.OfCommittee(code).Value : subject,
                words = news.Words,
                part = news.Kind.ToString(),
                at = recorded.Time.ToUnixTimeMilliseconds(),
            };
            if (By.Length > 0 || news.IsNewOn(California.Day(recorded.Time)))
            {
                // Where a hearing was told without its committee, only those who follow the bill have heard of it.
                Run(
                    $"""
                    {Rows} select distinct f.member, @position, @item, @news from inbox_follows f where f.subject in (@subject, @committee) and not exists (
                        select 1 from inbox_told t where t.bill = @bill and (t.news = @key or (t.state = @state and (t.news = @hearing
                            or (t.news like @others and exists (select 1 from inbox_follows b where b.subject = @subject and b.member = f.member))))))
                    on conflict (position, item, member) do nothing
                    """, given);
                Keep("@item", "@part", "@words", "''", given);
                Touch();
            }

            if (news.Hearing is not null)
                Hearing(bill, news);
            if (news.Key.Length > 0)
                Run("insert into inbox_told (bill, news) values (@bill, @key) on conflict (bill, news) do nothing", given);
        }

        /// <summary>Tells an event's news of a bill, or takes back what it retracts: if that happens again, it is news again.</summary>
        public void NewsOf(BillEvent happened)
        {
            foreach (var (item, news) in happened.News.Index())
                OfABill(item, new BillId(Key), news);
            foreach (var news in happened is BillEvent.NewsRetracted e ? e.Retracted : [])
            {
                var given = new { bill = Key, subject = Subject, key = news.Key, part = news.Kind.ToString(), words = news.Words };
                Run("delete from inbox_told where bill = @bill and news = @key", given);
                Run("update inbox_events set removed = 1 where subject = @subject and part = @part and words = @words", given);
                TouchWhoLostRows(Subject);
            }
        }

        /// <summary>From now on this is known of the hearing; a history that repeats itself says nothing.</summary>
        private void Hearing(BillId bill, BillNews news)
        {
            var given = new { bill = bill.Value, key = news.Key, hearing = HearingOf(news), others = OthersThan(news), state = StateOf(news) };
            // What was told of the day without a committee was told of this one.
            if (news.Committee is not null)
                Run("delete from inbox_told where bill = @bill and news = @others and not exists (select 1 from inbox_told where bill = @bill and news = @key)", given);
            Run(
                """
                insert into inbox_told (bill, news, state) select @bill, @hearing, @state
                    where not exists (select 1 from inbox_told where bill = @bill and (news = @key or (state = @state and news like @others)))
                on conflict (bill, news) do update set state = excluded.state
                """, given);
        }

        /// <summary>That it is set for the other day is told with its move; where it was known to be off already nobody hears of the move, and the other day is news.</summary>
        public void Moved(BillId bill, BillNews from, BillNews to) => Run(
            """
            insert into inbox_told (bill, news, state) select @bill, @to, @set where not exists (select 1 from inbox_told where bill = @bill and news = @from and state = @off)
            on conflict (bill, news) do update set state = excluded.state
            """, new { bill = bill.Value, from = HearingOf(from), to = HearingOf(to), set = StateOf(to), off = StateOf(from) });

        /// <summary>Two committees may hear a bill on one day. Of one that it waits to be sent to, the history doesn't say the code.</summary>
        private static string HearingOf(BillNews news) => FormattableString.Invariant($"hearing:{news.Hearing:yyyy-MM-dd}:{news.Committee}");

        /// <summary>What else may be the same hearing: the one of which the committee wasn't told; where this is that, any of the day.</summary>
        private static string OthersThan(BillNews news) => FormattableString.Invariant($"hearing:{news.Hearing:yyyy-MM-dd}:{(news.Committee is null ? "%" : "")}");

        /// <summary>A hearing that is off is off, in whatever words.</summary>
        private static string StateOf(BillNews news) => news.Kind == BillNewsKind.HearingSet ? "set" : "off";

        /// <summary>
        /// A word on the league's position, in place of what the same motion or entry (said) said before. Followers are told the newest by its moment, whenever it was entered,
        /// and no other: where that is taken back, the one before it again.
        /// </summary>
        public void OfThePosition(BillId bill, string said, DateTimeOffset at, BillNews? news)
        {
            if (news is not null)
                OfABill(0, bill, news);
            var given = new
            {
                bill = bill.Value,
                said = $"position:{said}",
                state = FormattableString.Invariant($"{at.ToUnixTimeMilliseconds():D13}{recorded.Position:D15}"),   // of one moment, what was said last
                subject = SubjectId.Of(bill.Stream).Value,
            };
            Run("insert into inbox_told (bill, news, state) values (@bill, @said, @state) on conflict (bill, news) do update set state = excluded.state", given);
            Run(
                $"""
                update inbox_events set removed = case when position = (select cast(substr(max(state), 14) as bigint) from inbox_told where bill = @bill and news like 'position:%') then 0 else 1 end
                where part = '{nameof(BillNewsKind.PositionTaken)}' and subject = @subject
                """, given);
            batch.TouchFound($"select distinct i.member from inbox i join inbox_events e on e.position = i.position and e.item = i.item where e.part = '{nameof(BillNewsKind.PositionTaken)}' and e.subject = @key", given.subject);
        }

        /// <summary>How a bill ended, to everyone who debated or voted on it, in place of what <see cref="OfABill"/> told them of this end.</summary>
        public void Outcome(BillId bill, string end, string part, string words, string by)
        {
            Run(
                """
                delete from inbox where news = @told and member in (select member from inbox_parts where bill = @bill)
                    and (position, item) in (select position, item from inbox_events where part = @end and subject = @subject)
                """, new { told = (int)InboxNews.Bill, bill = bill.Value, end, subject = bill.Stream.ToString() });
            var given = new { position = recorded.Position, news = (int)InboxNews.Outcome, bill = bill.Value, subject = bill.Stream.ToString(), part, words, by, at = recorded.Time.ToUnixTimeMilliseconds() };
            Run($"{Rows} select member, @position, 0, @news from inbox_parts where bill = @bill on conflict (position, item, member) do nothing", given);
            Keep("0", "@part", "@words", "@by", given);
            Touch();
        }

        /// <summary>That it ended was a mistake: nobody is told of it any more, and if it ends once more, that is news again.</summary>
        public void NotEnded(BillId bill)
        {
            var given = new { bill = bill.Value, subject = bill.Stream.ToString(), adopted = nameof(BillNewsKind.Adopted), not = nameof(BillNewsKind.NotAdopted) };
            Run("delete from inbox_told where bill = @bill and news in (@adopted, @not)", given);
            // An outcome's part also says what was asked: "Adopted:Support".
            Run("update inbox_events set removed = 1 where subject = @subject and (part like @adopted || '%' or part like @not || '%')", given);
            Run(
                """
                update inbox_events set removed = 1
                where subject = @subject and (part like 'Chaptered:%' or part like 'Vetoed:%' or part like 'Died:%')
                """, given);
            TouchWhoLostRows(given.subject);
        }

        private void TouchWhoLostRows(string subject) => batch.TouchFound(
            """
            select distinct i.member from inbox i join inbox_events e on e.position = i.position and e.item = i.item
            where e.removed = 1 and e.subject = @key
            """, subject);

        /// <summary>What is asked, until nobody is asked any more.</summary>
        public void Alert(int alert, string by, string words, DateTimeOffset due)
        {
            Keep("0", "@part", "@words", "@by", new { position = recorded.Position, subject = Subject, by, words, part = PartOf(alert), at = recorded.Time.ToUnixTimeMilliseconds() });
            Run("update inbox_events set due = @due where position = @position", new { due = due.ToUnixTimeMilliseconds(), position = recorded.Position });
            Touch();
        }

        /// <summary>The words of the event, where anyone is told of it.</summary>
        public void Words(string by, string words, string? part = null)
        {
            Keep("0", "@part", "@words", "@by", new
            {
                position = recorded.Position,
                subject = Subject,
                by,
                words,
                part,
                version = recorded.Version,
                at = recorded.Time.ToUnixTimeMilliseconds(),
            }, recorded.Stream.Type == SubjectId.Thread ? "@version" : "0");
            Touch();
        }

        /// <summary>A post's new words, told to those whom it mentions now; by whom is known from the post itself.</summary>
        public void Edit(string post, string words)
        {
            Run(
                """
                insert into inbox_events (position, item, subject, by_name, words, part, version, at)
                select @position, 0, @subject, by_name, @words, @post, @version, @at from inbox_posts where thread = @thread and post = @post
                    and exists (select 1 from inbox where position = @position)
                """,
                new { position = recorded.Position, subject = Subject, words, post, version = recorded.Version, at = recorded.Time.ToUnixTimeMilliseconds(), thread = Key });
            Touch();
        }

        public void Item(AgendaItem item) => Run(
            """
            insert into inbox_items (meeting, item, title) values (@meeting, @item, @title)
            on conflict (meeting, item) do update set title = excluded.title
            """, new { meeting = Key, item = item.Item, title = TitleOf(item) });

        /// <summary>A consent calendar of several items is named by none of them.</summary>
        public void Motion(MeetingEvent.Moved e)
        {
            var item = e.Covers switch { [] => e.Item, [var only] => only, _ => null };
            Run("insert into inbox_motions (meeting, motion, item, covers) values (@meeting, @motion, @item, @covers)",
                new { meeting = Key, motion = e.Motion, item, covers = e.Covers.Length });
        }

        /// <summary>A referral or postponement is the result of its vote, and goes when that is voided.</summary>
        public void Sent(MeetingEvent.ItemSent e)
        {
            ToTheBody(InboxNews.Result);
            Words("", $"{TitleOf(e.Item)}: {(e.To.Meeting is null ? "Referred" : "Postponed")} to {e.To.Name}.", PartOf(e.Vote));
        }

        /// <summary>How a vote came out, by what it was about: its item's title, or the consent calendar.</summary>
        public void Result(int vote, string result)
        {
            const string DecidesSomething = "exists (select 1 from inbox_votes where meeting = @meeting and vote = @vote)";
            ToTheBody(InboxNews.Result, DecidesSomething, new { meeting = Key, vote });
            Run(
                """
                insert into inbox_events (position, item, subject, by_name, words, part, version, at)
                select @position, 0, @subject, '', coalesce(i.title || ': ', case when m.covers > 0 then 'Consent calendar: ' else '' end) || @result, @part, 0, @at
                from inbox_votes v join inbox_motions m on m.meeting = v.meeting and m.motion = v.motion left join inbox_items i on i.meeting = m.meeting and i.item = m.item
                where v.meeting = @meeting and v.vote = @vote and exists (select 1 from inbox where position = @position)
                """,
                new { position = recorded.Position, subject = Subject, result, part = PartOf(vote), at = recorded.Time.ToUnixTimeMilliseconds(), meeting = Key, vote });
            Touch();
        }

        public void Remove(string part, int removed)
        {
            Run("update inbox_events set removed = @removed where part = @part and subject = @subject", new { part, subject = Subject, removed });
            TouchWhoKnows(part);
        }

        private static string TitleOf(AgendaItem item) =>
            item.BillNumber is { } number && !item.Text.Title.StartsWith(number, StringComparison.OrdinalIgnoreCase)
                ? $"{number}, {item.Text.Title}"
                : item.Text.Title;

        private void TouchWhoKnows(string part) => batch.TouchFound(
            "select distinct i.member from inbox i join inbox_events e on e.position = i.position and e.item = i.item where e.part = @key",
            part);

        private void Keep(string item, string part, string words, string by, object given, string version = "0") => Run(
            $"""
            insert into inbox_events (position, item, subject, by_name, words, part, version, at)
            select @position, {item}, @subject, {by}, {words}, {part}, {version}, @at where exists (select 1 from inbox where position = @position and item = {item})
            """, given);

        private void Touch() => batch.TouchFound("select member from inbox where position = cast(@key as bigint)", recorded.Position.ToString(System.Globalization.CultureInfo.InvariantCulture));
    }
}
