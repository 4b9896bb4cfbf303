// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.synod.support.ByteBudget;
import io.synod.support.Uncaught;

/** Reports changes in a range of keys to a listener until it is closed. Created by {@link Store#watch}. */
public final class Watch implements AutoCloseable
{
    /** With this many listener calls queued, a watch leaves its {@link WatchGroup} and later catches up separately. */
    private static final int MAX_WAITING = 1 << 10;
    /** The same limit in bytes of keys and values. */
    private static final long MAX_WAITING_BYTES = 8L << 20;

    /** A future that completes when the listener has processed a revision. */
    private record Awaited(long revision, CompletableFuture<Void> delivered)
    {
    }

    /** A queued call to the listener. All changes before {@code revision} are delivered ahead of this call. */
    private record Call(long revision, long bytes, Runnable task)
    {
    }

    final KeyRange range;
    final boolean hasOld;
    private final WatchListener listener;
    private final Executor threads;
    /** This watch's part of the memory for the queues of all the store's watches. */
    private final ByteBudget.Share memory;
    private final CompletableFuture<Long> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /** The queued calls. This queue's monitor guards the watch's mutable state. */
    private final ArrayDeque<Call> waiting = new ArrayDeque<>();
    private final List<Awaited> awaited = new ArrayList<>();
    private long waitingBytes;
    private boolean isRunning;
    /** While {@link #isRunning}, the revision that is being delivered or is delivered next. */
    private long delivering;
    private Runnable onSpace;
    /** The next revision to deliver. Only the store's thread changes it. */
    private long next;
    /** The position that this watch shares with its {@link WatchGroup}; null unless it has caught up with the group. */
    private WatchProgress shared;

    Watch(
        final KeyRange range,
        final long fromRevision,
        final boolean hasOld,
        final WatchListener listener,
        final Executor threads,
        final ByteBudget budget)
    {
        memory = budget.newShare();
        this.range = range;
        next = fromRevision;
        this.hasOld = hasOld;
        this.listener = listener;
        this.threads = threads;
    }

    long next()
    {
        synchronized (waiting)
        {
            return shared == null ? next : Math.max(next, shared.next());
        }
    }

    void startAt(final long revision)
    {
        synchronized (waiting)
        {
            next = revision;
        }
        started.complete(revision);
    }

    /** Follows a group's shared position. Null detaches this watch, which continues from the group's position. */
    void share(final WatchProgress newShared)
    {
        synchronized (waiting)
        {
            next = next();
            if (shared != null)
            {
                shared.forget(this);
            }
            shared = newShared;
        }
        completeAwaited();
    }

    /** Completes with the first revision that this watch reports, as soon as that is known. */
    public CompletableFuture<Long> started()
    {
        return started;
    }

    /**
     * Completes when the listener has processed all changes up to a revision, which may lie in the future. Never
     * completes if the watch ends before that.
     */
    public CompletableFuture<Void> toldThrough(final long revision)
    {
        final CompletableFuture<Void> delivered = new CompletableFuture<>();
        synchronized (waiting)
        {
            awaited.add(new Awaited(revision, delivered));
        }
        completeAwaited();
        return delivered;
    }

    void completeAwaited()
    {
        final List<Awaited> done;
        synchronized (waiting)
        {
            if (awaited.isEmpty())
            {
                return;
            }
            if (shared != null)
            {
                // Register before reading next(), so that a concurrent advance of the group is not missed.
                shared.await(this);
            }
            final long before = next();
            done = awaited.stream().filter(each -> each.revision < before).toList();
            awaited.removeAll(done);
        }
        // Complete the futures through the queue, after the changes that the listener has yet to receive.
        done.forEach(each -> put(new Call(each.revision + 1, 0, () -> each.delivered.complete(null))));
    }

    /** Completes when the watch is closed. On an error, fails with what {@link WatchListener#onEnd} receives. */
    public CompletableFuture<Void> end()
    {
        return ended;
    }

