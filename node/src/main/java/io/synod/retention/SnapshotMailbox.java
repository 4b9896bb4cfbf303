// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.session.LogState;

/** Passes messages between the replica thread and the thread that reads and writes transferred snapshots. */
public final class SnapshotMailbox
{
    static final long NO_BACKUP = Long.MAX_VALUE;

    /** A peer asks for a snapshot. */
    record Request(int peer, long neededSlot, long digest, long offset)
    {
    }

    /** How much of a peer's snapshot has been received. */
    record Progress(long digest, long nextOffset, long length)
    {
        static final Progress NONE = new Progress(0, 0, 0);
    }

    // To the thread that may block on the disk.
    final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    final PieceRing received = new PieceRing();
    /** The first slot that this member lacks. It is kept up to date only while a snapshot is being received. */
    volatile long neededSlot;

    // To the replica thread.
    final PieceRing toSend = new PieceRing();
    final Queue<LogState> complete = new ConcurrentLinkedQueue<>();
    volatile Progress progress = Progress.NONE;
    /** The first slot that a backup still has to read. The log is retained from there. */
    volatile long backupSlot = NO_BACKUP;
    /** How often the state machine has asked for a new snapshot. */
    public final AtomicLong renewals = new AtomicLong();
    /** The last sequence that the state machine has asked to delete from the log; 0 for none. */
    public final AtomicLong superseded = new AtomicLong();
    /** The last of those sequences that must not stay on the disk either. */
    public final AtomicLong erased = new AtomicLong();

    /** Why the last snapshot has failed; null if it has not. The replica thread writes this. */
    public volatile String failure;
}
