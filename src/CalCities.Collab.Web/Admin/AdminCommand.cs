using CalCities.Collab.Accounts;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Admin;

/// <summary>The program's command "admin": names an admin when none is left to do it, and prints a link that signs them in.</summary>
internal static class AdminCommand
{
    private const string Office = "Hub administrator";

    private static readonly Actor.Program CommandLine = new("command-line");

    public static async Task<int> Run(HostApplicationBuilder builder, string typed)
    {
        if (EmailAddress.Read(typed) is not { } email)
            return await Refuse(AccountRefusals.NoAddress);
        builder.AddAccounts();
        return await CommandHost.Run(builder, services => Name(services, email));
    }

    private static async Task<int> Name(IServiceProvider services, string email)
    {
        var (book, grains) = (services.GetRequiredService<IAccountBook>(), services.GetRequiredService<IGrainFactory>());
        var hasAccount = (await book.MembersOf([email])).TryGetValue(email, out var member);
        if (!hasAccount)
            member = (await book.NewMembersOf([email]))[email];
        var profile = await Presence.ProfileOf(grains, member);
        MemberCommand command = profile is null
            ? new MemberCommand.Join(Office, null, Duty.Admin)
            : new MemberCommand.Describe(profile.Name, profile.Office, profile.City, Duty.Admin) { HomeId = profile.HomeId };
        var outcome = await services.GetRequiredService<ICommandDispatcher>()
            .Execute(CommandLine, member, new(Guid.NewGuid().ToString("N")), command);
        if (outcome is Outcome.Refused { Refusal: var refusal })
            return await Refuse(refusal == MemberRefusals.AlreadyJoined ? AdminRefusals.SuspendedAccount : refusal);
        if (outcome is not Outcome.Recorded)
            return await Refuse(AccountRefusals.NotDone);
        if (!hasAccount)
            await book.Save([(member, email)]);

        await services.GetRequiredService<IAudit>().Note(CommandLine.Name, AuditActions.AdminNamed,
            $"{member}, by the server’s user {Environment.UserName}, who was shown a sign-in link.");
        var name = profile?.DisplayName ?? email;
        await Console.Out.WriteLineAsync($"{name} is now an admin. Admins can’t post or read group-only threads.");
        if (await grains.GetGrain<IEntryGrain>(member.Value).Issue(EntryKind.Invitation, member.Value) is { } issued)
        {
            var origin = services.GetRequiredService<IConfiguration>()["Hub:Address"]?.Trim().TrimEnd('/');
            await Console.Out.WriteLineAsync($"This link signs them in once, until {California.Date(issued.Ends)}, while the hub runs:");
            await Console.Out.WriteLineAsync($"{origin ?? Security.Addresses.Default}/invitation/{EntryToken.Of(member, issued.Secret)}");
        }

        return 0;
    }

    private static async Task<int> Refuse(Refusal refusal)
    {
        await Console.Error.WriteLineAsync(refusal.Sentence);
        return 1;
    }
}
