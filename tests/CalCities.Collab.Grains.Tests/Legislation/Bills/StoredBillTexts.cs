using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>What a hub has stored of its bills' texts.</summary>
internal static class StoredBillTexts
{
    public static async Task<string[]> FirstSection(this GrainHost hub, string hash) =>
        [.. (await hub.Services.GetRequiredService<FileStore>().ReadBillText(hash))!.Sections[0].Paragraphs];

    public static Task<string[]> FirstParagraphs(this GrainHost hub, IEnumerable<BillPrint> prints) =>
        Task.WhenAll(prints.Select(async print => (await hub.FirstSection(print.Text))[0]));
}
