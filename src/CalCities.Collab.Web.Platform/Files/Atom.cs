using System.Security.Cryptography;
using System.ServiceModel.Syndication;
using System.Text;
using System.Xml;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Files;

/// <summary>Feeds as RFC 4287 has them.</summary>
public static class Atom
{
    public static byte[] Write(SyndicationFeed feed, Uri self, Demonstration? demo = null)
    {
        feed.Authors.Add(new SyndicationPerson { Name = "CalCities Collab" });
        feed.Links.Add(SyndicationLink.CreateSelfLink(self, "application/atom+xml"));
        (feed.Title, feed.Description, feed.Items) = (Clean(feed.Title), Clean(feed.Description), [.. feed.Items]);
        foreach (var item in feed.Items)
        {
            (item.Title, item.Summary) = (Clean(item.Title), Clean(item.Summary));
            if (item.Content is TextSyndicationContent content)
                item.Content = Clean(content);
        }

        if (demo is { IsOn: true })
        {
            feed.Title = new(demo.Labeled(feed.Title!.Text));
            foreach (var item in feed.Items)
                item.Title = new(demo.LabeledBriefly(item.Title.Text));
        }

        using var written = new MemoryStream();
        using (var xml = XmlWriter.Create(written, new XmlWriterSettings { Encoding = new UTF8Encoding(false) }))
            feed.SaveAsAtom10(xml);
        return written.ToArray();
    }

    /// <summary>The same on every host, whatever it is called.</summary>
    public static string IdOf(string name) => $"urn:uuid:{new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(name)).AsSpan(0, 16))}";

    private static TextSyndicationContent? Clean(TextSyndicationContent? words) =>
        words?.Text is { } text ? new(PlainText.ForXml(text)) : words;
}
