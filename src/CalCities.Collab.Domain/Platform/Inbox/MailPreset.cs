using CalCities.Collab.Notices;

namespace CalCities.Collab.Inbox;

/// <summary>One choice that sets every kind and every group. Hours, choices about the weekly email and the assistant stay.</summary>
/// <param name="Name">Its value in the form.</param>
public sealed record MailPreset(string Name, GroupMail Groups, bool HasDigest, ImmutableDictionary<InboxKind, MailWay> Ways)
{
    public static MailPreset Everything { get; } =
        new("everything", GroupMail.EveryPost, HasDigest: true, MailChoices.Usual.Ways.Add(InboxKind.Threads, MailWay.AtOnce));

    public static MailPreset WhatMatters { get; } = new("what-matters", GroupMail.Highlights, HasDigest: true, MailChoices.Usual.Ways);

    public static MailPreset Least { get; } =
        new("least", GroupMail.Nothing, HasDigest: false, MailChoices.Usual.Without(InboxKind.Threads).Without(InboxKind.Results).Ways);

    public MailChoices ApplyTo(MailChoices choices) => choices with { Ways = Ways, HasDigest = HasDigest };

    /// <param name="groups">What holds for each of the member's groups; null where the kinds decide.</param>
    public bool Matches(MailChoices choices, IEnumerable<GroupMail?> groups) =>
        choices.HasDigest == HasDigest && groups.All(level => (level ?? GroupMail.Nothing) == Groups)
        && Enum.GetValues<InboxKind>().All(kind => choices.WayOf(kind) == ApplyTo(choices).WayOf(kind));
}
