using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Following;
using CalCities.Collab.Notices;
using static CalCities.Collab.Inbox.NoticeSql;

namespace CalCities.Collab.Inbox;

/// <summary>Turns one event's notice actions into statements.</summary>
internal sealed class NoticeWriter(Recorded<object> recorded, IndexBatch batch, NoticeStarts starts)
{
    private const string KeyWasTold = "exists (select 1 from inbox_told where path = @path and scope = @scope)";

    private const string TopicHasState = "exists (select 1 from inbox_told where path = @topic and scope = @scope and state = @state)";

    private const string TopicsInState = "select 1 from inbox_told where scope = @scope and state = @state";

    /// <summary>Each list that an event tells gets this many numbers, above those of the event's other notices.</summary>
    private const int NumbersPerList = 100_000;

    private static readonly string IsAtPath = IsAtOrBelow("path", "@path");

    private int number, listsTold;

    public void Write(NoticeAction action)
    {
        if (action.OnlyWith is { } newer && !starts.Covers(newer, recorded.Position))
            return;
        switch (action)
        {
            case NoticeAction.Notify tell:
                Notify(tell);
                break;
            case NoticeAction.Save save:
                Save(save);
                break;
            case NoticeAction.NotifySaved tell:
                NotifySaved(tell);
                break;
            case NoticeAction.Revise revise:
                Change(revise.Subject, revise.Key, "excerpt = @text", revise.Excerpt);
                break;
            case NoticeAction.Relabel relabel:
                Relabel(relabel);
                break;
            case NoticeAction.Retract { From: { } members } retract:
                RetractFrom(members, PathOf(retract.Subject, retract.Key));
                break;
            case NoticeAction.Retract retract:
                Retract(retract.Subject, retract.Key);
                break;
            case NoticeAction.Withdraw withdraw:
                Withdraw(withdraw);
                break;
            case NoticeAction.Expire expire:
                // Nothing past due is sent.
                batch.Run($"update inbox_notices set due = 0 where {IsAtPath} and position < @position and type <> @spared",
                    new { path = PathOf(expire.Subject, expire.Key), position = recorded.Position, spared = expire.Except?.Name ?? "" });
                break;
            case NoticeAction.Done done:
                MarkDone(done);
                break;
            case NoticeAction.Restore restore:
                Restore(restore.Subject, restore.Key);
                break;
            case NoticeAction.Join join:
                Join(join);
                break;
            case NoticeAction.Leave leave:
                Leave(leave);
                break;
            default:
                throw new UnreachableException($"No statement for {action.GetType().Name}.");
        }
    }

    private static string PathOf(SubjectId subject, string key) => key.Length == 0 ? subject.Value : $"{subject}/{key}";

    private void Notify(NoticeAction.Notify tell)
    {
        var notice = tell.Notice;
        var topic = tell.Once?.Topic is { } known ? PathOf(notice.Subject, known.Path) : "";
        var sql = new NoticeSql(new
        {
            position = recorded.Position,
            number = number++,
            item = tell.Item,
            actor = tell.IncludesActor ? "" : recorded.Actor.Member?.Value ?? "",
            path = PathOf(notice.Subject, notice.Key),
            scope = tell.Once?.Scope ?? "",
            claim = tell.Claim,
            topic,
            vaguerTopic = topic[..Math.Max(0, topic.LastIndexOf('/'))],
            state = tell.Once?.Topic?.State ?? "",
        });
        if (tell.Claim is not null)
            NotifyClaim(tell, sql);
        else if (!tell.To.IsNobody && starts.Covers(notice.Type, recorded.Position))
            Deliver(tell, sql);
        if (tell.Once is not null)
            Remember(notice, tell.Once, sql);
    }

    private void Deliver(NoticeAction.Notify tell, NoticeSql sql)
    {
        AddAudience(tell, sql);
        Store(tell);
    }

    private void AddAudience(NoticeAction.Notify tell, NoticeSql sql)
    {
        var isNews = tell.Once is not null && tell.Notice.Key.Length > 0 ? $"and not {KeyWasTold}" : "";
        if (tell.Once?.Topic is not null)
            isNews += $" and not exists ({TopicsInState} and ({IsAtOrBelow("path", "@topic")} or path = @vaguerTopic))";
        if (tell is { Claim: not null, Once: null })
            isNews = $"and {ClaimIsNew}";
        AddRecipients($"({sql.Members(tell.To)}) audience where member <> @actor {isNews}", sql);
    }

    private void AddRecipients(string source, NoticeSql sql) =>
        batch.Run(
            $"""
            insert into inbox (position, member, item, notice)
            select distinct @position, member, @item, @number from {source}
            on conflict (position, member, item) do update set fallback = excluded.notice
            where inbox.fallback < 0 and inbox.notice <> excluded.notice
            """, sql.Parameters);