    /** The revision up to which all changes have been reported to the listener. */
    public long revision()
    {
        synchronized (waiting)
        {
            return Math.max(0, (isRunning ? delivering : next()) - 1);
        }
    }

    /**
     * Queues changes, given in revision order, and skips any already delivered. {@code revisionLimit} is the exclusive
     * end of the revisions that the query scanned.
     */
    void take(final List<Change> changes, final long revisionLimit)
    {
        final long from = next();
        final List<Change> batch = new ArrayList<>();
        for (final Change change : changes)
        {
            if (change.revision() >= from)
            {
                if (!batch.isEmpty() && batch.get(0).revision() != change.revision() && !listener.takesManyRevisions())
                {
                    deliver(List.copyOf(batch));
                    batch.clear();
                }
                batch.add(change);
            }
        }
        if (!batch.isEmpty())
        {
            deliver(List.copyOf(batch));
        }
        synchronized (waiting)
        {
            next = Math.max(next, revisionLimit);
        }
        completeAwaited();
    }

    private void deliver(final List<Change> changes)
    {
        final long bytes = changes.stream().mapToLong(Change::length).sum();
        put(new Call(changes.get(0).revision(), bytes, () -> deliverNow(changes)));
    }

    private void put(final Call call)
    {
        synchronized (waiting)
        {
            waiting.add(call);
            waitingBytes += call.bytes;
            memory.overdraw(call.bytes);
            if (isRunning)
            {
                return;
            }
            isRunning = true;
            delivering = call.revision;
        }
        threads.execute(this::run);
    }

    private void run()
    {
        while (true)
        {
            final Call call;
            Runnable toRun = null;
            synchronized (waiting)
            {
                call = waiting.poll();
                isRunning = call != null;
                if (isRunning)
                {
                    delivering = call.revision;
                    waitingBytes -= call.bytes;
                    memory.release(call.bytes);
                }
                if (hasSpace(2))
                {
                    toRun = onSpace;
                    onSpace = null;
                }
            }
            if (toRun != null)
            {
                toRun.run();
            }
            if (call == null)
            {
                return;
            }
            if (!ended.isDone())
            {
                call.task.run();
            }
        }
    }

    private void deliverNow(final List<Change> changes)
    {
        try
        {
            listener.onChanges(changes);
        }
        catch (final Throwable ex)
        {
            // A listener that has missed a change must not get the next one.
            Uncaught.report(new IllegalStateException("a watch listener threw at revision " +
                changes.get(0).revision() + ", so the watch has ended: catch the exception, or watch again from " +
                "that revision when Watch.end() is done", ex));
            endWith(ex);
        }
    }

    /** Whether less than {@code 1 / part} of the queue is in use, and the store has memory for more. */
    private boolean hasSpace(final int part)
    {
        return waiting.size() < MAX_WAITING / part && waitingBytes < MAX_WAITING_BYTES / part && memory.hasSpaceFor(0);
    }

    /** Returns true if the queue has space. Otherwise runs the callback once the queue is half empty. */
    boolean awaitSpace(final Runnable newOnSpace)
    {
        synchronized (waiting)
        {
            onSpace = hasSpace(1) ? null : newOnSpace;
            return onSpace == null;
        }
    }

    /** Ends the watch after the queued changes have been delivered. */
    void end(final Throwable why)
    {
        put(new Call(next(), 0, () -> endWith(why)));
    }

    private void endWith(final Throwable why)
    {
        started.completeExceptionally(why);
        if (ended.completeExceptionally(why))
        {
            Uncaught.runAndReport(() -> listener.onEnd(why));
        }
    }

    boolean isOpen()
    {
        return !ended.isDone();
    }

    /** Stops the watch. A call of the listener that is in progress is not interrupted. */
    @Override
    public void close()
    {
        ended.complete(null);
    }
}
