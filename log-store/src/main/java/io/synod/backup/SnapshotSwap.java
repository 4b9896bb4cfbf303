// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.snapshot.IncomingSnapshot;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;

/** Replaces the snapshot in a backup by another one of the same slot. */
public final class SnapshotSwap
{
    private static final int CHUNK_LENGTH = 1 << 16;

    private SnapshotSwap()
    {
    }

    /**
     * Adds a backup's snapshot to a store, and then calls an action for each entry that the snapshot covers. The action
     * gets a log with only that entry, which is valid during the call.
     */
    public static void readCovered(
        final BackupInput input, final SnapshotInfo snapshot, final SnapshotStore into,
        final Consumer<BackupSource.Log> action) throws IOException
    {
        try (IncomingSnapshot incoming = into.receive(snapshot))
        {
            BackupReader.read(input, new BackupCheck.Contents()
            {
                @Override
                public void onSnapshot(
                    final BackupHead head, final DirectBuffer buffer, final int index, final int length)
                    throws IOException
                {
                    incoming.write(incoming.nextOffset(), buffer, index, length);
                    if (incoming.nextOffset() == snapshot.length())
                    {
                        incoming.finish();
                    }
                }

                @Override
                public void onEntry(final BackupHead head, final Entry entry)
                {
                    if (head.hasSnapshotOf(entry.slot()))
                    {
                        action.accept((slot, read) -> copy(entry, read));
                    }
                }
            });
        }
    }

    /** Writes a backup that has this snapshot, and the later entries of the input. Closes the snapshot. */
    public static void write(
        final BackupInput input, final BackupHead old, final SnapshotReader snapshot, final BackupWriter out)
        throws IOException
    {
        final BackupHead head = new BackupHead(
            old.clusterId(), old.writtenMs(), snapshot.head().slot() + 1, old.lastSlot(), snapshot.info())
            .withFormat(old.format());
        final UnsafeBuffer chunk = new UnsafeBuffer(new byte[CHUNK_LENGTH]);
        final Entry[] current = new Entry[1];
        try (BackupSource source = new BackupSource(head, snapshot, (slot, into) -> copy(current[0], into)))
        {
            // Ask for exactly the bytes that exist, because the source has only the entry that is being read.
            transfer(source, BackupFormat.HEAD_LENGTH + head.snapshotLength(), chunk, out);
            BackupReader.read(input, new BackupCheck.Contents()
            {
                @Override
                public void onEntry(final BackupHead unused, final Entry entry) throws IOException
                {
                    if (!head.hasSnapshotOf(entry.slot()))
                    {
                        current[0] = entry;
                        transfer(source, (long)BackupFormat.ENTRY_HEAD_LENGTH + entry.length(), chunk, out);
                    }
                }
            });
            transfer(source, BackupFormat.END_LENGTH, chunk, out);
        }
    }

    private static boolean copy(final Entry entry, final Entry into)
    {
        into.slot(entry.slot()).ballot(entry.ballot()).originBallot(entry.originBallot())
            .firstSequence(entry.firstSequence()).timeNs(entry.timeNs()).epoch(entry.epoch())
            .commandCount(entry.commandCount()).kind(entry.kind()).checksum(entry.checksum());
        into.body(entry.buffer(), entry.offset(), entry.length());
        return true;
    }

    private static void transfer(
        final BackupSource source, final long length, final UnsafeBuffer chunk, final BackupWriter out)
        throws IOException
    {
        long left = length;
        while (left > 0)
        {
            final int read = source.read(chunk, 0, (int)Math.min(left, chunk.capacity()));
            if (read == 0)
            {
                throw new IOException(out + " cannot be written, because its source has changed");
            }
            out.write(chunk, 0, read);
            left -= read;
        }
    }
}
