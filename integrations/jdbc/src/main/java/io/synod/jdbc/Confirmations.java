// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import io.synod.OrderedLog;
import io.synod.SynodException;

/**
 * Confirms to a waiting caller that the sink has written a given record to the database. It is not enough that the
 * sink's stored offset is past the record's sequence, because the record may be in a new or restored log that the sink
 * has not noticed yet. So the offset is also validated against the log, in a check that starts after the caller asked.
 */
final class Confirmations
{
    private static final long MIN_CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * For this long after a check, the cluster cannot have been replaced by a restore. A restore takes longer, because
     * it must stop the cluster, write new directories and elect a new leader.
     */
    private static final long SAME_CLUSTER_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Source<?> source;
    private final Map<Integer, LastCheck> checks = new ConcurrentHashMap<>();

    /** A partition's last check. A check opens a subscription, so the callers that wait for the lock share one. */
    private static final class LastCheck
    {
        private final ReentrantLock lock = new ReentrantLock();
        private long startNs;
        private long nextSequence;
    }

    Confirmations(final Source<?> source)
    {
        this.source = source;
    }

    /**
     * Validates the offset against the log. Returns false if it is invalid or the log cannot be read; the sink's thread
     * then reports the cause.
     */
    boolean confirm(final int partition, final long sequence, final Offset offset, final long timeoutNs)
        throws InterruptedException
    {
        final long askedNs = System.nanoTime();
        final long limitNs = Math.max(MIN_CHECK_NS, Math.min(timeoutNs, Positions.TIMEOUT.toNanos()));
        final LastCheck last = checks.computeIfAbsent(partition, each -> new LastCheck());
        if (!last.lock.tryLock(limitNs, TimeUnit.NANOSECONDS))
        {
            return false;
        }
        try
        {
            if (last.nextSequence > sequence && last.startNs - askedNs > 0)
            {
                return true;
            }
            final long startNs = System.nanoTime();
            final OrderedLog log = source.log(partition);
            if (!followsClosely(last, log, offset) && !Positions.check(log, offset, limitNs - (startNs - askedNs)))
            {
                return false;
            }
            last.startNs = startNs;
            last.nextSequence = offset.nextSequence();
            return true;
        }
        catch (final SynodException ex)
        {
            return false;
        }
        finally
        {
            last.lock.unlock();
        }
    }

    /**
     * A cheaper check, which suffices right after a successful full check. It only asks the leader for the log's end,
     * instead of subscribing.
     */
    private static boolean followsClosely(final LastCheck last, final OrderedLog log, final Offset offset)
    {
        final long leftNs = SAME_CLUSTER_NS - (System.nanoTime() - last.startNs);
        return last.nextSequence > 1 && leftNs > 0 && Positions.hasReached(log, offset.nextSequence(), leftNs);
    }
}
