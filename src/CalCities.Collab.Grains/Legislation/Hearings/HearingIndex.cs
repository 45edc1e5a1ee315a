using System.Globalization;
using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Hearings;

/// <summary>Hearings by day and by bill, and which bills matter to someone here. Topics: <see cref="HearingQueries"/>.</summary>
internal sealed class HearingIndex(IEventStore store, Kinds kinds) : IIndex
{
    public const string AnyHearing = "all";

    public const string LetterRules = "letter-rules";

    /// <summary>Minds a bill as no member can be called.</summary>
    public const string League = "";

    /// <summary>Minds the bills on which the league has had a position that asks for letters.</summary>
    public const string Letters = "*";

    private readonly ViewCache views = new(store, kinds);

    public string Name => "hearings";

    public int Version => 12;

    public IReadOnlyList<string> Tables => ["hearings_list", "hearing_bills", "hearing_reports", "hearing_minded", "letter_rules"];

    public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var recorded in events)
        {
            List(recorded, batch);
            if (recorded.Event is not HearingEvent happened)
                continue;
            var view = await views.After<HearingView, HearingEvent>(recorded.With(happened), cancel);
            foreach (var bill in view.BillsAffectedBy(happened))
                SaveOutcome(recorded.Stream.Key, view.Find(bill)!, batch);
        }
    }

    /// <summary>The Legislature's record may name a bill that no list had.</summary>
    private static void SaveOutcome(string hearing, BillHeard heard, IndexBatch batch)
    {
        var outcome = heard.ConfirmedOutcome() is { } one
            ? JsonSerializer.Serialize(one with { Roll = null, Votes = [] }, Kinds.Json)
            : null;
        var (standing, finished) = ((int)heard.Status, heard.IsFinished() ? 1 : 0);
        batch.Run(
            """
            insert into hearing_bills (hearing, bill, number, standing, listed, outcome, finished)
            values (@hearing, @bill, @number, 0, 0, @outcome, @finished)
            on conflict (hearing, bill) do update set outcome = excluded.outcome, finished = excluded.finished, standing = @standing
            """, new { hearing, bill = heard.Bill.Value, number = heard.Number, outcome, standing, finished });
        batch.Touch(AnyHearing);
        batch.Touch($"bill/{heard.Bill}");
    }

    private static void List(Recorded<object> recorded, IndexBatch batch)
    {
        switch (recorded.Event)
        {
            case HearingEvent happened:
                Take(happened, recorded, batch);
                break;
            case CommitteeEvent.LetterRuleSet { Rule: var rule }:
                batch.Run(
                    """
                    insert into letter_rules (code, counts, number, hour, lists, page, year) values (@code, @counts, @number, @hour, @lists, @page, @year)
                    on conflict (code) do update set counts = excluded.counts, number = excluded.number, hour = excluded.hour, lists = excluded.lists, page = excluded.page, year = excluded.year
                    """, new { code = rule.Committee, counts = (int)rule.Day.Count, number = rule.Day.Number, hour = Minutes(rule.Hour), lists = (int)rule.Lists, page = rule.Page, year = rule.Year });
                batch.Touch(LetterRules);
                batch.Touch(AnyHearing);
                batch.TouchFound("select distinct 'bill/' || b.bill from hearing_bills b join hearings_list h on h.id = b.hearing where h.code = @key", rule.Committee);
                break;
            case PositionEvent.Untracked or PositionEvent.PassedOn { Copy: not null }:
                Unmind(recorded.Stream.Key, League);
                Unmind(recorded.Stream.Key, Letters);
                break;
            case PositionEvent.Summarized:
                break;
            // Every bill's end is told to its position, also where nobody ever said anything of it.
            case PositionEvent said and not (PositionEvent.TierSet { Tier: null } or PositionEvent.Concluded { Asked: null } or PositionEvent.Resumed):
                Mind(recorded.Stream.Key, League);
                if (PositionFact.Asks(MayHold(said)?.Position))
                    Mind(recorded.Stream.Key, Letters);
                break;
            case FollowingEvent.Followed { Subject: { Type: SubjectId.Bill, Key: var bill } }:
                Mind(bill, recorded.Stream.Key);
                break;
            case FollowingEvent.Unfollowed { Subject: { Type: SubjectId.Bill, Key: var bill } }:
                Unmind(bill, recorded.Stream.Key);
                break;
        }

        void Unmind(string bill, string by)
        {
            batch.Run("delete from hearing_minded where bill = @bill and by = @by", new { bill, by });
            batch.Touch(AnyHearing);
        }

        void Mind(string bill, string by)
        {
            batch.Run("insert into hearing_minded (bill, by) values (@bill, @by) on conflict (bill, by) do nothing", new { bill, by });
            batch.Touch(AnyHearing);
        }
    }

    /// <summary>What may be the league's position from now on; which word is in force its own stream tells.</summary>
    private static MotionWords? MayHold(PositionEvent said) => said switch
    {
        PositionEvent.TakenUnderPolicy e => e.Words,
        PositionEvent.Inherited { Word: { Kind: PositionEntryKind.UnderPolicy } or { By.Power: GroupPower.Decides } } e => e.Word.Words,
        PositionEvent.Imported e => e.Words,
        PositionEvent.Resolved { By.Power: GroupPower.Decides } e => e.Words,
        PositionEvent.DecisionEntered { By.Power: GroupPower.Decides } e => e.Words,
        _ => null,
    };

    private static void Take(HearingEvent happened, Recorded<object> recorded, IndexBatch batch)
    {
        var hearing = new HearingId(recorded.Stream.Key);
        var (id, at) = (hearing.Value, recorded.Time.ToUnixTimeMilliseconds());
        batch.Run("insert into hearings_list (id, day, code, version) values (@id, @day, @code, @version) on conflict (id) do update set version = excluded.version",
            new { id, day = Day(hearing.Day), code = hearing.Committee, version = recorded.Version });
        switch (happened)
        {
            case HearingEvent.Announced e:
                var first = e.Sittings.FirstOrDefault();
                batch.Run(
                    """
                    update hearings_list set name = case when @name = '' then name else @name end, clock = @clock, room = @room,
                        time_words = @time where id = @id
                    """, new { id, name = e.Committee, clock = Clock(e.Sittings), room = first?.Room ?? "", time = first?.Time ?? "" });
                break;
            case HearingEvent.Arranged { Words: var words }:
                batch.Run("update hearings_list set staff_time_words = @time where id = @id", new { id, time = words.Time });
                batch.Run("update hearings_list set staff_clock = @clock, staff_room = @room, cancelled = @cancelled, letters_due = @due where id = @id",
                    new { id, clock = words.Time.Length == 0 ? null : (int?)(Clock([new(words.Time, "", "")]) ?? -1), room = words.Room, cancelled = words.IsCancelled ? 1 : 0, due = words.LettersDue?.ToUnixTimeMilliseconds() });
                break;
            case HearingEvent.Listed e:
                foreach (var bill in e.Bills)
                    batch.Run(
                        """
                        insert into hearing_bills (hearing, bill, number, item, standing, moved_to, listed, told) values (@id, @bill, @number, @item, @standing, @movedTo, @listed, @told)
                        on conflict (hearing, bill) do update set item = coalesce(excluded.item, hearing_bills.item), standing = excluded.standing, moved_to = excluded.moved_to,
                            listed = case when @ofExtract = 1 then excluded.listed else hearing_bills.listed end,
                            told = case when hearing_bills.standing = excluded.standing and coalesce(hearing_bills.moved_to, '') = coalesce(excluded.moved_to, '') then coalesce(hearing_bills.told, excluded.told) else excluded.told end
                        """,
                        new
                        {
                            id,
                            bill = bill.Bill.Value,
                            number = bill.Number,
                            item = bill.Item,
                            standing = (int)bill.Now,
                            movedTo = bill.MovedTo is { } day ? Day(day) : null,
                            ofExtract = e.Source == ListSource.Extract ? 1 : 0,
                            listed = e.Source == ListSource.Extract && bill.Says == HearingStatus.Set ? 1 : 0,
                            told = at,
                        });
                break;
            case HearingEvent.Reported e:
                AddReport(e.Entry, e.Bill);
                break;
            case HearingEvent.ResultsReported e:
                foreach (var result in e.Results)
                    AddReport(result.Entry, result.Bill);
                break;
            case HearingEvent.Struck e:
                batch.Run("delete from hearing_reports where hearing = @id and entry = @entry", new { id, entry = e.Entry });
                break;
            default:
                return;   // no list shows it
        }

        batch.Touch(AnyHearing);
        batch.TouchFound("select 'bill/' || bill from hearing_bills where hearing = @key", id);

        void AddReport(int entry, BillId bill) => batch.Run(
            "insert into hearing_reports (hearing, entry, bill, at) values (@id, @entry, @bill, @at)",
            new { id, entry, bill = bill.Value, at });
    }

    public static string Day(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>When the first sitting begins that has an hour, in minutes since midnight.</summary>
    private static int? Clock(ImmutableArray<Sitting> sittings) =>
        sittings.Select(sitting => HearingClock.In(sitting.Time)).Min() is { } time ? Minutes(time) : null;

    private static int Minutes(TimeOnly time) => (time.Hour * 60) + time.Minute;
}
