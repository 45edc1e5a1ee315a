using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;

namespace CalCities.Collab.LeagueYears;

/// <summary>What the other indexes forget: who was of which city and held which seat when, and in which year things were done.</summary>
internal sealed class YearIndex : IIndex
{
    private const long Never = long.MaxValue;

    public string Name => YearQueries.Index;
    public int Version => 2;
    public IReadOnlyList<string> Tables => ["year_homes", "year_seats", "year_posts", "year_thread_groups", "year_streams"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        var (key, position, at) = (recorded.Stream.Key, recorded.Position, recorded.Time.ToUnixTimeMilliseconds());
        if (recorded.Event is ThreadEvent)
            AddStream(California.Day(recorded.Time));
        switch (recorded.Event)
        {
            case MemberEvent.Joined e:
                // A meeting that is entered from paper can be older than the account.
                AddHome(Profile.HomeOf(e.HomeId, e.City), since: 0);
                break;
            case MemberEvent.Described e:
                batch.Run("update year_homes set until = @at where member = @key and until = @Never", new { key, at, Never });
                AddHome(Profile.HomeOf(e.HomeId, e.City), since: at);
                break;

            case GroupEvent.SeatFilled e:
                Fill(e.Member, e.Role);
                break;
            case GroupEvent.Appointed e:
                Fill(e.Member, e.Role);
                break;
            case GroupEvent.SeatVacated e:
                Vacate(e.Member);
                break;
            case GroupEvent.Merged or GroupEvent.Retired:
                batch.Run("update year_seats set until = @at where group_slug = @key and until = @Never", new { key, at, Never });
                break;

            case ThreadEvent.Opened e:
                AddGroup(e.Group);
                break;
            case ThreadEvent.Moved e:
                AddGroup(e.Group);
                break;
            case ThreadEvent.Posted e:
                AddPost(e.Post);
                break;
            case ThreadEvent.Withdrawn e:
                Mark(e.Post, "removed = 1");
                break;
            case ThreadEvent.Hidden e:
                Mark(e.Post, "removed = 1");
                break;
            case ThreadEvent.Unhidden e:
                Mark(e.Post, "removed = 0");
                break;
            case ThreadEvent.TextWithheld e:
                Mark(e.Post, "withheld = 1");
                break;
            case ThreadEvent.TextReleased e:
                Mark(e.Post, "withheld = 0");
                break;

            case PositionEvent.Resolved e:
                AddStream(California.Day(e.At));
                break;
            case PositionEvent.DecisionEntered e:
                AddStream(e.Day);
                break;
            case PositionEvent.Imported { Day: { } day }:
                AddStream(day);
                break;
            case PositionEvent.Imported or PositionEvent.TakenUnderPolicy or ElectionEvent.Finished:
                AddStream(California.Day(recorded.Time));
                break;
        }

        void AddHome(CityId? city, long since) => batch.Run(
            "insert into year_homes (member, position, city, since, until) values (@key, @position, @city, @since, @Never)",
            new { key, position, city = city?.Value ?? "", since, Never });

        void Fill(MemberId member, Role role)
        {
            Vacate(member);
            batch.Run(
                """
                insert into year_seats (group_slug, member, position, role, since, until)
                values (@key, @member, @position, @role, @at, @Never)
                """, new { key, member = member.Value, position, role = (long)role, at, Never });
        }

        void Vacate(MemberId member) => batch.Run(
            "update year_seats set until = @at where group_slug = @key and member = @member and until = @Never",
            new { key, member = member.Value, at, Never });

        void AddGroup(GroupId group) => batch.Run(
            "insert into year_thread_groups (thread, group_slug) values (@key, @slug) on conflict (thread, group_slug) do nothing",
            new { key, slug = group.Value });

        void AddPost(PostId post) => batch.Run(
            """
            insert into year_posts (thread, post, year, city)
            values (@key, @post, @year, coalesce((select city from year_homes where member = @author and until = @Never), ''))
            """,
            new { key, post = post.Value, year = California.Day(recorded.Time).Year, author = recorded.Actor.Member?.Value ?? "", Never });

        void Mark(PostId post, string change) =>
            batch.Run($"update year_posts set {change} where thread = @key and post = @post", new { key, post = post.Value });

        void AddStream(DateOnly day) => batch.Run(
            "insert into year_streams (year, stream) values (@year, @stream) on conflict (year, stream) do nothing",
            new { year = day.Year, stream = recorded.Stream.ToString() });
    }
}
