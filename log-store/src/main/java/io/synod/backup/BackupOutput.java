// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;

import org.agrona.DirectBuffer;

/** Where the bytes of a backup go, in their order. For one thread. */
public interface BackupOutput extends AutoCloseable
{
    /**
     * Whether it takes more bytes now. Until then, the member that gives the backup waits.
     *
     * @throws IOException if it takes no more at all.
     */
    boolean pollRoom() throws IOException;

    /** Takes the next bytes: all, whether there is room or not. */
    void write(DirectBuffer buffer, int index, int length) throws IOException;

    /**
     * Forgets what was written: the bytes of another backup follow.
     *
     * @throws IOException if somebody may have read it already.
     */
    void startAgain() throws IOException;

    /** Ends a whole backup. When this returns, it is where it was to go. */
    void finish() throws IOException;

    /** Without {@link #finish}, what was written must not look like a whole backup. */
    @Override
    void close() throws IOException;
}
