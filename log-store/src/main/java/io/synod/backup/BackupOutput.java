// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.Path;

import org.agrona.DirectBuffer;

/** The destination of a backup's bytes, which are written in order. Not thread-safe. */
public interface BackupOutput extends AutoCloseable
{
    /**
     * Returns whether the output can accept more bytes now. Until it can, the member that serves the backup waits.
     *
     * @throws IOException if it will never accept more.
     */
    boolean pollCapacity() throws IOException;

    /** Writes all the bytes, even if {@link #pollCapacity} returned false. */
    void write(DirectBuffer buffer, int index, int length) throws IOException;

    /**
     * Discards what was written, so that the backup can restart from its first byte.
     *
     * @throws IOException if the bytes cannot be taken back, because a consumer may already have read them.
     */
    void startAgain() throws IOException;

    /** Changes the name that {@link #finish} gives to a file. A stream ignores this. */
    default void rename(final Path file)
    {
        // It has no name.
    }

    /** Completes the backup, and returns once it has reached its destination. */
    void finish() throws IOException;

    /** Closes the output. Without a prior {@link #finish}, nothing may remain that looks like a complete backup. */
    @Override
    void close() throws IOException;
}
