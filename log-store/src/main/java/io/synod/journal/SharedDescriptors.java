// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.channels.FileChannel;
import java.util.LinkedHashSet;
import java.util.Set;

import org.agrona.CloseHelper;

import io.synod.annotation.Internal;

/**
 * Limits the file descriptors that {@linkplain Storage#isSmall small} journals keep open for writing. When a new
 * descriptor would exceed the limit, the oldest is closed. Its journal reopens the file at its next write. Thread-safe.
 */
@Internal
public final class SharedDescriptors
{
    private final int limit;
    private final Set<FileChannel> open = new LinkedHashSet<>();

    /** The limit must be at least 1. */
    public SharedDescriptors(final int limit)
    {
        this.limit = limit;
    }

    void add(final FileChannel channel)
    {
        // Close the evicted channel outside the lock, because closing waits for any write in progress.
        CloseHelper.quietClose(addAndEvict(channel));
    }

    synchronized void remove(final FileChannel channel)
    {
        open.remove(channel);
    }

    private synchronized FileChannel addAndEvict(final FileChannel channel)
    {
        final FileChannel oldest = open.size() < limit ? null : open.iterator().next();
        open.remove(oldest);
        open.add(channel);
        return oldest;
    }
}
