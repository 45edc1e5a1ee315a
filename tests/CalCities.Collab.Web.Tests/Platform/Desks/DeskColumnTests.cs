namespace CalCities.Collab.Desks;

[Quick]
public sealed class DeskColumnTests
{
    [Fact]
    public void A_column_sorts_as_people_read()
    {
        string[] names = ["Zoë", "Ángel", "de la Cruz", "O’Brien", "Oakes", "Bo"];

        Assert.Equal(
            ["Ángel", "Bo", "de la Cruz", "Oakes", "O’Brien", "Zoë"], names.OrderBy(new DeskColumn<string>("Name", name => name).SortBy));
    }
}
