// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.synod.Consistency;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.ByteBudget;
import io.synod.support.Causes;
import io.synod.support.QueueMemory;

/**
 * The watches of a store. Watches that are caught up poll the store with one shared query. A watch that starts in the
 * past, or has a slow listener, queries separately until it has caught up. Everything runs on the store's thread.
 */
final class Watches implements AutoCloseable
{
    private static final byte[] STATUS = {Request.STATUS};

    private final StoreLog log;
    private final StoreThreads threads;
    private final Set<WatchGroup> groups = new HashSet<>();
    private final WatchGroup upToDate;
    private final Set<Watch> open = ConcurrentHashMap.newKeySet();
    private final Queue<Watch> ended = new ConcurrentLinkedQueue<>();
    private final ByteBudget memory = new ByteBudget(QueueMemory.bytes());
    private volatile boolean isClosed;

    Watches(final StoreLog log, final StoreThreads threads)
    {
        this.log = log;
        this.threads = threads;
        upToDate = new WatchGroup(log, threads, this);
        groups.add(upToDate);
    }

    Watch add(final KeyRange range, final long fromRevision, final boolean hasOld, final WatchListener listener)
    {
        Objects.requireNonNull(range, "range must not be null");
        Objects.requireNonNull(listener, "listener must not be null");
        if (fromRevision < 0)
        {
            throw new IllegalArgumentException("fromRevision=" + fromRevision + " must be >= 0");
        }
        if (isClosed)
        {
            throw new SynodException(Reason.CLOSED, "the store is closed");
        }
        final Watch watch = new Watch(range, fromRevision, hasOld, listener, threads.listeners(), memory);
        open.add(watch);
        Futures.then(watch.end(), Runnable::run, (nothing, ex) ->
        {
            open.remove(watch);
            ended.add(watch);
        });
        if (isClosed)
        {
            // The store was closed concurrently, and the closing thread may have missed this watch.
            watch.close();
        }
        if (fromRevision == 0)
        {
            Futures.then(log.query(STATUS, Consistency.LINEARIZABLE, StoreStatus::read), threads.executor(),
                (status, ex) -> begin(watch, status, ex));
        }
        else
        {
            threads.executor().execute(() ->
            {
                watch.startAt(fromRevision);
                follow(watch);
            });
        }
        return watch;
    }

    private void begin(final Watch watch, final StoreStatus status, final Throwable ex)
    {
        removeEnded();
        if (ex != null)
        {
            watch.end(Causes.unwrap(ex));
            return;
        }
        watch.startAt(status.revision() + 1);
        upToDate.add(watch);
    }

    void follow(final Watch watch)
    {
        final WatchGroup alone = new WatchGroup(log, threads, this);
        groups.add(alone);
        alone.add(watch);
    }

    void removeEnded()
    {
        for (Watch watch = ended.poll(); watch != null; watch = ended.poll())
        {
            for (final WatchGroup group : groups)
            {
                group.remove(watch);
            }
        }
    }

    /** Merges a group that has reached the latest revision into the caught-up group. */
    void onCaughtUp(final WatchGroup group)
    {
        if (group != upToDate)
        {
            groups.remove(group);
            group.moveTo(upToDate);
        }
    }

    void onEmpty(final WatchGroup group)
    {
        if (group != upToDate)
        {
            groups.remove(group);
        }
    }

    boolean isClosed()
    {
        return isClosed;
    }

    @Override
    public void close()
    {
        isClosed = true;
        List.copyOf(open).forEach(Watch::close);
    }
}
