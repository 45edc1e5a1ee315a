using System.Diagnostics;
using System.Text;

namespace CalCities.Collab.Elections;

/// <summary>Runs Belenios's own program, the outside judge of secret elections; the test is skipped where it is not installed.</summary>
public static class BeleniosTool
{
    /// <summary>What <c>belenios-tool election verify</c> says about a .bel file.</summary>
    public static (bool Passed, string Output) Verify(byte[] bel) => Run(bel, [], "election", "verify");

    /// <summary>Runs a command in a temporary folder with the .bel file and these other files.</summary>
    /// <returns>The standard output, or the messages where there is none.</returns>
    internal static (bool Passed, string Output) Run(byte[] bel, (string Name, string Text)[] files, params string[] arguments)
    {
        var program = Needs.Program("Belenios 2.0 to 3.3 (belenios-tool)", "belenios-tool");
        var folder = Directory.CreateTempSubdirectory("belenios").FullName;
        try
        {
            File.WriteAllBytes(Path.Combine(folder, "election.bel"), bel);
            foreach (var (name, text) in files)
            {
                File.WriteAllText(Path.Combine(folder, name), text);
            }

            using var process = Process.Start(new ProcessStartInfo(program, [.. arguments, "--dir", folder])
            {
                WorkingDirectory = folder,
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            var messages = new StringBuilder();
            process.ErrorDataReceived += (_, line) => messages.AppendLine(line.Data);
            process.BeginErrorReadLine();
            var output = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            return (process.ExitCode == 0, (output.Length > 0 ? output : messages.ToString()).Trim());
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
