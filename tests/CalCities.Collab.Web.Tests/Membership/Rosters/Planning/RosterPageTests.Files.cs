using System.Text;
using CalCities.Collab.Front;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

/// <summary>What other programs do to a roster: encodings, salutations, and hidden parts.</summary>
public sealed partial class RosterPageTests
{
    [Theory]
    [InlineData("José Peña")]
    [InlineData("Ángel Lee")]
    [InlineData("ANA GARCÍA")]
    [InlineData("Zoë Müller")]
    [InlineData("Ana O’Brien")]
    [InlineData("Ramón Núñez")]
    public async Task A_Macs_accents_never_pass_without_a_question(string name) =>
        Assert.StartsWith("? This file's accents", Assert.Single(await league.Says(FromMac(name))), StringComparison.Ordinal);

    [Fact]
    public async Task Accents_that_make_sense_both_ways_are_asked_about()
    {
        Assert.Equal(
            ["? This file's accents can be read more than one way. Which spelling is right? [Sol’s] [Solís]"],
            await league.Says(FromMac("Ana Solís")));
        Assert.Equal(["Ana Solís, Mayor, Davis: new, a@x.example, on the council"], await league.Says(FromMac("Ana Solís"), "Solís"));
    }

    [Theory]
    [InlineData("Title,Position,City,Email\nMs.,Mayor,Davis,a@x.example")]
    [InlineData("Position,Title,City,Email\nMayor,Hon.,Davis,a@x.example")]
    public async Task A_title_that_is_a_salutation_leaves_the_office_to_Position(string text) => Assert.Equal(
        [Mayor, "~ The column “Position” is read as Office.", "~ The column “Title” is not kept."],
        (await league.Says(text)).Order(StringComparer.Ordinal));

    [Fact]
    public async Task A_problem_names_no_column_that_the_file_lacks() => Assert.Equal(
        ["! Line 2: A role needs a group. Name the group, or leave role and appointer empty."],
        await league.Says("Office,Role,City,Email\nMayor,chair,Davis,a@x.example"));

    [Fact]
    public async Task Hidden_rows_are_asked_about_and_hidden_sheets_and_columns_are_named()
    {
        var rows = SomeWorkbook.Rows("Email|Title|City", "a@x.example|Mayor|Davis", "b@x.example|Mayor|Lodi");
        rows = rows.Insert(rows.LastIndexOf("<row", StringComparison.Ordinal) + 4, " hidden='1'");
        var file = SomeWorkbook.Of([("All", $"<cols><col min='2' max='2' hidden='1'/></cols>{rows}"), (".Old", SomeWorkbook.Rows("x"))]);
        string[] notes =
            ["~ The hidden sheet “.Old” is skipped.", "~ The column “Title” is hidden in the workbook, but is still read."];

        var asked = await league.Says(file);
        var (skipped, read) = (await league.Says(file, "Skip hidden rows"), await league.Says(file, "Read them too"));

        Assert.Equal(["? Line 3: The workbook hides these rows. Should they be read? [Skip hidden rows] [Read them too]", .. notes], asked);
        Assert.Equal([Mayor, .. notes], skipped);
        Assert.Equal([Mayor, "Mayor, Lodi: new, b@x.example, on the council", .. notes], read);
    }

    [Fact]
    public async Task The_preview_counts_every_row_and_names_every_column()
    {
        var page = await Upload("Email,Title,City,Fax\na@x.example,Mayor,Davis,\nVacant,Mayor,Lodi,\nTotal,2,,");

        Assert.Equal(["3 rows: 1 taken, 2 skipped. Columns taken: Email, Title, City. Empty columns: Fax."], page.Says("p.summary"));
    }

    [Fact]
    public async Task A_file_that_is_missing_too_large_or_gone_is_refused_and_so_is_undoing_an_unknown_import()
    {
        const string Address = "/admin/rosters";

        await browser.AssertRefused(RosterFileRefusals.NoFile, Address, "UploadInput");
        await browser.AssertRefused(RosterFileRefusals.Gone, Address, nameof(ApplyRosterInput));
        await browser.AssertRefused(RosterFileRefusals.Gone, Address, nameof(ApplyRosterInput), ("form-id", "../roster"));
        await browser.AssertRefused(RosterFileRefusals.NoSuchImport, Address, "UndoInput", ("import", "none"));
        Assert.Equal([$"file: {RosterFileRefusals.TooLarge.Sentence}"], (await Upload(new string('a', RosterFile.MaxBytes + 1))).Errors());
    }

    [Fact]
    public async Task People_are_found_by_the_start_of_a_word_and_listed_as_people_read()
    {
        string[] names = ["Zoe Quince", "Ángel Quince", "Bo Maquince", "王小明"];
        foreach (var (number, name) in names.Index())
            await league.Has($"quince{number}@x.example", name, "Harbor Master", "Ventura");
        var members = league.Host.Services.GetRequiredService<MemberQueries>();

        Assert.Equal(["Ángel Quince", "Zoe Quince"], (await members.Find("quin")).Select(person => person.Name));
        Assert.Equal(["王小明"], (await members.Find("小明")).Select(person => person.Name));
    }

    private static byte[] FromMac(string name) =>
        CodePagesEncodingProvider.Instance.GetEncoding(10_000)!.GetBytes($"Name,Email,Title,City\r\n{name},a@x.example,Mayor,Davis\r\n");
}
