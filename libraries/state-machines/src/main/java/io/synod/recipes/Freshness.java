// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.synod.store.Store;
import io.synod.store.StoreStatus;

/** Tracks when a {@link LiveKeys} copy was last known to be up to date, by polling the store's revision. */
final class Freshness implements AutoCloseable
{
    static final long CHECK_MS = 2_000;

    private final Store store;
    private final LiveKeys keys;
    private final Runnable onAnswer;
    private final ScheduledFuture<?> checks;
    /** When the copy was last up to date, on the store's clock. Guarded by this object, like the fields below. */
    private long newestNs;
    /** The store's revision at {@link #askedNs}; 0 once the copy has reached it. */
    private long askedRevision;
    private long askedNs;
    private boolean isAsking;

    /**
     * Starts polling. Until the keys have been read, the caller may use older data, such as a file; {@code age} is the
     * age of that data. {@code onAnswer} is called after each poll, and may block.
     */
    Freshness(final Store store, final LiveKeys keys, final Duration age, final Runnable onAnswer)
    {
        this.store = store;
        this.keys = keys;
        this.onAnswer = onAnswer;
        newestNs = store.clock().nanoTime() - age.toNanos();
        checks = store.executor().scheduleWithFixedDelay(this::tryCheck, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
    }

    synchronized Duration age()
    {
        if (keys.readRevision() > 0)
        {
            // The keys may have been read after the last check.
            setNewest(keys.readNs());
        }
        return Duration.ofNanos(store.clock().nanoTime() - newestNs);
    }

    private void setNewest(final long ns)
    {
        if (ns - newestNs > 0)
        {
            newestNs = ns;
        }
    }

    private void tryCheck()
    {
        try
        {
            check();
        }
        catch (final OutOfMemoryError ex)
        {
            // Swallow the error, or the executor would stop the periodic checks.
            synchronized (this)
            {
                isAsking = false;
            }
        }
    }

    private void check()
    {
        final long nowNs = store.clock().nanoTime();
        synchronized (this)
        {
            confirm();
            if (isAsking)
            {
                return;
            }
            isAsking = true;
        }
        Outcomes.then(store.status(), (status, thrown) -> onStatus(nowNs, status));
    }

    /** Handles the response to a poll. The status is null if the request failed. */
    private void onStatus(final long nowNs, final StoreStatus status)
    {
        synchronized (this)
        {
            isAsking = false;
            if (status != null)
            {
                askedNs = nowNs;
                askedRevision = status.revision();
                confirm();
            }
        }
        onAnswer.run();
    }

    /** Marks the copy as up to date as of the last poll, if it has reached the revision that the poll returned. */
    private void confirm()
    {
        if (askedRevision != 0 && keys.revision() >= askedRevision)
        {
            setNewest(askedNs);
            askedRevision = 0;
        }
    }

    @Override
    public void close()
    {
        checks.cancel(false);
    }
}
