using CalCities.Collab.Backups;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings.Floor.Alerts;
using CalCities.Collab.Meetings.Floor.Watching;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Meetings;

/// <summary>Preparing a meeting, its floor and its record.</summary>
public static class MeetingsArea
{
    public static void AddMeetings(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<IEntryLimit, CaucusEntryLimit>().AddSingleton<ILedgerSource, MeetingEntries>();
        builder.Services.AddSingleton(new BackupOccasion("meeting", typeof(MeetingEvent.Adjourned)));
        builder.Services.AddSingleton<IDecidedMotions, DecidedMotions>().AddSingleton<StanceEmails>();
        builder.Services.AddSingleton<PacketReader>().AddSingleton<PacketPress>().AddSingleton<PublicMinutes>().AddSingleton<Usher>();
    }

    public static void MapMeetings(this WebApplication app)
    {
        app.MapAgendas();
        app.MapMeetingFiles();
        app.MapGet("/me/tab-status", PausedTabs.Status).ExcludeFromDescription();
        app.MapWatchingMeetings();
        app.MapPackets();
    }
}
