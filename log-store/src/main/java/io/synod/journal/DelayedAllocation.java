// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Asks Linux whether {@link LazyZeros} are safe in a directory. The answer is no on other systems, and whenever
 * something cannot be read.
 *
 * @param root the directory that contains {@code proc} and {@code sys}.
 */
record DelayedAllocation(Path root)
{
    static final DelayedAllocation SYSTEM = new DelayedAllocation(Path.of("/"));

    /** A power failure releases the space of unsynced zeros, and the next startup must find that space again. */
    private static final long MIN_FREE_BYTES = 1L << 30;
    private static final int MIN_PAGE_LENGTH = 4096;

    /** By default, Linux begins writeback when a tenth of a container's available memory is dirty. */
    private static final int CONTAINER_PART = 16;

    /** Implements {@link Storage#mayLeaveUnsynced}. */
    boolean allows(final Path directory, final long length)
    {
        try
        {
            return isSafeOn((Long)Files.getAttribute(directory, "unix:dev")) && length <= maxDirtyBytes() &&
                DiskStorage.usableBytes(directory) >= length + MIN_FREE_BYTES;
        }
        catch (final IOException | UnsupportedOperationException | IllegalArgumentException unknown)
        {
            return false;
        }
    }

    /**
     * Whether a device's file system reserves space at each write, and marks a new block as unwritten until its data is
     * on disk. Without that mark, a power failure could expose a deleted file's bytes, which would look like damage.
     */
    boolean isSafeOn(final long device) throws IOException
    {
        final long major = (device >>> 8) & 0xfff;
        final long minor = (device & 0xff) | ((device >>> 12) & 0xfff00);
        final Path name = Files.readSymbolicLink(root.resolve("sys/dev/block/" + major + ":" + minor)).getFileName();
        if (Files.exists(root.resolve("sys/fs/xfs").resolve(name)))
        {
            // XFS has marked all such blocks since Linux 5.8.
            return !lines("proc/sys/kernel/osrelease").get(0).matches("([1-4]|5\\.[0-7])\\..*");
        }
        return lines("proc/fs/ext4/" + name + "/options").containsAll(List.of("delalloc", "dioread_nolock"));
    }

    /** With many more dirty bytes than this, Linux would write the zeros anyway, and then throttle the writer. */
    long maxDirtyBytes() throws IOException
    {
        long bytes = 0;
        for (final String line : lines("proc/vmstat"))
        {
            if (line.startsWith("nr_dirty_background_threshold "))
            {
                bytes = Long.parseLong(line.substring(line.indexOf(' ') + 1)) * MIN_PAGE_LENGTH / 2;
            }
        }
        for (final String line : lines("proc/self/cgroup"))
        {
            final String group = line.substring(line.indexOf('/') + 1);
            if (line.startsWith("0::"))
            {
                bytes = Math.min(bytes, containerBytes("sys/fs/cgroup", group, "memory.max"));
                bytes = Math.min(bytes, containerBytes("sys/fs/cgroup", group, "memory.high"));
            }
            else if (line.contains(":memory:"))
            {
                bytes = Math.min(bytes, containerBytes("sys/fs/cgroup/memory", group, "memory.limit_in_bytes"));
            }
        }
        return bytes;
    }

    /** The dirty bytes that the memory limits of a control group and its parents allow. */
    private long containerBytes(final String mount, final String group, final String limitName) throws IOException
    {
        final Path top = root.resolve(mount);
        long least = Long.MAX_VALUE;
        for (Path level = top.resolve(group); level.startsWith(top); level = level.getParent())
        {
            final Path file = level.resolve(limitName);
            final String limit = Files.exists(file) ? Files.readString(file).trim() : "max";
            least = limit.equals("max") ? least : Math.min(least, Long.parseLong(limit));
        }
        return least / CONTAINER_PART;
    }

    private List<String> lines(final String file) throws IOException
    {
        return Files.readAllLines(root.resolve(file));
    }
}
