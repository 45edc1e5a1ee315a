using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>
/// All that goes into one packet, already cut to what its readers may see. Items are those with more to read than the agenda has.
/// </summary>
/// <param name="Foot">What stands at the foot of every page.</param>
/// <param name="Origin">What the addresses of its files begin with.</param>
public sealed record Packet(
    MeetingId Meeting, bool IsPublic, string Title, string Foot, ImmutableArray<string> Opening, Paper Agenda,
    ImmutableArray<PacketItem> Items, string Origin)
{
    /// <summary>The same for two packets exactly if they would read the same.</summary>
    public string Fingerprint() => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(
        new
        {
            Title,
            Foot,
            Opening,
            Agenda = Agenda.Title,
            Parts = Agenda.Parts.Cast<object>(),
            Items,
            Origin,
            Minutes = Items.Select(item => item.Minutes?.Parts.Cast<object>())
        })));
}

/// <summary>Lines stand right below the title, before the sections.</summary>
public sealed record PacketItem(
    int Number, string Title, ImmutableArray<string> Lines, ImmutableArray<PacketSection> Sections, ImmutableArray<PacketFile> Files,
    ImmutableArray<Attachment> Links)
{
    /// <summary>Those that the item is to approve.</summary>
    public Paper? Minutes { get; init; }
}

public sealed record PacketSection(string Heading, ImmutableArray<string> Paragraphs);

/// <summary>Address: where it is downloaded, without the origin.</summary>
public sealed record PacketFile(ItemFile File, string Label, string Address);
