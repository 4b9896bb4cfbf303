// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

import io.synod.machine.Applier;
import io.synod.retention.SnapshotSections;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;

/** The applier thread's part of snapshots: takes one when the replica thread asks, and restores one at startup. */
record MachineSnapshots(
    Applier applier, SnapshotStore store, MachineSnapshotMailbox mailbox, Consumer<Throwable> reports)
{
    /** Restores the newest readable snapshot that is ahead of the machine, if there is one. */
    void restoreNewest()
    {
        for (final SnapshotInfo info : store.list())
        {
            if (info.head().slot() > applier.appliedThrough() && restore(info))
            {
                mailbox.onApplied(applier.appliedThrough());
                return;
            }
        }
    }

    private boolean restore(final SnapshotInfo info)
    {
        try (SnapshotReader reader = store.open(info))
        {
            if (reader.sectionLength(SnapshotSections.MACHINE) == 0)
            {
                return false;
            }
            try (InputStream in = reader.section(SnapshotSections.MACHINE))
            {
                applier.restore(in);
            }
            return true;
        }
        catch (final IOException damaged)
        {
            reports.accept(damaged);
            return false;
        }
    }

    /**
     * Called before commands are applied. Restores a peer's snapshot if one has arrived. If a snapshot is requested,
     * makes the applier stop at its slot. Returns false if no command may be applied.
     */
    boolean begin()
    {
        if (mailbox.isBlocked())
        {
            return false;
        }
        if (mailbox.takeRestore() != MachineSnapshotMailbox.NONE)
        {
            restoreNewest();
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
            mailbox.onTaken(applier.takeSnapshot());
        }
    }
}
