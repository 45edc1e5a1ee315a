namespace CalCities.Collab.Members;

/// <summary>Who has an account, with name, office and city, for rosters, the directory and names. Topics: "members/all", and "members/{city}" for a city's officials.</summary>
internal sealed class MemberIndex : IIndex
{
    public string Name => "members";
    public int Version => 7;
    public IReadOnlyList<string> Tables => ["members_list"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        var member = recorded.Stream.Key;
        switch (recorded.Event)
        {
            case MemberEvent.Joined e:
                batch.Run(
                    """
                    insert into members_list (member, office, city, duty, city_slug) values (@member, @office, @city, @duty, @slug)
                    on conflict (member) do update set office = excluded.office, city = excluded.city, duty = excluded.duty, city_slug = excluded.city_slug
                    """, new { member, office = e.Office, city = e.City, duty = (int)e.Duty, slug = Profile.HomeOf(e.HomeId, e.City)?.Value });
                FoundBy($"{e.Office} {e.City} {e.HomeId}");
                Touch(Profile.HomeOf(e.HomeId, e.City)?.Value);
                break;

            case MemberEvent.Described e:
                batch.Run("update members_list set former_city = city_slug where member = @member", new { member });
                batch.TouchFound("select coalesce(former_city, 'all') from members_list where member = @key", member);
                batch.Run("update members_list set name = @name, office = @office, city = @city, duty = @duty, city_slug = @slug where member = @member",
                    new { member, name = e.Name, office = e.Office, city = e.City, duty = (int)e.Duty, slug = Profile.HomeOf(e.HomeId, e.City)?.Value });
                FoundBy($"{e.Name} {e.Office} {e.City} {e.HomeId}");
                Touch(Profile.HomeOf(e.HomeId, e.City)?.Value);
                break;

            case MemberEvent.Sits e:
                batch.Run("update members_list set body = @body, body_city = @city where member = @member",
                    new { member, body = e.Body.Name, city = e.Body.City.Value });
                TouchHome();
                break;

            case MemberEvent.Rose:
                batch.Run("update members_list set body = null, body_city = null where member = @member", new { member });
                TouchHome();
                break;

            case MemberEvent.Merged e:
                batch.Run("update members_list set merged_into = @into, has_left = 0 where member = @member",
                    new { member, into = e.Into.Value });
                Touch(null);
                break;

            case MemberEvent.LeftOffice or MemberEvent.LeavingUndone:
                batch.Run("update members_list set has_left = @hasLeft where member = @member",
                    new { member, hasLeft = recorded.Event is MemberEvent.LeftOffice ? 1 : 0 });
                TouchHome();
                break;

            case MemberEvent.Suspended or MemberEvent.Reinstated:
                batch.Run("update members_list set suspended = @suspended, merged_into = null, has_left = 0 where member = @member",
                    new { member, suspended = recorded.Event is MemberEvent.Suspended ? 1 : 0 });
                TouchHome();
                break;
        }

        void FoundBy(string text) =>
            batch.Run("update members_list set words = @words where member = @member", new { member, words = SearchText.Of(text) });

        void TouchHome()
        {
            batch.TouchFound("select coalesce(city_slug, 'all') from members_list where member = @key", member);
            Touch(null);
        }

        void Touch(string? slug)
        {
            batch.Touch("all");
            if (slug is not null)
                batch.Touch(slug);
        }
    }
}
