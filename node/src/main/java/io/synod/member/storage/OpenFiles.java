// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.synod.journal.SharedDescriptors;
import io.synod.server.DeskConfig;

/**
 * Tracks this process's file descriptors. Each client uses one, for the socket on which responses are sent to it. Some
 * descriptors must stay free, because the journal cannot store commands if it cannot open its next file.
 */
public final class OpenFiles
{
    /** The descriptors left free for journal and snapshot files, and for sending rejections to excess clients. */
    private static final int RESERVE = 48;

    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    private static final int MAX_OF_NAMED_LOGS = 1024;
    private static final int NAMED_LOGS_PART = 4;

    /** The descriptors that the journals of all named logs in this process keep open. */
    public static final SharedDescriptors OF_NAMED_LOGS =
        new SharedDescriptors(Math.min(MAX_OF_NAMED_LOGS, limitOf(LIMITS) / NAMED_LOGS_PART));

    /** The number of open descriptors, and the limit. A system that reports no limit is treated as unlimited. */
    public record Usage(int count, int limit)
    {
        public boolean isCritical()
        {
            return limit - count <= RESERVE;
        }

        @Override
        public String toString()
        {
            return count + " of " + limit + " file descriptors are in use";
        }
    }

    private OpenFiles()
    {
    }

    /** Asks the file system of a data directory. One without Linux's {@code /proc} has no known limit. */
    public static Usage usage(final Path directory)
    {
        final int limit = limitOf(directory.resolve(LIMITS.toString()));
        final String[] open = limit == Integer.MAX_VALUE ? null : DESCRIPTORS.toFile().list();
        return new Usage(open == null ? 0 : open.length, limit);
    }

    /** Lowers {@code maxConnections} to the number of available descriptors, if needed. */
    public static DeskConfig limit(final DeskConfig desk, final Usage usage)
    {
        final int available = Math.max(1, usage.limit() - usage.count() - RESERVE);
        return available >= desk.maxConnections() ? desk : new DeskConfig(
            desk.durability(), desk.sessionTimeoutNs(), available, desk.maxCommandLength(), desk.maxInFlight());
    }

    /** Reads the soft limit from a line such as "Max open files 1024 524288 files". */
    static int limitOf(final Path limits)
    {
        try
        {
            return Files.readAllLines(limits).stream()
                .filter(line -> line.startsWith("Max open files"))
                .map(line -> line.substring("Max open files".length()).trim().split(" +")[0])
                .filter(number -> number.matches("[0-9]{1,9}"))
                .mapToInt(Integer::parseInt).findAny().orElse(Integer.MAX_VALUE);
        }
        catch (final IOException ex)
        {
            return Integer.MAX_VALUE;
        }
    }
}