    /// <summary>A new claim is stored even if nobody gets it, so that repeating it tells nobody later.</summary>
    private void Store(NoticeAction.Notify tell)
    {
        var notice = tell.Notice;
        const string Recipients = "from inbox where position = @position and @number in (notice, fallback)";
        var values = new
        {
            position = recorded.Position,
            number = number - 1,
            claim = tell.Claim,
            type = notice.Type.Name,
            kind = (int)notice.Type.Kind,
            subject = notice.Subject.Value,
            path = PathOf(notice.Subject, notice.Key),
            readKey = InboxRow.ReadKeyOf(notice, recorded.Position),
            title = notice.Title,
            sentence = notice.Sentence,
            excerpt = notice.Excerpt,
            address = notice.Address,
            groupSlug = notice.Group?.Value,
            groupOnly = notice.IsForGroupOnly ? 1 : 0,
            due = notice.Due?.ToUnixTimeMilliseconds(),
            version = recorded.Version,
            at = recorded.Time.ToUnixTimeMilliseconds(),
        };
        batch.Run(
            $"""
            insert into inbox_notices (position, number, type, subject, path, read_key, title, sentence, excerpt, address,
                group_slug, group_only, due, version, at, claim)
            select @position, @number, @type, @subject, @path, @readKey, @title, @sentence, @excerpt, @address,
                @groupSlug, @groupOnly, @due, @version, @at, @claim
            where exists (select 1 {Recipients}) {(tell is { Claim: not null, Once: null } ? $"or {ClaimIsNew}" : "")}
            """, values);
        if (notice.Type.IsEmailOnly)
            return;
        batch.Run(
            $"""
            insert into inbox_entries (member, read_key, kind, position) select member, @readKey, @kind, @position {Recipients}
            on conflict (member, read_key) do update set position = excluded.position
            """, values);
        batch.TouchFound(
            "select member from inbox where position = cast(@key as bigint)", recorded.Position.ToString(CultureInfo.InvariantCulture));
    }

    private void Save(NoticeAction.Save save)
    {
        var notice = save.Notice;
        var values = new
        {
            list = save.List,
            subject = notice.Subject.Value,
            until = save.Until.ToUnixTimeMilliseconds(),
            type = notice.Type.Name,
            path = PathOf(notice.Subject, notice.Key),
            title = notice.Title,
            sentence = notice.Sentence,
            excerpt = notice.Excerpt,
            address = notice.Address,
            groupSlug = notice.Group?.Value,
            groupOnly = notice.IsForGroupOnly ? 1 : 0,
            due = notice.Due?.ToUnixTimeMilliseconds(),
            at = recorded.Time.ToUnixTimeMilliseconds(),
        };
        batch.Run("delete from inbox_saved where list = @list and (subject = @subject or until <= @at)", values);
        batch.Run(
            """
            insert into inbox_saved (list, subject, until, type, path, title, sentence, excerpt, address, group_slug, group_only, due)
            values (@list, @subject, @until, @type, @path, @title, @sentence, @excerpt, @address, @groupSlug, @groupOnly, @due)
            """, values);
    }

    /// <summary>The inbox doesn't list these notices, so they need no entry and no read key.</summary>
    private void NotifySaved(NoticeAction.NotifySaved tell)
    {
        var sql = new NoticeSql(new
        {
            list = tell.List,
            position = recorded.Position,
            first = ++listsTold * NumbersPerList,
            version = recorded.Version,
            at = recorded.Time.ToUnixTimeMilliseconds(),
        });
        var members = sql.Members(tell.To);
        batch.Run(
            $"""
            insert into inbox_notices (position, number, type, subject, path, read_key, title, sentence, excerpt, address,
                group_slug, group_only, due, version, at)
            select @position, @first + row_number() over (order by due, subject), type, subject, path, '', title, sentence, excerpt,
                address, group_slug, group_only, due, @version, @at
            from inbox_saved where list = @list and until > @at and exists ({members})
            """, sql.Parameters);
        batch.Run(
            $"""
            insert into inbox (position, member, item, notice)
            select distinct n.position, audience.member, n.number, n.number from inbox_notices n cross join ({members}) audience
            where n.position = @position and n.number > @first and n.source_position is null
            """, sql.Parameters);
    }

