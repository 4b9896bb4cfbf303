// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Programs that read a backup slowly, or not at all, never get what looks whole and is not. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class PipedBackupTest
{
    private static final long LONG_NS = TimeUnit.MINUTES.toNanos(1);
    private static final PipedBackup.Sync NO_FILE = () ->
    {
    };

    private static void write(final PipedBackup backup, final String text)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
        backup.write(buffer, 0, buffer.capacity());
    }

    @Test
    void theEndLeavesWhenAllBeforeItIsOnTheDisk() throws IOException
    {
        final ByteArrayOutputStream read = new ByteArrayOutputStream();
        final StringBuilder synced = new StringBuilder();
        try (PipedBackup backup = new PipedBackup(read, () -> synced.append('[').append(read).append(']'), LONG_NS))
        {
            write(backup, "begin ");
            write(backup, "end");
            assertTrue(backup.pollCapacity());
            backup.finish();
        }
        assertEquals("[begin ][begin end]", synced.toString());
    }

    @Test
    void nothingLooksWholeIfTheDiskFails()
    {
        final ByteArrayOutputStream read = new ByteArrayOutputStream();
        try (PipedBackup backup = new PipedBackup(read, () ->
        {
            throw new IOException("bad disk");
        }, LONG_NS))
        {
            write(backup, "begin ");
            write(backup, "end");
            assertEquals("bad disk", assertThrows(IOException.class, backup::finish).getMessage());
        }
        assertArrayEquals("begin ".getBytes(StandardCharsets.US_ASCII), read.toByteArray());
    }

    @Test
    void aReaderThatStandsStillIsWaitedForAndThenGivenUp() throws IOException
    {
        final CountDownLatch isRead = new CountDownLatch(1);
        final OutputStream stream = new OutputStream()
        {
            @Override
            public void write(final int oneByte) throws IOException
            {
                try
                {
                    isRead.await();
                }
                catch (final InterruptedException ex)
                {
                    throw new IOException(ex);
                }
            }
        };
        try (PipedBackup backup = new PipedBackup(stream, NO_FILE, TimeUnit.MILLISECONDS.toNanos(50)))
        {
            write(backup, "x".repeat(1 << 20));
            write(backup, "end");
            assertFalse(backup.pollCapacity());
            assertEquals("the reader has read nothing for 50 ms", assertThrows(IOException.class, () ->
            {
                boolean hasRoom;
                do
                {
                    hasRoom = backup.pollCapacity();
                }
                while (!hasRoom);
            }).getMessage());
        }
    }

    @Test
    void anotherMemberMayGiveItOnlyBeforeTheFirstByte() throws IOException
    {
        try (PipedBackup backup = new PipedBackup(OutputStream.nullOutputStream(), NO_FILE, LONG_NS))
        {
            backup.startAgain();
            write(backup, "begin");
            assertThrows(IOException.class, backup::startAgain);
        }
    }
}
