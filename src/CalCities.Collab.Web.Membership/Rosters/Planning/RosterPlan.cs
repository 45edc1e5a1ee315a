using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>Who a person is, as a roster says it.</summary>
internal sealed record PersonState(string? Name, string Office, string? City, Duty Duty, string? Body, bool IsSuspended = false)
{
    /// <summary>The id of the city where its name doesn't tell it; see <see cref="Profile.HomeId"/>.</summary>
    public CityId? HomeId { get; init; }

    [JsonIgnore]
    public CityId? Home => Profile.HomeOf(HomeId, City);

    /// <summary>The city of their council or commission, where that isn't their own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CityId? BodyCity { get; init; }

    [JsonIgnore]
    public LocalBody? Seat => Body is { } body && (BodyCity ?? Home) is { } city ? new(city, body) : null;

    [JsonIgnore]
    public string DisplayName => string.Join(", ", new[] { Name, Office, City }.OfType<string>());

    public static PersonState Of(MemberRow row) => new(row.Name, row.Office, row.City, row.Duty, row.Body, row.IsSuspended) { HomeId = row.Home?.UnlessOf(row.City) };
}

/// <summary>A person who is new (no Before) or described differently.</summary>
internal sealed record PersonChange(int Line, MemberId Member, string? Email, string? EmailBefore, PersonState? Before, PersonState After)
{
    [JsonIgnore]
    public bool IsNewAddress => Email is not null && !Email.Equals(EmailBefore, StringComparison.OrdinalIgnoreCase);

    /// <summary>They have another office or city.</summary>
    [JsonIgnore]
    public bool HasMoved => Before is { } before && (before.Home != After.Home || !LocalSeat.IsSameOffice(before.Office, After.Office));

    /// <summary>A new address, or the same one with other capitals.</summary>
    [JsonIgnore]
    public bool WritesAddress => Email is not null && Email != EmailBefore;

    /// <summary>What stands against someone who would make this change or take it back: whoever sets the address of an admin can come in as them.</summary>
    public Refusal? Validate(Profile by) =>
        Before?.Duty == Duty.Admin || After.Duty == Duty.Admin ? MemberRights.KeepAdmin.Validate(Relations.Of(by)) : null;
}

/// <summary>A seat as it is held; By and For as in the group.</summary>
internal sealed record SeatState(Role Role, string? By, string? For)
{
    /// <summary>See <see cref="Held.Counts"/>.</summary>
    [JsonIgnore]
    public bool Counts => new Held(Role, null, null).Counts;

    public static SeatState Of(Held held) => new(held.Role, held.By?.Value, held.AlternateFor?.Value);

    public Held ToHeld() => new(Role, By is null ? null : new Appointer(By), For is null ? null : new MemberId(For));
}

/// <summary>A seat that is filled (no Before), vacated (no After) or held differently, now or in the next term.</summary>
internal sealed record SeatChange(int Line, GroupId Group, string? Term, MemberId Member, SeatState? Before, SeatState? After);

/// <summary>All that an import changes, with what was there before, so that it can be taken back.</summary>
internal sealed record RosterPlan(ImmutableArray<PersonChange> People, ImmutableArray<SeatChange> Seats)
{
    public static RosterPlan None { get; } = new([], []);

    public bool IsEmpty => People.IsEmpty && Seats.IsEmpty;

    /// <summary>The same for the same changes: by it an import is held to what its preview showed.</summary>
    public string Fingerprint() => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(this, Kinds.Json)));

    /// <summary>People and seats backwards. Who was new is suspended, without duty or council: a member is never unmade.</summary>
    public RosterPlan Reversed() => new(
        [.. People.Select(change => change with
        {
            Before = change.After,
            After = change.Before ?? change.After with { IsSuspended = true, Duty = Duty.None, Body = null },
        })],
        [.. Seats.Select(change => change with { Before = change.After, After = change.Before })]);
}
