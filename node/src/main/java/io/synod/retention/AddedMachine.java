// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.nio.file.Path;

import io.synod.ReplicatedStateMachine;
import io.synod.backup.BackupHead;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupSource;
import io.synod.backup.BackupWriter;
import io.synod.backup.SnapshotSwap;
import io.synod.machine.AnswerCache;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.MachineState;
import io.synod.machine.SkipList;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;

/**
 * Gives a state machine to the backup of a log that had none. Such a log's snapshot has no machine's state, and the
 * commands before it may be truncated, so the restored replicas could not replay them.
 */
public final class AddedMachine
{
    private final Applier applier;
    /** Has the entry that is being applied. */
    private BackupSource.Log current;

    private AddedMachine(final ReplicatedStateMachine machine)
    {
        applier = new Applier((slot, into) -> current.read(slot, into), machine,
            (sessionId, requestId, sequence, buffer, offset, length) -> {}, DigestHistory.small(), SkipList.empty(),
            new AnswerCache(1));
    }

    /**
     * Writes a backup whose snapshot has the machine's state after the commands that it covers.
     *
     * @param head          the input's head, which must have a snapshot.
     * @param firstSequence the first command to apply; at most the one after the snapshot.
     * @param scratch       gets files, which the caller deletes.
     */
    public static void write(
        final BackupInput input, final BackupHead head, final long firstSequence, final ReplicatedStateMachine machine,
        final Path scratch, final BackupWriter out) throws IOException
    {
        final SnapshotHead covered = head.snapshot().head();
        final AddedMachine added = new AddedMachine(machine);
        added.applier.startAfter(head.firstSlot() - 1, firstSequence - 1, covered.timeNs());
        added.applier.stopAfter(covered.slot());
        try (SnapshotStore before = SnapshotStore.open(new DiskSnapshotStorage(scratch.resolve("before")), false);
            SnapshotStore after = SnapshotStore.open(new DiskSnapshotStorage(scratch.resolve("after")), false))
        {
            SnapshotSwap.readCovered(input, head.snapshot(), before, added::apply);
            final SnapshotInfo written;
            try (SnapshotReader plain = before.open(head.snapshot());
                MachineState state = added.applier.takeSnapshot();
                SnapshotWriter writer = after.create(covered))
            {
                SnapshotSections.write(writer, SnapshotSections.readLog(plain), state, () -> {});
                written = writer.finish();
            }
            SnapshotSwap.write(input, head, after.open(written), out);
        }
    }

    private void apply(final BackupSource.Log next)
    {
        current = next;
        applier.work(Long.MAX_VALUE, 1);
    }
}
