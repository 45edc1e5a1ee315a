using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Mail;

// The ids that emails carry.
public abstract partial class MailContract
{
    private static readonly string GuessableId = OutgoingMail.IdOf("now/m-1/4711/0");

    [Fact]
    public async Task A_Message_ID_cannot_be_worked_out_from_a_position_in_the_log()
    {
        await Outbox.Send(Mail("clerk@davis.example") with { Id = GuessableId });
        await Sender().SendDue();
        var sent = (await server.Next(Ending)).Message;
        await using var otherDatabase = await KeptDatabase.New(shared.Kind);
        await using var otherHub = await GrainHost.Start(otherDatabase.ConnectionString);

        var id = sent.Headers[MimeMessages.IdHeader];

        Assert.Equal($"{id}@league.example", sent.MessageId);
        Assert.DoesNotContain(GuessableId, sent.ToString(), StringComparison.Ordinal);
        Assert.Equal(id, await new MessageIds(hub.Services.GetRequiredService<IHubDatabase>()).Of(GuessableId));
        Assert.NotEqual(id, await otherHub.Services.GetRequiredService<MessageIds>().Of(GuessableId));
    }

    [SqliteFact]
    public async Task A_bounce_of_an_email_that_an_earlier_release_sent_still_counts()
    {
        await Outbox.Send(Mail("clerk@davis.example") with { Id = GuessableId });
        await Sender().SendDue();
        using var bounce = MailProgram.Bounce($"Message-ID: <{GuessableId}@league.example>");

        await hub.Services.GetRequiredService<IMailDispatcher>().Receive(bounce);

        Assert.Equal((MailState.Failed, true), (await Newest()) switch { var mail => (mail.State, mail.HasBounced) });
    }
}
