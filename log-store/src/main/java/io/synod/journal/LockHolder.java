// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the process that holds a lock on a file, by reading {@code /proc/locks}. It does not open the locked file,
 * because closing that file would release the lock if this process holds it.
 */
final class LockHolder
{
    private static final Path LOCKS = Path.of("/proc/locks");
    private static final int MIN_FIELDS = 6;
    private static final int PROCESS_FIELD = 4;
    private static final int FILE_FIELD = 5;

    private LockHolder()
    {
    }

    static OptionalLong of(final Path file)
    {
        try
        {
            return holderOf(Files.readAllLines(LOCKS), Files.getAttribute(file, "unix:ino").toString());
        }
        catch (final IOException | UnsupportedOperationException | IllegalArgumentException unavailable)
        {
            return OptionalLong.empty();
        }
    }

    /** Parses lines such as {@code 1: POSIX ADVISORY WRITE 6135 fe:00:131081 0 EOF}. */
    static OptionalLong holderOf(final List<String> lines, final String inode)
    {
        for (final String line : lines)
        {
            final String[] fields = line.trim().split("\\s+");
            if (fields.length > MIN_FIELDS && "POSIX".equals(fields[1]) && fields[FILE_FIELD].endsWith(":" + inode))
            {
                return OptionalLong.of(Long.parseLong(fields[PROCESS_FIELD]));
            }
        }
        return OptionalLong.empty();
    }
}
