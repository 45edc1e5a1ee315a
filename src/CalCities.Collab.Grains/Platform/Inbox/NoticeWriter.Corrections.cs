using CalCities.Collab.Following;
using CalCities.Collab.Notices;
using static CalCities.Collab.Inbox.NoticeSql;

namespace CalCities.Collab.Inbox;

// Claims and withdrawals. A replaced notice stays in the tables, hidden, since SentNotices compares new ones with it.
internal sealed partial class NoticeWriter
{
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

    private void TellClaim(NoticeAction.Tell tell, NoticeSql sql)
    {
        var hasBegun = starts.Covers(tell.Notice.Type, recorded.Position);
        if (hasBegun && !tell.To.IsNobody)
            AddAudience(tell, sql);
        if (hasBegun && starts.CoversCorrections(recorded.Position))
            AddEarlierRecipients(tell, sql);
        batch.Run($"update inbox_notices set replaced = 1 where path = @path and (retracted = 1 or {SaysOtherwise})", sql.Parameters);
        Store(tell);
    }

    private void AddEarlierRecipients(NoticeAction.Tell tell, NoticeSql sql)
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
