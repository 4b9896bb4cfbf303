// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.synod.annotation.Internal;
import io.synod.session.LogState;

/** Passes messages between the replica's thread and the one that reads and writes snapshots of peers. */
@Internal
public final class SnapshotMailbox
{
    static final long NO_BACKUP = Long.MAX_VALUE;

    /** A peer asks for a snapshot. */
    record Request(int peer, long neededSlot, long digest, long offset)
    {
    }

    /** How much of a peer's snapshot is here. */
    record Progress(long digest, long nextOffset, long length)
    {
        static final Progress NONE = new Progress(0, 0, 0);
    }

    // To the thread that may wait for the disk.
    final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    final PieceRing received = new PieceRing();

    // To the replica's thread.
    final PieceRing toSend = new PieceRing();
    final Queue<LogState> complete = new ConcurrentLinkedQueue<>();
    volatile Progress progress = Progress.NONE;
    /** The first slot that a backup still reads: the log is kept from there on. */
    volatile long backupSlot = NO_BACKUP;
}
