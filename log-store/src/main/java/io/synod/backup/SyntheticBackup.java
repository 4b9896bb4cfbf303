// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;

/**
 * Creates a backup file from a list of commands, without a running cluster. The same arguments give the same bytes, so
 * each member of a new cluster can create and restore it on its own.
 */
public final class SyntheticBackup
{
    /** The id of the only client session. A session's id is the slot of the entry that opened it. */
    private static final long SESSION_ID = 1;
    private static final long BALLOT = Ballot.pack(1, 0);

    private SyntheticBackup()
    {
    }

    /** Writes the backup. In its log, one client session opens, appends each command in its own entry, and closes. */
    public static void write(final Path file, final long writtenMs, final List<byte[]> commands) throws IOException
    {
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(writtenMs);
        final BackupHead head =
            new BackupHead(1, writtenMs, 1, commands.size() + 2L, null).withFormat(BackupHead.PLAIN_FORMAT);
        final UnsafeBuffer chunk = new UnsafeBuffer(new byte[1 << 16]);
        try (BackupSource source = new BackupSource(head, null, (slot, into) -> read(commands, timeNs, slot, into));
            OutputStream out = Files.newOutputStream(file))
        {
            while (!source.isComplete())
            {
                out.write(chunk.byteArray(), 0, source.read(chunk, 0, chunk.capacity()));
            }
        }
    }

    private static boolean read(final List<byte[]> commands, final long timeNs, final long slot, final Entry into)
    {
        final long sequence = Math.max(1, slot - 1);
        into.slot(slot).ballot(BALLOT).originBallot(BALLOT).firstSequence(sequence).timeNs(timeNs).epoch(1);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[0]);
        if (slot == SESSION_ID)
        {
            into.kind(EntryKind.SESSION_OPEN).commandCount(0);
        }
        else if (sequence <= commands.size())
        {
            final byte[] command = commands.get((int)sequence - 1);
            body.wrap(new byte[BatchDescriptor.alignedLength(command.length)]);
            BatchDescriptor.putHeader(body, 0, SESSION_ID, sequence, command.length);
            body.putBytes(BatchDescriptor.HEADER_LENGTH, command);
            into.kind(EntryKind.BATCH).commandCount(1);
        }
        else
        {
            body.wrap(new byte[BatchDescriptor.CLOSE_LENGTH]);
            BatchDescriptor.putClose(body, 0, SESSION_ID, BatchDescriptor.CLOSED);
            into.kind(EntryKind.SESSION_CLOSE).commandCount(0);
        }
        into.body(body, 0, body.capacity());
        into.checksum(new EntryChecksum().compute(into));
        return true;
    }
}
