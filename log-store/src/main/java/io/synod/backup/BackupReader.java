// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;

/** Reads and verifies a backup from start to end. */
public final class BackupReader
{
    private static final int CHUNK_LENGTH = 1 << 20;

    private BackupReader()
    {
    }

    /**
     * Verifies every byte of a backup.
     *
     * @throws BackupDamage if it is damaged, truncated, or not a backup.
     * @throws IOException if it cannot be read.
     */
    public static BackupSummary verify(final Path file) throws IOException
    {
        return verify(BackupInput.of(file));
    }

    /** As {@link #verify(Path)}, for any input. */
    public static BackupSummary verify(final BackupInput input) throws IOException
    {
        return read(input, BackupCheck.DISCARD);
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

    /** Verifies a backup, and passes each entry to an action. An entry is valid only during that call. */
    public static void forEachEntry(final BackupInput input, final Consumer<Entry> action) throws IOException
    {
        read(input, new BackupCheck.Contents()
        {
            @Override
            public void onEntry(final BackupHead head, final Entry entry)
            {
                action.accept(entry);
            }
        });
    }

    static BackupSummary read(final DirectBuffer backup, final BackupCheck.Contents contents) throws IOException
    {
        final BackupCheck check = new BackupCheck("backup", contents);
        check.accept(backup, 0, backup.capacity());
        return check.finish();
    }

    static BackupSummary read(final BackupInput input, final BackupCheck.Contents contents) throws IOException
    {
        final BackupCheck check = new BackupCheck(input.name(), contents);
        final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_LENGTH);
        final UnsafeBuffer bytes = new UnsafeBuffer(chunk);
        try (ReadableByteChannel channel = input.opener().open())
        {
            for (int length = channel.read(chunk); length >= 0; length = channel.read(chunk.clear()))
            {
                check.accept(bytes, 0, length);
            }
        }
        return check.finish();
    }
}
