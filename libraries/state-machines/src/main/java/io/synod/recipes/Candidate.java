// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.failure.Reason;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.support.Uncaught;

/**
 * A process that participates in a {@link LeaderElection}, until it is closed. After it has lost the leadership, it
 * automatically rejoins the election.
 */
public final class Candidate implements AutoCloseable
{
    private static final long MIN_PAUSE_MS = 200;
    private static final long MAX_PAUSE_MS = 10_000;
    private static final int MAX_REPLACEMENTS = 3;

    private final Store store;
    private final Acquirable lock;
    private final ElectionListener listener;
    private final Callers callers = new Callers();
    /** The chain of listener calls, which run one at a time. */
    private CompletableFuture<Void> calls = CompletableFuture.completedFuture(null);
    /** Completes when the listener has been notified of the end of the last leadership. */
    private CompletableFuture<Void> lossReported = calls;
    private CompletableFuture<HeldLock> next;
    /** Completes when this candidate has handled the outcome of {@link #next}. */
    private CompletableFuture<Void> nextHandled;
    private boolean isClosed;
    /** How many attempts in a row have failed with {@link Reason#CLUSTER_REPLACED}. */
    private int replacements;
    /**
     * The delay before rejoining. It doubles with each {@link #onFailure}, so that rapid retries do not fill the
     * members' disks.
     */
    private long pauseMs = MIN_PAUSE_MS;

    Candidate(final Store store, final Acquirable lock, final ElectionListener listener)
    {
        this.store = store;
        this.lock = lock;
        this.listener = listener;
    }

    void run()
    {
        final CompletableFuture<HeldLock> leadership;
        final CompletableFuture<Void> handled = new CompletableFuture<>();
        synchronized (this)
        {
            if (isClosed)
            {
                return;
            }
            leadership = lock.acquireAsync();
            next = leadership;
            nextHandled = handled;
        }
        Outcomes.then(leadership, (held, thrown) ->
        {
            final boolean isGone = isLogGone(thrown);
            if (thrown == null)
            {
                lead(held);
            }
            else if (isGone)
            {
                System.getLogger("io.synod").log(System.Logger.Level.ERROR, "a candidate has left its election, " +
                    "because the store's log is gone: open the store again, and join with a new candidate", thrown);
            }
            else
            {
                runLater();
            }
            handled.complete(null);
        });
    }

    /**
     * Whether the store's log is permanently gone. One {@code CLUSTER_REPLACED} failure does not prove that: after a
     * restore from a backup, the main log fails only the requests that were in flight. A named log fails all later
     * requests too, so this method gives up after several such failures in a row.
     */
    private synchronized boolean isLogGone(final Throwable thrown)
    {
        final Reason reason = Causes.reasonOf(thrown);
        replacements = reason == Reason.CLUSTER_REPLACED ? replacements + 1 : 0;
        return reason == Reason.NO_SUCH_LOG || replacements > MAX_REPLACEMENTS;
    }

    /** Rejoins the election after a pause, which lets others lead first and limits the retry rate. */
    private synchronized void runLater()
    {
        if (!isClosed)
        {
            Outcomes.then(Outcomes.pause(store, pauseMs), nothing -> run(), Outcomes::forget);
        }
    }

    private void lead(final HeldLock leadership)
    {
        final CompletableFuture<Void> isOver = new CompletableFuture<>();
        final long sinceNs = store.clock().nanoTime();
        synchronized (this)
        {
            lossReported = isOver;
        }
        call(() -> begin(leadership));
        Outcomes.then(leadership.lost(), (nothing, thrown) ->
        {
            call(() -> callers.call(listener::onLost));
            Outcomes.then(calls(), (called, failed) -> isOver.complete(null));
            onEnd(store.clock().nanoTime() - sinceNs);
            runLater();
        });
    }

    private synchronized void onEnd(final long durationNs)
    {
        if (durationNs > TimeUnit.MILLISECONDS.toNanos(MAX_PAUSE_MS))
        {
            pauseMs = MIN_PAUSE_MS;
        }
    }

    /** Records that this candidate was elected but failed at its job. Call it before releasing the leadership. */
    synchronized void onFailure()
    {
        pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
    }

    private void begin(final HeldLock leadership)
    {
        try
        {
            callers.call(() -> listener.onElected(leadership));
        }
        catch (final Throwable ex)
        {
            onFailure();
            // A process that cannot lead must let others lead.
            Outcomes.ignore(leadership.release());
            throw ex;
        }
    }

    private synchronized CompletableFuture<Void> calls()
    {
        return calls;
    }

    private synchronized void call(final Runnable task)
    {
        calls = calls.handleAsync((nothing, thrown) ->
        {
            Uncaught.runAndReport(task);
            return null;
        }, store.listeners());
    }

    /**
     * Gives up the leadership and leaves the election. Others can lead once {@link ElectionListener#onLost} has
     * returned.
     *
     * @return a future that completes when another candidate can be elected.
     */
    public CompletableFuture<Void> leave()
    {
        final CompletableFuture<HeldLock> last;
        final CompletableFuture<Void> handled;
        synchronized (this)
        {
            isClosed = true;
            last = next;
            handled = nextHandled;
        }
        // The election may have just been won. The listener then gets onElected, followed by onLost.
        final boolean isElected = last != null && !last.cancel(false) && !last.isCompletedExceptionally();
        return isElected ? handled.thenCompose(nothing -> last.join().release(this::calls)) :
            CompletableFuture.completedFuture(null);
    }

    /** Like {@link #leave}, but also waits for the listener's {@code onLost} call if the lease was lost. */
    CompletableFuture<Void> leaveInOrder()
    {
        return leave().thenCompose(nothing -> lossReported());
    }

    private synchronized CompletableFuture<Void> lossReported()
    {
        return lossReported;
    }

    /** Calls {@link #leave} and waits for it to complete. Does not wait if called from the listener. */
    @Override
    public void close()
    {
        final CompletableFuture<Void> left = leave();
        if (!callers.isInside())
        {
            left.join();
        }
    }
}
