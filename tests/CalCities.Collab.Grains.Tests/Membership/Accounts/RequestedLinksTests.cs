namespace CalCities.Collab.Accounts;

/// <summary>Someone requests a member's sign-in link again and again, and she uses none.</summary>
[Quick]
public sealed class RequestedLinksTests
{
    private static readonly DateTimeOffset Noon = new(2026, 11, 23, 12, 0, 0, TimeSpan.Zero);

    private readonly List<IssuedEntry> mailbox = [];
    private Entries entries = new();

    [Theory]
    [InlineData(false, 10, 16)]
    [InlineData(true, 1, 2)]
    public void She_gets_few_emails_and_the_newest_always_works(bool isShort, int inOneDay, int inTwoDays)
    {
        for (var minute = 0; minute < 48 * 60; minute += 5)
        {
            var now = Noon.AddMinutes(minute);
            if (minute == 24 * 60)
                Assert.Equal(inOneDay, mailbox.Count);
            Request(now, isShort);
            Assert.Equal(EntryState.Good, entries.Look(mailbox[^1].Secret, now).State);
        }

        Assert.Equal(inTwoDays, mailbox.Count);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void Signing_in_or_ending_her_links_lets_her_request_ordinary_ones_again(bool isEnded)
    {
        for (var i = 0; i < Entries.UnusedLinksADay + 2; i++)
            Request(Noon);
        Assert.Equal(Entries.UnusedLinksADay + 1, mailbox.Count);
        var later = Noon.AddMinutes(1);

        entries = isEnded ? entries.EndAll() : entries.Use(mailbox[0].Secret, later).After;
        Request(later);

        Assert.Equal(later.AddMinutes(30), mailbox[^1].Ends);
    }

    [Fact]
    public void Staff_can_still_invite_her()
    {
        for (var i = 0; i < Entries.MailsAnHour; i++)
            Request(Noon);

        Assert.NotNull(entries.Issue(EntryKind.Invitation, "staff", Noon));
    }

    private void Request(DateTimeOffset now, bool isShort = false)
    {
        if (entries.Request("mayor", now, isShort) is not var (after, issued))
            return;
        entries = after;
        mailbox.Add(issued);
    }
}
