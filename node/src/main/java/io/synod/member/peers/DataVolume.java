// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.nio.file.Path;

import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;

/**
 * The volume that holds a node's data directory. Peers remember its mount point, so that {@code autoReplace} does not
 * take an empty mount point for a new disk.
 *
 * @param directory     the real path of the data directory.
 * @param mountPoint    where its volume is mounted; null if the operating system does not say.
 * @param isAutoReplace whether this member may take the place of a lost one without an operator.
 */
public record DataVolume(Path directory, Path mountPoint, boolean isAutoReplace)
{
    public static final DataVolume UNKNOWN = new DataVolume(null, null, false);
    /** By this time after its start, a node has been told where its predecessor's volume was. */
    public static final long CHECK_NS = 2 * PeerGate.INTERVAL_NS;

    /** A hash of the mount point; 0 if that is unknown. */
    long id()
    {
        return mountPoint == null ? 0 : idOf(mountPoint);
    }

    private static long idOf(final Path point)
    {
        return 1L << Integer.SIZE | Integer.toUnsignedLong(point.toString().hashCode());
    }

    /** Throws if this member's former directory was on a volume whose mount point is now an ordinary directory. */
    void checkPredecessor(final int peer, final long formerId)
    {
        if (!isAutoReplace || mountPoint == null)
        {
            return;
        }
        for (Path point = directory; !point.equals(mountPoint); point = point.getParent())
        {
            if (idOf(point) == formerId)
            {
                throw new ConfigException(Prospect.LATER, "dataDirectory=" + directory + " is new, but member " + peer +
                    " remembers it on a volume at " + point + " that is not mounted, so autoReplace could discard an " +
                    "intact member: mount the volume. To do without it, start with --join instead of " +
                    "--auto-replace, and run 'synod member replace'");
            }
        }
    }
}
