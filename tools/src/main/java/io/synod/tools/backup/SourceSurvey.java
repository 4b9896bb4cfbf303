// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.support.Causes;
import io.synod.transport.client.MemberStatus;

/**
 * Finds out the {@link SourceState} of each log that is being backed up, by asking the log's replicas. It asks many
 * logs at once, and does not wait again for a replica that has failed to respond. A lost member or majority therefore
 * costs one timeout, rather than one per log. Not thread-safe.
 */
final class SourceSurvey
{
    private static final int MAX_IN_FLIGHT = 256;

    /** How long to wait for the remaining replicas, once enough have responded to start a copy. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private final long timeoutNs;
    private final boolean readsEnds;
    private final BooleanSupplier isStopped;
    private final Map<Integer, SourceState> states = new ConcurrentHashMap<>();

    /** If {@code readsEnds} is true, the survey also asks each leader for the end of its log. */
    SourceSurvey(final long timeoutNs, final boolean readsEnds, final BooleanSupplier isStopped)
    {
        this.timeoutNs = timeoutNs;
        this.readsEnds = readsEnds;
        this.isStopped = isStopped;
    }

    /** Throws if the failure would affect every log and member: a missing right, or a replaced cluster. */
    static void refuseIfFatal(final Throwable failure) throws IOException
    {
        final Throwable cause = Causes.unwrapAll(failure);
        if (cause instanceof ConfigException mistake)
        {
            throw mistake;
        }
        final Reason reason = SynodException.failureOf(cause).map(SynodFailure::reason).orElse(null);
        if (reason == Reason.NOT_PERMITTED || reason == Reason.CLUSTER_REPLACED)
        {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    void refuseIfStopped() throws IOException
    {
        if (isStopped.getAsBoolean())
        {
            throw new IOException("the backup was interrupted");
        }
    }

    /** The last state of a log that has been asked. */
    SourceState stateOf(final SourceLog log)
    {
        return states.get(log.id());
    }

    /**
     * Queries one log's replicas again. If its leader or a replica has stopped responding, also queries the {@code
     * later} logs, which are yet to be copied, so that they all share one timeout.
     */
    SourceState refresh(final SourceLog log, final List<SourceLog> later) throws IOException, InterruptedException
    {
        final SourceState before = stateOf(log);
        ask(List.of(log));
        if (before != null && stateOf(log).isWorseThan(before))
        {
            ask(later);
        }
        return stateOf(log);
    }

    void ask(final List<SourceLog> logs) throws IOException, InterruptedException
    {
        final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
        for (final SourceLog log : logs)
        {
            permits.acquire();
            final CompletableFuture<?> unused = probe(log, stateOf(log)).whenComplete((state, failure) ->
            {
                states.put(log.id(),
                    failure == null ? state : new SourceState(Map.of(), false, 0, Causes.unwrapAll(failure)));
                permits.release();
            });
        }
        permits.acquire(MAX_IN_FLIGHT);
        refuseIfStopped();
        for (final SourceLog log : logs)
        {
            refuseIfFatal(stateOf(log).failure());
        }
    }

    /** Reads the end of the log before the statuses, so that the slots in the statuses cover that end. */
    private CompletableFuture<SourceState> probe(final SourceLog log, final SourceState before)
    {
        if (before != null && before.statuses().isEmpty())
        {
            return CompletableFuture.completedFuture(before);
        }
        final boolean mayHaveLeader = before == null || before.hasLeader();
        final long expected = before == null ? log.replicas().getAsLong() : SourceState.membersOf(before.statuses());
        if (!readsEnds)
        {
            return log.statuses(enough(expected, mayHaveLeader))
                .thenApply(statuses -> new SourceState(statuses, SourceState.leaderIn(statuses).isPresent(), 0, null));
        }
        final CompletableFuture<OptionalLong> ends =
            mayHaveLeader ? log.end(timeout()) : CompletableFuture.completedFuture(OptionalLong.empty());
        return ends.thenCompose(end -> log.statuses(enough(expected, end.isPresent()))
            .thenApply(statuses -> new SourceState(statuses, end.isPresent(), end.orElse(0), null)));
    }

    /** Starts a timeout. The result becomes true when the time is up, or when the command is interrupted. */
    BooleanSupplier timeout()
    {
        final long startNs = System.nanoTime();
        return () -> System.nanoTime() - startNs >= timeoutNs || isStopped.getAsBoolean();
    }

    /** Decides when to stop waiting for statuses: once all expected members have responded, or after a timeout. */
    private Predicate<Map<Integer, MemberStatus>> enough(final long expected, final boolean awaitsLeader)
    {
        final BooleanSupplier timeout = timeout();
        final long startNs = System.nanoTime();
        final AtomicLong unusableNs = new AtomicLong(startNs);
        return statuses ->
        {
            final long nowNs = System.nanoTime();
            if (awaitsLeader ? SourceState.leaderIn(statuses).isEmpty() : statuses.isEmpty())
            {
                unusableNs.set(nowNs);
                return timeout.getAsBoolean() && (nowNs - startNs >= GRACE_NS || isStopped.getAsBoolean());
            }
            return (expected & ~SourceState.membersOf(statuses)) == MemberSet.EMPTY ||
                nowNs - unusableNs.get() >= GRACE_NS;
        };
    }
}
