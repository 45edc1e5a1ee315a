using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bills;

public sealed class BillSummaryTests : PagesOnAHub
{
    private static readonly BillId Bill = SomeBills.Number.Id;

    protected override Task Begin() => Do(Bill, new BillCommand.Observe(SomeBills.Observed));

    [Fact]
    public async Task Staffs_summary_stands_until_the_bill_is_about_something_else()
    {
        var staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await SignIn(staff);
        var page = Render<BillPage>(parameters => parameters.Add(one => one.Id, Bill.Value));

        Assert.IsType<Outcome.Recorded>(
            await Hub.Door.Execute(staff, PositionId.Of(Bill), new("summary"), new PositionCommand.Summarize("Pays for trees.")));
        await Shows(page, ".does", "Pays for trees. Staff summary");
        await Amend(98, "Street trees: grants.");
        await Shows(page, ".does", "Pays for trees. Staff summary of an earlier version");
        await Amend(97, "Gambling: sweepstakes.");
        await Shows(page, ".does");
    }

    private Task Amend(int order, string subject) => Do(Bill, new BillCommand.Observe(SomeBills.Observed with
    {
        AsOf = SomeBills.Observed.AsOf.AddDays(130 - order),
        Versions =
        [
            new($"20250AB9001{order}AMD", order, new(2025, 4, 100 - order), "Amended", subject,
                "Majority", false, true, false, false, false),
            .. SomeBills.Observed.Versions!.Value,
        ],
    }));
}

[Quick]
public sealed class ShortDigestTests
{
    [Theory]
    [InlineData("This bill would fund trees.", "Existing law plants none.", "This bill would fund trees.", "This bill would also prune.")]
    [InlineData("This measure would honor trees.", "Existing law is silent. This measure would honor trees.")]
    [InlineData("Trees are funded.", "Trees are funded.")]
    [InlineData("")]
    public void A_digest_is_read_from_where_it_turns_to_the_bill(string shown, params string[] digest) =>
        Assert.Equal(shown, ShortDigest.Of(digest));

    [Fact]
    public void A_long_one_ends_with_a_whole_word() =>
        Assert.Equal($"{string.Join(", ", Enumerable.Repeat("trees", 34))} …",
            ShortDigest.Of([string.Join(", ", Enumerable.Repeat("trees", 99))]));
}
