// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.synod.member.config.LogLevel;
import io.synod.process.MountTable;
import io.synod.process.NetworkCheck;
import io.synod.system.OperatingSystem;

/** Finds the volumes of a data directory whose file system is neither ext4 nor XFS. It reports each volume once. */
final class FileSystemCheck
{
    static final FileSystemCheck OF_PROCESS = new FileSystemCheck(OperatingSystem.CURRENT);

    private final OperatingSystem system;
    private final Set<String> checked = ConcurrentHashMap.newKeySet();

    FileSystemCheck(final OperatingSystem system)
    {
        this.system = system;
    }

    void log(final NodeSetup setup, final LogLevel level)
    {
        if (level.includes(Level.WARNING))
        {
            warnings(setup.dataDirectory()).forEach(text ->
                System.getLogger("io.synod").log(Level.WARNING, "member " + setup.memberId() + ": " + text));
        }
    }

    /** Returns a warning for each unsupported volume that has had none. Other systems than Linux get none. */
    List<String> warnings(final Path dataDirectory)
    {
        final Stream<String> names = system.hasExt4AndXfs() ? NetworkCheck.VOLUMES.stream() : Stream.empty();
        return names.flatMap(name -> warning(dataDirectory.resolve(name)).stream()).toList();
    }

    private Optional<String> warning(final Path directory)
    {
        try
        {
            return MountTable.OF_SYSTEM.mountOf(directory).filter(volume -> checked.add(volume.device()))
                .flatMap(volume -> riskOf(volume.type()).map(risk ->
                "unsupported file system: " + directory + " is on " + volume.type() + ", " + risk +
                ". In production, use ext4 or XFS on a local disk"));
        }
        catch (final IOException unknown)
        {
            // Startup has reported any directory that cannot be used.
            return Optional.empty();
        }
    }

    /** Describes the risk of a type of file system, as Linux names it; empty if it is supported. */
    static Optional<String> riskOf(final String type)
    {
        if (type.startsWith("fuse"))
        {
            return Optional.of("whose FUSE program may ignore fsync, so a crash can lose acknowledged commands");
        }
        return Optional.ofNullable(switch (type)
        {
            case "ext4", "xfs" -> null;
            case "btrfs", "zfs", "bcachefs", "f2fs", "nilfs2" -> "which allocates new blocks for every write. " +
                "Preallocation reserves nothing, so a full disk can stop the member instead of making it wait";
            case "tmpfs", "ramfs", "devtmpfs", "rootfs" -> "which is in memory, so a reboot loses all data";
            case "overlay", "aufs" -> "which is usually a container's own layer. That is deleted with the container, " +
                "and ignores fsync if it is mounted as volatile";
            case "nfs", "nfs4", "cifs", "smb3", "ceph", "lustre", "9p", "virtiofs", "vboxsf" -> "which another " +
                "system serves. An outage stalls or kills the member, and fsync and file locks depend on that system";
            default -> "on which fsync and preallocation have not been tested";
        });
    }
}