    /// <summary>A source that only repeats its key says nothing new about the topic.</summary>
    private void Remember(Notice notice, ToldOnce once, NoticeSql sql)
    {
        const string SetState = "on conflict (path, scope) do update set state = excluded.state";
        var isNewKey = notice.Key.Length > 0 ? $"not {KeyWasTold}" : "1 = 1";
        if (once.Implies is { } implied)
        {
            var (path, state) = (sql.Value(PathOf(notice.Subject, implied.Path)), sql.Value(implied.State));
            batch.Run($"insert into inbox_told select {path}, @scope, {state} where not {TopicHasState} {SetState}", sql.Parameters);
        }

        if (once.Topic is not null)
        {
            batch.Run($"delete from inbox_told where path = @vaguerTopic and scope = @scope and {isNewKey}", sql.Parameters);
            batch.Run(
                $"""
                insert into inbox_told select @topic, @scope, @state
                where {isNewKey} and not exists ({TopicsInState} and {IsAtOrBelow("path", "@topic")}) {SetState}
                """, sql.Parameters);
        }

        if (notice.Key.Length > 0)
            batch.Run("insert into inbox_told values (@path, @scope, '') on conflict (path, scope) do nothing", sql.Parameters);
    }

    private void Change(SubjectId subject, string key, string assignment, string text = "")
    {
        var path = PathOf(subject, key);
        batch.Run($"update inbox_notices set {assignment} where {IsAtPath}", new { path, text });
        TouchRecipientsOf(path);
    }

    private void Relabel(NoticeAction.Relabel to)
    {
        batch.Run(
            $"""
            update inbox_notices set sentence = replace(sentence, '“' || title || '”', @quoted), title = @Title, group_only = @groupOnly
            where {IsAtPath}
            """, new { path = to.Subject.Value, to.Title, quoted = $"“{to.Title}”", groupOnly = to.IsForGroupOnly ? 1 : 0 });
        if (to.Group is { } group)
            batch.Run($"update inbox_notices set group_slug = @slug where {IsAtPath}", new { path = to.Subject.Value, slug = group.Value });
        TouchRecipientsOf(to.Subject.Value);
    }

    private void Retract(SubjectId subject, string key)
    {
        Change(subject, key, "retracted = 1");
        ForgetTold(PathOf(subject, key));
    }

    private void ForgetTold(string path) => batch.Run($"delete from inbox_told where {IsAtPath}", new { path });

    private void RetractFrom(Audience members, string path)
    {
        if (members.IsNobody)
            return;
        var sql = new NoticeSql(new { path });
        batch.Run(
            $"""
            update inbox set notice = fallback, fallback = -1
            where (position, notice) in (select position, number from inbox_notices where {IsAtPath})
                and member in ({sql.Members(members)})
            """, sql.Parameters);
        TouchRecipientsOf(path);
    }

    private void MarkDone(NoticeAction.Done done)
    {
        batch.Run(
            $"""
            update inbox set done = 1
            where member = @member and position < @position
                and (position, notice) in (select position, number from inbox_notices where {IsAtPath})
            """, new { member = done.By.Value, position = recorded.Position, path = PathOf(done.Subject, done.Key) });
        batch.Touch(done.By.Value);
    }

    private void TouchRecipientsOf(string path) => batch.TouchFound(
        $"select distinct member from inbox where position in (select position from inbox_notices where {IsAtOrBelow("path", "@key")})",
        path);

    private void Join(NoticeAction.Join join)
    {
        if (join.Who.IsNobody)
            return;
        var sql = new NoticeSql(new { path = join.Audience.Path });
        batch.Run(
            $"""
            insert into inbox_audiences (path, member) select distinct @path, member from ({sql.Members(join.Who)}) joining where 1 = 1
            on conflict (path, member) do nothing
            """, sql.Parameters);
    }

    private void Leave(NoticeAction.Leave leave)
    {
        var sql = new NoticeSql(new { path = leave.UnlessTold is { } told ? PathOf(told.Subject, told.Key) : "", scope = "" });
        var condition = IsAtOrBelow("path", sql.Value(leave.Audience.Path));
        if (leave.Who is not null)
            condition += $" and member in ({sql.Members(leave.Who)})";
        if (leave.UnlessTold is not null)
            condition += $" and not {KeyWasTold}";
        batch.Run($"delete from inbox_audiences where {condition}", sql.Parameters);
    }

    /// <summary>An event's copies are numbered from here, above its other notices and its lists.</summary>
    private const int FirstCopy = 1_000_000_000;

    private const string IsCurrent = "retracted = 0 and replaced = 0";

    private const string ClaimIsNew =
        $"""
        not exists (select 1 from inbox_notices
            where path = @path and {IsCurrent} and withdrawal = 0 and claim = @claim and position <> @position)
        """;

    private const string SaysOtherwise = "(withdrawal = 1 or claim is null or claim <> @claim)";

    private const string WhoHadAnother =
        $"""
        select i.member from inbox_notices n cross join inbox i
        where path = @path and {IsCurrent} and {SaysOtherwise} and i.position = n.position and i.notice = n.number
        """;

