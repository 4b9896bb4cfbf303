// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.nio.file.Path;

import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;

/**
 * The volume that holds a node's data directory. Peers remember where and what it is, so that {@code autoReplace} does
 * not take an empty mount point for a new disk.
 *
 * @param directory     the real path of the data directory.
 * @param mountPoint    where its volume is mounted; null if the operating system does not say.
 * @param root          the volume's directory that appears at the mount point; {@code /} for the whole volume.
 * @param isAutoReplace whether this member may take the place of a lost one without an operator.
 */
public record DataVolume(Path directory, Path mountPoint, Path root, boolean isAutoReplace)
{
    public static final DataVolume UNKNOWN = new DataVolume(null, null, null, false);
    /** By this time after its start, a node has been told where its predecessor's volume was. */
    public static final long CHECK_NS = 2 * PeerGate.INTERVAL_NS;

    private static final int ROOT_SHIFT = Integer.SIZE + 1;
    private static final long POINT_MASK = (1L << ROOT_SHIFT) - 1;

    /** Hashes of the mount point, in the low 33 bits, and of the root. Each is 0 if it is unknown. */
    long id()
    {
        return mountPoint == null ? 0 : idOf(mountPoint) | rootIdOf(root);
    }

    private static long idOf(final Path point)
    {
        return 1L << Integer.SIZE | Integer.toUnsignedLong(point.toString().hashCode());
    }

    private static long rootIdOf(final Path root)
    {
        return (root.toString().hashCode() * 2L + 1) << ROOT_SHIFT & Long.MAX_VALUE;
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
            if (idOf(point) == (formerId & POINT_MASK))
            {
                throw notMounted(peer, point);
            }
        }
        // A container gets its host's directory either way. Without the volume, the root has the host's mount point as
        // a prefix. Any other root is a new volume.
        for (Path prefix = root; prefix.getParent() != null && mountPoint.getParent() != null;
            prefix = prefix.getParent())
        {
            if ((idOf(mountPoint) | rootIdOf(root.getRoot().resolve(prefix.relativize(root)))) == formerId)
            {
                throw notMounted(peer, mountPoint);
            }
        }
    }

    private ConfigException notMounted(final int peer, final Path point)
    {
        return new ConfigException(Prospect.LATER, "dataDirectory=" + directory + " is new, but member " + peer +
            " remembers it on a volume at " + point + " that is not mounted, so autoReplace could discard an intact " +
            "member: mount the volume. To do without it, start with --join instead of --auto-replace, and run " +
            "'synod member replace'");
    }
}
