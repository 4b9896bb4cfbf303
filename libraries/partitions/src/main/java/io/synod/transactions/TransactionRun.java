// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import io.synod.ReplicatedStateMachine;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.FieldWriter;
import io.synod.support.Futures;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * Runs a transaction's attempts until one commits or the transaction fails. The thread that completes a stage also
 * starts the next one. Only {@link #stop} runs concurrently with the stages, so the lock need only guard whether a
 * commit is in doubt (sent, but with no known outcome).
 */
@SuppressWarnings("FutureReturnValueIgnored")
final class TransactionRun<T> extends Run<T>
{
    /** The maximum length of the reads that one query validates. It leaves space for the query's header. */
    private static final int MAX_CHECK_LENGTH = ReplicatedStateMachine.Query.MAX_LENGTH - 64;
    /** Limits claim renewals, so that an attempt that waits for a partition without a quorum soon loses its claims. */
    private static final int MAX_RENEWALS = 8;
    /** About how long claims on contended keys (see {@link ConflictWait}) last, including all their renewals. */
    private static final long MAX_CLAIMED_NS = 5_000_000_000L;
    private static final PartitionVerdict STALE = new PartitionVerdict(Verdict.STALE, Wire.NOBODY);

    private final boolean isNested = Attempt.isInFunction();
    private final Function<Attempt, CompletionStage<T>> function;
    private final BooleanSupplier isAbandoned = this::isAbandoned;
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile Attempt attempt;
    private volatile ConflictWait conflictWait;
    private volatile PartitionVerdict lastRuling;
    private volatile boolean isStopped;
    private final AtomicInteger renewalsLeft = new AtomicInteger();
    /** The commit that was sent and whose outcome is not known; null if there is none. */
    private Commit inDoubt;
    private long watchKey;
    private long attemptNs;
    /** Whether the function's last execution took longer than its claims can last. */
    private volatile boolean isSlow;
    private T value;
    private Throwable thrownByFunction;

    TransactionRun(
        final StoreClient client,
        final long timeoutNs,
        final Executor callbacks,
        final Function<Attempt, CompletionStage<T>> function)
    {
        super(client, timeoutNs, callbacks);
        this.function = function;
    }

    @Override
    public CompletableFuture<T> start()
    {
        watchKey = client.watch(this);
        runAttempt();
        return result;
    }

    private boolean isAbandoned()
    {
        return isStopped || result.isDone();
    }

    private void runAttempt()
    {
        attempt = new Attempt(client);
        if (isAbandoned())
        {
            cleanUp(List.of());
            return;
        }
        attempts.incrementAndGet();
        attemptNs = client.environment.clock().nanoTime();
        if (conflictWait != null && !isSlow)
        {
            renewalsLeft.set(MAX_RENEWALS);
        }
        CompletableFuture.completedFuture(attempt)
            .thenCompose(tx -> Objects.requireNonNull(
                tx.asFunction(() -> function.apply(tx)), "the function returned null, not a future"))
            .handle(this::onReturn)
            .exceptionally(this::onFailure);
    }

    private Void onReturn(final T newValue, final Throwable thrown)
    {
        value = newValue;
        isSlow = client.environment.clock().nanoTime() - attemptNs > MAX_CLAIMED_NS;
        thrownByFunction = Causes.unwrap(thrown);
        final RuntimeException failure = attempt.end(thrown == null);
        if (attempt.wasBlocked())
        {
            return retry(new PartitionVerdict(Verdict.CONFLICT, Wire.NOBODY));
        }
        if (failure != null)
        {
            throw failure;
        }
        if (isNested && !attempt.isReadOnly())
        {
            stop(Reason.MISUSE, "it was started inside the function of another transaction, and would commit once " +
                "for each attempt of that one: write through the outer transaction instead", null);
            return null;
        }
        if (attempt.isReadOnly() && attempt.readCount() <= 1)
        {
            return succeed(List.of());
        }
        final List<TxnPart> parts = attempt.parts();
        if (parts == null)
        {
            return retry(STALE);
        }
        final boolean needsNoLocks = attempt.isReadOnly() && parts.stream().allMatch(TransactionRun::fitsQuery);
        return needsNoLocks ? check(parts) : commit(parts);
    }

    private static boolean fitsQuery(final TxnPart part)
    {
        return part.reads().stream().mapToInt(ReadMark::length).sum() <= MAX_CHECK_LENGTH;
    }

    /**
     * Validates a read-only attempt with queries instead of a commit. All reads end before any check begins, so if all
     * checks pass, there was an instant at which all the reads were valid.
     */
    private Void check(final List<TxnPart> parts)
    {
        return then(Futures.all(parts.stream().map(part ->
        {
            final FieldWriter query = Wire.begin(Wire.CHECK).writeBoolean(parts.size() == 1);
            part.write(query);
            return client.link(part.partition()).query(query, isAbandoned).thenApply(PartitionLink.Response::ruling);
        }).toList()), rulings ->
        {
            final PartitionVerdict refusal = rulings.stream()
                .filter(ruling -> ruling.verdict() != Verdict.OK && ruling.verdict() != Verdict.UNSURE)
                .findFirst().orElse(null);
            return refusal != null ? retry(refusal) : attempt.isOutdated() ? retry(STALE) :
                rulings.stream().anyMatch(ruling -> ruling.verdict() == Verdict.UNSURE) ? commit(parts) :
                succeed(List.of());
        });
    }

    /** Sends the commit. The coordinator is one of the partitions with writes, chosen so as to spread the load. */
    private Void commit(final List<TxnPart> parts)
    {
        int first = Math.floorMod(Long.hashCode(watchKey * 0x9e3779b97f4a7c15L), parts.size());
        for (int i = 0; i < parts.size() && parts.get(first).isReadOnly(); i++)
        {
            first = (first + 1) % parts.size();
        }
        parts.add(0, parts.remove(first));
        final PartitionLink coordinator = client.link(parts.get(0).partition());
        final Commit commit = new Commit(client, coordinator, client.newStamp(coordinator));
        synchronized (this)
        {
            if (isAbandoned())
            {
                return cleanUp(List.of());
            }
            inDoubt = attempt.isReadOnly() ? null : commit;
        }
        final Stamp ticket = conflictWait == null ? Stamp.LAST : conflictWait.ticket;
        return then(commit.send(ticket, parts, isAbandoned, attempt::isOutdated),
            ruling -> onRuling(commit, parts, ruling));
    }

    private Void onRuling(final Commit commit, final List<TxnPart> parts, final PartitionVerdict ruling)
    {
        // An attempt without writes can be retried whatever its outcome was.
        if (ruling.verdict() == Verdict.UNKNOWN && !attempt.isReadOnly())
        {
            stop(Reason.UNKNOWN_OUTCOME, "its coordinator no longer has a record of it", null);
        }
        if (ruling.verdict() == Verdict.FENCED && !attempt.isReadOnly() && attempt.isOutdated())
        {
            stop(Reason.UNKNOWN_OUTCOME, "a partition was restored or dropped during the commit", null);
        }
        synchronized (this)
        {
            if (isAbandoned())
            {
                return cleanUp(List.of());
            }
            inDoubt = null;
            // From here on, a timeout must not report a committed transaction as aborted.
            isStopped = ruling.verdict() == Verdict.OK;
        }
        commit.onSeen();
        if (ruling.verdict() == Verdict.NOT_A_NUMBER)
        {
            throw WriteBuffer.notANumber(parts.stream().filter(part -> part.partition() == ruling.partition())
                .flatMap(part -> part.adds().stream()).toList());
        }
        return ruling.verdict() == Verdict.OK ? succeed(parts) : retry(ruling);
    }

    private Void retry(final PartitionVerdict ruling)
    {
        lastRuling = ruling;
        renewalsLeft.set(0);
        final CompletableFuture<?> mayStart = switch (ruling.verdict())
        {
            case CONFLICT, PENDING -> awaitAfterConflict();
            case MOVED -> client.onMoved(client.link(ruling.partition()), attempts.get(), isAbandoned);
            case FULL -> throw new TransactionAbortedException(Reason.LIMIT_REACHED, "a member has no heap for more " +
                "keys in " + client.prefix + ruling.partition() + ": delete keys, or raise the members' -Xmx", null);
            case TOO_MANY_KEYS -> throw new TransactionAbortedException(Reason.TOO_LONG, "it deletes more than " +
                "MAX_KEYS_DELETED, " + Wire.MAX_KEYS_CLEARED + " keys, from " + client.prefix + ruling.partition() +
                ": delete smaller ranges in several transactions", null);
            default -> client.environment.backOff(attempts.get() - 1);
        };
        return then(mayStart, ready ->
        {
            runAttempt();
            return null;
        });
    }

    /**
     * Waits before the next attempt. Normally the transaction claims its keys, and waits in the queue for them. If its
     * function is slow, it only backs off: claims would stall other transactions without helping this one, because they
     * would expire before it commits.
     */
    private CompletableFuture<?> awaitAfterConflict()
    {
        if (isSlow)
        {
            if (conflictWait != null)
            {
                conflictWait.release(List.of());
            }
            return client.environment.backOff(attempts.get() - 1);
        }
        final Footprint touched = attempt.footprint();
        if (conflictWait == null)
        {
            final PartitionLink any = client.linkOf(touched.spans().findFirst().orElseThrow().from());
            conflictWait = new ConflictWait(client, client.newTicket(any), isAbandoned);
        }
        return conflictWait.await(touched);
    }

    private <V> Void then(final CompletableFuture<V> future, final Function<V, Void> next)
    {
        future.thenApply(next).exceptionally(this::onFailure);
        return null;
    }

    private Void succeed(final List<TxnPart> committed)
    {
        cleanUp(committed);
        callbacks.execute(thrownByFunction == null ?
            () -> result.complete(value) : () -> result.completeExceptionally(thrownByFunction));
        return null;
    }

    private Void cleanUp(final List<TxnPart> committed)
    {
        client.unwatch(watchKey);
        if (conflictWait != null)
        {
            conflictWait.release(committed);
        }
        return null;
    }

    private Void onFailure(final Throwable thrown)
    {
        final Throwable cause = Causes.unwrap(thrown);
        if (mayStartAgain(cause))
        {
            return retry(STALE);
        }
        if (cause instanceof TransactionAbortedException known)
        {
            end(commit -> known);
        }
        else
        {
            stop(Causes.reasonOf(cause), String.valueOf(cause.getMessage()), cause);
        }
        return null;
    }

    /**
     * Whether a failure allows another attempt. After a drop or a restore, the next attempt finds the keys' current
     * partition, or reports that the partition is missing.
     */
    private synchronized boolean mayStartAgain(final Throwable cause)
    {
        final boolean wasNotSent = inDoubt == null || cause instanceof TransactionAbortedException;
        if (isAbandoned() || !wasNotSent || PartitionLink.isGap(cause) ||
            !PartitionLink.isStale(cause) && !attempt.isOutdated())
        {
            return false;
        }
        inDoubt = null;
        return true;
    }

    static TransactionAbortedException aborted(final Throwable thrown)
    {
        final Throwable cause = Causes.unwrap(thrown);
        return cause instanceof TransactionAbortedException known ? known :
            new TransactionAbortedException(Causes.reasonOf(cause), String.valueOf(cause.getMessage()), cause);
    }

    @Override
    public void renewClaims()
    {
        if (renewalsLeft.get() > 0 && conflictWait.isRenewalDue() && renewalsLeft.getAndDecrement() > 0)
        {
            conflictWait.renew();
        }
    }

    @Override
    public void onTimeout()
    {
        final PartitionVerdict last = lastRuling;
        final String where = last == null || last.partition() == Wire.NOBODY ? "" :
            " in " + client.prefix + last.partition();
        stop(Reason.TIMED_OUT, "it exceeded its timeout of " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms" +
            (last == null ? "" : ", after " + attempts + " attempts that last met " + obstacleOf(last) + where) +
            (isSlow && last != null && last.verdict() == Verdict.CONFLICT ?
                " (its function takes over 5 s: shorten it, or use readSnapshot if it only reads)" :
                " ('synod doctor' shows partitions without a quorum; withTimeout allows more time)"), null);
    }

    private static String obstacleOf(final PartitionVerdict ruling)
    {
        return switch (ruling.verdict())
        {
            case CONFLICT, PENDING -> "a conflict";
            case NO_VOTE -> "no response";
            case MOVED, BUSY -> "a split, a backup or too much open work";
            default -> "a delay";
        };
    }

    /** Gives up: with an unknown outcome if a commit is in doubt, and otherwise as aborted. */
    @Override
    public void stop(final Reason reason, final String why, final Throwable cause)
    {
        end(commit ->
        {
            if (commit == null)
            {
                return new TransactionAbortedException(reason, why, cause);
            }
            final RuntimeException unknown = new UnknownTransactionException(commit.toString(), why);
            unknown.initCause(cause);
            return unknown;
        });
    }

    private void end(final Function<Commit, RuntimeException> failureOf)
    {
        final RuntimeException failure;
        synchronized (this)
        {
            if (isStopped)
            {
                return;
            }
            isStopped = true;
            failure = failureOf.apply(inDoubt);
        }
        cleanUp(List.of());
        callbacks.execute(() -> result.completeExceptionally(failure));
        if (attempt != null)
        {
            attempt.fail(failure);
        }
    }
}
