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
 * Opens the files of journals also when the rest of the process, such as a server in it, has used up its file
 * descriptors. Otherwise the member would have to end, because it could not force a directory or map its next file. So
 * some descriptors are kept back, and given up one by one.
 */
final class SpareDescriptors
{
    /** More than all journals of a process open at once. */
    private static final int COUNT = 8;

    /** Takes a descriptor and nothing else. */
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
     * Like {@link FileChannel#open}. Call {@link #refill} right after closing the file, before others take its
     * descriptor.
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

    /** Keeps descriptors back, as many as there are. Quick if none is missing. */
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
                // There is none left, or the system has no such file.
            }
        }
    }
}
