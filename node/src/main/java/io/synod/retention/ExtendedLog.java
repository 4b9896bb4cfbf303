// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.backup.BackupSource;
import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.snapshot.SnapshotHead;

/**
 * A view of a log with extra commands after its end, used to add commands to a backup. The added entries open a
 * session, append the given commands, and close the session. They have the time of the last real entry, so no timer
 * expires among them. The slots must be read in order.
 * <p>
 * The session table may be full, so the very first added entry closes the session that appeared last in the real log.
 * That is harmless, because no client can keep using its session after the backup is restored.
 */
final class ExtendedLog implements BackupSource.Log
{
    private static final int ENTRIES_OF_SESSION = 3;

    private final BackupSource.Log log;
    private final long lastRealSlot;
    private final List<byte[]> commands;
    private final EntryChecksum checksum = new EntryChecksum();

    private long ballot = Ballot.pack(1, 0);
    private long nextSequence = 1;
    private long timeNs;
    private int epoch = 1;
    private long oldSessionId = 1;

    /** The snapshot is null if the log has none. */
    ExtendedLog(
        final BackupSource.Log log, final long lastRealSlot, final SnapshotHead snapshot, final List<byte[]> commands)
    {
        this.log = log;
        this.lastRealSlot = lastRealSlot;
        this.commands = commands;
        if (snapshot != null)
        {
            continueAfter(snapshot.ballot(), snapshot.nextSequence(), snapshot.timeNs(), snapshot.epoch());
        }
    }

    private void continueAfter(final long lastBallot, final long next, final long lastTimeNs, final int lastEpoch)
    {
        ballot = Math.max(ballot, lastBallot);
        nextSequence = Math.max(nextSequence, next);
        timeNs = Math.max(timeNs, lastTimeNs);
        epoch = Math.max(epoch, lastEpoch);
    }

    long lastSlot()
    {
        return lastRealSlot + (commands.isEmpty() ? 0 : ENTRIES_OF_SESSION + commands.size());
    }

    @Override
    public boolean read(final long slot, final Entry into)
    {
        if (slot > lastRealSlot)
        {
            fill(slot, into);
            return true;
        }
        if (!log.read(slot, into))
        {
            return false;
        }
        continueAfter(into.ballot(), into.nextSequence(), into.timeNs(), into.epoch());
        if (into.kind() == EntryKind.SESSION_OPEN || into.kind() == EntryKind.BATCH)
        {
            oldSessionId =
                into.kind() == EntryKind.BATCH ? BatchDescriptor.sessionId(into.buffer(), into.offset()) : slot;
        }
        return true;
    }

    private void fill(final long slot, final Entry into)
    {
        final long sessionId = lastRealSlot + 2;
        final long requestId = slot - sessionId;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[0]);
        into.slot(slot).ballot(ballot).originBallot(ballot).timeNs(timeNs).epoch(epoch).commandCount(0)
            .firstSequence(nextSequence + Math.max(0, requestId - 1));
        if (slot == sessionId)
        {
            into.kind(EntryKind.SESSION_OPEN);
        }
        else if (slot < sessionId || slot == lastSlot())
        {
            body.wrap(new byte[BatchDescriptor.CLOSE_LENGTH]);
            BatchDescriptor.putClose(body, 0, slot < sessionId ? oldSessionId : sessionId, BatchDescriptor.CLOSED);
            into.kind(EntryKind.SESSION_CLOSE);
        }
        else
        {
            final byte[] command = commands.get((int)requestId - 1);
            body.wrap(new byte[BatchDescriptor.alignedLength(command.length)]);
            BatchDescriptor.putHeader(body, 0, sessionId, requestId, command.length);
            body.putBytes(BatchDescriptor.HEADER_LENGTH, command);
            into.kind(EntryKind.BATCH).commandCount(1);
        }
        into.body(body, 0, body.capacity());
        into.checksum(checksum.compute(into));
    }
}
