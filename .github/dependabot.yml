version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: weekly
    # Each family is released together.
    groups:
      orleans:
        patterns: ['Microsoft.Orleans.*']
      dotnet:
        patterns: ['Microsoft.AspNetCore.*', 'Microsoft.Data.*', 'Microsoft.EntityFrameworkCore.*', 'Microsoft.Extensions.*', 'System.*']
      skia:
        patterns: ['SkiaSharp*', 'HarfBuzzSharp*']
      xunit:
        patterns: ['xunit.*']
  - package-ecosystem: npm
    directory: /.ci/js
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