    private void NotifyClaim(NoticeAction.Notify tell, NoticeSql sql)
    {
        var hasBegun = starts.Covers(tell.Notice.Type, recorded.Position);
        if (hasBegun && !tell.To.IsNobody)
            AddAudience(tell, sql);
        if (hasBegun && starts.CoversCorrections(recorded.Position))
            AddEarlierRecipients(tell, sql);
        batch.Run($"update inbox_notices set replaced = 1 where path = @path and (retracted = 1 or {SaysOtherwise})", sql.Parameters);
        Store(tell);
    }

    private void AddEarlierRecipients(NoticeAction.Notify tell, NoticeSql sql)
    {
        if (!tell.IsUpdate)
            SetWrong(true, "path = @path and claim <> @claim", sql.Parameters);
        batch.Run("update inbox_notices set wrong = 0 where path = @path and claim = @claim and wrong = 1", sql.Parameters);
        AddRecipients($"({WhoHadAnother}) earlier where 1 = 1", sql);
        var corrects = tell.IsUpdate ? "corrects" : $"case when member in ({WhoHadAnother} and wrong = 1) then 1 else corrects end";
        batch.Run(
            $"""
            update inbox set replaces = 1, corrects = {corrects} where position = @position and item = @item and member in ({WhoHadAnother})
            """, sql.Parameters);
    }

    private void Withdraw(NoticeAction.Withdraw withdraw)
    {
        var (subject, key) = withdraw;
        if (!starts.CoversCorrections(recorded.Position))
        {
            Retract(subject, key);
            return;
        }

        var path = PathOf(subject, key);
        SetWrong(true, IsAtPath, new { path });
        if (withdraw.IncludesEarlier)
            batch.Run($"update inbox_notices set wrong = 1 where {IsAtPath}", new { path });
        ReplaceWithCopies(path, asWithdrawals: true);
        ForgetTold(path);
        TouchRecipientsOf(path);
    }

    private void Restore(SubjectId subject, string key)
    {
        var path = PathOf(subject, key);
        Change(subject, key, "retracted = 0");
        SetWrong(false, IsAtPath, new { path });
        ReplaceWithCopies(path, asWithdrawals: false);
    }

    /// <summary>Marks the current notices that meet a condition, and earlier ones that claimed the same.</summary>
    private void SetWrong(bool isWrong, string condition, object values) => batch.Run(
        $"""
        update inbox_notices set wrong = {(isWrong ? "1" : "0")}
        where {condition} and (path, claim) in (select path, claim from inbox_notices where {condition} and {IsCurrent})
        """, values);

    /// <summary>
    /// Turns notices into withdrawals, or withdrawals back into notices. A copy keeps its type and group, and so its readers. It has this
    /// event's position, so it is unread and the channels see it.
    /// </summary>
    private void ReplaceWithCopies(string path, bool asWithdrawals)
    {
        var values = new
        {
            path,
            FirstCopy,
            withdrawal = asWithdrawals ? 1 : 0,
            position = recorded.Position,
            version = recorded.Version,
            at = recorded.Time.ToUnixTimeMilliseconds(),
        };
        var isSource = $"{IsAtPath} and {IsCurrent} and withdrawal <> @withdrawal";
        // The read key of a notice that stands alone ends in its position.
        batch.Run(
            $"""
            insert into inbox_notices (position, number, read_key, type, subject, path, title, sentence, excerpt, address,
                group_slug, group_only, due, version, at, claim, wrong, withdrawal, source_position, source_number)
            select @position,
                row_number() over (order by position, number)
                    + (select coalesce(max(number), @FirstCopy) from inbox_notices where position = @position and number > @FirstCopy),
                case when read_key = rtrim(read_key, '0123456789') then read_key
                    else rtrim(read_key, '0123456789') || cast(@position as text) end,
                type, subject, path, title, sentence, excerpt, address,
                group_slug, group_only, nullif(due, 0), @version, @at, claim, wrong, @withdrawal, position, number
            from inbox_notices where {isSource}
            """, values);

        const string Tables = "inbox_notices n cross join inbox_notices s cross join inbox i";
        var hadSource =
            $"""
            n.position = @position and n.number > @FirstCopy and {IsAtOrBelow("n.path", "@path")}
                and s.position = n.source_position and s.number = n.source_number and s.replaced = 0
                and i.position = s.position and i.notice = s.number
            """;
        batch.Run(
            $"""
            insert into inbox (position, member, item, notice, replaces)
            select @position, i.member, n.number, n.number, 1 from {Tables} where {hadSource}
            """, values);
        batch.Run(
            $"""
            insert into inbox_entries (member, read_key, kind, position)
            select distinct i.member, n.read_key, e.kind, @position from {Tables} cross join inbox_entries e
            where {hadSource} and e.member = i.member and e.read_key = s.read_key
            on conflict (member, read_key) do update set position = excluded.position
            """, values);
        batch.Run($"update inbox_notices set replaced = 1 where {isSource}", values);
    }
}

// Claims and withdrawals. A replaced notice stays in the tables, hidden, since SentNotices compares new ones with it.
