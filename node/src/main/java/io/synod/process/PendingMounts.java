// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.synod.member.config.StartRules;
import io.synod.member.peers.DataVolume;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;

import static io.synod.process.MountTable.linesOf;
import static io.synod.process.MountTable.withoutLinks;

/**
 * Keeps {@code autoReplace} from taking a volume that is not mounted yet for a lost one. The replacement would make the
 * directory on that volume unusable. Only Linux has the files that this class reads.
 *
 * @param fstab  lists the volumes that should be mounted.
 * @param units  a directory of systemd units, which may define others.
 * @param mounts lists the volumes that are mounted.
 */
record PendingMounts(Path fstab, Path units, MountTable mounts)
{
    static final PendingMounts OF_SYSTEM =
        new PendingMounts(Path.of("/etc/fstab"), Path.of("/etc/systemd/system"), MountTable.OF_SYSTEM);

    private static final String WHERE = "Where=";

    /** Throws if a member without a journal may replace itself, and its directory's volume is not mounted. */
    void check(final Path directory, final StartRules start)
    {
        if (!start.autoReplace() || Files.exists(directory.resolve("journal")) || !Files.isReadable(mounts.mountInfo()))
        {
            return;
        }
        try
        {
            final Path real = withoutLinks(directory.toAbsolutePath());
            for (final Path declared : declaredPoints())
            {
                // Do not touch other mount points: an unreachable network volume would block.
                final boolean isOwn = real.startsWith(declared) || directory.toAbsolutePath().startsWith(declared);
                if (isOwn && declared.getNameCount() > 0 && !isMounted(withoutLinks(declared)))
                {
                    throw new ConfigException(Prospect.LATER, "dataDirectory=" + directory + " is empty, but its " +
                        "volume " + declared + " is not mounted, so autoReplace could discard an intact member: " +
                        "mount the volume, or remove it from " + fstab + " and " + units);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new ConfigException("autoReplace: cannot check that " + directory + " is mounted: " + ex +
                ". Start the member with --join instead, and run 'synod member replace'");
        }
    }

    private boolean isMounted(final Path point) throws IOException
    {
        return mounts.mountOf(point).filter(mount -> mount.point().equals(point)).isPresent();
    }

    /** Returns the volume of a directory that exists. Peers know of volumes that nothing declares. */
    DataVolume volumeOf(final Path directory, final StartRules start)
    {
        try
        {
            final Path real = directory.toRealPath();
            return mounts.mountOf(real)
                .map(mount -> new DataVolume(real, mount.point(), mount.root(), start.autoReplace()))
                .orElse(DataVolume.UNKNOWN);
        }
        catch (final IOException ex)
        {
            return DataVolume.UNKNOWN;
        }
    }

    private List<Path> declaredPoints() throws IOException
    {
        final List<Path> points = new ArrayList<>(pointsIn(fstab));
        if (Files.isReadable(units))
        {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(units, "*.mount"))
            {
                for (final Path file : files)
                {
                    linesOf(file).filter(line -> line.startsWith(WHERE + '/'))
                        .forEach(line -> points.add(MountTable.pathOf(line.substring(WHERE.length()))));
                }
            }
        }
        return points;
    }

    /** Returns the second column of a table in the format of fstab(5). */
    private static List<Path> pointsIn(final Path table) throws IOException
    {
        return linesOf(table).filter(line -> !line.startsWith("#")).map(line -> line.split("\\s+"))
            .filter(fields -> fields.length > 1 && fields[1].startsWith("/"))
            .map(fields -> MountTable.pathOf(fields[1])).toList();
    }
}
