// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.backup.BackupHead;
import io.synod.backup.BackupSource;
import io.synod.backup.SkippedLines;
import io.synod.feed.EntryReader;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.BackupOutbox;
import io.synod.transport.client.Refusals;

/**
 * Sends backups of a member's log to clients. It serves one client at a time, because a running backup delays
 * truncation. Runs on a thread that may block on the disk. Each call does a bounded amount of work.
 */
public final class BackupSender implements AutoCloseable
{
    private static final int PARTS_PER_TURN = 8;
    private static final long SECOND_NS = 1_000_000_000L;

    /** After back pressure, a backup may exceed its rate limit to make up for at most this much lost time. */
    private static final long BURST_NS = SECOND_NS / 100;
    private static final long MAX_OVERSLEEP_NS = SECOND_NS / 10;

    /** What a client has asked for. */
    private record Request(
        long connectionId, BackupOutbox outbox, BackupKind kind, long backupId, long leastSlot, long bytesPerSecond)
    {
    }

    /** The parts of a member that a backup is made of. {@code isUpgraded} tells whether all members run 2.0.0. */
    public record Parts(
        SnapshotStore store, SnapshotMailbox mailbox, EntryReader log, Consumer<Throwable> reports, Skips skips,
        BooleanSupplier isUpgraded)
    {
    }

    /** Reads what the member withholds from its state machine. */
    @FunctionalInterface
    public interface Skips
    {
        SkippedLines read() throws IOException;
    }

    private final Parts parts;
    private final boolean hasMachine;
    private final long clusterId;
    private final LongSupplier wallClockMs;
    private final int maxPartLength;
    private final BackupHolds holds = new BackupHolds();

    /** Empty between backups. */
    private final UnsafeBuffer piece = new UnsafeBuffer(new byte[0]);
    private int pieceLength;
    private Request request;
    /** Null until the backup has begun. */
    private BackupSource source;
    /** The first slot that the running backup still has to read. */
    private long neededSlot = SnapshotMailbox.NO_BACKUP;
    private long position;
    private long dueNs;
    private int refusal;
    /** The last request that was served or rejected, so that a late retry of it is ignored. */
    private Request lastServed;
    private long completed;
    /** Whether a backup in the plain format has failed at an entry that needs the newest one. */
    private boolean hasNewEntries;

    /**
     * If {@code hasMachine} is set, a backup's snapshot must include the state machine's state. {@code maxPartLength}
     * limits the length of each message.
     */
    public BackupSender(
        final Parts parts,
        final boolean hasMachine,
        final long clusterId,
        final LongSupplier wallClockMs,
        final int maxPartLength)
    {
        this.parts = parts;
        this.hasMachine = hasMachine;
        this.clusterId = clusterId;
        this.wallClockMs = wallClockMs;
        this.maxPartLength = maxPartLength;
    }

    /**
     * Starts a backup once {@code leastSlot} is decided. Ignores a repeated request. Rejects the request if another
     * client is getting a backup.
     */
    public void start(
        final long connectionId,
        final BackupOutbox outbox,
        final BackupKind kind,
        final long backupId,
        final long leastSlot,
        final long bytesPerSecond)
    {
        if (kind == BackupKind.CONFIRMATION)
        {
            completed++;
            outbox.sendBackupPart(backupId, 0, Refusals.NONE, piece, 0, 0);
        }
        else if (request != null && request.connectionId != connectionId)
        {
            // If the rejection is back-pressured, the client asks again.
            outbox.sendBackupPart(backupId, 0, Refusals.BACKUP_LIMIT, piece, 0, 0);
        }
        else if (!isSame(request, connectionId, backupId) && !isSame(lastServed, connectionId, backupId))
        {
            end();
            request = new Request(connectionId, outbox, kind, backupId, leastSlot, bytesPerSecond);
        }
    }

    /** Keeps the log for a later backup, until {@link #forget}. See {@link BackupKind#HOLD}. */
    public void hold(final long connectionId)
    {
        if (!holds.has(connectionId))
        {
            final long firstSlot = pinLog();
            holds.add(connectionId, firstSlot, openSnapshot(firstSlot, Long.MAX_VALUE));
            retainFrom(neededSlot);
        }
    }

    /** Stops truncation until the next {@link #retainFrom}, and returns the log's first slot. */
    private long pinLog()
    {
        // The replica thread may be truncating right now, so pin the log first, and then read its start again.
        parts.mailbox.backupSlot = Math.min(parts.mailbox.backupSlot, parts.log.firstSlotKept());
        return parts.log.firstSlotKept();
    }

    private void retainFrom(final long slot)
    {
        neededSlot = slot;
        parts.mailbox.backupSlot = Math.min(slot, holds.firstSlot());
    }

