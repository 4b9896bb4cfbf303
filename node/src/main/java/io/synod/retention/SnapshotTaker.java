// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.List;

import org.agrona.CloseHelper;

import io.synod.machine.MachineState;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.session.LogState;
import io.synod.snapshot.SnapshotInfo;
import io.synod.transport.client.SnapshotOutcome;

/**
 * Takes a snapshot each time the log has grown by a given number of bytes. The states of the log and the state machine
 * are captured at the same slot, and written by another thread. Members stagger their snapshots, by starting them at
 * different log lengths. If writing a snapshot would block the leader's state machine, the leader copies a follower's
 * snapshot instead.
 */
final class SnapshotTaker extends RetentionPart
{
    /** Two snapshots are kept because one may be damaged, so the log is retained from the older one. */
    static final int SNAPSHOTS_KEPT = 2;

    private final SnapshotFetch fetch;
    private long interval;
    private long duePosition;
    private long slot = Slot.NONE;
    /** The slot of a verified snapshot that makes older ones unnecessary; {@link Slot#NONE} if two must be kept. */
    private long verifiedSlot = Slot.NONE;
    private LogState logState;
    private MachineState machineState;
    /** Null unless a snapshot waits for its turn. */
    private SnapshotTurn turn;
    private SnapshotJob job;
    private SnapshotOutcome outcome = SnapshotOutcome.NONE;
    private long begunPosition;
    private boolean isCopyDue;
    /** The end of the log when the last successful snapshot started, or at startup. */
    private long coveredPosition;

    SnapshotTaker(final RetentionManager.Parts parts, final SnapshotFetch fetch, final long interval)
    {
        super(parts);
        this.fetch = fetch;
        this.interval = interval;
        coveredPosition = log.appendedBytes();
        duePosition = nextDue(coveredPosition);
    }

    /** The next multiple of the interval, shifted by an offset that depends on the member. */
    private long nextDue(final long position)
    {
        final int members = MemberSet.size(replica.view().membership().voters());
        final long offset = interval / Math.max(1, members) * (replica.memberId() % Math.max(1, members));
        return (position - offset + interval) / interval * interval + offset;
    }

    /** Sets the snapshot interval, in bytes. A shorter interval may make the next snapshot due immediately. */
    void interval(final long newInterval)
    {
        interval = newInterval;
        duePosition = Math.min(duePosition, nextDue(coveredPosition));
    }

    /** Advances the current snapshot, or starts the next one if it is due and wanted. */
    int work(final boolean isWanted)
    {
        if (isCopyDue && !fetch.isCopying())
        {
            isCopyDue = false;
            coveredPosition = begunPosition;
        }
        if (job != null)
        {
            return end();
        }
        if (slot != Slot.NONE)
        {
            return gather();
        }
        if (turn != null)
        {
            return awaitTurn();
        }
        return isWanted && log.appendedBytes() >= duePosition && (copy() || start()) ? 1 : 0;
    }

    /**
     * Requests a follower's snapshot if this member leads and taking one would block its state machine. Otherwise, or
     * if the previous copy has not arrived yet, returns false: this member must take its own snapshot. It
     * also does so for state on disk, where a snapshot blocks only briefly, and a follower's files would differ.
     */
    private boolean copy()
    {
        final boolean isBetter = machine != null && (machine.isBlockedByWriting() || isLarge()) &&
            !machine.isUnsupported() && mailbox.failure == null && replica.role() == Role.LEADER &&
            !fetch.isCopying() && !store.hasFiles();
        if (isBetter)
        {
            final List<SnapshotInfo> known = store.list();
            fetch.copy(known.isEmpty() ? 1 : known.get(0).head().slot() + 1);
            isCopyDue = true;
            begunPosition = log.appendedBytes();
            duePosition = nextDue(begunPosition);
        }
        return isBetter;
    }

