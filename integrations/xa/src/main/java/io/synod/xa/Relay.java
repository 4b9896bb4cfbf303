// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.store.Watch;

/**
 * Delivers the commands of {@link StoreBranch#append}. A committed transaction leaves its commands in the store. The
 * relay appends them to their log in commit order, and then deletes them from the store. Each log has a relay key in
 * the store, which acts as a lock: only the process that holds it delivers. A log cannot reject an appender that has
 * lost that key, so a command is repeated if the process fails between the append and the deletion.
 */
final class Relay implements Worker.Task
{
    private static final int BATCH = 100;

    private final Coordinator coordinator;
    private final DecisionLog log;
    private final String name;
    private final OrderedLog target;
    private final Runnable wake;
    /** The registration under which this process holds the relay key; null if it does not hold the key. */
    private Owner holder;
    private Watch watch;

    Relay(final Coordinator coordinator, final String name, final OrderedLog target, final Runnable wake)
    {
        this.coordinator = coordinator;
        this.log = coordinator.log;
        this.name = name;
        this.target = target;
        this.wake = wake;
    }

    @Override
    public boolean run() throws InterruptedException, ExecutionException
    {
        if ((holder == null || !holder.lease().isHeld()) && !claim())
        {
            onClose();
            return true;
        }
        final KeyRange outbox = KeyRange.prefix(log.keys.outbox(name));
        if (watch == null || watch.end().isDone())
        {
            watch = log.store.watch(outbox, 0, changes -> wake.run());
            watch.started().get();
        }
        final ReadResult page = log.store.readPage(Op.list(outbox).first(BATCH), Consistency.LINEARIZABLE).get();
        if (!page.keys().isEmpty() && holder.lease().isHeld())
        {
            deliver(page.keys());
            wake.run();
        }
        return true;
    }

    private boolean claim() throws InterruptedException, ExecutionException
    {
        final Owner owner = coordinator.owner();
        final String key = log.keys.relay(name);
        final TxnResult result = log.store.commit(Txn.when(Condition.isMissing(key))
            .then(Op.put(key, new byte[0]).withLease(owner.lease())).otherwise(Op.get(key))).get();
        final boolean isOurs =
            result.succeeded() || result.results().get(0).key().orElseThrow().lease() == owner.lease().id();
        holder = isOurs ? owner : null;
        return isOurs;
    }

    /**
     * Appends the commands, and deletes them from the store. Ignores interrupts, so that a shutdown does not leave an
     * appended command in the store to be appended again.
     */
    private void deliver(final List<KeyValue> commands) throws InterruptedException, ExecutionException
    {
        final List<CompletableFuture<Long>> appends = new ArrayList<>();
        final List<Op> deletions = new ArrayList<>();
        try
        {
            for (final KeyValue command : commands)
            {
                appends.add(target.append(command.value()));
            }
        }
        finally
        {
            try
            {
                for (final CompletableFuture<Long> append : appends)
                {
                    log.await(() -> append);
                    deletions.add(Op.delete(KeyRange.of(commands.get(deletions.size()).keyBytes())));
                }
            }
            finally
            {
                if (!deletions.isEmpty())
                {
                    log.await(() -> log.store.commit(Txn.of(deletions.toArray(Op[]::new))));
                }
            }
        }
    }

    @Override
    public void onClose()
    {
        if (watch != null)
        {
            watch.close();
            watch = null;
        }
    }
}