    private SnapshotReader openSnapshot(final long firstSlot, final long lastSlot)
    {
        return SnapshotSections.openForBackup(parts.store, firstSlot, lastSlot, hasMachine, false, parts.reports);
    }

    private static boolean isSame(final Request known, final long connectionId, final long backupId)
    {
        return known != null && known.connectionId == connectionId && known.backupId == backupId;
    }

    /** Ends the backup and the hold of a client. Nothing is sent to it after this call. */
    public void forget(final long connectionId)
    {
        if (holds.release(connectionId))
        {
            retainFrom(neededSlot);
        }
        if (request != null && request.connectionId == connectionId)
        {
            end();
        }
    }

    /** Sends the next parts, as far as the rate and the client allow. */
    public int work(final long decidedThrough, final long nowNs)
    {
        if (request == null || source == null && refusal == Refusals.NONE && decidedThrough < request.leastSlot)
        {
            return 0;
        }
        try
        {
            if (refusal == Refusals.NONE)
            {
                if (source == null)
                {
                    piece.wrap(new byte[maxPartLength]);
                    source = begin(decidedThrough);
                    dueNs = nowNs;
                }
                return send(nowNs);
            }
        }
        catch (final IOException unreadable)
        {
            parts.reports.accept(unreadable);
            refusal = Refusals.UNREADABLE;
            hasNewEntries |= source != null && source.isFormatTooLow();
        }
        if (request.outbox.sendBackupPart(request.backupId, position, refusal, piece, 0, 0))
        {
            end();
            return 1;
        }
        return 0;
    }

    private int send(final long nowNs) throws IOException
    {
        int sent = 0;
        while (sent < PARTS_PER_TURN && (pieceLength > 0 || nowNs - dueNs >= 0))
        {
            if (pieceLength == 0)
            {
                pieceLength = source.read(piece, 0, piece.capacity());
                retainFrom(source.neededSlot());
                final long pieceNs = pieceLength * SECOND_NS / request.bytesPerSecond;
                // A resting thread can oversleep by as long as it had to wait.
                final long burstNs = Math.max(BURST_NS, Math.min(pieceNs, MAX_OVERSLEEP_NS));
                if (nowNs - dueNs > burstNs)
                {
                    dueNs = nowNs - burstNs;
                }
                dueNs += pieceNs;
            }
            if (!request.outbox.sendBackupPart(request.backupId, position, Refusals.NONE, piece, 0, pieceLength))
            {
                return sent;
            }
            position += pieceLength;
            pieceLength = 0;
            sent++;
            if (source.isComplete())
            {
                // Finish at once: the client has everything, and would disconnect before the next part is due.
                completed += request.kind == BackupKind.COPY ? 1 : 0;
                end();
                return sent;
            }
        }
        return sent;
    }

    /**
     * The number of completed backups. A client marks a backup as provisional if it may be only one part of a backup of
     * several logs. Such a backup counts only once the client has confirmed it.
     */
    public long completed()
    {
        return completed;
    }

    private BackupSource begin(final long decidedThrough) throws IOException
    {
        final SkippedLines skipped = parts.skips.read();
        final long firstSlot = pinLog();
        retainFrom(firstSlot);
        SnapshotReader snapshot = openSnapshot(firstSlot, Math.min(decidedThrough, holds.lastSnapshotSlot()));
        if (snapshot == null && firstSlot > 1 && holds.lastSnapshotSlot() < decidedThrough)
        {
            // The held snapshot is damaged, or a peer's snapshot has replaced the log.
            snapshot = openSnapshot(firstSlot, decidedThrough);
        }
        if (snapshot == null && firstSlot > 1)
        {
            throw new IOException("a backup needs a snapshot for the truncated slots before " + firstSlot +
                ", but there is none: back up another member");
        }
        return new BackupSource(
            new BackupHead(clusterId, wallClockMs.getAsLong(), firstSlot, decidedThrough,
                snapshot == null ? null : snapshot.info()).with(skipped).withFormat(format()),
            snapshot, parts.log::read);
    }

    /**
     * The head is sent before the entries are read. So the format depends on whether the log may have new entries. A
     * client of 1.1.0 gets the plain format until that has failed, and then one that it reports as newer.
     */
    private int format()
    {
        return hasNewEntries || parts.isUpgraded.getAsBoolean() && !request.outbox.isOfPreviousRelease() ?
            BackupHead.FORMAT : BackupHead.PLAIN_FORMAT;
    }

    private void end()
    {
        CloseHelper.close(source);
        source = null;
        if (request != null)
        {
            lastServed = request;
        }
        request = null;
        refusal = Refusals.NONE;
        position = 0;
        pieceLength = 0;
        piece.wrap(new byte[0]);
        retainFrom(SnapshotMailbox.NO_BACKUP);
    }

    @Override
    public void close()
    {
        holds.close();
        end();
    }
}
