using System.CommandLine;
using System.CommandLine.Help;
using CalCities.Collab.Backups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Ledger;
using CalCities.Collab.Security;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Admin;

/// <summary>The command line. Exit codes: 0 done; 1 refused, or a fault found; 2 wrong use, and nothing was started.</summary>
internal static class ProgramCommands
{
    private const int WrongUse = 2;

    private const string About =
        "CalCities Collab. Without a command it starts the hub.\n" +
        "Settings may follow any command, as --Name=value: --urls=http://localhost:5080. “collab settings” lists them.";

    /// <param name="serve">Runs the hub with these settings until it is told to stop.</param>
    public static async Task<int> Run(string[] args, Func<string[], Task> serve)
    {
        if (args is ["complete", var line])
            return await Print(Completions(line));
        var (words, settings) = Arguments.Split(args is ["help", .. var rest] ? [.. rest, "--help"] : args);
        var parsed = Tree(settings, serve).Parse(words, new() { ResponseFileTokenReplacer = null });
        var invocation = new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null };
        if (parsed.Errors.Count > 0 || parsed.Tokens.Any(IsNoPath))
        {
            await Console.Error.WriteLineAsync($"“{string.Join(' ', words)}” is incomplete or not understood, so nothing was started.\n");
            invocation.Output = Console.Error;
            var asked = parsed.CommandResult.Command;
            await Tree([], serve).Parse(asked.Parents.Any() ? [asked.Name, "--help"] : ["--help"]).InvokeAsync(invocation);
            return WrongUse;
        }

        try
        {
            return await parsed.InvokeAsync(invocation);
        }
        catch (Exception refusal) when (refusal is StartRefusedException or HubDatabaseException or ArchiveException)
        {
            await Console.Error.WriteLineAsync(refusal.Message);
            return 1;
        }
    }

    /// <summary>What could stand where this line ends, for a shell.</summary>
    internal static IEnumerable<string> Completions(string line)
    {
        var begun = line[(line.LastIndexOf(' ') + 1)..];
        var words = Tree([], _ => Task.CompletedTask).Parse(line).GetCompletions(line.Length).Select(found => found.Label);
        var settings = HubSettings.All.Select(setting => $"--{setting.Name}=");
        return words.Concat(settings).Where(word => word.StartsWith(begun, StringComparison.OrdinalIgnoreCase))
            .Where(word => char.IsLetter(word[0]) || begun.StartsWith("--", StringComparison.Ordinal));
    }

    private static Command Tree(string[] settings, Func<string[], Task> serve)
    {
        var mailTo = new Option<string>("--mail-to") { Description = "Also send a test email to this address.", HelpName = "address" };
        var ballots = new Argument<string>("file.blt");
        var lots = new Option<int[]>("--lot") { Description = "The candidate who was drawn for a tie.", HelpName = "number" };
        var head = new Option<string>("--head") { Description = "Compare with this head, not the saved ones.", HelpName = "file" };
        var receipt = new Argument<string>("receipt-file");
        var key = new Option<string>("--key") { Description = "The hub’s key from /ledger/key, or a file with it.", Required = true };
        var backup = new Argument<string>("backup-file");
        var endSessions = new Option<bool>("--end-sessions") { Description = "End everyone’s sessions and tokens. This is the default." };
        var keepSessions = new Option<bool>("--keep-sessions") { Description = "Keep everyone signed in, for a move to another database." };
        var root = new Command("collab", About)
        {
            new HelpOption(),
            new VersionOption(),
            Does(new("serve", "Start the hub."), _ => Serve()),
            Does(new("check", "Show the settings, and try database, disk, clock, email and proxy.") { mailTo },
                parsed => CheckCommand.Run(settings, parsed.GetValue(mailTo))),
            Does(new("settings", "List all settings, as a file to fill in."), _ => Print(SettingsText.Ini())),
            Takes("import", "Import the Legislature’s extract.", "folder-or-zip", ImportCommand.Run),
            Does(new("verify", "Check the log and the lists made of it.") { head },
                parsed => KeepingCommands.Verify(Quiet(settings), parsed.GetValue(head))),
            Does(new("verify-proof", "Check a result’s receipt, and recount it.") { receipt, key },
                parsed => LedgerCommands.VerifyProof(
                    parsed.GetRequiredValue(receipt), parsed.GetRequiredValue(key), Console.Out, Console.Error)),
            Takes("backup", "Write the whole database to a new file.", "new-file", KeepingCommands.BackUp),
            Does(new("restore", "Put a backup into an empty database.") { backup, keepSessions, endSessions },
                parsed => KeepingCommands.Restore(Quiet(settings), parsed.GetRequiredValue(backup), EndsSessions(parsed))),
            Does(new("finish-restore", "Prepare a database that another tool has restored.") { keepSessions, endSessions },
                parsed => KeepingCommands.FinishRestore(Quiet(settings), EndsSessions(parsed))),
            Takes("admin", "Make the account with this address an admin, or create one.", "email", AdminCommand.Run),
            Does(new("count", "Count ranked ballots by Scottish STV.") { ballots, lots },
                parsed => Elections.Recount.Run(parsed.GetRequiredValue(ballots), parsed.GetValue(lots) ?? [], Console.Out, Console.Error)),
        };
        return Does(root, _ => Serve());

        bool EndsSessions(ParseResult parsed) => parsed.GetValue(endSessions) || !parsed.GetValue(keepSessions);

        async Task<int> Serve()
        {
            await serve(settings);
            return 0;
        }

        Command Takes(string name, string does, string what, Func<HostApplicationBuilder, string, Task<int>> work)
        {
            var path = new Argument<string>(what);
            return Does(new(name, does) { path }, parsed => work(Quiet(settings), parsed.GetRequiredValue(path)));
        }
    }

    private static Command Does(Command command, Func<ParseResult, Task<int>> work)
    {
        command.SetAction(work);
        return command;
    }

    /// <summary>“backup --all” is a slip, not the name of a file.</summary>
    private static bool IsNoPath(System.CommandLine.Parsing.Token token) =>
        token is { Type: System.CommandLine.Parsing.TokenType.Argument, Value: "" or ['-', ..] };

    /// <summary>What a command prints is for people and programs; what goes wrong inside goes to the other stream.</summary>
    internal static HostApplicationBuilder Quiet(string[] settings)
    {
        var builder = Arguments.Builder(settings);
        builder.AddSettings(settings);
        builder.Logging.ClearProviders().AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
        builder.Services.PostConfigure<LoggerFilterOptions>(filter =>
        {
            filter.Rules.Clear();
            filter.MinLevel = LogLevel.Error;
            // A silo that ends tells of messages that it no longer passes on; what fails is told by the command itself.
            filter.Rules.Add(new LoggerFilterRule(null, "Orleans", LogLevel.Critical, null));
            // Orleans retries those messages with Polly, which logs the last attempt as an error under its own name.
            filter.Rules.Add(new LoggerFilterRule(null, "Polly", LogLevel.Critical, null));
        });
        return builder;
    }

    private static async Task<int> Print(IEnumerable<string> lines)
    {
        await Console.Out.WriteLineAsync(string.Join(Environment.NewLine, lines));
        return 0;
    }
}