    private int end()
    {
        outcome = job.outcome();
        if (outcome == SnapshotOutcome.UNDER_WAY)
        {
            return 0;
        }
        if (outcome == SnapshotOutcome.WRITTEN)
        {
            coveredPosition = begunPosition;
            mailbox.failure = null;
        }
        else if (machine != null && machine.isUnsupported())
        {
            outcome = SnapshotOutcome.UNSUPPORTED;
        }
        else if (outcome == SnapshotOutcome.FAILED)
        {
            mailbox.failure = job.failure();
        }
        job = null;
        return 1;
    }

    /** Number of snapshots that were due since the last one succeeded, not counting the one that is due now. */
    long missed()
    {
        return Math.max(0, (log.appendedBytes() - coveredPosition) / interval - 1);
    }

    SnapshotOutcome outcome()
    {
        return outcome;
    }

    /** Starts a snapshot on request. Returns {@link SnapshotOutcome#UNDER_WAY}, or why there will be none. */
    SnapshotOutcome order()
    {
        if (isAtWork())
        {
            // A snapshot that waits for its turn will include all that is decided now.
            return turn == null ? SnapshotOutcome.BUSY : SnapshotOutcome.UNDER_WAY;
        }
        if (start())
        {
            return SnapshotOutcome.UNDER_WAY;
        }
        return machine != null && machine.isUnsupported() ? SnapshotOutcome.UNSUPPORTED : SnapshotOutcome.NONE;
    }

    /** Starts a snapshot, or the wait for its turn. Returns false if one is in progress, or none is possible now. */
    boolean start()
    {
        if (isAtWork() || machine != null && machine.isUnsupported())
        {
            return false;
        }
        if (!isLarge())
        {
            return begin();
        }
        turn = new SnapshotTurn(replica);
        outcome = SnapshotOutcome.UNDER_WAY;
        return true;
    }

    private boolean isLarge()
    {
        return machine != null && machine.services().isAnyLarge();
    }

    private int awaitTurn()
    {
        if (!log.isOutOfSpace() && !turn.tryTake())
        {
            return 0;
        }
        turn = null;
        if (!begin())
        {
            outcome = SnapshotOutcome.NONE;
            forget();
        }
        return 1;
    }

    private boolean begin()
    {
        slot = replica.snapshots().start();
        if (slot == Slot.NONE)
        {
            return false;
        }
        outcome = SnapshotOutcome.UNDER_WAY;
        begunPosition = log.appendedBytes();
        duePosition = nextDue(begunPosition);
        if (machine != null)
        {
            machine.request(slot);
        }
        return true;
    }

    /**
     * As {@link #start}, for a disk that may have no space for an additional snapshot. Snapshots older than the
     * verified one at {@code newVerifiedSlot} are deleted first.
     */
    boolean startInPlaceOfOlder(final long newVerifiedSlot)
    {
        final boolean isStarted = start();
        if (isStarted)
        {
            verifiedSlot = newVerifiedSlot;
        }
        return isStarted;
    }

    boolean isAtWork()
    {
        return turn != null || slot != Slot.NONE || job != null;
    }

    /** Collects the states of the log and the machine, and starts the job once it has both. */
    private int gather()
    {
        if (logState == null)
        {
            logState = replica.snapshots().take();
        }
        if (machine != null && machineState == null)
        {
            machineState = machine.poll();
        }
        if (machine != null && machine.isUnsupported())
        {
            outcome = SnapshotOutcome.UNSUPPORTED;
            forget();
            return 1;
        }
        if (logState == null || machine != null && machineState == null)
        {
            return 0;
        }
        final Runnable onWritten = machine == null ? () -> {} : machine::onWritten;
        if (machineState != null && machineState.appliedThrough() != slot)
        {
            // The machine has restored a peer's snapshot meanwhile.
            outcome = SnapshotOutcome.FAILED;
            CloseHelper.close(machineState);
            onWritten.run();
            forget();
            return 1;
        }
        job = new SnapshotJob(store, Math.max(log.firstSlotKept(), verifiedSlot + 1), logState, machineState,
            replica.view().membership().epoch(), reports, onWritten);
        forget();
        writer.execute(job);
        return 1;
    }

    private void forget()
    {
        slot = Slot.NONE;
        verifiedSlot = Slot.NONE;
        logState = null;
        machineState = null;
    }
}
