using System.IO.Compression;

namespace CalCities.Collab.Bills;

public sealed class RollCallMotionsTests
{
    [Theory]
    [InlineData("Do pass as amended and be re-referred to the Committee on [Rules]", RollCallKind.OnTheBill)]
    [InlineData("Be adopted. To Consent Calendar.", RollCallKind.OnTheBill)]
    [InlineData("That the Assembly amendments be concurred in", RollCallKind.OnTheBill)]
    [InlineData("SB 9 Primero Senate Third Reading By SEGUNDO, D.", RollCallKind.OnTheBill)]
    [InlineData("AB 9 Primero  Concurrence in Senate Amendments", RollCallKind.OnTheBill)]
    [InlineData("Assembly 3rd Reading AB9 Primero et al. By Tercero Urgency Clause", RollCallKind.OnTheBill)]
    [InlineData("Unfinished Business SB9 Tercero Concurrence", RollCallKind.OnTheBill)]
    [InlineData("Placed on suspense file", RollCallKind.Procedural)]
    [InlineData("Be re-referred to the Committee on [Health]", RollCallKind.Procedural)]
    [InlineData("AB 9 Primero Assembly Third Reading Amend By SEGUNDO Set #1 Motion to Lay on the Table", RollCallKind.Procedural)]
    [InlineData("AB 9 Primero Assembly Third Reading Amendment Set #1", RollCallKind.Procedural)]
    [InlineData("Senate 3rd Reading SB9 Tercero Reconsider", RollCallKind.Procedural)]
    [InlineData("AB 9 Primero Assembly Third Reading Previous Question", RollCallKind.Unknown)]
    [InlineData("Unfinished Business SB9 Tercero", RollCallKind.Unknown)]
    [InlineData("Do not pass", RollCallKind.Unknown)]
    [InlineData(null, RollCallKind.Unknown)]
    public void Only_a_known_form_is_a_vote_on_the_bill(string? motion, RollCallKind kind) =>
        Assert.Equal(kind, RollCallMotions.KindOf(motion));

    /// <summary>Collected by Jeffrey Lewis (MIT).</summary>
    [Fact]
    public void Of_the_real_roll_calls_of_a_session_less_than_one_in_a_hundred_is_unknown()
    {
        var folder = Repository.Shared("data", "votes_2021_2022");
        Assert.SkipWhen(folder is null, "../shared/data is absent.");
        using var zip = ZipFile.OpenRead(Path.Combine(folder, "caleg21-22.zip"));
        using var text = new StreamReader(zip.GetEntry("ca21-22desc.dat")!.Open());
        var motions = text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('\t')[5].Trim('`'));

        var kinds = motions.ToLookup(RollCallMotions.KindOf);

        Assert.Equal([43, 18_230, 1_706], Enum.GetValues<RollCallKind>().Select(kind => kinds[kind].Count()));
    }
}
