// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the file of a backup from start to end. */
public final class BackupReader
{
    private static final int PIECE_LENGTH = 1 << 20;

    private BackupReader()
    {
    }

    /**
     * Checks every byte of a backup.
     *
     * @throws BackupDamage if it is damaged, cut short, or no backup.
     * @throws IOException  if it cannot be read.
     */
    public static BackupSummary verify(final Path file) throws IOException
    {
        return read(file, BackupCheck.DISCARD);
    }

    /**
     * Checks a backup that is in memory.
     *
     * @throws IOException if it is damaged.
     */
    public static BackupSummary verify(final DirectBuffer backup) throws IOException
    {
        return read(backup, BackupCheck.DISCARD);
    }

    static BackupSummary read(final DirectBuffer backup, final BackupCheck.Contents contents) throws IOException
    {
        final BackupCheck check = new BackupCheck("backup", contents);
        check.accept(backup, 0, backup.capacity());
        return check.finish();
    }

    static BackupSummary read(final Path file, final BackupCheck.Contents contents) throws IOException
    {
        final BackupCheck check = new BackupCheck(file.toString(), contents);
        final ByteBuffer piece = ByteBuffer.allocate(PIECE_LENGTH);
        final UnsafeBuffer bytes = new UnsafeBuffer(piece);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ))
        {
            int length = channel.read(piece);
            while (length >= 0)
            {
                check.accept(bytes, 0, length);
                length = channel.read(piece.clear());
            }
        }
        return check.finish();
    }
}
