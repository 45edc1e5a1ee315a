using CalCities.Collab.Security;

namespace CalCities.Collab.Settings;

/// <summary>The first thing that the hub and each of its commands do: read the settings, and say what is wrong with them.</summary>
public static class SettingsHosting
{
    /// <exception cref="StartRefusedException">A value can't be used; the message names each such setting.</exception>
    public static void AddSettings(this IHostApplicationBuilder builder, string[] args)
    {
        builder.ReadSettings(args);
        if (SettingsCheck.Problems(builder.Configuration).ToList() is { Count: > 0 } problems)
            throw new StartRefusedException(string.Join('\n', problems));
        foreach (var slip in SettingsCheck.Slips((IConfigurationRoot)builder.Configuration))
            Console.Error.WriteLine(slip);
    }

    /// <exception cref="StartRefusedException">The file of settings can't be read.</exception>
    public static void ReadSettings(this IHostApplicationBuilder builder, string[] args)
    {
        if (HubSettings.File.In(builder.Configuration) is not { } file)
            return;
        try
        {
            using var text = File.OpenRead(file);
            var read = new ConfigurationBuilder().AddIniStream(text).Build();
            builder.Configuration.Sources.Add(new SettingsFile(read));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new StartRefusedException($"The settings in {file} ({HubSettings.File.Name}) can’t be read: {failure.Message}");
        }

        builder.Configuration.AddEnvironmentVariables().AddCommandLine(args);
    }
}

/// <summary>The file as it was at the start, without the lines that were left empty: those say nothing.</summary>
internal sealed class SettingsFile(IConfiguration read) : ConfigurationProvider, IConfigurationSource
{
    public IConfigurationProvider Build(IConfigurationBuilder builder) => this;

    public override void Load() => Data = read.AsEnumerable().Where(pair => !string.IsNullOrWhiteSpace(pair.Value))
        .ToDictionary(StringComparer.OrdinalIgnoreCase);
}
