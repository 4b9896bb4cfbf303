// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.branches.BranchKeys;
import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.branches.BranchTable;
import io.synod.failure.SynodFailure;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.store.Txn;
import io.synod.store.TxnResult;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Writes one process's commit decisions to the store. A write succeeds only while the process's owner key exists. The
 * process creates that key when it registers, and attaches it to its lease. Deleting that key fences the process: it
 * can log no further decision.
 */
final class DecisionLog
{
    static final System.Logger LOG = System.getLogger("io.synod.xa");
    private static final long POLL_MS = 100;

    final Store store;
    final BranchKeys keys;
    private volatile boolean isClosed;
    /** Why the last registration failed, if the failure is permanent; otherwise null. */
    private volatile String lastFailure;

    /** The outcome of logging a decision. */
    enum Outcome
    {
        COMMIT,
        /** The decision is not in the log, and can never get there. */
        ROLLBACK,
        /** This process must neither commit nor roll back. Recovery or an operator will finish the transaction. */
        UNKNOWN
    }

    /** An outcome, with its cause unless it is {@link Outcome#COMMIT}. */
    record Result(Outcome outcome, String cause)
    {
        static final Result COMMIT = new Result(Outcome.COMMIT, "");
        static final Result FENCED = new Result(Outcome.ROLLBACK,
            "this process lost its lease in the Synod cluster before the decision was logged; retry the transaction");
    }

    DecisionLog(final Store store, final BranchKeys keys)
    {
        this.store = store;
        this.keys = keys;
    }

