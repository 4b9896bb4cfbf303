// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

import org.agrona.CloseHelper;

/**
 * Opens journal files even when the rest of the process has exhausted its file descriptors. Otherwise the member would
 * have to stop, unable to sync a directory or map its next segment. This class keeps a few descriptors in reserve, and
 * releases them one at a time as needed.
 */
final class SpareDescriptors
{
    /** The size of the reserve. It exceeds the number of files that a process's journals open at the same moment. */
    private static final int COUNT = 8;

    /** Opening this file uses a descriptor and no other resource. */
    private static final Path NOTHING = Path.of("/dev/null");

    private static final Deque<FileChannel> KEPT = new ArrayDeque<>();

    static
    {
        SystemErrors.load();
    }

    private SpareDescriptors()
    {
    }

    /**
     * Like {@link FileChannel#open}. Call {@link #refill} right after closing the file, before other code takes the
     * freed descriptor.
     */
    static FileChannel open(final Path path, final Set<StandardOpenOption> options, final FileAttribute<?>... rights)
        throws IOException
    {
        refill();
        while (true)
        {
            try
            {
                return FileChannel.open(path, options, rights);
            }
            catch (final FileSystemException ex)
            {
                if (!SystemErrors.isOutOfDescriptors(ex.getReason()) || !giveUpOne())
                {
                    throw ex;
                }
            }
        }
    }

    private static boolean giveUpOne()
    {
        synchronized (KEPT)
        {
            final FileChannel spare = KEPT.poll();
            CloseHelper.quietClose(spare);
            return spare != null;
        }
    }

    /** Replenishes the reserve as far as descriptors are available. Cheap if the reserve is full. */
    static void refill()
    {
        synchronized (KEPT)
        {
            try
            {
                while (KEPT.size() < COUNT)
                {
                    KEPT.add(FileChannel.open(NOTHING, StandardOpenOption.READ));
                }
            }
            catch (final IOException ex)
            {
                // No descriptor is left, or the system has no /dev/null.
            }
        }
    }
}
