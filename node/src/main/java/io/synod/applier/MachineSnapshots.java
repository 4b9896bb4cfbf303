// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

import io.synod.machine.Applier;
import io.synod.machine.TrialRestore;
import io.synod.retention.SnapshotSections;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;

/** The applier thread's part of snapshots: takes one when the replica thread asks, and restores one at startup. */
record MachineSnapshots(
    Applier applier,
    SnapshotStore store,
    MachineSnapshotMailbox mailbox,
    TrialRestore trial,
    Consumer<Throwable> reports)
{
    /**
     * Whether a timer from {@code onStart} can fire on a member with these snapshots. It cannot if the newest snapshot
     * comes from code that did not schedule it, because a restore replaces all timers.
     */
    static boolean isStartTimer(final SnapshotStore store, final long timerId)
    {
        for (final SnapshotInfo info : store.list())
        {
            try (SnapshotReader reader = store.open(info))
            {
                return SnapshotSections.readStartTimers(reader).test(timerId);
            }
            catch (final IOException damaged)
            {
                // The store now lists this snapshot as damaged, so the next older one will be restored.
            }
        }
        return true;
    }

    /** Restores the newest readable snapshot that is ahead of the machine. Returns false if there is none. */
    boolean restoreNewest()
    {
        for (final SnapshotInfo info : store.list())
        {
            if (info.head().slot() > applier.appliedThrough() && restore(info))
            {
                mailbox.onRestoreEnded(applier.appliedThrough());
                return true;
            }
        }
        mailbox.onRestoreEnded(applier.appliedThrough());
        return false;
    }

    private boolean restore(final SnapshotInfo info)
    {
        try (SnapshotReader reader = store.open(info))
        {
            if (reader.sectionLength(SnapshotSections.MACHINE) == 0)
            {
                return false;
            }
            final LongPredicate isStartTimer = SnapshotSections.readStartTimers(reader);
            SnapshotSections.restore(reader, applier);
            reportLost("onStart", LongStream.of(applier.startTimers()).filter(isStartTimer.negate()).toArray());
            reportLost("restore", applier.takeTimersLostInRestore());
            return true;
        }
        catch (final IOException damaged)
        {
            reports.accept(damaged);
            return false;
        }
    }

    private void reportLost(final String method, final long[] timerIds)
    {
        if (timerIds.length > 0)
        {
            reports.accept(new IllegalStateException("the timers " + Arrays.toString(timerIds) + ", which the state " +
                "machine has scheduled in " + method + ", will not fire: the snapshot at slot " +
                applier.appliedThrough() + " lacks them, and replaces all timers. Schedule them in onCommand"));
        }
    }

    /** Restores a peer's snapshot if one has arrived. Returns whether that has replaced the state. */
    boolean restoreReceived()
    {
        return !mailbox.isBlocked() && mailbox.takeRestore() != MachineSnapshotMailbox.NONE && restoreNewest();
    }

    /**
     * Called before commands are applied. If a snapshot is requested, makes the applier stop at its slot. Returns false
     * if no command may be applied.
     */
    boolean begin()
    {
        if (mailbox.isBlocked())
        {
            return false;
        }
        final long wanted = mailbox.wantedSlot();
        if (wanted != MachineSnapshotMailbox.NONE)
        {
            applier.stopAfter(wanted);
        }
        return applier.isStateWhole();
    }

    /** Takes the wanted snapshot, if the machine has reached its slot. */
    void end()
    {
        mailbox.onApplied(applier.appliedThrough());
        if (mailbox.wantedSlot() != MachineSnapshotMailbox.NONE && applier.isStopped())
        {
            mailbox.onTaken(applier.takeSnapshot(trial));
        }
    }
}
