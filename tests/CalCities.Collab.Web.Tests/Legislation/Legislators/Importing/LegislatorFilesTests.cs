using System.IO.Compression;
using System.Text;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators.Importing;

namespace CalCities.Collab.Legislators;

[Quick]
public sealed class LegislatorFilesTests
{
    private const string Person = """
        id: ocd-person/0001
        name: Uno Primero
        family_name: Primero
        email: primero@legislature.example
        roles:
        - {end_date: 2020-11-30, type: upper, district: '9', jurisdiction: 'ocd-jurisdiction/country:us/state:ca/government'}
        - type: lower
          jurisdiction: ocd-jurisdiction/country:us/state:ca/government
          district: '4'
        offices:
        - {classification: district, address: '1 Main St., Davis', voice: 530-555-0100}
        - {classification: capitol, address: Room 1, voice: 916-555-0104}
        - {classification: district, address: Napa}
        """;

    private const string Committee = """
        id: ocd-organization/0001
        classification: committee
        name: Local Government
        chamber: lower
        members:
        - {name: U. Primero, role: chair, person_id: ocd-person/0001}
        - {name: Dos Segundo, role: vice-chair}
        - {name: Nuevo Quinto, role: member, person_id: ocd-person/0005}
        - {name: Otro Sexto, role: republican alternate}
        """;

    private const string Census = "GEOID_SLDU2024_20|NAMELSAD_SLDU2024_20|GEOID_PLACE_20|NAMELSAD_PLACE_20|MTFCC_PLACE_20|AREALAND_PART\n";

    private static readonly DateOnly March = new(2025, 3, 11);

    private static readonly Legislature Known = SomeLegislators.OfThree.Lookup();

    private static readonly CityMatcher Cities = new(
        [.. CityList.All.Select(city => new CityRow(city.City, city.Name, city.County, city.Division, true, 5))], new());

    internal static byte[] TheirZip() => Zip(("people-main/data/ca/legislature/Uno.yml", Person),
        ("people-main/data/ca/committees/lower-1.yml", Committee), ("people-main/data/nv/legislature/x.yml", "id: ocd-person/9"));

    [Fact]
    public void Open_States_zip_gives_offices_and_committees_and_says_what_it_leaves_out()
    {
        var plan = new OpenStatesPlan(OpenStatesFile.Read(TheirZip()), Known, March);

        Assert.Equal(new Contact("916-555-0104", "Room 1", "530-555-0100", "1 Main St., Davis", "primero@legislature.example", "Napa"),
            plan.Command.Contacts.Single().Contact);
        Assert.Equal([("1", CommitteeRole.Chair), ("2", CommitteeRole.ViceChair), (null, CommitteeRole.Member)],
            plan.Command.Committees.Single().Members.Select(member => (member.Legislator?.Value, member.Role)));
        Assert.Equal(["Otro Sexto is an alternate on Assembly Local Government, and isn’t counted as a member."], plan.Notes);
    }

    [Fact]
    public void A_successor_in_their_table_does_not_give_his_number_to_the_member_before_him()
    {
        const string Table = "id,name,current_district,current_chamber,family_name,capitol_voice\r\n"
            + "ocd-person/2,Dos Segundo,27,lower,Segundo,916-555-0127\r\nocd-person/7,Nuevo Quinto,3,upper,Quinto,916-555-0103\r\n";

        var plan = new OpenStatesPlan(OpenStatesFile.Read(Encoding.UTF8.GetBytes(Table)), Known, March);

        Assert.Equal(
            ["Dos Segundo: offices, with the Capitol at (916) 555-0127.", "1 person left out will be linked when an extract brings them."],
            plan.Changes);
        Assert.StartsWith("Nuevo Quinto is listed for Senate District 3, where", plan.Notes.Single(), StringComparison.Ordinal);
    }

    [Fact]
    public void What_is_no_file_of_theirs_changes_nothing_and_says_so()
    {
        byte[][] files =
        [
            TheirZip()[..300], Encoding.UTF8.GetBytes(new string('[', 100_000)), "a: &a [*a]"u8.ToArray(), "%PDF-1.7"u8.ToArray(),
            Zip(("notes.txt", "Hello")), "id: ocd-person/1\nid: twice"u8.ToArray(),
        ];

        Assert.All(files.Select(file => new OpenStatesPlan(OpenStatesFile.Read(file), Known, March)),
            plan => Assert.Equal((0, 1), (plan.Changes.Count, plan.Notes.Count)));
    }

    [Theory]
    [InlineData("City,Assembly,Senate\nDavis,\"AD 04, AD 11\",3", "davis 4,11/3", 0)]
    [InlineData("New maps\n\nCity name;Senate district\nCity of Davis;5th", "davis 4/5", 0)]
    [InlineData("city\thouse\tdistrict\tshare\nDavis\tAssembly\t4\t0.6\nDavis\tAssembly\t5\t0.4\nDavis\tSenate\t3\t1", "davis 4,5/3", 0)]
    [InlineData("City,Assembly,Senate\nDavis,5,41\nWinters,4-6,3\nDavies,1,1\nDixon,1,2", "dixon 1/2", 3)]
    [InlineData(Census + "06007|x|1|Davis city|G4110|9\n06008|x|1|Davis city|G4110|0\n32001|x|1|Davis city|G4110|9", "davis 4/7", 0)]
    [InlineData(Census + "06001|x|1|San Buenaventura (Ventura) city|G4110|9\n06002|x|1|Dixon CDP|G4210|9", "ventura 38/1", 0)]
    [InlineData("Name,Title\nA,B", "", 1)]
    public void Districts_are_read_from_a_spreadsheet_or_the_Census_file(string file, string changed, int notes)
    {
        var plan = new DistrictPlan(Encoding.UTF8.GetBytes(file), Cities, Known);

        var cities = plan.Command.Cities.Select(city => $"{city.City} {string.Join(',', city.Assembly)}/{string.Join(',', city.Senate)}");
        Assert.Equal((changed, notes), (string.Join("; ", cities), plan.Notes.Count));
    }

    [Fact]
    public void Every_listed_city_has_districts_and_they_are_those_of_the_Census_data()
    {
        Assert.Equal(CityList.All.Select(city => city.City).ToHashSet(), Map2021.Cities.Select(city => city.City).ToHashSet());
        var folder = Repository.Shared("data", "districts");
        Assert.SkipWhen(folder is null, "../shared/data is absent.");
        var rows = File.ReadLines(Path.Combine(folder, "city_districts.csv")).Skip(1).Select(line => line.Split(','));

        Assert.Equal(rows.Select(row => $"{Cities.Sure(row[0])?.City} {row[1]} District {row[2]}").Order(StringComparer.Ordinal),
            Map2021.Cities.SelectMany(city => city.All(), (city, district) => $"{city.City} {district}").Order(StringComparer.Ordinal));
    }

    internal static byte[] Zip(params (string Name, string Text)[] files)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (name, text) in files)
            {
                using var writer = new StreamWriter(zip.CreateEntry(name).Open());
                writer.Write(text);
            }
        }

        return bytes.ToArray();
    }
}
