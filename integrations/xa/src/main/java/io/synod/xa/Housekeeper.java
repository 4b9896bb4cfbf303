// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.synod.branches.BranchKeys;
import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.branches.BranchTable;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Txn;
import io.synod.store.Watch;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The background task that maintains this process's state in the store. It registers the process again when its lease
 * is lost, wakes recovery when another process dies, and purges the records of finished branches.
 */
final class Housekeeper implements Worker.Task
{
    /** How long finished records are kept, so that a stalled process can still learn its transactions' outcomes. */
    private static final long KEEP_FINISHED_MS = TimeUnit.HOURS.toMillis(1);
    /**
     * How long a finished record is kept if recovery's first attempt to finish the branch failed. If a commit races
     * with the disconnect of the connection that prepared the branch, MariaDB may report success and hide the branch.
     * The branch then reappears as prepared when MariaDB restarts.
     */
    private static final long KEEP_AFTER_ERROR_MS = TimeUnit.DAYS.toMillis(30);
    private static final int MAX_PURGED_AT_ONCE = 50;

    private final Coordinator coordinator;
    private final DecisionLog log;
    private final Duration ttl;
    private final Consumer<String> onName;
    private final Runnable wakeAll;
    private Watch watch;
    private volatile BranchTable table;

    Housekeeper(
        final Coordinator coordinator, final Duration ttl, final Consumer<String> onName, final Runnable wakeAll)
    {
        this.coordinator = coordinator;
        this.log = coordinator.log;
        this.ttl = ttl;
        this.onName = onName;
        this.wakeAll = wakeAll;
    }

    /** Returns the store's branch records as last read; null until the first read. */
    BranchTable table()
    {
        return table;
    }

    @Override
    public boolean run() throws InterruptedException, ExecutionException, TimeoutException
    {
        if (table != null && !table.isLive(coordinator.owner().name()))
        {
            coordinator.owner().lease().close();
        }
        if (!coordinator.owner().lease().isHeld())
        {
            final String old = coordinator.owner().name();
            final Owner owner = log.register(ttl, Long.MAX_VALUE);
            table = null;
            onName.accept(owner.name());
            coordinator.rename(owner);
            owner.lease().addListener(wakeAll);
            DecisionLog.LOG.log(Level.WARNING, "process " + old + " lost its lease, and continues as " + owner.name());
            if (!Branch.applicationIdOf(old).equals(Branch.applicationIdOf(owner.name())))
            {
                DecisionLog.LOG.log(Level.WARNING, "the store has lost the keys of '" + log.keys.application() +
                    "': its consumers start again and may repeat records, and 'synod xa list' will show its old " +
                    "branches as foreign");
            }
        }
        if (watch == null || watch.end().isDone())
        {
            watch = log.store.watch(KeyRange.prefix(log.keys.owner("")), 0, changes -> wakeAll.run());
            watch.started().get();
            wakeAll.run();
        }
        final BranchTable now = BranchTable.read(log.store, log.keys).get();
        table = now;
        return purge(now) && now.isLive(coordinator.owner().name());
    }

    /**
     * Deletes old finished records. Also stores the highest create revision of any deleted record in {@link
     * BranchKeys#purged}. A stalled process that later cannot find its record then reports an unknown outcome instead
     * of a rollback. For each deleted decision to commit, this method leaves a {@link BranchKeys#committed} key, in
     * case a database scan was wrong and the branch is still prepared.
     */
    private boolean purge(final BranchTable now) throws InterruptedException, ExecutionException
    {
        final long nowMs = System.currentTimeMillis();
        final List<String> old = now.records().stream()
            .filter(record -> record.state() == State.FINISHED)
            .filter(record ->
                nowMs - record.sinceMs() > (record.detail().isEmpty() ? KEEP_FINISHED_MS : KEEP_AFTER_ERROR_MS))
            .map(BranchRecord::id).limit(MAX_PURGED_AT_ONCE).toList();
        if (!old.isEmpty())
        {
            final long purged = old.stream().mapToLong(now::created).reduce(now.purged(), Math::max);
            final List<Op> steps = new ArrayList<>(old.stream().map(now::remove).toList());
            old.stream().map(now::record)
                .filter(record -> record.verdict() == Verdict.COMMIT && !Coordinator.STORE.equals(record.resource()))
                .forEach(record -> steps.add(Op.put(log.keys.committed(record.id()), new byte[0])));
            steps.add(Op.put(log.keys.purged(), Long.toString(purged).getBytes(UTF_8)));
            log.store.commit(Txn.when(now.isUnchanged(log.keys.purged())).then(steps.toArray(Op[]::new))).get();
        }
        return old.isEmpty();
    }

    @Override
    public void onClose()
    {
        if (watch != null)
        {
            watch.close();
        }
        coordinator.owner().lease().close();
    }
}
