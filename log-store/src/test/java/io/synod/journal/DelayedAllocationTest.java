// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Reads imitations of {@code /proc} and {@code /sys}. */
final class DelayedAllocationTest
{
    /** Major 259, minor 300. */
    private static final long DEVICE = 0x11032c;
    private static final long GIB = 1L << 30;

    @TempDir
    Path root;

    @Test
    void anUnknownSystemAllowsNothing()
    {
        assertFalse(new DelayedAllocation(root).allows(root, 1));
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"dioread_nolock delalloc, true", "dioread_lock delalloc, false", "dioread_nolock nodelalloc, false"})
    void ext4MustDelayAllocationAndHideUnwrittenBlocks(final String options, final boolean isSafe) throws IOException
    {
        write("proc/fs/ext4/disk/options", "rw\n" + options.replace(' ', '\n'));

        assertEquals(isSafe, isSafe());
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"4.18.0-553.el8, false", "5.7.19, false", "5.8.0, true", "5.15.0-91-generic, true", "10.1.0, true"})
    void xfsNeedsAKernelThatHidesUnwrittenBlocks(final String release, final boolean isSafe) throws IOException
    {
        Files.createDirectories(root.resolve("sys/fs/xfs/disk"));
        write("proc/sys/kernel/osrelease", release);

        assertEquals(isSafe, isSafe());
    }

    @Test
    void theSmallestMemoryLimitBoundsTheDirtyBytes() throws IOException
    {
        final DelayedAllocation system = new DelayedAllocation(root);
        write("proc/vmstat", "nr_dirty 7\nnr_dirty_background_threshold " + 2 * GIB / 4096);
        write("proc/self/cgroup", "4:memory:/docker/id\n1:cpu:/\n0::/slice/service");
        write("sys/fs/cgroup/slice/service/memory.max", "max");
        assertEquals(GIB, system.maxDirtyBytes());

        write("sys/fs/cgroup/slice/memory.max", 8 * GIB);
        assertEquals(GIB / 2, system.maxDirtyBytes());

        write("sys/fs/cgroup/slice/service/memory.high", 4 * GIB);
        assertEquals(GIB / 4, system.maxDirtyBytes());

        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 2 * GIB);
        assertEquals(GIB / 8, system.maxDirtyBytes());
    }

    private boolean isSafe() throws IOException
    {
        final Path devices = Files.createDirectories(root.resolve("sys/dev/block"));
        Files.createSymbolicLink(devices.resolve("259:300"), Path.of("../../devices/block/disk"));
        return new DelayedAllocation(root).isSafeOn(DEVICE);
    }

    private void write(final String name, final Object content) throws IOException
    {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), content + "\n");
    }
}
