using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Backups;

/// <summary>
/// Stops a backup before it takes the room that the log needs. It watches every backup's disk, since the hub can't tell whether its
/// database, or PostgreSQL's, is on the same one.
/// </summary>
/// <param name="keptFree">In bytes.</param>
internal sealed class BackupRoom(string file, long keptFree)
{
    private const int Megabyte = 1 << 20;

    /// <summary>ENOSPC, and Linux's EDQUOT.</summary>
    private const int NoSpace = 28, OverQuota = 122;

    private long unmeasured = Megabyte;

    /// <summary>Whether a backup failed for lack of room.</summary>
    public static bool WasLacking(Exception failure) =>
        DiskRoom.IsCauseOf(failure) || failure.GetBaseException() is IOException { HResult: OverQuota };

    /// <summary>Called before bytes are written. It measures the disk at first, and then after each megabyte.</summary>
    /// <exception cref="IOException">They could leave too little free.</exception>
    public void Take(int bytes)
    {
        unmeasured += bytes;
        if (unmeasured < Megabyte)
            return;
        unmeasured = 0;
        if (DiskRoom.Measure(Path.GetDirectoryName(Path.GetFullPath(file))!) is { } disk && disk.Free - bytes - Megabyte < keptFree)
        {
            throw new IOException(
                $"It would leave less than {keptFree / Megabyte} MB on that disk, which the hub keeps free for posts and votes. "
                + "Free up space, or back up to another disk.", NoSpace);
        }
    }
}
