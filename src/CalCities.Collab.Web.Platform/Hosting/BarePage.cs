namespace CalCities.Collab.Hosting;

/// <summary>A page for when no other can be drawn. It needs no other file and asks nobody who is signed in.</summary>
public static class BarePage
{
    /// <summary>All three are HTML, so nothing that a person typed may be in them.</summary>
    public static string Of(string title, string heading, string body) => $$"""
        <!DOCTYPE html>
        <html lang="en">
        <head>
          <meta charset="utf-8">
          <meta name="viewport" content="width=device-width, initial-scale=1">
          <meta name="color-scheme" content="light dark">
          <link rel="icon" href="data:,">
          <title>{{title}} · CalCities Collab</title>
          <style>
            body { margin: 0; font: 1.0625rem/1.5 system-ui, sans-serif; }
            header { padding: 16px; background: #10304f; color: #fff; font-weight: 700; }
            main { max-width: 58ch; margin: 32px auto; padding: 0 16px; }
            h1 { font-size: 1.75rem; line-height: 1.2; }
            a { display: inline-block; padding-block: 10px; }
          </style>
        </head>
        <body>
          <header>CalCities Collab</header>
          <main>
            <h1>{{heading}}</h1>
            {{body}}
          </main>
        </body>
        </html>
        """;
}
