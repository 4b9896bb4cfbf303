// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.List;

import org.agrona.CloseHelper;

import io.synod.machine.HostedState;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.session.LogState;
import io.synod.snapshot.SnapshotInfo;
import io.synod.transport.client.SnapshotOutcome;

/**
 * Takes a snapshot of this member each time the log has grown by a given number of bytes. The state of the log and that
 * of the hosted machine are taken behind the same slot, and written by another thread. Members take turns: they begin
 * at different lengths of the log. A leader whose machine could apply nothing meanwhile copies a follower's snapshot.
 */
final class SnapshotTaker extends KeeperPart
{
    /** One may be damaged: the log is kept from the older one on. */
    static final int SNAPSHOTS_KEPT = 2;

    private final SnapshotFetch fetch;
    private long interval;
    private long duePosition;
    private long slot = Slot.NONE;
    /** Of a snapshot before which none is needed; {@link Slot#NONE} if two must stay. */
    private long soundSlot = Slot.NONE;
    private LogState logState;
    private HostedState machineState;
    private SnapshotJob job;
    private SnapshotOutcome outcome = SnapshotOutcome.NONE;
    private long begunPosition;
    private boolean isCopyDue;
    /** End of the log when the last snapshot that succeeded was begun, or at the start. */
    private long coveredPosition;

    SnapshotTaker(final LogKeeper.Parts parts, final SnapshotFetch fetch, final long interval)
    {
        super(parts);
        this.fetch = fetch;
        this.interval = interval;
        coveredPosition = log.appendedBytes();
        duePosition = nextDue(coveredPosition);
    }

    /** The next multiple of the interval, moved by a part of it that depends on the member. */
    private long nextDue(final long position)
    {
        final int members = MemberSet.size(replica.view().membership().voters());
        final long offset = interval / Math.max(1, members) * (replica.memberId() % Math.max(1, members));
        return (position - offset + interval) / interval * interval + offset;
    }

    /** A shorter one may make the next snapshot due at once. */
    void interval(final long newInterval)
    {
        interval = newInterval;
        duePosition = Math.min(duePosition, nextDue(coveredPosition));
    }

    /** Goes on with a snapshot, and begins the next one if it is due and wanted. */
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
        return isWanted && log.appendedBytes() >= duePosition && (copy() || start()) ? 1 : 0;
    }

    /** Asks for a follower's snapshot. If the one before has not come, this member takes its own. */
    private boolean copy()
    {
        final boolean isBetter = machine != null && machine.isHeldByWriting() &&
            replica.role() == Role.LEADER && !fetch.isCopying();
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
        }
        job = null;
        return 1;
    }

    /** Number of snapshots that were due since the last one succeeded, without the one that is due now. */
    long missed()
    {
        return Math.max(0, (log.appendedBytes() - coveredPosition) / interval - 1);
    }

    /** What became of the last attempt. */
    SnapshotOutcome outcome()
    {
        return outcome;
    }

    /** Begins a snapshot for a user. Returns {@link SnapshotOutcome#UNDER_WAY}, or why there will be none. */
    SnapshotOutcome order()
    {
        if (isAtWork())
        {
            return SnapshotOutcome.BUSY;
        }
        if (start())
        {
            return SnapshotOutcome.UNDER_WAY;
        }
        return machine != null && machine.isUnsupported() ? SnapshotOutcome.UNSUPPORTED : SnapshotOutcome.NONE;
    }

    /** Begins a snapshot now. Returns false if one is under way, or if it is not possible now. */
    boolean start()
    {
        if (isAtWork() || machine != null && machine.isUnsupported())
        {
            return false;
        }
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
     * As {@link #start}, for a disk that may have no room for another snapshot beside those that are there. Snapshots
     * older than the sound one at {@code newSoundSlot} are deleted first.
     */
    boolean startInPlaceOfOlder(final long newSoundSlot)
    {
        final boolean isStarted = start();
        if (isStarted)
        {
            soundSlot = newSoundSlot;
        }
        return isStarted;
    }

    /** Whether a snapshot is being taken. */
    boolean isAtWork()
    {
        return slot != Slot.NONE || job != null;
    }

    /** Waits for the two parts. */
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
            // Meanwhile the machine has gone on behind a peer's snapshot.
            outcome = SnapshotOutcome.FAILED;
            CloseHelper.close(machineState);
            onWritten.run();
            forget();
            return 1;
        }
        job = new SnapshotJob(store, Math.max(log.firstSlotKept(), soundSlot + 1), logState, machineState,
            replica.view().membership().epoch(), reports, onWritten);
        forget();
        writer.execute(job);
        return 1;
    }

    private void forget()
    {
        slot = Slot.NONE;
        soundSlot = Slot.NONE;
        logState = null;
        machineState = null;
    }
}