    /**
     * Registers this process under a new, unique name. The name contains the store's current revision, so that recovery
     * can detect whether the store was restored after the registration.
     */
    Owner register(final Duration ttl, final long timeoutNs)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        final long startNs = System.nanoTime();
        while (true)
        {
            try
            {
                final Owner owner = tryToRegister(ttl, timeoutNs - (System.nanoTime() - startNs));
                lastFailure = null;
                return owner;
            }
            catch (final ExecutionException ex)
            {
                if (!(ex.getCause() instanceof UnknownOutcomeException ||
                    ex.getCause() instanceof StoreException refused && refused.refusal() == Refusal.NO_LEASE))
                {
                    lastFailure = SynodException.failureOf(ex).filter(failure -> !failure.reason().isTransient())
                        .map(failure -> XaErrors.describe(ex)).orElse(null);
                    throw ex;
                }
            }
        }
    }

    /** The result after a lost lease. Its message advises a retry, unless registering has failed permanently. */
    Result fenced()
    {
        final String cause = lastFailure;
        return cause == null ? Result.FENCED :
            new Result(Outcome.ROLLBACK, "this process lost its lease, and cannot register again: " + cause);
    }

    private Owner tryToRegister(final Duration ttl, final long timeoutNs)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        final long startNs = System.nanoTime();
        final HeldLease lease = store.newLease(ttl).orTimeout(timeoutNs, TimeUnit.NANOSECONDS).get();
        try
        {
            final Txn touch = Txn.when(Condition.isMissing(keys.id()))
                .then(Op.put(keys.id(), Branch.newApplicationId().getBytes(UTF_8)), Op.get(keys.id()))
                .otherwise(Op.put(keys.id(), new byte[0]).keepingValue(), Op.get(keys.id()));
            final TxnResult id =
                store.commit(touch).get(timeoutNs - (System.nanoTime() - startNs), TimeUnit.NANOSECONDS);
            final String name = Branch.ownerName(id.results().get(1).key().orElseThrow().text(), id.revision());
            store.put(keys.owner(name), new byte[0], lease)
                .get(timeoutNs - (System.nanoTime() - startNs), TimeUnit.NANOSECONDS);
            return new Owner(name, lease);
        }
        catch (final Throwable ex)
        {
            lease.close();
            throw ex;
        }
    }

    /**
     * Logs the decision to commit, and waits until its outcome is known or this log is closed. An interrupt does not
     * end the wait: a rollback would be wrong if the decision arrived later.
     *
     * @param records at least one.
     */
    Result decide(
        final Owner owner, final List<BranchRecord> records, final List<Condition> conditions, final List<Op> ops)
    {
        if (!owner.lease().isHeld())
        {
            return fenced();
        }
        final List<Op> steps = new ArrayList<>(ops);
        records.forEach(record -> steps.add(Op.put(keys.branch(record.id()), record.toBytes())));
        final Txn txn = Txn.when(Condition.exists(keys.owner(owner.name())))
            .then(Txn.when(conditions.toArray(Condition[]::new)).then(steps.toArray(Op[]::new)));
        final long revisionBefore = store.lastRevision();
        try
        {
            final TxnResult result = await(() -> store.commit(txn));
            if (!result.succeeded())
            {
                owner.lease().close();
                return Result.FENCED;
            }
            return result.results().get(0).succeeded() ? Result.COMMIT :
                new Result(Outcome.ROLLBACK, "an offset or another condition of the store branch no longer holds");
        }
        catch (final ExecutionException ex)
        {
            if (SynodException.failureOf(ex).map(SynodFailure::isRetrySafe)
                .orElse(ex.getCause() instanceof IllegalArgumentException))
            {
                return new Result(Outcome.ROLLBACK, "the store has rejected the decision: " + XaErrors.describe(ex));
            }
            return resolveUnknown(owner, records, revisionBefore);
        }
    }

    /**
     * Finds out whether a decision with an unknown outcome was logged. First deletes the owner key, so that the
     * decision can no longer be applied, and then looks for the decision in the store.
     */
    private Result resolveUnknown(final Owner owner, final List<BranchRecord> records, final long revisionBefore)
    {
        owner.lease().close();
        while (true)
        {
            try
            {
                await(() -> store.delete(keys.owner(owner.name())));
                final BranchTable table = await(() -> BranchTable.read(store, keys));
                if (records.stream().map(record -> table.record(record.id()))
                    .anyMatch(found -> found != null && found.verdict() == Verdict.COMMIT))
                {
                    return Result.COMMIT;
                }
                return table.purged() > revisionBefore || !await(this::history).isComplete(owner.name()) ?
                    new Result(Outcome.UNKNOWN, "the cluster no longer knows whether the decision was logged") :
                    Result.FENCED;
            }
            catch (final ExecutionException ex)
            {
                if (isClosed || store.isClosed() || SynodException.failureOf(ex)
                    .filter(failure -> failure.isRetrySafe() && !failure.reason().isTransient()).isPresent())
                {
                    return new Result(Outcome.UNKNOWN, "the decision may have been logged: " + XaErrors.describe(ex));
                }
                // Pause without reacting to an interrupt.
                new CompletableFuture<Void>().completeOnTimeout(null, POLL_MS, TimeUnit.MILLISECONDS).join();
            }
        }
    }

    /**
     * Reads the store's {@link History}. Call this only after looking for a decision, so that the result reveals any
     * restore that may have lost the decision.
     */
    CompletableFuture<History> history()
    {
        return store.get(keys.id()).thenCombine(store.capacity(), (id, capacity) ->
            new History(id.map(KeyValue::text).orElse(""), capacity.restoredAt(), capacity.status().revision()));
    }

    /** Deletes the records of branches that their owner has committed. If that fails, recovery cleans them up. */
    void forget(final List<String> ids)
    {
        if (!ids.isEmpty() && !isClosed)
        {
            // Without the callback, a failure would also fail this thread's next command, and the client's close.
            final CompletableFuture<Void> unused = store.commitWithoutResult(
                Txn.of(ids.stream().map(id -> Op.delete(keys.branch(id))).toArray(Op[]::new)))
                .exceptionally(failure -> null);
        }
    }

    /**
     * Records a heuristic outcome: the database has ended a branch, possibly against the verdict. Returns whether the
     * record was stored. Only then may the database forget the branch.
     */
    boolean recordHeuristic(final BranchRecord record, final String detail)
    {
        LOG.log(Level.ERROR, "branch " + record.id() + " in " + record.resource() + " had the verdict " +
            record.verdict() + ", but: " + detail + ". Check its data, then run 'synod xa resolve'");
        try
        {
            await(() -> store.put(keys.of(record), record.with(State.HEURISTIC, detail).toBytes()));
            return true;
        }
        catch (final ExecutionException ex)
        {
            LOG.log(Level.WARNING, "cannot record the heuristic outcome of " + record.id(), ex.getCause());
            return false;
        }
    }

    /** Waits until a request completes or this log is closed. An interrupt does not end the wait, and stays set. */
    <T> T await(final Supplier<CompletableFuture<T>> request) throws ExecutionException
    {
        boolean wasInterrupted = Thread.interrupted();
        try
        {
            final CompletableFuture<T> future = request.get();
            do
            {
                try
                {
                    return future.get(POLL_MS, TimeUnit.MILLISECONDS);
                }
                catch (final InterruptedException | TimeoutException ex)
                {
                    wasInterrupted |= ex instanceof InterruptedException;
                }
            }
            while (!isClosed);
            throw new UnknownOutcomeException("SynodXa was closed before the cluster responded");
        }
        catch (final RuntimeException ex)
        {
            throw new ExecutionException(ex);
        }
        finally
        {
            if (wasInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    void close()
    {
        isClosed = true;
    }
}
