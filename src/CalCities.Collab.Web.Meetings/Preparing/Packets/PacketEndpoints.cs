using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>A meeting's packet and its items' files, for members and for the public.</summary>
public static class PacketEndpoints
{
    private const string NoPacket = "Packet not found. The link may be wrong, or the agenda is not posted yet.";
    private const string NoFile = "This file is not available. If it is for members, sign in and open the link again.";
    private const string HeldBack = "This file can’t be downloaded until the meeting’s clerk has checked it. Ask the league for a copy.";
    private const string Busy = "The hub is busy preparing other packets. Try again in a minute.";

    public static string AddressOf(MeetingId meeting, bool isPublic) => $"/meetings/{meeting}/packet.pdf{(isPublic ? "?for=public" : "")}";

    public static void MapPackets(this WebApplication app)
    {
        app.MapGet("/meetings/{id}/packet.pdf", DownloadPacket);
        app.MapGet("/meetings/{id}/files/{hash}", DownloadFile);
    }

    /// <summary>Only the public link gives the public packet. Someone who is signed out could take it for the members' one.</summary>
    private static async Task<IResult> DownloadPacket(
        HttpContext http, string id, IGrainFactory grains, LiveTopics topics, PacketReader reader, PacketPress press, PaperPress papers)
    {
        var (meeting, cancel) = (new MeetingId(id), http.RequestAborted);
        var (signedIn, wantsPublic) = (await http.Viewer(), http.Request.Query.ContainsKey("for"));
        if (signedIn is null && !wantsPublic)
            return Results.Redirect($"/signin?returnUrl={Uri.EscapeDataString($"/meetings/{Uri.EscapeDataString(id)}/packet")}");
        var posted = await PublicAgenda.Read(grains, meeting, signedIn?.Profile);
        var viewer = wantsPublic || meeting.IsPractice ? null : signedIn;
        Packet packet;
        if (viewer is not null && await MeetingFiles.Look(topics, http, id) is { } view)
            packet = await reader.ForMembers(view, posted, viewer, cancel);
        else if (posted is not null)
            packet = await reader.ForThePublic(meeting, posted, cancel);
        else
            return new RefusalResult(NoPacket, StatusCodes.Status404NotFound);

        if (await press.Print(packet with { Foot = papers.Labeled(packet.Foot) }, papers.Fonts, cancel) is not { } pdf)
            return new RefusalResult(Busy, StatusCodes.Status503ServiceUnavailable);
        return Results.File(pdf, "application/pdf", $"packet-{meeting}{(packet.IsPublic ? "" : "-members")}.pdf");
    }

    /// <summary>Members get the files that items have now. Everyone gets those that an agenda was posted with as public.</summary>
    private static async Task<IResult> DownloadFile(
        HttpContext http, string id, string hash, IGrainFactory grains, LiveTopics topics, FileStore files)
    {
        var plan = (await MeetingFiles.Look(topics, http, id))?.Plan;
        var postings = plan?.Postings ?? (await PublicAgenda.Read(grains, new(id), reader: null))?.Postings ?? [];
        var onItems = (plan?.Items ?? []).SelectMany(item => item.Text.AllFiles());
        var file = onItems.Concat(PublicAgenda.FilesIn(postings)).FirstOrDefault(one => one.Has(hash));
        if (file is not null && await files.TakedownOf(file, http.RequestAborted) is { } takedown)
            return takedown.AsRefusal();
        if (file is null || await files.Open(file, http.RequestAborted) is not { } stored)
            return new RefusalResult(NoFile, StatusCodes.Status404NotFound);
        if (plan is null && await files.Uncleared(topics, new(id), file, http.RequestAborted) != HiddenParts.None)
            return new RefusalResult(HeldBack, StatusCodes.Status409Conflict);
        var mayReplace = plan is not null && await http.Viewer() is { } viewer && MeetingRights.MayManage(viewer.Profile, plan.Group);
        return await stored.AsDownload(http, file.Format, file.Name, mayReplace);
    }
}
