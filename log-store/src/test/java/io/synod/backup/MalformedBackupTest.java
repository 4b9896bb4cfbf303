// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

import com.sun.management.ThreadMXBean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.synod.backup.BackupFormat.END_LENGTH;
import static io.synod.backup.BackupFormat.HEAD_LENGTH;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Backups whose checksums are valid, and whose contents are not. */
class MalformedBackupTest
{
    private static ByteBuffer view(final byte[] backup)
    {
        return ByteBuffer.wrap(backup).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static void assertRejected(final ByteBuffer backup)
    {
        final byte[] bytes = new byte[backup.capacity()];
        backup.get(0, bytes);

        assertThrows(BackupDamage.class, () -> BackupReader.verify(new UnsafeBuffer(BackupsFuzzTest.sealed(bytes))));
    }

    @Test
    void aClaimedLengthAllocatesNothing() throws IOException
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final ByteBuffer backup =
            view(BackupsFuzzTest.withoutSnapshot(3)).putInt(HEAD_LENGTH + 56, BackupFormat.MAX_BODY_LENGTH);
        final long before = threads.getCurrentThreadAllocatedBytes();

        assertRejected(backup);

        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 16 << 20);
    }

    @ParameterizedTest
    @CsvSource({ "-1", "10" })
    void aSnapshotThatIsMissingOrTooShortIsRejected(final long claimedLength) throws IOException
    {
        final byte[] whole = BackupsFuzzTest.withSnapshot(7, 6);
        final int kept = HEAD_LENGTH + (int)Math.max(0, claimedLength);
        final ByteBuffer backup = view(Arrays.copyOf(whole, kept + END_LENGTH));

        assertRejected(backup.put(kept, whole, whole.length - END_LENGTH, END_LENGTH).putLong(48, claimedLength));
    }

    @Test
    void anEntryThatNoPeerWouldAcceptIsRejected() throws IOException
    {
        final int epoch = HEAD_LENGTH + 40;

        assertRejected(view(BackupsFuzzTest.withoutSnapshot(3)).putInt(epoch, 0));
    }

    @Test
    void aSnapshotWithAnImpossibleBallotIsRejected() throws IOException
    {
        assertRejected(view(BackupsFuzzTest.withSnapshot(7, 6)).putLong(80, -1).putLong(HEAD_LENGTH + 24, -1));
    }
}
