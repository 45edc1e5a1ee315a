namespace CalCities.Collab.Admin;

[Quick]
public sealed class ProgramCommandsTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData("--urls http://localhost:1 --Demo:Enabled=true", "--urls=http://localhost:1 --Demo:Enabled=true")]
    [InlineData("--Mail:Host smtp Mail:Port=25 /Mail:From a@b.example", "--Mail:Host=smtp --Mail:Port=25 --Mail:From=a@b.example")]
    [InlineData("--Demo:Enabled=true serve --urls=http://localhost:1", "--Demo:Enabled=true --urls=http://localhost:1")]
    public async Task Settings_alone_or_with_serve_start_a_hub(string typed, string settings) =>
        Assert.Equal((0, settings), await Run(typed));

    [Theory]
    [InlineData("verfy", 2)]
    [InlineData("bakup file", 2)]
    [InlineData("--bakup file", 2)]
    [InlineData("--backup=file", 2)]
    [InlineData("--verify", 2)]
    [InlineData("-v", 2)]
    [InlineData("@file", 2)]
    [InlineData("serve now", 2)]
    [InlineData("backup a b", 2)]
    [InlineData("backup --all", 2)]
    [InlineData("--urls --Demo:Enabled=true", 2)]
    [InlineData("--ConnectionStrings:Hub", 2)]
    [InlineData("--version", 0)]
    [InlineData("help", 0)]
    [InlineData("-h --urls=http://localhost:1", 0)]
    [InlineData("serve --help", 0)]
    [InlineData("settings", 0)]
    public async Task Nothing_else_starts_one(string typed, int code) => Assert.Equal((code, null), await Run(typed));

    [Theory]
    [InlineData("backup /srv/a=b.zip --Cluster:SiloPort 1", "backup /srv/a=b.zip", "--Cluster:SiloPort=1")]
    [InlineData(@"--Demo:Enabled=false restore C:\hub.zip", @"restore C:\hub.zip", "--Demo:Enabled=false")]
    [InlineData("check --mail-to=it@league.example Mail:Port=25", "check --mail-to=it@league.example", "--Mail:Port=25")]
    [InlineData("verify --head=head.txt", "verify --head=head.txt", "")]
    [InlineData("verify-proof entry --key=key.txt", "verify-proof entry --key=key.txt", "")]
    [InlineData("count ward.blt --lot=2", "count ward.blt --lot=2", "")]
    public void A_path_or_an_option_is_never_taken_for_a_setting(string typed, string words, string settings)
    {
        var split = Arguments.Split(typed.Split(' '));

        Assert.Equal((words, settings), (string.Join(' ', split.Words), string.Join(' ', split.Settings)));
    }

    [Theory]
    [InlineData("collab ve", "verify verify-proof")]
    [InlineData("collab se", "serve settings")]
    [InlineData("collab check --mail-", "--mail-to")]
    [InlineData("collab serve --Hub:A", "--Hub:Address=")]
    [InlineData("collab backup ", "")]
    public void A_shell_is_told_what_could_follow(string line, string offered) =>
        Assert.Equal(offered, string.Join(' ', ProgramCommands.Completions(line)));

    private static async Task<(int Code, string? ServedWith)> Run(string typed)
    {
        string? served = null;
        var code = await ProgramCommands.Run(typed.Split(' ', StringSplitOptions.RemoveEmptyEntries), settings =>
        {
            served = string.Join(' ', settings);
            return Task.CompletedTask;
        });
        return (code, served);
    }
}
